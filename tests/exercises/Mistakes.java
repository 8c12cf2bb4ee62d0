import billing.Cluster;
import billing.Order;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;

/** Makes the mistakes of the error index's area "Java and Spring", and prints their errors until it is killed. */
public class Mistakes {
  private static final Map<String, Object> CONFIG = Map.of(
      "bootstrap.servers", Cluster.BOOTSTRAP_SERVERS,
      "key.serializer", StringSerializer.class,
      "value.serializer", StringSerializer.class,
      "key.deserializer", StringDeserializer.class,
      "value.deserializer", StringDeserializer.class);
  private static final String STRINGS = "value.deserializer=org.apache.kafka.common.serialization.StringDeserializer";

  public static void main(String[] args) {
    produce();
    consume();
    deserialize();
    print(() -> SpringApplication.run(Listeners.class, "--spring.kafka.consumer.group-id="));
    SpringApplication.run(Listeners.class);
  }

  private static void produce() {
    print(() -> new KafkaProducer<>(Map.of("bootstrap.servers", Cluster.BOOTSTRAP_SERVERS)));
    try (var producer = new KafkaProducer<String, Object>(CONFIG)) {
      print(() -> producer.send(new ProducerRecord<>("orders", new Order("order-1", "customer-1", null))));
      producer.send(new ProducerRecord<>("orders", 0, "order-1", "not JSON"));
    }
    var plain = new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(CONFIG));
    print(() -> plain.executeInTransaction(kafka -> kafka.send("invoices", "")));
    var transactional = new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(with("transactional.id", "billing-")));
    print(() -> transactional.send("invoices", ""));
  }

  private static void consume() {
    try (var consumer = new KafkaConsumer<>(CONFIG)) {
      print(() -> consumer.subscribe(List.of("orders")));
    }
    try (var consumer = new KafkaConsumer<>(with("group.id", "threads"))) {
      consumer.subscribe(List.of("orders"));
      CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS).execute(() -> {
        print(consumer::close);
        consumer.wakeup();
      });
      print(() -> consumer.poll(Duration.ofMinutes(1)));
    }
  }

  private static void deserialize() {
    try (var deserializer = new JacksonJsonDeserializer<>()) {
      var headers = new RecordHeaders();
      print(() -> deserializer.deserialize("orders", headers, "{}".getBytes()));
      headers.add("__TypeId__", "billing.Order".getBytes());
      print(() -> deserializer.deserialize("orders", headers, "{}".getBytes()));
    }
  }

  @EnableAutoConfiguration
  static class Listeners {
    @KafkaListener(topics = "orders")
    void poisonPill(Order order) {}

    @KafkaListener(topics = "orders", groupId = "failing", properties = STRINGS)
    void failing(String order) {
      throw new IllegalStateException("The database is down");
    }

    @KafkaListener(topics = "orders", groupId = "converting", properties = STRINGS)
    void withoutJsonDeserializer(Order order) {}

    @KafkaListener(topics = "orders", groupId = "acknowledging", properties = STRINGS)
    void withoutManualAckMode(String order, Acknowledgment acknowledgment) {}
  }

  private static Map<String, Object> with(String name, String value) {
    var config = new HashMap<>(CONFIG);
    config.put(name, value);
    return config;
  }

  private static void print(Runnable mistake) {
    try {
      mistake.run();
    } catch (RuntimeException error) {
      System.out.println(error);
    }
  }
}
