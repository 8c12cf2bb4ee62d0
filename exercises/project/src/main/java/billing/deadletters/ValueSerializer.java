package billing.deadletters;

import billing.Invoice;
import billing.InvoiceSerializer;
import billing.Order;
import java.util.Map;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.kafka.support.serializer.DelegatingByTypeSerializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;

/** Writes invoices and orders as JSON, and the bytes of a poison pill unchanged. */
public class ValueSerializer extends DelegatingByTypeSerializer {
  public ValueSerializer() {
    super(Map.of(
        Invoice.class, new InvoiceSerializer(),
        Order.class, new JacksonJsonSerializer<Order>(),
        byte[].class, new ByteArraySerializer()));
  }
}
