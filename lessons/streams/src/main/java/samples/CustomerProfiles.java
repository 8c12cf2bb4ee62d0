package samples;

import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.ValueJoiner;

/** Joins two tables that are keyed by customer. An update to either table updates the profile. */
public final class CustomerProfiles {
    static final String APPLICATION_ID = "customer-profiles";
    private static final String[] TYPES = {"inner", "left", "outer"};

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        var type = settings.choice("join.type", TYPES);

        KTable<String, String> customers = builder
            .table("customers", Materialized.as("customers"));
        KTable<String, String> addresses = builder
            .table("addresses", Materialized.as("addresses"));
        ValueJoiner<String, String, String> joiner =
            (customer, address) -> customer + " + " + address;
        KTable<String, String> profiles = switch (type) {
            case "left" -> customers.leftJoin(addresses, joiner);
            case "outer" -> customers.outerJoin(addresses, joiner);
            default -> customers.join(addresses, joiner);
        };
        profiles.toStream().to("profiles");
        return builder.build();
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, CustomerProfiles::topology);
    }
}
