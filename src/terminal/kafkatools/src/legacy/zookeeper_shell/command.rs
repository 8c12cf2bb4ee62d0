//! Starts a ZooKeeper shell command: builds its first request or runs it locally.

use super::ZooKeeperShell;
use super::table::{self, Parsed};
use crate::messages::msg;
use bytes::Bytes;
use ottla_java::Tool;
use ottla_zookeeper::message::WatcherKind;
use ottla_zookeeper::{Acl, CreateMode, Id, Release, Request, RequestId, check_path, perms};

/// The command in progress.
#[derive(Clone, Debug)]
pub(super) struct PendingCommand {
    pub(super) id: Option<RequestId>,
    pub(super) step: Step,
}

/// The state of a command.
#[derive(Clone, Debug)]
pub(super) enum Step {
    /// Waiting for a response to print.
    Show(Parsed),
    /// Traversing a subtree.
    Walk { command: Parsed, stack: Vec<String>, found: Vec<String> },
    /// Sending these requests one at a time, last first.
    SendAll { command: Parsed, requests: Vec<Request> },
    /// Closing the session, then exiting.
    Quit,
    /// Closing the session.
    Close,
}

/// A command's next action.
#[derive(Clone, Debug)]
pub(super) enum Next {
    Send(Request, Step),
    /// Wait for the session to close.
    Wait(Step),
    Done,
}

/// A failed command's exit code and message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Failure {
    pub(super) code: u8,
    pub(super) text: String,
}

impl Failure {
    pub(super) fn new(text: impl Into<String>) -> Failure {
        Failure { code: 1, text: text.into() }
    }
}

/// Splits a line into words. A word that starts with a quote runs to the matching quote, and the quotes are removed.
pub(super) fn split_words(line: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut rest = line.trim_start();
    while let Some(first) = rest.chars().next() {
        let quoted = matches!(first, '"' | '\'').then(|| rest[1..].find(first)).flatten();
        let (word, end) = match quoted {
            Some(len) => (&rest[1..=len], len + 2),
            None => {
                let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
                (&rest[..end], end)
            }
        };
        words.push(word.to_owned());
        rest = rest[end..].trim_start();
    }
    words
}

impl ZooKeeperShell {
    /// Parses a command and returns its first action.
    pub(super) fn start_command(&mut self, tool: &mut Tool<'_, '_>, words: &[String]) -> Result<Next, Failure> {
        let name = words.first().map_or("", String::as_str);
        if !table::has(name, self.version) {
            tool.eprint(table::help(self.version));
            let text = format!("Command not found: Command not found {name}");
            return Err(Failure { code: 127, text });
        }
        let command = Parsed::read(words, self.version)?;
        if let Some(next) = self.run_local_command(tool, &command) {
            return next;
        }
        if self.session.as_ref().is_none_or(|session| session.is_over()) {
            tool.println("Not connected");
            return Ok(Next::Done);
        }
        let Some(path) = command.args.first().cloned() else { return self.start_without_path(tool, command) };
        if !matches!(name, "addauth") {
            // The server appends a number to a sequential znode's name.
            let full_path = if name == "create" && command.has('s') { format!("{path}1") } else { path.clone() };
            check_path(&full_path).map_err(|error| Failure::new(error.to_string()))?;
        }
        let request = match name {
            "deleteall" | "rmr" => return Ok(self.walk(tool, command, path)),
            "ls" if command.has('R') => return Ok(self.walk(tool, command, path)),
            "setAcl" if command.has('R') => return Ok(self.walk(tool, command, path)),
            "create" | "set" | "delete" | "setAcl" => self.write_request(tool, &command, path)?,
            _ => self.read_request(tool, &command, path)?,
        };
        Ok(Next::Send(request, Step::Show(command)))
    }

    /// Runs a local command. Returns `None` for any other command.
    fn run_local_command(&mut self, tool: &mut Tool<'_, '_>, command: &Parsed) -> Option<Result<Next, Failure>> {
        let argument = command.args.first().map(String::as_str);
        let is_alive = self.session.as_ref().is_some_and(|session| !session.is_over());
        match (command.name.as_str(), argument) {
            ("quit", _) if is_alive => {
                self.close(tool);
                return Some(Ok(Next::Wait(Step::Quit)));
            }
            ("quit", _) => self.exit(tool),
            ("redo", Some(number)) => {
                // The last history entry is this `redo`, which cannot be repeated.
                let last = self.history.len().saturating_sub(1);
                let old = number.parse().ok().filter(|at: &usize| *at < last).map(|at| self.history[at].clone());
                let Some(old) = old else { return Some(Err(Failure::new("Command index out of range"))) };
                if split_words(&old).first().is_some_and(|name| name == "redo") {
                    return Some(Err(Failure::new("No redoing redos")));
                }
                self.history[last].clone_from(&old);
                return Some(self.start_command(tool, &split_words(&old)));
            }
            ("history", _) => {
                let first = self.history.len().saturating_sub(11);
                let lines = self.history.iter().enumerate().skip(first);
                lines.for_each(|(at, line)| tool.println(format!("{at} - {line}")));
                if self.history.is_empty() {
                    tool.println("0 - null");
                }
            }
            ("printwatches", Some(setting)) => self.prints_watches = setting == "on",
            ("printwatches", None) => {
                tool.println(format!("printwatches is {}", if self.prints_watches { "on" } else { "off" }));
            }
            ("connect", server) => {
                if is_alive {
                    self.print_watch_event(tool, "Closed", "None", "null");
                }
                let server = server.map_or_else(|| self.server.clone(), str::to_owned);
                self.connect(tool, &server);
            }
            ("version", _) => tool.println(format!("\nZooKeeper CLI version: {}", Release::V3_8.text())),
            ("setquota" | "listquota" | "delquota", _) => {
                return Some(Err(Failure::new(msg!(hint_zookeeper_quotas))));
            }
            _ => return None,
        }
        Some(Ok(Next::Done))
    }

    fn start_without_path(&mut self, tool: &mut Tool<'_, '_>, command: Parsed) -> Result<Next, Failure> {
        let request = match command.name.as_str() {
            "close" => {
                self.close(tool);
                return Ok(Next::Wait(Step::Close));
            }
            "redo" => return Ok(Next::Done),
            "config" => Request::get("/zookeeper/config", command.has('w')),
            "whoami" => Request::WhoAmI,
            "getEphemerals" => Request::GetEphemerals { prefix: "/".to_owned() },
            "reconfig" => Request::Reconfig { joining: None, leaving: None, members: None, version: -1 },
            name => return Err(table::usage(name, self.version)),
        };
        Ok(Next::Send(request, Step::Show(command)))
    }

    fn walk(&self, tool: &mut Tool<'_, '_>, command: Parsed, path: String) -> Next {
        if command.name == "rmr" {
            tool.eprintln("The command 'rmr' has been deprecated. Please use 'deleteall' instead.");
        }
        let request = Request::children(path.clone(), command.has('w'));
        Next::Send(request, Step::Walk { command, stack: vec![path], found: Vec::new() })
    }

    fn read_request(&self, tool: &mut Tool<'_, '_>, command: &Parsed, path: String) -> Result<Request, Failure> {
        let second = command.args.get(1);
        let mut watch = command.has('w');
        let deprecated_form = match command.name.as_str() {
            "ls" => Some(("ls", "ls [-w] path")),
            "get" => Some(("get", "get [-s] [-w] path")),
            "stat" => Some(("stat", "stat [-w] path")),
            _ => None,
        };
        if let Some((name, current)) = deprecated_form.filter(|_| second.is_some()) {
            tool.eprintln(format!("'{name} path [watch]' has been deprecated. Please use '{current}' instead."));
            watch = true;
        }
        Ok(match command.name.as_str() {
            "ls" => Request::children(path, watch),
            "ls2" => {
                tool.eprintln("'ls2' has been deprecated. Please use 'ls [-s] path' instead.");
                Request::children(path, second.is_some())
            }
            "get" => Request::get(path, watch),
            "stat" => Request::exists(path, watch),
            "getAcl" => Request::GetAcl { path },
            "sync" => Request::Sync { path },
            "getEphemerals" => Request::GetEphemerals { prefix: path },
            "getAllChildrenNumber" => Request::CountDescendants { path },
            "addWatch" => Request::AddWatch { path, recursive: command.value('m') != Some("PERSISTENT") },
            "removewatches" => {
                let kind = match (command.has('c'), command.has('d')) {
                    (true, _) => WatcherKind::Children,
                    (_, true) => WatcherKind::Data,
                    _ => WatcherKind::Any,
                };
                Request::RemoveWatches { path, kind }
            }
            "addauth" => {
                let auth = second.ok_or_else(|| table::usage("addauth", self.version))?;
                Request::Auth { scheme: path, auth: Bytes::from(auth.clone()) }
            }
            name => return Err(table::usage(name, self.version)),
        })
    }

    fn write_request(&self, tool: &mut Tool<'_, '_>, command: &Parsed, path: String) -> Result<Request, Failure> {
        let second = command.args.get(1).cloned();
        let usage = || table::usage(&command.name, self.version);
        let version = match command.value('v').map(str::parse) {
            None => -1,
            Some(Ok(version)) => version,
            Some(Err(_)) => {
                let text = format!("For input string: \"{}\"", command.value('v').unwrap_or_default());
                tool.uncaught(&ottla_java::throwable("java.lang.NumberFormatException", text));
                -1
            }
        };
        Ok(match command.name.as_str() {
            "create" => {
                let acl = command.args.get(2).map_or_else(Acl::open, |text| parse_acl(tool, text));
                let (data, mode) = (second.map(Bytes::from), create_mode(command)?);
                match command.value('t') {
                    None => Request::Create { path, data, acl, mode, with_stat: true },
                    Some(ttl) => {
                        let ttl = ttl.parse().map_err(|_| Failure::new("-t argument must be a long value"))?;
                        Request::CreateTtl { path, data, acl, mode, ttl_ms: ttl }
                    }
                }
            }
            "set" => Request::set(path, second.ok_or_else(usage)?, version),
            "delete" => Request::delete(path, version),
            _ => Request::SetAcl { path, acl: parse_acl(tool, &second.ok_or_else(usage)?), version },
        })
    }
}

fn create_mode(command: &Parsed) -> Result<CreateMode, Failure> {
    Ok(match (command.has('e'), command.has('s'), command.has('c'), command.has('t')) {
        (true, _, true, _) | (_, true, true, _) => {
            let text = "-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.";
            return Err(Failure::new(text));
        }
        (true, _, _, true) => return Err(Failure::new("TTLs cannot be used with Ephemeral znodes")),
        (_, _, true, true) => return Err(Failure::new("TTLs cannot be used with Container znodes")),
        (true, true, ..) => CreateMode::EphemeralSequential,
        (true, ..) => CreateMode::Ephemeral,
        (_, true, _, false) => CreateMode::PersistentSequential,
        (_, true, _, true) => CreateMode::PersistentSequentialWithTtl,
        (_, _, true, _) => CreateMode::Container,
        (.., true) => CreateMode::PersistentWithTtl,
        _ => CreateMode::Persistent,
    })
}

/// Parses ACLs such as `world:anyone:cdrwa`.
pub(super) fn parse_acl(tool: &mut Tool<'_, '_>, text: &str) -> Vec<Acl> {
    let mut acl = Vec::new();
    for entry in text.split(',') {
        let parts = entry.split_once(':').and_then(|(scheme, rest)| Some((scheme, rest.rsplit_once(':')?)));
        let Some((scheme, (id, letters))) = parts else {
            tool.eprintln(format!("{entry} does not have the form scheme:id:perm"));
            continue;
        };
        let mut bits = 0;
        for letter in letters.chars() {
            match PERMS.iter().find(|(known, _)| *known == letter) {
                Some((_, bit)) => bits |= bit,
                None => tool.eprintln(format!("Unknown perm type: {letter}")),
            }
        }
        acl.push(Acl { perms: bits, id: Id::new(scheme, id) });
    }
    acl
}

/// The permission letters, in print order.
pub(super) const PERMS: [(char, i32); 5] =
    [('c', perms::CREATE), ('d', perms::DELETE), ('r', perms::READ), ('w', perms::WRITE), ('a', perms::ADMIN)];

#[cfg(test)]
mod tests {
    use super::split_words;

    #[test]
    fn quoted_text_is_one_word() {
        assert_eq!(split_words(" create /a \"two words\" 'x y'"), ["create", "/a", "two words", "x y"]);
        assert_eq!(split_words("set /a {\"a\":1}"), ["set", "/a", "{\"a\":1}"]);
    }
}
