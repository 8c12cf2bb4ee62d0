//! Routes key presses that no text field handled.
//!
//! A letter is a shortcut only after Escape or when no terminal is visible; otherwise it goes to the terminal. Keys are
//! interpreted in the order they are pressed, even if the page has not processed the previous one yet.

use crate::{
    dom,
    model::keys::letter,
    state::{DOCK_BUTTON, action::Action, input_id, layout::Pane, terminal_id},
    text::{help as words, pause},
};
use std::cell::{Cell, RefCell};
use web_sys::HtmlElement;
use yew::prelude::*;

/// Closes the innermost view. If there is none, it toggles shortcut mode.
pub const ESCAPE: &str = "Escape";

/// The state that the window's `keydown` listener needs synchronously.
#[derive(Debug, Default)]
pub struct KeyPlan {
    /// Whether letters are shortcuts.
    page: Cell<bool>,
    /// Whether Escape would toggle that.
    turns: Cell<bool>,
    /// The number of Escape presses not yet processed.
    ahead: Cell<usize>,
    /// The selected terminal.
    pub terminal: Cell<usize>,
    /// What had the focus in the lesson before a terminal got it.
    back: RefCell<Option<HtmlElement>>,
}

impl KeyPlan {
    /// Updates from the page's state after an action, once no Escape press is pending.
    pub fn follow(&self, page: bool, turns: bool, was_escape: bool) {
        let ahead = self.ahead.get().saturating_sub(usize::from(was_escape));
        self.ahead.set(ahead);
        if ahead == 0 {
            self.page.set(page);
            self.turns.set(turns);
        }
    }

    /// The action for a key press. Text needs none: the terminal is focused, and the browser inserts the character
    /// there.
    pub fn pressed(&self, event: &KeyboardEvent) -> Option<Action> {
        // Match the physical key, because Alt produces a different character on some layouts.
        if event.alt_key() && !event.ctrl_key() && !event.meta_key() && event.code() == "KeyP" {
            event.prevent_default();
            return Some(Action::Shortcut(pause::KEY.to_owned()));
        }
        let key = event.key();
        let held = event.ctrl_key() || event.alt_key() || event.meta_key();
        let is_taken = event.default_prevented() || dom::has_dialog() || (dom::is_typing() && key != ESCAPE);
        if held || is_taken {
            return None;
        }
        let is_text = key.chars().count() == 1 && key != " ";
        let terminal = || dom::terminal_meant().unwrap_or(self.terminal.get());
        if is_text
            && !self.page.get()
            && [terminal(), self.terminal.get()].iter().any(|index| self.focus(&input_id(*index)))
        {
            return None;
        }
        if key == ESCAPE {
            self.ahead.set(self.ahead.get() + 1);
            self.page.set(self.page.get() != self.turns.get());
        }
        Some(Action::Shortcut(letter(&key, &event.code())))
    }

    /// Focuses a terminal's input. On a touch screen it focuses the whole terminal instead, to avoid opening the
    /// keyboard.
    pub fn to_terminal(&self, terminal: usize) {
        let id = if dom::is_touched() { terminal_id(terminal) } else { input_id(terminal) };
        self.focus(&id);
    }

    /// Focuses an element, remembering the focus in the lesson. Returns `false` if the element is not visible.
    fn focus(&self, id: &str) -> bool {
        let Some(element) = dom::element(id).filter(dom::is_seen) else { return false };
        if let Some(before) = dom::focused_in_lesson() {
            *self.back.borrow_mut() = Some(before);
        }
        drop(element.focus());
        true
    }

    /// Returns the focus to the lesson.
    pub fn to_lesson(&self) {
        let back = self.back.borrow_mut().take().filter(dom::is_seen);
        if let Some(element) = back.or_else(|| dom::element(DOCK_BUTTON)).or_else(|| dom::element(Pane::Lesson.id())) {
            drop(element.focus());
        }
    }
}

/// The bar that announces shortcut mode and lists the shortcuts.
pub fn page_keys() -> Html {
    html! {
        <aside class="page-keys" aria-label={words::PAGE}>
            <p role="status">{ words::PAGE_KEYS_NOW }</p>
            { for words::SHORT_KEYS.iter().map(|(key, does)| html! { <span><kbd>{ *key }</kbd>{ *does }</span> }) }
        </aside>
    }
}
