package samples;

import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;

/** Collects items such as {@code ada:lamp} in a cart for each customer, until {@code ada:checkout}. */
public final class ShoppingCarts {
    static final String APPLICATION_ID = "shopping-carts";

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        KTable<String, String> carts = builder
            .<String, String>stream("cart-items")
            .groupByKey()
            .aggregate(
                () -> "",
                (customer, item, cart) -> add(cart, item),
                Materialized.as("carts"));
        carts.toStream().to("carts");
        return builder.build();
    }

    /** Returns the new cart, or null to delete it from the table. */
    private static String add(String cart, String item) {
        if (item.equals("checkout")) {
            return null;
        }
        return cart.isEmpty() ? item : cart + "," + item;
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, ShoppingCarts::topology);
    }
}
