//! Draws a topic with one lane per partition, showing the leader's log.
//!
//! A lane shows as many of its newest records as fit with their full labels, and counts the rest.

use super::{
    SceneContext,
    kit::{RecordStyle, flag, inspect, large_size, node_icon, partition_name, record_tile, record_width},
    latest,
    program::{consumers, producers},
    real_clients,
    replicas::{has_lost_record, replicas},
    sequence,
};
use crate::model::order::{distinct, sorted_by};
use crate::{
    messages::msg,
    model::{
        marks::is_consumer,
        share_record::ShareRecordStatus,
        stage::{abbreviate, is_standalone, read_limit, visible_columns},
    },
    state::Inspected,
    text::{self, events::duration, stage as strings},
    view::kit::verbatim,
};
use ottla_prose::{Coloring, Mark, Term};
use ottla_view::{PartitionRow, RecordCell, ReplicaStrip, TopicRow, TransactionOutcome};
use yew::prelude::*;

/// The width of a lane's name, the log end marker and the paddings, in CSS pixels.
const RESERVED_WIDTH: f64 = 340.0;
const RESERVED_WIDTH_NARROW: f64 = 125.0;
/// The part of the reserved width that a lane's name takes, on a wide and on a narrow screen. `SHORT_NAME_WIDTH`
/// applies if the name has no broker icons.
const NAME_WIDTH: [f64; 2] = [200.0, 48.0];
const SHORT_NAME_WIDTH: f64 = 96.0;
/// The width of the count of records that do not fit, in CSS pixels, if it has one or two digits.
const EARLIER_WIDTH: f64 = 65.0;
/// The width of the outline of deleted records, on a wide and on a narrow screen, in CSS pixels.
const DELETED_WIDTH: [f64; 2] = [110.0, 70.0];
/// By how much the label of the log end offset is wider than its marker on a narrow screen, in CSS pixels.
const END_LABEL_WIDTH: f64 = 30.0;
/// The width of a character, in CSS pixels.
pub const CHAR_WIDTH: f64 = 7.9;
/// The width of a character in the larger font that a diagram with a single lane uses.
const LARGE_CHAR_WIDTH: f64 = 9.7;

/// The brokers that hold a partition. The leader is filled, followers are outlined, and out-of-sync replicas are
/// dashed.
pub fn replica_icons(cx: &SceneContext<'_>, row: &PartitionRow) -> Html {
    let followers = distinct(row.replicas.iter().copied().filter(|id| Some(*id) != row.leader));
    let (count, all_follow) = (followers.len(), row.leader.is_some() && !followers.iter().any(|id| cx.is_down(*id)));
    let role = if all_follow { msg!(diagram_followers_of, count) } else { msg!(diagram_replicas_of, count) };
    html! {
        <span class="who">
            if let Some(leader) = row.leader {
                <span class="aside">{ msg!(diagram_leader_of) }</span>{ node_icon(cx, leader, "is-leader") }
            } else {
                <strong class="bad" data-place="mark:missing">{ msg!(diagram_no_leader) }</strong>
            }
            if !followers.is_empty() {
                <span class="aside">{ role }</span>
                { for followers.iter().map(|id| node_icon(cx, *id, if row.isr.contains(id) { "" } else { "is-behind" })) }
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

/// A partition as its leader's log. Outside lessons it is drawn with one row per replica while one of them has a lost record.
pub fn partition(cx: &SceneContext<'_>, topic: &TopicRow, row: &PartitionRow, is_large: bool) -> Html {
    if cx.is_overview && has_lost_record(cx, &topic.name, row) {
        replicas(cx, topic, row, is_large)
    } else {
        lane(cx, &topic.name, row, is_large)
    }
}

/// Removes the columns that do not fit. Returns whether keys are drawn above their values, which saves width and is
/// tried before any column is removed.
fn fit(cx: &SceneContext<'_>, columns: &mut Vec<Column>, omitted: u64, has_deleted: bool) -> bool {
    let saved = match (cx.shows_term(Term::Partitions), cx.shows_term(Term::Leaders)) {
        (false, _) => NAME_WIDTH[usize::from(cx.is_narrow)],
        (true, false) if !cx.is_narrow => NAME_WIDTH[0] - SHORT_NAME_WIDTH,
        _ => 0.0,
    };
    let taken = if cx.is_narrow { RESERVED_WIDTH_NARROW } else { RESERVED_WIDTH }
        + if has_deleted { DELETED_WIDTH[usize::from(cx.is_narrow)] } else { 0.0 };
    let has_end_label = cx.is_narrow && cx.is_staged() && cx.shows_term(Term::LogEndOffset);
    let room = cx.width + saved - taken - real_clients::width(cx) - if has_end_label { END_LABEL_WIDTH } else { 0.0 };
    let shown = |is_stacked: bool, room: f64| {
        let wanted = |column: &Column| (column.widths[usize::from(is_stacked)], column.is_pinned);
        visible_columns(&columns.iter().map(wanted).collect::<Vec<_>>(), room)
    };
    let all_fit = |is_stacked: bool| omitted == 0 && !shown(is_stacked, room).contains(&false);
    let is_stacked = !all_fit(false) || (cx.is_staged() && cx.staging.color == Coloring::Producer);
    if !all_fit(is_stacked) {
        let extra_digits = abbreviate(omitted + columns.len() as u64).len().saturating_sub(2) as f64;
        let mut shown = shown(true, room - EARLIER_WIDTH - extra_digits * CHAR_WIDTH).into_iter();
        columns.retain(|_| shown.next() == Some(true));
    }
    is_stacked
}

/// A partition as a lane.
pub fn lane(cx: &SceneContext<'_>, topic: &str, row: &PartitionRow, is_large: bool) -> Html {
    let name = format!("{topic}-{}", row.partition);
    let none = ReplicaStrip::default();
    let log = cx.leader(topic, row).unwrap_or(&none);
    let mut columns = columns(cx, topic, row, log, is_large && !cx.is_narrow && !cx.is_staged());
    let (known, end) = (columns.len(), log.log_end_offset);
    let offsets = u64::try_from(end - log.log_start_offset).unwrap_or(0);
    let omitted = if known == 0 { offsets } else { log.earlier_records };
    let has_deleted = cx.is_staged() && log.log_start_offset > 0;
    let is_stacked = fit(cx, &mut columns, omitted, has_deleted);
    let earlier = omitted + (known - columns.len()) as u64;
    // Records between pinned columns are left out too.
    let has_gap = columns.windows(2).any(|pair| pair[1].offset > pair[0].offset + 1);
    let collapsed = if has_gap {
        msg!(diagram_not_shown, count = abbreviate(earlier))
    } else {
        msg!(diagram_earlier, count = abbreviate(earlier))
    };
    let is_collapsed = |at: i64| at < end && columns.iter().all(|column| column.offset != at);
    let limit = read_limit(log).filter(|_| !cx.hides("mark:boundary") && cx.shows_term(Term::HighWatermark));
    let limit_label = |is_here: &dyn Fn(i64) -> bool| {
        limit.filter(|(at, _)| is_here(*at)).map(|(at, is_last_stable)| strings::read_limit(at, is_last_stable))
    };
    let limit_class = limit.map(|(_, is_last_stable)| if is_last_stable { "at-stop is-stable" } else { "at-stop" });
    let collapsed_limit = limit_label(&is_collapsed);
    let first = columns.first().map(|column| column.offset);
    let column = |Column { offset, content, .. }: &Column| {
        let column_limit = limit_label(&|at| at == *offset);
        html! {
            <li key={offset.to_string()} class={classes!("column", column_limit.as_ref().and(limit_class))} data-stop={column_limit.clone()} data-place={column_limit.as_ref().map(|_| "mark:boundary")}>
                { content.clone() }<span class="place">{ offset_label(cx, *offset, Some(*offset) == first) }{ offset_flags(cx, topic, row.partition, |at| at == *offset) }</span>
            </li>
        }
    };
    html! {
        <section key={name.clone()} class={classes!("lane", (!cx.shows_term(Term::Leaders)).then_some("is-plain"))} data-lane={name.clone()} data-place={format!("lane:{name}")}>
            if cx.shows_term(Term::Partitions) { { lane_name(cx, topic, row) } }
            <ol class={classes!("log", is_stacked.then_some("is-stacked"))}>
                if has_deleted { { deleted(cx, log.log_start_offset) } }
                if earlier > 0 {
                    <li class={classes!("earlier", collapsed_limit.as_ref().and(limit_class))} data-stop={collapsed_limit.clone()} data-place={collapsed_limit.as_ref().map(|_| "mark:boundary")}><span>{ collapsed }</span>{ offset_flags(cx, topic, row.partition, is_collapsed) }</li>
                }
                { for columns.iter().map(column) }
                if cx.is_live() && row.leader.is_none() {
                    <li class="muted">{ msg!(live_offline) }</li>
                } else {
                    <li class="column is-next">
                        <span class="slot" data-place={format!("end:{name}")} title={msg!(diagram_log_end_offset, offset = end)}>
                            if cx.is_goal(&format!("end:{name}")) { <span class="goal-badge">{ msg!(actor_goal) }</span> }
                        </span>
                        <span class="place">{ end_label(cx, end) }{ offset_flags(cx, topic, row.partition, |at| at >= end) }</span>
                    </li>
                }
            </ol>
            { real_clients::offsets(cx, topic, row.partition, cx.leader(topic, row)) }{ leader_clock(cx, row) }
        </section>
    }
}

/// The outline of the records before the log start offset.
fn deleted(cx: &SceneContext<'_>, start: i64) -> Html {
    let offsets = match cx.is_narrow && start > 1 {
        true => msg!(diagram_offset_range, first = 0, last = start - 1),
        false => msg!(diagram_deleted_offsets, count = start, last = start - 1),
    };
    html! {
        <li class="column is-deleted">
            <span class="record is-wrong">{ msg!(diagram_deleted) }</span>
            <span class="place">if cx.shows_term(Term::Offsets) { <small>{ offsets }</small> }</span>
        </li>
    }
}

/// A note that the leader's clock is wrong, if the step shows timestamps.
fn leader_clock(cx: &SceneContext<'_>, row: &PartitionRow) -> Option<Html> {
    let leader = cx.broker(row.leader?).filter(|_| cx.is_staged() && cx.shows_mark(Mark::Times))?;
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
pub fn lane_name(cx: &SceneContext<'_>, topic: &str, row: &PartitionRow) -> Html {
    let lost = cx.lost_count(topic, row.partition);
    html! {
        <button type="button" class="lane-name" onclick={inspect(cx, Inspected::Lane(format!("{topic}-{}", row.partition)))}>
            <span class="lane-title">
                <strong>{ partition_name(row.partition) }</strong>
                if row.isr.len() < row.replicas.len() && cx.shows_term(Term::Isr) { <span class="waits aside">{ strings::isr(&row.isr) }</span> }
                if lost > 0 { <b class="bad" data-place="mark:lost">{ msg!(diagram_lost, count = lost) }</b> }
            </span>
            if cx.shows_term(Term::Leaders) { { replica_icons(cx, row) } }
        </button>
    }
}

/// The offset below a record. In a simplified lesson diagram, the first one is preceded by the word "offset".
pub fn offset_label(cx: &SceneContext<'_>, offset: i64, is_first: bool) -> Html {
    html! {
        if cx.shows_term(Term::Offsets) {
            <small>if is_first && cx.is_staged() { <span class="aside">{ msg!(diagram_offset_prefix) }{ " " }</span> }{ offset }</small>
        }
    }
}

fn end_label(cx: &SceneContext<'_>, offset: i64) -> Html {
    html! {
        if !cx.is_staged() {
            <small>{ offset }</small>
        } else if cx.shows_term(Term::LogEndOffset) {
            <small>{ msg!(diagram_end_label, offset) }</small>
        } else if (cx.shows_mark(Mark::Bookmarks) || cx.shows_term(Term::Positions)) && cx.shows_term(Term::Offsets) {
            <small>{ offset }</small>
        }
    }
}

fn columns(cx: &SceneContext<'_>, topic: &str, row: &PartitionRow, log: &ReplicaStrip, is_large: bool) -> Vec<Column> {
    let (name, char_width) =
        (format!("{topic}-{}", row.partition), if is_large { LARGE_CHAR_WIDTH } else { CHAR_WIDTH });
    // If the step mentions aborted records, pin the last one, which may be too old to be drawn otherwise.
    let aborted = log.cells.iter().rfind(|record| record.fate == Some(TransactionOutcome::Aborted));
    let aborted = aborted.filter(|_| cx.mentioned.iter().any(|place| place.as_str() == "mark:aborted"));
    let records = log.cells.iter().map(|record| {
        let style = record_style(cx, topic, row.partition, log, record);
        Column {
            offset: record.offset,
            widths: [false, true]
                .map(|is_stacked| record_width(cx, record, &style.status_text(), char_width, is_stacked)),
            is_pinned: cx.mentions(&name, record.offset) || aborted.is_some_and(|last| last.offset == record.offset),
            content: record_tile(
                cx,
                &name,
                record,
                real_clients::decorate_record(cx, (topic, row.partition), record.offset, style),
            ),
        }
    });
    let marker = |(offset, is_commit): &(i64, bool)| Column {
        offset: *offset,
        widths: [56.0; 2],
        is_pinned: cx.mentions(&name, *offset),
        content: html! { <span class="record is-marker" title={msg!(diagram_marker)}>{ if *is_commit { msg!(diagram_marker_commit) } else { msg!(diagram_marker_abort) } }</span> },
    };
    sorted_by(records.chain(log.markers.iter().filter(|_| cx.shows_term(Term::Markers)).map(marker)), |a, b| {
        a.offset > b.offset
    })
}

/// How a record in the leader's log is drawn.
fn record_style(
    cx: &SceneContext<'_>,
    topic: &str,
    partition: i32,
    log: &ReplicaStrip,
    record: &RecordCell,
) -> RecordStyle {
    let styled = |class: &'static str, status: &str, places: &str| RecordStyle {
        class: classes!(class),
        status: status.to_owned(),
        places: places.to_owned(),
        consumer: None,
    };
    if let Some(style) = share_group_style(cx, topic, partition, record.offset) {
        return style;
    }
    match record.fate.filter(|outcome| cx.shows_term(Term::Markers) || *outcome == TransactionOutcome::Aborted) {
        Some(TransactionOutcome::Open) => return styled("is-early", msg!(diagram_record_open), "mark:open"),
        Some(TransactionOutcome::Aborted) => return styled("is-wrong", msg!(diagram_record_aborted), "mark:aborted"),
        _ => {}
    }
    if record.offset >= log.high_watermark && cx.shows_term(Term::HighWatermark) {
        return styled("is-early", "", "mark:early");
    }
    let status = if cx.shows_mark(Mark::Times) { strings::time(record.timestamp_ms) } else { large_size(record) };
    let is_acknowledged = cx.shows_mark(Mark::Confirmed) && record.confirmed;
    styled(if is_acknowledged { "is-told" } else { "" }, &status, if is_acknowledged { "mark:confirmed" } else { "" })
}

/// How a record is drawn for a share group: its delivery state and its last recipient.
fn share_group_style(cx: &SceneContext<'_>, topic: &str, partition: i32, offset: i64) -> Option<RecordStyle> {
    let mut all = cx.groups().flat_map(|group| &group.shared);
    let (status, consumer) =
        ShareRecordStatus::at_offset(all.find(|row| row.topic == topic && row.partition == partition)?, offset)?;
    let class = match status {
        ShareRecordStatus::Acquired => "is-early",
        ShareRecordStatus::Rejected | ShareRecordStatus::DeliveryLimitReached => "is-wrong",
        _ => "",
    };
    Some(RecordStyle { class: classes!(class), consumer, status: strings::share_status(status), places: String::new() })
}

/// The flags for the consumer positions and committed offsets that `is_here` accepts.
pub fn offset_flags(cx: &SceneContext<'_>, topic: &str, partition: i32, is_here: impl Fn(i64) -> bool) -> Html {
    let is_position_here = |at: Option<i64>| at.is_some_and(&is_here);
    let positioned = cx.clients().filter(|client| is_consumer(client) && cx.draws(client.pid)).filter(|client| {
        client
            .positions
            .iter()
            .any(|row| row.topic == topic && row.partition == partition && is_position_here(row.position))
    });
    let commits = cx.groups().filter(|group| !is_standalone(Some(&group.id))).filter_map(|group| {
        let mut committed = group.committed.iter();
        let commit = committed.find(|(name, number, at)| name == topic && *number == partition && is_here(*at))?;
        Some((group.id.as_str(), commit.2))
    });
    // If there are several groups, label each flag with its group's name.
    let has_several =
        cx.groups().filter(|group| !is_standalone(Some(&group.id)) && !group.committed.is_empty()).nth(1).is_some();
    let commit_flag = |(id, offset): (&str, i64)| {
        let name = has_several.then(|| crate::model::stage::key_label(id));
        html! { <span class="flag is-bookmark" data-place="mark:bookmark" title={msg!(diagram_committed_offset_of, group = id)}>{ "\u{21bb}" }if cx.is_staged() { <span class="aside">{ msg!(diagram_committed_flag, offset) }</span> }{ name }</span> }
    };
    html! {
        <>
            if cx.shows_mark(Mark::Bookmarks) { { for commits.map(commit_flag) } }
            if cx.shows_term(Term::Positions) || cx.shows_term(Term::Groups) { { for positioned.map(|client| flag(cx, client)) } }
        </>
    }
}

/// A topic with its producers above and its consumers below.
pub fn topic_with_clients(cx: &SceneContext<'_>, topic: &TopicRow, class: &'static str, body: Html) -> Html {
    html! {
        <div class="part" key={topic.name.clone()}>
            { producers(cx, &topic.name, |_| true) }
            { topic_box(cx, topic, class, body) }
            { consumers(cx, &topic.name) }
        </div>
    }
}

/// A topic's name, partition count and replication factor.
pub fn topic_title(topic: &TopicRow) -> Html {
    // During a reassignment a partition has more replicas than the topic's replication factor.
    let factor = topic.partitions.iter().map(|row| row.replicas.len()).min().unwrap_or(0);
    html! { <>{ verbatim(&topic.name) }<small>{ msg!(diagram_topic_about, count = topic.partitions.len(), factor) }</small></> }
}

/// A topic's name and its number of records.
fn plain_title(cx: &SceneContext<'_>, topic: &TopicRow) -> Html {
    let logs = topic.partitions.iter().filter_map(|row| cx.leader(&topic.name, row));
    let count: u64 = logs.map(|log| log.earlier_records + log.cells.len() as u64).sum();
    let has_count = cx.scene.show != ottla_prose::Show::Copies;
    html! { <>{ verbatim(&topic.name) }<small>if has_count { { msg!(diagram_topic_records, count, shown = abbreviate(count)) } } else { { msg!(diagram_topic_word) } }</small></> }
}

/// The dashed outline of a topic that is the step's goal and does not exist yet.
pub fn goal_topic(cx: &SceneContext<'_>) -> Option<Html> {
    let name = cx.staging.outline.as_ref()?.as_str().strip_prefix("topic:")?;
    cx.snapshot.topics.iter().all(|topic| topic.name != name).then(|| html! {
        <div key={name} class="topic is-goal" data-place={format!("topic:{name}")}>
            <h3><span class="goal-badge">{ msg!(actor_goal) }</span>{ verbatim(name) }<small>{ msg!(brokers_not_created) }</small></h3>
        </div>
    })
}

/// The titled box around a topic's partitions.
pub fn topic_box(cx: &SceneContext<'_>, topic: &TopicRow, class: &'static str, body: Html) -> Html {
    html! {
        <section class={classes!("topic", class)} data-place={format!("topic:{}", topic.name)} aria-label={msg!(diagram_topic, topic = topic.name)}>
            <h3>if cx.is_staged() { { plain_title(cx, topic) } } else { { topic_title(topic) } }</h3>
            if class == "show-lanes" { { real_clients::headings(cx) } }
            { body }{ latest::row(cx, topic) }
        </section>
    }
}

/// The default scene, with one lane per partition.
pub fn draw(cx: &SceneContext<'_>) -> Html {
    let topics = cx.topics();
    let goal = goal_topic(cx);
    // If no broker has been started, say so. A simplified lesson diagram leaves that to the lesson's text.
    if cx.snapshot.brokers.is_empty() && !cx.snapshot.version.is_empty() && !cx.is_staged() && goal.is_none() {
        return html! { <div class="empty"><strong>{ msg!(diagram_no_brokers) }</strong><p>{ msg!(diagram_no_brokers_about) }</p></div> };
    }
    if topics.is_empty() && goal.is_none() {
        return html! { <div class="empty"><strong>{ cx.no_topics_message() }</strong><p>{ msg!(diagram_no_topics_about) }</p></div> };
    }
    let lanes: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    // A step that compares two topics needs both in view.
    let max_partitions = if cx.is_staged() && topics.len() == 2 { 3 } else { 2 };
    let is_large = lanes == 1 && !cx.is_staged() && !cx.is_live();
    let is_side_by_side = topics.len() > 1 && topics.iter().all(|topic| topic.partitions.len() <= max_partitions);
    let topic_cx = if is_side_by_side { cx.side_by_side(topics.len()) } else { *cx };
    let lanes = |topic: &TopicRow| {
        sequence::draw(&topic_cx, topic)
            .unwrap_or_else(|| topic.partitions.iter().map(|row| partition(&topic_cx, topic, row, is_large)).collect())
    };
    html! {
        <div class={classes!("parts", is_large.then_some("is-large"), is_side_by_side.then_some("side-by-side"))}>
            { for topics.into_iter().map(|topic| topic_with_clients(cx, topic, "show-lanes", lanes(topic))) }{ goal }
            { super::timers::servers(cx) }
        </div>
    }
}
