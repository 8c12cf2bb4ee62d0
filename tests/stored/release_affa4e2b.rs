//! The samples in `tests/stored/affa4e2b`: a sandbox that was built from menus, an own lesson, and an address of Your system.

use super::{SERVER, database, has_notice, output, records, release_b91c27ce::status, reopen_from, sample};
use ottla_lab::Lab;
use ottla_lesson::Lesson;
use ottla_lesson_check::OwnLesson;
use ottla_system::System;
use ottla_view::{CountKind, messages::Update};
use ottla_worker::engine::Engine;
use serde_json::Value;

const PAGE: &str = "affa4e2b/page.json";

/// Reopens a lab. If it may replay, it must do so without a recovery.
fn reopen(lesson: Option<Lesson>, replays: bool) -> (Engine, Vec<Update>) {
    let (engine, updates) = reopen_from(&database(PAGE), lesson, replays);
    assert_eq!(has_notice(&updates), !replays);
    assert!(!engine.is_outdated());
    (engine, updates)
}

fn assert_orders(lab: &Lab) {
    assert_eq!(records(lab, "pay.v1").matches("order=").count(), 15);
    let describe = format!("kafka-consumer-groups.sh {SERVER} --describe --group 'Zoë billing'");
    assert_eq!(output(lab, &format!("{describe} | awk '/pay.v1/ {{ print $5 }}'")), "12\n");
}

fn assert_replayed(lab: &Lab) {
    let counts = lab.counts()[0].counts;
    assert_eq!([CountKind::Sent, CountKind::Processed, CountKind::Waiting].map(|kind| counts[kind]), [15, 12, 3]);
    assert!(!lab.node_is_alive(3) && lab.view().clients.iter().any(|client| client.is_suspended));
}

#[test]
fn the_sandbox_and_its_link_have_their_records_offset_and_faults() {
    assert_orders(reopen(None, false).0.lab());
    let link = sample("affa4e2b/sandbox-link.txt");
    let (mut linked, target) = Engine::open_link(link.trim().strip_prefix("#/run/").unwrap()).unwrap();
    linked.first_messages();
    assert!(!has_notice(&linked.show_link(target, None)));
    for engine in [reopen(None, true).0, linked] {
        assert_orders(engine.lab());
        assert_replayed(engine.lab());
    }
}

#[test]
fn the_lesson_has_its_step_and_records() {
    for replays in [true, false] {
        let lesson = Lesson::parse(&sample("affa4e2b/lessons/first-records.md")).unwrap();
        let (engine, updates) = reopen(Some(lesson), replays);
        assert_eq!(status(&updates).step, 2);
        assert_eq!(records(engine.lab(), "greetings"), "hello\nhow are you\ngoodbye\n");
    }
}

#[test]
fn the_draft_still_has_the_id_of_the_own_lessons_lab() {
    let page: Value = serde_json::from_str(&sample(PAGE)).unwrap();
    let stored = page["local_storage"].as_object().unwrap().iter().filter(|(key, _)| key.starts_with("ottla-draft/"));
    let mut drafts = stored.map(|(_, draft)| serde_json::from_str::<Value>(draft.as_str().unwrap()).unwrap());
    let own = drafts.find_map(|draft| OwnLesson::parse(draft["text"].as_str().unwrap()).ok()).unwrap();
    for replays in [true, false] {
        let (engine, updates) = reopen(Some(Lesson { id: own.id.clone(), ..own.lesson.clone() }), replays);
        assert_eq!(status(&updates).step, 2);
        assert_eq!(records(engine.lab(), "tickets"), "printer on fire\n");
    }
}

#[test]
fn every_value_in_the_address_of_your_system_is_accepted() {
    let address = sample("affa4e2b/system-link.txt");
    let pairs = address.trim().strip_prefix("system.html#").unwrap().split('&').map(|it| it.split_once('=').unwrap());
    let values = pairs.filter(|(key, _)| !key.starts_with("was.")).map(|(key, value)| (key.into(), value.into()));
    let problems = System::new(values.collect()).problems();
    assert!(problems.is_empty(), "{problems:?}");
}
