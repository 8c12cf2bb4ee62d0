//! Draws a topic with one lane per partition, showing the leader's log.
//!
//! A lane shows as many of its newest records as fit with their full labels, and counts the rest.

use super::{
    SceneContext,
    kit::{Look, cell, flag, inspect, large_size, partition_name, token, width},
    latest, outside,
    program::{consumers, producers},
    replicas::{has_lost_record, replicas},
    sequence,
};
use crate::model::order::{distinct, in_order};
use crate::{
    messages::msg,
    model::{
        marks::is_reader,
        share_record::ShareRecordStatus,
        stage::{boundary, is_alone, short, visible},
    },
    state::Inspected,
    text::{self, events::duration, stage as words},
};
use ottla_prose::{Coloring, Mark, Term};
use ottla_view::{PartitionRow, RecordCell, ReplicaStrip, TopicRow, TransactionOutcome};
use yew::prelude::*;

/// The width of a lane's name, the log end marker and the paddings, in CSS pixels.
const BESIDE: f64 = 340.0;
const BESIDE_NARROW: f64 = 125.0;
/// The part of those widths that the name takes, and the name's width without the brokers.
const NAME: [f64; 2] = [200.0, 48.0];
const SHORT_NAME: f64 = 96.0;
/// The width of the count of records that do not fit, in CSS pixels, if it has one or two digits.
const EARLIER: f64 = 65.0;
/// The width of the outline of deleted records, and the same on a narrow screen, in CSS pixels.
const DELETED: [f64; 2] = [110.0, 70.0];
/// By how much the label of the log end offset is wider than its marker on a narrow screen, in CSS pixels.
const END_LABEL: f64 = 30.0;
/// The width of a character, in CSS pixels.
pub const LETTER: f64 = 7.9;
/// The same when there is only one lane.
const LARGE_LETTER: f64 = 9.7;

/// The brokers that hold a partition. The leader is filled, followers are outlined, and out-of-sync replicas are
/// dashed.
pub fn whereabouts(s: &SceneContext<'_>, row: &PartitionRow) -> Html {
    let copies = distinct(row.replicas.iter().copied().filter(|id| Some(*id) != row.leader));
    let (count, all_follow) = (copies.len(), row.leader.is_some() && !copies.iter().any(|id| s.is_down(*id)));
    let role = if all_follow { msg!(diagram_followers_of, count) } else { msg!(diagram_replicas_of, count) };
    html! {
        <span class="who">
            if let Some(leader) = row.leader {
                <span class="aside">{ msg!(diagram_leader_of) }</span>{ token(s, leader, "is-leader") }
            } else {
                <strong class="bad" data-place="mark:missing">{ msg!(diagram_no_leader) }</strong>
            }
            if !copies.is_empty() {
                <span class="aside">{ role }</span>
                { for copies.iter().map(|id| token(s, *id, if row.isr.contains(id) { "" } else { "is-behind" })) }
            }
        </span>
    }
}

/// One offset in a lane, with its record or transaction marker.
struct Column {
    offset: i64,
    /// Its width with the key beside the value, and with the key above it.
    widths: [f64; 2],
    /// Whether the step mentions it, so that it is drawn even if newer records need its room.
    is_pinned: bool,
    content: Html,
}

/// A partition as its leader's log. Outside lessons it opens into its replicas while one of them has a lost record.
pub fn partition(s: &SceneContext<'_>, topic: &TopicRow, row: &PartitionRow, is_large: bool) -> Html {
    if s.is_overview && has_lost_record(s, &topic.name, row) {
        replicas(s, topic, row, is_large)
    } else {
        lane(s, &topic.name, row, is_large)
    }
}

/// Removes the columns that do not fit. Returns whether keys are drawn above their values, which is tried first.
fn fit(s: &SceneContext<'_>, columns: &mut Vec<Column>, unknown: u64, has_deleted: bool) -> bool {
    let saved = match (s.labels(Term::Partitions), s.labels(Term::Leaders)) {
        (false, _) => NAME[usize::from(s.is_narrow)],
        (true, false) if !s.is_narrow => NAME[0] - SHORT_NAME,
        _ => 0.0,
    };
    let taken = if s.is_narrow { BESIDE_NARROW } else { BESIDE }
        + if has_deleted { DELETED[usize::from(s.is_narrow)] } else { 0.0 };
    let has_end_label = s.is_narrow && s.is_staged() && s.labels(Term::LogEndOffset);
    let room = s.width + saved - taken - outside::width(s) - if has_end_label { END_LABEL } else { 0.0 };
    let shown = |is_stacked: bool, room: f64| {
        let wanted = |column: &Column| (column.widths[usize::from(is_stacked)], column.is_pinned);
        visible(&columns.iter().map(wanted).collect::<Vec<_>>(), room)
    };
    let all_fit = |is_stacked: bool| unknown == 0 && !shown(is_stacked, room).contains(&false);
    let is_stacked = !all_fit(false) || (s.is_staged() && s.drawing.color == Coloring::Producer);
    if !all_fit(is_stacked) {
        let extra_digits = short(unknown + columns.len() as u64).len().saturating_sub(2) as f64;
        let mut shown = shown(true, room - EARLIER - extra_digits * LETTER).into_iter();
        columns.retain(|_| shown.next() == Some(true));
    }
    is_stacked
}

/// A partition as a lane.
pub fn lane(s: &SceneContext<'_>, topic: &str, row: &PartitionRow, is_large: bool) -> Html {
    let name = format!("{topic}-{}", row.partition);
    let none = ReplicaStrip::default();
    let strip = s.leader(topic, row).unwrap_or(&none);
    let mut columns = columns(s, topic, row, strip, is_large && !s.is_narrow && !s.is_staged());
    let (known, end) = (columns.len(), strip.log_end_offset);
    let offsets = u64::try_from(end - strip.log_start_offset).unwrap_or(0);
    let unknown = if known == 0 { offsets } else { strip.earlier_records };
    let has_deleted = s.is_staged() && strip.log_start_offset > 0;
    let is_stacked = fit(s, &mut columns, unknown, has_deleted);
    let earlier = unknown + (known - columns.len()) as u64;
    // Records between pinned columns are left out too.
    let has_gap = columns.windows(2).any(|pair| pair[1].offset > pair[0].offset + 1);
    let folded = if has_gap {
        msg!(diagram_not_shown, count = short(earlier))
    } else {
        msg!(diagram_earlier, count = short(earlier))
    };
    let is_folded = |at: i64| at < end && columns.iter().all(|column| column.offset != at);
    let stop = boundary(strip).filter(|_| !s.hides("mark:boundary") && s.labels(Term::HighWatermark));
    let stop_at = |is_here: &dyn Fn(i64) -> bool| {
        stop.filter(|(at, _)| is_here(*at)).map(|(at, is_last_stable)| words::boundary(at, is_last_stable))
    };
    let stop_class = stop.map(|(_, is_last_stable)| if is_last_stable { "at-stop is-stable" } else { "at-stop" });
    let early_stop = stop_at(&is_folded);
    let first = columns.first().map(|column| column.offset);
    let column = |Column { offset, content, .. }: &Column| {
        let stops = stop_at(&|at| at == *offset);
        html! {
            <li key={offset.to_string()} class={classes!("column", stops.as_ref().and(stop_class))} data-stop={stops.clone()} data-place={stops.as_ref().map(|_| "mark:boundary")}>
                { content.clone() }<span class="place">{ offset_label(s, *offset, Some(*offset) == first) }{ standing(s, topic, row.partition, |at| at == *offset) }</span>
            </li>
        }
    };
    html! {
        <section key={name.clone()} class={classes!("lane", (!s.labels(Term::Leaders)).then_some("is-plain"))} data-lane={name.clone()} data-place={format!("lane:{name}")}>
            if s.labels(Term::Partitions) { { lane_name(s, topic, row) } }
            <ol class={classes!("log", is_stacked.then_some("is-stacked"))}>
                if has_deleted { { deleted(s, strip.log_start_offset) } }
                if earlier > 0 {
                    <li class={classes!("earlier", early_stop.as_ref().and(stop_class))} data-stop={early_stop.clone()} data-place={early_stop.as_ref().map(|_| "mark:boundary")}><span>{ folded }</span>{ standing(s, topic, row.partition, is_folded) }</li>
                }
                { for columns.iter().map(column) }
                if s.is_live() && row.leader.is_none() {
                    <li class="muted">{ msg!(live_offline) }</li>
                } else {
                    <li class="column is-next">
                        <span class="slot" data-place={format!("end:{name}")} title={msg!(diagram_log_end_offset, offset = end)}>
                            if s.outlines(&format!("end:{name}")) { <span class="goal-badge">{ msg!(actor_goal) }</span> }
                        </span>
                        <span class="place">{ end_label(s, end) }{ standing(s, topic, row.partition, |at| at >= end) }</span>
                    </li>
                }
            </ol>
            { outside::offsets(s, topic, row.partition, s.leader(topic, row)) }{ leader_clock(s, row) }
        </section>
    }
}

/// The outline of the records before the log start offset.
fn deleted(s: &SceneContext<'_>, start: i64) -> Html {
    let offsets = match s.is_narrow && start > 1 {
        true => msg!(diagram_offset_range, first = 0, last = start - 1),
        false => msg!(diagram_deleted_offsets, count = start, last = start - 1),
    };
    html! {
        <li class="column is-deleted">
            <span class="record is-wrong">{ msg!(diagram_deleted) }</span>
            <span class="place">if s.labels(Term::Offsets) { <small>{ offsets }</small> }</span>
        </li>
    }
}

/// A note that the leader's clock is wrong, if the step shows timestamps.
fn leader_clock(s: &SceneContext<'_>, row: &PartitionRow) -> Option<Html> {
    let leader = s.broker(row.leader?).filter(|_| s.is_staged() && s.marks(Mark::Times))?;
    let (ms, host) = (leader.faults.clock_skew_ms, text::node_name(leader.id));
    let skew = duration(ms.unsigned_abs());
    let note = match ms {
        0 => return None,
        1.. => msg!(diagram_leader_clock_ahead, host, skew),
        _ => msg!(diagram_leader_clock_behind, host, skew),
    };
    Some(html! { <p class="leader-clock" data-place={format!("broker:{}", leader.id)}>{ note }</p> })
}

/// A partition's name, which opens its details.
pub fn lane_name(s: &SceneContext<'_>, topic: &str, row: &PartitionRow) -> Html {
    let lost = s.lost_count(topic, row.partition);
    html! {
        <button type="button" class="lane-name" onclick={inspect(s, Inspected::Lane(format!("{topic}-{}", row.partition)))}>
            <span class="lane-title">
                <strong>{ partition_name(row.partition) }</strong>
                if row.isr.len() < row.replicas.len() && s.labels(Term::Isr) { <span class="waits aside">{ words::isr(&row.isr) }</span> }
                if lost > 0 { <b class="bad" data-place="mark:lost">{ msg!(diagram_lost, count = lost) }</b> }
            </span>
            if s.labels(Term::Leaders) { { whereabouts(s, row) } }
        </button>
    }
}

/// The offset below a record. Where the legend is not needed for anything else, the first one says what the numbers are.
pub fn offset_label(s: &SceneContext<'_>, offset: i64, is_first: bool) -> Html {
    html! {
        if s.labels(Term::Offsets) {
            <small>if is_first && s.is_staged() { <span class="aside">{ msg!(diagram_offset_prefix) }{ " " }</span> }{ offset }</small>
        }
    }
}

fn end_label(s: &SceneContext<'_>, offset: i64) -> Html {
    html! {
        if !s.is_staged() {
            <small>{ offset }</small>
        } else if s.labels(Term::LogEndOffset) {
            <small>{ msg!(diagram_end_label, offset) }</small>
        } else if (s.marks(Mark::Bookmarks) || s.labels(Term::Positions)) && s.labels(Term::Offsets) {
            <small>{ offset }</small>
        }
    }
}

fn columns(s: &SceneContext<'_>, topic: &str, row: &PartitionRow, strip: &ReplicaStrip, is_large: bool) -> Vec<Column> {
    let (name, letter) = (format!("{topic}-{}", row.partition), if is_large { LARGE_LETTER } else { LETTER });
    // The newest records are drawn anyway, but aborted ones can be older than those.
    let aborted = strip.cells.iter().rfind(|record| record.fate == Some(TransactionOutcome::Aborted));
    let aborted = aborted.filter(|_| s.mentioned.iter().any(|place| place.as_str() == "mark:aborted"));
    let records = strip.cells.iter().map(|record| {
        let look = look(s, topic, row.partition, strip, record);
        Column {
            offset: record.offset,
            widths: [false, true].map(|is_stacked| width(s, record, &look.written(), letter, is_stacked)),
            is_pinned: s.mentions(&name, record.offset) || aborted.is_some_and(|last| last.offset == record.offset),
            content: cell(s, &name, record, outside::mark(s, (topic, row.partition), record.offset, look)),
        }
    });
    let marker = |(offset, kept): &(i64, bool)| Column {
        offset: *offset,
        widths: [56.0; 2],
        is_pinned: s.mentions(&name, *offset),
        content: html! { <span class="record is-marker" title={msg!(diagram_marker)}>{ if *kept { msg!(diagram_marker_commit) } else { msg!(diagram_marker_abort) } }</span> },
    };
    in_order(records.chain(strip.markers.iter().filter(|_| s.labels(Term::Markers)).map(marker)), |a, b| {
        a.offset > b.offset
    })
}

/// How a record in the leader's log is drawn.
fn look(s: &SceneContext<'_>, topic: &str, partition: i32, strip: &ReplicaStrip, record: &RecordCell) -> Look {
    let with = |class: &'static str, word: &str, places: &str| Look {
        class: classes!(class),
        word: word.to_owned(),
        places: places.to_owned(),
        by: None,
    };
    if let Some(look) = shared(s, topic, partition, record.offset) {
        return look;
    }
    match record.fate.filter(|fate| s.labels(Term::Markers) || *fate == TransactionOutcome::Aborted) {
        Some(TransactionOutcome::Open) => return with("is-early", msg!(diagram_record_open), "mark:open"),
        Some(TransactionOutcome::Aborted) => return with("is-wrong", msg!(diagram_record_aborted), "mark:aborted"),
        _ => {}
    }
    if record.offset >= strip.high_watermark && s.labels(Term::HighWatermark) {
        return with("is-early", "", "mark:early");
    }
    let word = if s.marks(Mark::Times) { words::time(record.timestamp_ms) } else { large_size(record) };
    let is_acknowledged = s.marks(Mark::Confirmed) && record.confirmed;
    with(if is_acknowledged { "is-told" } else { "" }, &word, if is_acknowledged { "mark:confirmed" } else { "" })
}

/// How a record is drawn for a share group: its delivery state and its last recipient.
fn shared(s: &SceneContext<'_>, topic: &str, partition: i32, offset: i64) -> Option<Look> {
    let mut all = s.groups().flat_map(|group| &group.shared);
    let (job, by) =
        ShareRecordStatus::at_offset(all.find(|row| row.topic == topic && row.partition == partition)?, offset)?;
    let class = match job {
        ShareRecordStatus::InWork => "is-early",
        ShareRecordStatus::Rejected | ShareRecordStatus::GivenUp => "is-wrong",
        _ => "",
    };
    Some(Look { class: classes!(class), by, word: words::job(job), places: String::new() })
}

/// The flags for the consumer positions and committed offsets that `is_here` accepts.
pub fn standing(s: &SceneContext<'_>, topic: &str, partition: i32, is_here: impl Fn(i64) -> bool) -> Html {
    let stands = |at: Option<i64>| at.is_some_and(&is_here);
    let here = s.clients().filter(|client| is_reader(client) && s.draws(client.pid)).filter(|client| {
        client.positions.iter().any(|row| row.topic == topic && row.partition == partition && stands(row.position))
    });
    let commits = s.groups().filter(|group| !is_alone(Some(&group.id))).filter_map(|group| {
        let mut committed = group.committed.iter();
        let commit = committed.find(|(name, number, at)| name == topic && *number == partition && is_here(*at))?;
        Some((group.id.as_str(), commit.2))
    });
    // If there are several groups, label each flag with its group's name.
    let has_several =
        s.groups().filter(|group| !is_alone(Some(&group.id)) && !group.committed.is_empty()).nth(1).is_some();
    let bookmark = |(id, offset): (&str, i64)| {
        let name = has_several.then(|| crate::model::stage::key(id));
        html! { <span class="flag is-bookmark" data-place="mark:bookmark" title={msg!(diagram_committed_offset_of, group = id)}>{ "\u{21bb}" }if s.is_staged() { <span class="aside">{ msg!(diagram_committed_flag, offset) }</span> }{ name }</span> }
    };
    html! {
        <>
            if s.marks(Mark::Bookmarks) { { for commits.map(bookmark) } }
            if s.labels(Term::Positions) || s.labels(Term::Groups) { { for here.map(|client| flag(s, client)) } }
        </>
    }
}

/// A topic with its producers above and its consumers below.
pub fn part(s: &SceneContext<'_>, topic: &TopicRow, class: &'static str, body: Html) -> Html {
    html! {
        <div class="part" key={topic.name.clone()}>
            { producers(s, &topic.name, |_| true) }
            { board(s, topic, class, body) }
            { consumers(s, &topic.name) }
        </div>
    }
}

/// A topic's name, partition count and replication factor.
pub fn topic_title(topic: &TopicRow) -> Html {
    // During a reassignment a partition has more replicas than the topic's replication factor.
    let factor = topic.partitions.iter().map(|row| row.replicas.len()).min().unwrap_or(0);
    html! { <>{ &topic.name }<small>{ msg!(diagram_topic_about, count = topic.partitions.len(), factor) }</small></> }
}

/// A topic's name and its number of records.
fn plain_title(s: &SceneContext<'_>, topic: &TopicRow) -> Html {
    let logs = topic.partitions.iter().filter_map(|row| s.leader(&topic.name, row));
    let count: u64 = logs.map(|log| log.earlier_records + log.cells.len() as u64).sum();
    let has_count = s.scene.show != ottla_prose::Show::Copies;
    html! { <>{ &topic.name }<small>if has_count { { msg!(diagram_topic_records, count, shown = short(count)) } } else { { msg!(diagram_topic_word) } }</small></> }
}

/// The dashed outline of a topic that is the step's goal and does not exist yet.
pub fn goal_topic(s: &SceneContext<'_>) -> Option<Html> {
    let name = s.drawing.outline.as_ref()?.as_str().strip_prefix("topic:")?;
    s.picture.topics.iter().all(|topic| topic.name != name).then(|| html! {
        <div key={name} class="topic is-goal" data-place={format!("topic:{name}")}>
            <h3><span class="goal-badge">{ msg!(actor_goal) }</span>{ name }<small>{ msg!(brokers_not_created) }</small></h3>
        </div>
    })
}

/// The titled box around a topic's partitions.
pub fn board(s: &SceneContext<'_>, topic: &TopicRow, class: &'static str, body: Html) -> Html {
    html! {
        <section class={classes!("topic", class)} data-place={format!("topic:{}", topic.name)} aria-label={msg!(diagram_topic, topic = topic.name)}>
            <h3>if s.is_staged() { { plain_title(s, topic) } } else { { topic_title(topic) } }</h3>
            if class == "show-lanes" { { outside::headings(s) } }
            { body }{ latest::row(s, topic) }
        </section>
    }
}

/// The default scene, with one lane per partition.
pub fn draw(s: &SceneContext<'_>) -> Html {
    let topics = s.topics();
    let goal = goal_topic(s);
    // A lesson on an empty machine says itself how to start a server.
    if s.picture.brokers.is_empty() && !s.picture.version.is_empty() && !s.is_staged() && goal.is_none() {
        return html! { <div class="empty"><strong>{ msg!(diagram_no_brokers) }</strong><p>{ msg!(diagram_no_brokers_about) }</p></div> };
    }
    if topics.is_empty() && goal.is_none() {
        return html! { <div class="empty"><strong>{ s.why_no_topics() }</strong><p>{ msg!(diagram_no_topics_about) }</p></div> };
    }
    let lanes: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    // A step that compares two topics needs both in view.
    let most = if s.is_staged() && topics.len() == 2 { 3 } else { 2 };
    let is_large = lanes == 1 && !s.is_staged() && !s.is_live();
    let beside = topics.len() > 1 && topics.iter().all(|topic| topic.partitions.len() <= most);
    let half = if beside { s.beside(topics.len()) } else { *s };
    let lanes = |topic: &TopicRow| {
        sequence::draw(&half, topic)
            .unwrap_or_else(|| topic.partitions.iter().map(|row| partition(&half, topic, row, is_large)).collect())
    };
    html! {
        <div class={classes!("parts", is_large.then_some("is-large"), beside.then_some("side-by-side"))}>
            { for topics.into_iter().map(|topic| part(s, topic, "show-lanes", lanes(topic))) }{ goal }
        </div>
    }
}
