//! The bar above all panes while the history is shown: the displayed time, the next event and a button to return to the
//! present.

use super::{
    challenge::check_run_banner,
    kit::Button,
    timeline::{go, sign},
};
use crate::{
    messages::msg,
    model::time,
    protocol::CodeRequest,
    state::{State, action::Action, timeline::TimelineAction},
    text::timeline as words,
};
use yew::prelude::*;

/// The history bar.
pub fn past(state: &State, act: &Callback<Action>) -> Html {
    if let Some(seed) = state.test_run() {
        return check_run_banner(state, play_button(state, act), act).unwrap_or_else(|| test_run(state, seed, act));
    }
    let Some(visit) = state.line.visit else { return Html::default() };
    let at_us = state.at_us();
    let watches = state.clock.runs();
    let when = if visit.undone && !watches { words::UNDONE.to_owned() } else { time::ago(visit.now_us, at_us) };
    html! {
        <section class="past" aria-label={words::PAST}>
            <p>
                <strong>{ when }</strong>
                if let Some(next) = state.line.next(at_us) {
                    <span class="past-next">{ words::COMES }{ sign(next) }{ " " }{ &next.words }</span>
                }
                <span class="past-more">{ words::SECOND_RUN }</span>
            </p>
            { play_button(state, act) }
            <button type="button" class="button past-back" onclick={go(act, TimelineAction::Now)}>{ words::BACK }</button>
        </section>
    }
}

/// The bar while a run of Test under faults is shown.
fn test_run(state: &State, seed: u32, act: &Callback<Action>) -> Html {
    html! {
        <section class="past is-test-run" aria-label={words::PAST}>
            <p><strong>{ msg!(code_test_run, seed) }</strong><span class="past-next">{ msg!(code_test_run_note) }</span></p>
            { play_button(state, act) }
            <Button label={msg!(code_test_run_close)} class="past-back" on={act.reform(|_| Action::Engine(CodeRequest::CloseTestRun.into()))} />
        </section>
    }
}

fn play_button(state: &State, act: &Callback<Action>) -> Html {
    let watches = state.clock.runs();
    html! { <Button label={if watches { words::STOP } else { words::WATCH }} class="past-watch" on={act.reform(move |_| Action::Play(!watches))} /> }
}
