//! What Tab offers: commands, options, topics, groups, brokers, files. Serves the terminals; invariant: offers come from the tables the
//! tools themselves read, and from what there is in the lab.

use crate::{
    files::{Files, resolve},
    program::{CATALOGUE, Catalogue, CommandInfo, CommandKind},
};
use ottla_bash::{FIND_TESTS, flags_of, quoted, shell::commands};
use ottla_kafkatools::commands_of;
use ottla_wire::config::{group_configs, topic_configs};

#[allow(deprecated)]
pub use crate::compat::{Known, Offers};

/// Offers for a word, at most.
const MAX_OFFERS: usize = 200;

/// What there is in the lab to complete from.
#[derive(Clone, Debug)]
pub struct Candidates<'a> {
    /// Files as the shell sees them.
    pub files: Files<'a>,
    /// Its working directory.
    pub cwd: &'a str,
    /// Topics of the cluster.
    pub topics: Vec<String>,
    /// Groups of the cluster.
    pub groups: Vec<String>,
    /// Brokers as `host:port`.
    pub servers: Vec<String>,
    /// The words of the `fault` command.
    pub faults: Vec<String>,
}

/// What fits the word before the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completions {
    /// Where the word begins, in bytes.
    pub from: usize,
    /// What may stand there instead, sorted; what can't go on has a blank at its end.
    pub words: Vec<String>,
}

/// A word of the line: where it begins, and its text without quotes.
#[derive(Clone, Debug, Default)]
struct Typed {
    at: usize,
    text: String,
}

/// The last command of the text, as words; the last one is being typed.
fn words(before: &str) -> Vec<Typed> {
    let mut words = Vec::new();
    let mut word: Option<Typed> = None;
    let mut quote = None;
    let mut chars = before.char_indices();
    while let Some((at, c)) = chars.next() {
        let begun = |word: &mut Option<Typed>, c: Option<char>| {
            word.get_or_insert_with(|| Typed { at, text: String::new() }).text.extend(c);
        };
        match (quote, c) {
            (Some(open), c) if c == open => quote = None,
            (Some(_), c) => begun(&mut word, Some(c)),
            (None, '\'' | '"') => {
                quote = Some(c);
                begun(&mut word, None);
            }
            (None, '\\') => begun(&mut word, chars.next().map(|(_, c)| c)),
            (None, '|' | ';' | '&' | '(' | '\n' | '`') => {
                words.clear();
                word = None;
            }
            (None, '<' | '>') => {
                words.extend(word.take());
                words.push(Typed { at, text: c.to_string() });
            }
            (None, c) if c.is_whitespace() => words.extend(word.take()),
            (None, c) => begun(&mut word, Some(c)),
        }
    }
    words.push(word.unwrap_or(Typed { at: before.len(), text: String::new() }));
    words
}

/// Words that another command follows, with how many of their own words stand between.
const BEFORE_COMMANDS: &[(&str, usize)] = &[
    ("!", 0),
    ("command", 0),
    ("do", 0),
    ("else", 0),
    ("env", 0),
    ("exec", 0),
    ("if", 0),
    ("nohup", 0),
    ("sudo", 0),
    ("then", 0),
    ("time", 0),
    ("timeout", 1),
    ("until", 0),
    ("watch", 0),
    ("while", 0),
    ("xargs", 0),
    ("{", 0),
];

/// The command whose word is being typed, and its words before that one; `None` if the command itself is.
fn command(words: &[Typed]) -> Option<(&str, &[Typed])> {
    let mut rest = words;
    loop {
        let (first, after) = rest.split_first()?;
        let assigns = first
            .text
            .split_once('=')
            .is_some_and(|(name, _)| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_'));
        if assigns {
            rest = after;
            continue;
        }
        let Some((_, own)) = BEFORE_COMMANDS.iter().find(|(name, _)| *name == first.text) else {
            return Some((&first.text, after));
        };
        let mut skipped = 0;
        while let Some(option) = after.get(skipped).and_then(|word| word.text.strip_prefix('-')) {
            // `-n 1`: the value of an option is none of the command's words.
            let flag = flags_of(&first.text).iter().find(|flag| option.strip_prefix(flag.letter) == Some(""));
            skipped += 1 + usize::from(flag.is_some_and(|flag| !flag.value.is_empty()));
        }
        let Some(command) = after.get(skipped + own..) else { return Some((&first.text, after)) };
        rest = command;
    }
}

/// The options of a program as they are typed, with those of one of its commands.
fn flags(name: &str, command: Option<&str>) -> Vec<String> {
    let mut names = ottla_kafkatools::flags(name, command);
    let long = flags_of(name).iter().filter(|flag| !flag.long.is_empty());
    names.extend(long.map(|flag| format!("--{}", flag.long)));
    if name == "find" {
        names.extend(FIND_TESTS.iter().map(|test| (*test).to_owned()));
    }
    names
}

/// All options of a program as they are typed, and its commands.
pub fn option_names(name: &str) -> Vec<String> {
    let mut names = flags(name, None);
    for command in commands_of(name) {
        names.push(command.to_owned());
        names.extend(flags(name, Some(command)));
    }
    names
}

/// What may stand for a word, without its end; `true` with those that may go on.
type Words = Vec<(String, bool)>;

fn whole(words: impl IntoIterator<Item = impl Into<String>>) -> Words {
    words.into_iter().map(|word| (word.into(), false)).collect()
}

impl Candidates<'_> {
    fn commands(&self, catalogue: Catalogue, typed: &str) -> Words {
        if typed.contains('/') {
            return self.paths(typed, false);
        }
        // Kafka's own package names its tools so.
        let spelled = |info: &CommandInfo| match info.kind {
            CommandKind::Kafka if info.name.contains('-') => format!("{}.sh", info.name),
            _ => info.name.to_owned(),
        };
        whole(commands(catalogue).map(spelled))
    }

    /// Files and directories whose paths begin as typed.
    fn paths(&self, typed: &str, only_directories: bool) -> Words {
        let (before, name) = typed.rfind('/').map_or(("", typed), |at| typed.split_at(at + 1));
        let home = before.strip_prefix("~/").map(|rest| format!("/{rest}"));
        let directory = resolve(self.cwd, home.as_deref().unwrap_or(before));
        let inside = self.files.all_entries(&directory).into_iter();
        let seen = inside.filter(|(entry, is_directory)| {
            let is_unlisted =
                || self.files.is_foreign(entry) || (directory.is_empty() && self.files.is_system_directory(entry));
            let hidden = entry.starts_with('.') || (before.is_empty() && is_unlisted());
            (*is_directory || !only_directories) && (!hidden || !name.is_empty())
        });
        seen.map(|(entry, is_directory)| {
            let end = if is_directory { "/" } else { "" };
            (format!("{before}{entry}{end}"), is_directory)
        })
        .collect()
    }

    fn value_of(&self, option: &str, typed: &str) -> Option<Words> {
        let of_topics = || topic_configs().iter().filter(|key| !key.is_internal).map(|key| key.name);
        let settings = || of_topics().map(|name| (format!("{name}="), true)).collect();
        Some(match option {
            "--topic" | "--include" | "-t" => whole(self.topics.clone()),
            "--group" | "-G" => whole(self.groups.clone()),
            "--bootstrap-server" | "--bootstrap-controller" | "-b" => whole(self.servers.clone()),
            "--entity-type" => whole(["brokers", "clients", "groups", "ips", "topics", "users"]),
            "--entity-name" => whole(self.topics.iter().chain(&self.groups).cloned()),
            "--config" | "--add-config" => settings(),
            "--delete-config" => {
                let names = of_topics().map(str::to_owned);
                whole(names.chain(group_configs().iter().map(|group| group.key.name.to_owned())))
            }
            "<" | ">" => self.paths(typed, false),
            _ => return None,
        })
    }

    /// What may stand for the last word.
    fn offers(&self, catalogue: Catalogue, words: &[Typed]) -> Words {
        let Some((last, before)) = words.split_last() else { return Vec::new() };
        let typed = last.text.as_str();
        let Some((command, own)) = command(before) else { return self.commands(catalogue, typed) };
        let name = command.rsplit('/').next().unwrap_or(command);
        if let Some((option, value)) = typed.split_once('=').filter(|_| typed.starts_with("--")) {
            let values = self.value_of(option, value).unwrap_or_default();
            return values.into_iter().map(|(value, goes_on)| (format!("{option}={value}"), goes_on)).collect();
        }
        if let Some(values) = own.last().and_then(|word| self.value_of(&word.text, typed)) {
            return values;
        }
        let commands = commands_of(name);
        let chosen = own.iter().map(|word| word.text.as_str()).find(|word| commands.contains(word));
        if typed.starts_with('-') {
            return whole(flags(name, chosen));
        }
        match name {
            "cd" | "rmdir" => self.paths(typed, true),
            "command" | "man" | "type" | "which" => self.commands(catalogue, typed),
            "fault" => whole(self.faults.clone()),
            _ if chosen.is_none() && !commands.is_empty() => whole(commands),
            // Kafka's tools take nothing but options.
            _ if typed.is_empty() && name.starts_with("kafka-") => whole(flags(name, chosen)),
            _ => self.paths(typed, false),
        }
    }
}

/// What Tab offers for the last word of this text.
pub fn complete(before: &str, known: &Candidates<'_>) -> Completions {
    complete_in(CATALOGUE, before, known)
}

/// Like [`complete`], with the commands of another Kafka version.
pub fn complete_in(catalogue: Catalogue, before: &str, known: &Candidates<'_>) -> Completions {
    let words = words(before);
    let last = words.last().cloned().unwrap_or_default();
    let fitting = known.offers(catalogue, &words).into_iter().filter(|(offer, _)| offer.starts_with(&last.text));
    let shown = |(offer, goes_on): (String, bool)| {
        let end = if goes_on { "" } else { " " };
        quoted(&offer) + end
    };
    let mut words: Vec<String> = fitting.take(10 * MAX_OFFERS).map(shown).collect();
    words.sort();
    words.dedup();
    words.truncate(MAX_OFFERS);
    Completions { from: last.at, words }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_world::{World, WorldConfig};

    #[test]
    fn the_place_decides() {
        let mut world = World::new(WorldConfig::default());
        let laptop = world.add_host("laptop");
        let other = world.add_host("node-1");
        let disk = world.disk_mut(laptop);
        for file in ["a b.txt", "conf/x.properties", "conf/.hidden", "orders.json"] {
            disk.append(file, b"x").unwrap();
        }
        world.disk_mut(other).append("node-1/orders-0/0.log", b"x").unwrap();
        let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let known = Candidates {
            files: Files::seen_from(&world, laptop),
            cwd: "",
            topics: names(&["orders", "orders-dlq"]),
            groups: names(&["billing"]),
            servers: names(&["localhost:9092"]),
            faults: names(&["kill", "heal"]),
        };
        let cases: &[(&str, &[&str])] = &[
            ("kafka-topi", &["kafka-topics.sh "]),
            ("ls | gre", &["grep "]),
            ("time watch -n 1 kafka-top", &["kafka-topics.sh "]),
            ("X=1 timeout 5 slee", &["sleep "]),
            ("kafka-topics --bootstrap-server localhost:9092 --desc", &["--describe "]),
            ("kafka-topics --describe --topic ", &["orders ", "orders-dlq "]),
            ("kafka-topics --topic=orders-", &["--topic=orders-dlq "]),
            ("bin/kafka-consumer-groups.sh --group b", &["billing "]),
            ("kcat -b l", &["localhost:9092 "]),
            ("grep --ignore", &["--ignore-case "]),
            ("cat o", &["orders.json "]),
            ("cat a", &["a\\ b.txt "]),
            ("cat 'a", &["a\\ b.txt "]),
            ("cat conf/", &["conf/x.properties "]),
            ("cat nod", &["node-1/"]),
            ("cd ", &["conf/"]),
            ("cat < conf/x", &["conf/x.properties "]),
            ("man jq", &["jq "]),
            ("kafka-metadata-quorum.sh desc", &["describe "]),
            ("fault k", &["kill "]),
            ("kafka-configs --add-config retention.m", &["retention.ms="]),
            ("nothing-like-it-", &[]),
        ];
        for (before, expected) in cases {
            let offers = complete(before, &known);
            assert_eq!(offers.words, *expected, "{before}");
        }
        assert_eq!(complete("cat 'a", &known).from, 4);
        assert!(
            complete("", &known).words.len() > 50
                && complete("kafka-topics ", &known).words.contains(&"--list ".into())
        );
    }
}
