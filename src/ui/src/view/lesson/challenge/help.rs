//! A challenge's hints and its solution. No command here has a Run button.

use super::{on, with_code};
use crate::{
    messages::msg,
    protocol::ChallengeVariant,
    state::{
        self,
        action::Action,
        challenge::{ChallengeAction, LATEST_HINT, SOLUTION},
        results::Help,
    },
    view::kit::{Button, CopyButton, Dialog},
};
use yew::prelude::*;

/// The hints that were revealed, and the button for the next one or for the solution.
pub(super) fn hints(variant: &ChallengeVariant, help: Help, act: &Callback<Action>) -> Html {
    let (shown, count) = (help.hints as usize, variant.hints.len());
    let hint = |(index, hint): (usize, &String)| {
        html! { <li key={index} class="prose" id={(index + 1 == shown).then_some(LATEST_HINT)} tabindex="-1">{ with_code(hint) }</li> }
    };
    html! {
        <section class="challenge-section">
            <h3>{ msg!(lesson_hints) }</h3>
            if shown > 0 { <ol class="challenge-hints">{ for variant.hints.iter().take(shown).enumerate().map(hint) }</ol> }
            if shown < count {
                <Button label={msg!(challenge_hint, number = shown + 1, count)} on={on(act, ChallengeAction::Hint)} />
            } else if !help.solution {
                <Button label={msg!(challenge_show_solution)} on={act.reform(|_| Action::Dialog(Some(state::Dialog::Solution)))} />
            }
            if shown == 0 { <small>{ msg!(challenge_hint_about) }</small> }
        </section>
    }
}

/// The explanation, and the commands of one solution.
pub(super) fn solution(variant: &ChallengeVariant) -> Html {
    let command = |command: &String| {
        html! { <li><code>{ command }</code><CopyButton text={command.clone()} label={msg!(lesson_copy)} /></li> }
    };
    html! {
        <section id={SOLUTION} class="challenge-section" tabindex="-1">
            <h3>{ msg!(challenge_solution) }</h3>
            <p class="prose">{ with_code(&variant.explanation) }</p>
            <ol class="challenge-commands">{ for variant.solution.iter().map(command) }</ol>
        </section>
    }
}

/// The confirmation before the solution is shown.
pub fn solution_dialog(act: &Callback<Action>) -> Html {
    html! {
        <Dialog title={msg!(challenge_solution_confirm)}>
            <p>{ msg!(challenge_solution_about) }</p>
            <div class="row">
                <Button label={msg!(challenge_show_solution)} class="is-main" on={on(act, ChallengeAction::Solution)} />
                <Button label={msg!(challenge_keep_trying)} on={act.reform(|_| Action::Dialog(None))} />
            </div>
        </Dialog>
    }
}
