import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Writes the English posts of the topic "tweets" to the search index. */
public class Indexer {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092"),
        "group.id", "indexer",
        "auto.offset.reset", "earliest",
        "enable.auto.commit", false,
        "max.poll.records", 50,
        "session.timeout.ms", 6000,
        "heartbeat.interval.ms", 1000);
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    var closed = onShutdown(consumer::wakeup);

    try (consumer) {
      consumer.subscribe(List.of("tweets"));
      while (true) {
        var records = consumer.poll(Duration.ofSeconds(1));
        for (var record : records) {
          var post = JSON.readTree(record.value());
          if (post.get("lang").asText().equals("en")) {
            Search.index(post, post.get("id").asText());
          }
        }
        if (!records.isEmpty()) {
          consumer.commitSync();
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
