//! The header above every scene: the nodes with their fault menus, the current faults, and the delivery totals.

use crate::model::order::distinct;
use crate::{
    messages::msg,
    model::stage::short,
    shared::Shared,
    state::{Inspected, action::Action},
    text::{self, faults as fault_words, stage as words},
    view::{
        cluster::Faults,
        kit::{Button, use_act},
        why::ask_lost,
    },
};
use ottla_view::{BrokerCard, ControllerCard, HostFaults, LabInput, LedgerRow, LinkRow, NodeState, ZnodeRow};
use yew::prelude::*;

/// The properties of the diagram's header.
#[derive(Properties, PartialEq)]
pub struct StatusBarProps {
    /// The brokers.
    pub brokers: Vec<Shared<BrokerCard>>,
    /// The controllers.
    pub controllers: Vec<Shared<ControllerCard>>,
    /// The znodes, in ZooKeeper mode.
    pub znodes: Shared<Option<Vec<ZnodeRow>>>,
    /// The links with faults.
    pub links: Shared<Vec<LinkRow>>,
    /// The delivery ledger.
    pub ledger: LedgerRow,
    /// Whether to show the controllers even if all of them are healthy.
    pub all: bool,
    /// Whether the scene is about the controller quorum.
    pub quorum: bool,
    /// Whether "Heal all faults" is offered.
    pub mends: bool,
    /// Whether to include the element in which a lazily loaded scene writes its summary.
    pub has_summary: bool,
}

/// The diagram's header.
#[component]
pub fn StatusBar(props: &StatusBarProps) -> Html {
    let act = use_act();
    let brokers = props.brokers.iter().map(|card| (card.id, card.state, card.faults));
    let controllers = props.controllers.iter().map(|card| (card.id, card.state, card.faults));
    let ids = distinct(brokers.clone().chain(controllers.clone()).map(|(id, ..)| id));
    let is_well = |(_, state, faults): &(i32, NodeState, HostFaults)| {
        (*state, *faults) == (NodeState::Running, HostFaults::default())
    };
    let is_broken = !props.links.is_empty() || !brokers.clone().chain(controllers.clone()).all(|node| is_well(&node));
    let unwell = controllers.clone().any(|node| !is_well(&node));
    let cuts: Vec<(i32, i32)> = props.links.iter().filter(|link| link.cut).map(|link| (link.from, link.to)).collect();
    let boss = props.znodes.iter().flatten().find(|znode| znode.path == "/controller").map(|znode| znode.value);
    let deciders = if props.znodes.is_some() { words::ZOOKEEPER } else { msg!(diagram_controllers) };
    let node = |kind: &'static str, (id, state, host): (i32, NodeState, HostFaults)| {
        let is_down = matches!(state, NodeState::Down | NodeState::NoPower);
        let place = format!("{kind}:{id}{}", if is_down { " mark:down" } else { "" });
        let says = if state == NodeState::Running { words::host(host) } else { text::node_state(state) };
        let is_controller = boss == Some(id) && state == NodeState::Running;
        html! {
            <span key={id} class={classes!("cast-node", super::kit::state_class(state))} data-place={place}>
                <Faults node={id} {state} {host} links={props.links.clone()} nodes={ids.clone()} token={true} />
                if is_controller { <small class="is-office">{ msg!(diagram_controller) }</small> }
                if !says.is_empty() { <small>{ says }</small> }
            </span>
        }
    };
    let ledger = &props.ledger;
    let lost = act.reform(|_: MouseEvent| Action::Inspect(Some(Inspected::Ledger)));
    html! {
        <header class="cast">
            <div class="nodes"><span>{ msg!(diagram_brokers) }</span>{ for brokers.map(|card| node("broker", card)) }</div>
            if props.all || unwell || props.quorum { <div class="nodes"><span>{ deciders }</span>{ for controllers.map(|card| node("controller", card)) }</div> }
            if !cuts.is_empty() { <span class="bad">{ words::cuts(&cuts) }</span> }
            if is_broken && props.mends { <Button label={fault_words::HEAL_ALL} on={act.reform(|_| Action::Lab(LabInput::HealAll))} /> }
            if props.has_summary { <span class="scene-summary"></span> }
            <button type="button" class="account" onclick={lost} data-place={(ledger.lost > 0).then_some("mark:lost")} title={msg!(diagram_totals)}>
                <span class="told">{ msg!(diagram_total_acknowledged, count = short(ledger.acknowledged)) }</span>{ " \u{b7} " }
                <span class={(ledger.lost > 0).then_some("bad")}>{ msg!(diagram_lost, count = ledger.lost) }</span>
            </button>
            if ledger.lost > 0 { { ask_lost(&act, ledger) } }
        </header>
    }
}
