import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Queues orders. When its partitions are revoked it commits its position, which is past the orders in the queue. */
public class RebalanceCommits {
    public static void main(String[] args) throws Exception {
        var queue = new ArrayDeque<ConsumerRecord<String, String>>();
        // With frequent heartbeats, the consumer learns of a rebalance before the queue is empty.
        try (var producer = Billing.producer(Map.of());
                var consumer = Billing.consumer(Map.of("heartbeat.interval.ms", 500))) {
            consumer.subscribe(Billing.INPUT, new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    if (!Billing.FIXED) consumer.commitSync();
                    queue.removeIf(order -> partitions.contains(new TopicPartition(order.topic(), order.partition())));
                }
            });
            while (Billing.running) {
                consumer.poll(queue.isEmpty() ? Billing.POLL_TIMEOUT : Duration.ZERO).forEach(queue::add);
                var order = queue.poll();
                if (order == null) continue;
                Thread.sleep(40); // Processing is slower than fetching.
                Billing.sendAndWait(producer, List.of(order));
                Billing.commit(consumer, Billing.offsetAfter(order));
            }
        }
    }
}
