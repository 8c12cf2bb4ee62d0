//! Replaces the cluster pane after the engine has stopped. Everything here works without an open lab.

use crate::{
    protocol::SavedLab,
    shared::Shared,
    state::{Crash, action::Action, layout::Pane},
    text::{self, safe as words, settings},
    view::{
        bar::labs::SavedLabs,
        kit::{Button, ConfirmButton, Glyph},
    },
};
use yew::prelude::*;

/// The recovery options for a lab that keeps crashing the engine.
pub fn safe_start(crash: &Crash, labs: &Shared<Vec<SavedLab>>, act: &Callback<Action>) -> Html {
    html! {
        <section id={Pane::Cluster.id()} class="pane pane-cluster" aria-label={text::pane(Pane::Cluster)} tabindex="-1">
            <h2 class="sr">{ text::pane(Pane::Cluster) }</h2>
            <div class="safe" tabindex="0" role="group" aria-labelledby="safe-title">
                <h3 id="safe-title">{ Glyph::Warn }{ words::TITLE }</h3>
                <p role="status">{ words::ABOUT }</p>
                <p class="safe-words">{ words::last_words(&crash.words) }</p>
                <div class="row">
                    <Button label={words::RESTART} on={act.reform(|_| Action::Restart)} class="is-main" />
                    <ConfirmButton label={settings::RESET} sure={settings::RESET_SURE} on={act.reform(|()| Action::Reset)} />
                    if crash.run.is_some() {
                        <Button label={words::SAVE} on={act.reform(|_| Action::SaveCrash)} />
                    }
                </div>
                if crash.run.is_some() { <p class="muted">{ words::SAVE_ABOUT }</p> }
                <SavedLabs labs={labs.clone()} />
            </div>
        </section>
    }
}
