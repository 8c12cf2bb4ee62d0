//! The lesson's pane. Serves the page; invariant: what the text says of the lab is shown once both are there.

mod again;
mod deed;
mod goals;
mod look;
mod predict;
mod run;
mod steps;

pub use self::{
    again::again_dialog,
    look::Look,
    predict::{Question, predict},
    run::RunCommand,
};
use self::{
    again::start_again,
    goals::{goal_bar, goals},
    steps::{Steps, steps},
};
use super::{
    kit::{Button, Glyph, use_act},
    panes::PaneFrame,
};
use crate::{
    course::{self, Stored},
    dom,
    model::{route::Route, steps::StepRow},
    protocol::GoalRow,
    shared::Shared,
    state::{action::Action, layout::Pane, progress::Progress},
    text::{self, lesson as words},
};
use ottla_prose::Block;
use ottla_view::messages::WaitsFor;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The pane's properties.
#[derive(Properties, PartialEq)]
pub struct LessonPaneProps {
    /// The lesson's id; `None` is the sandbox.
    pub lesson: Option<String>,
    /// Terminals whose programs ended with a reload, from 0.
    pub ended: Vec<u32>,
    /// Its text; empty before it has come.
    pub blocks: Shared<Vec<Block>>,
    /// The text can't be had.
    pub has_no_text: bool,
    /// The text, by steps.
    pub steps: Shared<StepRow>,
    /// All steps are shown.
    pub all_steps: bool,
    /// Steps whose moment has passed, and why.
    pub missed: Vec<(u32, String)>,
    /// The goals as they stand.
    pub goals: Shared<Vec<GoalRow>>,
    /// What was said to mistakes.
    pub said: Vec<String>,
    /// The course.
    pub progress: Shared<Progress>,
    /// For what time waits.
    pub waits: Option<WaitsFor>,
    /// The pane fills the screen.
    pub full: bool,
}

/// The lesson's pane.
#[component]
pub fn LessonPane(props: &LessonPaneProps) -> Html {
    let act = use_act();
    let lesson = props.lesson.as_deref().and_then(Stored::by_id);
    {
        let title = lesson.map_or(text::SANDBOX, |lesson| lesson.title);
        use_effect_with(title, |title| dom::set_title(&text::page_title(title)));
    }
    let content = lesson.map_or_else(|| sandbox(&act), |lesson| lesson_html(props, lesson, &act));
    html! {
        <PaneFrame pane={Pane::Lesson} full={props.full}>
            <div class="lesson-scroll" tabindex="0" key={props.lesson.clone().unwrap_or_default()}>
                <article class="lesson">{ content }</article>
            </div>
            <div class="lesson-foot">
                if props.lesson.is_some() && props.steps.steps.is_empty() { { goal_bar(&props.goals) } }
                { start_again(&act) }
            </div>
        </PaneFrame>
    }
}

fn lesson_html(props: &LessonPaneProps, lesson: &'static Stored, act: &Callback<Action>) -> Html {
    if props.blocks.is_empty() {
        return html! {
            <>
                <p class="lesson-about">{ text::minutes(lesson.minutes) }</p>
                <h2>{ lesson.title }</h2>
                if props.has_no_text {
                    <p role="alert">{ words::NO_TEXT }</p>
                    <Button label={words::LOAD_AGAIN} class="is-main" on={|_| dom::load_again()} />
                }
            </>
        };
    }
    if !props.steps.steps.is_empty() {
        let progress = props.progress.lessons.get(lesson.id).cloned().unwrap_or_default();
        let shown = Steps {
            lesson,
            steps: &props.steps,
            progress: &progress,
            all: props.all_steps,
            missed: &props.missed,
            goals: &props.goals,
            said: &props.said,
            waits: props.waits,
            ended: &props.ended,
        };
        return html! {
            <>
                <p class="lesson-about">{ text::minutes(lesson.minutes) }</p>
                <h2>{ lesson.title }</h2>
                { steps(&shown, act) }
            </>
        };
    }
    let mut question = 0;
    let blocks = props.blocks.iter().enumerate().map(|(index, block)| {
        let key = format!("{}-{index}", lesson.id);
        match block {
            Block::Predict { question: asked, answers, correct, because, .. } => {
                let number = question;
                question += 1;
                let chosen = props.progress.lessons.get(lesson.id).and_then(|all| all.answers.get(&number)).copied();
                {
                    let waits = props.waits == Some(WaitsFor::Answer(number));
                    let (question, correct) = (asked.as_str(), *correct);
                    predict(
                        key,
                        &Question { lesson: lesson.id, number, question, answers, correct, because, chosen, waits },
                        act,
                    )
                }
            }
            other => block_html(key, other),
        }
    });
    let blocks: Html = blocks.collect();
    let done = !props.goals.is_empty() && props.goals.iter().all(|goal| goal.done);
    html! {
        <>
            <h2>{ lesson.title }</h2>
            <p class="lesson-about">{ text::minutes(lesson.minutes) }</p>
            { blocks }
            { goals(&props.goals, act) }
            { said(&props.said) }
            if done { { onward(lesson.id) } }
        </>
    }
}

fn block_html(key: String, block: &Block) -> Html {
    match block {
        // Our own markdown writer escapes what a lesson holds of HTML.
        Block::Prose(prose) | Block::Objective(prose) | Block::Summary(prose) => {
            html! { <div {key} class="prose">{ raw(prose) }</div> }
        }
        Block::Run { terminal, command } => {
            html! { <RunCommand {key} terminal={*terminal} command={command.clone()} /> }
        }
        Block::Remember(line) => html! {
            <aside {key} class="remember" aria-label={words::REMEMBER}><b>{ words::REMEMBER }</b><p>{ line }</p></aside>
        },
        Block::Production(prose) => html! {
            <details {key} class="production"><summary>{ words::PRODUCTION }</summary><div class="prose">{ raw(prose) }</div></details>
        },
        Block::Reference(_)
        | Block::Predict { .. }
        | Block::Step(_)
        | Block::Type { .. }
        | Block::Find { .. }
        | Block::Look { .. } => Html::default(),
    }
}

fn raw(html: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(html.to_owned()))
}

/// What was said to foreseen mistakes.
fn said(said: &[String]) -> Html {
    html! {
        <div class="said" role="status" aria-label={words::SAID}>
            { for said.iter().rev().take(2).map(|words| html! {
                <p>{ Glyph::Warn }<span>{ words }</span></p>
            }) }
        </div>
    }
}

/// All goals are reached: on to the next lesson.
fn onward(from: &str) -> Html {
    let next = course::after(from);
    let title = next.map(course::title);
    html! {
        <div class="onward">
            <p>{ Glyph::Check }{ words::REACHED }</p>
            <a class="button is-main" href={Route::hash(next)}>
                { words::onward(title.as_deref().unwrap_or(text::SANDBOX)) }
            </a>
        </div>
    }
}

/// Makes another cluster for the sandbox.
#[component]
fn Make() -> Html {
    let act = use_act();
    let (brokers, controllers, seed) = (use_node_ref(), use_node_ref(), use_node_ref());
    let version = use_state_eq(|| words::VERSIONS[0].0.to_owned());
    let onchange = {
        let version = version.clone();
        Callback::from(move |event: Event| version.set(event.target_unchecked_into::<HtmlSelectElement>().value()))
    };
    let deciders = if *version == words::VERSIONS[0].0 { words::CONTROLLERS } else { text::stage::ZOOKEEPER };
    let onsubmit = {
        let version = version.clone();
        let (brokers, controllers, seed) = (brokers.clone(), controllers.clone(), seed.clone());
        act.reform(move |event: SubmitEvent| {
            event.prevent_default();
            let value = |field: &NodeRef| {
                field.cast::<HtmlInputElement>().and_then(|input| input.value().trim().parse::<u64>().ok())
            };
            let count = |field: &NodeRef| value(field).and_then(|count| u32::try_from(count).ok()).unwrap_or(3);
            Action::Make((*version).clone(), count(&brokers), count(&controllers), value(&seed).unwrap_or(1))
        })
    };
    let field = |label: &'static str, field: NodeRef, value: &'static str, most: &'static str| {
        html! { <label>{ label }<input ref={field} type="number" required={true} min="1" max={most} value={value} /></label> }
    };
    html! {
        <form class="make" {onsubmit}>
            <h3>{ words::MAKE }</h3>
            <div class="row">
                <label>{ words::VERSION }<select {onchange}>{ for words::VERSIONS.iter().map(|(offered, name)| html! { <option value={*offered} selected={*offered == *version}>{ *name }</option> }) }</select></label>
                { field(words::BROKERS, brokers, "3", "9") }{ field(deciders, controllers, "3", "5") }
                { field(words::SEED, seed, "1", "9007199254740991") }
                <button type="submit" class="button">{ words::MAKE_IT }</button>
            </div>
            <p class="muted">{ words::MAKE_ABOUT }</p>
        </form>
    }
}

/// No lesson: what can be tried.
fn sandbox(act: &Callback<Action>) -> Html {
    let onclick = act.reform(|_: MouseEvent| Action::Dialog(Some(crate::state::Dialog::Lessons)));
    html! {
        <>
            <h2>{ text::SANDBOX }</h2>
            { for words::SANDBOX.iter().map(|words| html! { <p>{ *words }</p> }) }
            { for words::SANDBOX_COMMANDS.iter().map(|(terminal, command)| html! {
                <RunCommand terminal={*terminal} command={*command} />
            }) }
            <p><button type="button" class="button" {onclick}>{ text::LESSONS }</button></p>
            <Make />
        </>
    }
}
