import java.util.Map;

/** After an exception, {@code close()} auto-commits the whole batch, including the orders that were not processed. */
public class CloseCommits {
    public static void main(String[] args) throws Exception {
        try (var producer = Billing.producer(Map.of());
                var consumer = Billing.consumer(Map.of("enable.auto.commit", !Billing.FIXED))) {
            while (Billing.running) {
                var orders = consumer.poll(Billing.POLL_TIMEOUT);
                for (var order : orders) {
                    if (Billing.FIXED && order.value() == null) continue;
                    producer.send(Billing.invoice(order)).get();
                }
                if (Billing.FIXED) Billing.commit(consumer, orders.nextOffsets());
            }
        }
    }
}
