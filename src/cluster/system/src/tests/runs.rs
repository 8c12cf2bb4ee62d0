//! Single rows, with their causes and remedies.

use super::{query, run, system};
use crate::{Column, Ending, Outcome, plan, remedies};
use ottla_lab::{Lab, Link};
use ottla_view::{CountKind, Diagnosis};

/// A small system, which runs quickly.
const SMALL: &str = "producer.rate=5&topic.partitions=2&consumer.instances=2&consumer.session.timeout.ms=10000";

fn main_cause(outcome: &Outcome) -> (Column, Diagnosis, String) {
    let reason = outcome.reasons.first().unwrap_or_else(|| panic!("{outcome:?}"));
    (reason.column, reason.diagnosis, query(&reason.remedy))
}

#[test]
fn each_loss_has_its_cause_and_a_remedy_that_ends_it() {
    for (settings, failure, diagnosis, remedy) in [
        ("producer.acks=1", "cut-off", Diagnosis::StaleLeader, "producer.acks=all&topic.min.insync.replicas=2"),
        ("consumer.client=spring", "throws", Diagnosis::AttemptsExhausted, "consumer.errors=retry"),
        (
            "consumer.client=librdkafka&consumer.work-ms=1",
            "kill-at-work",
            Diagnosis::StoredEarly,
            "consumer.enable.auto.offset.store=false",
        ),
        ("consumer.commit=before", "kill-committed", Diagnosis::CommittedEarly, "consumer.commit=after"),
        (
            "consumer.metadata.max.age.ms=40000",
            "partitions",
            Diagnosis::NewPartition,
            "consumer.auto.offset.reset=earliest",
        ),
    ] {
        let outcome = run(&format!("{SMALL}&{settings}"), failure);
        assert_eq!(main_cause(&outcome), (Column::Lost, diagnosis, remedy.to_owned()), "{settings}");
        let fixed = run(&format!("{SMALL}&{settings}&{remedy}"), failure);
        assert_eq!((outcome.lost > 0, fixed.ending, fixed.lost), (true, Ending::CaughtUp, 0), "{settings}");
    }
}

#[test]
fn a_redeployment_loses_nothing_with_any_client_or_commit() {
    for client in ["java", "spring", "librdkafka"] {
        for commit in ["auto", "before"] {
            let outcome = run(&format!("{SMALL}&consumer.client={client}&consumer.commit={commit}"), "redeploy");
            assert_eq!((outcome.ending, outcome.lost), (Ending::CaughtUp, 0), "{client} {commit}");
        }
    }
}

#[test]
fn processed_records_that_leave_the_topic_are_reported() {
    let outcome = run("producer.rate=20&topic.partitions=1&consumer.instances=1&consumer.work-ms=1", "power-cut");
    assert!(outcome.gone > 0, "{outcome:?}");
    assert_eq!(outcome.reasons.iter().find(|it| it.column == Column::Gone).unwrap().diagnosis, Diagnosis::Unflushed);
}

#[test]
fn a_flood_of_refusals_keeps_its_cause() {
    let outcome =
        run("producer.retries=3&topic.min.insync.replicas=2&producer.rate=15&consumer.instances=2", "two-down");
    // The first few went to a broker that had just died.
    let main = outcome.reasons.iter().find(|it| it.column == Column::Refused).unwrap();
    assert!(main.diagnosis == Diagnosis::MinIsr && main.records * 100 > outcome.refused * 99, "{:?}", outcome.reasons);
}

#[test]
fn the_first_row_finds_idle_and_slow_consumers() {
    let idle = run("producer.rate=2&topic.partitions=1", "none");
    assert_eq!((idle.idle, main_cause(&idle).1, &idle.ending), (2, Diagnosis::SpareMember, &Ending::CaughtUp));
    let slow = run("producer.rate=3&topic.partitions=2&consumer.instances=1&consumer.work-ms=400", "none");
    assert_eq!(
        (&slow.ending, main_cause(&slow)),
        (&Ending::TooSlow, (Column::Delay, Diagnosis::TooSlow, "consumer.instances=2".into()))
    );
}

#[test]
fn a_group_that_times_out_on_every_poll_never_catches_up() {
    let settings = "producer.rate=3&topic.partitions=1&consumer.instances=1&consumer.work-ms=250&consumer.commit=after";
    let outcome = run(&format!("{settings}&consumer.max.poll.interval.ms=6000"), "freeze");
    assert_eq!((&outcome.ending, outcome.lost), (&Ending::Stuck, 0), "{:?}", outcome.reasons);
    assert_eq!(main_cause(&outcome), (Column::Twice, Diagnosis::PollTimeout, "consumer.max.poll.records=12".into()));
}

#[test]
fn a_consumer_that_cannot_rejoin_yet_is_restarted_until_it_can() {
    // With this protocol, a static member is refused until its predecessor's session has expired.
    let outcome = run(
        "producer.rate=1&consumer.instances=1&consumer.group.protocol=consumer&consumer.group.instance.id=a",
        "kill",
    );
    assert!(
        outcome.ending == Ending::CaughtUp && (40..70).contains(&outcome.delay),
        "{:?} {}",
        outcome.ending,
        outcome.delay
    );
}

#[test]
fn a_row_that_cannot_run_says_why() {
    for (settings, failure, is_impossible, words) in [
        ("producer.acks=0", "lost-ack", true, "no acknowledgement"),
        ("topic.replicas=1&cluster.brokers=1", "two-down", true, "one broker"),
        ("producer.acks=1&producer.enable.idempotence=true", "none", false, "Must set acks to all"),
        (
            "consumer.client=librdkafka&consumer.max.poll.interval.ms=10000",
            "none",
            false,
            "must be >= `session.timeout.ms`",
        ),
        ("consumer.session.timeout.ms=4000", "none", false, "session.timeout.ms"),
        ("consumer.auto.offset.reset=none", "none", false, "NoOffsetForPartition"),
        ("topic.replicas=4", "none", false, "needs as many brokers"),
    ] {
        let ending = run(settings, failure).ending;
        let (Ending::Impossible(reason) | Ending::Failed(reason)) = &ending else { panic!("{settings}: {ending:?}") };
        assert!(
            reason.contains(words) && matches!(ending, Ending::Impossible(_)) == is_impossible,
            "{settings}: {ending:?}"
        );
    }
}

#[test]
fn every_version_and_size_of_cluster_runs() {
    for cluster in
        ["cluster.version=2.8", "cluster.version=3.9&cluster.racks=a,b,c", "cluster.brokers=1&topic.replicas=1"]
    {
        let outcome = run(&format!("{SMALL}&{cluster}"), "cut-off");
        assert!(outcome.ending == Ending::CaughtUp && outcome.sent > 200, "{cluster}: {:?}", outcome.ending);
    }
}

#[test]
fn a_runs_link_replays_to_its_counts() {
    let outcome = run(&format!("{SMALL}&producer.acks=1"), "lost-ack");
    let link = Link::parse(outcome.link.as_ref().unwrap()).unwrap();
    let lab = Lab::replay(&link.journal).unwrap();
    let counts = lab.counts()[0].counts;
    assert_eq!(
        (lab.has_diverged(), counts[CountKind::Sent], counts[CountKind::Twice]),
        (false, outcome.sent.into(), 1)
    );
    let first = link.journal.entries.iter().find(|entry| entry.at.as_micros() >= link.at_us).unwrap();
    assert!(format!("{:?}", first.input).contains("lose-response"));
}

#[test]
fn a_fast_producer_is_scaled_down_with_its_consumers() {
    let system = system("producer.rate=2000&consumer.work-ms=1");
    assert!(plan(&system).notes[0].contains("stands for 20 of yours"));
    let command = system.consumer_command(1);
    assert!(
        system.simulated_rate() == 100 && command.contains("--work-ms 20 ") && command.contains("max.poll.records=25 "),
        "{command}"
    );
}

#[test]
fn an_address_cannot_carry_a_secret_or_a_command() {
    for pair in [
        "producer.sasl.password=x",
        "topic.name=a;reboot",
        "consumer.client.rack=$(id)",
        "producer.rate=0",
        "acks=1",
        "cluster.listeners=x",
    ] {
        assert_eq!(plan(&system(pair)).problems.len(), 1, "{pair}");
    }
    assert_eq!(
        query(&plan(&system("producer.acks=all&consumer.client=spring&consumer.commit=after")).values),
        "consumer.client=spring"
    );
}

#[test]
fn a_remedy_has_the_settings_of_its_client() {
    for (settings, column, diagnosis, remedy) in [
        (
            "producer.client=librdkafka&producer.max.in.flight=9&producer.message.send.max.retries=0",
            Column::Twice,
            Diagnosis::ProducerRetry,
            "producer.enable.idempotence=true&producer.max.in.flight=&producer.message.send.max.retries=",
        ),
        ("producer.acks=1", Column::Twice, Diagnosis::ProducerRetry, "producer.acks=all"),
        ("consumer.client=librdkafka", Column::Twice, Diagnosis::PollTimeout, "consumer.max.poll.interval.ms=3000000"),
        ("topic.min.insync.replicas=3&producer.acks=1", Column::Lost, Diagnosis::AcksOne, "producer.acks=all"),
        ("", Column::Refused, Diagnosis::Leaderless, "producer.delivery.timeout.ms=600000"),
        ("", Column::Twice, Diagnosis::NotCommitted, "consumer.repeats=ignored"),
    ] {
        assert_eq!(query(&remedies::find(&system(settings), column, diagnosis)), remedy, "{settings}");
    }
}

#[test]
fn a_slow_recovery_is_not_called_too_slow() {
    for timing in 0..2 {
        let failure = crate::FAILURES.iter().find(|failure| failure.id == "redeploy").unwrap();
        let outcome =
            crate::Runner::default().run(&system("consumer.client=spring&consumer.work-ms=130"), failure, timing);
        assert_eq!(outcome.ending, Ending::CaughtUp, "{timing}: {:?}", outcome.reasons);
    }
}
