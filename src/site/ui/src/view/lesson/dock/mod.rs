//! The dock below the text. It holds one task and one button, and is always visible.

mod advice;
mod button;
mod command;
mod onward;
mod task;

use self::button::{DockButton, Primary, Purpose};
use super::{guess::ANSWERS, rich};
use crate::{
    dom,
    messages::msg,
    model::steps::{Piece, Step},
    state::{
        State,
        action::Action,
        starts::StartAction,
        turn::{Turn, TurnAction},
    },
    text::steps as words,
    view::{
        kit::{Button, Glyph},
        starts::start_label,
    },
};
use ottla_prose::Block;
use yew::prelude::*;

/// The content of the dock.
struct Offer {
    /// The task, or what the learner is waiting for.
    body: Html,
    /// Quiet buttons above the main one.
    assists: Vec<Html>,
    primary: Primary,
}

impl Offer {
    fn new(body: Html, primary: Primary) -> Offer {
        Offer { body, assists: Vec::new(), primary }
    }
}

/// The dock, if there is anything to do.
pub fn dock(state: &State, act: &Callback<Action>) -> Html {
    let Some(Offer { body, assists, primary }) = offer(state, act) else { return Html::default() };
    let is_open = !state.all_steps && state.open_step().is_some();
    html! {
        <div class="dock" data-turn={turn_word(state)} data-done={state.status.done.len().to_string()}>
            <div class="dock-body prose">
                <div class="dock-advice" aria-live="polite">if is_open { { advice::advice(state) } }</div>
                { body }
            </div>
            <div class="dock-assists">{ for assists }</div>
            <DockButton ..primary />
        </div>
    }
}

fn turn_word(state: &State) -> Option<&'static str> {
    state.turn().map(|turn| match turn {
        Turn::Question(_) => "question",
        Turn::Task(_) => "task",
        Turn::Waiting => "waiting",
        Turn::Done => "done",
    })
}

fn offer(state: &State, act: &Callback<Action>) -> Option<Offer> {
    let Some(lesson) = state.lesson.as_deref() else {
        let start = state.starting_point().filter(|_| state.offers_starts())?;
        let run = act.reform(|()| Action::Start(StartAction::Run));
        return Some(Offer::new(Html::default(), Primary::new(Purpose::Run, start_label(start), run)));
    };
    if state.all_steps && !state.steps.steps.is_empty() {
        let back = Primary::new(Purpose::Leave, msg!(steps_show_current), act.reform(|()| Action::AllSteps(false)));
        return Some(Offer::new(Html::default(), back));
    }
    if state.open_experiment().is_some() {
        return Some(experiment(lesson, act));
    }
    let (Some(step), Some(turn)) = (state.open_step(), state.turn()) else {
        let is_won =
            !state.steps.steps.is_empty() || (!state.goals.is_empty() && state.goals.iter().all(|goal| goal.done));
        return is_won.then(|| onward::next_lesson(lesson, state.course_seen()))?;
    };
    if state.why_missed().is_some() {
        return Some(Offer::new(Html::default(), advice::way_back(state, act)));
    }
    let mut offer = match turn {
        Turn::Question(piece) => return Some(question(state, step, piece, act)),
        Turn::Done => return Some(done(state, act)),
        Turn::Task(piece) => task::task(state, piece, act),
        Turn::Waiting if state.status.is_stuck => Offer::new(Html::default(), advice::way_back(state, act)),
        Turn::Waiting => waiting(state, act),
    };
    if state.is_waiting() && offer.primary.purpose != Purpose::Stop && !offer.primary.is_busy {
        (offer.primary, offer.assists) = (skip(act), Vec::new());
    }
    advice::add_assists(state, step, &mut offer, act);
    Some(offer)
}

/// The optional goal, which never holds the button back.
fn experiment(lesson: &str, act: &Callback<Action>) -> Offer {
    let id = lesson.to_owned();
    let finish = act.reform(move |()| {
        dom::storage::mark_experiment(&id, false);
        Action::Turn(TurnAction::Experiment(false))
    });
    Offer::new(super::experiment::part(lesson, "goal"), Primary::new(Purpose::Next, words::FINISH, finish))
}

/// The bold line that says what to do.
fn instruction(content: Html) -> Html {
    html! { <p class="dock-task">{ content }</p> }
}

/// A question is joined with a command that directly follows it. Any other task could give the answer away, so it waits.
fn question(state: &State, step: &Step, piece: &Piece, act: &Callback<Action>) -> Offer {
    let next = step.pieces.iter().skip_while(|other| *other != piece).nth(1);
    let test = next
        .filter(|next| matches!(next.block, Block::Run { .. } | Block::Type { .. }) && !state.stand().is_done(next));
    let submit = Primary::new(Purpose::Submit, msg!(dock_submit), act.reform(|()| Action::Turn(TurnAction::Submit)));
    let mut offer = match test {
        Some(test) => task::task(state, test, act),
        None if next.is_none() && state.steps.defers_question(state.step()) => {
            Offer::new(Html::default(), next_step(state, act))
        }
        None => Offer::new(Html::default(), submit),
    };
    if state.turn.guess.is_none() {
        let to_answers = |()| dom::element(ANSWERS).iter().for_each(|answers| dom::focus_within(answers, "input"));
        offer.primary = Primary::new(Purpose::Choose, msg!(dock_choose), to_answers.into());
    }
    offer
}

fn skip(act: &Callback<Action>) -> Primary {
    Primary::new(Purpose::Skip, msg!(dock_skip), act.reform(|()| Action::Turn(TurnAction::Skip)))
}

fn waiting(state: &State, act: &Callback<Action>) -> Offer {
    let text = state.drawing().waiting.unwrap_or_else(|| msg!(task_running).to_owned());
    Offer::new(instruction(rich(state, &text)), skip(act))
}

fn next_step(state: &State, act: &Callback<Action>) -> Primary {
    let to = state.step() + 1;
    let name = state.steps.steps.get(to).map(|next| next.head.later.as_ref().unwrap_or(&next.head.name));
    let name = name.map(String::as_str).or(state.offers_experiment().then_some(msg!(experiment_step)));
    let label = name.map_or_else(|| words::FINISH.to_owned(), words::next);
    Primary::new(Purpose::Next, label, act.reform(move |()| Action::Step(to)))
}

fn done(state: &State, act: &Callback<Action>) -> Offer {
    if state.has_leftovers() && state.lacks_result() {
        let leave = next_step(state, act).on.reform(|_| ());
        let restart = Primary::new(Purpose::Restart, msg!(steps_restart), act.reform(|()| Action::TryAgain));
        let assists = vec![html! { <Button label={words::LEAVE} class="is-quiet" on={leave} /> }];
        return Offer { body: Html::default(), assists, primary: restart };
    }
    let complete = html! { <p class="dock-done" role="status">{ Glyph::Check }{ msg!(dock_complete) }</p> };
    let again = state.watchable_us().map(|_| {
        html! {
            <Button label={msg!(dock_watch_again)} glyph={Glyph::Again} words={msg!(dock_watch_again)} class="is-quiet"
                on={act.reform(|_| Action::Turn(TurnAction::WatchAgain))} />
        }
    });
    let restart = (state.has_leftovers() || state.lacks_result()).then(
        || html! { <Button label={msg!(steps_restart)} class="is-quiet" on={act.reform(|_| Action::TryAgain)} /> },
    );
    Offer {
        body: Html::default(),
        assists: [complete].into_iter().chain(restart.or(again)).collect(),
        primary: next_step(state, act),
    }
}
