//! Begins a lesson anew. Serves lessons; invariant: it asks only if something would be lost.

use crate::{
    state::action::Action,
    text::pause as words,
    view::kit::{Button, Dialog},
};
use yew::prelude::*;

/// The button, in sight while the lesson scrolls.
pub fn start_again(act: &Callback<Action>) -> Html {
    html! { <Button label={words::AGAIN} class="is-quiet start-again" on={act.reform(|_| Action::Again)} /> }
}

/// The question.
pub fn again_dialog(act: &Callback<Action>) -> Html {
    html! {
        <Dialog title={words::AGAIN}>
            <p>{ words::AGAIN_ABOUT }</p>
            <div class="row">
                <Button label={words::AGAIN} class="is-main" on={act.reform(|_| Action::Reset)} />
                <Button label={words::STAY} on={act.reform(|_| Action::Dialog(None))} />
            </div>
        </Dialog>
    }
}
