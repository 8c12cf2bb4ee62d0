//! Works through a command one call at a time, and prints what each version of the tool prints.

use super::{
    options::TABLE,
    plan::{self, CommandError, Target},
};
use ottla_client::JavaError;
use ottla_java::{Tool, options::Parsed, throwable};
use ottla_security::acl::{
    AccessControlEntry, AccessControlEntryFilter, AclBinding, AclBindingFilter, ResourcePatternFilter,
};
use ottla_wire::KafkaVersion;
use std::collections::{BTreeSet, VecDeque};

/// What the tool does next.
#[derive(Clone, Debug)]
pub(crate) enum Next {
    Describe(AclBindingFilter),
    Create(Vec<AclBinding>),
    Delete(Vec<AclBindingFilter>),
    /// Waits for input or for the call in flight.
    Wait,
    Exit(u8),
}

#[derive(Clone, Debug)]
enum Task {
    /// Looks up the ACLs that match a pattern and stores them in [`Run::found`].
    Find(ResourcePatternFilter),
    /// Adds the entries that were not found.
    Add(Target),
    /// Asks before a removal.
    Ask(Target),
    /// Removes the entries if the answer is yes.
    Confirm(Target),
    Remove(Target),
    /// Prints what was found.
    Print,
}

/// A command in progress.
#[derive(Clone, Debug, Default)]
pub(crate) struct Run {
    tasks: VecDeque<Task>,
    found: BTreeSet<AclBinding>,
    /// The values of `--principal`.
    principals: Vec<String>,
    /// The lines of standard input that no prompt has read yet.
    answers: VecDeque<String>,
    has_input_ended: bool,
    is_prompting: bool,
}

/// Prints an exception as the tool does, and returns the exit code.
pub(crate) fn fail(tool: &mut Tool<'_, '_>, error: &JavaError) -> u8 {
    tool.println(format!("Error while executing ACL command: {}", error.text()));
    tool.println_trace(error);
    1
}

impl Run {
    /// Plans the command. The error is the exit code, after the reason has been printed.
    pub(crate) fn plan(&mut self, tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<(), u8> {
        self.add_tasks(parsed, tool.version()).map_err(|error| match error {
            CommandError::Exception(error) => fail(tool, &error),
            CommandError::Usage(message) => {
                tool.usage(&message, TABLE);
                1
            }
        })
    }

    fn add_tasks(&mut self, parsed: &Parsed, version: KafkaVersion) -> Result<(), CommandError> {
        let targets = if parsed.has("list") { Vec::new() } else { plan::targets(parsed, version)? };
        for target in targets {
            if parsed.has("add") && version == KafkaVersion::V4_3 {
                self.tasks.push_back(Task::Find(target.0.clone().into()));
            }
            self.tasks.push_back(match (parsed.has("add"), parsed.has("force")) {
                (true, _) => Task::Add(target),
                (false, true) => Task::Remove(target),
                (false, false) => Task::Ask(target),
            });
        }
        // Kafka 2.8 also lists the ACLs after a change.
        if parsed.has("list") || version == KafkaVersion::V2_8 {
            let patterns = plan::patterns(parsed)?;
            self.tasks.extend(patterns.is_empty().then_some(Task::Find(ResourcePatternFilter::ANY)));
            self.tasks.extend(patterns.into_iter().map(|pattern| Task::Find(pattern.into())));
            self.tasks.push_back(Task::Print);
            self.principals = plan::principals(parsed, "principal")?.into_iter().map(str::to_owned).collect();
        }
        Ok(())
    }

    /// Continues after a call. `acls` are those that a `Describe` found.
    pub(crate) fn handle_result(&mut self, tool: &mut Tool<'_, '_>, acls: Vec<AclBinding>) -> Next {
        self.found.extend(acls);
        self.advance(tool)
    }

    /// Handles lines of standard input, or its end.
    pub(crate) fn handle_input(&mut self, tool: &mut Tool<'_, '_>, lines: Option<&str>) -> Next {
        match lines {
            Some(lines) => self.answers.extend(lines.split('\n').map(|line| line.trim_end_matches('\r').to_owned())),
            None => self.has_input_ended = true,
        }
        // There are never more prompts than tasks.
        self.answers.truncate(self.tasks.len());
        if self.is_prompting { self.advance(tool) } else { Next::Wait }
    }

    /// Works through the tasks up to the next call or prompt.
    pub(crate) fn advance(&mut self, tool: &mut Tool<'_, '_>) -> Next {
        while let Some(task) = self.tasks.pop_front() {
            let next = match task {
                Task::Find(pattern) => {
                    Some(Next::Describe(AclBindingFilter { pattern, entry: AccessControlEntryFilter::ANY }))
                }
                Task::Add(target) => self.add(tool, target),
                Task::Ask(target) => {
                    tool.println(question(tool.version(), &target));
                    self.tasks.push_front(Task::Confirm(target));
                    None
                }
                Task::Confirm(target) => self.confirm(tool, target),
                Task::Remove(target) => Some(removal(target)),
                Task::Print => {
                    self.print(tool);
                    None
                }
            };
            if let Some(next) = next {
                return next;
            }
        }
        Next::Exit(0)
    }

    fn add(&self, tool: &mut Tool<'_, '_>, (pattern, entries): Target) -> Option<Next> {
        // Kafka's order depends on identity hash codes. This one agrees with the recordings.
        let acls = entries.into_iter().rev().map(|entry| AclBinding { pattern: pattern.clone(), entry });
        let (existing, new): (Vec<_>, Vec<_>) = acls.partition(|acl| self.found.contains(acl));
        existing.iter().for_each(|acl| tool.println(format!("Acl {acl} already exists.")));
        if new.is_empty() {
            return None;
        }
        let rows = rows(tool.version(), new.iter().map(|acl| &acl.entry));
        tool.println(format!("Adding ACLs for resource `{pattern}`: \n {rows}"));
        Some(Next::Create(new))
    }

    fn confirm(&mut self, tool: &mut Tool<'_, '_>, target: Target) -> Option<Next> {
        // Kafka 4.3 reads the console, and older versions read standard input.
        let reads_console = tool.version() == KafkaVersion::V4_3;
        let null = |tool: &mut Tool<'_, '_>, call: &str, source: &str| {
            let text = format!("Cannot invoke \"{call}\" because the return value of \"{source}\" is null");
            Some(Next::Exit(fail(tool, &throwable("java.lang.NullPointerException", text))))
        };
        if reads_console && !tool.has_console() {
            return null(tool, "java.io.Console.readLine()", "java.lang.System.console()");
        }
        self.is_prompting = false;
        match self.answers.pop_front() {
            Some(answer) => answer.eq_ignore_ascii_case("y").then(|| removal(target)),
            None if self.has_input_ended => {
                let source = if reads_console { "java.io.Console.readLine()" } else { "scala.io.StdIn$.readLine()" };
                null(tool, "String.equalsIgnoreCase(String)", source)
            }
            None => {
                self.is_prompting = true;
                self.tasks.push_front(Task::Confirm(target));
                Some(Next::Wait)
            }
        }
    }

    fn print(&self, tool: &mut Tool<'_, '_>) {
        if self.principals.is_empty() {
            print_acls(tool, &self.found.iter().collect::<Vec<_>>());
        }
        for principal in &self.principals {
            tool.println(format!("ACLs for principal `{principal}`"));
            print_acls(tool, &self.found.iter().filter(|acl| acl.entry.principal == *principal).collect::<Vec<_>>());
        }
    }
}

fn print_acls(tool: &mut Tool<'_, '_>, acls: &[&AclBinding]) {
    let separator = if tool.version().has_zookeeper() { " \n " } else { "\n" };
    for acls in acls.chunk_by(|a, b| a.pattern == b.pattern) {
        let rows = rows(tool.version(), acls.iter().map(|acl| &acl.entry));
        tool.println(format!("Current ACLs for resource `{}`:{separator}{rows}", acls[0].pattern));
    }
}

/// One line for each entry. The Scala versions of the tool end the last with a space.
fn rows<'a>(version: KafkaVersion, entries: impl Iterator<Item = &'a AccessControlEntry>) -> String {
    let rows: Vec<String> = entries.map(|entry| format!("\t{entry}")).collect();
    rows.join("\n") + if version.has_zookeeper() { " \n" } else { "\n" }
}

fn question(version: KafkaVersion, (pattern, entries): &Target) -> String {
    if entries.is_empty() {
        return format!("Are you sure you want to delete all ACLs for resource filter `{pattern}`? (y/n)");
    }
    let rows = rows(version, entries.iter().rev());
    format!("Are you sure you want to remove ACLs: \n {rows} from resource filter `{pattern}`? (y/n)")
}

/// Without entries, a removal selects all ACLs of the pattern.
fn removal((pattern, entries): Target) -> Next {
    let all = entries.is_empty().then_some(AccessControlEntryFilter::ANY);
    let filters = all.into_iter().chain(entries.into_iter().map(Into::into));
    Next::Delete(filters.map(|entry| AclBindingFilter { pattern: pattern.clone().into(), entry }).collect())
}
