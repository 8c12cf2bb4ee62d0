//! librdkafka configuration, and its translation for Ottla's Java-style clients. Unknown properties are errors; valid ones
//! without an equivalent are ignored.

use super::{
    partitioner::Partitioner,
    properties::{GLOBAL, Property, Side, TOPIC, find},
    security::Release,
};
use std::collections::BTreeMap;

/// The [`Settings::refusal`] of a session timeout above `max.poll.interval.ms`.
pub const SESSION_TIMEOUT_CONFLICT: &str = "`max.poll.interval.ms`must be >= `session.timeout.ms`";
/// The [`Settings::topic_refusal`] of a message timeout that does not exceed `linger.ms`.
pub const LINGER_CONFLICT: &str = "`message.timeout.ms` must be greater than `linger.ms`";

/// The default of `partition.assignment.strategy`, as Java classes.
pub const DEFAULT_ASSIGNORS: &str =
    "org.apache.kafka.clients.consumer.RangeAssignor,org.apache.kafka.clients.consumer.RoundRobinAssignor";

/// librdkafka properties and their Java equivalents.
const JAVA_NAMES: &[(&str, &str)] = &[
    ("request.required.acks", "acks"),
    ("auto.offset.reset", "auto.offset.reset"),
    ("batch.size", "batch.size"),
    ("metadata.broker.list", "bootstrap.servers"),
    ("client.id", "client.id"),
    ("client.rack", "client.rack"),
    ("compression.codec", "compression.type"),
    ("message.timeout.ms", "delivery.timeout.ms"),
    ("enable.idempotence", "enable.idempotence"),
    ("fetch.min.bytes", "fetch.min.bytes"),
    ("fetch.wait.max.ms", "fetch.max.wait.ms"),
    ("group.id", "group.id"),
    ("group.instance.id", "group.instance.id"),
    ("heartbeat.interval.ms", "heartbeat.interval.ms"),
    ("isolation.level", "isolation.level"),
    ("queue.buffering.max.ms", "linger.ms"),
    ("max.in.flight.requests.per.connection", "max.in.flight.requests.per.connection"),
    ("max.poll.interval.ms", "max.poll.interval.ms"),
    ("message.max.bytes", "max.request.size"),
    ("message.send.max.retries", "retries"),
    ("partition.assignment.strategy", "partition.assignment.strategy"),
    ("request.timeout.ms", "request.timeout.ms"),
    ("session.timeout.ms", "session.timeout.ms"),
    ("transaction.timeout.ms", "transaction.timeout.ms"),
    ("transactional.id", "transactional.id"),
];

/// Synonyms for `auto.offset.reset` values, with their canonical forms.
const SYNONYMS: &[(&str, &str)] =
    &[("earliest", "smallest"), ("beginning", "smallest"), ("latest", "largest"), ("end", "largest")];

/// librdkafka's assignor names and the equivalent Java classes.
const ASSIGNORS: &[(&str, &str)] = &[
    ("range", "org.apache.kafka.clients.consumer.RangeAssignor"),
    ("roundrobin", "org.apache.kafka.clients.consumer.RoundRobinAssignor"),
    ("cooperative-sticky", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"),
];

/// The explicitly set properties.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// Global properties, by canonical name.
    global: BTreeMap<&'static str, String>,
    /// Topic properties, by canonical name.
    topic: BTreeMap<&'static str, String>,
    /// The configured partitioner.
    pub partitioner: Partitioner,
}

impl Settings {
    /// Sets a global property.
    ///
    /// # Errors
    /// kcat's error message.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let unknown = || format!("% ERROR: No such configuration property: \"{name}\"");
        let property = find(GLOBAL, name).ok_or_else(unknown)?;
        let canonical = property.take(value).map_err(|reason| format!("% ERROR: {reason}"))?;
        self.global.insert(property.name, canonical);
        Ok(())
    }

    /// Parses `name=value` as a topic property, or else as a global one.
    ///
    /// # Errors
    /// kcat's error message.
    pub fn read(&mut self, word: &str) -> Result<(), String> {
        let Some((name, value)) = word.split_once('=') else {
            let help = "use -X list to display available properties";
            return Err(format!("% Expected -X property=value, not {word}, {help}"));
        };
        if name.starts_with("schema.registry.") {
            return Err("% ERROR: This build of kcat lacks Avro/Schema-Registry support".to_owned());
        }
        let bare = name.strip_prefix("topic.").unwrap_or(name);
        let Some(property) = find(TOPIC, bare) else {
            return match find(GLOBAL, name) {
                Some(_) => self.set(name, value),
                None => Err(format!("% ERROR: No such configuration property: \"{bare}\"")),
            };
        };
        let mut canonical = property.take(value).map_err(|reason| format!("% ERROR: {reason}"))?;
        if property.name == "partitioner" {
            let shown = if value.is_empty() { "(null)" } else { value };
            let invalid = || format!("% ERROR: Invalid value for configuration property \"partitioner\": {shown}");
            self.partitioner = Partitioner::named(value).ok_or_else(invalid)?;
        }
        if let Some((_, replacement)) = SYNONYMS.iter().find(|(word, _)| *word == canonical) {
            canonical = (*replacement).to_owned();
        }
        self.topic.insert(property.name, canonical);
        Ok(())
    }

    /// The output of `-X list`.
    pub fn names() -> String {
        let lines =
            |table: &[Property]| table.iter().map(|property| format!("{}\n", property.name)).collect::<String>();
        format!(
            "## Global configuration properties\n\n{}\n## Topic configuration properties\n\n{}",
            lines(GLOBAL),
            lines(TOPIC)
        )
    }

    /// The output of `-X dump`.
    pub fn dump(&self) -> String {
        let lines = |table: &[Property], set: &BTreeMap<&'static str, String>| {
            let shown = table.iter().filter(|property| property.has_value());
            let value = |property: &Property| {
                Some((property.name, set.get(property.name).map_or(property.default?, String::as_str)))
            };
            let line = |(name, value)| format!("{name} = {value}\n");
            shown.filter_map(value).map(line).collect::<String>()
        };
        format!("# Global config\n{}\n# Topic config\n{}\n", lines(GLOBAL, &self.global), lines(TOPIC, &self.topic))
    }

    /// An explicitly set, non-empty value, by canonical name.
    pub fn value(&self, name: &str) -> Option<&str> {
        let canonical = self.topic.get(name).filter(|value| *value != "inherit").or_else(|| self.global.get(name))?;
        Some(canonical).filter(|value| !value.is_empty()).map(String::as_str)
    }

    fn number(&self, name: &str) -> Option<i64> {
        // Drop the fraction, because the clients use whole milliseconds.
        self.value(name)?.split('.').next()?.parse().ok()
    }

    /// `group.id`, if set.
    pub fn group(&self) -> Option<&str> {
        self.value("group.id")
    }

    /// `auto.offset.reset`, if set: `smallest`, `largest` or `error`.
    pub fn offset_reset(&self) -> Option<&str> {
        self.value("auto.offset.reset")
    }

    /// The value of `acks`, where -1 is `all`.
    pub fn acks(&self) -> i16 {
        self.number("request.required.acks").and_then(|acks| i16::try_from(acks).ok()).unwrap_or(-1)
    }

    /// The maximum record size.
    pub fn message_max_bytes(&self) -> i64 {
        self.number("message.max.bytes").unwrap_or(1_000_000)
    }

    /// Whether `isolation.level` is `read_committed`, librdkafka's default.
    pub fn reads_committed(&self) -> bool {
        self.value("isolation.level") != Some("read_uncommitted")
    }

    /// The value of `metadata.broker.list` (`bootstrap.servers`), if set.
    pub fn brokers(&self) -> Option<String> {
        self.value("metadata.broker.list").map(str::to_owned)
    }

    /// Whether `transactional.id` is set.
    pub fn is_transactional(&self) -> bool {
        self.value("transactional.id").is_some()
    }

    /// The value of `security.protocol`.
    pub fn protocol(&self) -> &str {
        self.value("security.protocol").unwrap_or("plaintext")
    }

    /// Whether `security.protocol` has TLS or SASL.
    pub fn is_secured(&self) -> bool {
        self.protocol() != "plaintext"
    }

    /// What precedes a broker's address in its name: the protocol, unless that is plaintext.
    pub fn scheme(&self) -> String {
        if self.is_secured() { format!("{}://", self.protocol()) } else { String::new() }
    }

    /// Warnings for SASL properties that have no effect, without the word `Configuration` at their start.
    pub fn unused_sasl(&self) -> Vec<String> {
        let (mechanism, mut texts) = (self.value("sasl.mechanisms"), Vec::new());
        if let Some(mechanism) = mechanism.filter(|_| !self.protocol().starts_with("sasl_")) {
            texts.push(format!(
                "property `sasl.mechanism` set to `{mechanism}` but `security.protocol` is not configured for SASL: recommend \
                 setting `security.protocol` to SASL_SSL or SASL_PLAINTEXT"
            ));
        }
        if self.global.contains_key("sasl.username")
            && !mechanism.is_some_and(|name| name == "PLAIN" || name.starts_with("SCRAM"))
        {
            texts.push(
                "property `sasl.username` only applies when `sasl.mechanism` is set to PLAIN or SCRAM-SHA-..".into(),
            );
        }
        texts
    }

    /// The time to wait for a new topic to appear in metadata (`topic.metadata.propagation.max.ms`).
    pub fn propagation_ms(&self) -> u64 {
        self.number("topic.metadata.propagation.max.ms").and_then(|ms| u64::try_from(ms).ok()).unwrap_or(30_000)
    }

    /// The delivery timeout. A configured value of 0 means unlimited.
    pub fn message_timeout_ms(&self) -> u64 {
        let timeout_ms = self.number("message.timeout.ms").and_then(|ms| u64::try_from(ms).ok()).unwrap_or(300_000);
        if timeout_ms == 0 { u64::from(u32::MAX) } else { timeout_ms }
    }

    /// Warnings for properties that apply only to the other client type.
    pub fn ignored(&self, is_consumer: bool, with_topics: bool) -> Vec<String> {
        let (other, other_role, role) = match is_consumer {
            true => (Side::Producer, "producer", "consumer"),
            false => (Side::Consumer, "consumer", "producer"),
        };
        let ignored_in = |table: &'static [Property], set: &BTreeMap<&'static str, String>| {
            let is_ignored = |property: &&Property| property.side == other && set.contains_key(property.name);
            table.iter().filter(is_ignored).map(|property| property.name).collect::<Vec<_>>()
        };
        let topic_properties = if with_topics { ignored_in(TOPIC, &self.topic) } else { Vec::new() };
        let text = |name| {
            format!(
                "Configuration property {name} is a {other_role} property and will be ignored by this {role} instance"
            )
        };
        ignored_in(GLOBAL, &self.global).into_iter().chain(topic_properties).map(text).collect()
    }

    /// The error that prevents creating a client with this configuration, if any.
    pub fn refusal(&self, is_consumer: bool, release: Release) -> Option<String> {
        let sasl_error = || self.sasl_error().filter(|_| self.protocol().starts_with("sasl_"));
        let reconnect_conflict = match release {
            Release::Kcat => "`reconnect.backoff.max.ms` must be >= `reconnect.max.ms`",
            Release::Python => "`reconnect.backoff.max.ms` must be >= `reconnect.backoff.ms`",
        };
        let common = [
            (
                self.value("ssl.keystore.location").is_some() && self.value("ssl.keystore.password").is_none(),
                "`ssl.keystore.password` is mandatory when `ssl.keystore.location` is set",
            ),
            (
                self.number_or("reconnect.backoff.max.ms", 10_000) < self.number_or("reconnect.backoff.ms", 100),
                reconnect_conflict,
            ),
        ];
        let own = if is_consumer { self.consumer_conflict() } else { self.producer_conflict() };
        let conflict = own.or(first_conflict(&common)).map(str::to_owned);
        self.assignor_error(is_consumer).or_else(sasl_error).or(conflict)
    }

    fn number_or(&self, name: &str, default: i64) -> i64 {
        self.number(name).unwrap_or(default)
    }

    fn assignor_error(&self, is_consumer: bool) -> Option<String> {
        let list = self.value("partition.assignment.strategy")?;
        let names: Vec<&str> = list.split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
        if let Some(unknown) = names.iter().find(|name| ASSIGNORS.iter().all(|(known, _)| known != *name)) {
            return Some(format!("Unsupported partition.assignment.strategy: {unknown}"));
        }
        let cooperative = names.iter().filter(|name| **name == "cooperative-sticky").count();
        (is_consumer && (1..names.len()).contains(&cooperative)).then(|| {
            format!(
                "All partition.assignment.strategy ({list}) assignors must have the same protocol type, online migration \
                 between assignors with different protocol types is not supported"
            )
        })
    }

    fn consumer_conflict(&self) -> Option<&'static str> {
        let (fetch, receive) = (self.number("fetch.max.bytes"), self.number("receive.message.max.bytes"));
        first_conflict(&[
            (
                fetch.is_some_and(|bytes| bytes < self.message_max_bytes()),
                "`fetch.max.bytes` must be >= `message.max.bytes`",
            ),
            (
                receive.is_some_and(|bytes| bytes < fetch.unwrap_or(52_428_800) + 512),
                "`receive.message.max.bytes` must be >= `fetch.max.bytes` + 512",
            ),
            (
                self.number_or("max.poll.interval.ms", 300_000) < self.number_or("session.timeout.ms", 45_000),
                SESSION_TIMEOUT_CONFLICT,
            ),
        ])
    }

    fn producer_conflict(&self) -> Option<&'static str> {
        let is_idempotent = self.is_idempotent();
        first_conflict(&[
            (
                self.is_transactional() && self.value("enable.idempotence") == Some("false"),
                "`transactional.id` requires `enable.idempotence=true`",
            ),
            (
                self.outlasts_transaction("socket.timeout.ms", 100),
                "`socket.timeout.ms` must be set <= `transaction.timeout.ms` + 100",
            ),
            (
                is_idempotent && self.number_or("max.in.flight.requests.per.connection", 5) > 5,
                "`max.in.flight` must be set <= 5 when `enable.idempotence` is true",
            ),
            (
                is_idempotent && self.number_or("message.send.max.retries", 1) < 1,
                "`retries` must be set >= 1 when `enable.idempotence` is true",
            ),
            (
                is_idempotent && self.number_or("queue.buffering.backpressure.threshold", 1) > 1,
                "`queue.buffering.backpressure.threshold` must be set to 1 when `enable.idempotence` is true",
            ),
            (
                !is_idempotent && self.value("enable.gapless.guarantee") == Some("true"),
                "`enable.gapless.guarantee` requires `enable.idempotence` to be enabled",
            ),
        ])
    }

    /// Whether a transactional producer sets a timeout above `transaction.timeout.ms` and this margin.
    fn outlasts_transaction(&self, name: &str, margin_ms: i64) -> bool {
        self.is_transactional()
            && self.number_or(name, 0) > self.number_or("transaction.timeout.ms", 60_000) + margin_ms
    }

    fn sasl_error(&self) -> Option<String> {
        let has = |name: &str| self.value(name).is_some();
        match self.value("sasl.mechanisms").unwrap_or("GSSAPI") {
            "GSSAPI" if has("sasl.kerberos.keytab") => None,
            "GSSAPI" => {
                let reason = "Property not available: \"sasl.kerberos.keytab\"";
                Some(format!("Invalid sasl.kerberos.kinit.cmd value: {reason}"))
            }
            "OAUTHBEARER" => None,
            "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512" if has("sasl.username") && has("sasl.password") => None,
            "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512" => {
                Some("sasl.username and sasl.password must be set".to_owned())
            }
            unknown => Some(format!("Unsupported SASL mechanism: {unknown}")),
        }
    }

    fn is_idempotent(&self) -> bool {
        self.value("enable.idempotence") == Some("true") || self.value("transactional.id").is_some()
    }

    /// The error for a producer's conflicting topic properties, if any.
    pub fn topic_refusal(&self) -> Option<&'static str> {
        let linger_ms = self.number("queue.buffering.max.ms").unwrap_or(5);
        let timeout_ms = self.number("message.timeout.ms").filter(|ms| *ms > 0);
        first_conflict(&[
            (
                self.is_idempotent() && self.acks() != -1,
                "`acks` must be set to `all` when `enable.idempotence` is true",
            ),
            (
                self.outlasts_transaction("message.timeout.ms", 0),
                "`message.timeout.ms` must be set <= `transaction.timeout.ms`",
            ),
            (timeout_ms.is_some_and(|ms| ms <= linger_ms), LINGER_CONFLICT),
        ])
    }

    /// Builds the Java-style client config. Explicit properties override `defaults`.
    pub fn client(&self, brokers: &str, defaults: &[(&str, &str)]) -> BTreeMap<String, String> {
        let pair = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        let mut config: BTreeMap<String, String> = defaults.iter().map(pair).collect();
        config.insert("client.id".to_owned(), "rdkafka".to_owned());
        let set = JAVA_NAMES.iter().filter_map(|(name, java_name)| {
            Some(((*java_name).to_owned(), to_java_value(java_name, self.value(name)?)))
        });
        config.extend(set);
        config.insert("bootstrap.servers".to_owned(), brokers.to_owned());
        self.reconcile(&mut config);
        config
    }

    /// Adjusts timeouts to satisfy constraints that Java's clients enforce and librdkafka does not.
    fn reconcile(&self, config: &mut BTreeMap<String, String>) {
        if let Some(refresh_ms) = self.number("topic.metadata.refresh.interval.ms") {
            let max_age_ms = if refresh_ms > 0 { refresh_ms } else { i32::MAX.into() };
            config.insert("metadata.max.age.ms".to_owned(), max_age_ms.to_string());
        }
        if let Some(session_ms) = self.number("session.timeout.ms") {
            let heartbeat_ms = self.number("heartbeat.interval.ms").unwrap_or(3000);
            config.insert("heartbeat.interval.ms".to_owned(), heartbeat_ms.min((session_ms / 3).max(1)).to_string());
        }
        if let Some(timeout_ms) = self.number("message.timeout.ms") {
            let timeout_ms = if timeout_ms == 0 { i64::from(i32::MAX) } else { timeout_ms };
            let request_ms = self.number("request.timeout.ms").unwrap_or(30_000);
            let left_ms = timeout_ms - self.number("queue.buffering.max.ms").unwrap_or(5);
            config.insert("delivery.timeout.ms".to_owned(), timeout_ms.to_string());
            config.insert("request.timeout.ms".to_owned(), request_ms.min(left_ms).max(0).to_string());
        }
    }
}

/// The message of the first rule that applies.
fn first_conflict(rules: &[(bool, &'static str)]) -> Option<&'static str> {
    rules.iter().find_map(|(applies, message)| applies.then_some(*message))
}

/// Translates a value to its Java equivalent.
fn to_java_value(name: &str, value: &str) -> String {
    match (name, value) {
        ("acks", "-1") => "all".to_owned(),
        ("acks", "0") => "0".to_owned(),
        // Java's producer takes no higher value, so `Producer::with_acks` sets that.
        ("acks", _) => "1".to_owned(),
        ("auto.offset.reset", "smallest") => "earliest".to_owned(),
        ("auto.offset.reset", "largest") => "latest".to_owned(),
        ("auto.offset.reset", _) => "none".to_owned(),
        ("linger.ms", value) => value.split('.').next().unwrap_or_default().to_owned(),
        ("partition.assignment.strategy", names) => {
            let known = names.split(',').filter_map(|name| ASSIGNORS.iter().find(|(known, _)| *known == name.trim()));
            known.map(|(_, class)| *class).collect::<Vec<_>>().join(",")
        }
        (_, value) => value.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settings(words: &[&str]) -> Result<Settings, String> {
        let mut settings = Settings::default();
        words.iter().try_for_each(|word| settings.read(word)).map(|()| settings)
    }

    #[test]
    fn properties_are_normalized_and_translated_for_java() {
        let both = settings(&["auto.offset.reset=beginning", "linger.ms=2.5", "topic.acks=all"]).unwrap();
        let dump = both.dump();
        ["auto.offset.reset = smallest\n", "queue.buffering.max.ms = 2.5\n", "request.required.acks = -1\n"]
            .iter()
            .for_each(|line| assert!(dump.contains(line), "{line}"));
        let config = both.client("h:1", &[("linger.ms", "5")]);
        assert_eq!((config["linger.ms"].as_str(), config["auto.offset.reset"].as_str()), ("2", "earliest"));
        let error = settings(&["topic.fetch.min.bytes=1"]).unwrap_err();
        assert_eq!(error, "% ERROR: No such configuration property: \"fetch.min.bytes\"");
    }

    #[test]
    fn conflicting_properties_are_rejected() {
        let refusal = |words: &[&str], is_consumer| settings(words).unwrap().refusal(is_consumer, Release::Kcat);
        assert!(refusal(&["enable.idempotence=true", "max.in.flight=6"], false).unwrap().contains("<= 5"));
        assert_eq!(refusal(&["enable.idempotence=true", "max.in.flight=6"], true), None);
        assert!(refusal(&["session.timeout.ms=9000", "max.poll.interval.ms=8000"], true).is_some());
        assert!(settings(&["enable.idempotence=true", "acks=1"]).unwrap().topic_refusal().is_some());
        let ignored = settings(&["group.id=g"]).unwrap().ignored(false, false);
        assert_eq!(ignored.len(), 1);
        // Java's clients would reject these timeouts unless the related defaults are lowered.
        let config = settings(&["message.timeout.ms=2000", "session.timeout.ms=1000"]).unwrap().client("h:1", &[]);
        assert_eq!((config["request.timeout.ms"].as_str(), config["heartbeat.interval.ms"].as_str()), ("1995", "333"));
    }
}
