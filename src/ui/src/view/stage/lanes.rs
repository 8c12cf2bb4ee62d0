//! Draws a topic with one lane per partition, showing the leader's log.
//!
//! A lane shows as many of its newest records as fit with their full labels, and counts the rest.

use super::{
    SceneContext,
    kit::{Look, cell, flag, inspect, large_size, partition_name, token},
    program::{consumers, producers},
    replicas::{has_lost_record, replicas},
};
use crate::model::order::{distinct, in_order};
use crate::{
    messages::msg,
    model::{
        marks::is_reader,
        share_record::ShareRecordStatus,
        stage::{boundary, is_alone, short, visible, width},
    },
    state::Inspected,
    text::stage as words,
};
use ottla_prose::Mark;
use ottla_view::{PartitionRow, RecordCell, ReplicaStrip, TopicRow, TransactionOutcome};
use yew::prelude::*;

/// The width of a lane's name, the log end marker and the paddings, in CSS pixels.
const BESIDE: f64 = 340.0;
const BESIDE_NARROW: f64 = 125.0;
/// The width of the count of records that do not fit, in CSS pixels.
const EARLIER: f64 = 65.0;
/// The width of a character in CSS pixels: normally, and when there is only one lane.
const LETTER: f64 = 7.9;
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
fn fit(s: &SceneContext<'_>, name: &str, columns: &mut Vec<Column>, has_earlier: bool) -> bool {
    let room = s.width - if s.is_narrow { BESIDE_NARROW } else { BESIDE };
    let shown = |is_stacked: bool, room: f64| {
        let wanted = |column: &Column| (column.widths[usize::from(is_stacked)], s.mentions(name, column.offset));
        visible(&columns.iter().map(wanted).collect::<Vec<_>>(), room)
    };
    let all_fit = |is_stacked: bool| !has_earlier && !shown(is_stacked, room).contains(&false);
    let is_stacked = !all_fit(false);
    if !all_fit(is_stacked) {
        let mut shown = shown(true, room - EARLIER).into_iter();
        columns.retain(|_| shown.next() == Some(true));
    }
    is_stacked
}

/// A partition as a lane.
pub fn lane(s: &SceneContext<'_>, topic: &str, row: &PartitionRow, is_large: bool) -> Html {
    let name = format!("{topic}-{}", row.partition);
    let none = ReplicaStrip::default();
    let strip = s.leader(topic, row).unwrap_or(&none);
    let mut columns = columns(s, topic, row, strip, is_large && !s.is_narrow);
    let (known, end) = (columns.len(), strip.log_end_offset);
    let offsets = u64::try_from(end - strip.log_start_offset).unwrap_or(0);
    let unknown = if known == 0 { offsets } else { strip.earlier_records };
    let is_stacked = fit(s, &name, &mut columns, unknown > 0);
    let earlier = unknown + (known - columns.len()) as u64;
    let is_folded = |at: i64| at < end && columns.iter().all(|column| column.offset != at);
    let stop = boundary(strip).filter(|_| !s.hides("mark:boundary"));
    let stop_at = |is_here: &dyn Fn(i64) -> bool| {
        stop.filter(|(at, _)| is_here(*at)).map(|(at, is_last_stable)| words::boundary(at, is_last_stable))
    };
    let stop_class = stop.map(|(_, is_last_stable)| if is_last_stable { "at-stop is-stable" } else { "at-stop" });
    let early_stop = stop_at(&is_folded);
    let column = |Column { offset, content, .. }: &Column| {
        let stops = stop_at(&|at| at == *offset);
        html! {
            <li key={offset.to_string()} class={classes!("column", stops.as_ref().and(stop_class))} data-stop={stops.clone()} data-place={stops.as_ref().map(|_| "mark:boundary")}>
                { content.clone() }<span class="place"><small>{ offset }</small>{ standing(s, topic, row.partition, |at| at == *offset) }</span>
            </li>
        }
    };
    let lost = s.lost_count(topic, row.partition);
    html! {
        <section key={name.clone()} class="lane" data-lane={name.clone()} data-place={format!("lane:{name}")}>
            <button type="button" class="lane-name" onclick={inspect(s, Inspected::Lane(name.clone()))}>
                <span class="lane-title">
                    <strong>{ partition_name(row.partition) }</strong>
                    if row.isr.len() < row.replicas.len() { <span class="waits aside">{ words::isr(&row.isr) }</span> }
                    if lost > 0 { <b class="bad" data-place="mark:lost">{ msg!(diagram_lost, count = lost) }</b> }
                </span>
                { whereabouts(s, row) }
            </button>
            <ol class={classes!("log", is_stacked.then_some("is-stacked"))}>
                if earlier > 0 {
                    <li class={classes!("earlier", early_stop.as_ref().and(stop_class))} data-stop={early_stop.clone()} data-place={early_stop.as_ref().map(|_| "mark:boundary")}><span>{ msg!(diagram_earlier, count = short(earlier)) }</span>{ standing(s, topic, row.partition, is_folded) }</li>
                }
                { for columns.iter().map(column) }
                <li class="column is-next">
                    <span class="slot" data-place={format!("end:{name}")} title={msg!(diagram_log_end_offset, offset = end)}></span>
                    <span class="place"><small>{ end }</small>{ standing(s, topic, row.partition, |at| at >= end) }</span>
                </li>
            </ol>
        </section>
    }
}

fn columns(s: &SceneContext<'_>, topic: &str, row: &PartitionRow, strip: &ReplicaStrip, is_large: bool) -> Vec<Column> {
    let (name, letter) = (format!("{topic}-{}", row.partition), if is_large { LARGE_LETTER } else { LETTER });
    let records = strip.cells.iter().map(|record| {
        let look = look(s, topic, row.partition, strip, record);
        Column {
            offset: record.offset,
            widths: [false, true].map(|is_stacked| width(record, &look.written(), letter, is_stacked)),
            content: cell(s, &name, record, look),
        }
    });
    let marker = |(offset, kept): &(i64, bool)| Column {
        offset: *offset,
        widths: [56.0; 2],
        content: html! { <span class="record is-marker" title={msg!(diagram_marker)}>{ if *kept { msg!(diagram_marker_commit) } else { msg!(diagram_marker_abort) } }</span> },
    };
    in_order(records.chain(strip.markers.iter().map(marker)), |a, b| a.offset > b.offset)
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
    match record.fate {
        Some(TransactionOutcome::Open) => return with("is-early", msg!(diagram_record_open), "mark:open"),
        Some(TransactionOutcome::Aborted) => return with("is-wrong", msg!(diagram_record_aborted), "mark:aborted"),
        _ => {}
    }
    if record.offset >= strip.high_watermark {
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
    let here = s.clients().filter(|client| is_reader(client)).filter(|client| {
        client.positions.iter().any(|row| row.topic == topic && row.partition == partition && stands(row.position))
    });
    let groups = s.groups().filter(|group| {
        !is_alone(Some(&group.id))
            && group.committed.iter().any(|(name, number, at)| name == topic && *number == partition && is_here(*at))
    });
    // If there are several groups, label each flag with its group's name.
    let has_several =
        s.groups().filter(|group| !is_alone(Some(&group.id)) && !group.committed.is_empty()).nth(1).is_some();
    let bookmark = |id: &str| {
        let name = has_several.then(|| crate::model::stage::key(id));
        html! { <span class="flag is-bookmark" data-place="mark:bookmark" title={msg!(diagram_committed_offset_of, group = id)}>{ "\u{21bb}" }{ name }</span> }
    };
    html! {
        <>
            if s.marks(Mark::Bookmarks) { { for groups.map(|group| bookmark(&group.id)) } }
            { for here.map(|client| flag(s, client)) }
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

/// The titled box around a topic's partitions.
pub fn board(_: &SceneContext<'_>, topic: &TopicRow, class: &'static str, body: Html) -> Html {
    html! {
        <section class={classes!("topic", class)} data-place={format!("topic:{}", topic.name)} aria-label={msg!(diagram_topic, topic = topic.name)}>
            <h3>{ topic_title(topic) }</h3>
            { body }
        </section>
    }
}

/// The default scene, with one lane per partition.
pub fn draw(s: &SceneContext<'_>) -> Html {
    let topics = s.topics();
    if topics.is_empty() {
        return html! { <div class="empty"><strong>{ s.why_no_topics() }</strong><p>{ msg!(diagram_no_topics_about) }</p></div> };
    }
    let lanes: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    let (is_large, beside) = (lanes == 1, topics.len() > 1 && topics.iter().all(|topic| topic.partitions.len() < 3));
    let half = if beside { s.beside(topics.len()) } else { *s };
    let lanes = |topic: &TopicRow| topic.partitions.iter().map(|row| partition(&half, topic, row, is_large)).collect();
    html! {
        <div class={classes!("parts", is_large.then_some("is-large"), beside.then_some("side-by-side"))}>
            { for topics.into_iter().map(|topic| part(s, topic, "show-lanes", lanes(topic))) }
        </div>
    }
}
