//! The top bar: logo, lesson navigation, search and the menu.

pub mod dialogs;
mod help;
pub mod labs;
mod navigation;
mod picker;
pub mod run;
mod settings;
mod tool;

use self::{
    navigation::{brand, breadcrumb, neighbours, search_button},
    run::run_controls,
};
use super::kit::{Button, Dropdown, Glyph, face, item};
use crate::{
    messages::msg,
    state::{Dialog, Engine, State, action::Action, layout::Pane},
    text,
};
use yew::prelude::*;

/// The top bar.
pub fn top_bar(state: &State, act: &Callback<Action>) -> Html {
    if state.is_challenge() {
        return challenge_bar(state, act);
    }
    let open = |dialog: Dialog| act.reform(move |_: MouseEvent| Action::Dialog(Some(dialog)));
    html! {
        <header class="top">
            { brand() }
            { breadcrumb(state.lesson.as_deref(), &state.progress, open(Dialog::Lessons)) }
            if state.what_if.is_open() { { run_controls(state, true, act) } }
            { search_button() }
            <Dropdown label={msg!(nav_menu)} face={face(Glyph::Menu, msg!(nav_menu), false)}>
                if state.engine == Engine::Running { { item(text::share::SHARE, "", None, act.reform(|_| Action::Share(None, true))) } }
                { item(text::SETTINGS, "", None, open(Dialog::Settings)) }
                { item(text::HELP, "", None, open(Dialog::Help)) }
            </Dropdown>
        </header>
    }
}

/// The top bar of a challenge, which also has the playback controls and the tabs of a narrow screen.
fn challenge_bar(state: &State, act: &Callback<Action>) -> Html {
    let open = |dialog: Dialog| act.reform(move |_: MouseEvent| Action::Dialog(Some(dialog)));
    html! {
        <header class="bar">
            { brand() }
            { breadcrumb(state.lesson.as_deref(), &state.progress, open(Dialog::Lessons)) }
            { for state.lesson.as_deref().map(|lesson| neighbours(lesson, &state.progress)) }
            { search_button() }
            { run_controls(state, true, act) }
            <div class="bar-end">
                <Button label={text::share::SHARE} glyph={Glyph::Send} words={text::share::SHARE} class="bar-share" disabled={state.engine != Engine::Running} on={act.reform(|_| Action::Share(None, true))} />
                <Button label={text::SETTINGS} glyph={Glyph::Gear} words={text::SETTINGS} class="bar-settings" on={open(Dialog::Settings)} />
                <Button label={text::HELP} key_name="?" on={open(Dialog::Help)} class="button-help" />
            </div>
            <nav class="bar-panes" aria-label={text::PANES}>
                { for Pane::ALL.into_iter().map(|pane| html! {
                    <button type="button" class="bar-pane" aria-current={(pane == state.layout.current).then_some("true")}
                        onclick={act.reform(move |_: MouseEvent| Action::Show(pane))}>{ text::pane(pane) }</button>
                }) }
            </nav>
        </header>
    }
}
