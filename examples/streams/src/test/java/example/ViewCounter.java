package example;

import java.io.IOException;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/** An instance that counts views by film. Its arguments are the bootstrap servers, input, output and state directory. */
final class ViewCounter {
    static final String APPLICATION_ID = "view-counter";

    public static void main(String[] args) throws IOException {
        var config = new Properties();
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, args[0]);
        config.put(StreamsConfig.STATE_DIR_CONFIG, args[3]);
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, APPLICATION_ID);
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        config.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, 3);
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        // Without a cache, every update of a count reaches the output topic.
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);

        var builder = new StreamsBuilder();
        builder.<String, String>stream(args[1])
                .groupBy((key, film) -> film)
                .count()
                .toStream()
                .mapValues((film, count) -> film + "=" + count)
                .to(args[2]);
        new KafkaStreams(builder.build(), config).start();

        // Standard input closes when the test's JVM ends, so an instance cannot outlive it.
        System.in.readAllBytes();
        System.exit(0);
    }
}
