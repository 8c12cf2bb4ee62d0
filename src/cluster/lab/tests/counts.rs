//! The counts of random runs, checked against what their clients printed.

mod common;

use common::{ALL_SERVERS, SERVER, Shell, Wait, ready_lab, spawn};
use ottla_lab::{Lab, LabConfig, Spawned};
use ottla_view::{CountKind, Diagnosis, Reader, Symptom};
use ottla_world::Rng;
use std::collections::{BTreeMap, BTreeSet};

const SHELL: Shell = Shell::new(Wait::PollMs(100), 200_000);
const ORDERS: u64 = 300;
const KILL_CONSUMERS: &str = "pkill -9 -f '^(java )?[^ ]*(order-processor|Processor|[Cc]onsumer|kcat)'";

fn pick<'a>(rng: &mut Rng, choices: &[&'a str]) -> &'a str {
    choices[rng.below(choices.len() as u64) as usize]
}

/// How often each order is in the lines of `text` that `is_wanted` accepts.
fn orders_in(text: &str, is_wanted: impl Fn(&str) -> bool) -> BTreeMap<u64, u64> {
    let mut times = BTreeMap::new();
    for line in text.lines().filter(|line| is_wanted(line)) {
        let order = line.split_once("order=").and_then(|(_, rest)| rest.split(' ').next()?.parse().ok());
        order.into_iter().for_each(|order| *times.entry(order).or_default() += 1);
    }
    times
}

/// Runs one producer and two groups under faults, until everything has settled. Returns the producer and the plain consumers.
fn random_run(lab: &mut Lab, rng: &mut Rng) -> (Spawned, Vec<Spawned>) {
    let config = pick(rng, &["min.insync.replicas=1", "min.insync.replicas=2", "unclean.leader.election.enable=true"]);
    SHELL.ok(
        lab,
        &format!(
            "kafka-topics.sh {SERVER} --create --topic orders --partitions 2 --replication-factor 3 --config {config}"
        ),
    );
    let producer = pick(rng, &["acks=0", "acks=1", "acks=1", "acks=all", "enable.idempotence=false"]);
    let timeouts = "--property request.timeout.ms=3000 --property delivery.timeout.ms=8000";
    let producer = spawn(
        lab,
        &format!(
            "order-producer {ALL_SERVERS} --count {ORDERS} --rate 10 --keys random:30 --property {producer} {timeouts}"
        ),
    );
    let (commit, reset) = (pick(rng, &["auto", "after", "before", "each"]), pick(rng, &["earliest", "latest"]));
    let processor =
        format!("order-processor {ALL_SERVERS} --commit {commit} --work-ms 90 --property auto.offset.reset={reset}");
    let plain = match rng.below(2) {
        0 => format!(
            "kafka-console-consumer.sh {ALL_SERVERS} --topic orders --group plain --command-property session.timeout.ms=6000"
        ),
        _ => "kcat -b localhost:9092,localhost:9093,localhost:9094 -G plain orders -u -X session.timeout.ms=6000"
            .to_owned(),
    };
    let mut readers = Vec::new();
    for _ in 0..4 {
        if lab.view().clients.iter().all(|client| client.group.is_none()) {
            spawn(lab, &processor);
            readers.push(spawn(lab, &plain));
        }
        lab.run_for_ms(2_000 + rng.below(3_000));
        let faults = [
            "fault lag 700ms; sleep 2; fault kill leader orders 0; sleep 11",
            "for n in 1 2 3 11 12 13; do fault link leader orders 1 $n cut; done; sleep 14",
            "fault request Produce lose-response; sleep 1",
            "fault stop 2; fault stop 3; sleep 10",
            "fault power-cut leader orders 1; sleep 4",
            "pkill -STOP -f ^order-processor; sleep 8; pkill -CONT -f ^order-processor",
            KILL_CONSUMERS,
            KILL_CONSUMERS,
        ];
        SHELL.run(lab, &format!("{}; fault heal", pick(rng, &faults)));
    }
    spawn(lab, &processor);
    readers.push(spawn(lab, &plain));
    lab.run_for_ms(120_000);
    (producer, readers)
}

fn check(seed: u64) -> [u64; 3] {
    let mut lab = ready_lab(LabConfig { seed, ..LabConfig::default() });
    let (producer, readers) = random_run(&mut lab, &mut Rng::new(seed));
    let (stdout, stderr) = lab.take_output(&producer);
    let (delivered, refused) = (orders_in(&stdout, |_| true), orders_in(&stderr, |_| true));
    let mut booked = BTreeMap::new();
    for line in SHELL.ok(&mut lab, "ledger").lines().filter(|line| line.contains("orders-")) {
        *booked.entry(line.split_whitespace().nth(1).unwrap().parse().unwrap()).or_default() += 1;
    }
    let printed = orders_in(&readers.iter().map(|reader| lab.take_output(reader).0).collect::<String>(), |_| true);
    let mut totals = [0; 3];
    for (group, times) in [("billing", booked), ("plain", printed)] {
        let reader = Some(Reader::Group(group.into()));
        let row = lab.count("orders", reader.as_ref()).unwrap();
        let twice = BTreeSet::from_iter(times.iter().filter(|(_, times)| **times > 1).map(|(order, _)| *order));
        let lost = BTreeSet::from_iter(delivered.keys().copied().filter(|order| !times.contains_key(order)));
        let expected = [ORDERS, refused.len() as u64, 0, times.len() as u64, 0, lost.len() as u64, twice.len() as u64];
        assert_eq!(CountKind::ALL.map(|kind| row.counts[kind]), expected, "seed {seed}, {group}\n{}", lab.report());
        assert_eq!(row.sees_processing, group == "billing");
        let refused = BTreeSet::from_iter(refused.keys().copied());
        for (total, (kind, orders)) in
            totals.iter_mut().zip([(CountKind::Refused, refused), (CountKind::Lost, lost), (CountKind::Twice, twice)])
        {
            let why = lab.why(&Symptom::Count("orders".into(), reader.clone(), kind)).unwrap();
            assert_eq!(
                why.findings.iter().map(|it| it.records).sum::<u64>(),
                orders.len() as u64,
                "seed {seed}: {why:?}"
            );
            assert!(
                kind == CountKind::Refused || why.findings.iter().all(|it| it.diagnosis != Diagnosis::Unknown),
                "seed {seed}: {:?}",
                why.findings
            );
            let listed = orders_in(
                &why.records.iter().map(|it| format!("{}\n", it.value.as_ref().unwrap())).collect::<String>(),
                |_| true,
            );
            assert!(
                listed.keys().all(|order| orders.contains(order)) && listed.is_empty() == orders.is_empty(),
                "seed {seed}: {kind:?}"
            );
            *total += orders.len() as u64;
        }
    }
    totals
}

/// `SEEDS=200` runs more.
#[test]
fn counts_agree_with_what_the_clients_printed() {
    let seeds = std::env::var("SEEDS").map_or(10, |seeds| seeds.parse().unwrap());
    let results = Vec::from_iter((1..=seeds).map(|seed| std::panic::catch_unwind(|| check(seed))));
    assert!(results.iter().all(Result::is_ok));
    assert!((0..3).all(|kind| results.iter().flatten().any(|totals| totals[kind] > 0)), "the runs must do some harm");
}

#[test]
fn slow_replication_is_neither_one_long_wait_nor_a_stopped_group() {
    let mut lab = ready_lab(LabConfig::default());
    SHELL.ok(&mut lab, &format!("kafka-topics.sh {SERVER} --create --topic orders --replica-assignment 1:2:3"));
    spawn(&mut lab, &format!("order-processor {ALL_SERVERS} --work-ms 1"));
    spawn(&mut lab, &format!("order-producer {ALL_SERVERS} --count 2000 --rate 20 --quiet --property acks=1"));
    SHELL.ok(&mut lab, "sleep 5; fault lag 1s; sleep 10");
    for _ in 0..8 {
        lab.run_for_ms(1_000);
        let rate = lab.counts()[0].read_per_s;
        assert!((5..=40).contains(&rate), "{rate}");
    }
    assert!(lab.longest_wait_ms() < 1_000, "{}", lab.longest_wait_ms());
    SHELL.ok(&mut lab, "fault pause 1; sleep 3");
    assert!((2_900..3_500).contains(&lab.longest_wait_ms()), "{}", lab.longest_wait_ms());
    SHELL.ok(&mut lab, "fault resume 1; sleep 5");
    assert!((2_900..3_700).contains(&lab.longest_wait_ms()), "{}", lab.longest_wait_ms());
}

const CREATE: &str =
    "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3";

/// The counts of the group `billing`: sent, refused, aborted, processed, waiting, lost and twice.
fn billing(lab: &Lab) -> [u64; 7] {
    let row = lab.count("orders", Some(&Reader::Group("billing".into()))).unwrap();
    CountKind::ALL.map(|kind| row.counts[kind])
}

fn causes_of_loss(lab: &Lab) -> Vec<(Diagnosis, u64)> {
    let symptom = Symptom::Count("orders".into(), Some(Reader::Group("billing".into())), CountKind::Lost);
    lab.why(&symptom).unwrap().findings.iter().map(|finding| (finding.diagnosis, finding.records)).collect()
}

#[test]
fn a_retry_is_a_duplicate_although_the_broker_rewrites_its_batch() {
    for setting in ["compression.type=lz4", "message.timestamp.type=LogAppendTime"] {
        let mut lab = ready_lab(LabConfig::default());
        SHELL.ok(&mut lab, &format!("{CREATE} --config {setting}; fault request Produce lose-response --count 3"));
        spawn(&mut lab, "order-processor --quiet");
        SHELL.ok(&mut lab, "order-producer --count 10 --quiet --property acks=1; sleep 5");
        assert_eq!(billing(&lab), [10, 0, 0, 10, 0, 0, 1], "{setting}");
        assert_eq!(lab.view().ledger.duplicated, 3);
    }
}

#[test]
fn equal_batches_are_not_taken_for_retries() {
    let mut lab = ready_lab(LabConfig::default());
    let producer = "order-producer --count 50 --rate 0 --keys none --value 'order=1 amount=1' --quiet";
    SHELL.ok(&mut lab, &format!("{CREATE}; {producer} --property acks=1 --property batch.size=0"));
    SHELL.ok(&mut lab, "order-processor --quiet --count 50");
    assert_eq!((billing(&lab), lab.view().ledger.duplicated), ([50, 0, 0, 50, 0, 0, 0], 0));
}

#[test]
fn the_unprocessed_records_of_a_deleted_topic_are_lost_unless_the_consumer_has_them() {
    let mut lab = ready_lab(LabConfig::default());
    SHELL.ok(&mut lab, CREATE);
    spawn(&mut lab, "order-producer --count 300 --rate 5 --quiet");
    spawn(&mut lab, "order-processor --quiet --work-ms 400 --property max.poll.records=5");
    SHELL.ok(&mut lab, &format!("sleep 20; kafka-topics.sh {SERVER} --delete --topic orders; sleep 1"));
    let [.., early_losses, _] = billing(&lab);
    SHELL.ok(&mut lab, "sleep 150");
    let booked = lab.order_ledger().unwrap().entries().len() as u64;
    assert_eq!(billing(&lab), [300, 0, 0, booked, 0, 300 - booked, 0]);
    assert!((1..=300 - booked).contains(&early_losses), "{early_losses} of {}", 300 - booked);
    assert!(causes_of_loss(&lab).contains(&(Diagnosis::TopicDeleted, early_losses)), "{:?}", causes_of_loss(&lab));
}

#[test]
fn a_position_from_a_deleted_topic_skips_records_of_the_next() {
    let mut lab = ready_lab(LabConfig::default());
    SHELL.ok(&mut lab, &format!("{CREATE}; order-producer --count 5 --rate 0"));
    spawn(&mut lab, "order-processor --property session.timeout.ms=45000");
    SHELL.ok(&mut lab, "sleep 6; pkill -STOP -f ^order-processor; sleep 1");
    SHELL.ok(&mut lab, &format!("kafka-topics.sh {SERVER} --delete --topic orders; {CREATE}"));
    SHELL.ok(&mut lab, "order-producer --count 8 --first 6 --rate 0; pkill -CONT -f ^order-processor; sleep 10");
    assert_eq!(billing(&lab), [13, 0, 0, 8, 0, 5, 0]);
    assert_eq!(causes_of_loss(&lab), [(Diagnosis::TopicRecreated, 5)]);
}

#[test]
fn compaction_explains_any_number_of_gaps() {
    let settings = [("log.cleaner.backoff.ms".to_owned(), "2000".to_owned())].into();
    let mut lab = ready_lab(LabConfig { settings, ..LabConfig::default() });
    let compact = "--config cleanup.policy=compact --config segment.ms=3000 --config min.cleanable.dirty.ratio=0.01";
    SHELL.ok(&mut lab, &format!("{CREATE} {compact}; order-producer --count 600 --rate 0 --keys random:300 --quiet"));
    SHELL.ok(&mut lab, "sleep 10; order-producer --count 2 --quiet; sleep 15");
    SHELL.ok(&mut lab, "kcat -b localhost:9092 -G billing -X auto.offset.reset=earliest -e orders");
    let [.., lost, _] = billing(&lab);
    assert!(lost > 300, "{lost}");
    assert_eq!(causes_of_loss(&lab), [(Diagnosis::Compacted, lost)]);
}

#[test]
fn a_topic_is_counted_whatever_its_name_and_a_processor_only_for_what_it_produces() {
    let mut lab = ready_lab(LabConfig::default());
    SHELL.ok(&mut lab, "order-producer --topic __a_b__ --count 10 --rate 0 --malformed 5 --quiet");
    spawn(&mut lab, "order-processor --topic __a_b__ --on-error dead-letter --dead-letters dead");
    lab.run_for_ms(10_000);
    let sent = Vec::from_iter(lab.counts().into_iter().map(|row| (row.topic, row.counts[CountKind::Sent])));
    assert_eq!(sent, [("__a_b__".to_owned(), 10), ("dead".to_owned(), 2)]);
    let card = lab.view().clients.into_iter().find(|card| card.group.is_some()).unwrap();
    assert_eq!((card.produced, card.records), (2, 12));
}
