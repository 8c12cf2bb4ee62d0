//! The mount point of the console and of the Code view. Both are written in JavaScript and loaded on first use; see
//! `www/console/embedded.js` and `www/code/element.js`.

use super::kit::use_dispatch;
use crate::{
    dom::{self, listen::Listener},
    messages::msg,
    state::{action::Action, console::ConsoleAction},
};
use js_sys::{Promise, Reflect};
use ottla_view::envelope::decode;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The event's `detail` is a command to run in an idle terminal.
const RUN_EVENT: &str = "ottla-console-run";
/// The event's `detail` is a `LabInput`, as JSON.
const INPUT_EVENT: &str = "ottla-lab-input";
/// The Code view has saved its tabs and can be closed.
const CLOSE_EVENT: &str = "ottla-code-close";

#[wasm_bindgen]
extern "C" {
    /// Downloads the console and defines its element; see `www/boot.js`.
    #[wasm_bindgen(js_name = ottlaLoadConsole)]
    fn load_console() -> Promise;
    /// Does the same for the Code view.
    #[wasm_bindgen(js_name = ottlaLoadCode)]
    fn load_code() -> Promise;
    /// Makes the Code view perform a lesson's task, once it has loaded.
    #[wasm_bindgen(js_name = ottlaCodeTask)]
    pub fn perform_code_task(task: &str, file: &str, version: &str);
}

/// The properties of [`LazyView`].
#[derive(Properties, PartialEq)]
pub struct LazyViewProps {
    /// For the console, a text whose change makes it reload its lists. `None` shows the Code view.
    #[prop_or_default]
    pub console: Option<String>,
}

/// Shows the console or the Code view, and passes its inputs on to the lab.
#[component]
pub fn LazyView(props: &LazyViewProps) -> Html {
    let dispatch = use_dispatch();
    let is_loaded = use_state(|| None::<bool>);
    let is_console = props.console.is_some();
    use_effect_with((), {
        let is_loaded = is_loaded.clone();
        move |()| {
            let loading = if is_console { load_console() } else { load_code() };
            spawn_local(async move { is_loaded.set(Some(JsFuture::from(loading).await.is_ok())) });
            let listeners = [
                listen(RUN_EVENT, &dispatch, |command| Some(Action::Console(ConsoleAction::Run(command)))),
                listen(CLOSE_EVENT, &dispatch, |_| Some(Action::Console(ConsoleAction::CloseCode))),
                listen(INPUT_EVENT, &dispatch, |input| decode(&input).ok().map(Action::Lab)),
            ];
            move || drop(listeners)
        }
    });
    let (loading, failed) = match is_console {
        true => (msg!(console_loading), msg!(console_load_failed)),
        false => (msg!(code_loading), msg!(code_load_failed)),
    };
    match *is_loaded {
        Some(true) if is_console => html! { <ottla-console data-moment={props.console.clone()}></ottla-console> },
        Some(true) => html! { <ottla-code></ottla-code> },
        Some(false) => html! { <div class="empty"><p role="alert">{ failed }</p></div> },
        None => html! { <div class="empty"><p role="status">{ loading }</p></div> },
    }
}

fn listen(
    name: &'static str,
    dispatch: &Callback<Action>,
    action: fn(String) -> Option<Action>,
) -> Option<Listener<Event>> {
    let dispatch = dispatch.clone();
    let handle = move |event: Event| {
        let detail = Reflect::get(&event, &"detail".into()).ok().and_then(|text| text.as_string());
        detail.and_then(action).into_iter().for_each(|action| dispatch.emit(action));
    };
    dom::window().map(|window| Listener::new(window.into(), name, handle))
}
