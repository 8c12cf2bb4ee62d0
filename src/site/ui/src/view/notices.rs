//! The notices under the top bar. Each has a short message, a Dismiss button and at most one other button.

use super::kit::{Button, Glyph};
use crate::{
    messages::msg,
    protocol::{InspectRequest, Notice, RecoveryReason, ResumeRequest},
    state::{
        Dialog, State,
        action::Action,
        notices::{Notices, PageNotice},
        timeline::TimelineAction,
    },
    text::{notice as strings, share},
};
use yew::prelude::*;

/// The notices under the top bar.
pub fn notice_list(notices: &Notices, dispatch: &Callback<Action>) -> Html {
    html! {
        <div class="notices" role="status">
            { for notices.all().iter().map(|page_notice| {
                let (sentence, button) = parts(page_notice);
                let dismissed = page_notice.clone();
                html! {
                    <div class={classes!("notice", is_informational(page_notice).then_some("is-quiet"))}>
                        { Glyph::Warn }
                        <p>{ sentence }{ commands(page_notice) }</p>
                        if let Some((label, action)) = button {
                            <Button {label} on={dispatch.reform(move |_| action())} />
                        }
                        <Button label={strings::DISMISS} glyph={Glyph::Close}
                            on={dispatch.reform(move |_| Action::Dismiss(dismissed.clone()))} />
                    </div>
                }
            }) }
        </div>
    }
}

/// The bar that shows the progress of a saved run's replay. It is not a live region, because it changes several times a second.
pub fn replay_bar(state: &State, dispatch: &Callback<Action>) -> Option<Html> {
    let thousandths = state.replay_progress?;
    let about = if state.is_challenge() { msg!(resume_skip_about_challenge) } else { msg!(resume_skip_about) };
    Some(html! {
        <div class="notice replay-bar">
            <label>{ msg!(resume_replaying) }<progress max="1000" value={thousandths.to_string()} /></label>
            <p>{ about }</p>
            <Button label={msg!(resume_skip)} on={dispatch.reform(|_| Action::Engine(ResumeRequest::SkipReplay.into()))} />
        </div>
    })
}

fn commands(page_notice: &PageNotice) -> Option<Html> {
    let PageNotice::StoppedPrograms(commands) = page_notice else { return None };
    let name = |(_, command): &(u32, String)| html! { <code class="notice-command" title={command.clone()}>{ command.clone() }</code> };
    Some(commands.iter().map(name).collect())
}

/// Whether a notice is informational rather than a warning.
fn is_informational(page_notice: &PageNotice) -> bool {
    matches!(
        page_notice,
        PageNotice::Branched
            | PageNotice::SharedRun
            | PageNotice::StorageExpires
            | PageNotice::UpdateReady
            | PageNotice::StoppedPrograms(_)
            | PageNotice::Engine(Notice::RecordedRun)
    )
}

fn recovery_message(reason: RecoveryReason) -> String {
    match reason {
        RecoveryReason::TooSlow => msg!(resume_too_slow),
        RecoveryReason::EngineChanged => msg!(resume_engine_changed),
        RecoveryReason::NoJournal => msg!(resume_no_journal),
        RecoveryReason::Crash => msg!(resume_after_crash),
    }
    .to_owned()
}

/// A notice's action button: its label and its action.
type NoticeButton = (&'static str, fn() -> Action);

/// A notice's text and its action button.
fn parts(page_notice: &PageNotice) -> (String, Option<NoticeButton>) {
    let download: fn() -> Action = || Action::Engine(InspectRequest::DownloadJournal.into());
    let labs: fn() -> Action = || Action::Dialog(Some(Dialog::Settings));
    match page_notice {
        PageNotice::Engine(Notice::MemoryOnly(reason)) => {
            (strings::memory_only(reason), Some((strings::DOWNLOAD, download)))
        }
        PageNotice::Engine(Notice::StorageFull) => (strings::STORAGE_FULL.into(), Some((strings::DOWNLOAD, download))),
        PageNotice::Engine(Notice::KeepsAgain) => (strings::STORAGE_RESTORED.into(), None),
        PageNotice::Engine(Notice::DamagedLab(reason)) => {
            (strings::damaged_lab(reason), Some((strings::SAVED_LABS, labs)))
        }
        PageNotice::Engine(Notice::DamagedFile(reason)) => (strings::damaged_file(reason), None),
        PageNotice::Engine(Notice::RecordedRun) => {
            (strings::RECORDED_RUN.into(), Some((strings::BACK, || Action::RestartEngine)))
        }
        PageNotice::Engine(Notice::OtherVersion(version)) => (strings::other_version(version), None),
        PageNotice::Engine(Notice::Astray) => (strings::REPLAY_DIVERGED.into(), None),
        PageNotice::Engine(Notice::DamagedRun(reason)) => (strings::damaged_run(reason), None),
        PageNotice::Engine(Notice::NotExported(reason)) => (strings::not_exported(reason), None),
        PageNotice::Engine(Notice::SecondTab) => {
            (strings::SECOND_TAB.into(), Some((strings::TAKE_OVER, || Action::TakeOver)))
        }
        PageNotice::TakenOver => (strings::TAKEN_OVER.into(), Some((strings::TAKE_OVER, || Action::TakeOver))),
        PageNotice::Crashed { message: error, has_journal } => {
            (strings::crashed(error), has_journal.then_some((strings::SAVE_CRASH, (|| Action::SaveCrash) as _)))
        }
        PageNotice::UnknownLesson(id) => (strings::unknown_lesson(id), None),
        PageNotice::UnknownVariant => (msg!(challenge_no_variant, max = ottla_prose::MAX_VARIANT), None),
        PageNotice::NotImported => (strings::NOT_IMPORTED.into(), None),
        PageNotice::Engine(Notice::Recovered { reason, can_restart_step }) => {
            let restart: NoticeButton = (msg!(resume_restart_step), || Action::RestartStep);
            (recovery_message(*reason), can_restart_step.then_some(restart))
        }
        PageNotice::RecoveredLesson(reason) => {
            (recovery_message(*reason), Some((msg!(resume_restart_lesson), || Action::ConfirmReset)))
        }
        PageNotice::StoppedPrograms(_) => {
            (msg!(resume_stopped).into(), Some((msg!(resume_restart_programs), || Action::RestartPrograms)))
        }
        PageNotice::OutdatedLab => (msg!(outdated_lab).into(), Some((msg!(outdated_start), || Action::Reset))),
        PageNotice::UpdateReady => (strings::UPDATE_READY.into(), Some((strings::RELOAD, || Action::UpdateSite))),
        PageNotice::Branched => (
            strings::BRANCHED.into(),
            Some((strings::BACK_TO_ORIGINAL, || Action::Timeline(TimelineAction::PreviousRun))),
        ),
        PageNotice::SharedRun => (share::SHARED_RUN_NOTICE.into(), Some((share::BACK, || Action::LeaveSharedRun))),
        PageNotice::StorageExpires => (strings::STORAGE_EXPIRES.into(), Some((strings::SAVED_LABS, labs))),
    }
}
