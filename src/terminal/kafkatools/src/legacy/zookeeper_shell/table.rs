//! The ZooKeeper shell's commands, their usage in each version, and option parsing as in commons-cli.

use super::command::Failure;
use ottla_wire::KafkaVersion;
use std::collections::BTreeMap;

/// A command with its usage in Kafka 2.8 and 3.9 (`None` if absent), its flags and its options that take values.
struct Command {
    name: &'static str,
    usages: [Option<&'static str>; 2],
    flags: &'static str,
    values: &'static str,
}

const fn in_all_versions(
    name: &'static str,
    usage: &'static str,
    flags: &'static str,
    values: &'static str,
) -> Command {
    Command { name, usages: [Some(usage), Some(usage)], flags, values }
}

const fn since_3_9(name: &'static str, usage: &'static str, flags: &'static str, values: &'static str) -> Command {
    Command { name, usages: [None, Some(usage)], flags, values }
}

/// The commands, in Java's string order (upper case first).
const COMMANDS: &[Command] = &[
    since_3_9(
        "addWatch",
        "[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is PERSISTENT_RECURSIVE",
        "",
        "m",
    ),
    in_all_versions("addauth", "scheme auth", "", ""),
    in_all_versions("close", "", "", ""),
    in_all_versions("config", "[-c] [-w] [-s]", "cws", ""),
    in_all_versions("connect", "host:port", "", ""),
    in_all_versions("create", "[-s] [-e] [-c] [-t ttl] path [data] [acl]", "sec", "t"),
    in_all_versions("delete", "[-v version] path", "", "v"),
    Command { name: "deleteall", usages: [Some("path"), Some("path [-b batch size]")], flags: "", values: "b" },
    Command { name: "delquota", usages: [Some("[-n|-b] path"), Some("[-n|-b|-N|-B] path")], flags: "nbNB", values: "" },
    in_all_versions("get", "[-s] [-w] path", "sw", ""),
    in_all_versions("getAcl", "[-s] path", "s", ""),
    since_3_9("getAllChildrenNumber", "path", "", ""),
    since_3_9("getEphemerals", "path", "", ""),
    in_all_versions("history", "", "", ""),
    in_all_versions("listquota", "path", "", ""),
    in_all_versions("ls", "[-s] [-w] [-R] path", "swR", ""),
    Command { name: "ls2", usages: [Some("path [watch]"), None], flags: "", values: "" },
    in_all_versions("printwatches", "on|off", "", ""),
    in_all_versions("quit", "", "", ""),
    in_all_versions(
        "reconfig",
        "[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | [-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]",
        "s",
        "v",
    ),
    in_all_versions("redo", "cmdno", "", ""),
    in_all_versions("removewatches", "path [-c|-d|-a] [-l]", "cdal", ""),
    Command { name: "rmr", usages: [Some("path"), None], flags: "", values: "" },
    in_all_versions("set", "[-s] [-v version] path data", "s", "v"),
    in_all_versions("setAcl", "[-s] [-v version] [-R] path acl", "sR", "v"),
    Command {
        name: "setquota",
        usages: [Some("-n|-b val path"), Some("-n|-b|-N|-B val path")],
        flags: "",
        values: "nbNB",
    },
    in_all_versions("stat", "[-w] path", "w", ""),
    in_all_versions("sync", "path", "", ""),
    since_3_9("version", "", "", ""),
    since_3_9("whoami", "", "", ""),
];

fn usage_in(command: &Command, version: KafkaVersion) -> Option<&'static str> {
    command.usages[usize::from(version > KafkaVersion::V2_8)]
}

fn find(name: &str, version: KafkaVersion) -> Option<&'static Command> {
    COMMANDS.iter().find(|command| command.name == name && usage_in(command, version).is_some())
}

/// Formats the help text, which lists the commands available in `version`.
pub(super) fn help(version: KafkaVersion) -> String {
    let mut text = "ZooKeeper -server host:port [-zk-tls-config-file <file>] cmd args\n".to_owned();
    for command in COMMANDS {
        text.extend(usage_in(command, version).map(|usage| format!("\t{} {usage}\n", command.name)));
    }
    text
}

/// Whether a version has a command.
pub(super) fn has(name: &str, version: KafkaVersion) -> bool {
    find(name, version).is_some()
}

/// The usage error for a command.
pub(super) fn usage(name: &str, version: KafkaVersion) -> Failure {
    let usage = find(name, version).and_then(|command| usage_in(command, version)).unwrap_or_default();
    Failure::new(format!("{name} {usage}"))
}

/// A parsed command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Parsed {
    pub(super) name: String,
    options: BTreeMap<char, String>,
    /// The positional arguments.
    pub(super) args: Vec<String>,
}

impl Parsed {
    /// Parses a command.
    ///
    /// # Errors
    /// An option is unknown or lacks its value.
    pub(super) fn read(words: &[String], version: KafkaVersion) -> Result<Parsed, Failure> {
        let mut words = words.iter();
        let mut parsed = Parsed { name: words.next().cloned().unwrap_or_default(), ..Parsed::default() };
        let Some(command) = find(&parsed.name, version) else { return Ok(parsed) };
        while let Some(word) = words.next() {
            let Some(letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) else {
                parsed.args.push(word.clone());
                continue;
            };
            for (at, letter) in letters.char_indices() {
                if command.flags.contains(letter) {
                    parsed.options.insert(letter, String::new());
                    continue;
                }
                if !command.values.contains(letter) {
                    let text = format!("UnrecognizedOptionException: Unrecognized option: {word}");
                    return Err(Failure::new(format!("org.apache.commons.cli.{text}")));
                }
                let rest = &letters[at + letter.len_utf8()..];
                let value = if rest.is_empty() { words.next().cloned() } else { Some(rest.to_owned()) };
                let missing = || format!("MissingArgumentException: Missing argument for option: {letter}");
                let value = value.ok_or_else(|| Failure::new(format!("org.apache.commons.cli.{}", missing())))?;
                parsed.options.insert(letter, value);
                break;
            }
        }
        Ok(parsed)
    }

    /// Whether an option was given.
    pub(super) fn has(&self, letter: char) -> bool {
        self.options.contains_key(&letter)
    }

    /// An option's value.
    pub(super) fn value(&self, letter: char) -> Option<&str> {
        self.options.get(&letter).map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_may_follow_arguments() {
        let read = |line: &str| {
            let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
            Parsed::read(&words, KafkaVersion::V2_8)
        };
        let set = read("set /a -sv 3 x").unwrap();
        assert_eq!((set.args.join(" "), set.has('s'), set.value('v')), ("/a x".to_owned(), true, Some("3")));
        assert!(read("ls -x /").unwrap_err().text.ends_with("Unrecognized option: -x"));
        assert!(read("delete /a -v").unwrap_err().text.ends_with("Missing argument for option: v"));
        assert!(has("rmr", KafkaVersion::V2_8) && !has("rmr", KafkaVersion::V3_9));
    }
}
