//! Tracks the tab's visibility. Only changes are reported.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen::{JsCast, prelude::*};
use web_sys::{Event, EventTarget};

/// Whether the tab is hidden.
pub fn is_hidden() -> bool {
    web_sys::window().and_then(|window| window.document()).is_some_and(|document| document.hidden())
}

/// Calls `on_change` with `true` when the tab is hidden or navigated away from, and with `false` when it is visible again,
/// for the lifetime of the document.
pub fn watch(on_change: impl Fn(bool) + 'static) {
    let Some(window) = web_sys::window() else { return };
    let was_hidden = Rc::new(Cell::new(is_hidden()));
    let changed = Closure::<dyn Fn(Event)>::new(move |event: Event| {
        // After `pagehide`, the page may be restored from the back/forward cache with its state intact.
        let hidden = event.type_() == "pagehide" || is_hidden();
        if was_hidden.replace(hidden) != hidden {
            on_change(hidden);
        }
    });
    let listen = |target: &EventTarget, name: &str| {
        // Adding a listener cannot fail.
        drop(target.add_event_listener_with_callback(name, changed.as_ref().unchecked_ref()));
    };
    listen(&window, "pagehide");
    listen(&window, "pageshow");
    if let Some(document) = window.document() {
        listen(&document, "visibilitychange");
    }
    changed.forget();
}
