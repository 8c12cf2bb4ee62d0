//! Tests for rewinding, returning to the present and branching.

use super::*;
use crate::{
    course::Stored,
    host::WindowEvent,
    model::complete::complete,
    protocol::{
        ClusterUpdate, HistoryRequest, HistoryUpdate, LessonRequest, LessonUpdate, SessionUpdate, TerminalUpdate,
        Update, WorkerRequest,
    },
    state::{SavedState, action::Action, sample},
};
use ottla_view::{LabView, LessonStatus, Running, TerminalChunk, TerminalStream};

const SECOND: u64 = 1_000_000;

fn heard(message: Update) -> Action {
    Action::Host(WindowEvent::Engine(Box::new(message)))
}

fn seen(now_us: u64) -> Action {
    heard(ClusterUpdate::View(Box::new(LabView { now_us, ..sample::view() })).into())
}

fn visiting(at_us: u64, visit: RewindPosition) -> Action {
    heard(HistoryUpdate::Visiting { terminals: 2, at_us, visit }.into())
}

fn typed(at_us: u64, text: &str) -> TimelineEntry {
    let input = LabInput::Type { terminal: 0, text: text.into() };
    TimelineEntry { at_us, what: TimelineEvent::Did { input, reads: false } }
}

/// Extracts the messages sent to the engine.
fn asked(effects: Vec<Effect>) -> Vec<WorkerRequest> {
    let message = |effect| match effect {
        Effect::Engine(message) => Some(message),
        _ => None,
    };
    effects.into_iter().filter_map(message).collect()
}

fn travel(state: &mut State, way: TimelineAction) -> Vec<WorkerRequest> {
    asked(state.apply(Action::Travel(way)))
}

/// The first lesson, started at two seconds, with one line typed in each following second.
fn state(lines: &[&str]) -> State {
    let lesson = "first-records";
    let mut state = State::new(Some(lesson.into()), SavedState::default());
    let text = Stored::by_id(lesson).map(Stored::text);
    state.apply(Action::Host(WindowEvent::Text { lesson: lesson.into(), text }));
    state.apply(heard(SessionUpdate::Opened { lesson: Some(lesson.into()), restored: false, terminals: 2 }.into()));
    state.apply(seen(2 * SECOND));
    for (at_us, line) in (3..).map(|second| second * SECOND).zip(lines) {
        state.apply(Action::Line { terminal: 0, text: (*line).into() });
        state.apply(heard(HistoryUpdate::Line { anew: false, moments: vec![typed(at_us, line)] }.into()));
        state.apply(seen(at_us + SECOND / 2));
    }
    state
}

#[test]
fn one_goes_from_event_to_event_and_back_to_now() {
    let mut state = state(&["ls", "date"]);
    assert_eq!(travel(&mut state, TimelineAction::Event { next: true }), [], "nothing stands beyond now");
    let visit = RewindPosition { now_us: 4_500_000, undone: false };
    assert_eq!(
        travel(&mut state, TimelineAction::Event { next: false }),
        [WorkerRequest::History(HistoryRequest::Visit { at_us: 4 * SECOND })]
    );
    // Until the engine responds, only the latest seek is queued.
    assert_eq!(travel(&mut state, TimelineAction::Event { next: false }), []);
    assert_eq!(travel(&mut state, TimelineAction::To(2 * SECOND)), []);
    assert_eq!(
        asked(state.apply(visiting(4 * SECOND, visit))),
        [WorkerRequest::History(HistoryRequest::Visit { at_us: 2 * SECOND })]
    );
    assert_eq!(asked(state.apply(visiting(2 * SECOND, visit))), []);
    assert_eq!((state.at_us(), state.newest_us()), (2 * SECOND, 4_500_000));
    assert!(state.terminals.all.iter().all(|terminal| terminal.is_past));
    assert_eq!(
        travel(&mut state, TimelineAction::Event { next: true }),
        [WorkerRequest::History(HistoryRequest::Visit { at_us: 3 * SECOND })]
    );
    state.apply(visiting(3 * SECOND, visit));
    assert_eq!(travel(&mut state, TimelineAction::Now), [WorkerRequest::History(HistoryRequest::Now)]);
    state.apply(heard(HistoryUpdate::BackNow.into()));
    assert!(state.line.visit.is_none() && !state.terminals.all[0].is_past);
    assert_eq!(state.at_us(), 4_500_000);
}

#[test]
fn what_was_taken_back_stands_at_its_prompt() {
    let mut state = state(&["ls", "date"]);
    assert_eq!(state.line.last_undoable(state.at_us()), Some("date"));
    assert_eq!(travel(&mut state, TimelineAction::Undo), [WorkerRequest::History(HistoryRequest::Undo)]);
    state.apply(visiting(4 * SECOND, RewindPosition { now_us: 4_500_000, undone: true }));
    assert_eq!(state.terminals.all[0].offers.words, ["date"]);
    assert_eq!(state.line.next(state.at_us()).map(|mark| mark.words.as_str()), Some("date"));
    state.apply(heard(HistoryUpdate::BackNow.into()));
    assert_eq!(complete("date", &state.terminals.all[0].offers).map(|done| done.line).as_deref(), Some(""));
    assert_eq!(travel(&mut State::new(None, SavedState::default()), TimelineAction::Undo), [], "nothing was done");
}

fn verdict(step: u32, done: &[u32]) -> Action {
    heard(
        LessonUpdate::Progress(Box::new(LessonStatus { step, done: done.to_vec(), ..LessonStatus::default() })).into(),
    )
}

/// The step and the number of completed tasks: as shown, and as saved.
fn progress(state: &State) -> [(u32, usize); 2] {
    [state.course_seen(), &state.progress]
        .map(|course| &course.lessons["first-records"])
        .map(|of| (of.step, of.tasks.len()))
}

#[test]
fn only_the_engine_completes_a_task() {
    let create = "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 1 --replication-factor 3";
    let mut state = state(&[create]);
    assert_eq!(progress(&state), [(0, 0); 2]);
    assert!(state.apply(verdict(0, &[0])).contains(&Effect::KeepProgress));
    assert_eq!(asked(state.apply(Action::Step(1))), [WorkerRequest::Lesson(LessonRequest::Begin { step: 1 })]);
    state.apply(verdict(0, &[0]));
    assert_eq!(progress(&state), [(1, 1); 2], "a verdict that crossed the request is ignored");
    state.apply(verdict(1, &[0, 1]));
    assert_eq!((progress(&state), state.progress.lessons["first-records"].done), ([(1, 2); 2], false));
    state.apply(heard(
        LessonUpdate::Progress(Box::new(LessonStatus { step: 5, is_completed: true, ..LessonStatus::default() }))
            .into(),
    ));
    assert!(state.progress.lessons["first-records"].done);
}

#[test]
fn the_lesson_goes_back_and_its_progress_only_when_something_is_done() {
    let mut state = state(&["ls", "ls"]);
    state.apply(verdict(0, &[0]));
    state.apply(verdict(1, &[0]));
    let visit = RewindPosition { now_us: 4_500_000, undone: false };
    state.apply(visiting(3_500_000, visit));
    assert_eq!(state.apply(verdict(0, &[])), []);
    assert_eq!(progress(&state), [(0, 0), (1, 1)]);
    state.apply(heard(HistoryUpdate::BackNow.into()));
    assert_eq!(progress(&state), [(1, 1); 2]);

    state.apply(visiting(3_500_000, visit));
    state.apply(verdict(0, &[]));
    state.apply(heard(TerminalUpdate::Running(vec![None::<Running>, None]).into()));
    state.apply(Action::Line { terminal: 0, text: "pwd".into() });
    assert!(state.line.visit.is_none() && state.notices.all() == [Notice::SecondRun]);
    assert_eq!(progress(&state), [(0, 0); 2]);
}

#[test]
fn a_branch_leaves_the_original_run_as_it_is() {
    let mut state = state(&[]);
    state.apply(visiting(3_500_000, RewindPosition { now_us: 4 * SECOND, undone: false }));
    state.apply(Action::Lab(LabInput::HealAll));
    state.apply(verdict(0, &[0]));
    assert_eq!((progress(&state), state.notices.all()), ([(0, 1); 2], &[Notice::SecondRun][..]));
    let (from_us, to_us) = (4 * SECOND, 4 * SECOND);
    let own = Branch {
        id: 1,
        from_us,
        to_us,
        did: None,
        unlike: ottla_view::BranchDifference::Did,
        acknowledged: 0,
        lost: 0,
        moments: Vec::new(),
    };
    state.apply(heard(HistoryUpdate::OtherRuns(vec![own]).into()));
    assert_eq!(travel(&mut state, TimelineAction::Left), [WorkerRequest::History(HistoryRequest::GoOnWith { run: 1 })]);
    state.apply(heard(HistoryUpdate::GoesOnWith { terminals: 2 }.into()));
    state.apply(verdict(0, &[]));
    assert_eq!((progress(&state), state.notices.all()), ([(0, 0); 2], &[][..]));
}

#[test]
fn the_terminals_are_as_they_were_left() {
    let mut state = state(&[]);
    let print = |text: &str| {
        let chunk = TerminalChunk {
            terminal: 0,
            stream: TerminalStream::Stdout,
            text: text.into(),
            line: None,
            severity: None,
        };
        heard(TerminalUpdate::Output(vec![chunk]).into())
    };
    let lines = |state: &State| state.terminals.all[0].buffer.lines();
    let busy = Running { command: "cat".into(), reads: true };
    state.apply(print("a\nb\n"));
    state.apply(heard(TerminalUpdate::Running(vec![Some(busy), None]).into()));
    state.apply(Action::Run { terminal: 0, command: "ls".into() });
    let visit = RewindPosition { now_us: 4 * SECOND, undone: false };
    state.apply(visiting(3 * SECOND, visit));
    state.apply(print("a\n"));
    state.apply(visiting(2 * SECOND, visit));
    assert_eq!(
        (lines(&state), state.terminals.all[0].queue.is_idle()),
        (0, true),
        "what waits is not typed in the past"
    );
    state.apply(heard(HistoryUpdate::BackNow.into()));
    assert!(lines(&state) == 2 && !state.terminals.all[0].queue.is_empty());
}
