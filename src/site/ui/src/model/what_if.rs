//! Suggests changes for a what-if run, which replays the user's inputs with one difference.

use super::form::Form;
use crate::{messages::msg, text::what_if as text};
use ottla_text::shell;
use ottla_view::{LabInput, Variation};
use std::ops::Range;

/// A suggested change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WhatIfOption {
    /// Its label, such as `acks=all`.
    pub label: String,
    /// The change as sent to the engine.
    pub variation: Variation,
}

/// The commands in which a suggestion changes its setting. The what-if run is named after the setting, so none may keep the old value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    /// The one that creates or alters a topic.
    Command,
    Producers,
    /// The consumers of the same group.
    Group,
}

/// A setting worth varying.
struct Setting {
    name: &'static str,
    /// What can precede its value in a command, besides `NAME=`.
    options: &'static [&'static str],
    values: &'static [&'static str],
    scope: Scope,
}

const ACKS: &str = "acks";
const ACKS_OPTION: &str = "--request-required-acks";
const STRATEGY: &str = "partition.assignment.strategy";
/// The assignors, with the default first.
const ASSIGNORS: [&str; 4] = [
    "org.apache.kafka.clients.consumer.RangeAssignor",
    "org.apache.kafka.clients.consumer.RoundRobinAssignor",
    "org.apache.kafka.clients.consumer.StickyAssignor",
    "org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
];
const SWITCH: &[&str] = &["false", "true"];
const SETTINGS: [Setting; 9] = [
    setting(ACKS, &[ACKS_OPTION, "--acks", "request.required.acks"], &["0", "1", "all"], Scope::Producers),
    setting("replication-factor", &["--replication-factor"], &["1", "2", "3"], Scope::Command),
    setting("partitions", &["--partitions"], &["1", "3", "6"], Scope::Command),
    setting("min.insync.replicas", &[], &["1", "2", "3"], Scope::Command),
    setting("enable.idempotence", &[], SWITCH, Scope::Producers),
    setting("enable.auto.commit", &[], SWITCH, Scope::Group),
    setting("isolation.level", &["--isolation-level"], &["read_uncommitted", "read_committed"], Scope::Group),
    setting("unclean.leader.election.enable", &[], SWITCH, Scope::Command),
    setting(STRATEGY, &[], &ASSIGNORS, Scope::Group),
];
/// The words of a command whose client takes its settings from code or from a file, which a suggestion does not change.
const FILE_READERS: [&str; 6] =
    ["python", "python3", "--producer.config", "--consumer.config", "--command-config", "-F"];
/// How far an input can be moved earlier or later, in milliseconds.
const SHIFT_MS: i64 = 5_000;

const fn setting(
    name: &'static str,
    options: &'static [&'static str],
    values: &'static [&'static str],
    scope: Scope,
) -> Setting {
    Setting { name, options, values, scope }
}

impl Setting {
    /// The byte ranges of its values in a line. A line without options or a redirection is more likely a record.
    fn value_ranges(&self, line: &str) -> Vec<Range<usize>> {
        let mut ranges = Vec::new();
        for name in self.options.iter().chain([&self.name]).filter(|_| line.contains(" -") || line.contains('>')) {
            for end in word_ends(line, name) {
                let has_value =
                    line[end..].starts_with('=') || (name.starts_with("--") && line[end..].starts_with(' '));
                if let Some(rest) = line.get(end + 1..).filter(|_| has_value) {
                    let length = rest.find(|c| !is_in_word(c)).unwrap_or(rest.len());
                    ranges.extend((length > 0).then_some(end + 1..end + 1 + length));
                }
            }
        }
        ranges
    }

    /// The line with this value. `None` if it already has it, or cannot have it.
    fn rewrite(&self, line: &str, value: &str, is_zookeeper: bool) -> Option<String> {
        if self.value_ranges(line).is_empty() {
            return self.add(line, value, is_zookeeper);
        }
        let differs = |old: &str| old != value && (old, value) != ("-1", "all");
        let mut text = line.to_owned();
        while let Some(range) = self.value_ranges(&text).into_iter().find(|range| differs(&text[range.clone()])) {
            text.replace_range(range, value);
        }
        (text != line).then_some(text)
    }

    /// Adds the setting to a client that has left it at its default.
    fn add(&self, line: &str, value: &str, is_zookeeper: bool) -> Option<String> {
        let property = |option: &str| [option, " ", self.name, "=", value].concat();
        match self.name {
            // Before Kafka 3.0 the default was 1.
            ACKS if value == "all" && !is_zookeeper => None,
            // Such a producer starts only with `acks=all`.
            ACKS if line.contains("enable.idempotence=true") || line.contains("transactional") => None,
            ACKS => with_arguments(line, "kafka-console-producer", &[ACKS_OPTION, " ", value].concat())
                .or_else(|| with_arguments(line, "order-producer", &property("--property"))),
            STRATEGY if value == ASSIGNORS[0] || line.contains("group.protocol=") => None,
            _ if self.scope != Scope::Group || group(line).is_none() => None,
            name => {
                // The tool rejects a command that mixes both option names.
                let is_old = is_zookeeper || line.contains("--consumer-property");
                let option = if is_old { "--consumer-property" } else { "--command-property" };
                // The sample application has `--commit` instead.
                let sample = with_arguments(line, "order-processor", &property("--property"))
                    .filter(|_| name != "enable.auto.commit");
                sample.or_else(|| with_arguments(line, "kafka-console-consumer", &property(option)))
            }
        }
    }

    /// Whether a line gets suggestions for it: if it has the setting, and for the main setting of a console tool.
    fn is_offered(&self, line: &str) -> bool {
        !self.value_ranges(line).is_empty()
            || ([ACKS, STRATEGY].contains(&self.name) && line.contains("kafka-console-"))
    }

    fn label(&self, value: &str) -> String {
        value.rsplit_once('.').map_or_else(|| [self.name, "=", value].concat(), |(_, class)| class.to_owned())
    }
}

/// The suggested changes to one of a run's inputs. `is_zookeeper` is set in ZooKeeper mode.
pub(crate) fn options_in_run(
    inputs: &[(u64, &LabInput)],
    at_us: u64,
    input: &LabInput,
    is_zookeeper: bool,
) -> Vec<WhatIfOption> {
    let line = match input {
        LabInput::Type { text, .. } if !is_fault(text) => text,
        _ => return fault_options(at_us, input),
    };
    let reads_file = |(_, input): &(u64, &LabInput)| matches!(input, LabInput::Type { text, .. } if FILE_READERS.iter().any(|word| word_ends(text, word).count() > 0));
    let has_files = inputs.iter().any(reads_file);
    let option = |label: String, scope: Scope, rewrite: &dyn Fn(&str) -> Option<String>| {
        let replacement = |&(other_us, other): &(u64, &LabInput)| {
            let LabInput::Type { terminal, text } = other else { return None };
            let is_concerned = match scope {
                Scope::Command => (other_us, other) == (at_us, input),
                Scope::Producers => true,
                Scope::Group => group(text) == group(line),
            };
            let text = is_concerned.then(|| rewrite(text))??;
            Some((other_us, other.clone(), LabInput::Type { terminal: *terminal, text }))
        };
        rewrite(line)?;
        let label =
            if has_files && scope != Scope::Command { msg!(what_if_except_files, change = label) } else { label };
        Some(WhatIfOption { label, variation: Variation::Inputs(inputs.iter().filter_map(replacement).collect()) })
    };
    let mut options = Vec::new();
    for setting in SETTINGS.iter().filter(|setting| setting.is_offered(line)) {
        for value in setting.values {
            options.extend(option(setting.label(value), setting.scope, &|line| {
                setting.rewrite(line, value, is_zookeeper)
            }));
        }
    }
    let idempotent =
        |line: &str| with_arguments(line, "order-processor", "--idempotent").filter(|_| !line.contains("--idempotent"));
    options.extend(option("--idempotent".to_owned(), Scope::Group, &idempotent));
    options
}

/// Whether a line is a fault. One that restarts a client with other settings is not.
fn is_fault(line: &str) -> bool {
    ["fault ", "kill ", "pkill "].iter().any(|word| line.starts_with(word)) && Form::from_line(line).is_none()
}

fn group(line: &str) -> Option<String> {
    let value = word_ends(line, "--group").next().and_then(|end| line.get(end + 1..))?;
    let (words, rest) = shell::words(value);
    // The value of a variable is unknown, but equal text means the same group.
    words.into_iter().next().or_else(|| rest.split(' ').next().map(str::to_owned))
}

/// Inserts arguments directly after a tool's name, because pipes or other commands may follow on the line.
fn with_arguments(text: &str, tool: &str, arguments: &str) -> Option<String> {
    let name = text.find(tool)?;
    let end = name + text[name..].find(" --")?;
    Some([&text[..end], " ", arguments, &text[end..]].concat())
}

/// Whether a character can be part of an option, of a setting's name or value, or of a topic's name.
fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || "._-".contains(c)
}

/// Where `word` ends in a line, wherever it is not part of a longer one.
fn word_ends<'a>(line: &'a str, word: &'a str) -> impl Iterator<Item = usize> + 'a {
    let starts = line.match_indices(word).map(|(at, _)| at).filter(|at| !line[..*at].ends_with(is_in_word));
    starts.map(|at| at + word.len()).filter(|end| !line[*end..].starts_with(is_in_word))
}

/// The suggested changes to a fault: omit it, or move it earlier or later.
fn fault_options(at_us: u64, input: &LabInput) -> Vec<WhatIfOption> {
    let is_fault = matches!(
        input,
        LabInput::Type { .. }
            | LabInput::Node { .. }
            | LabInput::Link { .. }
            | LabInput::KillClient { .. }
            | LabInput::HealAll
    );
    if !is_fault {
        return Vec::new();
    }
    let moved = |by_ms: i64| Variation::Moved { at_us, did: input.clone(), by_ms };
    [
        (msg!(what_if_omit).to_owned(), Variation::Input { at_us, did: input.clone(), instead: None }),
        (text::moved(-SHIFT_MS), moved(-SHIFT_MS)),
        (text::moved(SHIFT_MS), moved(SHIFT_MS)),
    ]
    .into_iter()
    .map(|(label, variation)| WhatIfOption { label, variation })
    .collect()
}

/// The suggested cluster-wide changes: a setting on all nodes, or another seed.
pub(crate) fn cluster_options(seed: u64) -> Vec<WhatIfOption> {
    let setting = |value: &str| WhatIfOption {
        label: ["min.insync.replicas=", value].concat(),
        variation: Variation::Setting { key: "min.insync.replicas".to_owned(), value: value.to_owned() },
    };
    vec![
        setting("1"),
        setting("2"),
        WhatIfOption { label: msg!(what_if_other_seed).to_owned(), variation: Variation::Seed { seed } },
    ]
}

/// Finds the change that applies a setting such as `acks=all`. Prefers that of the latest command up to `until_us` that names
/// `topic`, and falls back to a cluster-wide change.
pub(crate) fn option_for_setting(
    inputs: &[(u64, &LabInput)],
    (topic, until_us): (&str, u64),
    setting: &str,
    is_zookeeper: bool,
) -> Option<WhatIfOption> {
    let names_topic = |line: &str| topic.is_empty() || word_ends(&line.replace(r"\.", "."), topic).next().is_some();
    let earlier = inputs.iter().rev().filter(|(at_us, _)| *at_us <= until_us);
    let own = earlier.filter(|(_, input)| matches!(input, LabInput::Type { text, .. } if names_topic(text)));
    let typed = own.flat_map(|(at_us, input)| options_in_run(inputs, *at_us, input, is_zookeeper));
    typed.chain(cluster_options(0)).find(|option| option.label.split(' ').next() == Some(setting))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_view::NodeAction;

    fn options_for(at_us: u64, input: &LabInput) -> Vec<WhatIfOption> {
        options_in_run(&[(at_us, input)], at_us, input, false)
    }

    /// The new lines of the change that Why? offers for the topic `tips`, for a cause just after the line `cause`.
    fn fixed(lines: &[&str], cause: u64, setting: &str) -> Vec<String> {
        let lines = Vec::from_iter(lines.iter().map(|text| LabInput::Type { terminal: 0, text: (*text).to_owned() }));
        let option = option_for_setting(&Vec::from_iter((0..).zip(&lines)), ("tips", cause), setting, false);
        option.as_ref().map(new_lines).unwrap_or_default()
    }

    fn new_lines(option: &WhatIfOption) -> Vec<String> {
        let Variation::Inputs(all) = &option.variation else { return vec![option.label.clone()] };
        let line = |(.., new): &(u64, LabInput, LabInput)| match new {
            LabInput::Type { text, .. } => text.clone(),
            other => panic!("{other:?}"),
        };
        all.iter().map(line).collect()
    }

    #[test]
    fn an_option_changes_one_value_in_the_command() {
        let table: [(&str, &[(&str, &str)]); 6] = [
            (
                "kafka-console-producer.sh --topic tips --request-required-acks 1 --sync",
                &[
                    ("acks=0", "kafka-console-producer.sh --topic tips --request-required-acks 0 --sync"),
                    ("acks=all", "kafka-console-producer.sh --topic tips --request-required-acks all --sync"),
                ],
            ),
            (
                "x --producer-property acks=-1",
                &[("acks=0", "x --producer-property acks=0"), ("acks=1", "x --producer-property acks=1")],
            ),
            (
                "t --replication-factor 1",
                &[
                    ("replication-factor=2", "t --replication-factor 2"),
                    ("replication-factor=3", "t --replication-factor 3"),
                ],
            ),
            (
                "c --consumer-property enable.auto.commit=false",
                &[("enable.auto.commit=true", "c --consumer-property enable.auto.commit=true")],
            ),
            ("echo packs=1 ", &[]),
            ("a record", &[]),
        ];
        for (line, expected) in table {
            let options = options_for(7, &LabInput::Type { terminal: 1, text: line.to_owned() });
            let found =
                Vec::from_iter(options.iter().map(|option| (option.label.as_str(), new_lines(option).concat())));
            assert_eq!(
                found,
                Vec::from_iter(expected.iter().map(|(label, new)| (*label, (*new).to_owned()))),
                "{line}"
            );
        }
    }

    #[test]
    fn a_setting_of_producers_changes_in_all_of_them() {
        let lines = [
            "order-producer --topic other --property=acks=0 & kcat -P -X request.required.acks=1",
            "kill 7; order-producer --topic tips --property acks=1 &",
            "acks=1 is only a record",
            "order-producer --topic tips",
            "kill 8; kill -CONT 8; order-producer --topic tips --property acks=1 --property 'client.id=a b' &",
        ];
        let expected = [0, 1, 4].map(|at| lines[at].replace("acks=1", "acks=all").replace("acks=0", "acks=all"));
        assert_eq!(fixed(&lines, 1, "acks=all"), expected);
        assert_eq!(fixed(&lines, 4, "acks=0")[2], "order-producer --property acks=0 --topic tips");
        assert!(fixed(&lines, 0, "acks=all").is_empty());
    }

    #[test]
    fn the_name_says_that_a_program_keeps_its_setting() {
        let lines = ["order-producer --topic tips --property acks=1 &", "python3 shop.py"];
        let lines = lines.map(|text| LabInput::Type { terminal: 0, text: text.to_owned() });
        let label = |count| {
            let inputs = Vec::from_iter((0..).zip(&lines[..count]));
            option_for_setting(&inputs, ("tips", 1), "acks=all", false).unwrap().label
        };
        assert_eq!([label(1), label(2)], ["acks=all", "acks=all (except in files)"]);
    }

    #[test]
    fn a_setting_of_consumers_changes_in_their_group() {
        let lines = [
            "order-processor --topic tips --group 'a b' --property isolation.level=read_uncommitted",
            "order-processor --group 'a c' --property isolation.level=read_uncommitted",
            "order-processor --group='a b'",
        ];
        let added = "order-processor --property isolation.level=read_committed --group='a b'";
        assert_eq!(fixed(&lines, 2, "isolation.level=read_committed"), [&lines[0].replace("_un", "_"), added]);
    }

    #[test]
    fn a_setting_of_a_topic_changes_only_in_that_topic() {
        let lines = ["t --topic tips --replication-factor 1", "t --topic tips-2 --replication-factor 1"];
        assert_eq!(fixed(&lines, 1, "replication-factor=3"), ["t --topic tips --replication-factor 3"]);
        assert_eq!(fixed(&lines, 1, "min.insync.replicas=2"), ["min.insync.replicas=2"]);
        assert!(fixed(&lines, 1, "partitions=3").is_empty());
    }

    #[test]
    fn defaults_can_be_changed_and_a_group_changes_its_assignor_together() {
        let strategy = |name: &str| format!("{STRATEGY}=org.apache.kafka.clients.consumer.{name}Assignor");
        let lines = [
            "seq 3 | kafka-console-producer.sh --topic t; ls".to_owned(),
            "kafka-console-consumer.sh --group a &".to_owned(),
            format!("kafka-console-consumer.sh --group a --command-property {}", strategy("Sticky")),
            "kafka-console-consumer.sh --group b".to_owned(),
            "kafka-console-consumer.sh --group c --command-property group.protocol=consumer".to_owned(),
            "kafka-consumer-groups.sh --describe --group a".to_owned(),
        ];
        let typed = |text: String| LabInput::Type { terminal: 0, text };
        let lines = lines.map(typed);
        let inputs: Vec<_> = (0..).zip(&lines).collect();
        let options = |at: usize, is_zookeeper| options_in_run(&inputs, inputs[at].0, inputs[at].1, is_zookeeper);
        let label = |at, is_zookeeper| {
            options(at, is_zookeeper).into_iter().map(|option| option.label).collect::<Vec<_>>().join(" ")
        };
        assert_eq!([label(0, false), label(0, true)], ["acks=0 acks=1", "acks=0 acks=1 acks=all"]);
        assert_eq!(label(2, false), "RangeAssignor RoundRobinAssignor CooperativeStickyAssignor");
        assert_eq!([label(4, false), label(5, false)], ["", ""]);
        let replacement = typed("seq 3 | kafka-console-producer.sh --request-required-acks 1 --topic t; ls".into());
        assert_eq!(options(0, false)[1].variation, Variation::Inputs(vec![(0, lines[0].clone(), replacement)]));
        let round_robin = strategy("RoundRobin");
        let both = vec![
            (
                1,
                lines[1].clone(),
                typed(format!("kafka-console-consumer.sh --command-property {round_robin} --group a &")),
            ),
            (
                2,
                lines[2].clone(),
                typed(format!("kafka-console-consumer.sh --group a --command-property {round_robin}")),
            ),
        ];
        assert_eq!(options(1, false)[0].variation, Variation::Inputs(both));
    }

    #[test]
    fn a_fault_can_be_moved_or_omitted() {
        for input in [
            LabInput::Node { node: 1, action: NodeAction::Kill },
            LabInput::Type { terminal: 0, text: "fault kill 1".into() },
        ] {
            let options = options_for(7, &input);
            assert_eq!(options.len(), 3);
            assert_eq!(options[0].variation, Variation::Input { at_us: 7, did: input, instead: None });
        }
        assert!(options_for(7, &LabInput::Interrupt { terminal: 0 }).is_empty());
    }
}
