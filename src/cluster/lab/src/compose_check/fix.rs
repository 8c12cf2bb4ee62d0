//! Applies a finding's edits to a copy of the file, and offers the copy only if it passes.

use super::{
    ChangedLine, ComposeFix, ComposeNote,
    clients::ClientLocation,
    diagnosis::{Finding, diagnose},
    trial::Trial,
};
use crate::messages::msg;
use ottla_compose::{Edit, Inputs};
use similar::{Algorithm, capture_diff_slices};

/// The maximum number of problems in one file that are fixed in turn.
const MAX_ROUNDS: usize = 4;

/// Returns the fix, and a note for each further problem that it corrects.
pub(super) fn search(
    file: &[u8],
    inputs: &Inputs,
    trial: &Trial,
    first: &Finding,
) -> Option<(ComposeFix, Vec<ComposeNote>)> {
    let original = ottla_text::text_of(file).ok()?;
    let works_inside =
        |trial: &Trial| trial.attempts.iter().any(|it| it.location != ClientLocation::Host && it.has_passed());
    let (mut text, mut edits, mut services) = (original.clone(), first.edits.clone(), Vec::new());
    let mut notes = Vec::new();
    for _ in 0..MAX_ROUNDS {
        text = ottla_compose::edit(&text, inputs, &edits).filter(|new| *new != text)?;
        for service in edits.iter().filter_map(service_of) {
            services.extend((!services.contains(service)).then(|| service.clone()));
        }
        let copy = Trial::run(text.as_bytes(), inputs).ok()?;
        match diagnose(&copy) {
            Some(next) => {
                notes.push(ComposeNote { line: None, text: msg!(check_note_also, problem = next.problem.explanation) });
                edits = next.edits;
            }
            None if works_inside(trial) && !works_inside(&copy) => return None,
            None => return Some((ComposeFix { changes: changes(&original, &text), text, services }, notes)),
        }
    }
    None
}

fn service_of(edit: &Edit) -> Option<&String> {
    match edit {
        Edit::Property { service, .. }
        | Edit::Variable { service, .. }
        | Edit::RemoveVariable { service, .. }
        | Edit::Publish { service, .. }
        | Edit::Tag { service, .. } => Some(service),
        _ => None,
    }
}

fn changes(before: &str, after: &str) -> Vec<ChangedLine> {
    let (old, new): (Vec<&str>, Vec<&str>) = (before.lines().collect(), after.lines().collect());
    let mut changes = Vec::new();
    for operation in capture_diff_slices(Algorithm::Myers, &old, &new) {
        let (removed, added) = (operation.old_range(), operation.new_range());
        if old[removed.clone()] == new[added.clone()] {
            continue;
        }
        for index in 0..removed.len().max(added.len()) {
            let (from, to) = (removed.clone().nth(index), added.clone().nth(index));
            changes.push(ChangedLine {
                line: from.map_or(removed.end, |from| from + 1) as u32,
                new_line: to.map(|to| to as u32 + 1),
                before: from.map(|from| old[from].to_owned()),
                after: to.map(|to| new[to].to_owned()),
            });
        }
    }
    changes
}
