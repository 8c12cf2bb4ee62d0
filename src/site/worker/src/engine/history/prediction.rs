//! Generates "What will happen?" predictions by running clones of the lab ahead, without changing the lab itself. The
//! correct answer is what happens without further input, and the wrong answers are plausible alternatives.

use super::Engine;
use ottla_collections::StableSort;
use ottla_lab::{
    Lab,
    protocol::{AssignmentSpanRow, GroupRow, LabInput, LabView, NodeState, OffsetHistory, PartitionRow},
};
use ottla_view::{
    ClusterState as _, LastReader, PredictionKind, Question,
    messages::{HistoryUpdate, WorkerUpdate},
};
use ottla_world::{Pid, ProcessState};

/// The look-ahead limit and step size, in milliseconds of virtual time.
const AHEAD_MS: u64 = 60_000;
const STEP_MS: u64 = 250;
/// Records that become readable sooner than this are just replicating and not worth a question, in microseconds.
const HELD_US: u64 = 1_000_000;
/// The number of other seeds whose outcomes are offered as answers.
const OTHERS: u64 = 2;

impl Engine {
    /// Generates a question about what happens next, if there is a suitable one.
    pub(in crate::engine) fn guess(&mut self) -> WorkerUpdate {
        HistoryUpdate::Question(question(&self.lab).map(Box::new)).into()
    }
}

fn question(lab: &Lab) -> Option<Question> {
    let view = lab.view();
    let answered = |asked: Option<Question>| answered(lab, asked?);
    answered(orphan(&view))
        .or_else(|| answered(headless(&view)))
        .or_else(|| answered(held_back(&view)))
        .or_else(|| answered(uncommitted_question(lab, &view)))
}

/// Adds the correct answer and alternatives to a question. Returns `None` if nothing happens soon.
fn answered(lab: &Lab, asked: Question) -> Option<Question> {
    let (next, then_us) = ahead(lab.clone(), &asked)?;
    if asked.asks == PredictionKind::Readable && then_us < lab.now().as_micros() + HELD_US {
        return None;
    }
    // Alternatives come from the outcomes with other seeds and from the question's own candidates.
    let with_other_chances = (1..=OTHERS).filter_map(|seed| {
        let mut other = lab.clone();
        other.apply(&LabInput::Reseed { seed });
        ahead(other, &asked).map(|(next, _)| next)
    });
    let mut answers = vec![next];
    for answer in with_other_chances.chain(asked.answers.iter().copied()) {
        if !answers.contains(&answer) {
            answers.push(answer);
        }
    }
    answers.stable_sort_by_key(|answer| (answer.is_none(), *answer));
    let right = answers.iter().position(|answer| *answer == next)? as u32;
    (answers.len() > 1).then_some(Question { answers, right, then_us, ..asked })
}

/// Asks about a partition whose leader is down and has no successor yet.
fn orphan(view: &LabView) -> Option<Question> {
    let is_down = |id: i32| view.brokers.iter().any(|broker| broker.id == id && broker.state != NodeState::Running);
    let (topic, row) = partitions(view).find(|(_, row)| row.leader.is_some_and(is_down))?;
    let in_sync = row.isr.iter().copied().filter(|id| Some(*id) != row.leader).map(|id| Some(id.into()));
    let (old, answers) = (row.leader.map(i64::from), in_sync.chain([None]).collect());
    Some(Question { topic: topic.to_owned(), partition: row.partition, old, answers, ..Question::default() })
}

/// Asks about the next active controller while there is none.
fn headless(view: &LabView) -> Option<Question> {
    let asked = Question { asks: PredictionKind::Controller, ..Question::default() };
    if view.znodes.is_some() || asked.value(view).is_some() {
        return None;
    }
    let running = view.controllers.iter().filter(|card| card.state == NodeState::Running);
    Some(Question { answers: running.map(|card| Some(card.id.into())).chain([None]).collect(), ..asked })
}

/// Asks about a partition with records above the high watermark.
fn held_back(view: &LabView) -> Option<Question> {
    partitions(view).find_map(|(topic, row)| {
        let strip = view.led(topic, row).filter(|strip| strip.high_watermark < strip.log_end_offset)?;
        let (old, answers) = (Some(strip.high_watermark), vec![Some(strip.high_watermark), Some(strip.log_end_offset)]);
        let (topic, partition) = (topic.to_owned(), row.partition);
        Some(Question { asks: PredictionKind::Readable, topic, partition, old, answers, ..Question::default() })
    })
}

/// Asks about a partition whose consumer is ahead of the committed offset and has left or is about to.
fn uncommitted_question(lab: &Lab, view: &LabView) -> Option<Question> {
    let groups = view.groups.iter().flat_map(|group| group.past.iter().map(move |past| (group, past)));
    groups.filter_map(|(group, past)| left_behind(group, past)).find_map(|(hold, reader)| {
        if !is_leaving(lab, view, hold) {
            return None;
        }
        let (topic, partition) = (hold.topic.clone(), hold.partition);
        let (_, row) = partitions(view).find(|(name, row)| *name == topic && row.partition == partition)?;
        let begins = view.led(&topic, row)?.log_start_offset;
        let answers = vec![Some(begins), reader.committed.or(Some(begins)), Some(reader.read_to)];
        let reader = Some(reader);
        Some(Question { asks: PredictionKind::Again, topic, partition, answers, reader, ..Question::default() })
    })
}

/// The group's last consumer of a partition, if its position is ahead of the committed offset.
fn left_behind<'v>(group: &'v GroupRow, past: &OffsetHistory) -> Option<(&'v AssignmentSpanRow, LastReader)> {
    let is_it = |hold: &&AssignmentSpanRow| hold.topic == past.topic && hold.partition == past.partition;
    let hold = group.holds.iter().rev().filter(is_it).find(|hold| hold.began.is_some())?;
    let read_to = past.points.iter().rev().find_map(|(_, offsets)| offsets.position)?;
    let committed = group.committed.iter().find(|(topic, n, _)| *topic == past.topic && *n == past.partition);
    let committed = committed.map(|(.., offset)| *offset);
    let reader = LastReader { group: group.id.clone(), since_us: hold.from_us, read_to, committed };
    (committed.or(hold.began) < Some(read_to)).then_some((hold, reader))
}

/// Whether a member has lost its partition or is about to: it is stopped, or would exceed `max.poll.interval.ms`.
fn is_leaving(lab: &Lab, view: &LabView, hold: &AssignmentSpanRow) -> bool {
    let stands = |pid| lab.world().process_info(pid).is_none_or(|info| info.state == ProcessState::Stopped);
    let card = view.clients.iter().find(|card| card.pid == hold.pid);
    let works_until = card
        .and_then(|card| card.member.as_ref())
        .and_then(|member| Some(member.polled_us? + member.max_poll_interval_ms * 1_000));
    let is_late = works_until.is_some_and(|until| until < view.now_us + AHEAD_MS * 1_000);
    hold.to_us.is_some() || stands(Pid(hold.pid)) || is_late
}

fn partitions(view: &LabView) -> impl Iterator<Item = (&str, &PartitionRow)> {
    let topics = view.topics.iter().filter(|topic| !topic.internal);
    topics.flat_map(|topic| topic.partitions.iter().map(|row| (topic.name.as_str(), row)))
}

/// Runs ahead without input until the value in question changes. Returns the new value and its time, or `None` if it
/// does not change within the limit.
fn ahead(mut lab: Lab, asked: &Question) -> Option<(Option<i64>, u64)> {
    lab.stop_tracking_disks();
    let until = lab.now().plus_millis(AHEAD_MS);
    while lab.now() < until {
        lab.run_for_ms(STEP_MS);
        drop((lab.take_chunks(), lab.take_events()));
        let view = lab.view();
        let now = asked.value(&view);
        if now != asked.old {
            return Some((now, view.now_us));
        }
    }
    None
}
