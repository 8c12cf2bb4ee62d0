//! Figures over time, from shortly before the script's first comment to the end of the run.

use super::{Figure, FigureCell, FigureInput, FigureRow, Tone, count, seconds};
use crate::messages::msg;
use ottla_collections::OrderedSet;
use ottla_world::Time;

/// The axis shows an eighth as much time before the script's first comment as after it.
const LEAD_DIVISOR: u64 = 8;
/// A phone has room for this many labels on the axis.
const MAX_TICKS: u32 = 6;
/// The shortest wait for an acknowledgement that is drawn.
const SHORTEST_WAIT_MS: u32 = 500;

/// The time axis of a figure.
#[derive(Clone, Copy)]
struct Axis {
    start: Time,
    /// The first comment, from which the labels count.
    origin: Time,
    length_ms: u32,
}

impl Axis {
    fn new(input: FigureInput<'_>) -> Option<Axis> {
        let (origin, now) = (input.marks.first()?.0, input.facts.lab.now());
        let start = Time::from_millis(origin.as_millis().saturating_sub(now.millis_since(origin) / LEAD_DIVISOR));
        Some(Axis { start, origin, length_ms: now.millis_since(start) as u32 })
    }

    fn position(self, at: Time) -> u32 {
        at.max(self.start).millis_since(self.start) as u32
    }

    fn figure(self, input: FigureInput<'_>, caption: String, rows: Vec<FigureRow>) -> Figure {
        let step_s =
            [2, 5, 10, 30].into_iter().find(|step_s| self.length_ms <= step_s * 1000 * MAX_TICKS).unwrap_or(60);
        let tick = |seconds: u32| (self.position(self.origin) + seconds * 1000, msg!(experiment_seconds, seconds));
        Figure {
            is_timeline: true,
            length: self.length_ms,
            ticks: (0..)
                .step_by(step_s as usize)
                .map(tick)
                .take_while(|(at, _)| *at < self.length_ms / 20 * 19)
                .collect(),
            marks: input.marks.iter().map(|(at, text)| (self.position(*at), text.clone())).collect(),
            caption,
            rows,
            totals: Vec::new(),
        }
    }
}

/// The lengths of the cells of one tone, in milliseconds.
fn durations(rows: &[FigureRow], tone: Tone) -> impl Iterator<Item = i64> {
    let cells = rows.iter().flat_map(|row| &row.cells).filter(move |cell| cell.tone == tone);
    cells.map(|cell| i64::from(cell.to - cell.from))
}

/// When each replica of the first partition was in the ISR, and when its producer waited.
pub(super) fn isr(input: FigureInput<'_>) -> Option<Figure> {
    let (axis, partition) = (Axis::new(input)?, input.facts.topic(input.name)?.partitions.first()?);
    let replica = |broker: &i32| {
        let steps = input.facts.activity.partition_steps().iter();
        let steps = steps.filter(|step| step.topic == input.name && step.partition == 0);
        let mut changes = Vec::from_iter(steps.map(|step| (axis.position(step.at), step.after.isr.contains(broker))));
        changes.dedup_by_key(|(_, is_in_sync)| *is_in_sync);
        changes.push((axis.length_ms, false));
        let cells = changes.windows(2).filter(|pair| pair[0].0 < pair[1].0).map(|pair| match pair[0] {
            (from, true) => FigureCell::span(from, pair[1].0, Tone::Solid, msg!(experiment_in_isr)),
            (from, false) => FigureCell::span(from, pair[1].0, Tone::Absent, msg!(experiment_out_of_isr)),
        });
        let role = if partition.leader == Some(*broker) { "leader" } else { "follower" };
        FigureRow { note: msg!(experiment_role, role), ..FigureRow::new(msg!(experiment_broker, broker), cells) }
    };
    let mut waits: Vec<FigureCell> = Vec::new();
    for record in input.acknowledged() {
        let waited_ms = (input.wall_ms(record.at) - record.timestamp_ms).max(0) as u32;
        let (to, last) = (axis.position(record.at), waits.last().map_or(0, |wait| wait.to));
        if waited_ms >= SHORTEST_WAIT_MS && to.saturating_sub(waited_ms) >= last {
            let text = msg!(experiment_waits, seconds = seconds(waited_ms.into()));
            waits.push(FigureCell::span(to.saturating_sub(waited_ms), to, Tone::Harm, text));
        }
    }
    let acknowledged = fill_gaps(&waits, axis, Tone::Success, msg!(experiment_acknowledged));
    let producer = FigureRow::new(input.actor(0), waits.into_iter().chain(acknowledged));
    let rows: Vec<FigureRow> = [producer].into_iter().chain(partition.replicas.iter().map(replica)).collect();
    let totals = vec![
        ("wait_s", Some(seconds(durations(&rows, Tone::Harm).max().unwrap_or(0)))),
        ("removals", count(durations(&rows, Tone::Absent))),
        ("out_of_sync_s", Some(seconds(durations(&rows, Tone::Absent).sum()))),
    ];
    Some(Figure { totals, ..axis.figure(input, String::new(), rows) })
}

/// Creates cells for the parts of the axis that the sorted `cells` do not cover.
fn fill_gaps(cells: &[FigureCell], axis: Axis, tone: Tone, text: &str) -> Vec<FigureCell> {
    let starts = [0].into_iter().chain(cells.iter().map(|cell| cell.to));
    let ends = cells.iter().map(|cell| cell.from).chain([axis.length_ms]);
    starts.zip(ends).filter(|(from, to)| from < to).map(|(from, to)| FigureCell::span(from, to, tone, text)).collect()
}

/// Which member of a group owned each partition, and when none did.
pub(super) fn assignments(input: FigureInput<'_>) -> Option<Figure> {
    let (axis, members) = (Axis::new(input)?, input.facts.activity.members());
    let spans = || members.assignment_spans().iter().filter(|span| span.group == input.name);
    let pids: OrderedSet<_> = spans().map(|span| span.pid).collect();
    let partitions: OrderedSet<_> = spans().map(|span| (&span.topic, span.partition)).collect();
    let row = |(topic, partition): &(&String, i32)| {
        let partition_spans = spans().filter(|span| (&span.topic, span.partition) == (*topic, *partition));
        let bars = partition_spans.map(|span| {
            let actor = input.actor(pids.iter().take_while(|pid| **pid != span.pid).count());
            let to = span.to.map_or(axis.length_ms, |to| axis.position(to));
            FigureCell {
                actor: Some(actor.clone()),
                ..FigureCell::span(axis.position(span.from), to, Tone::Solid, actor)
            }
        });
        let bars: Vec<FigureCell> = bars.filter(|bar| bar.from < bar.to).collect();
        let gaps = fill_gaps(&bars, axis, Tone::Harm, msg!(experiment_unassigned));
        FigureRow::new(msg!(experiment_partition, partition), bars.into_iter().chain(gaps))
    };
    let rows: Vec<FigureRow> = partitions.iter().map(row).collect();
    let generations =
        members.generations().iter().filter(|generation| generation.group == input.name && generation.at > axis.origin);
    let ended = spans().filter(|span| span.to.is_some_and(|to| to > axis.origin));
    let revoked: OrderedSet<_> = ended.map(|span| (&span.topic, span.partition)).collect();
    let totals = vec![
        ("revoked", count(revoked.iter())),
        ("longest_gap_s", Some(seconds(durations(&rows, Tone::Harm).max().unwrap_or(0)))),
        ("total_gap_s", Some(seconds(durations(&rows, Tone::Harm).sum()))),
        ("rebalances", count(generations)),
    ];
    Some(Figure { totals, ..axis.figure(input, msg!(experiment_assignments).to_owned(), rows) })
}
