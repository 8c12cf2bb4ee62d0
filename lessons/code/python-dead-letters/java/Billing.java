import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Retries transient failures, and moves orders that always fail to a dead-letter topic. */
public class Billing {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    Map<String, Object> consumerConfig = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"),
        "group.id", "billing",
        "auto.offset.reset", "earliest",
        "enable.auto.commit", false,
        "session.timeout.ms", 6000,
        "heartbeat.interval.ms", 1000);
    Map<String, Object> producerConfig = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"));
    // Bytes, so that a dead letter is the unchanged record.
    var consumer = new KafkaConsumer<>(consumerConfig, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    var producer = new KafkaProducer<>(producerConfig, new ByteArraySerializer(), new ByteArraySerializer());
    var closed = onShutdown(consumer::wakeup);

    try (consumer; producer) {
      consumer.subscribe(List.of("orders"));
      while (true) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          try {
            process(JSON.readTree(record.value()));
          } catch (IOException | IllegalArgumentException | Ledger.DeclinedException error) {
            var letter = new ProducerRecord<>("orders-dead-letters", record.key(), record.value());
            letter.headers().add("error", error.toString().getBytes(StandardCharsets.UTF_8));
            // get() waits for the acknowledgement, and throws if the delivery failed.
            producer.send(letter).get();
          }
          // Without an argument, commitSync() would commit everything that poll() returned.
          var partition = new TopicPartition(record.topic(), record.partition());
          var next = Map.of(partition, new OffsetAndMetadata(record.offset() + 1));
          consumer.commitSync(next);
        }
      }
    } catch (WakeupException e) {
      // The program is shutting down.
    } finally {
      closed.countDown();
    }
  }

  private static void process(JsonNode order) throws InterruptedException {
    var id = order.required("id").asText();
    for (int attempt = 0; ; attempt++) {
      try {
        Ledger.charge(id, order.required("amount").asInt(), "", id);
        return;
      } catch (Ledger.TemporaryException error) {
        if (attempt == 4) {
          throw error;
        }
        System.out.println("Retrying " + id);
        Thread.sleep(100L << attempt);
      }
    }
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
