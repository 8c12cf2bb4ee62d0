//! The "What will happen?" prediction, shown above the panes in the same form as a lesson's questions. The answer
//! appears once the view shows the outcome.

use super::{
    kit::{Button, Glyph},
    lesson::{Question, predict},
};
use crate::{
    state::{
        State,
        action::Action,
        prediction::{AHEAD, PredictionAction},
    },
    text::prediction as words,
};
use yew::prelude::*;

/// The open prediction, if any.
pub fn guess(state: &State, act: &Callback<Action>) -> Html {
    let Some(asked) = &state.asked else { return Html::default() };
    let says = |words: String| html! { <p role="status">{ words }</p> };
    let content = match &asked.question {
        None => says(words::LOOKS.to_owned()),
        Some(None) => says(words::NOTHING.to_owned()),
        Some(Some(found)) => {
            let answers: Vec<String> = found.answers.iter().map(|value| words::answer(found, *value)).collect();
            let said = asked.said.and_then(|said| answers.get(said as usize));
            match (said, asked.came) {
                (Some(said), None) => says(words::watch(said)),
                (_, came) => {
                    let place = came.and_then(|came| found.answers.iter().position(|value| *value == came));
                    let shown = Question {
                        lesson: "",
                        number: 0,
                        question: &words::question(found),
                        answers: &answers,
                        correct: place.and_then(|place| u32::try_from(place).ok()).unwrap_or(u32::MAX),
                        because: &came.map(|came| words::because(found, &asked.in_sync, came)).unwrap_or_default(),
                        chosen: asked.said,
                    };
                    let say = act.reform(|action| match action {
                        Action::Predict { answer, .. } => Action::Guess(PredictionAction::Say(answer)),
                        other => other,
                    });
                    predict(&shown, &say)
                }
            }
        }
    };
    html! {
        <section class="ahead" id={AHEAD} tabindex="-1" aria-label={words::ASK}>
            { content }
            <Button label={words::LEAVE} glyph={Glyph::Close} on={act.reform(|_| Action::Guess(PredictionAction::Leave))} />
        </section>
    }
}
