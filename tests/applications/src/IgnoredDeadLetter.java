import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sends a failed order to a dead-letter topic, and only logs a failure of that write. The fix retries it. */
public class IgnoredDeadLetter {
    public static void main(String[] args) throws Exception {
        try (var producer = Billing.producer(Map.of()); var consumer = Billing.consumer(Map.of())) {
            while (Billing.running) {
                var orders = consumer.poll(Billing.POLL_TIMEOUT);
                for (var order : orders) {
                    if (order.value() != null && trySend(producer, Billing.invoice(order))) continue;
                    var deadLetter = new ProducerRecord<>("failed-orders", order.key(), order.value());
                    while (!trySend(producer, deadLetter) && Billing.FIXED) {
                        if (!Billing.running) return;
                        Thread.sleep(500);
                    }
                }
                Billing.commit(consumer, orders.nextOffsets());
            }
        }
    }

    private static boolean trySend(Producer<String, String> producer, ProducerRecord<String, String> record)
            throws InterruptedException {
        try {
            producer.send(record).get();
            return true;
        } catch (ExecutionException e) {
            System.err.println("Could not send " + record.key() + " to " + record.topic() + ": " + e.getCause());
            return false;
        }
    }
}
