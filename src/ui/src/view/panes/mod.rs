//! The three panes of a challenge, and the separators between them. Each pane is a named landmark.

mod cluster;
mod safe;
mod separator;

pub use self::{safe::safe_start, separator::separator_bar};
use super::{
    kit::{Button, Glyph, use_act},
    lesson::challenge_pane,
    share::arrival,
    terminal::terminals_pane,
};
use crate::{
    state::{
        Engine, State,
        action::Action,
        layout::{Pane, Separator},
    },
    text,
};
use yew::prelude::*;

/// The id of the element that the separators measure.
pub const COLUMN: &str = "panes";

/// The three panes.
pub fn panes(state: &State, act: &Callback<Action>) -> Html {
    let layout = &state.shown_layout();
    let class = classes!(
        "panes",
        state.is_concealed.then_some("is-concealed"),
        state.line.visit.is_some().then_some("is-past")
    );
    let sizes = format!(
        "--lesson: {}%; --terminals: {}%",
        layout.percent(Separator::Lesson),
        layout.percent(Separator::Terminals)
    );
    html! {
        <main id={COLUMN} {class} ~style={sizes} data-current={layout.current.word()} data-full={layout.full.map(Pane::word)}
            data-now-ms={(state.at_us() / 1000).to_string()}>
            if let Some(says) = &state.linked.says {
                <PaneFrame pane={Pane::Lesson} full={false}>
                    <div class="lesson-scroll" tabindex="0"><article class="lesson">{ arrival(state, act, says) }</article></div>
                </PaneFrame>
            } else {
                { challenge_pane(state) }
            }
            { separator_bar(Separator::Lesson, layout.percent(Separator::Lesson), act) }
            if state.engine == Engine::Stopped { { safe_start(&state.crash, &state.labs, act) } } else { { cluster::cluster_pane(state, act) } }
            { separator_bar(Separator::Terminals, layout.percent(Separator::Terminals), act) }
            { terminals_pane(state, act) }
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
