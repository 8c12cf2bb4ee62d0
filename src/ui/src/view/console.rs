//! The mount point of the console, which is written in JavaScript and loaded on first use; see `www/console/embedded.js`.

use super::kit::use_act;
use crate::{
    dom::{self, listen::Listener},
    messages::msg,
    state::{action::Action, console::ConsoleAction},
};
use js_sys::{Promise, Reflect};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The event's `detail` is the command to run.
const RUN_EVENT: &str = "ottla-console-run";

#[wasm_bindgen]
extern "C" {
    /// Downloads the console and defines its element; see `www/boot.js`.
    #[wasm_bindgen(js_name = ottlaLoadConsole)]
    fn load_console() -> Promise;
}

/// The properties of [`ConsoleHost`].
#[derive(Properties, PartialEq)]
pub struct ConsoleHostProps {
    /// The console reloads its lists when this changes.
    pub moment: String,
}

/// Shows the console, and runs its commands in a terminal.
#[component]
pub fn ConsoleHost(props: &ConsoleHostProps) -> Html {
    let act = use_act();
    let is_loaded = use_state(|| None::<bool>);
    use_effect_with((), {
        let is_loaded = is_loaded.clone();
        move |()| {
            spawn_local(async move { is_loaded.set(Some(JsFuture::from(load_console()).await.is_ok())) });
            let run = move |event: Event| {
                if let Some(command) = Reflect::get(&event, &"detail".into()).ok().and_then(|text| text.as_string()) {
                    act.emit(Action::Console(ConsoleAction::Run(command)));
                }
            };
            let listener = dom::window().map(|window| Listener::new(window.into(), RUN_EVENT, run));
            move || drop(listener)
        }
    });
    match *is_loaded {
        Some(true) => html! { <ottla-console data-moment={props.moment.clone()}></ottla-console> },
        Some(false) => html! { <div class="empty"><p role="alert">{ msg!(console_load_failed) }</p></div> },
        None => html! { <div class="empty"><p role="status">{ msg!(console_loading) }</p></div> },
    }
}
