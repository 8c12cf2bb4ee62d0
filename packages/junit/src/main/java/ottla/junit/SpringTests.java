package ottla.junit;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;

/** Recognizes Spring's test classes. It compares names, because this artifact does not depend on Spring. */
final class SpringTests {
    /** The properties that can name brokers. Spring prefers a client's own to the first, common one. */
    static final List<String> BROKER_PROPERTIES = List.of(
            "spring.kafka.bootstrap-servers",
            "spring.kafka.producer.bootstrap-servers",
            "spring.kafka.consumer.bootstrap-servers",
            "spring.kafka.streams.bootstrap-servers",
            "spring.kafka.properties.bootstrap.servers",
            "spring.kafka.producer.properties.bootstrap.servers",
            "spring.kafka.consumer.properties.bootstrap.servers",
            "spring.kafka.streams.properties.bootstrap.servers",
            "spring.kafka.admin.properties.bootstrap.servers",
            "spring.cloud.stream.kafka.binder.brokers",
            "spring.cloud.stream.kafka.streams.binder.brokers");

    private static final String EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";
    private static final String DIRTIES_CONTEXT = "org.springframework.test.annotation.DirtiesContext";

    private SpringTests() {}

    static boolean usesSpring(Class<?> testClass) {
        return findRepeatableAnnotations(testClass, ExtendWith.class).stream()
                .flatMap(annotation -> Arrays.stream(annotation.value()))
                .anyMatch(extension -> extension.getName().equals(EXTENSION));
    }

    /** Whether Spring closes the context of a class afterwards. A mode such as {@code BEFORE_CLASS} leaves the new one cached. */
    static boolean closesContext(Class<?> testClass) {
        try {
            Class<?> type = Class.forName(DIRTIES_CONTEXT, false, testClass.getClassLoader());
            Annotation annotation = findAnnotation(testClass, type.asSubclass(Annotation.class)).orElse(null);
            return annotation != null && type.getMethod("classMode").invoke(annotation).toString().startsWith("AFTER_");
        } catch (ReflectiveOperationException error) {
            throw new OttlaException("Cannot read " + DIRTIES_CONTEXT, error);
        }
    }
}
