//! A lesson's list of steps, with one step open. Later steps show only their names, unless the learner asks to see all.

use super::{
    block_html,
    code_task::code_task,
    diagram_note::DiagramNote,
    feedback::{self, feedback},
    finished_step::{FinishedStep, go_back},
    goals::goal_rows,
    predict::{Question, predict},
    raw, said,
    task::task,
};
use crate::{
    course::Stored,
    dom,
    model::steps::{Piece, Step, StepProgress, StepRow},
    protocol::GoalRow,
    state::{OPEN_STEP, action::Action, progress::LessonProgress},
    text::steps as words,
    view::kit::{Button, use_act},
};
use gloo_timers::callback::Interval;
use ottla_prose::{Block, Place};
use ottla_view::{LessonStatus, messages::PauseReason};
use web_sys::Element;
use yew::prelude::*;

/// The interval in milliseconds at which the Next button checks for hidden sentences, and the maximum number of checks.
const WAIT_MS: u32 = 200;
const MAX_WAITS: u32 = 20;

/// The inputs for rendering the steps.
pub struct Steps<'p> {
    /// The lesson.
    pub lesson: &'static Stored,
    /// Its steps.
    pub steps: &'p StepRow,
    /// The learner's progress.
    pub progress: &'p LessonProgress,
    /// Whether all steps are shown.
    pub all: bool,
    /// Whether finished steps can be reopened.
    pub can_go_back: bool,
    /// The steps that can no longer be completed.
    pub missed: &'p [(u32, String)],
    /// The current state of the goals.
    pub goals: &'p [GoalRow],
    /// The lesson's feedback on anticipated mistakes.
    pub said: &'p [String],
    /// What the automatic pause is waiting for, if time is paused.
    pub waits: Option<PauseReason>,
    /// The engine's verdict on the open step.
    pub status: &'p LessonStatus,
}

/// The list of steps.
pub fn steps(props: &Steps<'_>, act: &Callback<Action>) -> Html {
    let open = (props.progress.step as usize).min(props.steps.steps.len());
    let item = |(at, step): (usize, &Step)| {
        if at == open || props.all {
            return html! { <li key={at} class="step is-open" id={(at == open).then_some(OPEN_STEP)} tabindex="-1">{ opened(props, at, step, act) }</li> };
        }
        if at < open {
            return html! { <FinishedStep key={at} name={step.head.name.clone()} is_missed={step.has_wrong_answer(props.progress)}>{ finished(props, at, step, act) }</FinishedStep> };
        }
        let name = step.head.later.as_ref().unwrap_or(&step.head.name);
        html! { <li key={at} class="step is-later"><span class="tick">{ at + 1 }</span><h3><span class="sr">{ words::LATER }</span>{ name }</h3></li> }
    };
    html! { <ol class="steps" aria-label={words::STEPS}>{ for props.steps.steps.iter().enumerate().map(item) }</ol> }
}

/// The content of a finished step. The diagram has moved on, so sentences about it are plain text.
fn finished(props: &Steps<'_>, at: usize, step: &Step, act: &Callback<Action>) -> Html {
    let pieces = step.pieces.iter().enumerate().map(|(nth, piece)| match piece.in_run(&props.status.results) {
        Some(Block::Look { text, .. }) => html! { <div key={nth} class="prose">{ raw(&text) }</div> },
        _ => piece_html(props, &format!("{at}-{nth}"), piece, act),
    });
    html! { <>{ for pieces } if props.can_go_back { { go_back(at, act) } }</> }
}

/// An open step, with as much of its text as is visible so far.
fn opened(props: &Steps<'_>, at: usize, step: &Step, act: &Callback<Action>) -> Html {
    let stand = StepProgress { progress: Some(props.progress), goals: props.goals };
    let pieces = if props.all { &step.pieces[..] } else { step.seen(stand) };
    let next = props.steps.steps.get(at + 1);
    let is_done = step.is_done(stand) && !props.all;
    let missed = props.missed.iter().find(|(missed, _)| *missed as usize == at && !is_done).map(|(_, why)| why);
    let is_through = step.pieces.iter().rposition(Piece::is_task).is_none_or(|last| last < pieces.len());
    // A tick beside an open task would read as a second verdict on it.
    let is_shown = |goal: &&GoalRow| {
        step.head.goals.contains(&goal.id) && (props.all || !goal.done || props.status.task.is_none())
    };
    let goals: Vec<GoalRow> = props.goals.iter().filter(is_shown).cloned().collect();
    let onward = next.map_or_else(
        || words::FINISH.to_owned(),
        |next| words::next(next.head.later.as_ref().unwrap_or(&next.head.name)),
    );
    html! {
        <>
            <span class="tick">{ at + 1 }</span>
            <div class="step-body">
                <h3><span class="sr">{ words::OPEN }</span>{ &step.head.name }</h3>
                { for pieces.iter().enumerate().map(|(nth, piece)| piece_html(props, &format!("{at}-{nth}"), piece, act)) }
                if let Some(why) = missed { { feedback::missed(why, props.status, props.steps, act) } }
                else if !is_done && !props.all && props.status.step as usize == at { { feedback(props.status, step.waits_for_answer(stand), props.steps, act) } }
                if !goals.is_empty() && is_through && (!is_done || !step.pieces.iter().any(Piece::is_task)) { { goal_rows(&goals, act) } }
                if !is_done && !props.all { { said(props.said) } }
                if props.can_go_back && at < props.progress.step as usize { { go_back(at, act) } }
                if is_done { <Next key={at} {onward} to={at + 1} /> }
                else if !props.all && step.can_be_left(stand) {
                    <Button label={words::LEAVE} class="is-quiet step-leave" on={act.reform(move |_| Action::Step(at + 1))} />
                }
            </div>
        </>
    }
}

/// A place in the diagram, under the name or in the terminal that the learner chose for it.
fn renamed(place: &Place, names: &[(String, String)]) -> Place {
    let (kind, own) = place.as_str().split_once(':').unwrap_or_default();
    let chosen = names.iter().find_map(|(name, chosen)| match name {
        _ if name == place.as_str() => Place::parse(chosen).ok(),
        _ if name == own => Place::parse(&format!("{kind}:{chosen}")).ok(),
        _ => None,
    });
    chosen.unwrap_or_else(|| place.clone())
}

/// The properties of the Next button.
#[derive(Properties, PartialEq)]
struct NextProps {
    onward: String,
    to: usize,
}

/// The button for the next step. It appears once the step's sentences about the diagram are shown, or after a timeout.
#[component]
fn Next(props: &NextProps) -> Html {
    let act = use_act();
    let ready = use_state_eq(|| false);
    {
        let ready = ready.clone();
        use_effect_with((), move |()| {
            let mut looks = 0;
            let timer = Interval::new(WAIT_MS, move || {
                looks += 1;
                let unsaid = dom::element(OPEN_STEP)
                    .and_then(|step| step.query_selector("[data-look][hidden], [data-pending]").ok()?);
                if unsaid.is_none() || looks >= MAX_WAITS {
                    ready.set(true);
                }
            });
            move || drop(timer)
        });
    }
    let foot = use_node_ref();
    // Scrolling to the button also shows the step's last sentence, which is directly above it.
    use_effect_with(*ready, {
        let foot = foot.clone();
        move |_| {
            if let Some(foot) = foot.cast::<Element>() {
                dom::show(&foot);
            }
        }
    });
    let to = props.to;
    if !*ready {
        return Html::default();
    }
    html! { <div ref={foot}><Button label={props.onward.clone()} class="is-main step-next" on={act.reform(move |_| Action::Step(to))} /></div> }
}

fn piece_html(props: &Steps<'_>, nth: &str, piece: &Piece, act: &Callback<Action>) -> Html {
    let key = nth.to_owned();
    let usual = || (props.all && !piece.is_unusual).then(|| piece.in_run(&[(piece.condition?, Vec::new())]))?;
    let Some(block) = piece.in_run(&props.status.results).or_else(usual) else {
        return html! { <div {key} data-pending={(!piece.is_unusual).then_some("")} hidden=true /> };
    };
    match &block {
        Block::Predict { question, answers, correct, because, .. } => {
            let chosen = props.progress.answers.get(&piece.number).copied();
            {
                let (number, lesson, correct) = (piece.number, props.lesson.id, *correct);
                let waits = props.waits == Some(PauseReason::Answer(number));
                predict(key, &Question { lesson, number, question, answers, correct, because, chosen, waits }, act)
            }
        }
        Block::Look { place, text } => {
            html! { <DiagramNote {key} place={renamed(place, &props.status.names)} text={text.clone()} /> }
        }
        Block::Run { .. } | Block::Type { .. } | Block::Find { .. } => {
            let done = !props.all && props.progress.tasks.contains(&piece.number);
            let status = props.status.task.as_ref().filter(|task| task.number == piece.number && !props.all);
            match props.status.texts.iter().find(|(task, _)| done && *task == piece.number) {
                Some((_, text)) => task(nth, &Block::Type { terminal: 0, line: text.clone() }, done, None, act),
                None => task(nth, &piece.block, done, status, act),
            }
        }
        Block::Edit { .. } | Block::Test { .. } => {
            let is_done = !props.all && props.progress.tasks.contains(&piece.number);
            code_task(nth, &piece.block, is_done, ottla_prose::counts_as_challenge(props.lesson.id), act)
        }
        other => block_html(key, other),
    }
}
