package billing.deadletters;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Decides what happens to an order that fails. */
@Configuration
class ErrorHandling {
  @Bean
  DefaultErrorHandler errorHandler(KafkaTemplate<Object, Object> kafka) {
    ConsumerRecordRecoverer recoverer = (record, error) -> {
      kafka.send("orders-dlt", record.key(), record.value());
      kafka.flush();
    };
    return new DefaultErrorHandler(recoverer, new FixedBackOff(200, 2));
  }
}
