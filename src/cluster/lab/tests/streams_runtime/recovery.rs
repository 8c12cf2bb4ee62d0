//! Failed sends, rebalance timeouts, deleted topics and copied state.

use super::{Fixture, common::SERVER};

#[test]
fn a_metadata_timeout_is_retried_without_processing_twice() {
    let mut lab = Fixture::new("payments balances", 1);
    lab.produce("payments", "a:1 a:2");
    lab.start("one", "Balances max.block.ms=0");
    assert_eq!(lab.consume("balances"), "a:1 a:3");
    let log = lab.run("cat one.log");
    assert!(log.contains("will retry") && !log.contains("corrupted"), "{log}");
}

#[test]
fn a_failed_send_corrupts_only_its_task() {
    let mut lab = Fixture::new("payments balances", 2);
    let timeouts = "producer.request.timeout.ms=1000 delivery.timeout.ms=2000 linger.ms=500";
    let pid = lab.start("one", &format!("Balances commit.interval.ms=600000 {timeouts}"));
    let produce = "kcat -b localhost:9092 -P -K: -t payments -p";
    lab.run(&format!("echo a:1 | {produce} 0; sleep 2; echo b:1 | {produce} 1; sleep 0.1"));
    lab.run(&format!("kill -STOP {0}; sleep 3; kill -CONT {0}; sleep 5", pid.0));
    let log = lab.run("cat one.log");
    assert_eq!(log.matches("Tasks [0_1] are corrupted").count(), 1, "{log}");
    let output = lab.consume("balances");
    assert!(output.matches("a:").count() == 1 && output.contains("b:"), "{output}");
}

#[test]
fn a_recreated_repartition_topic_is_not_purged_at_its_old_offsets() {
    let mut lab = Fixture::new("lines word-counts", 1);
    lab.produce("lines", "a:tea a:cake");
    lab.start("one", "WordCount group.protocol=streams repartition.purge.interval.ms=50000");
    lab.run("sleep 5");
    assert_eq!(lab.consume("word-counts"), "tea:1 cake:1");
    assert_eq!(lab.run(&format!("kafka-topics.sh {SERVER} --delete --topic '.*-repartition'")), "");
    let log = lab.run("sleep 50; cat one.log");
    assert!(!log.contains("OFFSET_OUT_OF_RANGE") && !log.contains("State: ERROR"), "{log}");
}

#[test]
fn a_copy_of_a_locked_state_directory_is_not_locked() {
    let mut lab = Fixture::new("payments balances", 1);
    lab.start("one", "Balances");
    assert_eq!(lab.run("cp -r one two"), "");
    for (directory, expected) in [("./one", "already locked"), ("two", "State: RUNNING")] {
        let output = lab.run(&format!("timeout 10 kafka-run-class.sh samples.Balances state.dir={directory}"));
        assert!(output.contains(expected), "{output}");
    }
}

#[test]
fn a_member_whose_rebalances_time_out_backs_off() {
    let mut lab = Fixture::new("lines word-counts", 1);
    lab.spawn("one", "WordCount max.poll.interval.ms=1");
    lab.0.run_for_ms(4000);
    let limit = lab.0.now().plus_millis(1000);
    let events = (0..).take_while(|_| lab.0.step(limit)).count();
    assert!(events < 500, "{events} events");
}
