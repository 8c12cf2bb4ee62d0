package samples;

import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.ValueJoiner;

/** Looks up the customer of each order, such as {@code ada:lamp}, in a table. */
public final class OrderEnrichment {
    static final String APPLICATION_ID = "order-enrichment";
    private static final String[] TABLE_TYPES = {"partitioned", "global"};

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        var join = settings.choice("join.type", "inner", "left");
        var table = settings.choice("table.type", TABLE_TYPES);

        KStream<String, String> orders = builder.stream("orders");
        if (settings.flag("repartition")) {
            orders = orders.repartition(Repartitioned.as("orders"));
        }
        ValueJoiner<String, String, String> joiner =
            (item, customer) -> item + " + " + customer;
        KStream<String, String> enriched;
        if (table.equals("partitioned")) {
            KTable<String, String> customers = builder
                .table("customers", Materialized.as("customers"));
            enriched = join.equals("left")
                ? orders.leftJoin(customers, joiner)
                : orders.join(customers, joiner);
        } else {
            GlobalKTable<String, String> customers = builder
                .globalTable("customers", Materialized.as("customers"));
            enriched = join.equals("left")
                ? orders.leftJoin(customers, (id, item) -> id, joiner)
                : orders.join(customers, (id, item) -> id, joiner);
        }
        enriched.to("enriched-orders");
        return builder.build();
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, OrderEnrichment::topology);
    }
}
