//! The samples in this folder open without loss, and their upgraded lesson files still play.
#![cfg(not(target_arch = "wasm32"))]

mod format_1;
mod release_1066d22f;
mod release_710ea9e0;
mod release_affa4e2b;
mod release_b91c27ce;
mod revisions;

use base64::{Engine as _, engine::general_purpose::STANDARD};
use ottla_lab::{Lab, LabJournal};
use ottla_lesson::Lesson;
use ottla_view::messages::{
    HistoryRequest, HistoryUpdate, LessonUpdate, Notice, SessionUpdate, TerminalUpdate, Update,
};
use ottla_worker::{
    engine::{Engine, Replay, RunValues},
    store::memory::MemoryStore,
};
use serde_json::Value;
use std::{fs, path::Path};

const SERVER: &str = "--bootstrap-server localhost:9093";

fn sample(name: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored").join(name)).unwrap()
}

/// The page's IndexedDB.
fn database(page: &str) -> MemoryStore {
    let page: Value = serde_json::from_str(&sample(page)).unwrap();
    let rows = |store: &str| page["stores"][store].as_array().unwrap().iter().map(|row| (&row[0], &row[1]));
    let number = |value: &Value| u32::try_from(value.as_u64().unwrap()).unwrap();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let bytes = |value: &Value| STANDARD.decode(text(&value["base64"])).unwrap();
    let hash = |value: &Value| u128::from_str_radix(&text(value), 16).unwrap();
    MemoryStore {
        labs: rows("labs").map(|(key, value)| (number(key), text(value))).collect(),
        chunks: rows("chunks").map(|(key, value)| ((number(&key[0]), hash(&key[1])), bytes(value))).collect(),
        blocks: rows("blocks").map(|(key, value)| ((number(&key[0]), number(&key[1]).into()), bytes(value))).collect(),
        values: rows("kv").map(|(key, value)| (text(key), text(value))).collect(),
        written_bytes: 0,
    }
}

/// A lesson as it was at b91c27ce, if its file is among the samples. Otherwise the present one.
fn stored_lesson(id: &str) -> Lesson {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/stored/b91c27ce/lessons/{id}.md"));
    if path.exists() { Lesson::load(&path) } else { Lesson::without_prose(id) }.unwrap()
}

/// Reopens a lab, by replay or from its disks, and returns the engine with its initial updates.
fn reopen(page: &str, lesson: Option<&str>, replays: bool) -> (Engine, Vec<Update>) {
    reopen_from(&database(page), lesson.map(stored_lesson), replays)
}

fn reopen_from(store: &MemoryStore, lesson: Option<Lesson>, replays: bool) -> (Engine, Vec<Update>) {
    let lab = lesson.as_ref().map_or("sandbox", |lesson| &lesson.id);
    let (slot, stored) = store.open(lab).unwrap();
    let values = RunValues::read(lab, |key| store.values.get(&key).cloned());
    let mut engine = Engine::reopen(lesson, &stored, slot, &values, Replay::Until(&mut || !replays)).unwrap();
    let updates = engine.first_messages();
    (engine, updates)
}

/// The standard output of a script in a copy of the lab.
fn output(lab: &Lab, script: &str) -> String {
    let mut lab = lab.clone();
    let spawned = lab.spawn_script(script, None);
    lab.run_for_ms(30_000);
    lab.take_output(&spawned).0
}

fn records(lab: &Lab, topic: &str) -> String {
    output(lab, &format!("kafka-console-consumer.sh {SERVER} --topic {topic} --partition 0 --offset earliest"))
}

#[test]
fn the_sandbox_has_its_records_offsets_and_branch() {
    for replays in [true, false] {
        let (mut engine, updates) = reopen("page-2.json", None, replays);
        let orders = records(engine.lab(), "orders");
        assert!(orders.lines().count() == 600 && orders.contains("order 600 x"), "{orders}");
        let describe = format!("kafka-consumer-groups.sh {SERVER} --describe --group billing");
        assert_eq!(output(engine.lab(), &format!("{describe} | awk '/orders/ {{ print $4 }}'")), "600\n");

        let branches = updates
            .iter()
            .find_map(|m| if let Update::History(HistoryUpdate::Branches(runs)) = m { Some(runs) } else { None });
        engine.respond(&HistoryRequest::SwitchBranch { run: branches.unwrap()[0].id }.into());
        assert!(engine.lab().view().topics.iter().any(|topic| topic.name == "mistake"));
    }
}

#[test]
fn the_lesson_has_its_records_goals_and_terminals() {
    for replays in [true, false] {
        let (engine, updates) = reopen("page-2.json", Some("acks"), replays);
        assert_eq!(records(engine.lab(), "payments"), "table four\ntable five\n");
        let goals = updates
            .iter()
            .find_map(|m| if let Update::Lesson(LessonUpdate::Goals(goals)) = m { Some(goals) } else { None });
        assert!(goals.unwrap().iter().any(|goal| goal.id == "lost" && goal.done));
        let text = updates.iter().find_map(|message| match message {
            Update::History(HistoryUpdate::Resumed { terminals, .. })
            | Update::Terminal(TerminalUpdate::Restored { terminals, .. }) => Some(terminals),
            _ => None,
        });
        assert!(text.unwrap().iter().any(|chunk| chunk.text.contains("fault kill 1")));
        // An engine that has changed since may recover from the disks. Otherwise the whole run must be restored.
        if !updates.iter().any(|m| matches!(m, Update::Session(SessionUpdate::Notice(Notice::Recovered { .. })))) {
            let lab = engine.lab();
            assert!(replays && !lab.node_is_alive(1));
            assert_eq!((lab.view().ledger.lost, lab.running().iter().flatten().count()), (1, 2));
        }
    }
}

#[test]
fn the_journal_and_the_link_lose_the_same_record() {
    let journal = Lab::replay(&LabJournal::parse(&sample("journal-2/acks.journal")).unwrap()).unwrap();
    let (mut engine, target) = Engine::open_link(sample("link-2.txt").split_once("#/run/").unwrap().1).unwrap();
    engine.first_messages();
    let shown = engine.show_link(target, ottla_lesson::Lesson::without_prose("acks").ok());
    assert!(
        matches!(&shown[0], Update::History(HistoryUpdate::Linked { lesson: Some(lesson), .. }) if lesson == "acks")
    );
    for lab in [&journal, engine.lab()] {
        assert_eq!((lab.view().ledger.lost, records(lab, "tips").as_str()), (1, "one euro\n"));
    }
}

/// Checks the records and the committed offset of the sandbox run in `be6cb7cc/`.
fn assert_orders(lab: &Lab) {
    let orders: String = (1..=5).map(|number| format!("Zoë's order {number}\n")).collect();
    assert_eq!(records(lab, "orders"), orders + "after\n");
    let describe = format!("kafka-consumer-groups.sh {SERVER} --describe --group billing");
    assert_eq!(output(lab, &format!("{describe} | awk '/orders/ {{ print $4, $5 }}'")), "3 6\n");
}

/// Checks what only a replay of that run restores: its loss, its dead broker and its running consumer.
fn assert_replayed(lab: &Lab) {
    let ledger = lab.view().ledger;
    assert_eq!((ledger.acknowledged, ledger.lost), (7, 1));
    assert_eq!((lab.node_is_alive(1), lab.running().iter().flatten().count()), (false, 1));
}

fn has_notice(updates: &[Update]) -> bool {
    updates.iter().any(|update| matches!(update, Update::Session(SessionUpdate::Notice(_))))
}

#[test]
fn labs_with_a_stored_history_hash_resume_without_a_recovery() {
    let (sandbox, updates) = reopen("be6cb7cc/page.json", None, true);
    assert!(!has_notice(&updates));
    assert_orders(sandbox.lab());
    assert_replayed(sandbox.lab());

    let (lesson, updates) = reopen("be6cb7cc/page.json", Some("first-records"), true);
    assert!(!has_notice(&updates));
    assert_eq!(records(lesson.lab(), "greetings"), "hello\n");
    assert!(lesson.lab().running()[0].is_some(), "the producer is still running");
}

#[test]
fn a_lab_with_a_stored_history_hash_also_recovers_from_its_disks() {
    let (sandbox, updates) = reopen("be6cb7cc/page.json", None, false);
    assert!(has_notice(&updates));
    assert_orders(sandbox.lab());
}

#[test]
fn a_link_without_a_history_hash_has_its_recorded_outcome() {
    let (mut engine, target) = Engine::open_link(sample("be6cb7cc/link.txt").split_once("#/run/").unwrap().1).unwrap();
    let updates = [engine.first_messages(), engine.show_link(target, None)].concat();
    let notices = updates.iter().filter(|update| has_notice(std::slice::from_ref(update)));
    // Without a hash, only the version can say that the replay may differ.
    assert_eq!(Vec::from_iter(notices), [&SessionUpdate::Notice(Notice::OtherVersion("0.1.0".into())).into()]);
    assert_orders(engine.lab());
    assert_replayed(engine.lab());
}

#[test]
fn the_upgraded_lesson_files_are_completed_by_their_own_commands() {
    let format_2 = ["first-records", "offsets", "acks", "groups", "on-call-2"].map(|id| format!("lessons-2/{id}.md"));
    let b91c27ce = ["first-records", "log-between", "acks"].map(|id| format!("b91c27ce/lessons/{id}.md"));
    for id in format_2.iter().chain(&b91c27ce) {
        let report = ottla_lesson_check::try_tasks(&Lesson::parse(&sample(id)).unwrap(), "", false);
        assert!(report.as_ref().is_ok_and(|report| !report.contains("recovery in step")), "{id}: {report:?}");
    }
}
