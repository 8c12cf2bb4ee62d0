//! The screen of a lesson and of the sandbox: the step on the left, and the diagram above the terminals on the right.

mod faults;
mod toolbar;

pub use self::toolbar::diagram_tools;
use super::{
    cluster::{ClusterView, view_props},
    kit::{Button, Glyph, item},
    lazy_view::LazyView,
    lesson::{experiment, lesson_pane},
    panes::{COLUMN, safe_start, separator_bar},
    starts::start_cards,
    terminal::tabbed_terminals,
    timeline::timeline,
};
use crate::{
    state::{
        Engine, State,
        action::Action,
        layout::{Layout, Pane, Separator},
    },
    text,
};
use yew::prelude::*;

/// The screen.
pub fn screen(state: &State, act: &Callback<Action>) -> Html {
    let layout = &state.layout;
    let class = classes!(
        "screen",
        state.is_concealed.then_some("is-concealed"),
        state.line.visit.is_some().then_some("is-past"),
        state.open_experiment().map(|_| "is-experiment"),
        state.has_tall_terminals().then_some("has-tall-terminals"),
        layout.legend.then_some("has-legend"),
    );
    html! {
        <main id={COLUMN} {class} ~style={pane_sizes(layout)} data-full={layout.full.map(Pane::word)} data-step={state.step().to_string()}
            data-now-ms={(state.at_us() / 1000).to_string()}>
            { lesson_pane(state, act) }
            { separator_bar(Separator::Lesson, layout.percent(Separator::Lesson), act) }
            if let Some(lesson) = state.open_experiment() {
                <section id={Pane::Cluster.id()} class="pane pane-experiment" aria-label={text::pane(Pane::Cluster)} tabindex="-1">
                    { experiment::part(lesson, "result") }
                </section>
            } else {
                { lab(state, act) }
            }
        </main>
    }
}

/// The sizes that the user has given the panes, as CSS properties.
pub fn pane_sizes(layout: &Layout) -> String {
    let size = |(name, separator)| layout.chosen_percent(separator).map(|percent| format!("--{name}: {percent}%;"));
    [("side", Separator::Lesson), ("bench", Separator::Terminals)].into_iter().filter_map(size).collect()
}

/// The diagram, the terminals and the timeline.
fn lab(state: &State, act: &Callback<Action>) -> Html {
    let layout = &state.layout;
    html! {
        <>
            if state.engine == Engine::Stopped {
                { safe_start(&state.crash, &state.labs, act) }
            } else {
                <section id={Pane::Cluster.id()} class="pane pane-cluster" aria-label={text::pane(Pane::Cluster)} tabindex="-1">
                    <h2 class="sr">{ text::pane(Pane::Cluster) }</h2>
                    { toolbar::toolbar(state, act) }
                    { cluster(state, act) }
                </section>
            }
            { separator_bar(Separator::Terminals, layout.percent(Separator::Terminals), act) }
            if state.shows_code() { <div class="screen-code"><LazyView /></div> }
            { tabbed_terminals(state, act) }
            if state.shows_timeline() { { timeline(state, act) } }
        </>
    }
}

fn cluster(state: &State, act: &Callback<Action>) -> Html {
    let has_view = state.layout.tables || state.layout.everything || state.shows_code() || state.inspected.is_some();
    match state.console_moment() {
        Some(moment) => html! { <LazyView console={moment} /> },
        None if state.offers_starts() && !has_view && !state.picture.is_empty() => start_cards(state, act),
        None => html! { <ClusterView ..view_props(state) /> },
    }
}

/// The action that maximizes a pane, or shows all panes again.
pub fn maximize_item(state: &State, pane: Pane, act: &Callback<Action>) -> Html {
    let is_full = state.layout.full == Some(pane);
    let label = if is_full { text::unfill(pane) } else { text::fill(pane) };
    item(label, "", None, act.reform(move |_| Action::Full((!is_full).then_some(pane))))
}

/// The button with which a maximized pane gives its space back.
pub fn restore_button(state: &State, pane: Pane, act: &Callback<Action>) -> Html {
    html! {
        if state.layout.full == Some(pane) {
            <Button label={text::unfill(pane)} glyph={Glyph::Share} class="is-quiet" on={act.reform(|_| Action::Full(None))} />
        }
    }
}
