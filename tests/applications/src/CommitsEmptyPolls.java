import java.util.Map;

/** Like {@link ResetLatest}, but its first commit follows an empty poll, so the time without an offset is short. */
public class CommitsEmptyPolls {
    public static void main(String[] args) throws Exception {
        try (var producer = Billing.producer(Map.of());
                var consumer = Billing.consumer(Map.of("auto.offset.reset", Billing.FIXED ? "earliest" : "latest"))) {
            while (Billing.running) {
                Billing.sendAndWait(producer, consumer.poll(Billing.POLL_TIMEOUT));
                consumer.commitSync();
            }
        }
    }
}
