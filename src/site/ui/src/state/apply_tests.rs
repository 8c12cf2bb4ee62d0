//! Tests for the reducer.

use super::*;
use crate::{
    course::Stored,
    protocol::{
        ClockRequest, ClusterUpdate, GoalRow, InputRequest, LessonRequest, LessonUpdate, SessionRequest, SessionUpdate,
        TerminalUpdate, Update, WorkerRequest,
    },
    state::{SavedState, sample, terminal::Turn},
};
use ottla_view::LabInput;
use ottla_view::{EventLine, ManualPage, Running, TerminalChunk, TerminalStream};

fn state() -> State {
    let mut state = reading();
    state.apply(heard(SessionUpdate::Opened { lesson: None, restored: false, terminals: 2 }.into()));
    state
}

/// The state with the first lesson open and its text loaded.
fn reading() -> State {
    let mut state = State::new(Some("first-records".into()), SavedState::default());
    assert_eq!(state.apply(text("first-records")), []);
    state
}

fn text(lesson: &str) -> Action {
    let text = Stored::by_id(lesson).map(Stored::text);
    Action::Host(WindowEvent::Text { lesson: lesson.into(), text })
}

fn heard(message: Update) -> Action {
    Action::Host(WindowEvent::Engine(Box::new(message)))
}

/// Filters effects down to lab inputs.
fn inputs(effects: Vec<Effect>) -> Vec<Effect> {
    effects
        .into_iter()
        .filter(|effect| matches!(effect, Effect::Engine(WorkerRequest::Input(InputRequest::Apply(_)))))
        .collect()
}

fn typed(terminal: u32, text: &str) -> Effect {
    lab(LabInput::Type { terminal, text: text.into() })
}

#[test]
fn a_line_goes_to_the_engine_and_to_the_history() {
    let mut state = state();
    let line = || Action::Line { terminal: 1, text: "ls".into() };
    assert_eq!(state.apply(line()), [typed(1, "ls"), Effect::KeepHistory]);
    assert_eq!(state.apply(line()), [typed(1, "ls")]);
    assert_eq!(state.terminals.history.all(), ["ls"]);
}

#[test]
fn a_lesson_types_in_a_terminal_that_it_opens() {
    let mut state = state();
    let effects = state.apply(Action::Run { terminal: 2, command: "cat <<E\na\nE".into() });
    assert_eq!(effects, [lab(LabInput::OpenTerminal)], "the dock's button keeps the focus");
    assert_eq!((state.terminals.current, state.layout.current), (2, Pane::Lesson), "the step stays in sight");
    for (line, next) in [("cat <<E", Turn::Types("a")), ("a", Turn::Types("E")), ("E", Turn::Nothing)] {
        assert_eq!(state.apply(Action::Typed { terminal: 2 }), [typed(2, line), Effect::KeepHistory]);
        assert_eq!(state.terminals.all[2].queue.turn(), next);
    }
    // An out-of-range index uses the last possible terminal.
    state.apply(Action::Run { terminal: 4_000, command: "ls".into() });
    assert_eq!(state.terminals.all.last().unwrap().queue.turn(), Turn::Types("ls"));
}

fn opened(lesson: Option<&str>) -> Action {
    heard(SessionUpdate::Opened { lesson: lesson.map(str::to_owned), restored: false, terminals: 2 }.into())
}

/// A terminal's lines.
fn shown(state: &State, terminal: usize) -> Vec<String> {
    let blocks = state.terminals.all[terminal].buffer.blocks().iter();
    blocks.flat_map(|block| block.lines.iter().map(crate::model::line::Line::text)).collect()
}

#[test]
fn what_is_typed_before_the_cluster_is_there_runs_then() {
    let mut state = State::new(None, SavedState::default());
    let line = |terminal, text: &str| Action::Line { terminal, text: text.into() };
    assert_eq!(state.apply(line(0, "ls")), [Effect::KeepHistory]);
    assert_eq!(state.apply(Action::Run { terminal: 2, command: "cat".into() }), [Effect::FocusTerminal(2)]);
    assert_eq!(state.apply(Action::EndOfInput(2)), []);
    // Queued input survives a crash before the lab opens, and another tab owning the saved lab.
    state.apply(Action::Host(WindowEvent::Storage { owned: false }));
    state.apply(Action::Host(WindowEvent::Died { words: "w".into(), restarting: true, run: None }));
    assert_eq!(state.apply(opened(None)), [lab(LabInput::OpenTerminal), typed(0, "ls")]);
    let end = lab(LabInput::EndOfInput { terminal: 2 });
    assert_eq!(state.apply(Action::Typed { terminal: 2 }), [typed(2, "cat"), end, Effect::KeepHistory]);
}

#[test]
fn a_tab_that_is_opened_before_the_cluster_is_there_stays_for_that_lab() {
    let mut state = State::new(None, SavedState::default());
    state.apply(Action::OpenTerminal);
    state.apply(opened(None));
    assert_eq!(state.terminal_tabs(), [0, 1]);
    state.apply(opened(None));
    assert_eq!(state.terminal_tabs(), [1]);
}

#[test]
fn nothing_typed_for_one_lab_runs_in_another() {
    let goes_to = heard(SessionUpdate::GoesTo { lesson: Some("acks".into()) }.into());
    let leave: [(&str, Vec<Action>); 5] = [
        ("another lesson", vec![Action::Route(Route::Lesson("acks".into()))]),
        ("a fresh lab", vec![Action::Reset]),
        ("the other tab's lab", vec![Action::TakeOver]),
        ("a kept lab", vec![goes_to]),
        (
            "the lab after a failure",
            vec![Action::Host(WindowEvent::Died { words: "w".into(), restarting: true, run: None })],
        ),
    ];
    for (what, actions) in leave {
        let mut state = state();
        state.apply(Action::Run { terminal: 1, command: "seq 3\nls".into() });
        state.apply(Action::Line { terminal: 1, text: "later".into() });
        actions.into_iter().for_each(|action| drop(state.apply(action)));
        state.apply(Action::Line { terminal: 0, text: "new".into() });
        let lesson = state.lesson.clone();
        assert_eq!(inputs(state.apply(opened(lesson.as_deref()))), [typed(0, "new")], "{what}");
        assert_eq!(state.terminals.all[1].queue.turn(), Turn::Nothing, "{what}");
        // Dropped commands are reported.
        let page_notice = ["seq 3", "ls", "later"]
            .map(|line| format!("[ottla] This command did not run because the lab was replaced: {line}"));
        assert_eq!(shown(&state, 1), page_notice, "{what}");
    }
}

#[test]
fn a_line_waits_for_the_lesson_that_was_asked_for_last() {
    let mut state = State::new(Some("first-records".into()), SavedState::default());
    state.apply(Action::Route(Route::Lesson("acks".into())));
    state.apply(Action::Line { terminal: 0, text: "ls".into() });
    assert_eq!(state.apply(opened(Some("first-records"))), []);
    assert_eq!(inputs(state.apply(opened(Some("acks")))), [typed(0, "ls")]);
    // A recorded run has no lesson.
    assert_eq!(inputs(state.apply(opened(None))), [typed(0, "ls")]);
}

#[test]
fn a_command_for_a_busy_terminal_runs_elsewhere_or_not_at_all() {
    let mut state = state();
    let busy = Running { command: "cat".into(), reads: true };
    state.apply(heard(TerminalUpdate::Running(vec![Some(busy.clone()), None]).into()));
    let run = || Action::Run { terminal: 0, command: "seq 3\nls".into() };
    state.apply(run());
    assert_eq!(state.terminals.all[0].queue.turn(), Turn::Waits { command: "seq 3", running: &busy });
    let withdraw = |run_elsewhere| Action::Withdraw { terminal: 0, run_elsewhere };
    assert_eq!(state.apply(withdraw(true)), [Effect::FocusTerminal(1)]);
    assert_eq!((state.terminals.current, state.terminals.all[1].queue.turn()), (1, Turn::Types("seq 3")));
    assert_eq!(state.terminals.all[0].queue.turn(), Turn::Nothing);
    state.apply(run());
    assert_eq!(state.apply(withdraw(false)), [Effect::FocusTerminal(0)]);
    // Ctrl-C ends the running program, and the queued command runs next.
    state.apply(run());
    assert_eq!(state.apply(Action::Interrupt(0)), [lab(LabInput::Interrupt { terminal: 0 })]);
    state.apply(heard(TerminalUpdate::Running(vec![None, None]).into()));
    assert_eq!(state.terminals.all[0].queue.turn(), Turn::Types("seq 3"));
}

#[test]
fn pasted_lines_are_the_persons_own() {
    let mut state = state();
    let busy = Running { command: "cat".into(), reads: true };
    state.apply(heard(TerminalUpdate::Running(vec![Some(busy), None]).into()));
    let paste = Action::Paste { terminal: 0, text: "ls\nb".into() };
    assert_eq!(state.apply(paste), [typed(0, "ls"), typed(0, "b"), Effect::KeepHistory]);
}

#[test]
fn goals_are_kept_when_they_are_news() {
    let mut state = state();
    let goal = |done| GoalRow {
        id: "g".into(),
        text: "G".into(),
        done,
        missing: String::new(),
        hints: Vec::new(),
        more_hints: 3,
    };
    assert_eq!(state.apply(heard(LessonUpdate::Goals(vec![goal(false)]).into())), []);
    assert_eq!(state.apply(heard(LessonUpdate::Goals(vec![goal(true)]).into())), [Effect::KeepProgress]);
    assert_eq!(state.apply(heard(LessonUpdate::Goals(vec![goal(true)]).into())), []);
    let progress = &state.progress.lessons["first-records"];
    assert_eq!((progress.reached, progress.done), (1, false), "only the last step completes a lesson");
}

#[test]
fn a_fresh_lab_has_empty_terminals() {
    let mut state = state();
    let chunk =
        TerminalChunk { terminal: 0, stream: TerminalStream::Stdout, text: "a\n".into(), line: None, severity: None };
    state.apply(heard(TerminalUpdate::Output(vec![chunk]).into()));
    assert_eq!(state.terminals.all[0].buffer.lines(), 1);
    state.apply(Action::Host(WindowEvent::Died { words: "w".into(), restarting: true, run: None }));
    assert_eq!((state.engine, state.terminals.all[0].buffer.lines()), (Engine::Starting, 1));
    state.apply(heard(SessionUpdate::Opened { lesson: None, restored: true, terminals: 2 }.into()));
    assert_eq!((state.engine, state.terminals.all[0].buffer.lines()), (Engine::Running, 0));
    let recovered = Notice::Recovered { reason: crate::protocol::RecoveryReason::Crash, can_restart_step: false };
    state.apply(heard(SessionUpdate::Notice(recovered).into()));
    assert_eq!(state.notices.all().len(), 2);
}

#[test]
fn an_engine_that_is_given_up_leaves_what_led_to_it() {
    let mut state = state();
    let died = |words: &str, restarting, run: Option<&str>| {
        Action::Host(WindowEvent::Died { words: words.into(), restarting, run: run.map(str::to_owned) })
    };
    state.apply(died("a", true, Some("run")));
    assert_eq!(state.notices.all(), [PageNotice::Died { words: "a".into(), has_run: true }]);
    // The next engine crashes before it opens the lab.
    state.apply(died("b", false, None));
    assert_eq!((state.engine, state.layout.current), (Engine::Stopped, Pane::Cluster));
    assert!(state.notices.all().is_empty(), "the pane says it");
    let saved = state.apply(Action::SaveCrash);
    assert_eq!(saved, [Effect::Download { name: "ottla-first-records-failed.json".into(), text: "run".into() }]);
    assert_eq!(state.apply(Action::Reset), [engine(SessionRequest::Reset)]);
    assert_eq!(state.engine, Engine::Starting);
}

#[test]
fn events_are_bounded() {
    let mut state = state();
    let line = |at_us| EventLine {
        id: 0,
        at_us,
        node: None,
        text: "e".into(),
        what: ottla_view::EventKind::Other,
        because: None,
        interesting: false,
    };
    state.apply(heard(ClusterUpdate::Events((0..2_000).map(line).collect()).into()));
    assert_eq!((state.events.len(), state.events.last().unwrap().at_us), (MAX_EVENTS, 1_999));
}

#[test]
fn the_address_opens_a_lesson_once() {
    let mut state = state();
    assert_eq!(state.apply(Action::Route(Route::Lesson("first-records".into()))), []);
    let effects = state.apply(Action::Route(Route::Sandbox));
    assert_eq!(effects, [engine(SessionRequest::OpenLesson { lesson: None }), Effect::KeepProgress]);
    assert_eq!(state.apply(Action::Route(Route::Sandbox)), []);
    state.apply(Action::Route(Route::Lesson("no-such-lesson".into())));
    assert_eq!(state.notices.all(), [PageNotice::NoLesson("no-such-lesson".into())]);
}

#[test]
fn a_reference_lies_over_the_lesson() {
    let mut state = state();
    let ask = |state: &mut State, name: &str| state.apply(Action::Route(Route::Tool(name.into())));
    let page = |name: &str| Some(Box::new(ManualPage { name: name.into(), ..ManualPage::default() }));
    assert_eq!(ask(&mut state, "kafka-topics"), [engine(SessionRequest::Manual("kafka-topics".into()))]);
    state.apply(heard(SessionUpdate::Manual(page("kafka-topics")).into()));
    assert_eq!((state.dialog, state.lesson.as_deref()), (Some(Dialog::Tool), Some("first-records")));
    let address = Effect::Address("#/lesson/first-records".into());
    assert_eq!(state.apply(Action::Dialog(None)), std::slice::from_ref(&address));
    ask(&mut state, "kafka-topics");
    state.apply(heard(SessionUpdate::Manual(page("kafka-topics")).into()));
    let run = Action::Run { terminal: 0, command: "ls".into() };
    assert_eq!((state.apply(run), state.dialog), (vec![address, Effect::FocusTerminal(0)], None));
    ask(&mut state, "no-such-tool");
    state.apply(heard(SessionUpdate::Manual(None).into()));
    assert_eq!(state.dialog, None);
    // The page arrives after the user has navigated away.
    ask(&mut state, "kafka-topics");
    state.apply(Action::Route(Route::Lesson("first-records".into())));
    state.apply(heard(SessionUpdate::Manual(page("kafka-topics")).into()));
    assert_eq!(state.dialog, None);
}

#[test]
fn storage_is_told_as_it_is() {
    let mut state = State::new(None, SavedState::default());
    state.apply(Action::Host(WindowEvent::Storage { owned: false }));
    assert_eq!(state.notices.all(), [PageNotice::Engine(Notice::SecondTab)]);
    state.apply(Action::Host(WindowEvent::Storage { owned: true }));
    assert_eq!(state.notices.all(), []);
    state.engine = Engine::Running;
    state.apply(Action::Host(WindowEvent::Storage { owned: false }));
    assert_eq!(state.notices.all(), [PageNotice::TakenAway]);
}

#[test]
fn views_feed_completion() {
    let mut state = state();
    state.apply(heard(ClusterUpdate::View(Box::new(sample::view())).into()));
    assert!(state.vocabulary.topics.contains(&"orders".to_owned()));
    let vocabulary = state.vocabulary.clone();
    state.apply(heard(ClusterUpdate::View(Box::new(sample::view())).into()));
    assert!(state.vocabulary == vocabulary);
}

#[test]
fn progress_travels_as_a_file() {
    let mut state = state();
    state.apply(Action::Predict { question: 0, answer: 1, words: "b".into() });
    assert_eq!(state.apply(Action::ExportProgress), [Effect::ExportProgress]);
    let mut other = State::new(None, SavedState::default());
    assert_eq!(other.apply(Action::ImportProgress("x".into())), [Effect::ImportProgress("x".into())]);
    other.finish_import(Some((*state.progress).clone()));
    other.finish_import(None);
    assert_eq!(*other.progress, *state.progress);
    assert_eq!(other.notices.all(), [PageNotice::NotImported]);
}

#[test]
fn a_lesson_begins_when_its_lab_is_there() {
    let mut state = State::new(Some("first-records".into()), SavedState::default());
    let asked = state.apply(Action::Route(Route::Lesson("acks".into())));
    assert!(asked.contains(&Effect::Host(WindowRequest::Text { lesson: "acks".into() })), "{asked:?}");
    let begins = |effects: Vec<Effect>| effects.contains(&Effect::Engine(LessonRequest::Begin { step: 0 }.into()));
    assert!(begins(state.apply(opened(Some("acks")))), "the engine knows the steps before the text arrives");
    assert_eq!(state.apply(text("first-records")), [], "that of the lesson before comes late");
    assert!(!begins(state.apply(text("acks"))));
    assert!(begins(state.apply(opened(Some("acks")))));
    state.apply(Action::Host(WindowEvent::Text { lesson: "acks".into(), text: None }));
    assert!(state.has_no_text);
}

#[test]
fn a_fresh_lab_begins_at_the_first_step_with_marks_of_its_own() {
    let mut state = reading();
    let opened =
        |restored| heard(SessionUpdate::Opened { lesson: Some("first-records".into()), restored, terminals: 2 }.into());
    state.apply(Action::Step(1));
    state.apply(opened(true));
    state.apply(heard(ClusterUpdate::View(Box::new(sample::view())).into()));
    assert_eq!((state.step(), state.picture.marks.letter(40)), (1, 'A'));
    state.apply(Action::Reset);
    state.apply(opened(false));
    let mut view = sample::view();
    view.clients[0].pid = 41;
    state.apply(heard(ClusterUpdate::View(Box::new(view)).into()));
    assert_eq!((state.step(), state.picture.marks.letter(41)), (0, 'A'));
}

fn happened(at_us: u64, what: ottla_view::EventKind) -> EventLine {
    let interesting = what.is_interesting();
    EventLine { id: 0, at_us, node: None, text: String::new(), what, because: None, interesting }
}

fn seen(now_us: u64) -> Action {
    heard(ClusterUpdate::View(Box::new(ottla_view::LabView { now_us, ..sample::view() })).into())
}

/// The times of the events that the timeline shows.
fn visible_times(state: &State) -> Vec<u64> {
    state.visible_events().iter().map(|event| event.at_us).collect()
}

/// A progress message: the open step, the completed tasks, and the task being attempted.
fn verdict(step: u32, done: &[u32], running: Option<u32>) -> Action {
    let task = running.map(|number| ottla_view::TaskStatus { number, is_running: true, ..Default::default() });
    heard(
        LessonUpdate::Progress(Box::new(ottla_view::LessonStatus {
            step,
            done: done.to_vec(),
            task,
            ..Default::default()
        }))
        .into(),
    )
}

#[test]
fn the_line_of_time_answers_no_open_question() {
    use ottla_view::{Change, EventKind, Fault, FaultKind, Reason};
    let made = |at_us| {
        happened(at_us, EventKind::Decided { reason: Reason::Client, changes: vec![Change::TopicCreated("x".into())] })
    };
    let broken = |at_us| happened(at_us, EventKind::Fault(Fault { node: 3, pid: None, what: FaultKind::DiskFails }));
    let mut state = State::new(Some("slow-poll".into()), SavedState::default());
    state.apply(text("slow-poll"));
    state.apply(opened(Some("slow-poll")));
    state.apply(heard(ClusterUpdate::Events(vec![made(1), broken(2)]).into()));
    state.apply(seen(10));
    assert_eq!(visible_times(&state), [1], "what the lesson broke before the learner came is to be found");
    state.apply(heard(ClusterUpdate::Events(vec![made(20), broken(21)]).into()));
    state.apply(seen(30));
    assert_eq!(visible_times(&state), [1, 20, 21]);
    // The second step opens with a question.
    state.apply(verdict(0, &[0], None));
    state.apply(Action::Step(1));
    state.apply(heard(ClusterUpdate::Events(vec![made(40), broken(41)]).into()));
    state.apply(seen(50));
    assert_eq!(visible_times(&state), [1, 20, 21, 41], "what people do is no answer");
    state.apply(Action::Predict { question: 0, answer: 2, words: String::new() });
    assert_eq!(visible_times(&state), [1, 20, 21, 40, 41]);
}

#[test]
fn time_slows_for_what_the_step_is_about() {
    let speed = |speed| Effect::Engine(ClockRequest::Speed(speed).into());
    let refused = |at_us, topic: &str| {
        let what = ottla_view::EventKind::WriteRefused { topic: topic.into(), pid: 9, error: "E".into() };
        heard(ClusterUpdate::Events(vec![happened(at_us, what)]).into())
    };
    let clock = |speed| heard(ClusterUpdate::Clock { playing: true, speed, waits: None }.into());
    let mut state = State::new(Some("fencing".into()), SavedState::default());
    state.apply(text("fencing"));
    state.apply(opened(Some("fencing")));
    state.apply(seen(10));
    assert_eq!(state.apply(refused(20, "orders")), [], "the learner has done nothing yet");
    for step in 0..4 {
        state.apply(Action::Step(step));
    }
    let does = || verdict(3, &[0, 1, 2], Some(3));
    state.apply(does());
    assert_eq!(state.apply(refused(20, "others")), []);
    assert_eq!(state.apply(refused(21, "orders")), [speed(250)]);
    state.apply(clock(250));
    assert_eq!((state.clock.speed, state.clock.watches), (1000, true), "the chosen speed stays in sight");
    assert_eq!(state.apply(refused(22, "orders")), []);
    assert_eq!(state.apply(seen(700_000)), []);
    assert_eq!(state.apply(seen(800_000)), [speed(1000)]);
    state.apply(clock(1000));
    assert!(!state.clock.watches);
    assert_eq!(state.apply(refused(900_000, "orders")), [], "once for each thing that was done");
    // Choosing a speed ends the automatic slowdown.
    state.apply(verdict(3, &[0, 1, 2], None));
    state.apply(does());
    assert_eq!(state.apply(refused(1_000_000, "orders")), [speed(250)]);
    assert_eq!(state.apply(Action::Speed(2000)), [speed(2000)]);
    assert_eq!(state.apply(seen(9_000_000)), []);
}
