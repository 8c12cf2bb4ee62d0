//! What older tutorials write and today's tools refuse. Serves people in front of a terminal; invariant: one line, marked as the lab's own, below
//! the real tool's words, and never where output goes into a file or a recording.

use ottla_command::program::Invocation;
use ottla_wire::KafkaVersion;

/// This variable set to `off` keeps these lines away.
const SWITCH: &str = "OTTLA_HINTS";

/// Beginnings of tools' names, an option they had, what to do today.
const OLD: &[(&str, &str, &str)] = &[
    ("kafka-", "zookeeper", "Kafka 4 has no ZooKeeper. Write --bootstrap-server localhost:9092 instead."),
    ("kafka-console-producer", "broker-list", "this option is called --bootstrap-server now."),
    ("kafka-get-offsets", "broker-list", "this option is called --bootstrap-server now."),
    ("kafka-console-consumer", "whitelist", "this option is called --include now."),
    ("kafka-", "new-consumer", "leave this option out: there is no other consumer now."),
    ("kafka-topics", "force", "leave this option out: nothing is asked."),
    ("kafka-topics", "disable-rack-aware", "leave this option out: brokers place the replicas."),
    ("kafka-console-producer", "queue-size", "use --max-memory-bytes."),
    ("kafka-consumer-groups", "formatter", "use kafka-console-consumer for records."),
];

/// What there is to say of them beside ZooKeeper, where they were on their way out.
const BESIDE_ZOOKEEPER: &[(&str, &str, &str)] = &[
    ("kafka-acls", "authorizer-properties", "there is no authorizer here, so everybody can do everything."),
    ("kafka-", "zookeeper", "write --bootstrap-server localhost:9092 instead."),
    ("kafka-", "new-consumer", "leave this option out: there is no other consumer now."),
];

/// The line for a command that was refused; `None` if there is nothing to say.
pub fn hint(invocation: &Invocation) -> Option<String> {
    let old = if super::version_of(invocation) < KafkaVersion::V4_3 { BESIDE_ZOOKEEPER } else { OLD };
    if invocation.env.variables.get(SWITCH).is_some_and(|value| value == "off") {
        return None;
    }
    let name = super::command_of(invocation);
    let given = |option: &str| {
        let written =
            |word: &String| word.trim_start_matches('-').split('=').next() == Some(option) && word.starts_with('-');
        invocation.args.iter().any(written)
    };
    let (_, option, today) = old.iter().find(|(tool, option, _)| name.starts_with(tool) && given(option))?;
    Some(format!("[ottla] --{option}: {today}\n"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_command::program::Environment;

    #[test]
    fn old_tutorials_get_a_line() {
        let call = |line: &str| {
            let mut words = line.split_whitespace().map(str::to_owned);
            Invocation { name: words.next().unwrap(), args: words.collect(), ..Invocation::default() }
        };
        let old = call("bin/kafka-topics.sh --list --zookeeper=localhost:2181");
        assert!(hint(&old).unwrap().starts_with("[ottla] --zookeeper: Kafka 4 has no ZooKeeper."));
        let variables = [(SWITCH.to_owned(), "off".to_owned())].into();
        let env = Environment { variables, ..Environment::default() };
        assert_eq!(hint(&Invocation { env, ..old }), None);
        assert_eq!(hint(&call("kafka-topics.sh --list --topic zookeeper")), None);
    }
}
