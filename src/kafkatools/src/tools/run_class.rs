//! kafka-run-class: a tool by its class, as the scripts themselves start it. Serves old instructions; invariant: a class of a tool that is here
//! does what the tool does, and any other is not found.

use super::tool::{Main, Tool};
use ottla_wire::KafkaVersion;
use ottla_world::{Input, Time};

/// Classes of old with other names than today, and the versions that had them.
const MOVED: &[(&str, &str, KafkaVersion)] = &[
    ("kafka.admin.ConsumerGroupCommand", "kafka-consumer-groups", KafkaVersion::V2_8),
    ("kafka.admin.TopicCommand", "kafka-topics", KafkaVersion::V2_8),
    ("kafka.tools.ConsoleConsumer", "kafka-console-consumer", KafkaVersion::V2_8),
    ("kafka.tools.ConsoleProducer", "kafka-console-producer", KafkaVersion::V2_8),
    ("kafka.tools.ConsoleProducer", "kafka-console-producer", KafkaVersion::V3_9),
    ("kafka.tools.DumpLogSegments", "kafka-dump-log", KafkaVersion::V2_8),
    ("kafka.tools.DumpLogSegments", "kafka-dump-log", KafkaVersion::V3_9),
    ("kafka.tools.GetOffsetShell", "kafka-get-offsets", KafkaVersion::V2_8),
];

/// The tool of a class in a version.
pub fn tool_in(version: KafkaVersion, class: &str) -> Option<&'static str> {
    let moved = |tool: &str| MOVED.iter().any(|(_, other, since)| *other == tool && *since == version);
    let old = MOVED.iter().find(|(known, _, since)| *known == class && *since == version).map(|(_, tool, _)| *tool);
    old.or_else(|| tool_of(class).filter(|tool| !moved(tool)))
}

/// The tool of a class.
pub fn tool_of(class: &str) -> Option<&'static str> {
    super::all().find(|tool| tool.class == Some(class)).map(|tool| tool.name)
}

/// The whole name of a tool's class.
pub fn class_of(tool: &str) -> Option<String> {
    super::find(tool)?.class.map(str::to_owned)
}

/// The Java machine, asked for a class that it does not find.
#[derive(Clone, Debug, Default)]
pub struct NoClass;

impl Main for NoClass {
    const CLASS: &'static str = "java";

    fn input(&mut self, tool: &mut Tool<'_, '_>, _: &Input) {
        match tool.invocation.args.first().cloned() {
            Some(class) => {
                tool.error_line(format!("Error: Could not find or load main class {class}"));
                tool.error_line(format!("Caused by: java.lang.ClassNotFoundException: {class}"));
            }
            None => tool.println("USAGE: kafka-run-class.sh [-daemon] [-name servicename] [-loggc] classname [opts]"),
        }
        tool.exit(1);
    }

    fn next_wakeup(&self) -> Option<Time> {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn classes_by_their_whole_names() {
        assert_eq!(tool_of("org.apache.kafka.tools.GetOffsetShell"), Some("kafka-get-offsets"));
        assert_eq!(tool_of("kafka.admin.ConfigCommand"), Some("kafka-configs"));
        assert_eq!(tool_of("kafka.tools.GetOffsetShell"), None);
        assert_eq!(class_of("kafka-get-offsets").as_deref(), Some("org.apache.kafka.tools.GetOffsetShell"));
    }
}
