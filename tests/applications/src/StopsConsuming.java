import java.util.Map;
import java.util.concurrent.ExecutionException;

/** A failed write ends the consumer's thread while the process stays up. Nothing is lost, but it needs a restart. */
public class StopsConsuming {
    public static void main(String[] args) throws Exception {
        new Thread(() -> {
            try {
                Billing.run(Map.of(), Map.of());
            } catch (ExecutionException | InterruptedException e) {
                System.err.println("The consumer stopped: " + e);
            }
        }).start();
        Thread.sleep(Long.MAX_VALUE); // In a real application, a web server keeps the process up.
    }
}
