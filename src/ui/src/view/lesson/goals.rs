//! A lesson's goal checklist. A live region announces completed goals to screen readers.

use crate::{
    dom,
    protocol::GoalRow,
    shared::Shared,
    state::action::Action,
    text::lesson as words,
    view::kit::{Button, Glyph},
};
use yew::prelude::*;

/// The element id of the checklist.
const SECTION: &str = "goals";

/// The checklist.
pub fn goals(goals: &Shared<Vec<GoalRow>>, act: &Callback<Action>) -> Html {
    let done = goals.iter().filter(|goal| goal.done).count();
    html! {
        <section id={SECTION} class="goals" aria-label={words::GOALS}>
            <h3>{ words::GOALS }<span class="muted">{ " " }{ crate::text::fraction(done, goals.len()) }</span></h3>
            if goals.is_empty() { <p class="muted">{ words::NO_GOALS_YET }</p> }
            { goal_rows(goals, act) }
        </section>
    }
}

/// The goals, each with what is still missing and its hints.
pub fn goal_rows(goals: &[GoalRow], act: &Callback<Action>) -> Html {
    let spoken = goals.iter().filter(|goal| goal.done).map(|goal| goal.text.as_str()).collect::<Vec<_>>().join("; ");
    let row = |goal: &GoalRow| {
        let id = goal.id.clone();
        let hint = act.reform(move |_: MouseEvent| Action::Hint(id.clone()));
        html! {
            <li key={goal.id.clone()} class={classes!("goal", goal.done.then_some("is-done"))}>
                { if goal.done { Glyph::Check } else { Glyph::Ring } }
                <div>
                    <p class="goal-text">
                        <span class="sr">{ if goal.done { words::DONE } else { words::OPEN } }</span>{ &goal.text }
                    </p>
                    if !goal.done && !goal.missing.is_empty() {
                        <p class="goal-missing">{ words::missing(&goal.missing) }</p>
                    }
                    if !goal.hints.is_empty() {
                        <ol class="goal-hints" aria-label={words::HINTS}>
                            { for goal.hints.iter().map(|hint| html! { <li>{ hint }</li> }) }
                        </ol>
                    }
                    if !goal.done && goal.more_hints > 0 {
                        <Button label={words::hint(goal.hints.len())} class="goal-hint" on={hint} />
                    }
                </div>
            </li>
        }
    };
    html! {
        <>
            <p class="sr" role="status">{ if spoken.is_empty() { String::new() } else { words::reached(&spoken) } }</p>
            <ul class="goal-rows">{ for goals.iter().map(row) }</ul>
        </>
    }
}

/// A bar that keeps the next goal visible while the lesson scrolls. Clicking it scrolls to the checklist.
pub fn goal_bar(goals: &Shared<Vec<GoalRow>>) -> Html {
    let Some(last) = goals.last() else { return Html::default() };
    let done = goals.iter().filter(|goal| goal.done).count();
    let next = goals.iter().find(|goal| !goal.done);
    let onclick = Callback::from(|_: MouseEvent| {
        if let Some(section) = dom::element(SECTION) {
            section.scroll_into_view();
        }
    });
    let glyph = if next.is_none() { Glyph::Check } else { Glyph::Ring };
    html! {
        <button type="button" class={classes!("goal-bar", next.is_none().then_some("is-done"))} {onclick}>
            { glyph }<b>{ words::goal_count(done, goals.len()) }</b>
            <span>{ &next.unwrap_or(last).text }</span>
        </button>
    }
}
