//! The timeline below the terminals.
//!
//! It can be operated by pointer or keyboard. To screen readers it is a single slider, announced when the user moves
//! it.

use super::{kit::Button, runs};
use crate::{
    dom,
    messages::msg,
    model::{
        decimal::Decimal,
        time,
        timeline::{Kind, Mark, Scale, last},
    },
    shared::Shared,
    state::{Clock, State, action::Action, cluster::ClusterSnapshot, timeline::TimelineAction, what_if::WhatIfAction},
    text::{self, timeline as words},
};
use ottla_view::EventLine;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The element id of the track.
const TRACK: &str = "track";
/// The minimum distance between markers, in CSS pixels.
const APART: f64 = 20.0;
/// The track's assumed width until it can be measured, in CSS pixels.
const WIDTH: f64 = 600.0;

/// The timeline.
pub fn timeline(state: &State, act: &Callback<Action>) -> Html {
    let line = TimelineLayout::from_state(state);
    let is_past = state.line.visit.is_some();
    let (open, undone) = (state.layout.runs, state.line.last_undoable(line.at_us));
    let others = state.line.others.len();
    html! {
        <section class={classes!("timeline", is_past.then_some("is-past"), open.then_some("is-open"))} aria-label={text::TIMELINE}>
            if state.layout.events && state.is_concealed { <p class="empty">{ msg!(incident_no_events) }</p> }
            else if state.layout.events { <EventList events={state.visible_events()} wall_ms={began_ms(&state.picture)} /> }
            if open { { runs::rows(&line, act) } }
            if state.is_going() { <p class="timeline-going" role="status">{ words::GOING }</p> }
            <div class="timeline-strip">
                <button type="button" class="button is-quiet timeline-undo" disabled={undone.is_none()} title={words::UNDO_KEY} onclick={go(act, TimelineAction::Undo)}>
                    <i aria-hidden="true">{ "\u{21b6}" }</i><span>{ words::UNDO }</span><b>{ undone }</b>
                </button>
                { key(act, words::PREVIOUS, "\u{25c2}", TimelineAction::Event { next: false }, false) }
                if open { <small class="timeline-how">{ words::HOW }</small> } else { { track(&line, act, marks(&line)) } }
                { key(act, words::NEXT, "\u{25b8}", TimelineAction::Event { next: true }, !is_past) }
                <p class="timeline-at">
                    <time class="timeline-now" datetime={format!("PT{}.{:03}S", line.at_us / 1_000_000, line.at_us / 1_000 % 1_000)} title={text::RUN_DATE}>
                        // There is no wall clock until the first view arrives.
                        if state.picture.wall_ms != 0 { { line.clock(line.at_us) } }
                    </time>
                    <span class="timeline-state">{ running(state.clock, is_past) }</span>
                    <span class="timeline-last">{ line.said() }</span>
                </p>
                <Button label={text::EVENTS} pressed={state.layout.events} class="is-quiet timeline-events" on={act.reform(|_| Action::Events)} />
                if state.offers_what_if() && !open && !state.what_if.is_open() {
                    <Button label={text::what_if::CHANGE} key_name="d" class="is-quiet timeline-events" on={act.reform(|_| Action::Differ(WhatIfAction::Choose))} />
                }
                <button type="button" class="button is-quiet" aria-expanded={open.to_string()} title={words::OPEN_KEY} onclick={act.reform(|_| Action::Runs)}>
                    { if open { words::CLOSE } else { words::OPEN } }
                    if others > 0 { <small class="timeline-run-count">{ words::runs(others + 1) }</small> }
                </button>
            </div>
        </section>
    }
}

/// The wall-clock time at which the lab started. It is rounded to 100 ms, because its inputs are truncated and it would
/// otherwise change with every view.
fn began_ms(picture: &ClusterSnapshot) -> i64 {
    (picture.wall_ms - i64::try_from(picture.now_us / 1_000).unwrap_or(0) + 50) / 100 * 100
}

/// A label for the playback state; empty at normal speed.
fn running(clock: Clock, is_past: bool) -> String {
    match clock {
        Clock { playing: false, .. } if is_past => String::new(),
        Clock { playing: false, .. } => text::PAUSED.to_owned(),
        Clock { waits: Some(waits), .. } => text::pause::state(waits).to_owned(),
        Clock { watches: true, .. } => text::pause::WATCHES.to_owned(),
        Clock { speed: 1_000, .. } => String::new(),
        Clock { speed, .. } => text::speed(speed),
    }
}

/// A click handler that navigates the timeline.
pub fn go(act: &Callback<Action>, way: TimelineAction) -> Callback<MouseEvent> {
    act.reform(move |_| Action::Travel(way))
}

fn key(act: &Callback<Action>, label: &'static str, sign: &'static str, way: TimelineAction, disabled: bool) -> Html {
    html! {
        <button type="button" class="button is-quiet timeline-key" aria-label={label} title={label} {disabled} onclick={go(act, way)}>{ sign }</button>
    }
}

/// The style for a position on the track.
pub fn at(place: f64) -> String {
    format!("inset-inline-start: {}%", Decimal(place * 100.0))
}

/// The context for drawing the timeline.
pub struct TimelineLayout<'s> {
    /// The UI's state.
    pub state: &'s State,
    /// The displayed time.
    pub at_us: u64,
    /// Maps times to positions.
    pub scale: Rc<Scale>,
    /// The minimum distance between markers, as a fraction of the track.
    pub apart: f64,
}

impl<'s> TimelineLayout<'s> {
    fn from_state(state: &'s State) -> Self {
        let width = dom::element(TRACK).map_or(WIDTH, |track| f64::from(track.client_width())).max(APART);
        let scale = Rc::new(Scale::new(&state.line.marks, state.first_us(), state.newest_us()));
        Self { state, at_us: state.at_us(), scale, apart: APART / width }
    }

    /// The wall-clock time at a virtual time.
    pub fn clock(&self, at_us: u64) -> String {
        time::clock(self.state.picture.wall_ms, self.state.picture.now_us, at_us)
    }

    /// The description of the latest event.
    fn said(&self) -> &str {
        last(&self.state.line.marks, self.at_us).map_or(words::BEGINS, |mark| &mark.words)
    }
}

/// The markers and idle periods of the collapsed timeline.
fn marks(line: &TimelineLayout<'_>) -> Html {
    let dots = line.scale.thin(&line.state.line.marks, None, line.apart);
    let dots: Html = dots.into_iter().map(|(place, mark)| dot(line, place, mark)).collect();
    html! { <>{ folds(&line.scale) }{ dots }</> }
}

/// The draggable track.
pub fn track(line: &TimelineLayout<'_>, act: &Callback<Action>, content: Html) -> Html {
    let TimelineLayout { state, at_us, scale, apart } = line;
    let said = line.said();
    let is_past = *at_us < state.newest_us();
    let spoken = format!("{}. {said}", if is_past { line.clock(*at_us) } else { words::NOW.to_owned() });
    let passed = state.line.marks.partition_point(|mark| mark.at_us <= *at_us);
    let head = at(scale.place(*at_us));
    let point = |starts: bool| {
        let (act, scale, marks, apart) = (act.clone(), scale.clone(), state.line.marks.clone(), *apart);
        Callback::from(move |event: PointerEvent| {
            let to_us = pointed(&event, starts, |place| {
                let near =
                    scale.thin(&marks, None, apart).into_iter().find(|(mark, _)| (mark - place).abs() < apart / 2.0);
                near.map_or_else(|| scale.when(place), |(_, mark)| mark.at_us)
            });
            if let Some(to_us) = to_us {
                act.emit(Action::Travel(TimelineAction::To(to_us)));
            }
        })
    };
    html! {
        <div id={TRACK} class="track" role="slider" tabindex="0" aria-label={words::MOMENT} aria-valuemin="0" aria-valuemax={state.line.marks.len().to_string()}
            aria-valuenow={passed.to_string()} aria-valuetext={spoken} onpointerdown={point(true)} onpointermove={point(false)} onkeydown={keys(act)}>
            { content }
            if is_past { <span class="track-later" ~style={head.clone()}></span> }
            <span class="track-head" ~style={head} data-says={format!("{}  {said}", line.clock(*at_us))}></span>
        </div>
    }
}

/// The time under the pressed pointer: that of the marker it was pressed on, or else that of its position on the track.
fn pointed(event: &PointerEvent, starts: bool, when: impl Fn(f64) -> u64) -> Option<u64> {
    let track = dom::element(TRACK)?;
    if starts {
        drop(track.set_pointer_capture(event.pointer_id()));
        let mark = event.target_dyn_into::<Element>().and_then(|target| target.closest("[data-at]").ok()?);
        if let Some(at_us) = mark.and_then(|mark| mark.get_attribute("data-at")?.parse().ok()) {
            return Some(at_us);
        }
    }
    let line = track.get_bounding_client_rect();
    let place = ((f64::from(event.client_x()) - line.left()) / line.width()).clamp(0.0, 1.0);
    track.has_pointer_capture(event.pointer_id()).then(|| when(place))
}

/// The track's keyboard handler.
fn keys(act: &Callback<Action>) -> Callback<KeyboardEvent> {
    let act = act.clone();
    Callback::from(move |event: KeyboardEvent| {
        let way = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => TimelineAction::Event { next: false },
            "ArrowRight" | "ArrowUp" => TimelineAction::Event { next: true },
            "Home" => TimelineAction::To(0),
            "End" => TimelineAction::Now,
            _ => return,
        };
        event.prevent_default();
        act.emit(Action::Travel(way));
    })
}

/// The collapsed idle periods, labelled with their durations.
pub fn folds(scale: &Scale) -> Html {
    let fold = |(from, to): (u64, u64)| {
        let (start, end) = (scale.place(from), scale.place(to));
        let style = format!("{}; inline-size: {}%", at(start), Decimal((end - start) * 100.0));
        html! { <span class="track-fold" ~style={style}><small>{ time::length(to - from) }</small></span> }
    };
    scale.folds().map(fold).collect()
}

/// A marker on the track.
pub fn dot(line: &TimelineLayout<'_>, place: f64, mark: &Mark) -> Html {
    let says = format!("{}  {}", line.clock(mark.at_us), mark.words);
    html! {
        <span class={classes!("dot", (place > 0.5).then_some("is-left"))} ~style={at(place)} data-at={mark.at_us.to_string()} data-says={says}>{ sign(mark) }</span>
    }
}

/// A marker's symbol, in the style of the diagram.
pub fn sign(mark: &Mark) -> Html {
    let class = match mark.kind {
        Kind::Typed => "is-typed",
        Kind::Other | Kind::Mended => "node",
        Kind::Vote => "is-vote",
        Kind::Shares => "flag",
        Kind::In => "is-in",
        Kind::CutOff => "is-cut-off",
        Kind::Joined => "is-joined",
        Kind::Leads => "node is-leader",
        Kind::Out => "node is-behind",
        Kind::Error => "is-error",
        Kind::Paused => "node is-paused",
        Kind::Cut => "is-cut",
        Kind::Down => "node is-down",
        Kind::Lost => "is-lost",
    };
    html! { <span class={format!("sign {class}")} aria-hidden="true">{ &mark.on }</span> }
}

#[derive(Properties, PartialEq)]
struct EventListProps {
    events: Shared<Vec<EventLine>>,
    /// The wall-clock time at which the lab started, in milliseconds since the Unix epoch.
    wall_ms: i64,
}

/// The event log, newest first.
#[component]
fn EventList(props: &EventListProps) -> Html {
    if props.events.is_empty() {
        return html! { <p class="empty">{ text::NO_EVENTS }</p> };
    }
    html! {
        <div class="events" tabindex="0" role="group" aria-label={text::EVENTS}>
            <table>
                <thead><tr>{ for text::events::HEAD.iter().map(|head| html! { <th scope="col">{ *head }</th> }) }</tr></thead>
                <tbody>
                    { for props.events.iter().rev().map(|event| html! {
                        <tr class={event.interesting.then_some("is-interesting")}>
                            <td class="mono">{ time::clock(props.wall_ms, 0, event.at_us) }</td>
                            <td>{ event.node.map(text::node_name) }</td>
                            <td>
                                { if event.interesting { text::INTERESTING_MARK } else { "" } }
                                { text::events::event_or_log_message(event, &props.events) }
                            </td>
                            <td class="mono">{ &event.text }</td>
                        </tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}
