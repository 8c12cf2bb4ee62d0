//! A journal replays to the same state, natively and in the browser.
//!
//! `tests/journals/first-lab.journal` is a run and `first-lab.hash` its state hash; `tests/browser` replays the same file in
//! Chromium. `UPDATE=1 cargo test --test all replay::` regenerates both after an intended change of the engine.
//! `tests/stored/journal-1` was saved by an earlier version and is never regenerated.
#![cfg(not(target_arch = "wasm32"))]

use ottla_lab::{Lab, LabConfig, LabJournal};
use ottla_view::{LabInput, NodeAction};
use std::{fs, path::PathBuf};

fn file(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/journals").join(name)
}

/// A run that produces and consumes while one broker is killed, another loses power, and both restart.
fn run() -> Lab {
    let mut lab = Lab::new(LabConfig { seed: 7, ..LabConfig::default() }).unwrap();
    lab.settle();
    let server = "--bootstrap-server localhost:9092,localhost:9094";
    let typed = |terminal, text: String| LabInput::Type { terminal, text };
    let node = |node, action| LabInput::Node { node, action };
    let steps = [
        (0, LabInput::OpenTerminal),
        (0, LabInput::OpenTerminal),
        (2000, typed(0, format!("kafka-topics.sh {server} --create --topic t --replica-assignment 2:3:1"))),
        (1000, typed(0, format!("kafka-console-producer.sh {server} --topic t"))),
        (1500, typed(0, "one".into())),
        (1500, typed(1, format!("kafka-console-consumer.sh {server} --topic t --from-beginning --group g"))),
        (500, node(2, NodeAction::Kill)),
        (2000, typed(0, "two".into())),
        (12_000, node(1, NodeAction::PowerCut)),
        (3000, node(1, NodeAction::Start)),
        (4000, node(2, NodeAction::Start)),
        (4000, LabInput::Interrupt { terminal: 1 }),
        (2000, LabInput::EndOfInput { terminal: 0 }),
    ];
    for (after_ms, input) in steps {
        lab.run_for_ms(after_ms);
        lab.apply(&input);
    }
    lab.run_for_ms(5000);
    lab
}

#[test]
fn a_replay_ends_in_the_same_state() {
    let lab = run();
    let text = lab.journal().to_text();
    let replayed = Lab::replay(&LabJournal::parse(&text).unwrap()).unwrap();
    assert_eq!(replayed.state_hash(), lab.state_hash());
}

#[test]
fn the_pinned_journal_replays_to_the_pinned_hash() {
    if std::env::var_os("UPDATE").is_some() {
        fs::create_dir_all(file("")).unwrap();
        let lab = run();
        fs::write(file("first-lab.journal"), lab.journal().to_text()).unwrap();
        fs::write(file("first-lab.hash"), format!("{:016x}\n", lab.state_hash())).unwrap();
    }
    let journal = LabJournal::parse(&fs::read_to_string(file("first-lab.journal")).unwrap()).unwrap();
    let hash = Lab::replay(&journal).unwrap().state_hash();
    let stored = fs::read_to_string(file("first-lab.hash")).unwrap();
    assert_eq!(format!("{hash:016x}"), stored.trim(), "UPDATE=1 rewrites it after an intended change of the engine");
}

/// Failovers and a throttled reassignment, in which the brokers and the controller skip the partitions that have not changed.
#[test]
fn a_zookeeper_journal_with_many_partitions_replays_to_its_hash() {
    let journal = LabJournal::parse(&fs::read_to_string(file("zookeeper.journal")).unwrap()).unwrap();
    assert_eq!(Lab::replay(&journal).unwrap().state_hash(), 0x5741_0be6_b6cc_ff26);
}

/// A user's file may come from any version, and an editor may have changed its encoding and line endings.
#[test]
fn journals_of_other_versions_open() {
    let stored = fs::read_to_string(file("../stored/journal-1/first-lab.journal")).unwrap();
    let (engine, other) = (r#""engine":"0.1.0""#, r#""engine":"0.0.9""#);
    assert!(stored.contains(engine));
    let saved = stored.replacen(engine, other, 1).replace('\n', "\r\n") + "\r\n\r\n";
    let bytes: Vec<u8> = format!("\u{feff}{saved}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let journal = LabJournal::parse(&ottla_text::decode(&bytes).unwrap()).unwrap();
    assert_eq!(journal.header.other_version(), Some("0.0.9"));
    let lab = Lab::replay(&journal).unwrap();
    let view = lab.view();
    assert!(view.topics.iter().any(|topic| topic.name == "t"), "{:?}", view.topics);

    let newer = saved.replacen(r#""config":{"#, r#""config":{"zones":3,"#, 1);
    let error = Lab::begin(&LabJournal::parse(&newer).unwrap()).unwrap_err().to_string();
    assert!(error.starts_with("line 1: version 0.0.9 of Ottla") && error.contains("`zones`"), "{error}");
}
