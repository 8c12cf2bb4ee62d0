package samples;

import java.io.FileInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;

/** The properties of a sample: those of Kafka Streams, and its own. */
record Settings(Properties properties) {
    private static final int MAX_SECONDS = 3600;
    private static final int MAX_WINDOWS_PER_RECORD = 100;

    /** An argument that the sample cannot use. */
    static final class InvalidException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        InvalidException(String message) {
            super(message);
        }

        @Override
        public String toString() {
            return getMessage();
        }
    }

    /** Reads {@code key=value} arguments and properties files. Later arguments override earlier ones. */
    static Settings parse(String applicationId, List<String> args) {
        var properties = new Properties();
        for (String arg : args) {
            String[] pair = arg.split("=", 2);
            if (pair.length == 2) {
                properties.setProperty(pair[0], pair[1]);
                continue;
            }
            try (var file = new FileInputStream(arg)) {
                properties.load(file);
            } catch (IOException e) {
                throw new InvalidException("Cannot read " + arg + ". Pass a properties file, key=value or --describe.");
            }
        }
        var settings = new Settings(properties);
        settings.addDefaults(applicationId);
        return settings;
    }

    private void addDefaults(String applicationId) {
        properties.putIfAbsent("application.id", applicationId);
        properties.putIfAbsent("bootstrap.servers", "localhost:9092");
        properties.putIfAbsent("default.key.serde", Serdes.StringSerde.class.getName());
        properties.putIfAbsent("default.value.serde", Serdes.StringSerde.class.getName());
        // Kafka 4.3 logs a warning at startup unless this is set.
        properties.putIfAbsent("processing.exception.handler.global.enabled", "true");
        // It also warns about the default state.dir, which is in a temporary directory.
        properties.putIfAbsent("state.dir", "state");
        // The remaining defaults make results and failovers visible sooner. They are not meant for production.
        properties.putIfAbsent("statestore.cache.max.bytes", "0");
        if (!get("processing.guarantee", "").equals("exactly_once_v2")) {
            properties.putIfAbsent("commit.interval.ms", "1000");
        }
        // The broker sets the session timeout of a streams group.
        if (!get("group.protocol", "").equalsIgnoreCase("streams")) {
            properties.putIfAbsent("session.timeout.ms", "10000");
        }
    }

    /** Returns one of the choices. The first is the default. */
    String choice(String name, String... choices) {
        String value = get(name, choices[0]);
        if (!Arrays.asList(choices).contains(value)) {
            throw invalid(name, value, "one of: " + String.join(", ", choices));
        }
        return value;
    }

    boolean flag(String name) {
        return choice(name, "false", "true").equals("true");
    }

    Duration seconds(String name, int defaultSeconds) {
        String value = get(name, String.valueOf(defaultSeconds));
        if (!value.matches("\\d{1,4}") || Integer.parseInt(value) > MAX_SECONDS) {
            throw invalid(name, value, "a whole number from 0 to " + MAX_SECONDS);
        }
        return Duration.ofSeconds(Integer.parseInt(value));
    }

    /** Limits the number of hopping windows that contain a record. Kafka itself rejects an advance of zero. */
    void checkOverlap(Duration size, Duration advance) {
        if (!advance.isZero() && size.toSeconds() > advance.toSeconds() * MAX_WINDOWS_PER_RECORD) {
            throw new InvalidException("A record would fall into more than " + MAX_WINDOWS_PER_RECORD
                + " windows. Increase window.advance.seconds or decrease window.size.seconds.");
        }
    }

    private String get(String name, String defaultValue) {
        return properties.getProperty(name, defaultValue).trim();
    }

    private static InvalidException invalid(String name, String value, String expected) {
        return new InvalidException("Invalid value \"" + value + "\" for " + name + ". Use " + expected + ".");
    }
}
