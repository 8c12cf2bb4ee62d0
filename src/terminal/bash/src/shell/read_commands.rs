//! Predicts from the syntax tree whether commands read stdin. A subshell that does not read leaves the input to its children.
//!
//! `reads` does not detect a `read` invoked through a variable. `may_read` assumes that any program reads.

use super::builtins::is_builtin;
use crate::lang::{Command, Compound, Descriptor, List, Redirect};

/// Builtins that read stdin.
const READERS: &[&str] = &["read", "mapfile", "readarray"];

/// Whether the commands or their children may read this shell's stdin.
pub(super) fn may_read(list: &List) -> bool {
    list.iter().any(|item| {
        let rest = item.and_or.rest.iter().map(|(_, pipeline)| pipeline);
        // Later commands in a pipeline read from their own pipes.
        let first = std::iter::once(&item.and_or.first).chain(rest).filter_map(|pipeline| pipeline.commands.first());
        first.into_iter().any(|command| command_may_read(command))
    })
}

fn redirects_stdin(redirects: &[Redirect]) -> bool {
    redirects.iter().any(|redirect| redirect.fd == Descriptor::Number(0))
}

fn command_may_read(command: &Command) -> bool {
    match command {
        Command::Simple(simple) => {
            let name = simple.words.first().map(|word| word.plain().unwrap_or_default());
            let never_reads = |name: &str| {
                is_builtin(name)
                    && !READERS.contains(&name)
                    && !matches!(name, "eval" | "." | "source" | "command" | "exec")
            };
            !redirects_stdin(&simple.redirects) && name.is_some_and(|name| !never_reads(name))
        }
        Command::Function { .. } => false,
        Command::Compound { compound, redirects } => {
            !redirects_stdin(redirects) && !matches!(compound, Compound::Arithmetic(_) | Compound::Condition(_))
        }
    }
}

/// Whether the commands contain `select` or a builtin that reads stdin. Commands inside `( … )` do not count.
pub(super) fn reads(list: &List) -> bool {
    list.iter().any(|item| {
        let rest = item.and_or.rest.iter().map(|(_, pipeline)| pipeline);
        let pipelines = std::iter::once(&item.and_or.first).chain(rest);
        pipelines.flat_map(|p| &p.commands).any(|command| command_reads(command))
    })
}

fn command_reads(command: &Command) -> bool {
    match command {
        Command::Simple(simple) => {
            simple.words.first().and_then(|w| w.plain()).is_some_and(|name| READERS.contains(&name))
        }
        Command::Function { body, .. } => command_reads(body),
        Command::Compound { compound, .. } => match compound {
            Compound::Select { .. } => true,
            Compound::For { body, .. } | Compound::Count { body, .. } => reads(body),
            Compound::Case { arms, .. } => arms.iter().any(|arm| reads(&arm.body)),
            Compound::Arithmetic(_) | Compound::Condition(_) => false,
            Compound::While { condition, body, .. } => reads(condition) || reads(body),
            Compound::If { arms, otherwise } => {
                arms.iter().any(|(c, b)| reads(c) || reads(b)) || otherwise.as_ref().is_some_and(|o| reads(o))
            }
            Compound::Group(list) => reads(list),
            // A subshell is a separate process.
            Compound::Subshell(_) => false,
        },
    }
}
