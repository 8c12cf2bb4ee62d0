package billing.transactions;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

/** Decides what happens to an order that fails. */
@Configuration
class ErrorHandling {
  @Bean
  DefaultAfterRollbackProcessor<Object, Object> afterRollbackProcessor() {
    var backOff = new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS);
    return new DefaultAfterRollbackProcessor<>(backOff);
  }
}
