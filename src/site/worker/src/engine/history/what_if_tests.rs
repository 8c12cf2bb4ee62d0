//! Tests that each kind of what-if change appears in the branch's description and in its outcome.

use super::{
    tests::{SERVER, pass, typed},
    *,
};
use ottla_view::{
    Branch, BranchDifference, Comparison, Variation,
    messages::{HistoryUpdate, InputRequest},
};

/// Plays lines, each given as its terminal, its text and the milliseconds to run afterwards.
fn played(lesson: Option<&str>, lines: &[(u32, &str, u64)]) -> Engine {
    let mut engine = Engine::open(lesson, None).unwrap();
    engine.initial_updates();
    engine.handle_request(&InputRequest::Apply(LabInput::OpenTerminal).into());
    for (terminal, line, ms) in lines {
        engine.handle_request(&typed(*terminal, &line.replace("SERVER", SERVER)));
        pass(&mut engine, *ms);
    }
    engine
}

/// The typed lines that contain `words`, with their times.
fn lines_with(engine: &Engine, words: &str) -> Vec<(u64, LabInput)> {
    let has = |input: &LabInput| matches!(input, LabInput::Type { text, .. } if text.contains(words));
    let found = engine.lab().entries().iter().filter(|entry| has(&entry.input));
    found.map(|entry| (entry.at.as_micros(), entry.input.clone())).collect()
}

fn beside(engine: &mut Engine, change: Variation) -> (Branch, Comparison) {
    let WorkerUpdate::History(HistoryUpdate::OtherRuns(mut runs)) = engine.differently(&change).remove(0) else {
        panic!("no runs")
    };
    let run = runs.pop().unwrap();
    let WorkerUpdate::History(HistoryUpdate::Compared(Some(both))) = engine.compare(Some(run.id)).remove(0) else {
        panic!("not compared")
    };
    engine.compare(None);
    (run, both)
}

const PAYS: (u32, &str, u64) = (0, "kafka-console-producer.sh SERVER --topic payments", 2_000);
const STOPS: (u32, &str, u64) = (1, "fault stop 2; fault stop 3", 6_000);

#[test]
fn a_setting_holds_for_a_topic_with_its_own_and_refusals_are_on_the_bill() {
    let mut engine = played(Some("min-isr"), &[PAYS, (0, "rent", 2_000), STOPS, (0, "coffee", 6_000)]);
    let (run, both) = beside(&mut engine, Variation::Setting { key: "min.insync.replicas".into(), value: "1".into() });
    assert_eq!(run.unlike, BranchDifference::Setting("min.insync.replicas=1".into()));
    assert_eq!([both.this, both.other].map(|outcome| (outcome.acknowledged, outcome.refused)), [(1, 1), (2, 0)]);
    let typed_us = lines_with(&engine, "coffee")[0].0;
    assert!((typed_us..typed_us + 2_000_000).contains(&both.differs_us.unwrap()), "{both:?}");
    assert_eq!(beside(&mut engine, Variation::Chance { seed: 99 }).0.unlike, BranchDifference::Chance);

    engine.go_on_with(run.id);
    let first = engine.times.others.rows(engine.lab()).pop().unwrap();
    assert_eq!(first.unlike, BranchDifference::Default("min.insync.replicas".into()));
}

#[test]
fn what_is_taken_at_a_later_attempt_is_not_refused() {
    let insists = format!("{} --message-send-max-retries 1000", PAYS.1);
    let lines = [(0, insists.as_str(), 2_000), STOPS, (0, "coffee", 3_000), (1, "fault start 2", 10_000)];
    let mut engine = played(Some("min-isr"), &lines);
    let (at_us, did) = lines_with(&engine, "fault start").remove(0);
    let (run, both) = beside(&mut engine, Variation::Deed { at_us, did: did.clone(), instead: None });
    assert_eq!((run.did, run.unlike), (Some(did), BranchDifference::Without));
    assert_eq!([both.this, both.other].map(|outcome| (outcome.acknowledged, outcome.refused)), [(1, 0), (0, 1)]);
}

const MAKES: (u32, &str, u64) = (0, "kafka-topics.sh SERVER --create --topic t --partitions 6", 2_000);
const READS: &str = "kafka-console-consumer.sh SERVER --topic t --group g --from-beginning";

#[test]
fn an_assignor_changes_for_all_members_and_shows_in_what_they_give_up() {
    let mut engine = played(None, &[MAKES, (0, READS, 6_000), (1, READS, 12_000)]);
    let cooperative = |(at_us, did): (u64, LabInput)| {
        let LabInput::Type { terminal, text } = did.clone() else { panic!("{did:?}") };
        let class = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor";
        let text = format!("{text} --command-property partition.assignment.strategy={class}");
        (at_us, did, LabInput::Type { terminal, text })
    };
    let change = Variation::Deeds(lines_with(&engine, "--group").into_iter().map(cooperative).collect());
    let (_, both) = beside(&mut engine, change);
    assert_eq!((both.this.revoked, both.other.revoked), (6, 3));
    assert!(both.differs_us.is_some());
}

#[test]
fn a_reader_that_dies_after_its_commit_leaves_nothing_to_fetch_again() {
    let reads = format!("{READS} --command-property session.timeout.ms=6000 &");
    let writes = (1, "seq 3 | kafka-console-producer.sh SERVER --topic t", 1_500);
    let lines = [MAKES, (0, &reads, 6_000), writes, (0, "kill -9 %1", 6_000), (1, READS, 15_000)];
    let mut engine = played(None, &lines);
    let (at_us, did) = lines_with(&engine, "kill").remove(0);
    let (run, both) = beside(&mut engine, Variation::Moved { at_us, did: did.clone(), by_ms: 5_000 });
    assert_eq!((run.did, run.unlike), (Some(did), BranchDifference::Moved(5_000)));
    assert_eq!((both.this.fetched_again, both.other.fetched_again), (3, 0));
}
