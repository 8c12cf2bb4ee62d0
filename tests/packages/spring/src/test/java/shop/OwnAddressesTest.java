package shop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import ottla.junit.OttlaExtension;

/** The manual's base class keeps clients that have their own address away from that cluster. */
@TestPropertySource(properties = {
    "spring.kafka.producer.bootstrap-servers=${staging}",
    "spring.kafka.consumer.bootstrap-servers=${staging}",
    "spring.kafka.admin.properties.bootstrap.servers=${staging}",
    // The listener of the other classes' cached context keeps its partition.
    "spring.kafka.listener.auto-startup=false"
})
class OwnAddressesTest extends KafkaTest {
    @RegisterExtension
    static final OttlaExtension STAGING = OttlaExtension.forWholeRun("--brokers", "1");

    @DynamicPropertySource
    static void staging(DynamicPropertyRegistry properties) {
        properties.add("staging", STAGING::bootstrapServers);
    }

    @Test
    void stagingStaysEmpty(@Autowired KafkaAdmin admin, @Autowired ConsumerFactory<String, String> consumers) throws Exception {
        admin.createOrModifyTopics(new NewTopic("receipts", 1, (short) 1));
        template.send("receipts", "tea").get(30, TimeUnit.SECONDS);
        try (var consumer = consumers.createConsumer("audit", null)) {
            consumer.subscribe(Set.of("receipts"));
            await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
        }
        try (var staging = Admin.create(Map.of("bootstrap.servers", STAGING.bootstrapServers()))) {
            assertEquals(Set.of(), staging.listTopics(new ListTopicsOptions().listInternal(true)).names().get());
        }
    }
}
