package samples;

import java.time.Duration;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Consumed;

/**
 * Reads a record's event time from the start of its value, in seconds: {@code 14} or {@code 3 lamp}.
 *
 * <p>The seconds count from midnight UTC of the record's own timestamp. If they counted from 1970, retention would
 * delete the results.
 */
final class EventTime {
    private static final Pattern SECONDS = Pattern.compile(" *(\\d{1,5})(?!\\d)");
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private EventTime() {}

    /** Returns how to consume a topic: with event time, unless {@code time.source=record}. */
    static Consumed<String, String> consumed(Settings settings) {
        var consumed = Consumed.with(Serdes.String(), Serdes.String());
        var source = settings.choice("time.source", "value", "record");
        return source.equals("value") ? consumed.withTimestampExtractor(EventTime::extract) : consumed;
    }

    static long midnight(long timestamp) {
        return timestamp - timestamp % DAY_MS;
    }

    private static long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        var seconds = SECONDS.matcher(String.valueOf(record.value()));
        if (!seconds.lookingAt()) {
            return record.timestamp();
        }
        return midnight(record.timestamp()) + Long.parseLong(seconds.group(1)) * 1000;
    }
}
