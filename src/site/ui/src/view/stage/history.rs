//! The scene that shows a group's assignments over time. Bars are consumers, and a hatched gap is a period in which no
//! consumer read the partition.

use super::{
    SceneContext,
    kit::{flag, inspect, letter, name, partition_name, program_places, token},
    lanes::standing,
    program::producers,
};
use crate::model::decimal::{Decimal, whole};
use crate::model::order::in_order;
use crate::{
    messages::msg,
    model::{
        assignments::{Bar, Lanes},
        plot::Frame,
        stage::{is_alone, short},
    },
    state::Inspected,
    text::{events, stage as words},
};
use ottla_prose::Term;
use ottla_view::{ClientCard, GroupRow, TopicRow};
use yew::prelude::*;

/// The visible time range, in microseconds.
const SPAN_US: u64 = 40_000_000;
/// The shortest time range in a step that chooses its terms, in microseconds.
const MIN_SPAN_US: u64 = 5_000_000;
/// The shortest gap that is drawn, in percent of the time range.
const SHORTEST_GAP: f64 = 0.5;
/// The shortest gap that gets a label, in percent of the time range.
const SHORTEST_LABEL: f64 = 6.0;
/// A bar that is longer than this has room for an actor's name, in percent of the time range.
const NAMED_BAR: f64 = 16.0;
/// The number of distinguishable bar patterns.
const TONES: usize = 4;

/// The visible time range in whole seconds. In a step that chooses its terms, it starts at the first assignment.
fn span_seconds(s: &SceneContext<'_>) -> u64 {
    let first = s.groups().flat_map(|group| &group.holds).map(|hold| hold.from_us).min().filter(|_| s.is_staged());
    first.map_or(SPAN_US, |first| s.picture.now_us.saturating_sub(first).clamp(MIN_SPAN_US, SPAN_US)) / 1_000_000
}

/// The member that has a partition now. Its bar is too short for a label right after a rebalance.
fn owner(s: &SceneContext<'_>, lanes: &Lanes, name: &str) -> Html {
    let bars = lanes.lanes.iter().filter(|lane| lane.name == name).flat_map(|lane| &lane.bars);
    let pid = bars.filter(|bar| bar.is_open).find_map(|bar| lanes.members.get(bar.member));
    match pid.map(|pid| letter(s, *pid)) {
        Some((letter, hue)) => html! { <span class={classes!("flag", hue)}>{ letter }</span> },
        None => html! { <span></span> },
    }
}

/// A group's chart: its members with their letters, and one row per partition.
fn chart(s: &SceneContext<'_>, group: &GroupRow, topic: &TopicRow) -> Html {
    let now = s.picture.now_us;
    let seconds = span_seconds(s);
    let frame = Frame::of_time(now.saturating_sub(seconds * 1_000_000), now, Some(seconds * 1_000_000));
    let lanes = Lanes::for_group(group, &frame);
    let members: Vec<&ClientCard> = s.clients().filter(|client| client.group.as_deref() == Some(&group.id)).collect();
    let gone = lanes.members.iter().filter(|pid| members.iter().all(|member| member.pid != **pid));
    let was_here = |pid: &&u32| {
        group.holds.iter().any(|hold| hold.pid == **pid && hold.to_us.is_some_and(|to| to + SPAN_US > now))
    };
    // An actor that has run several times is listed once.
    let is_newest = |pid: &&u32| s.player(**pid).is_none_or(|player| player.card.pids.last() == Some(pid));
    let recent = s.events.iter().rev().take_while(|event| event.at_us + SPAN_US > now);
    let lost = recent.filter_map(|event| events::member_removal(&event.what, &group.id)).next();
    let member = |client: &&ClientCard| {
        let idle = client.positions.is_empty() && group.state == "Stable" && group.members.len() > 1;
        let place = format!("{}{}", program_places("reader", client), if idle { " mark:idle" } else { "" });
        html! {
            <button type="button" key={client.pid} class={classes!("member", (idle && !s.hides("mark:idle")).then_some("is-idle"))} data-pid={client.pid.to_string()} data-place={place} onclick={inspect(s, Inspected::Program(client.pid))}>
                if let Some(player) = s.player(client.pid) { { player.chip() } } else { { flag(s, client) }{ name(client) } }
                if idle && !s.hides("mark:idle") { <span class="muted">{ " " }{ msg!(diagram_idle) }</span> }
            </button>
        }
    };
    let ended = |pid: &u32| {
        if let Some(player) = s.player(*pid) {
            return html! { <span key={*pid} class="member is-gone">{ msg!(diagram_member_left, name = player.actor.name) }</span> };
        }
        let card = s.picture.ended.iter().find(|ended| ended.pid == *pid);
        let name = card.map_or_else(
            || msg!(diagram_unknown_consumer).to_owned(),
            |ended| words::program(&ended.command, ended.terminal),
        );
        html! { <span key={*pid} class="member is-gone"><span class="flag">{ letter(s, *pid).0 }</span>{ msg!(diagram_member_left, name) }</span> }
    };
    html! {
        <section key={group.id.clone()} class="squad history" data-place={format!("group:{}", group.id)} aria-label={msg!(diagram_group, group = group.id)}>
            <header><h4>{ msg!(diagram_group, group = group.id) }</h4>
                if s.is_staged() && s.topics().len() > 1 { <span>{ msg!(diagram_topic, topic = topic.name) }</span> }
                { for members.iter().map(member) }
                { for gone.filter(was_here).filter(is_newest).map(ended) }
                if let Some(why) = lost { <span class="waits">{ why }</span> }
                if let Some(warning) = words::group_warning(&group.state) { <strong class="waits">{ warning }</strong> }
            </header>
            <div class="time-rows">
                { for topic.partitions.iter().map(|row| {
                    let name = format!("{}-{}", topic.name, row.partition);
                    html! { <><span class="muted">{ partition_name(row.partition) }</span>{ track(s, (&lanes, &frame), &name, !members.is_empty()) }if s.is_staged() { { owner(s, &lanes, &name) } }</> }
                }) }
                <span></span>
                <p class="axis"><small>{ msg!(diagram_seconds_ago, seconds) }</small>
                    if s.labels(Term::Heartbeats) { <small><i class="heartbeat"></i>{ msg!(diagram_heartbeat) }</small> }
                    <small>{ msg!(diagram_now) }</small>
                </p>
                <div class="rounds" aria-hidden="true">{ for lanes.generations.iter().filter(|_| s.labels(Term::Generations)).map(|(x, number)| html! {
                    <span class={classes!("round", (*x > if s.is_narrow { 72.0 } else { 88.0 }).then_some("is-left"))} ~style={format!("inset-inline-start: {}%", Decimal(*x))}><small>{ msg!(diagram_generation, number) }</small></span>
                }) }</div>
            </div>
        </section>
    }
}

/// The heartbeats that the member of a bar sent while it had the partition.
fn heartbeats(s: &SceneContext<'_>, (lanes, frame): (&Lanes, &Frame), bar: &Bar) -> Html {
    let player = lanes.members.get(bar.member).and_then(|pid| s.player(*pid));
    let positions = player.iter().flat_map(|player| &player.card.heartbeats_us).map(|at_us| frame.x(*at_us));
    let mark = |x: f64| html! { <i class="heartbeat" ~style={format!("inset-inline-start: {}%", Decimal(x))}></i> };
    positions.filter(|x| *x > bar.left && *x <= bar.left + bar.width).map(mark).collect()
}

/// A partition's row of bars and gaps.
fn track(s: &SceneContext<'_>, (lanes, frame): (&Lanes, &Frame), name: &str, has_members: bool) -> Html {
    let none = Vec::new();
    let bars = lanes.lanes.iter().find(|lane| lane.name == name).map_or(&none, |lane| &lane.bars);
    let place =
        |left: f64, width: f64| format!("inset-inline-start: {}%; inline-size: {}%", Decimal(left), Decimal(width));
    let gap = |(at, bar): (usize, &Bar)| {
        let end = bar.left + bar.width;
        let next = bars.get(at + 1).map_or(if has_members && !bar.is_open { 100.0 } else { end }, |next| next.left);
        let seconds = (next - end) / 100.0 * span_seconds(s) as f64;
        // A member that gets its next assignment at once has still revoked the last one.
        let is_drawn = next - end > SHORTEST_GAP || (s.labels(Term::Revocations) && at + 1 < bars.len());
        // Unless the step is about revocations, a ring around every brief gap would hide the long one.
        let is_notable = !s.is_staged() || s.labels(Term::Revocations) || next - end > SHORTEST_LABEL;
        // A gap that is widened to be visible must still end at the next assignment.
        let style = format!("inset-inline-end: {}%; inline-size: {}%", Decimal(100.0 - next), Decimal(next - end));
        // A member that has stopped gave up nothing: its partition may still be assigned to it.
        let is_revoked = lanes.members.get(bar.member).is_some_and(|pid| s.clients().any(|client| client.pid == *pid));
        let label = if s.is_staged() && is_revoked { msg!(diagram_revoked) } else { msg!(diagram_unassigned) };
        is_drawn.then(|| html! {
            <>
                if s.labels(Term::Revocations) && is_revoked && next - end <= SHORTEST_LABEL { <span class="unread-note" ~style={format!("inset-inline-end: {}%", Decimal(100.0 - end))}>{ msg!(diagram_revoked_briefly) }</span> }
                <span class="unread" data-place={is_notable.then_some("mark:nobody")} ~style={style}>if next - end > SHORTEST_LABEL { <span>{ label }</span> }if next - end > 16.0 { <span>{ " \u{b7} " }{ msg!(diagram_seconds, seconds = whole(seconds)) }</span> }</span>
            </>
        })
    };
    html! {
        <div class="track-of" data-place={format!("lane:{name}")}>
            { for bars.iter().map(|bar| {
                let (letter, hue) = lanes.members.get(bar.member).map(|pid| letter(s, *pid)).unzip();
                let player = lanes.members.get(bar.member).and_then(|pid| s.player(*pid));
                let label = player.filter(|_| bar.width > NAMED_BAR && !s.is_narrow).map(|player| player.actor.name.clone());
                html! { <span class={classes!("band", hue.flatten().unwrap_or_else(|| format!("tone-{}", bar.member % TONES)))} ~style={place(bar.left, bar.width)}>{ label.or(letter.map(String::from)) }</span> }
            }) }
            { for bars.iter().enumerate().filter_map(gap) }
            if s.labels(Term::Heartbeats) { { for bars.iter().map(|bar| heartbeats(s, (lanes, frame), bar)) } }
        </div>
    }
}

/// A compact view of a topic's partitions, for scenes that only need to show that records keep arriving.
pub fn slim(s: &SceneContext<'_>, topic: &TopicRow) -> Html {
    let one = |row: &ottla_view::PartitionRow| {
        let lane = format!("{}-{}", topic.name, row.partition);
        let end = s.leader(&topic.name, row).map(|strip| strip.log_end_offset - strip.log_start_offset);
        html! {
            <button type="button" key={row.partition} class="slim" data-place={format!("lane:{lane}")} onclick={inspect(s, Inspected::Lane(lane.clone()))}>
                <strong>{ partition_name(row.partition) }</strong>
                if let Some(leader) = row.leader.filter(|_| s.labels(Term::Leaders)) { { token(s, leader, "is-leader") } }
                if let Some(end) = end { <span>{ msg!(diagram_records, count = short(u64::try_from(end).unwrap_or(0))) }</span> }
                else { <strong class="bad" data-place="mark:missing">{ msg!(diagram_no_leader) }</strong> }
                { standing(s, &topic.name, row.partition, |_| true) }
            </button>
        }
    };
    html! {
        <section class="topic show-slim" data-place={format!("topic:{}", topic.name)} aria-label={msg!(diagram_topic, topic = topic.name)}>
            <h3>{ &topic.name }</h3><div class="slims">{ for topic.partitions.iter().map(one) }</div>
        </section>
    }
}

/// The assignment history scene.
pub fn draw(s: &SceneContext<'_>) -> Html {
    let part = |topic: &TopicRow| {
        let reads = |group: &&GroupRow| {
            !is_alone(Some(&group.id))
                && (group.holds.iter().any(|hold| hold.topic == topic.name)
                    || s.clients().any(|client| client.group.as_deref() == Some(&group.id)))
        };
        let place = |group: &GroupRow| s.scene.groups.iter().position(|id| *id == group.id);
        let groups = in_order(s.groups().filter(reads), |a, b| place(a) > place(b));
        html! {
            <div class="part" key={topic.name.clone()}>
                { producers(s, &topic.name, |_| true) }
                if !s.is_staged() { { slim(s, topic) } }
                { for groups.into_iter().map(|group| chart(s, group, topic)) }
            </div>
        }
    };
    html! { <div class="parts is-wide">{ for s.topics().into_iter().map(part) }</div> }
}
