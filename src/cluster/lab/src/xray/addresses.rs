//! Replaces the addresses of a lab's nodes with variables when a session is exported as a script. Only connection
//! addresses are replaced, and only where bash expands variables. Records and file contents are unchanged.

use crate::{Lab, NodeKind};

/// The options and properties that take a server address.
const OPTIONS: &[&str] = &["--bootstrap-server", "--bootstrap-controller", "--broker-list", "--zookeeper", "-b"];
const SETTINGS: &[&str] =
    &["--bootstrap-server", "--bootstrap-controller", "--broker-list", "bootstrap.servers", "metadata.broker.list"];
/// Syntax that changes the quoting rules. Commands that contain it are left unchanged.
const UNREAD: &[&str] = &["<<", "`", "$'"];

/// The value of each variable, set on its first use.
#[derive(Default)]
pub(super) struct Variables {
    brokers: Option<String>,
    controllers: Option<String>,
    zookeepers: Option<String>,
}

impl Variables {
    /// The names and values of the variables that were used.
    pub(super) fn used(self) -> impl Iterator<Item = (&'static str, String)> {
        let all = [("BOOTSTRAP", self.brokers), ("CONTROLLERS", self.controllers), ("ZOOKEEPER", self.zookeepers)];
        all.into_iter().filter_map(|(name, value)| Some((name, value?)))
    }

    /// Replaces a command's connection addresses with variables, quoted to suit their context.
    pub(super) fn put_into(&mut self, lab: &Lab, text: &str) -> String {
        if UNREAD.iter().any(|sign| text.contains(sign)) {
            return text.to_owned();
        }
        let (mut out, mut rest, mut around) = (String::new(), text, vec![Quoting::Nothing]);
        while !rest.is_empty() {
            let inside = around.last().copied().unwrap_or(Quoting::Nothing);
            if matches!(inside, Quoting::Nothing | Quoting::Double)
                && is_asked_for(&text[..text.len() - rest.len()])
                && let Some((address, kind)) = addresses(lab, rest)
            {
                rest = &rest[address.len()..];
                let (name, known) = match kind {
                    NodeKind::Broker => ("BOOTSTRAP", &mut self.brokers),
                    NodeKind::Controller => ("CONTROLLERS", &mut self.controllers),
                    NodeKind::ZooKeeper => ("ZOOKEEPER", &mut self.zookeepers),
                };
                known.get_or_insert_with(|| address.to_owned());
                let goes_on = rest.starts_with(|next: char| next.is_alphanumeric() || next == '_');
                out.push_str(&match inside {
                    Quoting::Double if goes_on => format!("${{{name}}}"),
                    Quoting::Double => format!("${name}"),
                    _ => format!("\"${name}\""),
                });
                continue;
            }
            let taken = step(&mut around, inside, rest, out.chars().next_back());
            let end = rest.char_indices().nth(taken).map_or(rest.len(), |(at, _)| at);
            out.push_str(&rest[..end]);
            rest = &rest[end..];
        }
        out
    }
}

/// The quoting context of a character.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Quoting {
    Nothing,
    Single,
    Double,
    Comment,
}

/// Updates the quoting context for the start of `rest` and returns the number of characters consumed.
fn step(around: &mut Vec<Quoting>, inside: Quoting, rest: &str, before: Option<char>) -> usize {
    let letter = rest.chars().next();
    match (inside, letter) {
        (Quoting::Single, Some('\'')) | (Quoting::Double, Some('"')) | (Quoting::Comment, Some('\n')) => {
            _ = around.pop()
        }
        (Quoting::Single | Quoting::Comment, _) => {}
        (_, Some('\\')) => return 2,
        (_, Some('$')) if rest.starts_with("$(") => {
            around.push(Quoting::Nothing);
            return 2;
        }
        (Quoting::Double, _) => {}
        (Quoting::Nothing, Some('\'')) => around.push(Quoting::Single),
        (Quoting::Nothing, Some('"')) => around.push(Quoting::Double),
        (Quoting::Nothing, Some('(')) => around.push(Quoting::Nothing),
        (Quoting::Nothing, Some(')')) if around.len() > 1 => _ = around.pop(),
        (Quoting::Nothing, Some('#')) if before.is_none_or(|c| c.is_whitespace() || ";&|()".contains(c)) => {
            around.push(Quoting::Comment);
        }
        (Quoting::Nothing, _) => {}
    }
    1
}

/// Whether a server address is expected after this text: it ends with an option, a property or a variable assignment.
fn is_asked_for(before: &str) -> bool {
    let before = before.trim_end_matches('"');
    if let Some(name) = before.strip_suffix('=') {
        let start =
            name.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || c == '_').trim_end_matches([' ', '\t']);
        let begins = start.is_empty() || start.ends_with(['\n', ';', '&', '|', '(', '{']) || start.ends_with("export");
        return SETTINGS.iter().any(|setting| name.ends_with(setting)) || begins;
    }
    let word = before.trim_end_matches([' ', '\t']);
    word.len() < before.len() && word.rsplit([' ', '\t', '\n', '"']).next().is_some_and(|last| OPTIONS.contains(&last))
}

/// Matches a comma-separated list of addresses of nodes of one kind at the start of `text`.
fn addresses<'t>(lab: &Lab, text: &'t str) -> Option<(&'t str, NodeKind)> {
    let mut found: Option<(usize, NodeKind)> = None;
    loop {
        let start = found.map_or(0, |(end, _)| end + 1);
        if found.is_some_and(|(end, _)| !text[end..].starts_with(',')) {
            break;
        }
        let Some(port) = text.get(start..).and_then(|rest| rest.strip_prefix("localhost:")) else { break };
        let digits = port.find(|c: char| !c.is_ascii_digit()).unwrap_or(port.len());
        let node = lab.cluster.nodes.values().find(|node| port[..digits] == node.port.to_string());
        let Some(kind) = node.map(|node| node.kind).filter(|kind| found.is_none_or(|(_, other)| other == *kind)) else {
            break;
        };
        found = Some((start + "localhost:".len() + digits, kind));
    }
    found.map(|(end, kind)| (&text[..end], kind))
}
