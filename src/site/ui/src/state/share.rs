//! Creates and opens links to runs. A shared run never affects the recipient's own lab or progress.

use super::{
    Dialog, Effect, Engine, State, apply::engine, notices::PageNotice, progress::LessonProgress,
    timeline::TimelineAction,
};
use crate::{
    course::LessonInfo,
    messages::msg,
    model::{
        route::Route,
        timeline::{Kind, Mark, latest_mark},
    },
    shared::Shared,
    text::{
        counts::damage,
        timeline::{sentence, shared_mark},
    },
};
use ottla_lesson_format::Show;
use ottla_view::messages::{HistoryRequest, InspectRequest, LinkRefusal, Notice, SaveState, SessionRequest};

/// How many moments the Share dialog offers.
const MAX_MOMENTS: usize = 40;

/// What the sender of a link chooses.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LinkOptions {
    /// The note for the recipient.
    pub message: String,
    /// Whether to show the lesson beside the run.
    pub with_lesson: bool,
    /// The time at which the link opens, if not the one that is shown.
    pub at_us: Option<u64>,
}

/// A link being created.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LinkDraft {
    pub options: LinkOptions,
    /// The faults and losses at which the link can open.
    pub moments: Vec<Mark>,
    /// The run's report as Markdown; `None` until the engine responds, and empty while a cause is concealed.
    pub report: Option<String>,
    /// The encoded run, or why it cannot be shared; `None` until the engine responds.
    pub link: Option<Result<String, LinkRefusal>>,
}

/// The state of a run opened from a link.
#[derive(Clone, Debug, Default)]
pub(crate) struct SharedRunState {
    /// A link that is waiting for the engine to be ready.
    pending_link: Option<String>,
    /// The run has been requested, and its lab has not opened yet.
    pub(super) is_requested: bool,
    /// A link was opened, and its run is not shown yet.
    is_loading: bool,
    /// The open run came from a link.
    is_shown: bool,
    /// The recipient's own lesson, to return to.
    own_lesson: Option<String>,
    /// The sender's message, shown until the recipient continues.
    pub message: Option<String>,
    /// The counts at the end of the run.
    pub final_counts: Vec<ottla_view::CountRow>,
}

impl SharedRunState {
    /// Whether a link was opened and its run is not shown yet. Until then the page shows no other lab.
    pub(crate) fn is_loading(&self) -> bool {
        self.is_loading
    }

    /// Abandons the requested run.
    pub(super) fn abandon_shared_run(&mut self) {
        (self.pending_link, self.is_requested, self.is_loading) = (None, false, false);
    }
}

impl State {
    /// Handles navigation away from a link. Returns whether a shared run was shown or loading.
    pub(super) fn leave_link(&mut self) -> bool {
        let was_linked = self.shared_run.is_requested || self.shared_run.is_shown || self.is_shared_run();
        self.shared_run = SharedRunState::default();
        was_linked
    }

    /// Requests a link.
    pub(super) fn share(&mut self, options: Option<LinkOptions>) -> Vec<Effect> {
        let report = options.is_none().then(|| engine(InspectRequest::Report));
        let options = options.unwrap_or_else(|| self.open_share_dialog());
        let LinkOptions { message: says, with_lesson, at_us } = options.clone();
        let draft = self.link_draft.make_mut();
        (draft.options, draft.link) = (options, None);
        [engine(HistoryRequest::Share { says, with_lesson, at_us })].into_iter().chain(report).collect()
    }

    /// Stores the report, and adds the causes to a note that still has only the counts.
    pub(super) fn set_link_report(&mut self, markdown: String, causes: &str) -> Vec<Effect> {
        self.link_draft.make_mut().report = Some(markdown);
        let mut options = self.link_draft.options.clone();
        if causes.is_empty() || damage(&self.snapshot.counts).is_none_or(|counts| counts != options.message) {
            return Vec::new();
        }
        options.message = format!("{}\n{causes}", options.message);
        self.share(Some(options))
    }

    /// Returns the default options. Their note describes the harm, or else the latest event.
    fn open_share_dialog(&mut self) -> LinkOptions {
        let past = self.past_marks();
        let latest = || latest_mark(&past, u64::MAX).map_or_else(|| sentence(msg!(timeline_begins)), shared_mark);
        let (count, has_loss) = (self.snapshot.ledger.lost, past.iter().any(|mark| mark.kind == Kind::Lost));
        let loss = || (has_loss && count > 0).then(|| msg!(share_lost, count));
        let message =
            damage(&self.snapshot.counts).filter(|_| self.shows_counts()).or_else(loss).unwrap_or_else(latest);
        let is_notable = |mark: &Mark| mark.user_input.is_some() || matches!(mark.kind, Kind::Lost | Kind::Down);
        let moments = past.into_iter().filter(is_notable).rev().take(MAX_MOMENTS).collect();
        (self.dialog, self.link_draft) =
            (Some(Dialog::Share), Shared::new(LinkDraft { moments, ..LinkDraft::default() }));
        LinkOptions { message, with_lesson: true, at_us: None }
    }

    /// Waits for the link that the page was loaded at. No other lab opens before it.
    pub(crate) fn await_first_link(&mut self) {
        self.request_temporary_run();
        self.shared_run.is_loading = true;
    }

    /// Notes that a shared or replayed run has been requested, and which lesson the user returns to.
    pub(super) fn request_temporary_run(&mut self) {
        if !self.is_shared_run() {
            self.shared_run.own_lesson.clone_from(&self.lesson);
        }
        self.shared_run.is_requested = true;
    }

    /// Opens the run encoded in the URL.
    pub(super) fn open_link(&mut self, link: &str) -> Vec<Effect> {
        if self.temporary_progress.shared_run.is_none() {
            self.shared_run.own_lesson.clone_from(&self.lesson);
        }
        self.shared_run.is_loading = self.engine != Engine::Stopped;
        // The engine ignores a link while it opens another lab.
        if self.engine != Engine::Running || self.is_leaving {
            self.shared_run.pending_link = Some(link.to_owned());
            return Vec::new();
        }
        self.shared_run.is_requested = true;
        vec![engine(SessionRequest::OpenLink(link.to_owned()))]
    }

    /// Called when a lab opens. Gives a shared run its own progress, and opens any link that was waiting.
    pub(super) fn open_pending_link(&mut self) -> Vec<Effect> {
        if std::mem::take(&mut self.shared_run.is_requested) || self.saving == SaveState::Temporary {
            self.shared_run.message = None;
            self.reset_shared_progress();
        } else {
            // The user has navigated elsewhere.
            (self.shared_run.message, self.shared_run.is_shown) = (None, false);
        }
        self.shared_run.pending_link.take().map(|link| self.open_link(&link)).unwrap_or_default()
    }

    fn reset_shared_progress(&mut self) {
        let mut progress = self.progress.clone();
        if let Some(lesson) = &self.lesson {
            *progress.make_mut().lesson_mut(lesson) = LessonProgress::default();
        }
        self.temporary_progress.shared_run = Some(progress);
    }

    /// Handles a shared run opening, with or without its lesson.
    pub(super) fn handle_shared_run(&mut self, message: String, lesson: Option<String>) -> Vec<Effect> {
        self.notices.dismiss(&PageNotice::Engine(Notice::RecordedRun));
        self.notices.dismiss_kind(&PageNotice::Engine(Notice::DamagedLink(String::new())));
        (self.shared_run.message, self.shared_run.is_loading, self.shared_run.is_shown) = (Some(message), false, true);
        self.lesson = lesson.filter(|id| LessonInfo::by_id(id).is_some());
        let text = self.request_lesson_text();
        self.reset_shared_progress();
        // A shared run has no tasks for its recipient, so show all steps.
        self.all_steps = true;
        text.into_iter().collect()
    }

    /// Whether a shared run is shown.
    pub(crate) fn is_shared_run(&self) -> bool {
        self.temporary_progress.shared_run.is_some()
    }

    /// Whether a shared run is shown beside its whole lesson. A link does not record the sender's step, so no step's
    /// diagram options apply.
    pub(super) fn shows_shared_run_with_lesson(&self) -> bool {
        self.is_shared_run() && self.all_steps
    }

    /// Whether the step's scene would leave out topics or records of a shared run.
    pub(super) fn scene_hides_shared_run(&self) -> bool {
        let Some(scene) = self.steps.scene(self.step()).filter(|_| self.shows_shared_run_with_lesson()) else {
            return false;
        };
        let needs_actors =
            matches!(scene.show, Show::Brokers | Show::Calls | Show::Rates | Show::Group | Show::Batches);
        let lists_topics = matches!(scene.show, Show::Lanes | Show::Replicas) && !scene.topics.is_empty();
        let mut topics = self.snapshot.topics.iter().filter(|topic| !topic.internal);
        needs_actors || (lists_topics && topics.any(|topic| !scene.topics.contains(&topic.name)))
    }

    /// Dismisses the sender's message when the recipient continues.
    pub(super) fn dismiss_shared_message(&mut self) {
        if self.shared_run.message.take().is_some() {
            self.notices.show(PageNotice::SharedRun);
        }
    }

    /// Replays a shared run from its start.
    pub(super) fn replay(&mut self) -> Vec<Effect> {
        self.dismiss_shared_message();
        let mut effects = self.timeline_action(TimelineAction::Seek(self.first_us()));
        effects.push(engine(self.play(true)));
        effects
    }

    /// Leaves a shared run and returns to the recipient's own lab.
    pub(super) fn leave_shared_run(&mut self) -> Vec<Effect> {
        let mut effects = self.return_to_own_lesson();
        effects.push(engine(SessionRequest::Open { lesson: self.lesson.clone() }));
        effects
    }

    /// Shows the recipient's own lesson, whose lab has not opened yet.
    pub(super) fn return_to_own_lesson(&mut self) -> Vec<Effect> {
        let lesson = std::mem::take(&mut self.shared_run).own_lesson;
        self.leave_lab();
        let address = Effect::SetFragment(Route::hash(lesson.as_deref()));
        self.lesson = lesson;
        self.request_lesson_text().into_iter().chain([address]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        host::WindowRequest,
        state::{SavedState, action::Action, sample},
    };
    use ottla_view::{
        LabInput, LabView, RewindPosition,
        messages::{ClusterUpdate, HistoryRequest, HistoryUpdate, Request, SessionRequest, SessionUpdate, Update},
    };

    fn from_engine(message: Update) -> Action {
        Action::Update(Box::new(message))
    }

    fn opened(lesson: &str) -> Action {
        from_engine(SessionUpdate::Opened { lesson: Some(lesson.into()), restored: true, terminals: 2 }.into())
    }

    #[test]
    fn a_shared_run_does_not_change_the_recipients_progress() {
        let mut state = State::new(Some("first-records".into()), SavedState::default());
        state.apply(Action::Route(Route::Run("abc".into())));
        let effects = state.apply(opened("first-records"));
        let open_request = || Effect::Engine(SessionRequest::OpenLink("abc".into()).into());
        assert!(effects.contains(&open_request()), "the link from the initial URL is opened: {effects:?}");
        state.apply(Action::Step(2));
        let saved = (*state.progress).clone();

        state.apply(from_engine(SessionUpdate::Opened { lesson: None, restored: false, terminals: 2 }.into()));
        state.apply(from_engine(SessionUpdate::Notice(Notice::RecordedRun).into()));
        let text = Effect::Host(WindowRequest::Text { lesson: "acks".into() });
        let linked = HistoryUpdate::Linked { says: "Look.".into(), lesson: Some("acks".into()) }.into();
        assert_eq!(state.apply(from_engine(linked)), [text], "the run's lesson text is requested");
        let visit = RewindPosition { now_us: 9, undone: false };
        state.apply(from_engine(HistoryUpdate::Rewound { terminals: 2, at_us: 5, visit }.into()));
        state.apply(from_engine(ClusterUpdate::View(Box::new(LabView { now_us: 5, ..sample::view() })).into()));
        assert_eq!(state.shared_run.message.as_deref(), Some("Look."));
        state.apply(Action::Lab(LabInput::HealAll));
        state.apply(Action::Predict { question: 0, answer: 1, text: String::new() });
        assert_eq!((state.shared_run.message.as_deref(), state.notices.all()), (None, &[PageNotice::SharedRun][..]));
        assert_eq!(*state.progress, saved);

        let effects = state.apply(Action::LeaveSharedRun);
        let open = SessionRequest::Open { lesson: Some("first-records".into()) }.into();
        assert!(effects.contains(&Effect::Engine(open)), "{effects:?}");
        state.apply(opened("first-records"));
        assert_eq!((state.step(), &*state.progress), (0, &saved));
    }

    #[test]
    fn a_link_has_a_default_message_that_can_be_replaced() {
        let mut state = State::new(None, SavedState::default());
        let share = |message: &str, with_lesson, at_us| {
            Effect::Engine(Request::History(HistoryRequest::Share { says: message.into(), with_lesson, at_us }))
        };
        assert_eq!(
            state.apply(Action::Share(None)),
            [share("Start of the run.", true, None), engine(InspectRequest::Report)]
        );
        state.apply(from_engine(
            HistoryUpdate::Link { link: Err(LinkRefusal::TooLong), contents: Default::default() }.into(),
        ));
        assert_eq!(state.link_draft.link, Some(Err(LinkRefusal::TooLong)));
        let options = LinkOptions { message: "Look!".into(), with_lesson: false, at_us: Some(5) };
        assert_eq!(state.apply(Action::Share(Some(options))), [share("Look!", false, Some(5))]);
        assert_eq!((state.link_draft.link.is_none(), state.dialog), (true, Some(Dialog::Share)));
    }
}
