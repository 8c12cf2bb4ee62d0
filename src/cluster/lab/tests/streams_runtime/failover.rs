//! Restarts, restoration, standby tasks and zombies.

use super::{EXACTLY_ONCE, Fixture};
use ottla_view::streams::TaskState;

#[test]
fn local_state_survives_unless_an_exactly_once_instance_is_killed() {
    let fresh = Fixture::new("payments balances", 1);
    for (guarantee, restored_after_kill) in [("", 1), (EXACTLY_ONCE, 3)] {
        let (mut lab, sample) = (fresh.clone(), format!("Balances {guarantee}"));
        for (restored, payments, signal) in
            [(0, "a:1 a:2", "TERM"), (0, "a:4", "KILL"), (restored_after_kill, "a:8", "TERM")]
        {
            let pid = lab.start("one", &sample);
            assert_eq!(lab.task(pid).stores[0].restore.unwrap().restored, restored, "{sample} {payments}");
            lab.produce("payments", payments);
            lab.0.run_for_ms(2000);
            lab.stop(signal, pid);
        }
        assert_eq!(lab.consume("balances"), "a:1 a:3 a:7 a:15");
    }
}

#[test]
fn a_store_with_a_damaged_snapshot_is_rebuilt_from_its_changelog_one_poll_at_a_time() {
    let mut lab = Fixture::new("payments balances", 1);
    lab.produce("payments", "{a..e}:1");
    let pid = lab.start("one", "Balances");
    lab.until(|lab| lab.task(pid).processed == 5);
    lab.stop("TERM", pid);
    lab.run("printf '0:5\\ngarbage' > one/balances/0_0/rocksdb/totals/snapshot");
    let pid = lab.spawn("one", "Balances restore.consumer.max.poll.records=2");
    let mut sizes = Vec::new();
    lab.until(|lab| {
        sizes.extend(lab.task(pid).stores.iter().map(|store| store.entry_count));
        lab.task(pid).state == TaskState::Running
    });
    sizes.dedup();
    assert_eq!(sizes, [0, 2, 4, 5]);
}

#[test]
fn a_standby_takes_over_without_restoring() {
    let fresh = Fixture::new("payments balances", 1);
    for (standbys, restored) in [(0, 2), (1, 0)] {
        let (mut lab, sample) = (fresh.clone(), format!("Balances num.standby.replicas={standbys}"));
        let mut pids = [lab.start("one", &sample), lab.start("two", &sample)];
        lab.produce("payments", "a:1 a:2");
        lab.0.run_for_ms(8000);
        pids.sort_by_key(|pid| lab.task(*pid).state == TaskState::Running);
        let [survivor, active] = pids;
        assert_eq!(lab.instance(survivor).tasks.len(), standbys);
        lab.stop("KILL", active);
        lab.produce("payments", "a:4");
        lab.until(|lab| lab.task(survivor).processed == 1);
        assert_eq!(lab.task(survivor).stores[0].restore.unwrap().restored, restored);
        assert_eq!(lab.consume("balances"), "a:1 a:3 a:7");
    }
}

#[test]
fn a_zombie_duplicates_its_output_unless_it_is_fenced() {
    let fresh = Fixture::new("payments balances", 1);
    let streams_protocol = format!("{EXACTLY_ONCE} group.protocol=streams");
    for (settings, expected) in [("", "a:1 a:1 a:3"), (EXACTLY_ONCE, "a:1 a:3"), (&streams_protocol, "a:1 a:3")] {
        let (mut lab, sample) = (fresh.clone(), format!("Balances {settings}"));
        let zombie = lab.start("one", &sample);
        lab.run(&format!("sleep 1; kill -STOP {}", zombie.0));
        // The fetch that is in flight delivers this record when the zombie resumes.
        lab.produce("payments", "a:1");
        let successor = lab.start("two", &sample);
        lab.until(|lab| lab.task(successor).processed == 1);
        lab.run(&format!("sleep 2; kill -CONT {}; sleep 15", zombie.0));
        lab.stop("TERM", successor);
        lab.produce("payments", "a:2");
        lab.0.run_for_ms(20_000);
        assert_eq!(lab.consume("balances"), expected, "{sample}: {}", lab.run("cat one.log"));
    }
}

#[test]
fn a_thread_recovers_from_a_transaction_timeout() {
    let mut lab = Fixture::new("payments balances", 1);
    let pid = lab.start("one", &format!("Balances {EXACTLY_ONCE} commit.interval.ms=9000 session.timeout.ms=60000"));
    lab.produce("payments", "a:1");
    lab.run(&format!("sleep 1; kill -STOP {0}; sleep 25; kill -CONT {0}; sleep 20", pid.0));
    let log = lab.run("cat one.log");
    assert!(log.contains("TaskMigratedException"), "{log}");
    assert_eq!(lab.consume("balances"), "a:1");
}

#[test]
fn revoked_tasks_are_committed_before_they_move() {
    let mut lab = Fixture::new("payments balances", 4);
    let sample = "Balances commit.interval.ms=600000 num.stream.threads=2";
    let first = lab.start("one", sample);
    lab.produce("payments", "{a..z}:1");
    let second = lab.start("two", sample);
    lab.until(|lab| [first, second].iter().all(|pid| lab.instance(*pid).tasks.len() == 2));
    lab.produce("payments", "{a..z}:1");
    let output = lab.consume("balances");
    assert_eq!([":1", ":2", ":"].map(|text| output.matches(text).count()), [26, 26, 52]);
}

#[test]
fn stream_time_is_recovered_from_the_committed_offsets() {
    let mut lab = Fixture::new("ride-requests surge-prices", 1);
    lab.produce("ride-requests", "downtown:14 downtown:12");
    let pid = lab.start("one", "SurgePricing");
    lab.until(|lab| lab.task(pid).processed == 2);
    lab.stop("TERM", pid);
    let pid = lab.start("two", "SurgePricing");
    assert_eq!(lab.task(pid).stream_time_ms.map(|time| time % 86_400_000), Some(14_000));
}

#[test]
fn unused_task_directories_are_deleted_after_the_cleanup_delay() {
    let mut lab = Fixture::new("payments balances", 1);
    lab.run("mkdir -p one/balances/0_7");
    lab.start("one", "Balances state.cleanup.delay.ms=8000");
    assert_eq!(lab.run("cd one/balances; echo 0_*; sleep 9; echo 0_*"), "0_0 0_7\n0_0\n");
}

#[test]
fn a_task_that_cannot_send_fails_after_the_task_timeout() {
    let mut lab = Fixture::new("payments balances", 1);
    lab.produce("payments", "a:1");
    // The cache delays the first send until the broker is gone.
    let cache = "statestore.cache.max.bytes=100000 commit.interval.ms=8000";
    let pid = lab.start("one", &format!("Balances {cache} max.block.ms=500 task.timeout.ms=1000"));
    lab.until(|lab| lab.task(pid).processed == 1);
    let output = lab.run("kill -9 $(jps | awk '/Kafka/ { print $1 }'); sleep 60; cat one.log");
    assert!(output.contains("Task 0_0 did not make progress") && output.contains("State: ERROR"), "{output}");
}
