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
    html! {
        <li class="step is-done">
            <span class="tick">{ Html::from(Glyph::Check) }</span>
            <div class="step-body">
                <h3>
                    <button type="button" class="step-toggle" aria-expanded={is_expanded.to_string()} {onclick}>
                        <span><span class="sr">{ words::DONE }</span>{ &props.name }</span>{ Glyph::Down }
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
