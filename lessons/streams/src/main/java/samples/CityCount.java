package samples;

import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;

/** Counts records such as {@code ada:paris} by city: all of them, or only the latest of each user. */
public final class CityCount {
    static final String APPLICATION_ID = "city-count";

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        var readAs = settings.choice("read.as", "stream", "table");
        KTable<String, Long> counts;
        if (readAs.equals("stream")) {
            // Each record is an event.
            counts = builder.<String, String>stream("user-cities")
                .groupBy((user, city) -> city)
                .count(Materialized.as("counts"));
        } else {
            // Each record replaces the user's previous city.
            KTable<String, String> cities = builder.table(
                "user-cities", Materialized.as("cities"));
            counts = cities
                .groupBy((user, city) -> KeyValue.pair(city, user))
                .count(Materialized.as("counts"));
        }
        counts.toStream()
            .mapValues(count -> count.toString())
            .to("city-counts");
        return builder.build();
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, CityCount::topology);
    }
}
