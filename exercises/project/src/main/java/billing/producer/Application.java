package billing.producer;

import billing.Cluster;
import billing.Invoice;
import billing.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Passes each batch of orders to the publisher, and then commits it. This class is correct. */
public class Application {
  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", Cluster.BOOTSTRAP_SERVERS,
        "group.id", "billing",
        "auto.offset.reset", "earliest",
        "enable.auto.commit", false);
    var strings = new StringDeserializer();
    try (var consumer = new KafkaConsumer<>(config, strings, strings);
        var publisher = new InvoicePublisher()) {
      consumer.subscribe(List.of("orders"));
      while (true) {
        var records = consumer.poll(Duration.ofSeconds(1));
        var invoices = new ArrayList<Invoice>();
        for (var record : records) {
          if (record.value() != null) {
            invoices.add(Invoice.forOrder(Order.fromJson(record.value())));
          }
        }
        if (!records.isEmpty()) {
          publisher.publish(invoices);
          consumer.commitSync();
        }
      }
    }
  }
}
