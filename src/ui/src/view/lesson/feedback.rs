//! Feedback on the open step: an attempt that is under way, what went wrong, and the way back.

use crate::{
    messages::msg,
    model::steps::StepRow,
    state::action::Action,
    text::steps as words,
    view::kit::{Button, Glyph},
};
use ottla_view::LessonStatus;
use yew::prelude::*;

/// The feedback, in a live region that stays in place so that screen readers announce each change.
pub fn feedback(status: &LessonStatus, steps: &StepRow, act: &Callback<Action>) -> Html {
    let task = status.task.as_ref();
    let mistake = task.and_then(|task| task.mistake.as_ref()).map(words::mistake);
    let problem = mistake.or_else(|| status.is_stuck.then(|| msg!(steps_stuck).to_owned()));
    let earlier = status.go_back_to.and_then(|step| Some((step, &steps.steps.get(step as usize)?.head.name)));
    html! {
        <div class="task-feedback" aria-live="polite">
            if let Some(problem) = problem {
                <div class="task-error">
                    <p>{ Glyph::Warn }<span>{ problem }</span></p>
                    <Button label={words::TRY_AGAIN} class="is-quiet" on={act.reform(|_| Action::TryAgain)} />
                    if let Some((step, name)) = earlier {
                        <Button label={msg!(steps_go_back, number = step + 1, name)} class="is-quiet task-go-back"
                            on={act.reform(move |_| Action::GoBackTo(step))} />
                    }
                </div>
            } else if task.is_some_and(|task| task.is_running) {
                <p class="task-running">{ msg!(task_running) }</p>
            }
        </div>
    }
}
