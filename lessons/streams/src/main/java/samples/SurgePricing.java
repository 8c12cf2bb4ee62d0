package samples;

import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;

/** Counts ride requests such as {@code downtown:14} by zone and window, and derives a price multiplier. */
public final class SurgePricing {
    static final String APPLICATION_ID = "surge-pricing";
    private static final String[] TYPES = {"tumbling", "hopping", "session"};

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        var type = settings.choice("window.type", TYPES);
        var size = settings.seconds("window.size.seconds", 10);
        var step = settings.seconds("window.advance.seconds", 5);
        var gap = settings.seconds("window.gap.seconds", 5);
        var grace = settings.seconds("window.grace.seconds", 0);
        if (type.equals("hopping")) {
            settings.checkOverlap(size, step);
        }

        var requests = builder
            .stream("ride-requests", EventTime.consumed(settings))
            .groupByKey();
        KTable<Windowed<String>, Long> counts;
        if (type.equals("session")) {
            counts = requests
                .windowedBy(SessionWindows
                    .ofInactivityGapAndGrace(gap, grace))
                .count(Materialized.as("sessions"));
        } else {
            counts = requests
                .windowedBy(TimeWindows
                    .ofSizeAndGrace(size, grace)
                    .advanceBy(type.equals("hopping") ? step : size))
                .count(Materialized.as("requests"));
        }
        if (settings.flag("suppress")) {
            // Session keys have their own format and buffer.
            counts = counts.suppress(Suppressed
                .untilWindowCloses(BufferConfig.unbounded())
                .withName(type.equals("session") ? "final" : null));
        }
        counts.toStream()
            .map((zone, count) ->
                KeyValue.pair(label(zone, type), price(count)))
            .peek((zone, price) ->
                System.out.println(zone + " " + price))
            .to("surge-prices");
        return builder.build();
    }

    /** Formats a window in seconds since midnight. Only a session includes its end. */
    private static String label(Windowed<String> zone, String type) {
        long midnight = EventTime.midnight(zone.window().end());
        long start = (zone.window().start() - midnight) / 1000;
        long end = (zone.window().end() - midnight) / 1000;
        return zone.key() + " [" + start + "," + end + (type.equals("session") ? "]" : ")");
    }

    /** Adds 10% for each request after the first. The count is null for a session that was merged into another. */
    private static String price(Long count) {
        return count == null ? null : "count=" + count + " price=" + (count + 9) / 10.0 + "x";
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, SurgePricing::topology);
    }
}
