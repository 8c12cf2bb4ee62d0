//! Ten runs as links: each opens at its moment as it was sent, and ends in the same state.
//!
//! `tests/links/ten.json` has the same links with what is to be seen, for `tests/e2e/links.test.mjs`, which opens them in a fresh browser.
//! `UPDATE=1 cargo test --test links` writes it anew.
#![cfg(not(target_arch = "wasm32"))]

use ottla::engine::Engine;
use ottla_lab::{
    Lab, LabConfig, Link,
    protocol::{LabInput, LabView, NodeState},
};
use ottla_view::messages::{ClockRequest, HistoryRequest, HistoryUpdate, InputRequest, Update};
use serde_json::{Value, json};
use std::{fs, path::Path, thread};

/// A run that is sent.
struct Case {
    name: &'static str,
    lesson: Option<&'static str>,
    /// The sandbox's Kafka, brokers and controllers.
    cluster: (&'static str, u32, u32),
    /// What its reader sees first; its name, if that is nothing.
    says: &'static str,
    /// What is typed, in which terminal, and how many seconds pass then.
    typed: &'static [(u32, &'static str, u32)],
    /// So many seconds before its end the run is looked at.
    back_s: u64,
}

const NEWEST: (&str, u32, u32) = ("4.3", 3, 3);
const PLAIN: Case = Case { name: "", lesson: None, cluster: NEWEST, says: "", typed: &[], back_s: 0 };
const CREATE: &str =
    "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --partitions 1 --replication-factor 3";
const WRITE: &str = "seq 3 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders";

const CASES: [Case; 10] = [
    Case { name: "nothing was done", ..PLAIN },
    Case { name: "records", typed: &[(0, CREATE, 2), (0, WRITE, 3)], ..PLAIN },
    Case {
        name: "text of all kinds",
        says: "Zw\u{f6}lf \u{2615} f\u{fc}r <b>5 \u{20ac}</b> & \"mehr\"",
        typed: &[
            (0, CREATE, 2),
            (
                0,
                "echo '\u{65e5}\u{672c} <i>\u{1f600}</i>' | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders",
                3,
            ),
        ],
        ..PLAIN
    },
    Case { name: "a dead broker", typed: &[(0, CREATE, 2), (1, "fault kill 1", 12)], ..PLAIN },
    Case {
        name: "before it died",
        typed: &[(0, CREATE, 2), (0, WRITE, 3), (1, "fault kill 1", 5)],
        back_s: 6,
        ..PLAIN
    },
    Case {
        name: "a power cut",
        typed: &[(0, CREATE, 2), (0, WRITE, 3), (1, "fault power-cut 2", 1), (1, "fault start 2", 5)],
        ..PLAIN
    },
    Case { name: "an old cluster", cluster: ("2.8", 3, 3), typed: &[(0, CREATE, 2), (0, WRITE, 3)], ..PLAIN },
    Case {
        name: "a small cluster",
        cluster: ("4.3", 1, 1),
        typed: &[(0, "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic alone", 2)],
        ..PLAIN
    },
    Case {
        name: "a lesson",
        lesson: Some("first-records"),
        typed: &[(0, "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings", 2)],
        ..PLAIN
    },
    Case {
        name: "a lesson with a fault",
        lesson: Some("acks"),
        typed: &[
            (0, "echo one euro | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic tips", 3),
            (1, "fault link 1 2 cut; fault link 1 3 cut", 2),
        ],
        ..PLAIN
    },
];

/// Plays a run as its person did.
fn played(case: &Case) -> Engine {
    let (version, brokers, controllers) = case.cluster;
    let version = version.parse().unwrap_or_default();
    let sandbox = LabConfig { version, brokers, controllers, ..LabConfig::default() };
    let mut engine = Engine::open_with(case.lesson, None, sandbox).unwrap();
    engine.initial_updates();
    engine.advance(200_000);
    for (terminal, line, seconds) in case.typed {
        engine.handle_request(
            &InputRequest::Apply(LabInput::Type { terminal: *terminal, text: (*line).to_owned() }).into(),
        );
        // A lesson's time waits for whoever reads it.
        engine.handle_request(&ClockRequest::Speed(2_000).into());
        (0..seconds * 5).for_each(|_| drop(engine.advance(100_000)));
    }
    engine
}

/// What a page has to show of a picture: the records that count, and who is not there.
fn seen(view: &LabView) -> Value {
    let topics = view.topics.iter().filter(|topic| !topic.internal);
    let strips = view.brokers.iter().flat_map(|broker| &broker.replicas).filter(|strip| strip.is_leader);
    let own = |topic: &str| view.topics.iter().any(|row| row.name == topic && !row.internal);
    let cells = strips.filter(|strip| own(&strip.topic)).flat_map(|strip| &strip.cells);
    let down = view.brokers.iter().filter(|broker| broker.state != NodeState::Running).map(|broker| broker.id);
    json!({
        "topics": topics.map(|topic| &topic.name).collect::<Vec<_>>(),
        "records": cells.filter_map(|cell| cell.value.as_ref()).collect::<Vec<_>>(),
        "down": down.collect::<Vec<_>>(),
        "brokers": view.brokers.len(),
    })
}

/// The run's link, opened by somebody else, and what is seen there.
fn sent(case: &Case) -> Value {
    let mut engine = played(case);
    let newest = engine.lab().state_hash();
    if case.back_s > 0 {
        engine.handle_request(
            &HistoryRequest::Visit { at_us: engine.lab().now().as_micros() - case.back_s * 1_000_000 }.into(),
        );
    }
    let says = if case.says.is_empty() { case.name } else { case.says };
    let answer = engine.handle_request(&HistoryRequest::Share { says: says.to_owned(), with_lesson: true }.into());
    let [Update::History(HistoryUpdate::Link(Ok(link)))] = answer.as_slice() else {
        panic!("{}: {answer:?}", case.name)
    };
    let (mut other, arrival) = Engine::open_link(link).unwrap();
    other.initial_updates();
    let told = other.link_updates(arrival);
    let lesson = case.lesson.map(str::to_owned);
    assert_eq!(told[0], HistoryUpdate::Linked { says: says.to_owned(), lesson }.into(), "{}", case.name);
    assert_eq!(other.lab().state_hash(), engine.lab().state_hash(), "{}: another moment", case.name);
    let again = Lab::replay(&Link::parse(link).unwrap().journal).unwrap();
    assert_eq!(again.state_hash(), newest, "{}: `ottla replay` ends in another state", case.name);
    json!({ "name": case.name, "link": link, "says": says, "sees": seen(&other.lab().view()) })
}

#[test]
fn ten_links_open_as_they_were_sent() {
    let found: Vec<Value> = thread::scope(|scope| {
        let runs: Vec<_> = CASES.iter().map(|case| scope.spawn(|| sent(case))).collect();
        runs.into_iter().map(|run| run.join().unwrap()).collect()
    });
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/links/ten.json");
    if std::env::var_os("UPDATE").is_some() {
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, serde_json::to_string_pretty(&found).unwrap() + "\n").unwrap();
    }
    let kept: Vec<Value> = serde_json::from_str(&fs::read_to_string(&file).unwrap()).unwrap();
    let sees = |rows: &[Value]| rows.iter().map(|row| (row["name"].clone(), row["sees"].clone())).collect::<Vec<_>>();
    assert_eq!(sees(&kept), sees(&found), "UPDATE=1 rewrites {}", file.display());
}
