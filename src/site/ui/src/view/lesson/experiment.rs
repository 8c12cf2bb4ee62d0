//! The step that ends a lesson with its experiment. `www/experiment/element.js` draws its parts, and runs it in another worker.

use super::super::kit::use_dispatch;
use crate::{
    dom::storage,
    messages::msg,
    state::{action::Action, open_step::StepAction},
};
use js_sys::Promise;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Downloads the experiment's view and defines its element; see `www/boot.js`.
    #[wasm_bindgen(js_name = ottlaLoadExperiment)]
    fn load_experiment() -> Promise;
}

/// The properties of the components in this module.
#[derive(Properties, PartialEq)]
pub struct LessonProps {
    /// The lesson's id.
    pub lesson: AttrValue,
}

/// One part of the experiment: `text`, `goal` or `result`. It is empty until [`ExperimentText`] has loaded the view.
pub fn part(lesson: &str, name: &'static str) -> Html {
    html! { <ottla-experiment key={lesson} data-lesson={lesson.to_owned()} data-part={name}></ottla-experiment> }
}

/// The step's text and controls.
#[component]
pub fn ExperimentText(props: &LessonProps) -> Html {
    let has_failed = use_state(|| false);
    let setter = has_failed.setter();
    use_effect_with(props.lesson.clone(), move |lesson| {
        storage::set_experiment_open(lesson, true);
        spawn_local(async move { setter.set(JsFuture::from(load_experiment()).await.is_err()) });
    });
    html! {
        <div class="step">
            <h2>{ msg!(experiment_step) }</h2>
            if *has_failed { <p role="alert">{ msg!(experiment_load_failed) }</p> }
            <div>{ part(&props.lesson, "text") }</div>
        </div>
    }
}

/// The button of a finished lesson that opens its experiment. A learner who was in the experiment before a reload, or before
/// "Open this run", returns to it at once.
#[component]
pub fn ExperimentButton(props: &LessonProps) -> Html {
    let open = use_dispatch().reform(|()| Action::InStep(StepAction::Experiment(true)));
    use_effect_with(props.lesson.clone(), {
        let open = open.clone();
        move |lesson| {
            if storage::is_in_experiment(lesson) {
                open.emit(());
            }
        }
    });
    html! { <button type="button" class="button" onclick={open.reform(|_| ())}>{ msg!(experiment_step) }</button> }
}
