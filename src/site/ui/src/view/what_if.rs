//! The what-if view: choosing a change, then comparing two runs side by side. Both halves show the same scene at the
//! same time, each from its own view.

use super::{kit::Button, stage::Stage, timeline::on_navigate};
use crate::{
    dom::query_all,
    messages::msg,
    model::{
        form::{Form, FormKind},
        time,
        what_if::{self, WhatIfOption},
    },
    shared::Shared,
    state::{
        State, action::Action, build::Build, cluster::ClusterSnapshot, selection::Operation, timeline::TimelineAction,
        what_if::WhatIfAction,
    },
    text::{timeline, what_if as strings},
};
use ottla_view::{LabInput, RunOutcome, Variation};
use web_sys::Element;
use yew::prelude::*;

/// The seed for a what-if run with different randomness. Any value works if it differs from the run's.
const OTHER_SEED: u64 = 7_919;

/// The what-if view, which replaces the panes.
pub(super) fn what_if_view(state: &State, dispatch: &Callback<Action>) -> Html {
    let outcomes = state.what_if.comparison.as_ref().map(|comparison| (&comparison.this, &comparison.other));
    let other = state
        .what_if
        .comparison
        .as_ref()
        .and_then(|comparison| state.timeline.other_runs.iter().find(|run| run.id == comparison.run));
    let name = other.map(|run| timeline::run_name(run, &state.timeline.marks)).unwrap_or_default();
    html! {
        <main class="panes twin" id={super::panes::PANES_ID}>
            { side(state, &state.snapshot, (strings::THIS_RUN, String::new()), outcomes.map(|outcomes| outcomes.0), false) }
            if state.what_if.comparison.is_some() {
                { side(state, &state.what_if.other_snapshot, (msg!(what_if_other), name), outcomes.map(|outcomes| outcomes.1), true) }
                { verdict(state, dispatch) }
                <DifferenceHighlighter at_us={(state.snapshot.now_us, state.what_if.other_snapshot.now_us)} />
            } else {
                { change_list(state, dispatch) }
            }
        </main>
    }
}

/// The properties of the difference highlighter.
#[derive(Properties, PartialEq)]
struct DifferenceHighlighterProps {
    /// The times of both views.
    at_us: (u64, u64),
}

/// Highlights the records that appear on only one side.
#[component]
fn DifferenceHighlighter(props: &DifferenceHighlighterProps) -> Html {
    let anchor = use_node_ref();
    {
        let anchor = anchor.clone();
        use_effect_with(props.at_us, move |_| {
            highlight_differences(&anchor);
        });
    }
    html! { <span ref={anchor} hidden=true></span> }
}

fn highlight_differences(anchor: &NodeRef) -> Option<()> {
    let container = anchor.cast::<Element>()?.parent_element()?;
    let sides = query_all(&container, ".half").iter().map(|side| query_all(side, "[data-record]")).collect::<Vec<_>>();
    // Each half is an ARIA landmark. The sections inside have the same names in both halves, so they become plain groups.
    query_all(&container, ".half section").iter().for_each(|part| drop(part.set_attribute("role", "group")));
    let [left, right] = sides.as_slice() else { return None };
    for (records, others) in [(left, right), (right, left)] {
        for record in records {
            let is_in_both = others.iter().any(|other| record_id(other) == record_id(record));
            drop(record.toggle_attribute_with_force("data-only", !is_in_both));
        }
    }
    Some(())
}

/// Identifies a record by its broker, partition and offset.
fn record_id(record: &Element) -> [Option<String>; 3] {
    let ancestor_attribute = |selector: &str, attribute: &str| {
        record.closest(selector).ok().flatten().and_then(|element| element.get_attribute(attribute))
    };
    [
        ancestor_attribute("[data-copy]", "data-copy"),
        ancestor_attribute("[data-lane]", "data-lane"),
        record.get_attribute("data-record"),
    ]
}

fn side(
    state: &State,
    snapshot: &ClusterSnapshot,
    (kind, name): (&'static str, String),
    outcome: Option<&RunOutcome>,
    is_comparison: bool,
) -> Html {
    let totals = outcome.map(strings::run_totals);
    html! {
        <section class="half" aria-label={kind}>
            <header>
                <h2>{ if name.is_empty() { kind.to_owned() } else { name } }</h2>
                <p>{ for totals.into_iter().flatten().map(|(class, label)| html! { <span {class}>{ label }</span> }) }</p>
                if let Some(outcome) = outcome.filter(|it| strings::has_readers(it)) { { super::counts::plain(&outcome.counts) } }
            </header>
            <Stage snapshot={snapshot.clone()} events={Shared::default()} scene={state.steps.scene(state.step()).cloned()} step_staging={state.step_staging()} staging={state.staging.clone()} has_status_bar=true hidden={Vec::new()} offers_heal_all={false} open_lane={state.open_lane.clone()}
                animates={false} {is_comparison} />
        </section>
    }
}

fn verdict(state: &State, dispatch: &Callback<Action>) -> Html {
    let Some(comparison) = &state.what_if.comparison else { return Html::default() };
    let (at_us, newest_us) = (state.at_us(), state.present_us());
    let is_same = comparison.unreplayed.is_none() && comparison.differs_us.is_some_and(|first| at_us < first);
    let summary = if is_same { msg!(what_if_same).to_owned() } else { strings::verdict(comparison) };
    html! {
        <footer class="verdict">
            if let Some(message) = &state.shared_run.message { <p class="shared-message"><strong>{ message }</strong></p> }
            <p role="status">{ summary }</p>
            if let Some(action) = state.first_difference().filter(|action| *action != TimelineAction::Seek(at_us)) {
                <button type="button" class="button" onclick={on_navigate(dispatch, action)}>{ msg!(what_if_first) }</button>
            }
            if at_us < newest_us { <button type="button" class="button" onclick={on_navigate(dispatch, TimelineAction::Now)}>{ msg!(what_if_outcome) }</button> }
            if state.lesson.is_none() { <Button label={msg!(what_if_share)} on={dispatch.reform(|_| Action::Share(None))} /> }
            <Button label={msg!(what_if_back)} class="is-main" on={dispatch.reform(|_| Action::WhatIf(WhatIfAction::Close))} />
        </footer>
    }
}

/// The list of the user's inputs, each with its possible changes.
fn change_list(state: &State, dispatch: &Callback<Action>) -> Html {
    if state.what_if.is_computing {
        return html! { <section class="half choose"><p role="status">{ msg!(what_if_plays) }</p></section> };
    }
    let (inputs, is_zookeeper) = (state.timeline.user_inputs().collect::<Vec<_>>(), state.snapshot.znodes.is_some());
    let currents = Vec::from_iter(inputs.iter().map(|(at_us, input)| (*at_us, state.what_if.current(*at_us, input))));
    let has_edits = !state.what_if.edits.is_empty();
    let line = |&(at_us, input): &(u64, &LabInput)| {
        let current = state.what_if.current(at_us, input);
        let options = what_if::options_in_run(&currents, at_us, current, is_zookeeper).into_iter();
        let buttons = html! { <>{ for options.map(|it| option_button(dispatch, it, has_edits)) }{ edit_buttons(dispatch, at_us, input, current) }</> };
        row(
            time::clock(state.snapshot.wall_ms, state.snapshot.now_us, at_us),
            timeline::describe_input(current).1,
            current != input,
            buttons,
        )
    };
    let cluster_options = what_if::cluster_options(OTHER_SEED).into_iter().map(|it| option_button(dispatch, it, false));
    let edited = WhatIfAction::Run(Box::new(Variation::Inputs(state.what_if.edits.clone())));
    html! {
        <section class="half choose" aria-label={msg!(what_if_choose)}>
            <header><small>{ msg!(what_if_replay) }</small><h2>{ msg!(what_if_choose) }</h2></header>
            <ol>
                { for inputs.iter().map(line) }
                if !has_edits { { row(String::new(), msg!(what_if_all).to_owned(), false, cluster_options.collect()) } }
            </ol>
            <footer>
                if has_edits {
                    <Button label={msg!(what_if_run_edits, count = state.what_if.edits.len())} class="is-main" on={dispatch.reform(move |_| Action::WhatIf(edited.clone()))} />
                }
                <Button label={msg!(what_if_not_now)} on={dispatch.reform(|_| Action::WhatIf(WhatIfAction::Close))} />
            </footer>
        </section>
    }
}

/// A suggested change starts the run at once, unless there are edits that it can join.
fn option_button(
    dispatch: &Callback<Action>,
    WhatIfOption { label, variation }: WhatIfOption,
    has_edits: bool,
) -> Html {
    let action = match variation {
        _ if !has_edits => WhatIfAction::Run(Box::new(variation)),
        Variation::Inputs(replacements) => WhatIfAction::Edit(replacements),
        _ => return Html::default(),
    };
    html! { <Button {label} on={dispatch.reform(move |_| Action::WhatIf(action.clone()))} /> }
}

/// The buttons that change a typed line without starting the run yet.
fn edit_buttons(dispatch: &Callback<Action>, at_us: u64, input: &LabInput, current: &LabInput) -> Html {
    let LabInput::Type { text, .. } = current else { return Html::default() };
    let button = |label: &'static str, form: Form| {
        let operation = Operation::Build(Build::Change(at_us, input.clone(), Box::new(form)));
        html! { <Button {label} class="is-quiet" on={dispatch.reform(move |_| Action::Operate(operation.clone()))} /> }
    };
    let restore = WhatIfAction::Restore(at_us, input.clone());
    html! {
        <>
            { for Form::from_line(text).map(|form| button(msg!(build_settings), form)) }
            { button(msg!(what_if_edit), Form::with_one_field(FormKind::Text, &[], text)) }
            if current != input { <Button label={msg!(what_if_restore)} class="is-quiet" on={dispatch.reform(move |_| Action::WhatIf(restore.clone()))} /> }
        </>
    }
}

fn row(time: String, user_input: String, is_edited: bool, buttons: Html) -> Html {
    html! { <li class={is_edited.then_some("is-edited")}><time>{ time }</time><code title={user_input.clone()}>{ user_input }</code><span>{ buttons }</span></li> }
}
