//! Translates commands between Kafka's own tools and kcat, for the X-ray. A command has no translation if any of its
//! options has no equivalent.

use ottla_shell::lang::{Command, Part, Simple, parse};
use ottla_text::shell::quoted;

/// Returns a topic's partition count, if the topic exists.
type Partitions<'a> = &'a dyn Fn(&str) -> Option<usize>;
type Options<'a> = &'a [(&'a str, Option<&'a str>)];

/// Equivalent options that take a value: the Kafka tools' form and kcat's.
const EQUIVALENT_OPTIONS: &[(&str, &str)] = &[
    ("--bootstrap-server", "-b"),
    ("--topic", "-t"),
    ("--partition", "-p"),
    ("--offset", "-o"),
    ("--max-messages", "-c"),
    ("--consumer-property", "-X"),
    ("--producer-property", "-X"),
    ("--command-property", "-X"),
];

/// Returns the other tool's name and the equivalent command, or `None` if there is none.
pub(super) fn for_command(text: &str, partitions: Partitions<'_>) -> Option<(String, String)> {
    let words = words(text)?;
    let (name, args) = words.split_first()?;
    let name = name.rsplit('/').next().unwrap_or(name);
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let command = match name.strip_suffix(".sh").unwrap_or(name) {
        "kcat" | "kafkacat" => from_kcat(&short_options(&args)?)?,
        "kafka-console-consumer" => consume(&long_options(&args)?)?,
        "kafka-console-producer" => produce(&long_options(&args)?)?,
        "kafka-topics" => list(&long_options(&args)?)?,
        "kafka-get-offsets" => offsets(&long_options(&args)?, partitions)?,
        _ => return None,
    };
    let line = command.iter().map(|word| quoted(word)).collect::<Vec<_>>().join(" ");
    Some((command.first()?.clone(), line))
}

/// The words of a line, if it is a single command without expansions.
pub(super) fn words(text: &str) -> Option<Vec<String>> {
    let list = parse(text).ok()?;
    let [item] = list.as_slice() else { return None };
    let [command] = item.and_or.first.commands.as_slice() else { return None };
    let Command::Simple(Simple { assignments, words, lists, redirects }) = &**command else { return None };
    if !(item.and_or.rest.is_empty() && assignments.is_empty() && lists.is_empty() && redirects.is_empty()) {
        return None;
    }
    let literal = |part: &Part| match part {
        Part::Literal { text, .. } => Some(text.clone()),
        _ => None,
    };
    words.iter().map(|word| word.parts.iter().map(literal).collect()).collect()
}

/// Parses `--name value`, `--name=value` and `--flag`.
fn long_options<'a>(args: &[&'a str]) -> Option<Vec<(&'a str, Option<&'a str>)>> {
    let (mut options, mut rest) = (Vec::new(), args.iter().copied().peekable());
    while let Some(word) = rest.next() {
        if !word.starts_with("--") {
            return None;
        }
        options.push(match word.split_once('=') {
            Some((name, value)) => (name, Some(value)),
            None => (word, rest.next_if(|next| !next.starts_with("--"))),
        });
    }
    Some(options)
}

/// Parses `-x value`, `-xvalue` and `-x`. Operands have an empty name.
fn short_options<'a>(args: &[&'a str]) -> Option<Vec<(&'a str, Option<&'a str>)>> {
    let (mut options, mut rest) = (Vec::new(), args.iter().copied());
    while let Some(word) = rest.next() {
        match word.split_at_checked(2).filter(|_| word.starts_with('-')) {
            None => options.push(("", Some(word))),
            Some((name, "")) if "bGtpocXKf".contains(&name[1..]) => options.push((name, Some(rest.next()?))),
            Some((name, "")) => options.push((name, None)),
            Some((name, value)) if "bGtpocXKf".contains(&name[1..]) => options.push((name, Some(value))),
            Some(_) => return None,
        }
    }
    Some(options)
}

fn command(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

/// Appends kcat's form of an option. Returns `None` if kcat has no equivalent.
fn push_kcat_option(command: &mut Vec<String>, name: &str, value: Option<&str>) -> Option<()> {
    let (_, short) = EQUIVALENT_OPTIONS.iter().find(|(long, _)| *long == name)?;
    command.extend([(*short).to_owned(), value?.to_owned()]);
    Some(())
}

fn consume(options: Options<'_>) -> Option<Vec<String>> {
    let value = |wanted: &str| options.iter().find(|(name, _)| *name == wanted).and_then(|(_, value)| *value);
    let has = |wanted: &str| options.iter().any(|(name, _)| *name == wanted);
    let group = value("--group");
    let mut kcat = command(if group.is_some() { &["kcat"] } else { &["kcat", "-C"] });
    let (mut with_key, mut separator) = (false, r"\t");
    for (name, value) in options {
        match (*name, *value) {
            ("--group", _) => {}
            ("--topic", _) if group.is_some() => {}
            ("--from-beginning", _) if group.is_some() => kcat.extend(command(&["-X", "auto.offset.reset=earliest"])),
            ("--from-beginning", _) => kcat.extend(command(&["-o", "beginning"])),
            ("--offset", Some("earliest")) => kcat.extend(command(&["-o", "beginning"])),
            ("--offset", Some("latest")) => kcat.extend(command(&["-o", "end"])),
            ("--property" | "--formatter-property", Some(property)) => match property.split_once('=')? {
                ("print.key", "true") => with_key = true,
                ("key.separator", text) => separator = text,
                _ => return None,
            },
            (name, value) => push_kcat_option(&mut kcat, name, value)?,
        }
    }
    if with_key {
        kcat.extend(["-f".to_owned(), format!(r"%k{separator}%s\n")]);
    }
    match group {
        // The console consumer starts at the end by default, but kcat starts at the beginning.
        None if !has("--from-beginning") && !has("--offset") => kcat.extend(command(&["-o", "end"])),
        None => {}
        Some(group) => kcat.extend(command(&["-G", group, value("--topic")?])),
    }
    Some(kcat)
}

fn produce(options: Options<'_>) -> Option<Vec<String>> {
    let mut kcat = command(&["kcat", "-P"]);
    let (mut with_key, mut separator) = (false, r"\t");
    for (name, value) in options {
        match (*name, *value) {
            ("--property" | "--reader-property", Some(property)) => match property.split_once('=')? {
                ("parse.key", "true") => with_key = true,
                ("key.separator", text) => separator = text,
                _ => return None,
            },
            (name, value) => push_kcat_option(&mut kcat, name, value)?,
        }
    }
    if with_key {
        kcat.extend(command(&["-K", separator]));
    }
    Some(kcat)
}

fn list(options: Options<'_>) -> Option<Vec<String>> {
    let mut kcat = command(&["kcat", "-L"]);
    let mut is_query = false;
    for (name, value) in options {
        match *name {
            "--describe" | "--list" => is_query = true,
            "--bootstrap-server" | "--topic" => push_kcat_option(&mut kcat, name, *value)?,
            _ => return None,
        }
    }
    is_query.then_some(kcat)
}

fn offsets(options: Options<'_>, partitions: Partitions<'_>) -> Option<Vec<String>> {
    let mut kcat = command(&["kcat", "-Q"]);
    let (mut targets, mut time) = (Vec::new(), "-1");
    for (name, value) in options {
        match (*name, (*value)?) {
            ("--topic", topic) => targets.extend((0..partitions(topic)?).map(|p| format!("{topic}:{p}"))),
            ("--topic-partitions", list) => targets.extend(list.split(',').map(str::to_owned)),
            ("--time", "latest") => time = "-1",
            ("--time", "earliest") => time = "-2",
            ("--time", text) => time = text,
            ("--bootstrap-server", _) => push_kcat_option(&mut kcat, name, *value)?,
            _ => return None,
        }
    }
    // Each entry must name one partition, not a whole topic or a range.
    let is_partition = |target: &String| target.split_once(':').is_some_and(|(_, index)| index.parse::<u32>().is_ok());
    if targets.is_empty() || !targets.iter().all(is_partition) {
        return None;
    }
    kcat.extend(targets.into_iter().flat_map(|target| ["-t".to_owned(), format!("{target}:{time}")]));
    Some(kcat)
}

fn from_kcat(options: Options<'_>) -> Option<Vec<String>> {
    let has = |wanted: &str| options.iter().any(|(name, _)| *name == wanted);
    let group = options.iter().find(|(name, _)| *name == "-G").and_then(|(_, group)| *group);
    let (tool, property): (&[&str], &str) = match group {
        _ if has("-L") => (&["kafka-topics.sh", "--describe"], ""),
        _ if has("-Q") => (&["kafka-get-offsets.sh"], ""),
        Some(group) => (&["kafka-console-consumer.sh", "--group", group], "--consumer-property"),
        None if has("-P") => (&["kafka-console-producer.sh"], "--producer-property"),
        None if has("-C") => (&["kafka-console-consumer.sh"], "--consumer-property"),
        None => return None,
    };
    let mut kafka = command(tool);
    for (name, value) in options {
        match (*name, *value) {
            ("-L" | "-Q" | "-P" | "-C" | "-G" | "-q" | "-u", _) => {}
            ("", Some(topic)) if group.is_some() => kafka.extend(command(&["--topic", topic])),
            ("-t", Some(target)) if has("-Q") => {
                let (partition, time) = target.rsplit_once(':')?;
                kafka.extend(command(&["--topic-partitions", partition, "--time", time]));
            }
            ("-o", Some("beginning")) => kafka.extend(command(&["--from-beginning"])),
            ("-o", Some("end")) => {}
            ("-X", Some(setting)) if !property.is_empty() => kafka.extend(command(&[property, setting])),
            ("-K", Some(separator)) if has("-P") => {
                let separator = format!("key.separator={separator}");
                kafka.extend(command(&["--reader-property", "parse.key=true", "--reader-property", &separator]));
            }
            (name, Some(value)) => {
                let (long, _) = EQUIVALENT_OPTIONS.iter().find(|(_, short)| *short == name && name != "-X")?;
                kafka.extend(command(&[long, value]));
            }
            _ => return None,
        }
    }
    // kcat starts at the beginning by default.
    if has("-C") && !has("-o") {
        kafka.extend(command(&["--from-beginning"]));
    }
    Some(kafka)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn equivalent(text: &str) -> Option<String> {
        for_command(text, &|topic| (topic == "orders").then_some(2)).map(|(_, command)| command)
    }

    #[test]
    fn commands_have_equivalents() {
        let b = "--bootstrap-server localhost:9092";
        let cases = [
            (format!("kafka-topics.sh {b} --describe --topic orders"), "kcat -L -b localhost:9092 -t orders"),
            (format!("bin/kafka-topics.sh --list {b}"), "kcat -L -b localhost:9092"),
            (
                format!("kafka-console-consumer {b} --topic orders --from-beginning"),
                "kcat -C -b localhost:9092 -t orders -o beginning",
            ),
            (format!("kafka-console-consumer.sh {b} --topic=orders"), "kcat -C -b localhost:9092 -t orders -o end"),
            (
                format!("kafka-console-consumer.sh {b} --topic orders --group g --from-beginning"),
                "kcat -b localhost:9092 -X auto.offset.reset=earliest -G g orders",
            ),
            (
                format!(
                    "kafka-console-consumer.sh {b} --topic orders --offset 3 --partition 0 --formatter-property print.key=true"
                ),
                r"kcat -C -b localhost:9092 -t orders -o 3 -p 0 -f '%k\t%s\n'",
            ),
            (
                format!(
                    "kafka-console-producer.sh {b} --topic orders --property parse.key=true --property key.separator=:"
                ),
                "kcat -P -b localhost:9092 -t orders -K :",
            ),
            (
                format!("kafka-get-offsets.sh {b} --topic orders"),
                "kcat -Q -b localhost:9092 -t orders:0:-1 -t orders:1:-1",
            ),
            ("kcat -b localhost:9092 -L".into(), "kafka-topics.sh --describe --bootstrap-server localhost:9092"),
            (
                "kcat -C -b localhost:9092 -t orders -c 3".into(),
                "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --max-messages 3 --from-beginning",
            ),
            (
                "kcat -Q -blocalhost:9092 -t orders:1:-2".into(),
                "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic-partitions orders:1 --time -2",
            ),
        ];
        for (text, expected) in cases {
            assert_eq!(equivalent(&text).as_deref(), Some(expected), "{text}");
        }
    }

    #[test]
    fn a_hyphen_in_a_topic_name_is_not_a_range() {
        let query = |list: &str| equivalent(&format!("kafka-get-offsets.sh --topic-partitions {list}"));
        assert_eq!(query("my-topic:0").as_deref(), Some("kcat -Q -t my-topic:0:-1"));
        for list in ["my-topic", "my-topic:0-2", "my-topic:-2", "a:0,b:1-"] {
            assert_eq!(query(list), None, "{list}");
        }
    }

    #[test]
    fn unsupported_commands_have_no_equivalent() {
        let cases = [
            "ls -l",
            "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders",
            "kafka-topics.sh --bootstrap-server localhost:9092 --list | wc -l",
            "kafka-topics.sh --bootstrap-server $B --list",
            "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic nowhere",
            "kcat -b localhost:9092 -C -t orders -J",
            "kcat",
            "kafka-console-consumer.sh --topic",
            "echo 'open",
        ];
        for text in cases {
            assert_eq!(equivalent(text), None, "{text}");
        }
    }
}
