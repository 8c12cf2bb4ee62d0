package example;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.kafka.spout.KafkaSpout;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.FailedException;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Consumes orders with a {@code KafkaSpout}. A bolt fails some tuples, and the spout replays them. */
class StormTest {
    @RegisterExtension
    static final KafkaCluster KAFKA = new KafkaCluster();

    // Static, because Storm runs a deserialized copy of the bolt.
    private static final Set<String> FAILED = new ConcurrentSkipListSet<>();
    private static final Set<String> SHIPPED = new ConcurrentSkipListSet<>();

    @Test
    @SuppressWarnings("try") // LocalCluster.close() can throw InterruptedException.
    void eachOrderIsShippedAtLeastOnce() throws Exception {
        String topic = KAFKA.createTopic("orders", 3);
        String group = "ship-" + topic;
        List<String> orders = KafkaCluster.orders(1000);
        KAFKA.produce(topic, orders);

        var spoutConfig = KafkaSpoutConfig.builder(KAFKA.bootstrapServers(), topic)
                .setProp("group.id", group)
                .setProcessingGuarantee(KafkaSpoutConfig.ProcessingGuarantee.AT_LEAST_ONCE)
                .setOffsetCommitPeriodMs(500)
                .build();
        var builder = new TopologyBuilder();
        builder.setSpout("orders", new KafkaSpout<>(spoutConfig));
        builder.setBolt("ship", new ShipBolt()).shuffleGrouping("orders");

        try (var storm = new LocalCluster()) {
            storm.submitTopology("ship-orders", new Config(), builder.createTopology());
            awaitCommitted(group, orders.size());
        }
        assertIterableEquals(orders, SHIPPED);
    }

    /** Waits until the group's committed offsets add up to {@code count}. */
    private static void awaitCommitted(String group, int count) throws Exception {
        Instant deadline = Instant.now().plus(Duration.ofMinutes(3));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", KAFKA.bootstrapServers()))) {
            long committed = 0;
            while (committed < count) {
                assertTrue(Instant.now().isBefore(deadline), "Timed out at " + committed + " committed records");
                Thread.sleep(500);
                var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
                committed = offsets.values().stream().mapToLong(OffsetAndMetadata::offset).sum();
            }
        }
    }

    /** Ships orders, but fails the first attempt at every hundredth one. */
    private static final class ShipBolt extends BaseBasicBolt {
        private static final long serialVersionUID = 1;

        @Override
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            String order = tuple.getStringByField("value");
            if (order.endsWith("00") && FAILED.add(order)) {
                throw new FailedException("Deliberate failure");
            }
            SHIPPED.add(order);
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }
}
