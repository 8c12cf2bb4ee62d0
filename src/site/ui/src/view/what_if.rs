//! The what-if view: choosing a change, then comparing two runs side by side. Both halves show the same scene at the
//! same time, each from its own view.

use super::{kit::Button, stage::Stage, timeline::go};
use crate::{
    dom::all,
    model::{
        time,
        what_if::{self, WhatIfOption},
    },
    shared::Shared,
    state::{State, action::Action, cluster::ClusterSnapshot, timeline::TimelineAction, what_if::WhatIfAction},
    text::{timeline, what_if as words},
};
use ottla_view::RunOutcome;
use web_sys::Element;
use yew::prelude::*;

/// The seed for a what-if run with different randomness. Any value works if it differs from the run's.
const OTHER_SEED: u64 = 7_919;

/// The what-if view, which replaces the panes.
pub fn what_if_view(state: &State, act: &Callback<Action>) -> Html {
    let outcomes = state.what_if.both.as_ref().map(|both| (both.this, both.other));
    let other = state.what_if.both.as_ref().and_then(|both| state.line.others.iter().find(|run| run.id == both.run));
    let name = other.map(|run| timeline::run(run, &state.line.marks)).unwrap_or_default();
    html! {
        <main class="panes twin" id={super::panes::COLUMN}>
            { side(state, &state.picture, (words::THIS, String::new()), outcomes.map(|outcomes| outcomes.0), false) }
            if state.what_if.both.is_some() {
                { side(state, &state.what_if.beside, (words::OTHER, name), outcomes.map(|outcomes| outcomes.1), true) }
                { verdict(state, act) }
                <OnOneSide at_us={(state.picture.now_us, state.what_if.beside.now_us)} />
            } else {
                { choice(state, act) }
            }
        </main>
    }
}

/// The properties of the difference highlighter.
#[derive(Properties, PartialEq)]
struct OnOneSideProps {
    /// The times of both views.
    at_us: (u64, u64),
}

/// Highlights the records that appear on only one side.
#[component]
fn OnOneSide(props: &OnOneSideProps) -> Html {
    let here = use_node_ref();
    {
        let here = here.clone();
        use_effect_with(props.at_us, move |_| {
            tell_apart(&here);
        });
    }
    html! { <span ref={here} hidden=true></span> }
}

fn tell_apart(here: &NodeRef) -> Option<()> {
    let whole = here.cast::<Element>()?.parent_element()?;
    let sides = all(&whole, ".half").iter().map(|side| all(side, "[data-record]")).collect::<Vec<_>>();
    // Each half is a landmark. The sections inside appear twice, so they must not be.
    all(&whole, ".half section").iter().for_each(|part| drop(part.set_attribute("role", "group")));
    let [left, right] = sides.as_slice() else { return None };
    for (mine, theirs) in [(left, right), (right, left)] {
        for record in mine {
            let is_there = theirs.iter().any(|other| name(other) == name(record));
            drop(record.toggle_attribute_with_force("data-only", !is_there));
        }
    }
    Some(())
}

/// Identifies a record by its broker, partition and offset.
fn name(record: &Element) -> [Option<String>; 3] {
    let of =
        |from: &str, what: &str| record.closest(from).ok().flatten().and_then(|element| element.get_attribute(what));
    [of("[data-copy]", "data-copy"), of("[data-lane]", "data-lane"), record.get_attribute("data-record")]
}

fn side(
    state: &State,
    picture: &ClusterSnapshot,
    (kind, name): (&'static str, String),
    outcome: Option<RunOutcome>,
    beside: bool,
) -> Html {
    let costs = outcome.as_ref().map(words::costs);
    html! {
        <section class="half" aria-label={kind}>
            <header>
                <h2>{ if name.is_empty() { kind.to_owned() } else { name } }</h2>
                <p>{ for costs.into_iter().flatten().map(|(class, words)| html! { <span {class}>{ words }</span> }) }</p>
            </header>
            <Stage picture={picture.clone()} events={Shared::default()} scene={state.steps.scene(state.step()).cloned()} drawing={state.drawing()} staging={state.staging.clone()} has_status_bar=true hidden={Vec::new()} mends={false} open={state.open_lane.clone()}
                travels={false} {beside} />
        </section>
    }
}

fn verdict(state: &State, act: &Callback<Action>) -> Html {
    let Some(both) = &state.what_if.both else { return Html::default() };
    let (at_us, newest_us) = (state.at_us(), state.newest_us());
    let is_same = both.differs_us.is_some_and(|first| at_us < first);
    let says = if is_same { words::SAME.to_owned() } else { words::verdict(both) };
    html! {
        <footer class="verdict">
            if let Some(message) = &state.linked.says { <p class="shared-message"><strong>{ message }</strong></p> }
            <p role="status">{ says }</p>
            if let Some(way) = state.first_difference().filter(|way| *way != TimelineAction::To(at_us)) {
                <button type="button" class="button" onclick={go(act, way)}>{ words::FIRST }</button>
            }
            if at_us < newest_us { <button type="button" class="button" onclick={go(act, TimelineAction::Now)}>{ words::OUTCOME }</button> }
            <Button label={words::BACK} class="is-main" on={act.reform(|_| Action::Differ(WhatIfAction::Leave))} />
        </footer>
    }
}

/// The list of the user's inputs, each with its possible changes.
fn choice(state: &State, act: &Callback<Action>) -> Html {
    if state.what_if.plays {
        return html! { <section class="half choose"><p role="status">{ words::PLAYS }</p></section> };
    }
    let (done, is_old) = (state.line.user_inputs().collect::<Vec<_>>(), state.picture.znodes.is_some());
    let did =
        done.iter().map(|&(at_us, input)| (at_us, timeline::did(input).1, what_if::among(&done, at_us, input, is_old)));
    html! {
        <section class="half choose" aria-label={words::CHOOSE}>
            <header><small>{ words::ONCE_MORE }</small><h2>{ words::CHOOSE }</h2></header>
            <ol>
                { for did.map(|(at_us, user_input, offers)| row(act, time::clock(state.picture.wall_ms, state.picture.now_us, at_us), user_input, offers)) }
                { row(act, String::new(), words::ALL.to_owned(), what_if::of_all(OTHER_SEED)) }
            </ol>
            <Button label={words::NOT_NOW} on={act.reform(|_| Action::Differ(WhatIfAction::Leave))} />
        </section>
    }
}

fn row(act: &Callback<Action>, time: String, user_input: String, offers: Vec<WhatIfOption>) -> Html {
    let offer = |WhatIfOption { words, variation }: WhatIfOption| {
        let differ = WhatIfAction::With(Box::new(variation));
        html! { <button type="button" class="button" onclick={act.reform(move |_| Action::Differ(differ.clone()))}>{ words }</button> }
    };
    html! { <li><time>{ time }</time><code>{ user_input }</code><span>{ for offers.into_iter().map(offer) }</span></li> }
}
