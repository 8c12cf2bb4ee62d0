import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces the orders in orders.jsonl, and exits with status 0 only if all were acknowledged. */
public class Checkout {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    // Never give up, so that no order is overtaken.
    Map<String, Object> config = Map.of(
        "bootstrap.servers",
        System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092,localhost:9093,localhost:9094"),
        "acks", "all",
        "enable.idempotence", true,
        "delivery.timeout.ms", Integer.MAX_VALUE,
        "max.block.ms", Long.MAX_VALUE);
    var failures = new AtomicInteger();

    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (var line : Files.readAllLines(Path.of("orders.jsonl"))) {
        var order = JSON.readTree(line);
        var record = new ProducerRecord<>("payments", order.get("customer").asText(), line);
        producer.send(record, (metadata, error) -> {
          if (error != null) {
            System.err.println(order.get("id").asText() + " was not delivered: " + error);
            failures.incrementAndGet();
          }
        });
      }
      producer.flush();
    }
    System.exit(failures.get() > 0 ? 1 : 0);
  }
}
