import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Charges each order at least once. */
public class Billing {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"),
        "group.id", "billing",
        "auto.offset.reset", "earliest",
        "enable.auto.commit", false,
        "session.timeout.ms", 6000,
        "heartbeat.interval.ms", 1000);
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    var closed = onShutdown(consumer::wakeup);

    try (consumer) {
      consumer.subscribe(List.of("orders"));
      while (true) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          var order = JSON.readTree(record.value());
          Ledger.charge(order.get("id").asText(), order.get("amount").asInt());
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
