package example;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Counts views by film with {@code exactly_once_v2}. The stream thread fails halfway and is replaced. */
class StreamsTest {
    @RegisterExtension
    static final KafkaCluster KAFKA = new KafkaCluster();

    private final AtomicInteger processed = new AtomicInteger();

    @Test
    void eachViewIsCountedOnce(@TempDir Path stateDir) throws Exception {
        String input = KAFKA.createTopic("views", 3);
        String output = KAFKA.createTopic("view-counts", 3);
        List<String> views = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (int count = 1; count <= 100; count++) {
            for (int film = 0; film < 10; film++) {
                views.add("film-" + film);
                expected.add("film-" + film + "=" + count);
            }
        }
        KAFKA.produce(input, views);

        try (var streams = new KafkaStreams(topology(input, output), config("count-" + input, stateDir))) {
            streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
            streams.start();
            KAFKA.consume(output, expected.size());
        }

        List<String> counts = KAFKA.consume(output, expected.size());
        assertIterableEquals(expected.stream().sorted().toList(), counts.stream().sorted().toList());
        assertTrue(processed.get() > views.size(), "Some views should have been processed twice");
    }

    private Topology topology(String input, String output) {
        var builder = new StreamsBuilder();
        builder.stream(input, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count()
                .toStream()
                .peek((film, count) -> failOnce())
                .mapValues((film, count) -> film + "=" + count)
                .to(output, Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    private void failOnce() {
        if (processed.incrementAndGet() == 500) {
            throw new IllegalStateException("Deliberate failure");
        }
    }

    private static Properties config(String applicationId, Path stateDir) {
        var config = new Properties();
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, KAFKA.bootstrapServers());
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, applicationId);
        config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        config.put(StreamsConfig.STATE_DIR_CONFIG, stateDir.toString());
        // Without a cache, every update of a count reaches the output topic.
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        // Limits how long the group can wait for the failed thread. The default is 45 seconds.
        config.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 10_000);
        return config;
    }
}
