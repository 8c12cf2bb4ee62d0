package billing.producer;

import billing.Cluster;
import billing.Invoice;
import billing.InvoiceSerializer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Produces invoices. */
class InvoicePublisher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(InvoicePublisher.class);

  private final KafkaProducer<String, Invoice> producer = new KafkaProducer<>(Map.of(
      "bootstrap.servers", Cluster.BOOTSTRAP_SERVERS,
      "key.serializer", StringSerializer.class,
      "value.serializer", InvoiceSerializer.class,
      "acks", "1"));

  /** The caller commits the offsets of the orders when this method returns. */
  void publish(List<Invoice> invoices) throws Exception {
    for (var invoice : invoices) {
      var record = new ProducerRecord<>("invoices", invoice.orderId(), invoice);
      producer.send(record, (metadata, error) -> {
        if (error != null) {
          LOG.error("No invoice for {}: {}", invoice.orderId(), error.toString());
        }
      });
    }
    producer.flush();
  }

  @Override
  public void close() {
    producer.close();
  }
}
