import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Uses each kind of client, all of which its profile points at the cluster in {@code STAGING}. */
@EnableAutoConfiguration
@EnableKafkaStreams
public class SpringOwnAddresses {
    @Autowired KafkaTemplate<String, String> template;
    @Autowired StreamBridge bridge;

    public static void main(String[] args) {
        SpringApplication.run(SpringOwnAddresses.class, "--spring.profiles.active=staging");
    }

    @KafkaListener(topics = "orders")
    void bill(ConsumerRecord<String, String> order) {
        template.send(Billing.invoice(order)).join();
        bridge.send("bridged", order.value());
    }

    @Bean
    static KStream<String, String> copy(StreamsBuilder builder) {
        var orders = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()));
        orders.to("streamed");
        return orders;
    }

    @Bean
    static NewTopic receipts() {
        return new NewTopic("receipts", 1, (short) 1);
    }

    /** Clients that are built from the properties prefer the {@code properties} forms. A question about a topic creates it. */
    @Bean
    static ApplicationRunner ownClients(KafkaProperties properties) {
        var config = KafkaConfigBuilder.of(properties);
        return arguments -> {
            try (var admin = Admin.create(config.admin().build());
                    var producer = new KafkaProducer<>(config.producer().build());
                    var consumer = new KafkaConsumer<>(config.consumer().build())) {
                admin.createTopics(List.of(new NewTopic("of-admin", 1, (short) 1))).all().get();
                producer.partitionsFor("of-producer");
                consumer.partitionsFor("of-consumer");
            }
        };
    }
}
