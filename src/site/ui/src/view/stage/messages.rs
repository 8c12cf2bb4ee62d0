//! The requests and responses of a moment. Their lines are measured from the rendered elements.

use super::{SceneContext, kit::color};
use crate::{
    dom::query_all,
    messages::msg,
    model::{
        tile::Tile,
        wire::{Area, Wire},
    },
};
use ottla_view::moments::{Endpoint, Message, MessageKind};
use web_sys::Element;
use yew::prelude::*;

/// The room for a message beside a client's card, as a part of the card's width.
const ROOM_PER_CARD_WIDTH: f64 = 0.85;
/// The distance between a line and the right side of its part of the diagram, in CSS pixels.
const INSET: f64 = 4.0;
/// The maximum number of characters on a message's records. Longer records are drawn without text.
const MAX_CHARS: usize = 15;

/// The overlay with the messages of the moment that is shown. `render` counts the renders of the diagram.
pub fn overlay(cx: &SceneContext<'_>, render: u64) -> Html {
    let Some(moments) = cx.moments().filter(|moments| !moments.messages.is_empty()) else { return Html::default() };
    let messages = Vec::from_iter(moments.messages.iter().map(|message| (message.clone(), label(cx, message))));
    // With a new key, the next moment gets new elements, whose animations start again.
    html! { <><Messages key={moments.current.unwrap_or(0)} {messages} {render} /></> }
}

fn label(cx: &SceneContext<'_>, message: &Message) -> Html {
    let texts = Vec::from_iter(message.records.iter().map(|record| Tile::new(record, &cx.staging.tiles).text));
    let has_text = texts.iter().map(|text| text.chars().count()).sum::<usize>() <= MAX_CHARS;
    let more = message.record_count - message.records.len() as u64;
    html! {
        <>
            <span>{ &message.label }</span>
            { for message.records.iter().zip(texts).map(|(record, text)| html! { <i class={color(cx, record)}>if has_text { { text } }</i> }) }
            if more > 0 { <span>{ format!("+{more}") }</span> }
            if message.kind == MessageKind::Lost { <b>{ "\u{2715} " }{ msg!(moments_lost) }</b> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct MessagesProps {
    messages: Vec<(Message, Html)>,
    render: u64,
}

#[component]
fn Messages(props: &MessagesProps) -> Html {
    let layer = use_node_ref();
    let wires = use_state_eq(Vec::<Option<Wire>>::new);
    {
        let (layer, wires, messages) = (layer.clone(), wires.clone(), props.messages.clone());
        use_effect_with(props.render, move |_| {
            wires.set(messages.iter().map(|(message, _)| measure(&layer.cast()?, message)).collect());
        });
    }
    let draw = |((message, label), wire): (&(Message, Html), &Option<Wire>)| {
        let wire = wire.as_ref()?;
        let (class, line) = match message.kind {
            MessageKind::Request => ("is-request", wire.arrow()),
            MessageKind::Error => ("is-error", wire.arrow()),
            MessageKind::Lost => ("is-dropped", wire.path_to_rest()),
            _ => ("is-response", wire.arrow()),
        };
        Some(html! {
            <div class={classes!("exchange-line", class)}>
                <svg><path d={line} pathLength="1" /></svg>
                <span class="message" ~style={format!("offset-path: path('{}')", wire.path_to_rest())}>{ label.clone() }</span>
            </div>
        })
    };
    html! {
        <div class="messages" ref={layer} translate="no" aria-hidden="true">{ for props.messages.iter().zip(wires.iter()).filter_map(draw) }</div>
    }
}

/// The element that stands for one end of a message. A scene without a row per replica has the topic for its leader.
fn element(diagram: &Element, end: Endpoint, partition: Option<&str>) -> Option<Element> {
    let first = |selector: &str| query_all(diagram, selector).into_iter().next();
    let lane = partition.map_or_else(|| "[data-lane]".to_owned(), |name| format!("[data-lane='{name}']"));
    match end {
        Endpoint::Program(pid) => first(&format!("[data-pid='{pid}']")),
        Endpoint::Broker(id) => {
            first(&format!("{lane} [data-copy='{id}']")).or_else(|| first(&lane)?.closest(".topic").ok()?)
        }
        Endpoint::Controller => first("[data-server='controller']"),
        Endpoint::Coordinator => first("[data-server='coordinator']"),
        _ => first(".topic.is-outside"),
    }
}

fn measure(layer: &Element, message: &Message) -> Option<Wire> {
    let (diagram, corner) = (layer.parent_element()?, layer.get_bounding_client_rect());
    let area = |element: &Element| {
        let area = element.get_bounding_client_rect();
        let (left, top) = (area.left() - corner.left(), area.top() - corner.top());
        Area { left, top, right: left + area.width(), bottom: top + area.height() }
    };
    let from = element(&diagram, message.from, message.partition.as_deref())?;
    let to = element(&diagram, message.to, message.partition.as_deref())?;
    // Several messages can share a server or a leader, so each rests beside its other end.
    let rests_at_sender = match (message.from, message.to) {
        (Endpoint::Broker(_), Endpoint::Broker(_)) => query_all(&from, ".is-lead").is_empty(),
        (Endpoint::Program(_), _) | (_, Endpoint::Controller) => true,
        _ => false,
    };
    let (near, far) = if rests_at_sender { (from, to) } else { (to, from) };
    let (near_area, mut turn_x) = (area(&near), area(&near.closest(".part").ok()??).right - INSET);
    if near.has_attribute("data-pid") && !far.has_attribute("data-copy") {
        turn_x = turn_x.min(near_area.right + (near_area.right - near_area.left) * ROOM_PER_CARD_WIDTH);
    }
    let wire = Wire::new(near_area, area(&far), turn_x);
    Some(if rests_at_sender { wire } else { wire.reversed() })
}
