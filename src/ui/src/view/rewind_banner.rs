//! The bar above all panes while the history is shown: the displayed time, the next event and a button to return to the
//! present.

use super::{
    kit::Button,
    timeline::{go, sign},
};
use crate::{
    model::time,
    state::{State, action::Action, timeline::TimelineAction},
    text::timeline as words,
};
use yew::prelude::*;

/// The history bar.
pub fn past(state: &State, act: &Callback<Action>) -> Html {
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
            <Button label={if watches { words::STOP } else { words::WATCH }} class="past-watch" on={act.reform(move |_| Action::Play(!watches))} />
            <button type="button" class="button past-back" onclick={go(act, TimelineAction::Now)}>{ words::BACK }</button>
        </section>
    }
}
