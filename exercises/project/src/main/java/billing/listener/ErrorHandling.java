package billing.listener;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.DefaultErrorHandler;

/** Decides what happens to an order that fails. */
@Configuration
class ErrorHandling {
  @Bean
  DefaultErrorHandler errorHandler() {
    // Spring uses the same handler if this bean does not exist.
    return new DefaultErrorHandler();
  }
}
