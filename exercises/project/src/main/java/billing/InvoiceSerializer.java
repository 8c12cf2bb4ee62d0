package billing;

import org.apache.kafka.common.serialization.Serializer;
import tools.jackson.databind.json.JsonMapper;

/** Writes an invoice as JSON. */
public class InvoiceSerializer implements Serializer<Invoice> {
  @Override
  public byte[] serialize(String topic, Invoice invoice) {
    return invoice == null ? null : JsonMapper.shared().writeValueAsBytes(invoice);
  }
}
