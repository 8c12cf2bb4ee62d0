//! The scene that shows a group's lag in each partition, now and over time. All partitions of a topic share one scale.

use super::{
    SceneContext,
    kit::{inspect, partition_name},
    lanes::{standing, whereabouts},
    program::{consumers, producers},
};
use crate::{
    messages::msg,
    model::{
        plot::{Frame, path},
        stage::short,
    },
    state::Inspected,
};
use ottla_prose::{Mark, Term};
use ottla_view::{OffsetHistory, OffsetsAt, PartitionRow, Series, TopicRow};
use yew::prelude::*;

/// The visible time range, and the interval over which the trend is measured, in microseconds.
const SPAN_US: u64 = 45_000_000;
const A_WHILE_US: u64 = 8_000_000;

fn behind(at: &OffsetsAt) -> i64 {
    (at.end - at.committed.or(at.position).unwrap_or(0)).max(0)
}

/// The CSS class and the label for the lag's trend.
fn trend(now: i64, before: i64) -> (&'static str, &'static str) {
    match now - before {
        3.. => ("is-grows", msg!(diagram_lag_growing)),
        ..=-3 => ("is-shrinks", msg!(diagram_lag_shrinking)),
        _ if now > 8 => ("", msg!(diagram_lag_steady)),
        _ => ("", msg!(diagram_lag_low)),
    }
}

fn row(s: &SceneContext<'_>, topic: &str, row: &PartitionRow, past: Option<&OffsetHistory>, scale: i64) -> Html {
    let name = format!("{topic}-{}", row.partition);
    let now = s.picture.now_us;
    let points: Vec<(u64, Option<i64>)> =
        past.iter().flat_map(|past| &past.points).map(|(at, row)| (*at, Some(behind(row)))).collect();
    let lag = points.last().and_then(|(_, value)| *value).unwrap_or(0);
    let was = points.iter().rev().find(|(at, _)| at + A_WHILE_US <= now).and_then(|(_, value)| *value).unwrap_or(0);
    let (class, word) = trend(lag, was);
    let series = Series { name: name.clone(), points };
    let scaled = Series { name: String::new(), points: vec![(now, Some(scale)), (now, Some(0))] };
    let frame = Frame::fit(&[series.clone(), scaled], now, Some(SPAN_US));
    let style = format!("inline-size: {}%; --each: calc(100% / {})", (100 * lag / scale.max(1)).min(100), lag.max(1));
    html! {
        <section key={name.clone()} class={classes!("lane", "is-lag", class)} data-lane={name.clone()} data-place={format!("lane:{name}")}>
            <button type="button" class="lane-name" onclick={inspect(s, Inspected::Lane(name.clone()))}>
                <strong>{ partition_name(row.partition) }</strong>if s.labels(Term::Leaders) { { whereabouts(s, row) } }
            </button>
            <div class="queue">
                <span class="standing">{ standing(s, topic, row.partition, |_| true) }</span>
                <span class="waiting" ~style={style} data-place={(lag > 8).then_some("mark:lag")}></span><span class="end" title={msg!(legend_log_end_offset)}></span>
            </div>
            <p class="amount">if past.is_some() { <strong>{ short(u64::try_from(lag).unwrap_or(0)) }</strong>{ " " }{ word } }</p>
            <svg class="spark" viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={msg!(diagram_lag_chart, partition = row.partition)}><path d={path(&series, &frame)} /></svg>
        </section>
    }
}

/// The lag scene.
pub fn draw(s: &SceneContext<'_>) -> Html {
    // Lag is measured from the committed offset, so this scene always marks it.
    let mut scene = s.scene.clone();
    scene.marks.push(Mark::Bookmarks);
    let s = &SceneContext { scene: &scene, ..*s };
    let part = |topic: &TopicRow| {
        let group = s.groups().find(|group| group.past.iter().any(|past| past.topic == topic.name));
        let pasts: Vec<&OffsetHistory> =
            group.iter().flat_map(|group| &group.past).filter(|past| past.topic == topic.name).collect();
        let highest = pasts.iter().flat_map(|past| &past.points).map(|(_, at)| behind(at)).max().unwrap_or(0).max(10);
        let scale = [10, 20, 50, 100, 200, 500, 1000, 10_000, 100_000]
            .into_iter()
            .find(|step| *step >= highest)
            .unwrap_or(highest);
        let total: i64 = pasts.iter().filter_map(|past| past.points.last()).map(|(_, at)| behind(at)).sum();
        let past_of = |partition: i32| pasts.iter().copied().find(|past| past.partition == partition);
        html! {
            <div class="part" key={topic.name.clone()}>
                { producers(s, &topic.name, |_| true) }
                <section class="topic show-lag" data-place={format!("topic:{}", topic.name)} aria-label={msg!(diagram_topic, topic = topic.name)}>
                    <header class="lag-head"><h3>{ &topic.name }</h3>
                        <strong>{ group.map_or_else(|| msg!(diagram_no_group).to_owned(), |group| msg!(diagram_group_lag, group = group.id, count = short(u64::try_from(total).unwrap_or(0)))) }</strong>
                    </header>
                    { for topic.partitions.iter().map(|one| row(s, &topic.name, one, past_of(one.partition), scale)) }
                </section>
                { consumers(s, &topic.name) }
            </div>
        }
    };
    html! { <div class="parts is-wide">{ for s.topics().into_iter().map(part) }</div> }
}
