//! What a recovery does to the learner's work: which effects it removes, and which files it keeps.

use crate::{
    Session,
    messages::msg,
    previous_files::{CopiedFiles, PREVIOUS_FOLDER, copy_changed_files},
    task::{describe_fault, has_changed_cluster},
};
use ottla_lab::{Action, ActionId, Lab, ProgramRun};
use ottla_view::{LabInput, messages::Recovery};
use ottla_world::Time;

/// How many of the removed things are named.
const MAX_NAMED: usize = 3;

/// A moment of the open step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// Now.
    Present,
    /// When its last completed task was accepted, and how many inputs had been applied by then.
    TaskStart(Time, usize),
    /// When it opened.
    StepStart,
}

impl Moment {
    /// The moment that [`Recovery::Undo`] goes back to.
    pub fn before_attempts(session: &Session) -> Moment {
        session.task_start().map_or(Moment::StepStart, |(at, inputs)| Moment::TaskStart(at, inputs))
    }
}

/// Copies the files that the learner changed in the `discarded` lab to `lab`, which replaces it. Returns the sentences that
/// tell the learner what the recovery did.
pub fn complete_recovery(recovery: Recovery, discarded: &Lab, lab: &mut Lab, session: &Session) -> String {
    let (report, since) = match recovery {
        Recovery::LessonCluster => (msg!(recovery_lesson_cluster).to_owned(), ActionId::default()),
        _ => (describe_removed(discarded, lab), lab.action_cursor()),
    };
    // In a lesson with code, the editor keeps the learner's files.
    if !session.verdict().is_rehearsed {
        return report;
    }
    match copy_changed_files(discarded, lab, since) {
        CopiedFiles::None => report,
        CopiedFiles::All => format!("{report} {}", msg!(recovery_files, folder = PREVIOUS_FOLDER)),
        CopiedFiles::Incomplete => format!("{report} {}", msg!(recovery_some_files, folder = PREVIOUS_FOLDER)),
    }
}

/// A sentence on what `discarded` has and its earlier state `lab` does not.
fn describe_removed(discarded: &Lab, lab: &Lab) -> String {
    let mut things = removed_data(discarded, lab);
    let has_data = !things.is_empty();
    let is_link = |input: &LabInput| matches!(input, LabInput::Link { .. });
    let mut last_link = None;
    for (id, action) in discarded.actions_after(ActionId::default()) {
        let is_removed = id > lab.action_cursor();
        let thing = match action {
            // A fault of a link is one action for each direction.
            Action::Fault(fault) if is_link(&fault.input) && last_link.replace(id.at()) == Some(id.at()) => None,
            Action::Fault(fault) if is_removed => {
                Some(describe_fault(&fault.input).unwrap_or_else(|| msg!(recovery_heal).to_owned()))
            }
            Action::Program(run) if is_removed => removed_effect(discarded, run, has_data),
            Action::Program(run) if run.exit.is_some_and(|(at, status)| at > lab.now() && status > 128) => {
                Some(msg!(recovery_exit, program = ottla_lesson_format::tool(&run.command)))
            }
            _ => None,
        };
        things.extend(thing.filter(|thing| !things.contains(thing)));
    }
    if things.len() > MAX_NAMED {
        let count = things.drain(MAX_NAMED..).count();
        things.push(msg!(recovery_more, count));
    }
    match things.split_last() {
        None => msg!(recovery_rewound, seconds = discarded.now().millis_since(lab.now()).div_ceil(1000)),
        Some((only, [])) => msg!(recovery_removed, things = only),
        Some((last, rest)) => msg!(recovery_removed, things = msg!(recovery_and, first = rest.join(", "), last)),
    }
}

/// The new topics, and the records that were acknowledged in the terminals in which the learner has typed since.
fn removed_data(discarded: &Lab, lab: &Lab) -> Vec<String> {
    let got_input = |terminal: u32| {
        let mut removed = discarded.actions_after(lab.action_cursor());
        removed.any(|(_, action)| matches!(action, Action::Line(line) if line.terminal == terminal))
    };
    let programs = discarded.actions_after(ActionId::default()).filter_map(|(_, action)| match action {
        Action::Program(run) if got_input(run.terminal) => Some(run.pid),
        _ => None,
    });
    let (programs, earlier_topics) = (Vec::from_iter(programs), lab.view().topics);
    let mut things = Vec::new();
    for topic in discarded.view().topics.into_iter().filter(|topic| !topic.internal).map(|topic| topic.name) {
        let batches = discarded.ledger().acknowledged(&topic);
        let removed = batches.filter(|batch| batch.asked_at > lab.now() && programs.contains(&batch.pid));
        let count: u64 = removed.map(|batch| batch.records).sum();
        if earlier_topics.iter().all(|earlier| earlier.name != topic) {
            things.push(msg!(recovery_topic, topic));
        } else if count > 0 {
            things.push(msg!(recovery_records, count, topic));
        }
    }
    things
}

/// What a program has changed, unless the topics and records already describe it.
fn removed_effect(lab: &Lab, run: &ProgramRun, has_data: bool) -> Option<String> {
    match lab.activity().members().get(run.pid) {
        _ if !has_changed_cluster(lab, run) => None,
        Some(member) if !member.group.is_empty() => Some(msg!(recovery_member, group = member.group.replace('`', "'"))),
        _ => (!has_data).then(|| msg!(recovery_program, program = ottla_lesson_format::tool(&run.command))),
    }
}
