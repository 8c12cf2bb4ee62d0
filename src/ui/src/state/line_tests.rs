//! The past: looked at, left again, and acted in.

use super::*;
use crate::{
    course::Stored,
    host::{HostEvent, HostRequest},
    model::complete::complete,
    protocol::FromEngine,
    state::{Kept, action::Action, sample},
};
use ottla_view::{LabView, Running, TerminalChunk, TerminalStream};

const SECOND: u64 = 1_000_000;

fn heard(message: FromEngine) -> Action {
    Action::Host(HostEvent::Engine(Box::new(message)))
}

fn seen(now_us: u64) -> Action {
    heard(FromEngine::View(Box::new(LabView { now_us, ..sample::view() })))
}

fn visiting(at_us: u64, visit: Visit) -> Action {
    heard(FromEngine::Visiting { terminals: 2, at_us, visit })
}

fn typed(at_us: u64, text: &str) -> Moment {
    let input = LabInput::Type { terminal: 0, text: text.into() };
    Moment { at_us, what: Told::Did { input, reads: false } }
}

/// What is asked of the engine.
fn asked(effects: Vec<Effect>) -> Vec<ToEngine> {
    let message = |effect| match effect {
        Effect::Host(HostRequest::Engine(message)) => Some(message),
        _ => None,
    };
    effects.into_iter().filter_map(message).collect()
}

fn travel(state: &mut State, way: Way) -> Vec<ToEngine> {
    asked(state.apply(Action::Travel(way)))
}

/// The first lesson, begun at two seconds, with a line typed at each of the next ones.
fn state(lines: &[&str]) -> State {
    let lesson = "first-records";
    let mut state = State::new(Some(lesson.into()), Kept::default());
    let text = Stored::by_id(lesson).map(Stored::text);
    state.apply(Action::Host(HostEvent::Text { lesson: lesson.into(), text }));
    state.apply(heard(FromEngine::Opened { lesson: Some(lesson.into()), restored: false, terminals: 2 }));
    state.apply(seen(2 * SECOND));
    for (at_us, line) in (3..).map(|second| second * SECOND).zip(lines) {
        state.apply(Action::Line { terminal: 0, text: (*line).into() });
        state.apply(heard(FromEngine::Line { anew: false, moments: vec![typed(at_us, line)] }));
        state.apply(seen(at_us + SECOND / 2));
    }
    state
}

#[test]
fn one_goes_from_event_to_event_and_back_to_now() {
    let mut state = state(&["ls", "date"]);
    assert_eq!(travel(&mut state, Way::Event { next: true }), [], "nothing stands beyond now");
    let visit = Visit { now_us: 4_500_000, undone: false };
    assert_eq!(travel(&mut state, Way::Event { next: false }), [ToEngine::Visit { at_us: 4 * SECOND }]);
    // Until the engine has answered, the last moment that was wanted waits.
    assert_eq!(travel(&mut state, Way::Event { next: false }), []);
    assert_eq!(travel(&mut state, Way::To(2 * SECOND)), []);
    assert_eq!(asked(state.apply(visiting(4 * SECOND, visit))), [ToEngine::Visit { at_us: 2 * SECOND }]);
    assert_eq!(asked(state.apply(visiting(2 * SECOND, visit))), []);
    assert_eq!((state.at_us(), state.newest_us()), (2 * SECOND, 4_500_000));
    assert!(state.terminals.all.iter().all(|terminal| terminal.is_past));
    assert_eq!(travel(&mut state, Way::Event { next: true }), [ToEngine::Visit { at_us: 3 * SECOND }]);
    state.apply(visiting(3 * SECOND, visit));
    assert_eq!(travel(&mut state, Way::Now), [ToEngine::Now]);
    state.apply(heard(FromEngine::BackNow));
    assert!(state.line.visit.is_none() && !state.terminals.all[0].is_past);
    assert_eq!(state.at_us(), 4_500_000);
}

#[test]
fn what_was_taken_back_stands_at_its_prompt() {
    let mut state = state(&["ls", "date"]);
    assert_eq!(state.line.deed(state.at_us()), Some("date"));
    assert_eq!(travel(&mut state, Way::Undo), [ToEngine::Undo]);
    state.apply(visiting(4 * SECOND, Visit { now_us: 4_500_000, undone: true }));
    assert_eq!(state.terminals.all[0].offers.words, ["date"]);
    assert_eq!(state.line.next(state.at_us()).map(|mark| mark.words.as_str()), Some("date"));
    state.apply(heard(FromEngine::BackNow));
    assert_eq!(complete("date", &state.terminals.all[0].offers).map(|done| done.line).as_deref(), Some(""));
    assert_eq!(travel(&mut State::new(None, Kept::default()), Way::Undo), [], "nothing was done");
}

#[test]
fn the_lesson_goes_back_and_its_progress_only_when_something_is_done() {
    let create = "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 1 --replication-factor 3";
    let mut state = state(&["ls", create]);
    let deeds = |progress: &crate::state::progress::Progress| progress.lessons["first-records"].deeds.len();
    let now = deeds(&state.progress);
    assert_eq!(now, 1);
    state.apply(Action::Step(1));
    let visit = |undone| Visit { now_us: 4_500_000, undone };
    state.apply(visiting(3_500_000, visit(false)));
    assert_eq!((state.step(), deeds(state.course_seen()), deeds(&state.progress)), (0, 0, now));
    state.apply(visiting(4 * SECOND, visit(false)));
    assert_eq!((state.step(), deeds(state.course_seen())), (0, now));
    state.apply(visiting(4 * SECOND, visit(true)));
    assert_eq!((state.step(), deeds(state.course_seen())), (0, 0), "the command was taken back");
    state.apply(heard(FromEngine::BackNow));
    assert_eq!((state.step(), deeds(state.course_seen())), (1, now));

    state.apply(visiting(3_500_000, visit(false)));
    state.apply(heard(FromEngine::Running(vec![None::<Running>, None])));
    state.apply(Action::Line { terminal: 0, text: "pwd".into() });
    assert!(state.line.visit.is_none() && state.notices.all() == [Notice::SecondRun]);
    assert_eq!((state.step(), deeds(&state.progress)), (0, 0));
    // The first run has the learner's first way.
    state.apply(heard(FromEngine::Begun));
    let first = OtherRun {
        id: 1,
        from_us: 3_500_000,
        to_us: 4_500_000,
        did: None,
        unlike: ottla_view::Unlike::Did,
        acknowledged: 0,
        lost: 0,
        moments: Vec::new(),
    };
    state.apply(heard(FromEngine::OtherRuns(vec![first])));
    assert_eq!(travel(&mut state, Way::Left), [ToEngine::GoOnWith { run: 1 }]);
    assert_eq!((state.step(), deeds(&state.progress)), (1, now));
}

#[test]
fn what_is_shown_leaves_the_learners_run_as_it_is() {
    let create = "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 1 --replication-factor 3";
    let mut state = state(&[]);
    state.apply(heard(FromEngine::Running(vec![None::<Running>, None])));
    let deeds = |state: &State| state.progress.lessons["first-records"].deeds.len();
    let effects = asked(state.apply(Action::ShowHow { terminal: 0, command: create.into() }));
    assert_eq!(effects[0], ToEngine::Part);
    state.apply(Action::Typed { terminal: 0 });
    assert_eq!((deeds(&state), state.notices.all()), (1, &[Notice::Shown][..]));
    let (from_us, to_us) = (4 * SECOND, 4 * SECOND);
    let own = OtherRun {
        id: 1,
        from_us,
        to_us,
        did: None,
        unlike: ottla_view::Unlike::Did,
        acknowledged: 0,
        lost: 0,
        moments: Vec::new(),
    };
    state.apply(heard(FromEngine::OtherRuns(vec![own])));
    assert_eq!(travel(&mut state, Way::Left), [ToEngine::GoOnWith { run: 1 }]);
    state.apply(heard(FromEngine::GoesOnWith { terminals: 2 }));
    assert_eq!((deeds(&state), state.notices.all()), (0, &[][..]));
}

#[test]
fn the_terminals_are_as_they_were_left() {
    let mut state = state(&[]);
    let print = |text: &str| {
        let chunk = TerminalChunk { terminal: 0, stream: TerminalStream::Stdout, text: text.into(), line: None };
        heard(FromEngine::Terminal(vec![chunk]))
    };
    let lines = |state: &State| state.terminals.all[0].buffer.lines();
    let busy = Running { command: "cat".into(), reads: true };
    state.apply(print("a\nb\n"));
    state.apply(heard(FromEngine::Running(vec![Some(busy), None])));
    state.apply(Action::Run { terminal: 0, command: "ls".into() });
    let visit = Visit { now_us: 4 * SECOND, undone: false };
    state.apply(visiting(3 * SECOND, visit));
    state.apply(print("a\n"));
    state.apply(visiting(2 * SECOND, visit));
    assert_eq!(
        (lines(&state), state.terminals.all[0].queue.is_idle()),
        (0, true),
        "what waits is not typed in the past"
    );
    state.apply(heard(FromEngine::BackNow));
    assert!(lines(&state) == 2 && !state.terminals.all[0].queue.is_empty());
}
