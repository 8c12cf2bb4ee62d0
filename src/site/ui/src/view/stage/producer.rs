//! The scene that shows a producer's internals: its buffered batches, its in-flight records and the log below. The
//! producer's figures all come from its own state.

use super::{
    SceneContext, actor,
    history::slim,
    kit::{inspect, name, program_places},
    program::refusal,
};
use crate::{
    messages::msg,
    model::{
        plot::{Frame, path},
        stage::short,
    },
    state::Inspected,
    text::stage as words,
};
use ottla_prose::ActorRole;
use ottla_view::{ClientCard, ProducerPartitionRow, ProducerRow, Series, TopicRow};
use yew::prelude::*;

/// The visible time range, in microseconds.
const SPAN_US: u64 = 40_000_000;
/// The maximum number of batches drawn.
const MAX_BATCHES: usize = 12;

fn opened(s: &SceneContext<'_>, client: &ClientCard, producer: &ProducerRow) -> Html {
    let used = producer.buffer_bytes.saturating_sub(producer.free_bytes);
    let full = 100 * used / producer.buffer_bytes.max(1);
    let sum = |count: fn(&ProducerPartitionRow) -> u64| producer.partitions.iter().map(count).sum::<u64>();
    let (waiting, in_flight) = (sum(|row| row.waiting), sum(|row| row.in_flight));
    let attempts = producer.partitions.iter().map(|row| row.attempts).max().unwrap_or(0);
    let batches = producer.partitions.iter().flat_map(|row| &row.filled_percent).take(MAX_BATCHES);
    let station = |number: u32, title: &'static str, is_full: bool, place: &'static str, body: Html| {
        html! { <div class={is_full.then_some("is-full")} data-place={is_full.then_some(place)}><h3>{ number }{ " " }{ title }</h3>{ body }</div> }
    };
    let past = s.picture.writers.iter().find(|past| past.pid == client.pid);
    let spark = |title: &'static str, points: &[(u64, Option<i64>)], unit: &'static str| {
        let series = Series { name: title.to_owned(), points: points.to_vec() };
        // Without an axis, heights can be compared only if they start at 0.
        let frame = Frame::fit(std::slice::from_ref(&series), s.picture.now_us, Some(SPAN_US)).down_to_zero();
        let last = points.last().and_then(|(_, value)| *value).map_or_else(
            || "\u{2013}".to_owned(),
            |value| format!("{}{unit}", short(u64::try_from(value).unwrap_or(0))),
        );
        html! {
            <figure><figcaption>{ title }{ " " }<strong>{ last }</strong></figcaption>
                <svg class="spark" viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={title}><path d={path(&series, &frame)} /></svg>
            </figure>
        }
    };
    html! {
        <section key={client.pid} class="topic show-writer" data-pid={client.pid.to_string()} data-place={program_places("writer", client)}>
            <header><button type="button" class="lane-name" onclick={inspect(s, Inspected::Program(client.pid))}>
                if let Some(player) = s.player(client.pid) { { player.chip() } } else { <strong>{ msg!(diagram_producer, name = name(client)) }</strong> }
                <small>{ format!("{}, linger.ms={}", words::acks(producer.acks), producer.linger_ms) }</small></button>
                <span class="told">{ words::completed(&short(client.records), Some(producer.acks)) }</span>{ refusal(s, client) }
            </header>
            <div class="stations">
                { station(1, msg!(diagram_application), producer.blocked > 0, "mark:full", html! { <p>{ if producer.blocked > 0 { msg!(diagram_send_blocked) } else { msg!(diagram_send_running) } }</p> }) }
                { station(2, msg!(diagram_buffer), full > 90, "mark:full", html! { <>
                    <p>{ msg!(diagram_buffer_use, count = short(waiting + in_flight), percent = full, size = words::bytes(&short(producer.buffer_bytes))) }</p>
                    <div class="memory">{ for batches.map(|percent| html! { <span class="memory-batch"><span ~style={format!("inline-size: {percent}%")}></span></span> }) }</div>
                </> }) }
                { station(3, msg!(diagram_in_flight), attempts > 1, "mark:waiting", html! { <p>{ words::in_flight(&short(in_flight), attempts) }</p> }) }
            </div>
            if let Some(past) = past {
                <div class="plots">{ spark(msg!(diagram_request_rate), &past.requests, "") }{ spark(msg!(diagram_latency), &past.latency_ms, " ms") }</div>
            }
        </section>
    }
}

/// The producer scene.
pub fn draw(s: &SceneContext<'_>) -> Html {
    let part = |topic: &TopicRow| {
        let producers =
            s.producers(&topic.name).into_iter().filter_map(|client| Some((client, client.producer.as_ref()?)));
        let producers: Vec<_> = producers.collect();
        let mut not_running = s.cast_of(&topic.name, ActorRole::Producer);
        not_running.retain(|player| producers.iter().all(|(client, _)| !player.card.pids.contains(&client.pid)));
        let cards = not_running.iter().map(|player| actor::card(s, *player, &topic.name, not_running.len()));
        html! { <div class="part" key={topic.name.clone()}>
            if !not_running.is_empty() { <div class="side writers">{ for cards }</div> }
            { for producers.into_iter().map(|(client, producer)| opened(s, client, producer)) }{ slim(s, topic) }
        </div> }
    };
    html! { <div class="parts is-wide">{ for s.topics().into_iter().map(part) }</div> }
}
