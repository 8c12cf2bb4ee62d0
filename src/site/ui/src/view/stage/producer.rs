//! The scene that shows a producer's internals: its buffered batches, its in-flight records and the log below. The
//! producer's figures all come from its own state.

use super::{
    SceneContext, actor,
    history::compact_topic,
    kit::{client_name, inspect, program_places},
    program::rejection,
    settings,
};
use crate::{
    messages::msg,
    model::{
        plot::{Viewport, path},
        stage::abbreviate,
    },
    state::Inspected,
    text::stage as strings,
    view::kit::with_names,
};
use ottla_lesson_format::ActorRole;
use ottla_view::{ClientCard, ProducerPartitionRow, ProducerRow, Series, TopicRow};
use yew::prelude::*;

/// The visible time range, in microseconds.
const SPAN_US: u64 = 40_000_000;
/// The maximum number of batches drawn.
const MAX_BATCHES: usize = 12;

fn producer_internals(cx: &SceneContext<'_>, client: &ClientCard, producer: &ProducerRow) -> Html {
    let used = producer.buffer_bytes.saturating_sub(producer.free_bytes);
    let used_percent = 100 * used / producer.buffer_bytes.max(1);
    let sum = |count: fn(&ProducerPartitionRow) -> u64| producer.partitions.iter().map(count).sum::<u64>();
    let (buffered, in_flight) = (sum(|row| row.waiting), sum(|row| row.in_flight));
    let attempts = producer.partitions.iter().map(|row| row.attempts).max().unwrap_or(0);
    let batches = producer.partitions.iter().flat_map(|row| &row.filled_percent).take(MAX_BATCHES);
    let section = |number: u32, title: &'static str, is_marked: bool, place: &'static str, body: Html| {
        html! { <div class={is_marked.then_some("is-full")} data-place={is_marked.then_some(place)}><h3>{ number }{ " " }{ title }</h3>{ body }</div> }
    };
    html! {
        <section key={client.pid} class="topic show-writer" data-pid={client.pid.to_string()} data-place={program_places("producer", client)}>
            <header><button type="button" class="lane-name" onclick={inspect(cx, Inspected::Program(client.pid))}>
                if let Some(actor_view) = cx.actor_of(client.pid) { { actor_view.chip() } } else { <strong>{ with_names(&msg!(diagram_producer, name = client_name(client)), &[&client_name(client)]) }</strong> }
                <small>{ format!("{}, linger.ms={}", strings::acks(producer.acks), producer.linger_ms) }</small></button>
                if let Some(actor_view) = cx.actor_of(client.pid) {
                    <span class="writer-settings">{ settings::of_actor(cx, actor_view) }{ settings::last_error(cx, actor_view) }</span>
                }
                <span class="told">{ strings::completed(&abbreviate(client.produced), Some(producer.acks)) }</span>{ rejection(cx, client) }
            </header>
            <div class="stations">
                { section(1, msg!(diagram_application), producer.blocked > 0, "mark:full", html! { <p>{ if producer.blocked > 0 { msg!(diagram_send_blocked) } else { msg!(diagram_send_running) } }</p> }) }
                { section(2, msg!(diagram_buffer), used_percent > 90, "mark:full", html! { <>
                    <p>{ msg!(diagram_buffer_use, count = abbreviate(buffered + in_flight), percent = used_percent, size = strings::bytes(&abbreviate(producer.buffer_bytes))) }</p>
                    <div class="memory">{ for batches.map(|percent| html! { <span class="memory-batch"><span ~style={format!("inline-size: {percent}%")}></span></span> }) }</div>
                </> }) }
                { section(3, msg!(diagram_in_flight), attempts > 1, "mark:waiting", html! { <p>{ strings::in_flight(&abbreviate(in_flight), attempts) }</p> }) }
            </div>
            { plots(cx, client.pid) }
        </section>
    }
}

/// A producer's request rate and latency over time.
pub(super) fn plots(cx: &SceneContext<'_>, pid: u32) -> Html {
    let history = cx.snapshot.producers.iter().find(|history| history.pid == pid);
    let sparkline = |title: &'static str, points: &[(u64, Option<i64>)], unit: &'static str| {
        let series = Series { name: title.to_owned(), points: points.to_vec() };
        // Without an axis, heights can be compared only if they start at 0.
        let viewport = Viewport::fit(std::slice::from_ref(&series), cx.snapshot.now_us, Some(SPAN_US)).down_to_zero();
        let last = points.last().and_then(|(_, value)| *value).map_or_else(
            || "\u{2013}".to_owned(),
            |value| format!("{}{unit}", abbreviate(u64::try_from(value).unwrap_or(0))),
        );
        html! {
            <figure><figcaption>{ title }{ " " }<strong>{ last }</strong></figcaption>
                <svg class="spark" viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={title}><path d={path(&series, &viewport)} /></svg>
            </figure>
        }
    };
    html! {
        if let Some(history) = history {
            <div class="plots">{ sparkline(msg!(diagram_request_rate), &history.requests, "") }{ sparkline(msg!(diagram_latency), &history.latency_ms, " ms") }</div>
        }
    }
}

/// The producer scene.
pub(super) fn draw(cx: &SceneContext<'_>) -> Html {
    let part = |topic: &TopicRow| {
        let producers =
            cx.producers(&topic.name).into_iter().filter_map(|client| Some((client, client.producer.as_ref()?)));
        let producers: Vec<_> = producers.collect();
        let mut not_running = cx.actors_beside(&topic.name, ActorRole::Producer);
        not_running
            .retain(|actor_view| producers.iter().all(|(client, _)| !actor_view.card.pids.contains(&client.pid)));
        let cards = not_running.iter().map(|actor_view| actor::card(cx, *actor_view, &topic.name, not_running.len()));
        html! { <div class="part" key={topic.name.clone()}>
            if !not_running.is_empty() { <div class="side writers">{ for cards }</div> }
            { for producers.into_iter().map(|(client, producer)| producer_internals(cx, client, producer)) }{ compact_topic(cx, topic) }
        </div> }
    };
    html! { <div class="parts is-wide">{ for cx.topics().into_iter().map(part) }</div> }
}
