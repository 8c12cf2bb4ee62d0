//! Tests of the config and status records, and of the state that they produce.

use super::status::StatusKey;
use super::*;
use crate::herder::{ConfigMap, group::Job};
use crate::worker::TargetState;
use ottla_view::connect::ConnectState;
use ottla_world::Rng;

const CONNECTOR: (&str, &str) = ("connector-a", r#"{"properties":{"name":"a"}}"#);
const TASK_0: (&str, &str) = ("task-a-0", r#"{"properties":{"n":"0"}}"#);
const TASK_1: (&str, &str) = ("task-a-1", r#"{"properties":{"n":"1"}}"#);
const COMMIT: (&str, &str) = ("commit-a", r#"{"tasks":2}"#);
const STOPPED: (&str, &str) = ("target-state-a", r#"{"state":"PAUSED","state.v2":"STOPPED"}"#);
const RECORDS: [(&str, &str); 8] = [
    CONNECTOR,
    TASK_0,
    TASK_1,
    COMMIT,
    STOPPED,
    ("restart-connector-a", r#"{"include-tasks":true,"only-failed":false}"#),
    ("session-key", r#"{"key":"AQI=","algorithm":"HmacSHA256","creation-timestamp":5}"#),
    ("logger-cluster-root", r#"{"level":"ERROR"}"#),
];

fn parse(key: &str, value: &[u8]) -> Option<ConfigRecord> {
    ConfigRecord::parse(key, &parse_value(Some(value)).ok()?).ok()
}

fn replay(records: &[(&str, &str)]) -> ClusterConfigState {
    let mut state = ClusterConfigState::new();
    records.iter().for_each(|(key, value)| _ = state.apply(parse(key, value.as_bytes()).unwrap()));
    state
}

#[test]
fn config_records_round_trip() {
    for (key, value) in RECORDS {
        let encoded = parse(key, value.as_bytes()).unwrap().encode();
        assert_eq!((encoded.0.as_str(), encoded.1.unwrap().to_string().as_str()), (key, value));
    }
}

#[test]
fn tasks_take_effect_with_a_complete_commit() {
    assert_eq!(replay(&[CONNECTOR, TASK_0, TASK_1]).tasks("a").len(), 0);
    assert_eq!(replay(&[CONNECTOR, TASK_0, TASK_1, COMMIT]).tasks("a").len(), 2);
    assert_eq!(replay(&[CONNECTOR, TASK_1, COMMIT]).tasks("a").len(), 0);
    assert_eq!(replay(&[CONNECTOR, ("commit-a", r#"{"tasks":4000000000}"#)]).tasks("a").len(), 0);
}

#[test]
fn compacted_topic_keeps_the_target_state_and_regenerates_the_tasks() {
    let state = replay(&[STOPPED, TASK_0, TASK_1, COMMIT, CONNECTOR]);
    assert_eq!((state.target_state("a"), state.jobs().len()), (TargetState::Stopped, 1));
    assert!(state.task_configs_changed("a", &[ConfigMap::default()]));
    assert!(replay(&[TASK_0, TASK_1, COMMIT, ("connector-a", "null")]).jobs().is_empty());
}

#[test]
fn a_changed_connector_restarts_tasks_whose_configuration_is_the_same() {
    let mut state = replay(&[CONNECTOR, TASK_0, TASK_1, COMMIT]);
    let tasks = state.task_configs("a").to_vec();
    assert!(!state.task_configs_changed("a", &tasks));
    state.apply(parse("connector-a", br#"{"properties":{"name":"a","transforms":"x"}}"#).unwrap());
    assert!(state.task_configs_changed("a", &tasks));
}

#[test]
fn corrupt_records_are_skipped() {
    let (mut rng, mut state, mut skipped) = (Rng::new(1), ClusterConfigState::new(), 0);
    for _ in 0..3000 {
        let key = RECORDS[rng.below(8) as usize].0;
        let mut value = RECORDS[rng.below(8) as usize].1.as_bytes().to_vec();
        let index = rng.below(value.len() as u64) as usize;
        value[index] = rng.next_u64() as u8;
        match parse(key, &value) {
            Some(record) => _ = state.apply(record),
            None => skipped += 1,
        }
    }
    assert!(skipped > 2000 && state.names().all(|name| name == "a"));
    assert!(parse("connector-a", "[".repeat(100_000).as_bytes()).is_none());
}

#[test]
fn status_keys_allow_hyphens_in_names() {
    for key in ["status-connector-a-1", "status-task-a-1-0", "status-topic-t-1:connector-a-1"] {
        assert_eq!(StatusKey::parse(key).unwrap().encode(), key);
    }
    assert!(
        ["status-connector-", "status-task-a", "status-topic-t", "a"].iter().all(|key| StatusKey::parse(key).is_none())
    );
}

#[test]
fn corrupt_statuses_are_skipped_or_round_trip() {
    let (mut rng, mut skipped) = (Rng::new(1), 0);
    let mut corrupt = |text: &str| {
        let mut bytes = text.as_bytes().to_vec();
        bytes[rng.below(text.len() as u64) as usize] = rng.next_u64() as u8;
        bytes
    };
    for _ in 0..2000 {
        let key = StatusKey::parse(&String::from_utf8_lossy(&corrupt("status-task-a-10")));
        assert!(key.is_none_or(|key| StatusKey::parse(&key.encode()) == Some(key)));
        let value = corrupt(r#"{"state":"FAILED","trace":"a\n","worker_id":"w:1","generation":12,"version":null}"#);
        match parse_value(Some(&value)).ok().as_ref().and_then(Status::from_json) {
            Some(status) => assert_eq!(Status::from_json(&status.to_json()), Some(status)),
            None => skipped += 1,
        }
    }
    assert!((1000..2000).contains(&skipped));
}

#[test]
fn a_former_worker_does_not_overwrite_a_newer_status() {
    let (mut store, job) = (StatusStore::default(), Job::Connector("a".into()));
    let status =
        |state, worker: &str, generation| Status { state, worker_id: worker.into(), generation, ..Status::default() };
    store.put(job.clone(), &status(ConnectState::Running, "new", 5));
    store.put(job.clone(), &status(ConnectState::Unassigned, "old", 4));
    assert_eq!(store.get(&job).unwrap().worker_id, "new");
}
