//! The Share dialog, and the landing view of a shared run. A link's message is always rendered as plain text.

use super::{
    kit::{Button, CopyButton, Dialog, use_dispatch},
    run_contents::Contents,
};
use crate::{
    dom::{self, passwords::ShareCheck},
    messages::msg,
    model::{route::Route, time, timeline::Mark},
    state::{State, action::Action, share::LinkOptions},
    text::share as strings,
};
use ottla_text::markdown;
use ottla_view::messages::{InspectRequest, LinkRefusal};
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::{platform::spawn_local, prelude::*};

const MAX_MOMENT_CHARS: usize = 70;

/// The Share dialog.
pub(super) fn share(state: &State, dispatch: &Callback<Action>) -> Html {
    let draft = &state.link_draft;
    let LinkOptions { message, with_lesson, at_us } = draft.options.clone();
    let change = |apply: fn(&mut LinkOptions, &Event)| {
        let options = draft.options.clone();
        dispatch.reform(move |event: Event| {
            let mut options = options.clone();
            apply(&mut options, &event);
            Action::Share(Some(options))
        })
    };
    let on_message = change(|it, event| it.message = event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let on_lesson = change(|it, event| it.with_lesson = event.target_unchecked_into::<HtmlInputElement>().checked());
    let on_moment =
        change(|it, event| it.at_us = event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok());
    let moment = |mark: &Mark| {
        let time = time::clock(state.snapshot.wall_ms, state.snapshot.now_us, mark.at_us);
        let text = mark.user_input.as_ref().filter(|input| input.starts_with("fault ")).unwrap_or(&mark.description);
        html! { <option value={mark.at_us.to_string()} selected={at_us == Some(mark.at_us)}>{ time }{ " " }{ String::from_iter(text.chars().take(MAX_MOMENT_CHARS)) }</option> }
    };
    let is_comparison = (*state.run_contents).as_ref().is_some_and(|contents| contents.is_comparison);
    let has_report = draft.report.as_ref().is_some_and(|report| !report.is_empty());
    let parts = draft.link.clone().zip(draft.report.clone());
    let outgoing = parts.map(|(link, report)| Outgoing { link, message: message.clone(), report });
    html! {
        <Dialog title={msg!(share_title)}>
            <div class="share">
                <label>{ msg!(share_message) }<textarea rows="4" maxlength="2000" value={message} oninput={on_message.reform(|event: InputEvent| event.into())} /></label>
                <label class="share-moment">{ msg!(share_opens_at) }
                    <select onchange={on_moment}><option value="" selected={at_us.is_none()}>{ msg!(share_now) }</option>{ for draft.moments.iter().map(moment) }</select>
                </label>
                // A link to a run has only the ID of its lesson.
                if state.lesson.as_deref().is_some_and(|id| !ottla_lesson_format::is_own(id)) {
                    <label class="choice"><input type="checkbox" checked={with_lesson} onchange={on_lesson} />{ msg!(share_with_lesson) }</label>
                }
                <Contents contents={state.run_contents.clone()} />
                <ShareLink {outgoing} {is_comparison} {has_report} />
            </div>
        </Dialog>
    }
}

/// Everything that the dialog lets the user copy.
#[derive(Clone, PartialEq)]
struct Outgoing {
    /// The encoded run, or why it has no link.
    link: Result<String, LinkRefusal>,
    message: String,
    report: String,
}

impl Outgoing {
    fn url(&self) -> Option<String> {
        self.link.as_ref().ok().map(|link| dom::url_with_hash(&Route::run(link)))
    }

    fn markdown(&self) -> String {
        let link = self.url().map(|url| format!("\n[{}]({url})\n", msg!(share_report_link))).unwrap_or_default();
        format!("{}\n\n{}{link}", markdown::text(&self.message), self.report)
    }
}

#[derive(Properties, PartialEq)]
struct ShareLinkProps {
    /// `None` while the engine prepares it.
    outgoing: Option<Outgoing>,
    is_comparison: bool,
    has_report: bool,
}

/// The link and the Copy buttons. Each version is checked for passwords, and is offered only if the user accepts them all.
#[component]
fn ShareLink(props: &ShareLinkProps) -> Html {
    let (dispatch, checker, checked) = (use_dispatch(), use_memo((), |()| ShareCheck::default()), use_state(|| None));
    let check = {
        let (dispatch, checked) = (dispatch.clone(), checked.setter());
        Callback::from(move |(outgoing, asks_again): (Option<Outgoing>, bool)| {
            let (Some(outgoing), checker, dispatch, checked) =
                (outgoing, checker.clone(), dispatch.clone(), checked.clone())
            else {
                return;
            };
            spawn_local(async move {
                let link = outgoing.link.as_deref().unwrap_or_default();
                let is_allowed = checker.confirm([link, &outgoing.message, &outgoing.report], asks_again).await;
                // If the password is in the run, no edit in this dialog can remove it.
                if !checker.has_allowed() {
                    dispatch.emit(Action::Dialog(None));
                }
                checked.set(Some((outgoing, is_allowed)));
            });
        })
    };
    let on_change = check.clone();
    use_effect_with(props.outgoing.clone(), move |outgoing| on_change.emit((outgoing.clone(), false)));
    if let Some((_, false)) = &*checked {
        let outgoing = props.outgoing.clone();
        return html! {
            <>
                <p role="alert">{ msg!(share_withheld) }</p>
                <Button label={msg!(share_review)} on={check.reform(move |_| (outgoing.clone(), true))} />
            </>
        };
    }
    let allowed = checked.as_ref().map(|(outgoing, _)| outgoing).filter(|it| Some(*it) == props.outgoing.as_ref());
    let (link, report) = (allowed.and_then(Outgoing::url), allowed.map(Outgoing::markdown).unwrap_or_default());
    let copy_report = html! { if props.has_report { <CopyButton text={report} label={msg!(share_report)} shows_label=true disabled={allowed.is_none()} /> } };
    if let Some(Outgoing { link: Err(refusal), .. }) = &props.outgoing {
        return html! {
            <>
                <p role="alert">{ strings::refusal(*refusal) }</p>
                <Button label={msg!(settings_download)} class="is-main" on={dispatch.reform(|_| Action::Engine(InspectRequest::DownloadSharedRun.into()))} />
                { copy_report }
            </>
        };
    }
    html! {
        <>
            <code class="share-link" tabindex="0">{ link.clone() }</code>
            <div class="row">
                <CopyButton text={link.clone().unwrap_or_default()} label={msg!(share_copy)} shows_label=true disabled={link.is_none()} class="is-main" />
                { copy_report }
            </div>
            <p class="muted">{ strings::link_note(link.map_or(0, |link| link.len()), props.is_comparison) }</p>
        </>
    }
}

/// The whole page while the run of a link is being replayed.
pub(super) fn loading_run() -> Html {
    html! { <main class="loading-run"><h1 role="status">{ msg!(link_loading) }</h1></main> }
}

/// The landing view of a shared run, shown in place of the lesson.
pub(super) fn landing_view(state: &State, dispatch: &Callback<Action>, message: &str) -> Html {
    let [at, end] =
        [state.at_us(), state.present_us()].map(|us| time::clock(state.snapshot.wall_ms, state.snapshot.now_us, us));
    let ((title, rest), counts) = (message.split_once('\n').unwrap_or((message, "")), &state.shared_run.final_counts);
    html! {
        <div class="arrival">
            <p class="lesson-about">{ msg!(link_position, at, end) }</p>
            <h2>{ title }</h2>
            if !rest.trim().is_empty() { <p class="arrival-note">{ rest.trim() }</p> }
            if state.at_us() < state.present_us() && !counts.is_empty() { <div>{ msg!(counts_at_end) }{ super::counts::plain(counts) }</div> }
            <Button label={msg!(share_watch)} class="is-main" on={dispatch.reform(|_| Action::Replay)} />
            <p>{ msg!(share_own) }</p>
            <Button label={strings::BACK} on={dispatch.reform(|_| Action::LeaveSharedRun)} />
        </div>
    }
}
