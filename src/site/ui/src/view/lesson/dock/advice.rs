//! The feedback in the dock (the task panel) after a failed attempt, and its buttons for hints, restarting and skipping.

use super::{DockContent, PrimaryButton, Purpose};
use crate::{
    messages::msg,
    model::steps::{Piece, Step},
    protocol::GoalRow,
    state::{State, action::Action, open_step::StepPhase},
    text::{lesson as lesson_strings, steps as strings},
    view::{
        kit::Button,
        lesson::{goals::hints, rich_html, with_code},
    },
};
use ottla_prose::Block;
use ottla_view::Mistake;
use yew::prelude::*;

/// What went wrong in the last attempt at the open task.
pub fn mistake(state: &State) -> Option<&Mistake> {
    let is_current =
        matches!(state.step_phase(), Some(StepPhase::Task(_))) && state.status.step as usize == state.step();
    state.status.task.as_ref().filter(|_| is_current)?.mistake.as_ref()
}

fn open_goal<'s>(state: &'s State, step: &Step) -> Option<&'s GoalRow> {
    state.goals.iter().find(|goal| !goal.done && step.head.goals.contains(&goal.id))
}

/// The feedback on the open step. It is empty if there is no problem to report.
pub fn advice(state: &State) -> Html {
    let is_open = matches!(state.step_phase(), Some(StepPhase::Task(_) | StepPhase::Waiting));
    let text = if let Some(why) = state.missed_reason() {
        html! { <><b>{ strings::MISSED }</b><br />{ rich_html(state, why) }</> }
    } else if let Some(mistake) = mistake(state) {
        sentence(state, mistake)
    } else if let Some(feedback) = state.feedback.last().filter(|_| is_open) {
        rich_html(state, feedback)
    } else if state.status.is_stuck && is_open {
        let goal = state
            .open_step()
            .and_then(|step| open_goal(state, step))
            .filter(|_| state.step_phase() == Some(StepPhase::Waiting));
        html! { <>{ msg!(steps_stuck) }if let Some(goal) = goal { <br />{ with_code(&goal.missing) } }</> }
    } else if is_open && state.status.task.as_ref().is_some_and(|task| task.is_ahead) {
        html! { msg!(task_ahead) }
    } else if state.has_leftovers() {
        html! { if state.lacks_result() { { msg!(steps_spoiled) } } else { { msg!(steps_leftovers) } } }
    } else if state.lacks_result() {
        html! { msg!(steps_no_result) }
    } else if state.has_undone_automatically() {
        Html::default()
    } else {
        return Html::default();
    };
    html! { <p class="advice">if state.has_undone_automatically() { { msg!(steps_undone) }{ " " } }{ text }</p> }
}

/// The sentence about a mistake, with the argument that it quotes set as code.
fn sentence(state: &State, mistake: &Mistake) -> Html {
    use Mistake::{ExtraArgument, MissingArgument, NameInUse, Unreachable, WrongArgument, WrongKey};
    let text = mistake.to_string();
    let (ExtraArgument(code)
    | MissingArgument(code)
    | NameInUse(code)
    | Unreachable(code)
    | WrongArgument(code)
    | WrongKey(code)) = mistake
    else {
        return rich_html(state, &text);
    };
    match text.rsplit_once(code.as_str()) {
        Some((before, after)) => html! { <>{ before }<code>{ code }</code>{ after }</> },
        None => html! { text.clone() },
    }
}

/// The button that goes back to the earlier step in which things went wrong, or else restarts this one.
pub fn go_back_button(state: &State, dispatch: &Callback<Action>) -> PrimaryButton {
    let earlier = state.status.go_back_to.and_then(|number| Some((number, state.steps.steps.get(number as usize)?)));
    match earlier {
        Some((number, step)) => {
            let label = msg!(steps_go_back, number = number + 1, name = step.head.name);
            PrimaryButton::new(Purpose::Restart, label, dispatch.reform(move |()| Action::GoBackTo(number)))
        }
        None => PrimaryButton::new(Purpose::Restart, msg!(steps_restart), dispatch.reform(|()| Action::RestartStep)),
    }
}

/// Adds the hints, and the buttons that restart, go back or skip the step.
pub fn add_secondary_buttons(state: &State, step: &Step, content: &mut DockContent, dispatch: &Callback<Action>) {
    let secondary =
        |label: String, on: Callback<()>| html! { <Button {label} class="is-quiet" on={on.reform(|_| ())} /> };
    let has_problem = mistake(state).is_some() || state.status.is_stuck;
    if mistake(state).is_some() && state.needs_restart() && content.primary.purpose == Purpose::Run {
        let restart =
            PrimaryButton::new(Purpose::Restart, msg!(steps_restart), dispatch.reform(|()| Action::RestartStep));
        let PrimaryButton { label, on, .. } = std::mem::replace(&mut content.primary, restart);
        content.secondary.push(secondary(label, on));
    }
    let last_task = step.pieces.iter().rfind(|piece| piece.is_task());
    // Hints are about the step's goal, so they would give away a task that is still hidden.
    let has_hints = match state.step_phase() {
        Some(StepPhase::Task(piece)) if Some(piece) == last_task => has_problem || is_puzzle(piece),
        phase => phase == Some(StepPhase::Waiting) && has_problem,
    };
    if let Some(goal) = open_goal(state, step).filter(|_| has_hints && !state.is_waiting()) {
        content.body = html! { <>{ content.body.clone() }{ hints(goal) }</> };
        let (id, label) = (goal.id.clone(), lesson_strings::hint(goal.hints.len()));
        let hint = (goal.more_hints > 0)
            .then(|| secondary(label.to_owned(), dispatch.reform(move |()| Action::Hint(id.clone()))));
        content.secondary.splice(0..0, hint);
    }
    let is_main = |label: &str| content.primary.purpose == Purpose::Restart && content.primary.label == label;
    let (has_restart, has_go_back) = (is_main(msg!(steps_restart)), is_main(&go_back_button(state, dispatch).label));
    if has_problem && !has_restart {
        content.secondary.push(secondary(msg!(steps_restart).to_owned(), dispatch.reform(|()| Action::RestartStep)));
    }
    if has_problem && !has_go_back && state.status.go_back_to.is_some() {
        let PrimaryButton { label, on, .. } = go_back_button(state, dispatch);
        content.secondary.push(secondary(label, on));
    }
    if step.can_be_skipped(state.step_progress()) && !state.is_waiting() {
        let to = state.step() + 1;
        content.secondary.push(secondary(strings::SKIP.to_owned(), dispatch.reform(move |()| Action::Step(to))));
    }
}

/// Whether a task needs more than running a given command or sending a given line.
fn is_puzzle(piece: &Piece) -> bool {
    !matches!(piece.block, Block::Run { .. } | Block::Type { .. })
}
