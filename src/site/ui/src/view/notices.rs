//! The notices under the top bar. Each is one sentence with at most one action button.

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
    text::{notice as words, share},
};
use yew::prelude::*;

/// The notices under the top bar.
pub fn notice_list(notices: &Notices, act: &Callback<Action>) -> Html {
    html! {
        <div class="notices" role="status">
            { for notices.all().iter().map(|page_notice| {
                let (sentence, help) = parts(page_notice);
                let away = page_notice.clone();
                html! {
                    <div class={classes!("notice", is_quiet(page_notice).then_some("is-quiet"))}>
                        { Glyph::Warn }
                        <p>{ sentence }{ commands(page_notice) }</p>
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

/// The bar that shows how far the replay of a saved run is. It is no live region, because it changes several times a second.
pub fn replay_bar(state: &State, act: &Callback<Action>) -> Option<Html> {
    let thousandths = state.replayed?;
    let about = if state.is_challenge() { msg!(resume_skip_about_challenge) } else { msg!(resume_skip_about) };
    Some(html! {
        <div class="notice replay-bar">
            <label>{ msg!(resume_replaying) }<progress max="1000" value={thousandths.to_string()} /></label>
            <p>{ about }</p>
            <Button label={msg!(resume_skip)} on={act.reform(|_| Action::Engine(ResumeRequest::SkipReplay.into()))} />
        </div>
    })
}

fn commands(page_notice: &PageNotice) -> Option<Html> {
    let PageNotice::StoppedPrograms(commands) = page_notice else { return None };
    let name = |(_, command): &(u32, String)| html! { <code class="notice-command" title={command.clone()}>{ command.clone() }</code> };
    Some(commands.iter().map(name).collect())
}

/// Whether a notice is informational rather than a warning.
fn is_quiet(page_notice: &PageNotice) -> bool {
    matches!(
        page_notice,
        PageNotice::SecondRun
            | PageNotice::Theirs
            | PageNotice::ForgetsSoon
            | PageNotice::Newer
            | PageNotice::StoppedPrograms(_)
            | PageNotice::Engine(Notice::RecordedRun)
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
fn parts(page_notice: &PageNotice) -> (String, Option<Help>) {
    let download: fn() -> Action = || Action::Engine(InspectRequest::DownloadJournal.into());
    let labs: fn() -> Action = || Action::Dialog(Some(Dialog::Settings));
    match page_notice {
        PageNotice::Engine(Notice::MemoryOnly(why)) => (words::memory_only(why), Some((words::DOWNLOAD, download))),
        PageNotice::Engine(Notice::StorageFull) => (words::STORAGE_FULL.into(), Some((words::DOWNLOAD, download))),
        PageNotice::Engine(Notice::KeepsAgain) => (words::KEEPS_AGAIN.into(), None),
        PageNotice::Engine(Notice::DamagedLab(why)) => (words::damaged(why), Some((words::SAVED_LABS, labs))),
        PageNotice::Engine(Notice::DamagedFile(why)) => (words::damaged_file(why), None),
        PageNotice::Engine(Notice::RecordedRun) => {
            (words::RECORDED_RUN.into(), Some((words::BACK, || Action::Restart)))
        }
        PageNotice::Engine(Notice::OtherVersion(version)) => (words::other_version(version), None),
        PageNotice::Engine(Notice::Astray) => (words::ASTRAY.into(), None),
        PageNotice::Engine(Notice::DamagedRun(why)) => (words::damaged_run(why), None),
        PageNotice::Engine(Notice::NotExported(why)) => (words::not_exported(why), None),
        PageNotice::Engine(Notice::SecondTab) => {
            (words::SECOND_TAB.into(), Some((words::TAKE_OVER, || Action::TakeOver)))
        }
        PageNotice::TakenAway => (words::TAKEN_AWAY.into(), Some((words::TAKE_OVER, || Action::TakeOver))),
        PageNotice::Died { words: last, has_run } => {
            (words::died(last), has_run.then_some((words::SAVE_CRASH, (|| Action::SaveCrash) as _)))
        }
        PageNotice::NoLesson(id) => (words::no_lesson(id), None),
        PageNotice::NoVariant => (msg!(challenge_no_variant, max = ottla_prose::MAX_VARIANT), None),
        PageNotice::NotImported => (words::NOT_IMPORTED.into(), None),
        PageNotice::Engine(Notice::Recovered { reason, can_restart_step }) => {
            let restart: Help = (msg!(resume_restart_step), || Action::TryAgain);
            (recovered(*reason), can_restart_step.then_some(restart))
        }
        PageNotice::RecoveredLesson(reason) => {
            (recovered(*reason), Some((msg!(resume_restart_lesson), || Action::Again)))
        }
        PageNotice::StoppedPrograms(_) => {
            (msg!(resume_stopped).into(), Some((msg!(resume_restart_programs), || Action::RestartPrograms)))
        }
        PageNotice::OutdatedLab => (msg!(outdated_lab).into(), Some((msg!(outdated_start), || Action::Reset))),
        PageNotice::Newer => (words::NEWER.into(), Some((words::RELOAD, || Action::Renew))),
        PageNotice::SecondRun => {
            (words::SECOND_RUN.into(), Some((words::FIRST_RUN, || Action::Travel(TimelineAction::Left))))
        }
        PageNotice::Theirs => (share::THEIRS.into(), Some((share::HOME, || Action::Home))),
        PageNotice::ForgetsSoon => (words::FORGETS_SOON.into(), Some((words::SAVED_LABS, labs))),
    }
}
