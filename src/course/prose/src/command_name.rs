//! The name of the program that a command line runs.

/// The name of the program that a line runs, without its directory and `.sh`.
pub fn tool(line: &str) -> &str {
    let word = line.split_whitespace().next().unwrap_or_default();
    word.rsplit('/').next().unwrap_or(word).trim_end_matches(".sh")
}

/// The options that identify a command's topic or group.
const TARGET_OPTIONS: [&str; 3] = ["--topic", "-t", "--group"];

/// Whether a typed line is equivalent to `wanted`: the same tool, topic and group, with all of its long options that take
/// no value (`--create`, `--from-beginning`). For `fault`, the subcommand must match.
#[deprecated(note = "a task is judged by its effect: use `ottla_lesson::Session::status`")]
pub fn does(typed: &str, wanted: &str) -> bool {
    let (tool, wanted) = (tool(wanted), wanted.lines().next().unwrap_or_default());
    if tool != self::tool(typed) {
        return false;
    }
    if tool == "fault" {
        // Healing one fault and healing all faults are equivalent.
        let subcommand = |line: &str| {
            line.split_whitespace().find(|word| *word == "heal").or(line.split_whitespace().nth(1)).map(str::to_owned)
        };
        return subcommand(typed) == subcommand(wanted);
    }
    let words: Vec<&str> =
        wanted.split_whitespace().take_while(|word| !matches!(*word, "|" | "&&" | ";" | "&")).collect();
    let has_other_value = |option: &&str| match (option_value(typed, option), option_value(wanted, option)) {
        // A variable's value is unknown here, so accept it.
        (Some(typed), Some(wanted)) => typed != wanted && !typed.contains('$'),
        _ => false,
    };
    if TARGET_OPTIONS.iter().any(has_other_value) {
        return false;
    }
    let is_switch =
        |index: usize| words[index].starts_with("--") && words.get(index + 1).is_none_or(|next| next.starts_with('-'));
    (0..words.len())
        .filter(|index| is_switch(*index))
        .all(|index| typed.split_whitespace().any(|word| word == words[index]))
}

/// The value of an option in a line, given after a space or `=`.
fn option_value<'l>(line: &'l str, option: &str) -> Option<&'l str> {
    let mut words = line.split_whitespace();
    let value = words.find_map(|word| match word.strip_prefix(option)? {
        "" => Some(None),
        rest => rest.strip_prefix('=').map(Some),
    })?;
    value.or_else(|| words.next()).map(|value| value.trim_matches(['"', '\'']))
}

#[cfg(test)]
#[allow(deprecated)]
mod tests {
    use super::*;

    #[test]
    fn an_equivalent_command_matches() {
        let wanted = "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 1";
        assert!(does("bin/kafka-topics --create --bootstrap-server localhost:9094 --topic greetings", wanted));
        assert!(!does("kafka-topics.sh --bootstrap-server localhost:9092 --list", wanted));
        assert!(does("fault heal", "fault link 1 2 heal") && !does("fault link 1 2 cut", "fault link 1 2 heal"));
        assert!(does("fault kill 2", "fault kill 1") && !does("fault heal", "fault kill 1"));
        assert!(does(
            "kafka-console-consumer.sh --topic a --from-beginning",
            "kafka-console-consumer.sh --from-beginning --topic a | head"
        ));
        assert!(!does("", wanted) && !does("hello", wanted));
    }

    #[test]
    fn a_command_for_another_topic_or_group_does_not_match() {
        let wanted = "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings";
        for topic in ["--topic greetings", "--topic=greetings", "--topic 'greetings'", "--topic \"$TOPIC\"", ""] {
            assert!(does(&format!("kafka-topics.sh --create {topic}"), wanted), "{topic}");
        }
        assert!(!does("kafka-topics.sh --create --topic greeting", wanted));
        assert!(!does("kafka-topics.sh --topic=greeting --create", wanted));
        assert!(!does("kcat -C -t a", "kcat -C -t b") && does("kcat -C -t b -e", "kcat -C -t b"));
        assert!(!does(
            "kafka-console-consumer.sh --topic a --group x",
            "kafka-console-consumer.sh --topic a --group y"
        ));
    }
}
