//! The notices under the top bar. Each is one sentence with at most one action button.

use super::kit::{Button, Glyph};
use crate::{
    messages::msg,
    protocol::{InspectRequest, Notice, RecoveryReason},
    state::{
        Dialog,
        action::Action,
        line::Way,
        notices::{Notices, Told},
    },
    text::{notice as words, share},
};
use yew::prelude::*;

/// The notices under the top bar.
pub fn notice_list(notices: &Notices, act: &Callback<Action>) -> Html {
    html! {
        <div class="notices" role="status">
            { for notices.all().iter().map(|told| {
                let (sentence, help) = parts(told);
                let away = told.clone();
                html! {
                    <div class={classes!("notice", is_quiet(told).then_some("is-quiet"))}>
                        { Glyph::Warn }
                        <p>{ sentence }</p>
                        if let Some((label, action)) = help {
                            <Button {label} on={act.reform(move |_| action())} />
                        }
                        <Button label={words::DISMISS} glyph={Glyph::Close}
                            on={act.reform(move |_| Action::Dismiss(away.clone()))} />
                    </div>
                }
            }) }
        </div>
    }
}

/// Whether a notice is informational rather than a warning.
fn is_quiet(told: &Told) -> bool {
    matches!(
        told,
        Told::SecondRun
            | Told::Shown
            | Told::Theirs
            | Told::ForgetsSoon
            | Told::Newer
            | Told::Engine(Notice::RecordedRun)
    )
}

fn recovered(reason: RecoveryReason) -> String {
    match reason {
        RecoveryReason::TooSlow => msg!(resume_too_slow),
        RecoveryReason::EngineChanged => msg!(resume_engine_changed),
        RecoveryReason::NoJournal => msg!(resume_no_journal),
        RecoveryReason::Crash => msg!(resume_after_crash),
    }
    .to_owned()
}

/// A notice's action button: its label and its action.
type Help = (&'static str, fn() -> Action);

/// A notice's text and its action button.
fn parts(told: &Told) -> (String, Option<Help>) {
    let download: fn() -> Action = || Action::Engine(InspectRequest::DownloadJournal.into());
    let labs: fn() -> Action = || Action::Dialog(Some(Dialog::Settings));
    match told {
        Told::Engine(Notice::MemoryOnly(why)) => (words::memory_only(why), Some((words::DOWNLOAD, download))),
        Told::Engine(Notice::StorageFull) => (words::STORAGE_FULL.into(), Some((words::DOWNLOAD, download))),
        Told::Engine(Notice::KeepsAgain) => (words::KEEPS_AGAIN.into(), None),
        Told::Engine(Notice::DamagedLab(why)) => (words::damaged(why), Some((words::KEPT_LABS, labs))),
        Told::Engine(Notice::DamagedFile(why)) => (words::damaged_file(why), None),
        Told::Engine(Notice::RecordedRun) => (words::RECORDED_RUN.into(), Some((words::BACK, || Action::Restart))),
        Told::Engine(Notice::OtherVersion(version)) => (words::other_version(version), None),
        Told::Engine(Notice::Astray) => (words::ASTRAY.into(), None),
        Told::Engine(Notice::DamagedRun(why)) => (words::damaged_run(why), None),
        Told::Engine(Notice::NotExported(why)) => (words::not_exported(why), None),
        Told::Engine(Notice::SecondTab) => (words::SECOND_TAB.into(), Some((words::TAKE_OVER, || Action::TakeOver))),
        Told::TakenAway => (words::TAKEN_AWAY.into(), Some((words::TAKE_OVER, || Action::TakeOver))),
        Told::Died { words: last, has_run } => {
            (words::died(last), has_run.then_some((words::SAVE_CRASH, (|| Action::SaveCrash) as _)))
        }
        Told::NoLesson(id) => (words::no_lesson(id), None),
        Told::NotImported => (words::NOT_IMPORTED.into(), None),
        Told::Engine(Notice::Recovered { reason, can_restart_step }) => {
            let restart: Help = (msg!(resume_restart_step), || Action::TryAgain);
            (recovered(*reason), can_restart_step.then_some(restart))
        }
        Told::RecoveredLesson(reason) => (recovered(*reason), Some((msg!(resume_restart_lesson), || Action::Again))),
        Told::AheadOfLeftRun { left_step } => {
            (msg!(fork_ahead, step = left_step + 1), Some((msg!(fork_go_back), || Action::Travel(Way::Left))))
        }
        Told::Newer => (words::NEWER.into(), Some((words::RELOAD, || Action::Renew))),
        Told::SecondRun => (words::SECOND_RUN.into(), Some((words::FIRST_RUN, || Action::Travel(Way::Left)))),
        Told::Shown => (words::SHOWN.into(), Some((words::OWN_RUN, || Action::Travel(Way::Left)))),
        Told::Theirs => (share::THEIRS.into(), Some((share::HOME, || Action::Home))),
        Told::ForgetsSoon => (words::FORGETS_SOON.into(), Some((words::KEPT_LABS, labs))),
    }
}
