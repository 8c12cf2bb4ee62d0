package samples;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;

/** Counts the words in lines of text. */
public final class WordCount {
    static final String APPLICATION_ID = "wordcount";

    static Topology topology(Settings settings) {
        var builder = new StreamsBuilder();
        KStream<String, String> lines = builder.stream("lines");
        KTable<String, Long> counts = lines
            .flatMapValues(line -> words(line))
            .groupBy((key, word) -> word)
            .count(Materialized.as("counts"));
        counts.toStream()
            .mapValues(count -> count.toString())
            .to("word-counts");
        return builder.build();
    }

    private static List<String> words(String line) {
        if (line == null) {
            return List.of();
        }
        var words = line.toLowerCase(Locale.ROOT).split("[\\s\\p{Punct}]");
        return Arrays.stream(words).filter(word -> !word.isEmpty()).toList();
    }

    public static void main(String[] args) throws InterruptedException {
        Launcher.run(APPLICATION_ID, args, WordCount::topology);
    }
}
