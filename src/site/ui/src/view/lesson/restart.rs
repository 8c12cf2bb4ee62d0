//! Restarts a lesson or resets the sandbox. The confirmation is shown only if something would be lost.

use crate::{
    messages::msg,
    state::action::Action,
    text::pause as words,
    view::kit::{Button, Dialog, item},
};
use ottla_prose::is_challenge;
use yew::prelude::*;

fn label(lesson: Option<&str>) -> &'static str {
    match lesson {
        None => msg!(sandbox_reset),
        Some(id) if is_challenge(id) => msg!(challenge_restart),
        Some(_) => words::AGAIN,
    }
}

/// The action in the stepper's menu.
pub fn restart_item(lesson: Option<&str>, act: &Callback<Action>) -> Html {
    item(label(lesson), "", None, act.reform(|_| Action::Again))
}

/// The confirmation.
pub fn again_dialog(lesson: Option<&str>, act: &Callback<Action>) -> Html {
    let about = match lesson {
        None => msg!(sandbox_reset_about),
        Some(id) if is_challenge(id) => msg!(challenge_restart_about),
        Some(_) => words::AGAIN_ABOUT,
    };
    html! {
        <Dialog title={label(lesson)}>
            <p>{ about }</p>
            <div class="row">
                <Button label={label(lesson)} class="is-main" on={act.reform(|_| Action::Reset)} />
                <Button label={words::STAY} on={act.reform(|_| Action::Dialog(None))} />
            </div>
        </Dialog>
    }
}
