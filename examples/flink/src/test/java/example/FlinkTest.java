package example;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Copies a topic through an exactly-once sink. A task fails halfway, and Flink restarts it. */
class FlinkTest {
    @RegisterExtension
    static final KafkaCluster KAFKA = new KafkaCluster();

    // Static, because Flink deserializes a new copy of each function when it restarts a task.
    private static final AtomicInteger PROCESSED = new AtomicInteger();

    @Test
    void eachOrderIsCommittedOnce() throws Exception {
        String input = KAFKA.createTopic("orders", 3);
        String output = KAFKA.createTopic("copied-orders", 3);
        List<String> orders = KafkaCluster.orders(1000);
        KAFKA.produce(input, orders);

        var config = new Configuration()
                .set(RestartStrategyOptions.RESTART_STRATEGY, "fixed-delay")
                .set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS, 1);
        var env = StreamExecutionEnvironment.createLocalEnvironment(1, config);
        // The sink commits its transaction when a checkpoint completes.
        env.enableCheckpointing(1000);
        env.fromSource(source(input), WatermarkStrategy.noWatermarks(), "orders")
                .map(FlinkTest::failOnce)
                .sinkTo(sink(output));
        env.execute("copy-orders");

        assertIterableEquals(orders, KAFKA.consume(output, orders.size()).stream().sorted().toList());
        assertTrue(PROCESSED.get() > orders.size(), "Some orders should have been processed twice");
    }

    private static KafkaSource<String> source(String topic) {
        return KafkaSource.<String>builder()
                .setBootstrapServers(KAFKA.bootstrapServers())
                .setTopics(topic)
                .setGroupId("copy-" + topic)
                .setStartingOffsets(OffsetsInitializer.earliest())
                .setBounded(OffsetsInitializer.latest())
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
    }

    private static KafkaSink<String> sink(String topic) {
        return KafkaSink.<String>builder()
                .setBootstrapServers(KAFKA.bootstrapServers())
                .setRecordSerializer(KafkaRecordSerializationSchema.builder()
                        .setTopic(topic)
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build())
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix(topic)
                // Flink's default of one hour exceeds the brokers' transaction.max.timeout.ms of 15 minutes.
                .setProperty("transaction.timeout.ms", "600000")
                .build();
    }

    private static String failOnce(String order) {
        if (PROCESSED.incrementAndGet() == 500) {
            throw new IllegalStateException("Deliberate failure");
        }
        return order;
    }
}
