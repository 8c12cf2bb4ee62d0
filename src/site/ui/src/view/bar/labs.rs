//! The list of saved labs, shown in Settings and after the engine has stopped. The running lab cannot be deleted here.

use crate::{
    course,
    model::time,
    protocol::{LabsRequest, SavedLab},
    shared::Shared,
    state::action::Action,
    text::labs as words,
    view::kit::{Button, ConfirmButton, on_some, use_act},
};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The properties of the list of saved labs.
#[derive(Properties, PartialEq)]
pub struct SavedLabsProps {
    /// The labs.
    pub labs: Shared<Vec<SavedLab>>,
}

/// The saved labs, with buttons to download, open and delete them.
#[component]
pub fn SavedLabs(props: &SavedLabsProps) -> Html {
    let act = use_act();
    {
        let act = act.clone();
        use_effect_with((), move |()| act.emit(Action::Labs(LabsRequest::List)));
    }
    let open = on_some(&act, |event: Event| {
        let input: HtmlInputElement = event.target_dyn_into()?;
        let file = input.files().and_then(|files| files.get(0));
        input.set_value("");
        file.map(Action::OpenFile)
    });
    html! {
        <fieldset class="field">
            <legend>{ words::TITLE }</legend>
            <p>{ words::ABOUT }</p>
            <ul class="kept-labs">{ for props.labs.iter().map(|lab| row(&act, lab)) }</ul>
            <div class="row">
                <label class="button file-picker">
                    { words::OPEN_FILE }
                    <input type="file" class="sr" accept=".lab" onchange={open} />
                </label>
            </div>
        </fieldset>
    }
}

fn row(act: &Callback<Action>, lab: &SavedLab) -> Html {
    let name = course::title(&lab.lab);
    let on = |request: fn(String) -> LabsRequest| {
        let key = lab.key.clone();
        act.reform(move |_: MouseEvent| Action::Labs(request(key.clone())))
    };
    let delete = {
        let key = lab.key.clone();
        act.reform(move |()| Action::Labs(LabsRequest::Delete { key: key.clone() }))
    };
    let saved = (lab.saved_ms > 0).then(|| time::date(lab.saved_ms));
    html! {
        <li key={lab.key.clone()}>
            <p>
                <b>{ &name }</b>
                <span class="muted">{ words::about(saved.as_deref(), lab.bytes, lab.running) }</span>
            </p>
            if let Some(reason) = &lab.aside { <p class="kept-aside">{ words::aside(reason) }</p> }
            <div class="row">
                <Button label={words::DOWNLOAD} on={on(|key| LabsRequest::Download { key })} />
                if !lab.running {
                    <Button label={words::OPEN} on={on(|key| LabsRequest::TryAgain { key })} />
                    <ConfirmButton label={words::DELETE} sure={words::DELETE_SURE} on={delete} />
                }
            </div>
        </li>
    }
}
