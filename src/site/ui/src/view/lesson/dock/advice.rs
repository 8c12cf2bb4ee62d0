//! What the dock says after an attempt has gone wrong, and the ways out that it offers.

use super::{Offer, Primary, Purpose};
use crate::{
    messages::msg,
    model::steps::{Piece, Step},
    protocol::GoalRow,
    state::{State, action::Action, turn::Turn},
    text::{lesson as lesson_words, steps as words},
    view::{
        kit::Button,
        lesson::{goals::hints, rich, with_code},
    },
};
use ottla_prose::Block;
use ottla_view::Mistake;
use yew::prelude::*;

/// What went wrong in the last attempt at the open task.
pub fn mistake(state: &State) -> Option<&Mistake> {
    let is_current = matches!(state.turn(), Some(Turn::Task(_))) && state.status.step as usize == state.step();
    state.status.task.as_ref().filter(|_| is_current)?.mistake.as_ref()
}

fn open_goal<'s>(state: &'s State, step: &Step) -> Option<&'s GoalRow> {
    state.goals.iter().find(|goal| !goal.done && step.head.goals.contains(&goal.id))
}

/// The feedback on the open step. Before an attempt there is none.
pub fn advice(state: &State) -> Html {
    let is_open = matches!(state.turn(), Some(Turn::Task(_) | Turn::Waiting));
    let text = if let Some(why) = state.why_missed() {
        html! { <><b>{ words::MISSED }</b><br />{ rich(state, why) }</> }
    } else if let Some(mistake) = mistake(state) {
        sentence(state, mistake)
    } else if let Some(said) = state.said.last().filter(|_| is_open) {
        rich(state, said)
    } else if state.status.is_stuck && is_open {
        let goal =
            state.open_step().and_then(|step| open_goal(state, step)).filter(|_| state.turn() == Some(Turn::Waiting));
        html! { <>{ msg!(steps_stuck) }if let Some(goal) = goal { <br />{ with_code(&goal.missing) } }</> }
    } else if is_open && state.status.task.as_ref().is_some_and(|task| task.is_ahead) {
        html! { msg!(task_ahead) }
    } else if state.has_leftovers() {
        html! { if state.lacks_result() { { msg!(steps_spoiled) } } else { { msg!(steps_leftovers) } } }
    } else if state.lacks_result() {
        html! { msg!(steps_no_result) }
    } else if state.has_undone_unasked() {
        Html::default()
    } else {
        return Html::default();
    };
    html! { <p class="advice">if state.has_undone_unasked() { { msg!(steps_undone) }{ " " } }{ text }</p> }
}

/// The sentence about a mistake, with the argument that it quotes set as code.
fn sentence(state: &State, mistake: &Mistake) -> Html {
    use Mistake::{ExtraArgument, MissingArgument, NameInUse, Unreachable, WrongArgument, WrongKey};
    let text = words::mistake(mistake);
    let (ExtraArgument(code)
    | MissingArgument(code)
    | NameInUse(code)
    | Unreachable(code)
    | WrongArgument(code)
    | WrongKey(code)) = mistake
    else {
        return rich(state, &text);
    };
    match text.rsplit_once(code.as_str()) {
        Some((before, after)) => html! { <>{ before }<code>{ code }</code>{ after }</> },
        None => html! { text.clone() },
    }
}

/// Goes back to the earlier step in which things went wrong, or else restarts this one.
pub fn way_back(state: &State, act: &Callback<Action>) -> Primary {
    let earlier = state.status.go_back_to.and_then(|number| Some((number, state.steps.steps.get(number as usize)?)));
    match earlier {
        Some((number, step)) => {
            let label = msg!(steps_go_back, number = number + 1, name = step.head.name);
            Primary::new(Purpose::Restart, label, act.reform(move |()| Action::GoBackTo(number)))
        }
        None => Primary::new(Purpose::Restart, msg!(steps_restart), act.reform(|()| Action::TryAgain)),
    }
}

/// Adds the hints, and the ways back and onward.
pub fn add_assists(state: &State, step: &Step, offer: &mut Offer, act: &Callback<Action>) {
    let quiet = |label: String, on: Callback<()>| html! { <Button {label} class="is-quiet" on={on.reform(|_| ())} /> };
    let has_problem = mistake(state).is_some() || state.status.is_stuck;
    if mistake(state).is_some() && state.needs_restart() && offer.primary.purpose == Purpose::Run {
        let restart = Primary::new(Purpose::Restart, msg!(steps_restart), act.reform(|()| Action::TryAgain));
        let Primary { label, on, .. } = std::mem::replace(&mut offer.primary, restart);
        offer.assists.push(quiet(label, on));
    }
    let last_task = step.pieces.iter().rfind(|piece| piece.is_task());
    // Hints are about the step's goal, so they would give away a task that is still hidden.
    let has_hints = match state.turn() {
        Some(Turn::Task(piece)) if Some(piece) == last_task => has_problem || is_puzzle(piece),
        turn => turn == Some(Turn::Waiting) && has_problem,
    };
    if let Some(goal) = open_goal(state, step).filter(|_| has_hints && !state.is_waiting()) {
        offer.body = html! { <>{ offer.body.clone() }{ hints(goal) }</> };
        let (id, label) = (goal.id.clone(), lesson_words::hint(goal.hints.len()));
        let hint =
            (goal.more_hints > 0).then(|| quiet(label.to_owned(), act.reform(move |()| Action::Hint(id.clone()))));
        offer.assists.splice(0..0, hint);
    }
    let is_main = |label: &str| offer.primary.purpose == Purpose::Restart && offer.primary.label == label;
    let (has_restart, has_way_back) = (is_main(msg!(steps_restart)), is_main(&way_back(state, act).label));
    if has_problem && !has_restart {
        offer.assists.push(quiet(msg!(steps_restart).to_owned(), act.reform(|()| Action::TryAgain)));
    }
    if has_problem && !has_way_back && state.status.go_back_to.is_some() {
        let Primary { label, on, .. } = way_back(state, act);
        offer.assists.push(quiet(label, on));
    }
    if step.can_be_left(state.stand()) && !state.is_waiting() {
        let to = state.step() + 1;
        offer.assists.push(quiet(words::LEAVE.to_owned(), act.reform(move |()| Action::Step(to))));
    }
}

/// Whether the learner has to work something out.
fn is_puzzle(piece: &Piece) -> bool {
    !matches!(piece.block, Block::Run { .. } | Block::Type { .. })
}
