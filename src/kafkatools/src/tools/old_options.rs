//! What older tutorials write and today's tools refuse. Serves people in front of a terminal; invariant: one line, marked as the lab's own, below
//! the real tool's words, and never where output goes into a file or a recording.

use crate::messages::msg;
use ottla_command::program::Invocation;
use ottla_wire::KafkaVersion;

/// This variable set to `off` keeps these lines away.
const SWITCH: &str = "OTTLA_HINTS";

/// Beginnings of tools' names, an option they had, what to do today.
const OLD: &[(&str, &str, &str)] = &[
    ("kafka-acls", "authorizer-properties", msg!(hint_authorizer)),
    ("kafka-", "zookeeper", msg!(hint_no_zookeeper)),
    ("kafka-console-producer", "broker-list", msg!(hint_renamed_bootstrap)),
    ("kafka-get-offsets", "broker-list", msg!(hint_renamed_bootstrap)),
    ("kafka-console-consumer", "whitelist", msg!(hint_renamed_include)),
    ("kafka-", "new-consumer", msg!(hint_new_consumer)),
    ("kafka-topics", "force", msg!(hint_force)),
    ("kafka-topics", "disable-rack-aware", msg!(hint_rack_aware)),
    ("kafka-console-producer", "queue-size", msg!(hint_queue_size)),
    ("kafka-consumer-groups", "formatter", msg!(hint_formatter)),
];

/// What there is to say of them beside ZooKeeper, where they were on their way out.
const BESIDE_ZOOKEEPER: &[(&str, &str, &str)] =
    &[("kafka-", "zookeeper", msg!(hint_use_bootstrap)), ("kafka-", "new-consumer", msg!(hint_new_consumer))];

/// Whether the user has left the hints switched on.
pub fn hints_enabled(invocation: &Invocation) -> bool {
    invocation.env.variables.get(SWITCH).is_none_or(|value| value != "off")
}

/// The line for a command that was refused; `None` if there is nothing to say.
pub fn hint(invocation: &Invocation) -> Option<String> {
    let old = if super::version_of(invocation) < KafkaVersion::V4_3 { BESIDE_ZOOKEEPER } else { OLD };
    if !hints_enabled(invocation) {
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
