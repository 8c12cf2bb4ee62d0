//! The diagram, which shows only what the open step is about: producers at the top, logs in the middle and consumers
//! below.
//!
//! It is rendered from the latest view. Elements that lessons refer to are named in `data-place`.

mod actor;
mod animation;
mod arrows;
mod brokers;
mod calls;
mod connections;
mod context;
mod details;
mod fit;
mod history;
mod incident;
mod kit;
mod lag;
mod lanes;
mod latest;
mod lazy;
mod legend;
mod metrics;
mod networks;
mod outside;
mod pipeline;
mod placement;
mod producer;
mod program;
mod quorum;
mod rates;
mod replicas;
mod sequence;
mod status_bar;
mod tiles;
mod zookeeper;

use self::{arrows::Arrows, context::SceneContext, status_bar::StatusBar};
pub use self::{
    details::{Details, facts},
    kit::name,
};
use super::kit::{Glyph, use_act};
use crate::{
    dom,
    messages::msg,
    model::stage::MAX_LANES,
    shared::Shared,
    state::{STAGE, cluster::ClusterSnapshot},
};
use ottla_prose::{Figure, Mark, Place, Scene, Show, Staging, StepStaging};
use ottla_view::{EventLine, TopicRow};
use yew::prelude::*;

/// The properties of the diagram.
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The latest view.
    pub picture: ClusterSnapshot,
    /// The events that are not hidden, oldest first.
    pub events: Shared<Vec<EventLine>>,
    /// The scene to show; `None` shows everything.
    pub scene: Option<Scene>,
    /// The elements that are hidden until a question is answered.
    pub hidden: Vec<Place>,
    /// The elements that the open step mentions.
    #[prop_or_default]
    pub mentioned: Vec<Place>,
    /// Whether the fix for a problem is left for the learner to find.
    #[prop_or_default]
    pub hides_solution: bool,
    /// Whether "Heal all faults" is offered.
    pub mends: bool,
    /// The expanded partition in a large topic.
    pub open: Option<String>,
    /// Whether to animate records, which requires time to run slowly enough to follow them.
    pub travels: bool,
    /// Whether this is the second diagram in a comparison.
    #[prop_or_default]
    pub beside: bool,
    /// Whether the incident panel replaces the diagram.
    #[prop_or_default]
    pub is_concealed: bool,
    /// What the open step draws.
    pub drawing: StepStaging,
    /// The lesson's actors.
    pub staging: Shared<Staging>,
    /// Whether the nodes and their faults are shown even if the step does not mention them.
    #[prop_or_default]
    pub has_status_bar: bool,
}

/// The diagram.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let act = use_act();
    let (whole, is_live) = (use_node_ref(), props.picture.live.is_some());
    // The live page has no steps, so its scale is reset when a client comes or goes.
    let step = (props.scene.clone(), props.drawing.clone(), if is_live { props.picture.clients.len() } else { 0 });
    let width = fit::use_fit(&whole, step, !props.has_status_bar || is_live);
    let width = if props.drawing.terms.is_some() { width.min(fit::MAX_STAGED_WIDTH) } else { width };
    let renders = use_mut_ref(|| 0_u64);
    let render = renders.replace_with(|count| *count + 1);
    let everything = Scene { marks: vec![Mark::Confirmed, Mark::Bookmarks], ..Scene::default() };
    let scene = props.scene.as_ref().unwrap_or(&everything);
    let s = SceneContext {
        picture: &props.picture,
        events: &props.events,
        scene,
        act: &act,
        width,
        drawing: &props.drawing,
        actors: &props.staging.actors,
        is_narrow: dom::is_narrow(),
        hidden: &props.hidden,
        mentioned: &props.mentioned,
        hides_solution: props.hides_solution,
        is_overview: props.scene.is_none() || is_live,
        open: props.open.as_deref(),
    };
    let bundle = lazy::bundle(&s).filter(|_| !props.is_concealed && !is_live);
    let mount = lazy::use_mount(bundle, whole.clone(), act.clone());
    html! {
        <div class={classes!("stage", s.is_staged().then_some("is-staged"))} id={(!props.beside).then_some(STAGE)} ref={whole} tabindex="0" role="group" aria-label={msg!(diagram_label)}>
            if props.is_concealed {
                { incident::draw(&s) }
            } else {
                if props.has_status_bar || needs_nodes(&s) {
                    <StatusBar brokers={props.picture.brokers.clone()} controllers={props.picture.controllers.clone()} links={props.picture.links.clone()}
                        znodes={props.picture.znodes.clone()} ledger={props.picture.ledger.clone()} all={props.scene.is_none()} quorum={scene.show == Show::Quorum} mends={props.mends} has_summary={bundle.is_some()} />
                } else if bundle.is_some() {
                    <div class="cast"><span class="scene-summary"></span></div>
                }
                if let Some(bundle) = bundle { { lazy::draw(&s, bundle, &mount, props) } }
                if bundle.is_none() || mount.shows_topics { { draw(&s) } }
                { metrics::draw(&s) }
                { legend::legend(is_live) }
                <Arrows {render} />
                <animation::Animation picture={props.picture.clone()} moves={props.travels} />
                <span class="eye stage-eye">{ Html::from(Glyph::Eye) }</span>
            }
        </div>
    }
}

/// Whether the step refers to a node or to the totals, and its scene does not draw them.
fn needs_nodes(s: &SceneContext<'_>) -> bool {
    let has_brokers = matches!(s.scene.show, Show::Copies | Show::Homes);
    s.mentioned.iter().any(|place| match place.as_str().split_once(':').unwrap_or_default() {
        ("controller", _) => s.scene.show != Show::Quorum,
        ("broker", _) | ("mark", "down") => !has_brokers,
        ("mark", "lost") => s.scene.show != Show::Copies || !s.is_staged(),
        _ => false,
    })
}

fn draw(s: &SceneContext<'_>) -> Html {
    match s.drawing.figure {
        Some(Figure::Brokers) => return brokers::draw(s),
        Some(Figure::Rates) => return rates::draw(s),
        Some(_) => return calls::draw(s),
        None => {}
    }
    let topics = s.topics();
    let lanes: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    let is_crowd =
        lanes > MAX_LANES || (!s.is_live() && topics.iter().any(|topic| topic.partitions.len() > tiles::MAX_LANES));
    match s.scene.show {
        Show::Copies | Show::Files | Show::History | Show::Lag | Show::Writer if topics.is_empty() => lanes::draw(s),
        Show::Lanes | Show::Console if is_crowd => {
            html! { <div class="parts is-crowd">{ for topics.into_iter().map(|topic: &TopicRow| tiles::board(s, topic)) }</div> }
        }
        Show::Lanes | Show::Console => lanes::draw(s),
        Show::Copies => replicas::draw(s),
        Show::Homes => placement::homes(s),
        Show::Files => placement::files(s),
        Show::History => history::draw(s),
        Show::Lag => lag::draw(s),
        Show::Quorum => match &*s.picture.znodes {
            Some(znodes) => zookeeper::draw(s, znodes),
            None => quorum::draw(s),
        },
        Show::Transactions => pipeline::transactions(s),
        Show::Outside => pipeline::outside(s),
        Show::Writer => producer::draw(s),
        Show::Networks => networks::draw(s),
        Show::Topology | Show::Windows | Show::Connect | Show::Schemas | Show::Security => Html::default(),
    }
}
