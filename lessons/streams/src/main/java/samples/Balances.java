package samples;

import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;

/** Adds up payments such as {@code ada:25} by account. */
public final class Balances {
    static final String APPLICATION_ID = "balances";

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        var serdes = Consumed.with(Serdes.String(), amountSerde());
        builder.stream("payments", serdes)
            .groupByKey()
            .reduce(Long::sum, Materialized.as("totals"))
            .toStream()
            .mapValues(balance -> balance.toString())
            .to("balances");
        return builder.build();
    }

    /** A serde for whole numbers as text. Its deserializer throws a NumberFormatException for other text. */
    private static Serde<Long> amountSerde() {
        var ascii = StandardCharsets.US_ASCII;
        return Serdes.serdeFrom(
            (topic, amount) -> amount == null ? null : amount.toString().getBytes(ascii),
            (topic, bytes) -> bytes == null ? null : Long.valueOf(new String(bytes, ascii).trim()));
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, Balances::topology);
    }
}
