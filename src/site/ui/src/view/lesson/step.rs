//! The text of the open step, as far as the learner has come. Its tasks are in the dock.

use super::{
    excerpt::prose_with_excerpts,
    guess::{explanation, question, verdict},
    look::Sentence,
    raw,
};
use crate::{
    course::Stored,
    messages::msg,
    model::steps::{Piece, Step},
    state::{
        State,
        action::Action,
        turn::{Turn, TurnAction},
    },
    view::why::{ask_lost, ask_service},
};
use ottla_prose::{Block, counts_as_challenge};
use yew::prelude::*;

/// The lesson's objective, which opens its text.
pub fn objective(state: &State, lesson: &Stored) -> Html {
    let objective = state.blocks.iter().find_map(|block| match block {
        Block::Objective(html) => Some(html! { <div class="prose">{ raw(html) }</div> }),
        _ => None,
    });
    html! { <>{ objective }if counts_as_challenge(lesson.id) { <p>{ msg!(challenge_project_about) }</p> }</> }
}

/// The open step.
pub fn step(state: &State, lesson: &Stored, step: &Step, act: &Callback<Action>) -> Html {
    let (at, stand) = (state.step(), state.stand());
    let seen = step.seen(stand);
    let carried = state.steps.carried_question(at);
    let last = seen.iter().rfind(|piece| piece.is_question()).or(carried);
    let is_deferred = if step.pieces.iter().any(Piece::is_action) { state.steps.defers_question(at) } else { true };
    // A question is explained once its step has shown the result, or has moved on to another question.
    let is_tested = |piece: &Piece| Some(piece) != last || (state.turn() == Some(Turn::Done) && !is_deferred);
    let (looks, marked) = (state.current_looks(), state.marked_look());
    let mut parts = Vec::new();
    let mut asked = carried;
    // The guess that an earlier step recorded follows the step's introduction.
    let introduction = seen.iter().position(|piece| piece.is_action() || piece.is_result()).unwrap_or(seen.len());
    for index in 0..=seen.len() {
        parts.extend(carried.filter(|_| index == introduction).map(|piece| verdict(state, piece, is_tested(piece))));
        let piece = seen.get(index);
        if piece.is_none_or(Piece::is_question) {
            parts.extend(asked.filter(|piece| is_tested(piece)).map(|piece| explanation(state, piece)));
            asked = piece;
        }
        let Some(piece) = piece else { break };
        parts.push(match piece.in_run(&state.status.results) {
            Some(Block::Predict { .. }) if stand.is_done(piece) => verdict(state, piece, is_tested(piece)),
            Some(Block::Predict { .. }) => question(state, lesson, piece, act),
            Some(Block::Look { text, .. }) if looks.contains(&index) => {
                sentence(state, (index, piece), text, marked, act)
            }
            Some(Block::Prose(html) | Block::Look { text: html, .. } | Block::Edit { instruction: html, .. }) => {
                html! { <div key={index} class="prose">{ prose_with_excerpts(&html) }</div> }
            }
            _ => continue,
        });
    }
    let has_begun = seen.iter().any(|piece| piece.is_action() && stand.is_done(piece));
    html! {
        <div class={classes!("step", has_begun.then_some("has-begun"))} aria-live="polite">
            <h2>{ &step.head.name }</h2>
            if at == 0 { { objective(state, lesson) } }
            <div key={format!("{} {at}", lesson.id)} class="step-parts">{ for parts }</div>
        </div>
    }
}

fn sentence(
    state: &State,
    (index, piece): (usize, &Piece),
    text: String,
    marked: Option<usize>,
    act: &Callback<Action>,
) -> Html {
    let Some(place) = state.place_of(piece) else { return Html::default() };
    let why = match place.as_str() {
        "mark:lost" => ask_lost(act, &state.picture.ledger),
        "mark:failed" | "mark:late" | "mark:rejected" => ask_service(act, &state.events),
        _ => Html::default(),
    };
    html! {
        <Sentence key={index} {place} {text} {why} is_marked={marked == Some(index)} is_true={piece.condition.is_some()}
            choose={act.reform(move |()| Action::Turn(TurnAction::Look(index)))} />
    }
}
