import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces the orders in orders.jsonl and reports the outcome of each. */
public class OrderProducer {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    // enable.idempotence is true by default in Java.
    Map<String, Object> config = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"),
        "delivery.timeout.ms", 8000,
        "request.timeout.ms", 2000,
        "max.block.ms", 8000);
    var failed = new ConcurrentLinkedQueue<String>();

    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (var line : Files.readAllLines(Path.of("orders.jsonl"))) {
        var order = JSON.readTree(line);
        var record = new ProducerRecord<>("orders", order.get("customer").asText(), line);
        var id = order.get("id").asText();
        // The callback usually runs on the producer's I/O thread. There is no poll().
        producer.send(record, (metadata, error) -> {
          if (error != null) {
            System.out.println(id + " failed: " + error);
            failed.add(line);
          } else {
            System.out.println(id + " is at offset " + metadata.offset());
          }
        });
      }
      producer.flush();
    }
    Files.write(Path.of("failed.jsonl"), failed);
    System.out.println(failed.size() + " failures");
    System.exit(failed.isEmpty() ? 0 : 1);
  }
}
