//! The Share dialog, and the landing view of a shared run. A link's message is always rendered as plain text.

use super::kit::{Button, CopyButton, Dialog, on_some, use_act};
use crate::{
    dom,
    messages::msg,
    model::{route::Route, time},
    protocol::InspectRequest,
    state::{State, action::Action},
    text::share as words,
};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::{platform::spawn_local, prelude::*};

/// The Share dialog.
pub fn share(state: &State, act: &Callback<Action>) -> Html {
    let sharing = &state.sharing;
    let with_lesson = sharing.with_lesson;
    let says = on_some(act, move |event: InputEvent| {
        let text: HtmlTextAreaElement = event.target_dyn_into()?;
        Some(Action::Share(Some(text.value()), with_lesson))
    });
    let lesson = {
        let says = sharing.says.clone();
        on_some(act, move |event: Event| {
            let input: HtmlInputElement = event.target_dyn_into()?;
            Some(Action::Share(Some(says.clone()), input.checked()))
        })
    };
    let link = match &sharing.link {
        Some(Err(why)) => html! {
            <>
                <p role="alert">{ words::no_link(*why) }</p>
                <Button label={crate::text::settings::DOWNLOAD} class="is-main" on={act.reform(|_| Action::Engine(InspectRequest::DownloadJournal.into()))} />
            </>
        },
        link => html! { <ShareLink link={link.clone().and_then(Result::ok)} /> },
    };
    html! {
        <Dialog title={words::TITLE}>
            <div class="share">
                <label>{ words::SAYS }<textarea rows="3" maxlength="300" value={sharing.says.clone()} oninput={says} /></label>
                if state.lesson.is_some() {
                    <label class="choice"><input type="checkbox" checked={with_lesson} onchange={lesson} />{ words::WITH_LESSON }</label>
                }
                { link }
            </div>
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct ShareLinkProps {
    /// The encoded run, once the engine has sent it.
    link: Option<String>,
}

/// The link and its Copy button. The link is shown once the run has no password or the user has accepted that.
#[component]
fn ShareLink(props: &ShareLinkProps) -> Html {
    let (act, is_confirmed) = (use_act(), use_state(|| false));
    // The run does not change while the dialog is open, so only the first link is checked.
    let is_asked = use_mut_ref(|| false);
    let confirmed = is_confirmed.setter();
    use_effect_with(props.link.clone(), move |link| {
        if let Some(link) = link.clone().filter(|_| !is_asked.replace(true)) {
            spawn_local(async move {
                if dom::passwords::confirm_link(&link).await {
                    confirmed.set(true)
                } else {
                    act.emit(Action::Dialog(None))
                }
            });
        }
    });
    let link = props.link.as_ref().filter(|_| *is_confirmed).map(|link| dom::address(&Route::run(link)));
    html! {
        <>
            <code class="share-link" tabindex="0">{ link.clone() }</code>
            <CopyButton text={link.clone().unwrap_or_default()} label={words::COPY} in_words=true disabled={link.is_none()} class="is-main" />
            <p class="muted">{ words::about(link.map_or(0, |link| link.len())) }</p>
        </>
    }
}

/// The whole page while the run of a link is being replayed.
pub fn loading_run() -> Html {
    html! { <main class="loading-run"><h1 role="status">{ msg!(link_loading) }</h1></main> }
}

/// The landing view of a shared run, shown in place of the lesson.
pub fn arrival(state: &State, act: &Callback<Action>, says: &str) -> Html {
    let [at, length] = [state.at_us(), state.newest_us()].map(|us| time::length(us.saturating_sub(state.first_us())));
    html! {
        <div class="arrival">
                    <p class="lesson-about">{ msg!(link_position, at = at, length = length) }</p>
                    <h2>{ says.to_owned() }</h2>
                    <Button label={words::WATCH} class="is-main" on={act.reform(|_| Action::Replay)} />
                    <p>{ words::OWN }</p>
                    <Button label={words::HOME} on={act.reform(|_| Action::Home)} />
        </div>
    }
}
