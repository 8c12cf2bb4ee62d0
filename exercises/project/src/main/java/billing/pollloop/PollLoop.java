package billing.pollloop;

import billing.Cluster;
import billing.Invoice;
import billing.InvoiceSerializer;
import billing.Order;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces an invoice for each order. */
class PollLoop {
  private final KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of(
      "bootstrap.servers", Cluster.BOOTSTRAP_SERVERS,
      "group.id", "billing",
      "auto.offset.reset", "earliest",
      "key.deserializer", StringDeserializer.class,
      "value.deserializer", StringDeserializer.class));
  private final KafkaProducer<String, Invoice> producer = new KafkaProducer<>(Map.of(
      "bootstrap.servers", Cluster.BOOTSTRAP_SERVERS,
      "key.serializer", StringSerializer.class,
      "value.serializer", InvoiceSerializer.class));
  private volatile boolean running = true;

  void run() throws ExecutionException, InterruptedException {
    try (consumer; producer) {
      consumer.subscribe(List.of("orders"));
      while (running) {
        var records = consumer.poll(Duration.ofSeconds(1));
        for (var record : records) {
          if (!running) {
            break;
          }
          process(record);
        }
      }
    }
  }

  /** The shutdown hook calls this from its own thread. */
  void stop() {
    running = false;
  }

  private void process(ConsumerRecord<String, String> record)
      throws ExecutionException, InterruptedException {
    var invoice = Invoice.forOrder(Order.fromJson(record.value()));
    producer.send(new ProducerRecord<>("invoices", invoice.orderId(), invoice)).get();
  }
}
