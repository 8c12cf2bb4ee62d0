//! The "Why?" buttons, and the answer in the details panel.
//!
//! Questions are derived from the latest view. Each cause links to its time and highlights its element in the diagram.

use super::{kit::Button, lesson::Ring, stage::name, timeline::go};
use crate::{
    model::time::clock,
    state::{
        Answer, Inspected,
        action::Action,
        cluster::ClusterSnapshot,
        timeline::TimelineAction,
        what_if::WhatIfAction,
        why_offers::{Explained, OfferAction},
    },
    text::{events::event_or_log_message, stage::program, why as words},
};
use gloo_timers::callback::Timeout;
use ottla_prose::Place;
use ottla_view::{
    Cause, EventKind, EventLine, LedgerEntryKind, LedgerEntryRow, LedgerRow, NodeState, PositionRow, ServiceEvent,
    Symptom,
};
use std::{cell::Cell, rc::Rc};
use yew::prelude::*;

/// A group counts as lagging if a member's lag in a partition exceeds this.
const FEW: i64 = 8;

/// The CSS selector for the "Why?" buttons.
pub const ASK: &str = ".ask-why";

/// How long a problem must stay on the page before the engine is asked about it, in milliseconds. In a flood of warnings,
/// most are replaced sooner.
const SETTLE_MS: u32 = 100;

/// A button that asks why a problem occurred. It appears only if the engine knows.
pub fn ask(act: &Callback<Action>, symptom: Symptom, label: impl Into<AttrValue>) -> Html {
    html! { <WhyButton act={act.clone()} {symptom} label={label.into()} /> }
}

#[derive(Properties, PartialEq)]
struct WhyButtonProps {
    act: Callback<Action>,
    symptom: Symptom,
    label: AttrValue,
}

#[component]
fn WhyButton(WhyButtonProps { act, symptom, label }: &WhyButtonProps) -> Html {
    let explained = use_context::<Explained>().unwrap_or_default();
    let report = act.reform(Action::Offer);
    use_effect_with(symptom.clone(), move |symptom| {
        let (symptom, is_added) = (symptom.clone(), Rc::new(Cell::new(false)));
        let timeout = Timeout::new(SETTLE_MS, {
            let (report, symptom, is_added) = (report.clone(), symptom.clone(), is_added.clone());
            move || {
                is_added.set(true);
                report.emit(OfferAction::Add(symptom));
            }
        });
        move || {
            drop(timeout);
            if is_added.get() {
                report.emit(OfferAction::Remove(symptom));
            }
        }
    });
    if !explained.contains(symptom) {
        return Html::default();
    }
    let symptom = symptom.clone();
    let onclick = act.reform(move |event: MouseEvent| {
        // Otherwise a click inside a terminal would focus its input.
        event.stop_propagation();
        Action::Inspect(Some(Inspected::Why(symptom.clone(), None)))
    });
    html! { <button type="button" class="ask-why" {onclick}>{ label }</button> }
}

/// The "Why?" button for a ledger entry.
pub fn ask_of(act: &Callback<Action>, entry: &LedgerEntryRow) -> Html {
    let lane = format!("{}-{}", entry.topic, entry.partition);
    ask(act, Symptom::Records(entry.kind, lane, entry.first_offset), words::WHY)
}

/// The "Why?" button for the most recently lost records.
pub fn ask_lost(act: &Callback<Action>, ledger: &LedgerRow) -> Html {
    let lost = |entry: &&LedgerEntryRow| entry.kind == LedgerEntryKind::Lost && !entry.found_again;
    ledger.entries.iter().rev().find(lost).map(|entry| ask_of(act, entry)).unwrap_or_default()
}

/// The "Why?" button for the newest failed task, late record or rejected schema, while the engine can explain it.
pub fn ask_service(act: &Callback<Action>, events: &[EventLine]) -> Html {
    let newest = open_problem(events);
    newest.map(|(event, question)| ask(act, Symptom::Complaint(event.text.clone()), question)).unwrap_or_default()
}

/// The newest event that has a question. A rejection has none once a schema has been registered after it.
fn open_problem(events: &[EventLine]) -> Option<(&EventLine, &'static str)> {
    let is = |event: &EventLine, kind| event.what == EventKind::Service(kind);
    let registered = events.iter().rposition(|event| is(event, ServiceEvent::SchemaRegistered));
    let is_open =
        |(index, event): &(usize, &EventLine)| !is(event, ServiceEvent::SchemaRejected) || Some(*index) > registered;
    events
        .iter()
        .enumerate()
        .rev()
        .filter(is_open)
        .find_map(|(_, event)| Some((event, words::service_question(&event.what)?)))
}

/// The "Why?" button for the selected element, if it has a problem.
pub fn ask_about(act: &Callback<Action>, picture: &ClusterSnapshot, what: &Inspected) -> Html {
    let found = symptom(picture, what);
    found.map(|symptom| ask(act, symptom.clone(), question(picture, &symptom))).unwrap_or_default()
}

fn symptom(picture: &ClusterSnapshot, what: &Inspected) -> Option<Symptom> {
    match what {
        Inspected::Node(id) => {
            let brokers = picture.brokers.iter().map(|card| (card.id, card.state));
            let mut nodes = brokers.chain(picture.controllers.iter().map(|card| (card.id, card.state)));
            nodes.any(|(node, state)| node == *id && state != NodeState::Running).then_some(Symptom::Down(*id))
        }
        Inspected::Program(pid) => program_symptom(picture, *pid),
        Inspected::Lane(lane) => {
            let (topic, number) = lane.rsplit_once('-')?;
            let topic = picture.topics.iter().find(|row| row.name == topic)?;
            let row = topic.partitions.iter().find(|row| row.partition.to_string() == number)?;
            let out = row.replicas.iter().find(|id| !row.isr.contains(id));
            match row.leader {
                None => Some(Symptom::Leaderless(lane.clone())),
                Some(_) => out.map(|id| Symptom::OutOfSync(lane.clone(), *id)),
            }
        }
        _ => None,
    }
}

fn program_symptom(picture: &ClusterSnapshot, pid: u32) -> Option<Symptom> {
    let card = picture.clients.iter().find(|card| card.pid == pid)?;
    if card.refused.is_some() {
        return Some(Symptom::Refused(pid));
    }
    if card.producer.iter().flat_map(|producer| &producer.partitions).any(|row| row.waiting + row.in_flight > 0) {
        return Some(Symptom::Waits(pid));
    }
    let group = picture.groups.iter().find(|group| Some(&group.id) == card.group.as_ref())?;
    let id = || group.id.clone();
    let lag = |row: &PositionRow| row.end.unwrap_or(0) - row.committed.or(row.position).unwrap_or(0);
    if card.member.is_some() && card.positions.is_empty() && group.members.len() > 1 {
        Some(Symptom::Idle(pid))
    } else if picture.book.as_ref().is_some_and(|book| book.repeated > 0) {
        Some(Symptom::ReadAgain(id()))
    } else if card.positions.iter().any(|row| lag(row) > FEW) {
        Some(Symptom::Behind(id()))
    } else {
        (group.generation > 1).then(|| Symptom::SharedOut(id()))
    }
}

/// The text of the question.
pub fn question(picture: &ClusterSnapshot, symptom: &Symptom) -> String {
    words::question(symptom, |pid| called(picture, pid))
}

fn called(picture: &ClusterSnapshot, pid: u32) -> String {
    let ended = || picture.ended.iter().find(|ended| ended.pid == pid);
    match picture.clients.iter().find(|card| card.pid == pid) {
        Some(card) => name(card),
        None => ended().map_or_else(|| words::A_PROGRAM.to_owned(), |ended| program(&ended.command, ended.terminal)),
    }
}

/// The answer: a general explanation, the causes and advice.
pub fn answer(
    act: &Callback<Action>,
    picture: &ClusterSnapshot,
    symptom: &Symptom,
    Answer { causes, instead }: &Answer,
) -> Html {
    let [because, helps] = words::answer(symptom);
    let helps = causes.first().and_then(|cause| words::service_advice(&cause.event.what)).unwrap_or(helps);
    let said = causes.iter().filter_map(|cause| Some((cause, words::cause(&cause.event, |pid| called(picture, pid))?)));
    let mut said: Vec<(&Cause, String)> = said.collect();
    if said.is_empty() {
        said = causes.iter().map(|cause| (cause, event_or_log_message(&cause.event, &[]))).collect();
    }
    let last = said.len().wrapping_sub(1);
    // The latest cause at or before the displayed time.
    let current = said.iter().position(|(cause, _)| cause.event.at_us <= picture.now_us && picture.live.is_none());
    html! {
        <>
            <p>{ if said.is_empty() { words::UNKNOWN } else { because } }</p>
            if let Some(offer) = instead {
                <Button label={words::see_it(&offer.words)} class="see-it" on={
                    let differ = WhatIfAction::With(Box::new(offer.variation.clone()));
                    act.reform(move |_| Action::Differ(differ.clone()))
                } />
            }
            <ol class="causes">{ for said.into_iter().enumerate().map(|(nth, (cause, says))| {
                let at_us = cause.event.at_us;
                let place = cause.place.as_ref().filter(|_| current == Some(nth)).and_then(|place| Place::parse(place).ok());
                html! {
                    <li>
                        <button type="button" disabled={picture.live.is_some()} aria-current={(current == Some(nth)).then_some("step")} onclick={go(act, TimelineAction::To(at_us))}>
                            <time>{ clock(picture.wall_ms, picture.now_us, at_us) }</time><span>{ says }</span>
                            if nth == last { <small>{ words::BEGAN }</small> }
                        </button>
                        if let Some(place) = place { <Ring {place} /> }
                    </li>
                }
            }) }</ol>
            <p class="muted">{ helps }</p>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ServiceEvent::{SchemaRegistered, SchemaRejected, TaskFailed};

    #[test]
    fn a_registered_schema_closes_only_an_earlier_rejection() {
        for (kinds, expected) in [
            (&[SchemaRegistered, SchemaRejected][..], Some(SchemaRejected)),
            (&[SchemaRejected, SchemaRegistered], None),
            (&[TaskFailed, SchemaRegistered], Some(TaskFailed)),
            (&[TaskFailed, SchemaRejected, SchemaRegistered], Some(TaskFailed)),
        ] {
            let line = |kind: &ServiceEvent| {
                let (what, text) = (EventKind::Service(*kind), String::new());
                EventLine { id: 0, at_us: 0, node: None, text, what, because: None, interesting: true }
            };
            let events = Vec::from_iter(kinds.iter().map(line));
            let found = open_problem(&events).map(|(event, _)| event.what.clone());
            assert_eq!(found, expected.map(EventKind::Service), "{kinds:?}");
        }
    }
}
