//! The cluster pane: the diagram, the detailed view or tables, all rendered from the same view of the lab.

mod assignments;
mod clients;
mod external;
mod faults;
mod groups;
mod in_flight;
mod ledger;
mod node;
mod order_ledger;
mod producer;
mod rows;
mod search;
mod shares;
mod strip;
mod tables;

pub use self::{
    clients::ClientView,
    faults::Faults,
    groups::GroupView,
    ledger::LedgerView,
    node::{BrokerView, ControllerView},
};
use self::{clients::clients, external::outside, groups::groups, in_flight::InFlight, tables::Tables};
use super::{
    kit::{Button, use_act},
    lazy_view::LazyView,
    panes::PaneFrame,
    stage::{Details, Stage},
};
use crate::model::order::distinct;
use crate::{
    messages::msg,
    model::density::{Density, shown},
    shared::Shared,
    state::{Clock, Inspected, action::Action, cluster::ClusterSnapshot, console::ConsoleAction, layout::Pane},
    text::{cluster as words, faults as fault_words},
};
use ottla_prose::{Place, Scene};
use ottla_view::{EventLine, HostFaults, LabInput, NodeState};
use yew::prelude::*;

/// The properties of the cluster pane.
#[derive(Properties, PartialEq)]
pub struct ClusterPaneProps {
    /// The latest view.
    pub picture: ClusterSnapshot,
    /// The events that are not hidden, oldest first.
    pub events: Shared<Vec<EventLine>>,
    /// The playback state.
    pub clock: Clock,
    /// Whether to show the tables.
    pub tables: bool,
    /// Whether to show the detailed view instead of the diagram.
    pub everything: bool,
    /// The scene that the diagram shows; `None` shows all topics.
    pub scene: Option<Scene>,
    /// The diagram elements that are hidden until a question is answered.
    pub hidden: Vec<Place>,
    /// The diagram elements that the open step mentions.
    pub mentioned: Vec<Place>,
    /// Whether the fix for a problem is left for the learner to find.
    #[prop_or_default]
    pub hides_solution: bool,
    /// Whether "Heal all faults" is offered.
    pub mends: bool,
    /// The subject of the details panel.
    pub inspected: Option<Inspected>,
    /// The expanded partition in a large topic.
    pub open_lane: Option<String>,
    /// Whether internal topics are shown.
    pub internal: bool,
    /// Set while the console is open; see [`crate::state::State::console_moment`].
    #[prop_or_default]
    pub console: Option<String>,
    /// Whether the Code view is open beside the diagram.
    #[prop_or_default]
    pub code: bool,
    /// Whether the incident panel replaces the diagram, the details and the tables.
    pub is_concealed: bool,
    /// The results of a challenge's check, shown beside the diagram.
    pub results: Option<Html>,
    /// Whether the pane is maximized.
    pub full: bool,
}

/// The speed of real time, in thousandths.
const REAL_TIME: u32 = 1000;

/// The buttons that choose between the diagram, the console, the Code view, the details and the tables.
fn view_switch(props: &ClusterPaneProps, act: &Callback<Action>) -> Html {
    let is_console = props.console.is_some();
    let is_cluster = !is_console && !props.code;
    let (has_tables, has_everything) = (props.tables, props.everything);
    let switch_to = |tables: bool, everything: bool| {
        let act = act.clone();
        Callback::from(move |_: MouseEvent| {
            let actions = [
                (!is_cluster).then_some(Action::Console(ConsoleAction::Show(false))),
                (tables != has_tables).then_some(Action::Tables),
                (everything != has_everything).then_some(Action::Everything),
            ];
            actions.into_iter().flatten().for_each(|action| act.emit(action));
        })
    };
    let has_details = is_cluster && !props.is_concealed;
    let (is_tables, is_everything) = (has_tables && has_details, has_everything && !has_tables && has_details);
    let to_console = act.reform(|_: MouseEvent| Action::Console(ConsoleAction::Show(true)));
    html! {
        <div class="view-switch" role="group" aria-label={msg!(diagram_views)}>
            <Button label={msg!(diagram_view)} pressed={is_cluster && !is_tables && !is_everything} on={switch_to(false, false)} />
            <Button label={msg!(console_view)} pressed={is_console} on={to_console} />
            <Button label={msg!(code_view)} pressed={props.code} on={act.reform(|_| Action::Console(ConsoleAction::ShowCode))} />
            if !props.is_concealed {
                <Button label={words::EVERYTHING} pressed={is_everything} on={switch_to(false, !is_everything)} />
                <Button label={words::TABLE} key_name="t" pressed={is_tables} on={switch_to(!is_tables, has_everything)} />
            }
        </div>
    }
}

/// The cluster pane.
#[component]
pub fn ClusterPane(props: &ClusterPaneProps) -> Html {
    let act = use_act();
    let ledger = &props.picture.ledger;
    let on_stage = props.code || props.is_concealed || (!props.tables && !props.everything);
    let head = html! {
        <div class="cluster-head">
            { view_switch(props, &act) }
            if !on_stage && props.console.is_none() {
                <span class={classes!("ledger", (ledger.lost > 0).then_some("is-bad"))} title={words::LEDGER}>{ words::ledger(ledger) }</span>
                if props.mends {
                    <Button label={fault_words::HEAL_ALL} disabled={!is_broken(&props.picture)} on={act.reform(|_| Action::Lab(LabInput::HealAll))} />
                }
                <Button label={words::INTERNAL} pressed={props.internal} on={act.reform(|_| Action::Internal)} />
            }
        </div>
    };
    html! {
        <PaneFrame pane={Pane::Cluster} full={props.full} {head}>
            if props.console.is_some() {
                <LazyView console={props.console.clone()} />
            } else if props.code {
                <div class="code-split"><LazyView />{ cluster(props, on_stage) }</div>
            } else if let Some(results) = &props.results {
                <div class="check-split">{ cluster(props, on_stage) }{ results.clone() }</div>
            } else {
                { cluster(props, on_stage) }
            }
        </PaneFrame>
    }
}

fn cluster(props: &ClusterPaneProps, on_stage: bool) -> Html {
    if !on_stage || props.picture.is_empty() {
        return html! { <div class="cluster" tabindex="0" role="group" aria-label={words::VIEW}>{ content(props) }</div> };
    }
    html! {
        <div class="stage-and-details">
            <Stage picture={props.picture.clone()} events={props.events.clone()} scene={props.scene.clone()} hidden={props.hidden.clone()} mentioned={props.mentioned.clone()} mends={props.mends} open={props.open_lane.clone()}
                is_concealed={props.is_concealed} hides_solution={props.hides_solution} travels={props.clock.runs() && props.clock.speed <= REAL_TIME} />
            if let Some(what) = props.inspected.as_ref().filter(|_| !props.is_concealed) { <Details picture={props.picture.clone()} what={what.clone()} internal={props.internal} /> }
        </div>
    }
}

/// Whether there is any fault to heal.
fn is_broken(picture: &ClusterSnapshot) -> bool {
    let brokers = picture.brokers.iter().map(|card| (card.state, card.faults));
    let mut nodes = brokers.chain(picture.controllers.iter().map(|card| (card.state, card.faults)));
    !picture.links.is_empty() || nodes.any(|node| node != (NodeState::Running, HostFaults::default()))
}

fn content(props: &ClusterPaneProps) -> Html {
    let picture = &props.picture;
    if picture.is_empty() {
        // A time above zero means that a view has arrived, and that no server has been started.
        let what = if picture.now_us > 0 { words::NOTHING_RUNS } else { words::STARTING };
        return html! {
            <div class="empty">
                <p role="status">{ what }</p>
                <ottla-engine-progress data-label={words::DOWNLOADING} />
            </div>
        };
    }
    if props.tables {
        return html! { <Tables picture={picture.clone()} internal={props.internal} /> };
    }
    picture_html(props)
}

fn picture_html(props: &ClusterPaneProps) -> Html {
    let picture = &props.picture;
    let replicas = picture.brokers.iter().map(|broker| shown(broker, props.internal).count()).sum();
    let density = Density::for_replicas(replicas);
    let brokers = picture.brokers.iter().map(|broker| broker.id);
    // A server may be both a broker and a controller.
    let nodes = distinct(brokers.chain(picture.controllers.iter().map(|controller| controller.id)));
    html! {
        <div class="picture">
            <h3 class="picture-name">{ if picture.znodes.is_some() { crate::text::stage::ZOOKEEPER } else { words::CONTROLLERS } }</h3>
            <div class="controllers">
                { for picture.controllers.iter().map(|card| html! {
                    <ControllerView key={card.id} card={card.clone()} links={picture.links.clone()} nodes={nodes.clone()} />
                }) }
            </div>
            <h3 class="picture-name">{ words::BROKERS }</h3>
            <div class="brokers">
                { for picture.brokers.iter().map(|card| html! {
                    <BrokerView key={card.id} card={card.clone()} links={picture.links.clone()} nodes={nodes.clone()}
                        internal={props.internal} {density} />
                }) }
            </div>
            { clients(&picture.clients, &picture.writers, picture.now_us) }
            { groups(&picture.groups, props.internal, &ends(picture), picture.now_us) }
            { outside(&picture.book, &picture.search) }
            <LedgerView ledger={picture.ledger.clone()} />
            <InFlight flights={picture.flights.clone()} now_us={picture.now_us} clock={props.clock} />
        </div>
    }
}

/// Each partition's high watermark on its leader, as `(topic, partition, offset)`, for computing lag.
pub fn ends(picture: &ClusterSnapshot) -> Vec<(String, i32, i64)> {
    let replicas = picture.brokers.iter().flat_map(|broker| &broker.replicas);
    let leaders = replicas.filter(|replica| replica.is_leader);
    distinct(leaders.map(|leader| (leader.topic.clone(), leader.partition, leader.high_watermark)))
}
