import java.util.Map;

/** Ignores the result of {@code send()}, so it commits orders whose invoices were refused. */
public class IgnoredSend {
    public static void main(String[] args) throws Exception {
        try (var producer = Billing.producer(Map.of()); var consumer = Billing.consumer(Map.of())) {
            while (Billing.running) {
                var orders = consumer.poll(Billing.POLL_TIMEOUT);
                if (Billing.FIXED) {
                    Billing.sendAndWait(producer, orders);
                } else {
                    for (var order : orders) {
                        if (order.value() != null) producer.send(Billing.invoice(order));
                    }
                }
                Billing.commit(consumer, orders.nextOffsets());
            }
        }
    }
}
