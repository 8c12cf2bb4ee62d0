//! The lesson pane of a challenge: its brief, requirements and hints, or its summary once it is solved.

mod help;
mod results;

pub use self::{
    help::solution_dialog,
    results::{CheckResults, check_run_banner},
};
use self::{
    help::{hints, solution},
    results::status_mark,
};
use super::{
    dismiss_definition,
    excerpt::prose_with_excerpts,
    raw,
    summary::{closing_block, next_lesson, progress_link},
    with_code,
};
use crate::{
    course::{self, Stored},
    dom,
    host::ChallengeResult,
    messages::msg,
    protocol::{ChallengeVariant, CheckReport, CommandName},
    shared::Shared,
    state::{
        Engine, State,
        action::Action,
        challenge::{CHECK_BUTTON, ChallengeAction, VERDICT},
        layout::Pane,
        progress::Progress,
        results::Help,
    },
    text,
    view::{
        kit::{Button, Glyph, use_act},
        panes::PaneFrame,
    },
};
use ottla_prose::{Block, ChallengeBrief};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct ChallengePaneProps {
    lesson: &'static Stored,
    blocks: Shared<Vec<Block>>,
    variant: Option<Shared<ChallengeVariant>>,
    report: Option<Shared<CheckReport>>,
    help: Help,
    progress: Shared<Progress>,
    commands: Shared<Vec<CommandName>>,
    is_stale: bool,
    is_report_shown: bool,
    is_running: bool,
    is_shared_run: bool,
    full: bool,
}

/// The pane, if a challenge is open. The ordinary lesson pane reports a text that failed to load.
pub fn challenge_pane(state: &State) -> Option<Html> {
    let lesson = Stored::by_id(state.lesson.as_deref()?).filter(|_| state.is_challenge() && !state.has_no_text)?;
    let challenge = &state.challenge;
    Some(html! {
        <ChallengePane {lesson} blocks={state.blocks.clone()} variant={challenge.variant.clone()} report={challenge.report.clone()}
            help={state.help()} progress={state.progress.clone()} commands={state.commands.clone()} is_stale={challenge.is_stale}
            is_report_shown={state.shown_report().is_some()} is_running={state.engine == Engine::Running}
            is_shared_run={state.is_theirs()} full={state.layout.full == Some(Pane::Lesson)} />
    })
}

fn on(act: &Callback<Action>, action: ChallengeAction) -> Callback<MouseEvent> {
    act.reform(move |_| Action::Challenge(action))
}

#[component]
fn ChallengePane(props: &ChallengePaneProps) -> Html {
    let (act, lesson) = (use_act(), props.lesson);
    use_effect_with(lesson.id, |id| dom::set_title(&text::page_title(&course::title(id))));
    let duration = msg!(pane_lesson_duration, minutes = lesson.minutes);
    let about = match &props.variant {
        Some(variant) => msg!(challenge_about_variant, variant = variant.number, duration),
        None => msg!(challenge_about, duration),
    };
    let content = match (props.blocks.last(), &props.variant) {
        (Some(Block::Challenge(brief)), Some(variant)) if variant.is_solved => solved(props, brief, variant, &act),
        (Some(Block::Challenge(brief)), Some(variant)) => unsolved(props, brief, variant, &act),
        _ => html! { <>{ objective(props) }<p class="muted" role="status">{ msg!(challenge_preparing) }</p></> },
    };
    // A new key scrolls back to the top.
    let key = props.variant.as_ref().map_or(0, |variant| 1 + u32::from(variant.is_solved));
    html! {
        <PaneFrame pane={Pane::Lesson} full={props.full}>
            <div class="lesson-scroll" tabindex="0" {key}>
                <article class="lesson challenge" onkeydown={dismiss_definition}>
                    <p class="lesson-about">{ Glyph::Flag }{ about }</p>
                    <h2>{ lesson.title }</h2>
                    { content }
                </article>
            </div>
            <div class="lesson-foot">
                <Button label={msg!(challenge_new_variant)} class="is-quiet" disabled={props.variant.is_none() || !props.is_running}
                    on={on(&act, ChallengeAction::NewVariant)} />
                if !props.is_shared_run {
                    <Button label={msg!(challenge_restart)} class="is-quiet start-again" on={act.reform(|_| Action::Again)} />
                }
            </div>
        </PaneFrame>
    }
}

fn objective(props: &ChallengePaneProps) -> Option<Html> {
    props.blocks.iter().find_map(|block| match block {
        Block::Objective(html) => Some(html! { <div class="prose challenge-objective">{ raw(html) }</div> }),
        _ => None,
    })
}

fn unsolved(
    props: &ChallengePaneProps,
    brief: &ChallengeBrief,
    variant: &ChallengeVariant,
    act: &Callback<Action>,
) -> Html {
    let paragraphs = props.blocks.iter().filter_map(|block| match block {
        Block::Prose(html) => Some(prose_with_excerpts(&brief.fill_html(html, variant.number))),
        _ => None,
    });
    let requirements = brief.requirements.iter().enumerate().map(|(index, requirement)| {
        let report = props.report.as_ref().and_then(|report| report.requirements.get(index));
        html! { <li>{ status_mark(report) }<span class="prose">{ with_code(&brief.fill(&requirement.text, variant.number)) }</span></li> }
    });
    html! {
        <>
            { objective(props) }
            <div class="prose challenge-brief">{ for paragraphs }</div>
            <section class="challenge-section">
                <h3>{ msg!(challenge_requirements) }</h3>
                <ul class="requirements">{ for requirements }</ul>
                if props.report.is_some() {
                    <Button label={msg!(challenge_show_results)} on={on(act, ChallengeAction::ShowResults)}
                        class={classes!("show-results", props.is_report_shown.then_some("is-shown"))} />
                }
            </section>
            { hints(variant, props.help, act) }
            if props.help.solution { { solution(variant) } }
            <div class="onward challenge-check">{ check_button(props, variant, act) }</div>
        </>
    }
}

fn check_button(props: &ChallengePaneProps, variant: &ChallengeVariant, act: &Callback<Action>) -> Html {
    if variant.is_interrupted {
        return html! {
            <>
                <p class="check-note" role="alert">{ msg!(challenge_interrupted) }</p>
                if !props.is_shared_run { <Button label={msg!(challenge_restart)} class="is-main" on={act.reform(|_| Action::Reset)} /> }
            </>
        };
    }
    let (label, action) = match &props.report {
        Some(report) if !report.is_finished() => (msg!(challenge_checking), ChallengeAction::ShowResults),
        _ => (msg!(challenge_check), ChallengeAction::Check),
    };
    let is_stale = props.is_stale && props.report.is_some();
    html! {
        <>
            <button type="button" id={CHECK_BUTTON} class="button is-main" disabled={!props.is_running} onclick={on(act, action)}>{ label }</button>
            <p>{ if is_stale { msg!(challenge_check_again) } else { msg!(challenge_check_about) } }</p>
        </>
    }
}

fn solved(
    props: &ChallengePaneProps,
    brief: &ChallengeBrief,
    variant: &ChallengeVariant,
    act: &Callback<Action>,
) -> Html {
    let result = props.help.result();
    let about = match result {
        _ if props.is_shared_run => msg!(challenge_verdict_shared),
        ChallengeResult::Solved => msg!(challenge_verdict_solved),
        ChallengeResult::SolvedWithHints => msg!(challenge_verdict_hints),
        ChallengeResult::SolutionShown => msg!(challenge_verdict_solution),
    };
    let closing = props.blocks.iter().map(|block| match block {
        Block::Summary(html) => closing_block(&Block::Summary(brief.fill_html(html, variant.number)), &props.commands),
        other => closing_block(other, &props.commands),
    });
    html! {
        <>
            <div id={VERDICT} class={classes!("challenge-verdict", result.is_solved().then_some("is-solved"))} tabindex="-1">
                <h3>if result.is_solved() { { Glyph::Check } }{ result.label() }</h3>
                <p>{ about }</p>
                { progress_link() }
            </div>
            <div class="summary">
                <h3>{ msg!(challenge_explanation) }</h3>
                <p class="prose">{ with_code(&variant.explanation) }</p>
            </div>
            { for closing }
            <p class="challenge-recheck">
                <button type="button" id={CHECK_BUTTON} class="button" disabled={variant.is_interrupted || !props.is_running}
                    onclick={on(act, ChallengeAction::Check)}>{ msg!(challenge_recheck) }</button>
            </p>
            { next_lesson(props.lesson.id, &props.progress) }
        </>
    }
}
