import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Charges orders in batches, and finishes the batch before its partitions are revoked. */
public class Billing implements ConsumerRebalanceListener {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final KafkaConsumer<String, String> consumer;
  private final List<ConsumerRecord<String, String>> batch = new ArrayList<>();
  private volatile boolean running = true;

  private Billing(KafkaConsumer<String, String> consumer) {
    this.consumer = consumer;
  }

  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"),
        "group.id", "billing",
        "auto.offset.reset", "earliest",
        "enable.auto.commit", false,
        "max.poll.records", 1,
        "session.timeout.ms", 6000,
        "heartbeat.interval.ms", 1000);
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    var billing = new Billing(consumer);
    var closed = onShutdown(() -> billing.running = false);

    try (consumer) {
      consumer.subscribe(List.of("orders"), billing);
      while (billing.running) {
        var records = consumer.poll(Duration.ofSeconds(2));
        records.forEach(billing.batch::add);
        if (records.isEmpty() || billing.batch.size() >= 5) {
          billing.finishBatch();
        }
      }
      billing.finishBatch();
    } finally {
      closed.countDown();
    }
  }

  private void finishBatch() {
    var charged = new HashMap<TopicPartition, OffsetAndMetadata>();
    try {
      for (var record : batch) {
        var order = JSON.readTree(record.value());
        Ledger.charge(order.get("id").asText(), order.get("amount").asInt());
        System.out.println("Charged " + order.get("id").asText());
        var partition = new TopicPartition(record.topic(), record.partition());
        charged.put(partition, new OffsetAndMetadata(record.offset() + 1));
      }
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    } finally {
      // After an exception, the program exits, and the rest is delivered again.
      batch.clear();
      if (!charged.isEmpty()) {
        consumer.commitSync(charged);
      }
    }
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    finishBatch();
  }

  @Override
  public void onPartitionsLost(Collection<TopicPartition> partitions) {
    batch.clear();
  }

  /** Ends the poll loop on Ctrl-C or SIGTERM, and delays the exit until the loop has cleaned up. */
  private static CountDownLatch onShutdown(Runnable stop) {
    var closed = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      stop.run();
      try {
        closed.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }));
    return closed;
  }
}
