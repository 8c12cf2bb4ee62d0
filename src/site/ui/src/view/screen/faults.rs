//! The Faults menu, and the faults that are in effect.

use crate::{
    messages::msg,
    model::{faults::faults, order::distinct},
    state::{Inspected, State, action::Action, cluster::ClusterSnapshot, turn::Turn},
    text::{self, faults as words, stage, units::capitalized},
    view::{
        cluster::{Faults, is_broken},
        kit::{Dropdown, Glyph, face},
        why::{ask_lost, ask_service},
    },
};
use ottla_view::{HostFaults, LabInput, NodeAction, NodeState};
use yew::prelude::*;

type Node = (i32, NodeState, HostFaults);

/// The brokers, and the controllers that are not brokers too.
fn nodes(picture: &ClusterSnapshot) -> (Vec<Node>, Vec<Node>) {
    let brokers: Vec<Node> = picture.brokers.iter().map(|card| (card.id, card.state, card.faults)).collect();
    let controllers = picture.controllers.iter().filter(|card| brokers.iter().all(|(id, ..)| *id != card.id));
    let controllers = controllers.map(|card| (card.id, card.state, card.faults)).collect();
    (brokers, controllers)
}

/// The menu, with one row per node.
pub fn menu(state: &State, act: &Callback<Action>) -> Html {
    let picture = &state.picture;
    let (brokers, controllers) = nodes(picture);
    let ids = distinct(brokers.iter().chain(&controllers).map(|(id, ..)| *id));
    let row = |&(node, node_state, host): &Node| {
        let name = text::node_name(node);
        let possible = faults(node_state).into_iter().filter(|(_, is_possible)| *is_possible);
        let button = |(action, _): (NodeAction, bool)| {
            let label = match action {
                NodeAction::Kill => msg!(fault_kill_short),
                NodeAction::PowerCut => return Html::default(),
                action => words::action(action),
            };
            html! {
                <button type="button" class="menu-item" aria-label={msg!(fault_of_node, action = label, node = name)} title={words::does(action)}
                    onclick={act.reform(move |_| Action::Lab(LabInput::Node { node, action }))}>{ label }</button>
            }
        };
        html! {
            <div key={node} class="fault-row">
                <b>{ capitalized(&name) }</b>{ for possible.map(button) }
                <Faults {node} state={node_state} {host} links={picture.links.clone()} nodes={ids.clone()} is_more=true />
            </div>
        }
    };
    let others = if picture.znodes.is_some() { stage::ZOOKEEPER } else { msg!(diagram_controllers) };
    html! {
        <Dropdown label={words::FAULTS} face={face(Glyph::Bolt, words::FAULTS, true)}>
            <div>{ for brokers.iter().map(row) }</div><hr />
            if !controllers.is_empty() { <details><summary>{ others }</summary>{ for controllers.iter().map(row) }</details> }
            if state.mends_everything() {
                <button type="button" class="menu-item" disabled={!is_broken(picture)}
                    onclick={act.reform(|_| Action::Lab(LabInput::HealAll))}>{ words::HEAL_ALL }</button>
            }
        </Dropdown>
    }
}

/// The faults in effect, and the records that they have cost.
pub fn summary(state: &State, act: &Callback<Action>) -> Html {
    let picture = &state.picture;
    let (brokers, controllers) = nodes(picture);
    let fault = |&(id, node_state, host): &Node| {
        let what = if node_state == NodeState::Running { stage::host(host) } else { text::node_state(node_state) };
        (!what.is_empty()).then(|| msg!(fault_in_effect, node = capitalized(&text::node_name(id)), what))
    };
    let mut parts: Vec<String> = brokers.iter().chain(&controllers).filter_map(fault).collect();
    let cuts: Vec<(i32, i32)> = picture.links.iter().filter(|link| link.cut).map(|link| (link.from, link.to)).collect();
    parts.extend((!cuts.is_empty()).then(|| stage::cuts(&cuts)));
    let (text, lost) = (parts.join(" \u{b7} "), picture.ledger.lost);
    html! {
        <div class="toolbar-faults">
            <span title={text.clone()}>{ text }</span>
            if lost > 0 {
                <button type="button" class="button is-quiet" onclick={act.reform(|_| Action::Inspect(Some(Inspected::Ledger)))}>
                    { msg!(diagram_lost, count = lost) }
                </button>
                { ask_lost(act, &picture.ledger) }
            }
            // The answer could give a prediction away.
            if !matches!(state.turn(), Some(Turn::Question(_))) { { ask_service(act, &state.events) } }
        </div>
    }
}
