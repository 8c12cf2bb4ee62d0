//! The three panes and the separators between them. Each pane is a named landmark.

mod safe;
mod separator;

use self::{safe::safe_start, separator::separator_bar};
use super::{
    cluster::ClusterPane,
    kit::{Button, Glyph, use_act},
    lesson::{CheckResults, LessonPane, challenge_pane},
    share::arrival,
    terminal::{TerminalsPane, terminals_pane},
};
use crate::{
    state::{
        Engine, State,
        action::Action,
        layout::{Pane, Separator},
    },
    text,
};
use ottla_prose::{Block, Place};
use yew::prelude::*;

/// The id of the element that the separators measure.
pub const COLUMN: &str = "panes";
/// The rows of output that a phone shows below a step.
const PHONE_ROWS: usize = 2;

/// The three panes.
pub fn panes(state: &State, act: &Callback<Action>) -> Html {
    let layout = &state.shown_layout();
    let step = state.steps.steps.get(state.step()).filter(|_| !state.is_theirs());
    let hidden = step.map(|step| step.hidden(state.stand()).to_vec()).unwrap_or_default();
    let looks = step.iter().flat_map(|step| &step.pieces).filter_map(|piece| match &piece.block {
        Block::Look { place, .. } => Some(place.clone()),
        _ => None,
    });
    let mentioned: Vec<Place> = looks.collect();
    let class = classes!(
        "panes",
        state.is_concealed.then_some("is-concealed"),
        state.line.visit.is_some().then_some("is-past"),
        state.widens_terminal().then_some("has-wide-output"),
        state
            .featured_output()
            .is_some_and(|output| output.is_wide || output.rows > PHONE_ROWS)
            .then_some("has-tall-output"),
    );
    let sizes = format!(
        "--lesson: {}%; --terminals: {}%",
        layout.percent(Separator::Lesson),
        layout.percent(Separator::Terminals)
    );
    let results = state
        .shown_report()
        .map(|report| html! { <CheckResults report={report.clone()} is_stale={state.challenge.is_stale} /> });
    html! {
        <main id={COLUMN} {class} ~style={sizes} data-current={layout.current.word()}
            data-steps={(!state.steps.steps.is_empty() || state.linked.says.is_some()).then_some("")}
            data-full={layout.full.map(Pane::word)}>
            if let Some(says) = &state.linked.says { { arrival(state, act, says) } }
            else if let Some(pane) = challenge_pane(state) { { pane } }
            else { <LessonPane lesson={state.lesson.clone()} status={state.status.clone()} blocks={state.blocks.clone()} has_no_text={state.has_no_text} steps={state.steps.clone()} all_steps={state.all_steps} can_go_back={!state.is_theirs()} missed={state.missed.clone()} goals={state.goals.clone()} said={state.said.clone()}
                progress={state.course_seen().clone()} commands={state.commands.clone()} new_cluster={state.new_cluster.clone()} waits={state.clock.waits} full={layout.full == Some(Pane::Lesson)} /> }
            if let Some(point) = state.starting_point() {
                <div class="starts-dock">{ super::starts::start_ideas(state) } if state.offers_starts() { <button type="button" class="button" onclick={act.reform(|_| Action::Start(crate::state::starts::StartAction::Run))}>{ super::starts::start_label(point) }</button> }</div>
            }
            if state.offers_starts() && state.console_moment().is_none() && !state.shows_code() && !layout.everything { { super::starts::start_cards(state, act) } }
            { separator_bar(Separator::Lesson, layout.percent(Separator::Lesson), act) }
            if state.engine == Engine::Stopped {
                { safe_start(&state.crash, &state.labs, act) }
            } else {
                <ClusterPane picture={state.picture.clone()} events={state.visible_events()} clock={state.clock} tables={layout.tables} everything={layout.everything}
                    scene={state.scene().cloned()} is_concealed={state.is_concealed} {results} {hidden} {mentioned} mends={state.mends_everything()} inspected={state.inspected.clone()} open_lane={state.open_lane.clone()}
                    hides_solution={state.hides_solution()} console={state.console_moment()} code={state.shows_code()} internal={layout.internal} full={layout.full == Some(Pane::Cluster)} />
            }
            { separator_bar(Separator::Terminals, layout.percent(Separator::Terminals), act) }
            { terminals_pane(&TerminalsPane {
                terminals: state.terminals.all.clone(),
                first: state.first_terminal(),
                current: state.terminals.current,
                history: state.terminals.history.clone(),
                vocabulary: state.vocabulary.clone(),
                full: layout.full == Some(Pane::Terminals),
                has_room: state.terminals.has_room(),
                waits: state.clock.waits,
                engine: state.engine,
            }, act) }
        </main>
    }
}

/// The properties of a pane's frame.
#[derive(Properties, PartialEq)]
pub struct PaneFrameProps {
    /// The pane.
    pub pane: Pane,
    /// Whether it is maximized.
    pub full: bool,
    /// Additional content for its header.
    #[prop_or_default]
    pub head: Html,
    /// Its contents.
    pub children: Html,
}

/// A pane's frame: a landmark with a header, a body and a maximize button.
#[component]
pub fn PaneFrame(props: &PaneFrameProps) -> Html {
    let act = use_act();
    let (pane, full) = (props.pane, props.full);
    let (label, glyph) = if full { (text::unfill(pane), Glyph::Share) } else { (text::fill(pane), Glyph::Full) };
    html! {
        <section id={pane.id()} class={classes!("pane", format!("pane-{}", pane.word()))} aria-label={text::pane(pane)}
            tabindex="-1">
            <header class="pane-head">
                if pane == Pane::Lesson {
                    // The lesson has its own heading.
                    <span class="pane-name" aria-hidden="true">{ text::pane(pane) }</span>
                } else {
                    <h2 class="pane-name">{ text::pane(pane) }</h2>
                }
                { props.head.clone() }
                <Button {label} {glyph} class="pane-full" on={act.reform(move |_| Action::Full((!full).then_some(pane)))} />
            </header>
            { props.children.clone() }
        </section>
    }
}
