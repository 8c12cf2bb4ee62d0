//! Restarts a lesson or resets the sandbox. The confirmation is shown only if something would be lost.

use crate::{
    messages::msg,
    state::action::Action,
    text::pause as words,
    view::kit::{Button, Dialog},
};
use yew::prelude::*;

fn label(is_sandbox: bool) -> &'static str {
    if is_sandbox { msg!(sandbox_reset) } else { words::AGAIN }
}

/// The button in the pane's footer.
pub fn start_again(is_sandbox: bool, act: &Callback<Action>) -> Html {
    html! { <Button label={label(is_sandbox)} class="is-quiet start-again" on={act.reform(|_| Action::Again)} /> }
}

/// The confirmation.
pub fn again_dialog(is_sandbox: bool, act: &Callback<Action>) -> Html {
    let about = if is_sandbox { msg!(sandbox_reset_about) } else { words::AGAIN_ABOUT };
    html! {
        <Dialog title={label(is_sandbox)}>
            <p>{ about }</p>
            <div class="row">
                <Button label={label(is_sandbox)} class="is-main" on={act.reform(|_| Action::Reset)} />
                <Button label={words::STAY} on={act.reform(|_| Action::Dialog(None))} />
            </div>
        </Dialog>
    }
}
