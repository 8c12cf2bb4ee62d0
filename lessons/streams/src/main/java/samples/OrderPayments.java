package samples;

import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;

/** Joins orders such as {@code o1:3 lamp} with payments such as {@code o1:6 card} that are close in time. */
public final class OrderPayments {
    static final String APPLICATION_ID = "order-payments";
    private static final String[] TYPES = {"inner", "left", "outer"};

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        var type = settings.choice("join.type", TYPES);
        var size = settings.seconds("window.size.seconds", 5);
        var grace = settings.seconds("window.grace.seconds", 0);

        var consumed = EventTime.consumed(settings);
        var orders = builder.stream("orders", consumed);
        var payments = builder.stream("payments", consumed);
        var window =
            JoinWindows.ofTimeDifferenceAndGrace(size, grace);
        StreamJoined<String, String, String> stores =
            StreamJoined.as("paid");
        ValueJoiner<String, String, String> joiner =
            (order, payment) -> order + " + " + payment;
        KStream<String, String> paid = switch (type) {
            case "left" ->
                orders.leftJoin(payments, joiner, window, stores);
            case "outer" ->
                orders.outerJoin(payments, joiner, window, stores);
            default ->
                orders.join(payments, joiner, window, stores);
        };
        paid.to("paid-orders");
        return builder.build();
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, OrderPayments::topology);
    }
}
