package billing.transactions;

import billing.Invoice;
import billing.Order;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/** Produces an invoice for each order. */
@Component
class OrderListener {
  private final KafkaTemplate<String, Invoice> kafka;

  OrderListener(KafkaTemplate<String, Invoice> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "orders")
  void onOrder(Order order) {
    kafka.executeInTransaction(transaction ->
        transaction.send("invoices", order.id(), Invoice.forOrder(order)).join());
  }
}
