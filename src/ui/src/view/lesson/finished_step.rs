//! A finished step, which the learner can expand to read again, and go back to.

use crate::{
    messages::msg,
    state::action::Action,
    text::steps as words,
    view::kit::{Button, Glyph},
};
use yew::prelude::*;

/// The properties of [`FinishedStep`].
#[derive(Properties, PartialEq)]
pub struct FinishedStepProps {
    /// The step's name.
    pub name: AttrValue,
    /// Whether one of its predictions was wrong.
    pub is_missed: bool,
    /// Its content, which is mounted only while the step is expanded.
    pub children: Html,
}

/// A finished step in the list of steps. Expanding it does not affect the run.
#[component]
pub fn FinishedStep(props: &FinishedStepProps) -> Html {
    let is_expanded = use_state_eq(|| false);
    let onclick = {
        let is_expanded = is_expanded.clone();
        Callback::from(move |_: MouseEvent| is_expanded.set(!*is_expanded))
    };
    let (glyph, status) =
        if props.is_missed { (Glyph::Close, msg!(steps_spoken_missed)) } else { (Glyph::Check, words::DONE) };
    html! {
        <li class={classes!("step", "is-done", props.is_missed.then_some("is-missed"))}>
            <span class="tick">{ Html::from(glyph) }</span>
            <div class="step-body">
                <h3>
                    <button type="button" class="step-toggle" aria-expanded={is_expanded.to_string()} {onclick}>
                        <span><span class="sr">{ status }</span>{ &props.name }</span>{ Glyph::Down }
                    </button>
                </h3>
                if *is_expanded { { props.children.clone() } }
            </div>
        </li>
    }
}

/// The button that returns the run to the start of a finished step.
pub fn go_back(step: usize, act: &Callback<Action>) -> Html {
    let step = u32::try_from(step).unwrap_or(0);
    html! {
        <p class="step-reopen">
            <Button label={msg!(pane_step_reopen)} on={act.reform(move |_| Action::GoBackTo(step))} />
            <span>{ msg!(pane_step_reopen_about) }</span>
        </p>
    }
}
