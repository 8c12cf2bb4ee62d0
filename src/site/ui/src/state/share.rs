//! Creates and opens links to runs. A shared run never affects the recipient's own lab or progress.

use super::{
    Dialog, Effect, Engine, State, apply::engine, notices::PageNotice, progress::LessonProgress,
    timeline::TimelineAction,
};
use crate::{
    course::Stored,
    model::{
        route::Route,
        timeline::{Kind, last},
    },
    protocol::{HistoryRequest, LinkRefusal, Notice, SessionRequest},
    shared::Shared,
    text::timeline::{BEGINS, sentence, shared_mark},
};
use ottla_prose::Show;

/// A link being created.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkDraft {
    /// The message for the recipient.
    pub says: String,
    /// Whether to show the lesson beside the run.
    pub with_lesson: bool,
    /// The encoded run, or why it cannot be shared; `None` until the engine responds.
    pub link: Option<Result<String, LinkRefusal>>,
}

/// The state of a run opened from a link.
#[derive(Clone, Debug, Default)]
pub struct SharedRunState {
    /// A link that is waiting for the engine to be ready.
    waits: Option<String>,
    /// The run has been requested, and its lab has not opened yet.
    pub(super) is_coming: bool,
    /// A link was opened, and its run is not shown yet.
    is_loading: bool,
    /// The open run came from a link.
    is_shown: bool,
    /// The recipient's own lesson, to return to.
    own: Option<String>,
    /// The sender's message, shown until the recipient continues.
    pub says: Option<String>,
}

impl SharedRunState {
    /// Whether a link was opened and its run is not shown yet. Until then the page shows no other lab.
    pub fn is_loading(&self) -> bool {
        self.is_loading
    }

    /// Abandons the requested run.
    pub(super) fn abandon_shared_run(&mut self) {
        (self.waits, self.is_coming, self.is_loading) = (None, false, false);
    }
}

impl State {
    /// Handles navigation away from a link. Returns whether a shared run was shown or loading.
    pub(super) fn leave_link(&mut self) -> bool {
        let was_linked = self.linked.is_coming || self.linked.is_shown;
        self.linked = SharedRunState::default();
        was_linked
    }

    /// Requests a link with this message. The default message describes the latest data loss, or else the latest event.
    pub(super) fn share(&mut self, says: Option<String>, with_lesson: bool) -> Vec<Effect> {
        let says = says.unwrap_or_else(|| {
            let past = &self.line.marks[..self.line.marks.partition_point(|mark| mark.at_us <= self.at_us())];
            let worst = past.iter().rev().find(|mark| mark.kind == Kind::Lost);
            worst.or(last(past, u64::MAX)).map_or_else(|| sentence(BEGINS), shared_mark)
        });
        self.dialog = Some(Dialog::Share);
        self.sharing = Shared::new(LinkDraft { says: says.clone(), with_lesson, link: None });
        vec![engine(HistoryRequest::Share { says, with_lesson })]
    }

    /// Opens the run encoded in the URL.
    pub(super) fn open_link(&mut self, link: &str) -> Vec<Effect> {
        if self.trail.theirs.is_none() {
            self.linked.own.clone_from(&self.lesson);
        }
        self.linked.is_loading = self.engine != Engine::Stopped;
        // The engine ignores a link while it opens another lab.
        if self.engine != Engine::Running || self.is_leaving {
            self.linked.waits = Some(link.to_owned());
            return Vec::new();
        }
        self.linked.is_coming = true;
        vec![engine(SessionRequest::OpenLink(link.to_owned()))]
    }

    /// Called when a lab opens. Gives a shared run its own progress, and opens any link that was waiting.
    pub(super) fn link_opens(&mut self) -> Vec<Effect> {
        if std::mem::take(&mut self.linked.is_coming) {
            self.reset_shared_progress();
        } else {
            // The user has navigated elsewhere.
            (self.linked.says, self.linked.is_shown) = (None, false);
        }
        self.linked.waits.take().map(|link| self.open_link(&link)).unwrap_or_default()
    }

    fn reset_shared_progress(&mut self) {
        let mut progress = self.progress.clone();
        if let Some(lesson) = &self.lesson {
            *progress.make_mut().lesson_mut(lesson) = LessonProgress::default();
        }
        self.trail.theirs = Some(progress);
    }

    /// Handles a shared run opening, with or without its lesson.
    pub(super) fn linked(&mut self, says: String, lesson: Option<String>) -> Vec<Effect> {
        self.notices.dismiss(&PageNotice::Engine(Notice::RecordedRun));
        (self.linked.says, self.linked.is_loading, self.linked.is_shown) = (Some(says), false, true);
        self.lesson = lesson.filter(|id| Stored::by_id(id).is_some());
        let text = self.read_lesson();
        self.reset_shared_progress();
        // A shared run has no tasks for its recipient, so show all steps.
        self.all_steps = true;
        text.into_iter().collect()
    }

    /// Whether a shared run is shown. It hides no events from its recipient.
    pub fn is_theirs(&self) -> bool {
        self.trail.theirs.is_some()
    }

    /// Whether a shared run is shown beside its whole lesson. A link does not record the sender's step, so none is staged.
    pub(super) fn reads_shared_run(&self) -> bool {
        self.is_theirs() && self.all_steps
    }

    /// Whether the step's scene would leave out records of a shared run.
    pub(super) fn scene_hides_shared_run(&self) -> bool {
        let Some(scene) = self.steps.scene(self.step()).filter(|_| self.reads_shared_run()) else { return false };
        let has_figure = self.staging.steps.get(self.step()).is_some_and(|step| step.figure.is_some());
        let lists_topics = matches!(scene.show, Show::Lanes | Show::Copies) && !scene.topics.is_empty();
        let mut topics = self.picture.topics.iter().filter(|topic| !topic.internal);
        has_figure || (lists_topics && topics.any(|topic| !scene.topics.contains(&topic.name)))
    }

    /// Dismisses the sender's message when the recipient continues.
    pub(super) fn dismiss_shared_message(&mut self) {
        if self.linked.says.take().is_some() {
            self.notices.tell(PageNotice::Theirs);
        }
    }

    /// Replays the events leading up to the displayed time.
    pub(super) fn replay(&mut self) -> Vec<Effect> {
        /// The number of markers to go back.
        const BEFORE: usize = 6;
        self.dismiss_shared_message();
        let past = self.line.marks.partition_point(|mark| mark.at_us <= self.at_us());
        let from_us = past.checked_sub(BEFORE).map_or(self.first_us(), |at| self.line.marks[at].at_us);
        let mut effects = self.travel(TimelineAction::To(from_us));
        effects.push(engine(self.play(true)));
        effects
    }

    /// Leaves a shared run and returns to the recipient's own lab.
    pub(super) fn go_home(&mut self) -> Vec<Effect> {
        let lesson = std::mem::take(&mut self.linked).own;
        self.leave();
        self.lesson.clone_from(&lesson);
        let text = self.read_lesson();
        let address = Effect::Address(Route::hash(lesson.as_deref()));
        text.into_iter().chain([engine(SessionRequest::OpenLesson { lesson }), address]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        host::{WindowEvent, WindowRequest},
        protocol::{
            ClusterUpdate, HistoryRequest, HistoryUpdate, SessionRequest, SessionUpdate, Update, WorkerRequest,
        },
        state::{SavedState, action::Action, sample},
    };
    use ottla_view::{LabInput, LabView, RewindPosition};

    fn heard(message: Update) -> Action {
        Action::Host(WindowEvent::Engine(Box::new(message)))
    }

    fn opened(lesson: &str) -> Action {
        heard(SessionUpdate::Opened { lesson: Some(lesson.into()), restored: true, terminals: 2 }.into())
    }

    #[test]
    fn a_run_from_a_link_touches_nothing_of_its_readers() {
        let mut state = State::new(Some("first-records".into()), SavedState::default());
        state.apply(Action::Route(Route::Run("abc".into())));
        let effects = state.apply(opened("first-records"));
        let ask = || Effect::Engine(SessionRequest::OpenLink("abc".into()).into());
        assert!(effects.contains(&ask()), "the page was opened with it: {effects:?}");
        state.apply(Action::Step(2));
        let saved = (*state.progress).clone();

        state.apply(heard(SessionUpdate::Opened { lesson: None, restored: false, terminals: 2 }.into()));
        state.apply(heard(SessionUpdate::Notice(Notice::RecordedRun).into()));
        let text = Effect::Host(WindowRequest::Text { lesson: "acks".into() });
        let linked = HistoryUpdate::Linked { says: "Look.".into(), lesson: Some("acks".into()) }.into();
        assert_eq!(state.apply(heard(linked)), [text], "the lesson is read beside it");
        let visit = RewindPosition { now_us: 9, undone: false };
        state.apply(heard(HistoryUpdate::Visiting { terminals: 2, at_us: 5, visit }.into()));
        state.apply(heard(ClusterUpdate::View(Box::new(LabView { now_us: 5, ..sample::view() })).into()));
        assert_eq!(state.linked.says.as_deref(), Some("Look."));
        state.apply(Action::Lab(LabInput::HealAll));
        state.apply(Action::Predict { question: 0, answer: 1, words: String::new() });
        assert_eq!((state.linked.says.as_deref(), state.notices.all()), (None, &[PageNotice::Theirs][..]));
        assert_eq!(*state.progress, saved);

        let effects = state.apply(Action::Home);
        let open = SessionRequest::OpenLesson { lesson: Some("first-records".into()) }.into();
        assert!(effects.contains(&Effect::Engine(open)), "{effects:?}");
        state.apply(opened("first-records"));
        assert_eq!((state.step(), &*state.progress), (0, &saved));
    }

    #[test]
    fn a_link_says_what_happened() {
        let mut state = State::new(None, SavedState::default());
        let share = |says: &str, with_lesson| {
            [Effect::Engine(WorkerRequest::History(HistoryRequest::Share { says: says.into(), with_lesson }))]
        };
        assert_eq!(state.apply(Action::Share(None, true)), share("Start of the run.", true));
        state.apply(heard(HistoryUpdate::Link(Err(LinkRefusal::TooLong)).into()));
        assert_eq!(state.sharing.link, Some(Err(LinkRefusal::TooLong)));
        assert_eq!(state.apply(Action::Share(Some("Look!".into()), false)), share("Look!", false));
        assert_eq!((state.sharing.link.is_none(), state.dialog), (true, Some(Dialog::Share)));
    }
}
