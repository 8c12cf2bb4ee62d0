//! The row above a challenge's workspace: its files and views, and the controls for time.

use super::{dashboard::time_of_day, on_click};
use crate::{
    messages::msg,
    state::{State, action::Action, challenge::ChallengeAction, console::ConsoleAction, layout::Pane},
    text,
    view::{
        bar::run::playback_controls,
        kit::{Button, Glyph},
        screen::{diagram_tools, restore_button},
    },
};
use yew::prelude::*;

pub(super) fn tabs(state: &State, dispatch: &Callback<Action>) -> Html {
    let (is_console, dashboard) = (state.console_refresh_key().is_some(), state.challenge.incident.dashboard.as_ref());
    let is_diagram = !is_console && !state.shows_code() && !state.shows_dashboard();
    let view = |glyph: Glyph, name: &'static str, is_shown: bool, action: fn() -> ConsoleAction| {
        html! {
            <button type="button" class="work-tab" aria-pressed={is_shown.to_string()} onclick={dispatch.reform(move |_| Action::Console(action()))}>
                { glyph }{ name }
            </button>
        }
    };
    let views = html! {
        <div class="work-views">
            if state.requires_cause() { { view(Glyph::Pulse, msg!(incident_dashboard), state.shows_dashboard(), || ConsoleAction::ShowDashboard) } }
            if !state.is_incident_open() { { view(Glyph::Diagram, msg!(diagram_view), is_diagram, || ConsoleAction::Show(false)) } }
            { view(Glyph::Table, msg!(console_view), is_console, || ConsoleAction::Show(true)) }
        </div>
    };
    // A diagnosis challenge lists its views first, and a build challenge its files.
    let (first, second) =
        if state.is_diagnosis() { (views, files(state, dispatch)) } else { (files(state, dispatch), views) };
    html! {
        <div class="toolbar work-tabs" role="group" aria-label={msg!(challenge_tabs)}>
            { first }{ second }
            <p class="toolbar-pause" role="status">{ for state.clock.pause_reason.map(|reason| text::pause::explanation(Some(reason))) }</p>
            if is_diagram && !state.is_concealed { { diagram_tools(state, dispatch) } }
            if let Some(dashboard) = dashboard { <time>{ time_of_day(dashboard, state.at_us(), true) }</time> }
            { playback_controls(state, state.shows_timeline() || state.is_incident_open(), dispatch) }
            { restore_button(state, Pane::Cluster, dispatch) }
        </div>
    }
}

fn files(state: &State, dispatch: &Callback<Action>) -> Html {
    let files = &state.challenge.files;
    let tab = |(index, path): (usize, &String)| {
        let is_shown = state.shows_code() && files.shown.as_ref() == Some(path);
        // Include the parent directory, because applications can have files with the same name.
        let name = path.rmatch_indices('/').nth(1).map_or(path.as_str(), |(at, _)| &path[at + 1..]);
        html! {
            <span key={path.clone()} class="work-file">
                <button type="button" class="work-tab" title={path.clone()} aria-pressed={is_shown.to_string()}
                    onclick={on_click(dispatch, ChallengeAction::OpenFile(index))}>{ name }</button>
                if index >= files.permanent {
                    <Button label={msg!(challenge_close_file, name)} glyph={Glyph::Close} class="is-quiet" on={on_click(dispatch, ChallengeAction::CloseFile(index))} />
                }
            </span>
        }
    };
    // The files of a check's run are not the learner's.
    html! { <div class="work-files">if state.test_run().is_none() { { for files.paths.iter().enumerate().map(tab) } }</div> }
}
