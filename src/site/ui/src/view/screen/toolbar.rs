//! The row above the diagram: the choice of view, the faults, and the controls for time.

use super::{faults, maximize_item, restore_button};
use crate::{
    messages::msg,
    state::{
        Inspected, State,
        action::Action,
        console::ConsoleAction,
        layout::{Pane, Part},
    },
    text::{self, cluster as words},
    view::{
        bar::run::run_controls,
        kit::{Dropdown, Glyph, face, item},
    },
};
use yew::prelude::*;

/// The toolbar.
pub fn toolbar(state: &State, act: &Callback<Action>) -> Html {
    let has_timeline = state.shows_timeline();
    html! {
        <div class="toolbar">
            { views(state, act) }
            if !state.is_concealed { { faults::menu(state, act) }{ faults::summary(state, act) } }
            <p class="toolbar-pause" role="status">{ for state.clock.waits.map(|waits| text::pause::sentence(Some(waits))) }</p>
            { run_controls(state, has_timeline, act) }
            <button type="button" class="button is-quiet" aria-label={text::TIMELINE} aria-pressed={has_timeline.to_string()}
                onclick={act.reform(|_| Action::Toggle(Part::Timeline))}>{ face(Glyph::Clock, text::TIMELINE, false) }</button>
            { restore_button(state, Pane::Cluster, act) }
        </div>
    }
}

/// The faults and the diagram's options, for a screen that has its views as tabs.
pub fn diagram_tools(state: &State, act: &Callback<Action>) -> Html {
    html! { <>{ faults::summary(state, act) }{ faults::menu(state, act) }{ views(state, act) }</> }
}

/// The menu that chooses between the diagram, the details, the tables, the console and the editor.
fn views(state: &State, act: &Callback<Action>) -> Html {
    let (is_console, layout) = (state.console_moment().is_some(), &state.layout);
    let has_details = !is_console && !state.is_concealed;
    let (is_tables, is_everything) = (layout.tables && has_details, layout.everything && !layout.tables && has_details);
    let switch_to = |tables: bool, everything: bool| {
        let (act, had) = (act.clone(), (layout.tables, layout.everything));
        Callback::from(move |_: MouseEvent| {
            let changes =
                [(tables != had.0).then_some(Action::Tables), (everything != had.1).then_some(Action::Everything)];
            let actions =
                [Action::Console(ConsoleAction::Show(false))].into_iter().chain(changes.into_iter().flatten());
            actions.for_each(|action| act.emit(action));
        })
    };
    let names = [(is_console, msg!(console_view)), (is_tables, words::TABLE), (is_everything, words::EVERYTHING)];
    let name = names.into_iter().find(|(is_shown, _)| *is_shown).map(|(_, name)| name);
    let ledger = &state.picture.ledger;
    let totals = msg!(view_totals_about, acknowledged = ledger.acknowledged, lost = ledger.lost);
    let shown = name.unwrap_or(msg!(diagram_view));
    let (label, face) = match state.is_challenge() {
        true => (msg!(challenge_diagram_options).to_owned(), Glyph::More.into()),
        false => (msg!(view_menu, view = shown), face(Glyph::Diagram, shown, true)),
    };
    html! {
        <Dropdown {label} {face}>
            { item(msg!(diagram_view), msg!(view_diagram_about), Some(name.is_none()), switch_to(false, false)) }
            if !state.is_concealed {
                { item(words::EVERYTHING, msg!(view_everything_about), Some(is_everything), switch_to(false, true)) }
                { item(words::TABLE, msg!(view_table_about), Some(is_tables), switch_to(true, layout.everything)) }
            }
            if !state.is_challenge() {
                { item(msg!(console_view), msg!(view_console_about), Some(is_console), act.reform(|_| Action::Console(ConsoleAction::Show(true)))) }
                { item(msg!(code_view), msg!(view_code_about), Some(state.shows_code()), act.reform(|_| Action::Console(ConsoleAction::ShowCode))) }
            }
            <hr />
            if is_tables || is_everything {
                { item(words::INTERNAL, "", Some(layout.internal), act.reform(|_| Action::Internal)) }
            } else if has_details {
                { item(msg!(legend), "", Some(layout.legend), act.reform(|_| Action::Toggle(Part::Legend))) }
                { item(msg!(view_totals), &totals, None, act.reform(|_| Action::Inspect(Some(Inspected::Ledger)))) }
            }
            { maximize_item(state, Pane::Cluster, act) }
        </Dropdown>
    }
}
