//! The content of the cluster pane: the diagram, the detailed view or tables, all rendered from the same view of the lab.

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
use super::stage::{Details, Stage};
use crate::model::order::distinct;
use crate::{
    model::density::{Density, shown},
    shared::Shared,
    state::{Clock, Inspected, State, cluster::ClusterSnapshot},
    text::cluster as words,
};
use ottla_prose::{Place, Scene, Staging, StepStaging};
use ottla_view::{EventLine, HostFaults, NodeState};
use yew::prelude::*;

/// The properties of [`ClusterView`].
#[derive(Properties, PartialEq)]
pub struct ClusterViewProps {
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
    /// Whether the incident panel replaces the diagram, the details and the tables.
    pub is_concealed: bool,
    /// What the open step draws.
    pub drawing: StepStaging,
    /// The lesson's actors.
    pub staging: Shared<Staging>,
}

/// What the cluster pane shows of the page's state.
pub fn view_props(state: &State) -> ClusterViewProps {
    let (layout, step) = (&state.layout, state.open_step().filter(|_| !state.is_theirs()));
    let has_details = !state.is_concealed;
    let sentences = step.iter().flat_map(|step| &step.pieces).filter_map(|piece| state.place_of(piece));
    ClusterViewProps {
        picture: state.picture.clone(),
        events: state.visible_events(),
        clock: state.clock,
        tables: layout.tables && has_details,
        everything: layout.everything && has_details,
        scene: state.scene().cloned(),
        hidden: step.map(|step| step.hidden(state.stand()).to_vec()).unwrap_or_default(),
        mentioned: sentences.chain(cause_places(state)).collect(),
        hides_solution: state.hides_solution(),
        mends: state.mends_everything(),
        inspected: state.inspected.clone(),
        open_lane: state.open_lane.clone(),
        internal: layout.internal,
        is_concealed: state.is_concealed,
        drawing: state.drawing(),
        staging: state.staging.clone(),
    }
}

/// The places of the causes that "Why?" lists. Each gets a ring in its turn, so the diagram has to draw them.
fn cause_places(state: &State) -> Vec<Place> {
    let Some(Inspected::Why(_, Some(answer))) = &state.inspected else { return Vec::new() };
    answer.causes.iter().filter_map(|cause| Place::parse(cause.place.as_ref()?).ok()).collect()
}

/// The speed of real time, in thousandths.
const REAL_TIME: u32 = 1000;

/// The diagram with its details panel, or the detailed view, or the tables.
#[component]
pub fn ClusterView(props: &ClusterViewProps) -> Html {
    let on_stage = !props.tables && !props.everything;
    if !on_stage || props.picture.is_empty() {
        return html! { <div class="cluster" tabindex="0" role="group" aria-label={words::VIEW}>{ content(props) }</div> };
    }
    html! {
        <div class="stage-and-details">
            <Stage picture={props.picture.clone()} events={props.events.clone()} scene={props.scene.clone()} hidden={props.hidden.clone()} mentioned={props.mentioned.clone()} mends={props.mends} open={props.open_lane.clone()}
                is_concealed={props.is_concealed} hides_solution={props.hides_solution} drawing={props.drawing.clone()}
                staging={props.staging.clone()} travels={props.clock.runs() && props.clock.speed <= REAL_TIME} />
            if let Some(what) = props.inspected.as_ref().filter(|_| !props.is_concealed) { <Details picture={props.picture.clone()} what={what.clone()} internal={props.internal} /> }
        </div>
    }
}

/// Whether there is any fault to heal.
pub fn is_broken(picture: &ClusterSnapshot) -> bool {
    let brokers = picture.brokers.iter().map(|card| (card.state, card.faults));
    let mut nodes = brokers.chain(picture.controllers.iter().map(|card| (card.state, card.faults)));
    !picture.links.is_empty() || nodes.any(|node| node != (NodeState::Running, HostFaults::default()))
}

fn content(props: &ClusterViewProps) -> Html {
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

fn picture_html(props: &ClusterViewProps) -> Html {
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
