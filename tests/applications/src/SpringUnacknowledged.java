import java.time.Duration;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.Acknowledgment;

/** Expects an order that it does not acknowledge to be delivered again. The next acknowledgement commits past it. */
@EnableAutoConfiguration
public class SpringUnacknowledged {
    @Autowired KafkaTemplate<String, String> template;

    public static void main(String[] args) {
        SpringApplication.run(SpringUnacknowledged.class, "--spring.kafka.listener.ack-mode=manual",
                "--spring.kafka.listener.poll-timeout=500ms"); // nack() waits for at least one poll.
    }

    @KafkaListener(topics = "orders")
    void bill(ConsumerRecord<String, String> order, Acknowledgment acknowledgment) {
        try {
            if (order.value() != null) template.send(Billing.invoice(order)).join();
            acknowledgment.acknowledge();
        } catch (RuntimeException e) {
            System.err.println("Could not bill " + order.key() + ": " + e);
            if (Billing.FIXED) acknowledgment.nack(Duration.ofMillis(500));
        }
    }
}
