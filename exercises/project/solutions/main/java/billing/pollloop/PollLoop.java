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
      "enable.auto.commit", false,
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
          process(record);
        }
        // This commits all that poll() returned, so the batch must be finished.
        if (!records.isEmpty()) {
          consumer.commitSync();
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
    if (record.value() == null) {
      System.err.println("Skipping " + record.key() + ", which has no value");
      return;
    }
    var invoice = Invoice.forOrder(Order.fromJson(record.value()));
    producer.send(new ProducerRecord<>("invoices", invoice.orderId(), invoice)).get();
  }
}
