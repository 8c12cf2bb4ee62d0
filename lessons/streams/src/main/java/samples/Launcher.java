package samples;

import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;

/** Runs a sample with the arguments {@code [FILE.properties] [key=value ...] [--describe]}. */
final class Launcher {
    private static final String DESCRIBE = "--describe";

    private Launcher() {}

    static void run(String applicationId, String[] args, Function<Settings, Topology> sample)
            throws InterruptedException {
        Settings settings;
        Topology topology;
        try {
            settings = Settings.parse(applicationId, Arrays.stream(args).filter(arg -> !arg.equals(DESCRIBE)).toList());
            topology = sample.apply(settings);
        } catch (IllegalArgumentException e) {
            System.err.println(e);
            System.exit(1);
            return;
        }
        if (Arrays.asList(args).contains(DESCRIBE)) {
            System.out.print(topology.describe());
            return;
        }

        var streams = new KafkaStreams(topology, settings.properties());
        var failed = new CountDownLatch(1);
        streams.setStateListener((state, previous) -> {
            System.out.println("State: " + state);
            if (state == KafkaStreams.State.ERROR) {
                failed.countDown();
            }
        });
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
        failed.await();
        System.exit(1);
    }
}
