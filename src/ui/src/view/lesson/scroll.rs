//! Scrolls the lesson pane so that the current task stays in view.

use crate::{
    dom::{self, resize::SizeObserver},
    state::{OPEN_STEP, layout::Pane},
};
use web_sys::Element;
use yew::prelude::*;

/// Follows the open step, and the number of tasks and questions that are done. `step` is `None` while no single step is open.
#[hook]
pub fn use_task_in_view(step: Option<u32>, done: usize) {
    use_effect_with(step, |step| {
        let observers = step.and(dom::element(OPEN_STEP)).zip(dom::element(Pane::Lesson.id())).map(|(step, pane)| {
            if dom::is_narrow() {
                pane.set_scroll_top(0);
            } else if let Some(heading) = in_open_step("h3") {
                dom::show(&heading);
            }
            [step, pane].map(|element| SizeObserver::new(&element, resized))
        });
        move || drop(observers)
    });
    use_effect_with(done, |_| show_task());
}

/// On a phone, a sentence that appears late or a growing diagram pushes the task out of the pane. Feedback and hints have priority.
fn resized() {
    if dom::is_narrow() && in_open_step(".task-error, .step-missed, .goal-hints").is_none() {
        show_task();
    }
}

/// A step is read from its beginning, so nothing scrolls until part of it is done. Until then, `steps.css` pins the task on a phone.
fn show_task() {
    let has_begun = in_open_step(".deed-done, .choice.is-right").is_some();
    let question = || in_open_step(".answer")?.closest(".predict").ok()?;
    if let Some(task) = in_open_step(".command, .step-next").or_else(question).filter(|_| has_begun) {
        dom::show(&task);
    }
}

fn in_open_step(selector: &str) -> Option<Element> {
    dom::element(OPEN_STEP)?.query_selector(selector).ok()?
}
