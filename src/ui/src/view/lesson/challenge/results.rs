//! The progress and the results of a check, and the banner above one of its runs.

use super::{on, with_code};
use crate::{
    dom,
    messages::msg,
    model::check::{count_met, is_met},
    protocol::{CheckOutcome, CheckReport, RequirementReport},
    shared::Shared,
    state::{
        State,
        action::Action,
        challenge::{CHECK_RESULTS, CHECK_RUN, ChallengeAction},
    },
    view::kit::{Button, Glyph, use_act},
};
use yew::prelude::*;

/// The properties of [`CheckResults`].
#[derive(Properties, PartialEq)]
pub struct CheckResultsProps {
    /// The check, finished or not.
    pub report: Shared<CheckReport>,
    /// The learner has acted since it started.
    pub is_stale: bool,
    /// It ran before the lab was reopened.
    pub is_restored: bool,
}

/// The panel beside the diagram.
#[component]
pub fn CheckResults(props: &CheckResultsProps) -> Html {
    let (act, report) = (use_act(), &props.report);
    let is_finished = report.is_finished();
    use_effect_with(is_finished, |_| {
        if let Some(failed) =
            dom::element(CHECK_RESULTS).and_then(|panel| panel.query_selector(".check-card.is-failed").ok()?)
        {
            dom::show(&failed);
        }
    });
    let (title, label, glyph) = if is_finished {
        (
            msg!(check_met, met = count_met(report), count = report.requirements.len()),
            msg!(check_close),
            Some(Glyph::Close),
        )
    } else {
        (msg!(check_running).to_owned(), msg!(check_cancel), None)
    };
    let ended = report.outcomes().filter(|outcome| **outcome != CheckOutcome::Pending).count();
    let count = report.outcomes().count();
    let cards = report.requirements.iter().zip(0_u32..).map(|(requirement, index)| {
        html! { <RequirementCard key={index} {index} requirement={requirement.clone()} {is_finished} is_restored={props.is_restored} /> }
    });
    html! {
        <section id={CHECK_RESULTS} class="check-results" tabindex="0" aria-label={msg!(check_results)}>
            <header>
                <div role="status"><small>{ msg!(check_results) }</small><h3>{ title }</h3></div>
                <Button {label} {glyph} on={on(&act, ChallengeAction::CloseResults)} />
            </header>
            if !is_finished {
                <label class="check-progress">
                    <progress max={count.to_string()} value={ended.to_string()} />{ msg!(check_progress, ended, count) }
                </label>
            } else if props.is_stale {
                <p class="check-note">{ msg!(check_stale) }</p>
            } else {
                <p class="muted">{ msg!(check_about) }</p>
            }
            <ul>{ for cards }</ul>
        </section>
    }
}

/// The failed runs of a requirement, with their reasons.
fn failures(requirement: &RequirementReport) -> impl Iterator<Item = (u32, &str)> {
    (0..).zip(&requirement.runs).filter_map(|(run, outcome)| match outcome {
        CheckOutcome::Failed(reason) => Some((run, reason.as_str())),
        _ => None,
    })
}

/// The mark before a requirement.
pub(super) fn status_mark(report: Option<&RequirementReport>) -> Html {
    let (class, glyph, label) = match report {
        Some(report) if is_met(report) => ("is-passed", Some(Glyph::Check), msg!(check_status_met)),
        Some(report) if failures(report).next().is_some() => {
            ("is-failed", Some(Glyph::Close), msg!(check_status_failed))
        }
        _ => ("is-pending", None, msg!(check_status_pending)),
    };
    html! { <span class={classes!("check-mark", class)} role="img" aria-label={label}>{ glyph.map(Html::from) }</span> }
}

#[derive(Properties, PartialEq)]
struct RequirementCardProps {
    index: u32,
    requirement: RequirementReport,
    is_finished: bool,
    is_restored: bool,
}

/// One requirement. The square of a failed run selects the reason that is shown.
#[component]
fn RequirementCard(props: &RequirementCardProps) -> Html {
    let (act, requirement) = (use_act(), &props.requirement);
    let selected = use_state_eq(|| 0_u32);
    let failure = failures(requirement).find(|(run, _)| *run == *selected).or_else(|| failures(requirement).next());
    let square = |(run, outcome): (u32, &CheckOutcome)| match outcome {
        CheckOutcome::Pending => html! { <i class="check-square" /> },
        CheckOutcome::Passed => html! { <i class="check-square is-passed" /> },
        CheckOutcome::Failed(_) => {
            let (selected, label) = (selected.clone(), msg!(check_run_failed, number = run + 1));
            html! {
                <button type="button" class="check-square is-failed" aria-label={label.clone()} title={label}
                    aria-pressed={failure.is_some_and(|(shown, _)| shown == run).to_string()}
                    onclick={move |_: MouseEvent| selected.set(run)}>{ Html::from(Glyph::Close) }</button>
            }
        }
    };
    let passed = requirement.runs.iter().filter(|outcome| **outcome == CheckOutcome::Passed).count();
    let summary = if requirement.runs.iter().all(|outcome| *outcome == CheckOutcome::Pending) {
        requirement.method.clone()
    } else {
        msg!(check_runs_passed, method = &requirement.method, passed, count = requirement.runs.len())
    };
    html! {
        <li class={classes!("check-card", failure.map(|_| "is-failed"))}>
            { status_mark(Some(requirement)) }
            <h4 class="prose">{ with_code(&requirement.text) }</h4>
            <span class="check-squares">{ for (0..).zip(&requirement.runs).map(square) }</span>
            <small>{ with_code(&summary) }</small>
            if let Some((run, reason)) = failure {
                <div class="check-failure">
                    <p class="prose" aria-live="polite">{ with_code(reason) }</p>
                    if props.is_restored {
                        <small>{ msg!(check_open_run_restored) }</small>
                    } else {
                        <Button label={msg!(check_open_run)} disabled={!props.is_finished} on={on(&act, ChallengeAction::OpenRun(props.index, run))} />
                        <small>{ msg!(check_open_run_about) }</small>
                    }
                </div>
            }
        </li>
    }
}

/// The bar above the panes while a run of a check is shown. `play` is its playback button.
pub fn check_run_banner(state: &State, play: Html, act: &Callback<Action>) -> Option<Html> {
    let number = state.test_run()?;
    let requirement = state.challenge.report.as_ref()?.requirements.get(state.challenge.opened_requirement)?;
    let (_, reason) = failures(requirement).find(|(run, _)| run + 1 == number)?;
    Some(html! {
        <section id={CHECK_RUN} class="past is-test-run is-check-run" tabindex="-1" aria-label={msg!(check_run_label)}>
            <p>
                <strong>{ with_code(&msg!(check_run_title, number, requirement = &requirement.text)) }</strong>
                <span class="past-next">{ with_code(reason) }{ " " }{ msg!(check_run_note) }</span>
            </p>
            if state.line.visit.is_some() || state.clock.runs() {
                { play }
            } else {
                <Button label={msg!(timeline_watch)} class="past-watch" on={on(act, ChallengeAction::ReplayRun)} />
            }
            <Button label={msg!(check_run_close)} class="past-back" on={on(act, ChallengeAction::ShowResults)} />
        </section>
    })
}
