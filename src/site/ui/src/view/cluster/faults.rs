//! The fault menu of a broker or controller.
//!
//! Every button sends an input that is recorded in the journal. A toggle heals the fault that it injected.

use crate::{
    messages::msg,
    model::faults::{LOSSY_PERCENT, LinkState, SLOW_LINK_MS, both_ways, clock_faults, disk_faults, faults},
    shared::Shared,
    state::{STAGE, action::Action},
    text::{self, faults as words},
    view::kit::{Button, Glyph, Menu, use_act},
};
use ottla_view::{HostFaults, LAPTOP, LabInput, LinkAction, LinkRow, NodeAction, NodeState};
use yew::prelude::*;

/// The laptop's id as the end of a link. It is 0 unless a node has that id, as many do in Compose files.
fn laptop_end(nodes: &[i32]) -> i32 {
    if nodes.contains(&0) { LAPTOP } else { 0 }
}

/// The properties of the fault menu.
#[derive(Properties, PartialEq)]
pub struct FaultsProps {
    /// The node.
    pub node: i32,
    /// The state of its process.
    pub state: NodeState,
    /// The faults on its host.
    pub host: HostFaults,
    /// Links that are cut, slow or lossy.
    pub links: Shared<Vec<LinkRow>>,
    /// All nodes.
    pub nodes: Vec<i32>,
    /// Whether the node's icon in the diagram acts as the menu's button.
    #[prop_or_default]
    pub token: bool,
    /// Whether the button ends the node's row in the Faults menu.
    #[prop_or_default]
    pub is_more: bool,
}

/// A node's fault menu.
#[component]
pub fn Faults(props: &FaultsProps) -> Html {
    let act = use_act();
    let chosen = use_state(|| 0_u32);
    let (node, state, host) = (props.node, props.state, props.host);
    let (links, nodes) = (props.links.clone(), props.nodes.clone());
    let panel = {
        let chosen = chosen.clone();
        Callback::from(move |()| {
            let say = |inputs: Vec<LabInput>, closes: bool| {
                let (act, chosen) = (act.clone(), chosen.clone());
                Callback::from(move |_: MouseEvent| {
                    inputs.iter().for_each(|input| act.emit(Action::Lab(input.clone())));
                    if closes {
                        chosen.set(*chosen + 1);
                    }
                })
            };
            let node_buttons = faults(state).into_iter().map(|(action, possible)| {
                let on = say(vec![LabInput::Node { node, action }], true);
                html! {
                    <p class="menu-does"><Button label={words::action(action)} disabled={!possible} {on} /><small>{ words::does(action) }</small></p>
                }
            });
            let toggle = |(at, (action, on)): (usize, (NodeAction, bool)), labels: &[&'static str]| {
                let press = say(vec![LabInput::Node { node, action }], false);
                html! { <Button label={labels[at]} pressed={on} on={press} /> }
            };
            let disk = disk_faults(host).into_iter().enumerate().map(|fault| toggle(fault, &words::DISK_FAULTS));
            let clock = clock_faults(host).into_iter().enumerate().map(|fault| toggle(fault, &words::CLOCK_FAULTS));
            let others = [LAPTOP].into_iter().chain(nodes.iter().copied()).filter(|other| *other != node);
            html! {
                <>
                    <div class="menu-part">{ for node_buttons }</div>
                    <div class="menu-part">
                        <p class="menu-name">{ words::DISK }</p>
                        <div class="menu-row" role="group" aria-label={words::DISK}>{ for disk }</div>
                        <p class="menu-name">{ words::CLOCK }</p>
                        <div class="menu-row" role="group" aria-label={words::CLOCK}>{ for clock }</div>
                    </div>
                    <div class="menu-part">
                        <p class="menu-name">{ words::LINKS }</p>
                        { for others.map(|other| {
                            let end = if other == LAPTOP { laptop_end(&nodes) } else { other };
                            link_row(node, (other, end), LinkState::between(&links, node, end), &|inputs| say(inputs, false))
                        }) }
                    </div>
                </>
            }
        })
    };
    let (word, label) = match props.is_more {
        true => (msg!(fault_more), msg!(fault_more_for, node = text::node_name(node))),
        false => (words::FAULTS, words::menu(node)),
    };
    html! {
        <Menu {label} words={if props.token { node.to_string() } else { word.to_owned() }}
            glyph={(!props.token && !props.is_more).then_some(Glyph::Bolt)} acts_on={props.token.then_some(STAGE)} {panel} chosen={*chosen} />
    }
}

/// The state of the link to another node, and its fault buttons. These use `aria-disabled`, so that a disabled button
/// keeps the focus. `end` is the other node's id in a link.
fn link_row(
    node: i32,
    (other, end): (i32, i32),
    state: LinkState,
    say: &dyn Fn(Vec<LabInput>) -> Callback<MouseEvent>,
) -> Html {
    let inputs = |action: LinkAction| {
        let both = both_ways(node, end, action);
        both.into_iter().map(|(from, to, action)| LabInput::Link { from, to, action }).collect::<Vec<_>>()
    };
    let one_way = vec![LabInput::Link { from: node, to: end, action: LinkAction::Cut }];
    let wholly_cut = state.cut_out && state.cut_in;
    let (slow, lossy) = (state.extra_ms > 0, state.lossy_percent > 0);
    let button = |what: &'static str, inputs: Vec<LabInput>, off: bool, pressed: Option<bool>| {
        let onclick = if off { Callback::noop() } else { say(inputs) };
        html! {
            <button type="button" class="button" {onclick} aria-label={words::link_label(what, node, other)}
                aria-disabled={off.then_some("true")} aria-pressed={pressed.map(|on| on.to_string())}>{ what }</button>
        }
    };
    html! {
        <div class="menu-link" role="group" aria-label={words::link(other)}>
            <span class="menu-link-name">{ text::node_name(other) }<small>{ words::link_state(state) }</small></span>
            { button(words::CUT, inputs(LinkAction::Cut), wholly_cut, None) }
            { button(words::CUT_OUT, one_way, state.cut_out, None) }
            { button(words::SLOW, inputs(LinkAction::Slow(if slow { 0 } else { SLOW_LINK_MS })), false, Some(slow)) }
            { button(words::LOSSY, inputs(LinkAction::Lossy(if lossy { 0 } else { LOSSY_PERCENT })), false, Some(lossy)) }
            { button(words::HEAL, inputs(LinkAction::Heal), state.is_whole(), None) }
        </div>
    }
}

/// Badges for a host's disk and clock faults.
pub fn host_notes(host: HostFaults) -> Html {
    let notes = words::host_notes(host);
    if notes.is_empty() {
        return Html::default();
    }
    html! {
        <ul class="link-notes">
            { for notes.into_iter().map(|note| html! {
                <li class="badge is-warn">{ Glyph::Warn }{ note }</li>
            }) }
        </ul>
    }
}
