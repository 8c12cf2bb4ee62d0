import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces the orders in orders.jsonl. */
public class OrderProducer {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"));

    // close(), which the try statement calls, also waits for all records.
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (var line : Files.readAllLines(Path.of("orders.jsonl"))) {
        var order = JSON.readTree(line);
        var record = new ProducerRecord<>("orders", order.get("customer").asText(), line);
        producer.send(record);
      }
      producer.flush();
    }
    System.out.println("Done");
  }
}
