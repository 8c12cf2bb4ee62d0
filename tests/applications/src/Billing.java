import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** What the applications share. The defaults here are safe, so that each application has only its own mistake. */
final class Billing {
    /** Whether to run the corrected version: {@code -Dfixed=true}. */
    static final boolean FIXED = Boolean.getBoolean("fixed");
    static final String GROUP = "billing";
    static final List<String> INPUT = List.of("orders");
    static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

    /** False after SIGTERM. */
    static volatile boolean running = true;

    private Billing() {}

    /** A subscribed consumer. After SIGTERM, the JVM waits for the calling thread, so that it can close the consumer. */
    static Consumer<String, String> consumer(Map<String, Object> overrides) {
        var caller = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            running = false;
            try {
                caller.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        var config = config(Map.of("group.id", GROUP, "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        config.putAll(overrides);
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(INPUT);
        return consumer;
    }

    static Producer<String, String> producer(Map<String, Object> overrides) {
        return new KafkaProducer<>(config(overrides), new StringSerializer(), new StringSerializer());
    }

    private static Map<String, Object> config(Map<String, Object> settings) {
        var config = new HashMap<>(settings);
        config.put("bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS"));
        return config;
    }

    /** The invoice for an order. Throws if the order has no value. */
    static ProducerRecord<String, String> invoice(ConsumerRecord<String, String> order) {
        if (order.value() == null) throw new IllegalArgumentException(order.key() + " has no value");
        return new ProducerRecord<>("invoices", order.key(), "{\"order\":" + order.value() + "}");
    }

    /** Sends an invoice for each order that has a value, and throws unless all of them are acknowledged. */
    static void sendAndWait(Producer<String, String> producer, Iterable<ConsumerRecord<String, String>> orders)
            throws ExecutionException, InterruptedException {
        var results = new ArrayList<Future<?>>();
        for (var order : orders) {
            if (order.value() != null) results.add(producer.send(invoice(order)));
        }
        for (var result : results) result.get();
    }

    /** Commits the offsets. If a rebalance prevents that, the records are delivered again. */
    static void commit(Consumer<?, ?> consumer, Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (offsets.isEmpty()) return;
        try {
            consumer.commitSync(offsets);
        } catch (CommitFailedException | RebalanceInProgressException e) {
            System.err.println("Commit failed: " + e);
        }
    }

    static Map<TopicPartition, OffsetAndMetadata> offsetAfter(ConsumerRecord<?, ?> order) {
        return Map.of(new TopicPartition(order.topic(), order.partition()), new OffsetAndMetadata(order.offset() + 1));
    }

    /** A correct at-least-once poll loop. It throws if a write fails, and a restart resumes from the last commit. */
    static void run(Map<String, Object> consumerConfig, Map<String, Object> producerConfig)
            throws ExecutionException, InterruptedException {
        try (var producer = producer(producerConfig); var consumer = consumer(consumerConfig)) {
            while (running) {
                var orders = consumer.poll(POLL_TIMEOUT);
                sendAndWait(producer, orders);
                commit(consumer, orders.nextOffsets());
            }
        }
    }
}
