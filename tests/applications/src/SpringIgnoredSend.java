import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Ignores the result of {@code KafkaTemplate.send()}, so the error handler never sees a refused write. */
@EnableAutoConfiguration
public class SpringIgnoredSend {
    @Autowired KafkaTemplate<String, String> template;

    public static void main(String[] args) {
        SpringApplication.run(SpringIgnoredSend.class);
    }

    @KafkaListener(topics = "orders")
    void bill(ConsumerRecord<String, String> order) {
        if (order.value() == null) return;
        var result = template.send(Billing.invoice(order));
        if (Billing.FIXED) result.join();
    }

    @Bean
    static DefaultErrorHandler retryForever() {
        return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
