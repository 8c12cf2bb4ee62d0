//! The Settings dialog. Changes take effect immediately.

use super::labs::SavedLabs;
use crate::{
    protocol::{InspectRequest, SavedLab, SessionRequest},
    shared::Shared,
    state::{
        action::Action,
        settings::{Settings, Theme},
    },
    text::settings as words,
    view::{
        kit::{Button, ConfirmButton, Dialog, on_some},
        lesson::progress_link,
    },
};
use ottla_text::text_of;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The Settings dialog.
pub fn settings_dialog(settings: &Settings, labs: &Shared<Vec<SavedLab>>, act: &Callback<Action>) -> Html {
    let theme = |theme: Theme, label: &'static str| {
        html! {
            <label class="choice">
                <input type="radio" name="theme" checked={settings.theme == theme}
                    onchange={act.reform(move |_: Event| Action::Theme(theme))} />
                { label }
            </label>
        }
    };
    let keys = on_some(act, |event: Event| {
        let input: HtmlInputElement = event.target_dyn_into()?;
        Some(Action::Keys(input.checked()))
    });
    html! {
        <Dialog title={crate::text::SETTINGS}>
            <fieldset class="field">
                <legend>{ words::THEME }</legend>
                { theme(Theme::System, words::SYSTEM) }
                { theme(Theme::Light, words::LIGHT) }
                { theme(Theme::Dark, words::DARK) }
            </fieldset>
            <fieldset class="field">
                <legend>{ words::KEYBOARD }</legend>
                <label class="choice">
                    <input type="checkbox" checked={settings.keys} onchange={keys} />{ words::KEYS }
                </label>
            </fieldset>
            <fieldset class="field">
                <legend>{ words::PROGRESS }</legend>
                <p>{ words::PROGRESS_ABOUT }{ " " }{ progress_link() }</p>
                <div class="row">
                    <Button label={words::EXPORT} on={act.reform(|_| Action::ExportProgress)} />
                    <label class="button file-picker">
                        { words::IMPORT }
                        <input type="file" class="sr" accept="application/json,.json" onchange={read_file(act, Action::ImportProgress)} />
                    </label>
                </div>
            </fieldset>
            <fieldset class="field">
                <legend>{ words::LAB }</legend>
                <p>{ words::LAB_ABOUT }</p>
                <div class="row">
                    <Button label={words::DOWNLOAD}
                        on={act.reform(|_| Action::Engine(InspectRequest::DownloadJournal.into()))} />
                    <label class="button file-picker">
                        { words::PLAY_RUN }
                        <input type="file" class="sr" accept=".json,.journal" onchange={read_file(act, Action::OpenRun)} />
                    </label>
                    <ConfirmButton label={words::RESET} sure={words::RESET_SURE} on={act.reform(|()| Action::Reset)} />
                </div>
            </fieldset>
            <fieldset class="field">
                <legend>{ words::REAL }</legend>
                <p>{ words::REAL_ABOUT }</p>
                <div class="row">
                    <Button label={words::TAKE_ALONG} on={act.reform(|_| Action::Engine(SessionRequest::Export.into()))} />
                </div>
            </fieldset>
            <SavedLabs labs={labs.clone()} />
        </Dialog>
    }
}

/// A `change` handler that reads the chosen file and dispatches its text.
fn read_file(act: &Callback<Action>, action: fn(String) -> Action) -> Callback<Event> {
    let act = act.clone();
    Callback::from(move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
        let act = act.clone();
        let read = Closure::once_into_js(move |held: wasm_bindgen::JsValue| {
            let bytes = js_sys::Uint8Array::new(&held).to_vec();
            act.emit(action(text_of(&bytes).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned())));
        });
        let held = file.array_buffer();
        // A promise always has `then`. The contents are validated when they are parsed.
        let then = js_sys::Reflect::get(&held, &"then".into()).and_then(|then| then.dyn_into::<js_sys::Function>());
        if let Ok(then) = then {
            drop(then.call1(&held, &read));
        }
        input.set_value("");
    })
}
