import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Processes orders in parallel and commits each as it finishes, which also commits the slower orders before it. */
public class ParallelWork {
    public static void main(String[] args) throws Exception {
        var pool = Executors.newFixedThreadPool(8);
        var work = new ExecutorCompletionService<ConsumerRecord<String, String>>(pool);
        try (var producer = Billing.producer(Map.of()); var consumer = Billing.consumer(Map.of())) {
            while (Billing.running) {
                var orders = consumer.poll(Billing.POLL_TIMEOUT);
                for (var order : orders) {
                    work.submit(() -> {
                        if (order.offset() % 5 == 0) Thread.sleep(300); // Some orders take longer.
                        Billing.sendAndWait(producer, List.of(order));
                        return order;
                    });
                }
                for (int i = 0; i < orders.count(); i++) {
                    var finished = work.take().get();
                    if (!Billing.FIXED) Billing.commit(consumer, Billing.offsetAfter(finished));
                }
                Billing.commit(consumer, orders.nextOffsets());
            }
        } finally {
            pool.shutdownNow();
        }
    }
}
