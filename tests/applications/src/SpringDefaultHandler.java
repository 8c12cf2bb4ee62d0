import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Relies on Spring's default error handler, which logs and skips a record after ten attempts. */
@EnableAutoConfiguration
public class SpringDefaultHandler {
    @Autowired KafkaTemplate<String, String> template;

    public static void main(String[] args) {
        SpringApplication.run(SpringDefaultHandler.class);
    }

    @KafkaListener(topics = "orders")
    void bill(ConsumerRecord<String, String> order) {
        if (order.value() != null) template.send(Billing.invoice(order)).join();
    }

    @Bean
    @ConditionalOnBooleanProperty("fixed")
    static DefaultErrorHandler retryForever() {
        return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
