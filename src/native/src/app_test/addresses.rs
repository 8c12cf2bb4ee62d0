//! The environment variables that lead an application to the test's cluster.
//!
//! Spring prefers a client's own address to the common one. An address that is not overridden may be a real cluster's, which would
//! then get the test's records.

/// The Spring properties that can name brokers. The JUnit extension has the same list.
///
/// Factories that an application builds from `KafkaProperties` prefer the `properties` forms. Cloud Stream's binders refuse
/// `bootstrap.servers` in their `configuration`.
const SPRING_BROKERS: [&str; 11] = [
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
    "spring.cloud.stream.kafka.streams.binder.brokers",
];

const SPRING_REGISTRY: [&str; 4] = [
    "spring.kafka.properties.schema.registry.url",
    "spring.kafka.producer.properties.schema.registry.url",
    "spring.kafka.consumer.properties.schema.registry.url",
    "spring.kafka.streams.properties.schema.registry.url",
];

pub(super) fn broker_variables(servers: &str) -> Vec<(String, String)> {
    variables("BOOTSTRAP_SERVERS", &SPRING_BROKERS, servers)
}

pub(super) fn registry_variables(url: &str) -> Vec<(String, String)> {
    variables("SCHEMA_REGISTRY_URL", &SPRING_REGISTRY, url)
}

fn variables(plain_name: &str, spring_properties: &[&str], value: &str) -> Vec<(String, String)> {
    let mut names = vec![plain_name.to_owned()];
    for property in spring_properties {
        let name = property.to_uppercase().replace('.', "_");
        // Spring reads both spellings of a dash, so an inherited variable could have either.
        names.extend([name.replace('-', "_"), name.replace('-', "")]);
    }
    names.dedup();
    names.into_iter().map(|name| (name, value.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_junit_extension_overrides_the_same_properties() {
        let java = include_str!("../../../../packages/junit/src/main/java/ottla/junit/SpringTests.java");
        let properties: Vec<&str> = java.split('"').filter(|text| text.starts_with("spring.")).collect();
        assert_eq!(properties, SPRING_BROKERS);
    }
}
