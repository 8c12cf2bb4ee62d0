package ottla.junit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a cluster for tests, unless {@code OTTLA_BOOTSTRAP_SERVERS} names another cluster. In a static field, it lasts for the test class
 * and its nested classes. In an instance field, it lasts as long as the test instance. It starts before the first test, or earlier if
 * another extension asks for its address.
 *
 * <p>Spring reuses an application context in later test classes, with the cluster's address in it. Once a class has left its context in
 * Spring's cache, the cluster therefore runs until the JVM exits, unless the options name a port or a folder.
 */
public class OttlaExtension implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    private static final Map<List<String>, OttlaExtension> FOR_WHOLE_RUN = new HashMap<>();

    private final String otherCluster = System.getenv().getOrDefault("OTTLA_BOOTSTRAP_SERVERS", "");
    private final String[] options;
    /** The IDs of the running classes and tests. */
    private final Set<String> users = new HashSet<>();
    /** Whether the server ends only with the JVM, which is after Spring's shutdown hook has closed its clients. */
    private boolean lastsForWholeRun;
    private boolean isInSpringCache;
    private Ottla ottla;

    /** Takes options of {@code ottla serve}, such as {@code "--topic", "orders:3:3"}. */
    public OttlaExtension(String... options) {
        this.options = options.clone();
    }

    /** Returns an extension whose cluster lasts until the JVM exits. Calls with equal options share one cluster. */
    public static synchronized OttlaExtension forWholeRun(String... options) {
        return FOR_WHOLE_RUN.computeIfAbsent(List.of(options), key -> {
            var extension = new OttlaExtension(options);
            extension.lastsForWholeRun = true;
            return extension;
        });
    }

    /** Returns the value for a client's {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return otherCluster.isEmpty() ? ottla().bootstrapServers() : otherCluster;
    }

    /**
     * Points every client of Spring Boot and Spring Cloud Stream at this cluster, also one that has its own address in the application's
     * configuration. Pass {@code registry::add} in a {@code @DynamicPropertySource} method.
     */
    public void addSpringProperties(BiConsumer<String, Supplier<Object>> registry) {
        for (String name : SpringTests.BROKER_PROPERTIES) {
            registry.accept(name, this::bootstrapServers);
        }
    }

    /** Returns the server, for injecting faults. On another cluster, it skips the calling test. */
    public synchronized Ottla ottla() {
        assumeTrue(otherCluster.isEmpty(), "OTTLA_BOOTSTRAP_SERVERS is set, and faults need the extension's own cluster");
        if (ottla == null) {
            ottla = new Ottla(options);
        }
        return ottla;
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        if (SpringTests.usesSpring(testClass) && !Ottla.isExclusive(options)) {
            isInSpringCache |= !SpringTests.closesContext(testClass);
        }
        acquire(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        release(context);
    }

    // JUnit calls only these two for an instance field. They declare Exception so that a subclass can throw one.
    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        acquire(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        release(context);
    }

    private synchronized void acquire(ExtensionContext context) {
        users.add(context.getUniqueId());
        // An application with a fixed port in its configuration never asks for the address.
        if (otherCluster.isEmpty()) {
            ottla();
        }
    }

    private synchronized void release(ExtensionContext context) {
        // A class also releases its tests, because a subclass may override afterEach without calling it.
        users.removeIf(id -> (id + "/").startsWith(context.getUniqueId() + "/"));
        if (users.isEmpty() && !lastsForWholeRun && !isInSpringCache && ottla != null) {
            ottla.close();
            ottla = null;
        }
    }
}
