//! A task that the learner does in the Code view: editing a file, or running Test under faults.

use super::raw;
use crate::{
    messages::msg,
    state::{action::Action, challenge::ChallengeAction, console::ConsoleAction},
    text::steps as words,
    view::{
        kit::{Button, ConfirmButton, Glyph},
        lazy_view::perform_code_task,
    },
};
use ottla_prose::{Block, TestTask};
use yew::prelude::*;

/// The task's instruction, and the buttons that open the Code view for it. In a project, showing the solution decides
/// the result, so it needs a second click.
pub fn code_task(key: &str, block: &Block, done: bool, is_project: bool, act: &Callback<Action>) -> Html {
    let (instruction, file, version, task, label) = match block {
        Block::Edit { instruction, file, version, .. } => {
            (instruction, file.as_str(), version.as_str(), "edit", msg!(code_task_edit, file))
        }
        Block::Test { instruction, expect: TestTask::Open } => {
            (instruction, "", "", "open-run", msg!(code_task_open_run).to_owned())
        }
        Block::Test { instruction, .. } => (instruction, "", "", "test", msg!(code_task_test).to_owned()),
        _ => return Html::default(),
    };
    let perform = |task: &'static str| {
        let (file, version) = (file.to_owned(), version.to_owned());
        act.reform(move |(): ()| {
            perform_code_task(task, &file, &version);
            match task {
                "solution" => Action::Challenge(ChallengeAction::CodeSolution),
                _ => Action::Console(ConsoleAction::ShowCode),
            }
        })
    };
    // An edit counts as done after the first keystroke, so its instruction and solution stay available.
    if done && file.is_empty() {
        return html! { <p {key} class="deed-done"><span class="deed-told">{ Glyph::Check }{ words::DID }</span>{ label }</p> };
    }
    html! {
        <div {key} class={classes!("code-task", (!done).then_some("command"))}>
            if !instruction.is_empty() { <div class="prose">{ raw(instruction) }</div> }
            <div class={if done { "deed-done" } else { "command-foot" }}>
                if done {
                    <span class="deed-told">{ Glyph::Check }{ msg!(code_task_edited, file) }</span>
                } else {
                    <button type="button" class="command-run" aria-label={label.clone()} onclick={perform(task).reform(|_: MouseEvent| ())}>{ label }</button>
                }
                if !file.is_empty() && is_project {
                    <ConfirmButton label={msg!(code_task_solution)} sure={msg!(challenge_project_confirm)} class="is-quiet" on={perform("solution")} />
                } else if !file.is_empty() {
                    <Button label={msg!(code_task_solution)} class="is-quiet" on={perform("solution").reform(|_: MouseEvent| ())} />
                }
            </div>
        </div>
    }
}
