//! Turns a cause's fix into changes of a description. The page offers them only after they have helped in a run.

use crate::{
    description::{LIBRDKAFKA, Part, SPRING, System, Values},
    outcome::Column,
};
use ottla_causes::{Change, Client, Diagnosis, Practice, Scope, Value};
use ottla_kafkatools::librdkafka;

/// Longer than the longest failure.
const PATIENT_TIMEOUT_MS: u64 = 600_000;
/// By how much a setting is raised or lowered if the system suggests no value.
const FACTOR: u64 = 10;

/// The changes against a cause that the system does not have yet.
pub(crate) fn find(system: &System, column: Column, diagnosis: Diagnosis) -> Values {
    let own = missing(system, fix(system, diagnosis));
    // Without a change that removes the cause, the system can still tolerate it.
    match column {
        _ if !own.is_empty() => own,
        Column::Twice => missing(system, practise(system, Practice::Idempotent)),
        Column::Refused => missing(system, fix(system, Diagnosis::DeliveryTimeout)),
        _ => own,
    }
}

/// What differs from the system, if the system can run with it.
fn missing(system: &System, mut wanted: Values) -> Values {
    wanted
        .retain(|key, value| if value.is_empty() { system.values.contains_key(key) } else { system.get(key) != value });
    if system.with(&wanted).problems().is_empty() { wanted } else { Values::new() }
}

fn fix(system: &System, diagnosis: Diagnosis) -> Values {
    let mut values = Values::new();
    let parts = [
        (Scope::Producer, Part::Producer),
        (Scope::Consumer, Part::Consumer),
        (Scope::Topic, Part::Topic),
        (Scope::Broker, Part::Cluster),
    ];
    for (scope, part) in parts {
        let client = match system.get(&part.key("client")) {
            LIBRDKAFKA => Client::Librdkafka,
            SPRING => Client::Spring,
            _ => Client::Java,
        };
        let fix = diagnosis.fix(client);
        for change in fix.changes.iter().filter(|change| change.scope == scope) {
            values.extend(aliases(system, part, change.name).map(|key| (key, String::new())));
            values.insert(part.key(change.name), value(system, part, change));
        }
        if let Some(practice) = fix.practice {
            values.extend(practise(system, practice));
        }
    }
    values
}

/// The keys under which the system has one of librdkafka's properties, which can have several names.
fn aliases(system: &System, part: Part, name: &str) -> impl Iterator<Item = String> {
    let canonical = |name: &str| librdkafka::property(name).map(|property| property.name);
    let own = canonical(name).filter(|_| system.is_librdkafka(part));
    system
        .settings(part)
        .filter(move |(other, _)| own.is_some() && canonical(other) == own)
        .map(move |(name, _)| part.key(name))
}

fn value(system: &System, part: Part, change: &Change) -> String {
    let present = system.number(&part.key(change.name));
    // As many records as take half of `max.poll.interval.ms`.
    let fitting_poll = system.number("consumer.max.poll.interval.ms") / 2 / system.number("consumer.work-ms").max(1);
    let number = match (change.value, change.name) {
        (Value::Unset, _) => return String::new(),
        (Value::Is(text), _) => match text.parse() {
            Ok(least) => present.max(least),
            Err(_) => return text.to_owned(),
        },
        (Value::Higher, "delivery.timeout.ms") => present.max(PATIENT_TIMEOUT_MS),
        (Value::Higher, _) => present.saturating_mul(FACTOR),
        (Value::Lower, "max.poll.records") if fitting_poll < present => fitting_poll,
        (Value::Lower, _) => present / FACTOR,
    };
    number.max(1).to_string()
}

fn practise(system: &System, practice: Practice) -> Values {
    let at_least = |key: &str, least: u64| (key.to_owned(), system.number(key).max(least).to_string());
    let choose = |key: &str, value: &str| Values::from([(key.to_owned(), value.to_owned())]);
    match practice {
        Practice::ThreeReplicas => Values::from([at_least("topic.replicas", 3), at_least("cluster.brokers", 3)]),
        Practice::CommitAfterWork => choose("consumer.commit", "after"),
        Practice::RetryForever => choose("consumer.errors", "retry"),
        Practice::Idempotent => choose("consumer.repeats", "ignored"),
        // Enough consumers to be busy for two thirds of the time, with an equal number of partitions each.
        Practice::MoreConsumers => {
            let needed = (system.number("producer.rate") * system.number("consumer.work-ms") * 3).div_ceil(2000);
            let instances = needed.max(system.number("consumer.instances"));
            let partitions = system.number("topic.partitions").next_multiple_of(instances);
            Values::from([at_least("consumer.instances", instances), at_least("topic.partitions", partitions)])
        }
    }
}
