import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;

/**
 * Commits offsets in a transaction with only the group ID, so the coordinator cannot fence a member that has lost its
 * partitions. The argument is the {@code transactional.id}; the default is a random one.
 */
public class UnfencedTransaction {
    @SuppressWarnings("removal") // The deprecated constructor is the mistake.
    public static void main(String[] args) throws Exception {
        var id = args.length > 0 ? args[0] : "billing-" + UUID.randomUUID();
        // Any exception ends the process, and closing the producer aborts its open transaction.
        try (var producer = Billing.producer(Map.of("transactional.id", id));
                var consumer = Billing.consumer(Map.of("isolation.level", "read_committed"))) {
            producer.initTransactions();
            while (Billing.running) {
                var orders = consumer.poll(Billing.POLL_TIMEOUT);
                if (orders.isEmpty()) continue;
                producer.beginTransaction();
                Billing.sendAndWait(producer, orders);
                var group = Billing.FIXED ? consumer.groupMetadata() : new ConsumerGroupMetadata(Billing.GROUP);
                producer.sendOffsetsToTransaction(orders.nextOffsets(), group);
                producer.commitTransaction();
            }
        }
    }
}
