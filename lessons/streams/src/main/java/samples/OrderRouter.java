package samples;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.Named;

/** Routes orders such as {@code ada:lamp,ebook} with stateless operators. */
public final class OrderRouter {
    static final String APPLICATION_ID = "order-router";

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        var orders = builder.<String, String>stream("orders")
            .filter((customer, order) -> order != null)
            .filterNot((customer, order) -> "test".equals(customer))
            .peek((customer, order) -> print("order", order))
            .mapValues(order -> order.toLowerCase(Locale.ROOT));

        var branches = orders
            .flatMapValues(order -> items(order))
            .split(Named.as("items-"))
            .branch((customer, item) -> item.startsWith("ebook"),
                Branched.as("digital"))
            .defaultBranch(Branched.as("physical"));
        var digital = branches.get("items-digital");
        var physical = branches.get("items-physical");

        digital.foreach((customer, item) -> print("download", item));
        physical.map((customer, item) -> KeyValue.pair(item, customer))
            .to("shipments");
        digital.merge(physical)
            .selectKey((customer, item) -> item)
            .flatMap((key, item) -> List.of(
                KeyValue.pair(key, "1"), KeyValue.pair("total", "1")))
            .to("sales");
        return builder.build();
    }

    private static List<String> items(String order) {
        return Arrays.stream(order.split(",")).map(String::trim).filter(item -> !item.isEmpty()).toList();
    }

    private static void print(String label, String value) {
        System.out.println(label + ": " + value);
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, OrderRouter::topology);
    }
}
