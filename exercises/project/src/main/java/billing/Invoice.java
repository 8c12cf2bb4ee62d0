package billing;

import java.math.BigDecimal;

/** The value of a record in the topic "invoices". Its key is the order's ID. */
public record Invoice(String orderId, String customer, BigDecimal total) {
  public static Invoice forOrder(Order order) {
    return new Invoice(order.id(), order.customer(), order.amount());
  }
}
