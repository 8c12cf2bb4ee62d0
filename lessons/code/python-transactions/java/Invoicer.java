import com.fasterxml.jackson.databind.ObjectMapper;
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
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces exactly one invoice for each order. */
public class Invoicer {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    // read_committed is the default in librdkafka, but not in Java.
    Map<String, Object> consumerConfig = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"),
        "group.id", "invoicing",
        "auto.offset.reset", "earliest",
        "enable.auto.commit", false,
        "isolation.level", "read_committed",
        "session.timeout.ms", 6000,
        "heartbeat.interval.ms", 1000);
    Map<String, Object> producerConfig = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"),
        "transactional.id", "invoicer-1");
    var consumer = new KafkaConsumer<>(consumerConfig, new StringDeserializer(), new StringDeserializer());
    var producer = new KafkaProducer<>(producerConfig, new StringSerializer(), new StringSerializer());
    var closed = onShutdown(consumer::wakeup);

    try (consumer; producer) {
      producer.initTransactions();
      consumer.subscribe(List.of("orders"));
      while (true) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          var order = JSON.readTree(record.value());
          var invoice = JSON.createObjectNode()
              .put("id", order.get("id").asText())
              .put("total", order.get("amount").asInt());
          producer.beginTransaction();
          producer.send(new ProducerRecord<>("invoices", record.key(), invoice.toString()));
          var partition = new TopicPartition(record.topic(), record.partition());
          var next = Map.of(partition, new OffsetAndMetadata(record.offset() + 1));
          producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
          producer.commitTransaction();
        }
      }
    } catch (WakeupException e) {
      // The program is shutting down.
    } finally {
      closed.countDown();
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
