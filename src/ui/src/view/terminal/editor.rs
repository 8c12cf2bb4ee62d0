//! The file editor that `nano` opens.
//!
//! It is an ordinary text area, plus Ctrl-S to save. A single Escape never discards changes.

use crate::{
    model::keys::letter,
    shared::Shared,
    state::action::Action,
    text::editor as words,
    view::kit::{Button, Dialog, use_act},
};
use ottla_view::EditRequest;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The properties of the editor.
#[derive(Properties, PartialEq)]
pub struct EditorProps {
    /// The file being edited.
    pub editing: Shared<EditRequest>,
}

/// The editor.
#[component]
pub fn Editor(props: &EditorProps) -> Html {
    let act = use_act();
    let area = use_node_ref();
    // Closing with unsaved changes requires a second attempt.
    let warned = use_state(|| false);
    let pid = props.editing.pid;
    let text = {
        let area = area.clone();
        move || area.cast::<HtmlTextAreaElement>().map(|area| area.value())
    };
    let keep = {
        let (act, text) = (act.clone(), text.clone());
        Callback::from(move |()| act.emit(Action::Edited { pid, text: text() }))
    };
    let close = {
        let (act, warned, before) = (act.clone(), warned.clone(), props.editing.clone());
        Callback::from(move |()| {
            let changed = text().is_some_and(|text| text != before.text.replace("\r\n", "\n"));
            if changed && !*warned {
                warned.set(true);
            } else {
                act.emit(Action::Edited { pid, text: None });
            }
        })
    };
    let onkeydown = {
        let keep = keep.clone();
        Callback::from(move |event: KeyboardEvent| {
            if (event.ctrl_key() || event.meta_key()) && letter(&event.key(), &event.code()) == "s" {
                event.prevent_default();
                keep.emit(());
            }
        })
    };
    html! {
        <Dialog title={words::title(&props.editing.file)} close={close.clone()}>
            <textarea ref={area} class="editor-text" defaultvalue={props.editing.text.clone()} {onkeydown} rows="20"
                aria-label={words::text(&props.editing.file)} autocapitalize="off" autocomplete="off" spellcheck="false"
                autofocus=true />
            <p role="status">{ if *warned { words::WARNING } else { words::HINT } }</p>
            <div class="editor-keys">
                <Button label={words::KEEP} key_name="Ctrl+S" on={keep.reform(|_: MouseEvent| ())} />
                <Button label={words::DROP} on={close.reform(|_: MouseEvent| ())} />
            </div>
        </Dialog>
    }
}
