//! The counts of random systems under random faults, checked against what their clients printed.
//!
//! `OTTLA_PROPERTY_RUNS=500` runs that many seeds, and `OTTLA_PROPERTY_SEED=7` starts with that one.

#[path = "../common/mod.rs"]
mod common;
mod draw;
mod run;

use ottla_view::{CountKind, Diagnosis, Reader, Symptom};
use run::{Program, Role, Run};
use std::collections::{BTreeMap, BTreeSet};

const QUICK_RUNS: u64 = 8;

/// The numbers of the orders in a text.
fn orders_in(text: &str) -> impl Iterator<Item = u64> {
    text.lines().filter_map(|line| line.split_once("order=")?.1.split(' ').next()?.parse().ok())
}

/// The items that occur at all, and those that occur more than once.
fn tally<T: Ord + Clone>(items: impl Iterator<Item = T>) -> (BTreeSet<T>, BTreeSet<T>) {
    let (mut seen, mut twice) = (BTreeSet::new(), BTreeSet::new());
    for item in items {
        if !seen.insert(item.clone()) {
            twice.insert(item);
        }
    }
    (seen, twice)
}

/// What must hold at any moment.
fn check_moment(run: &Run) {
    for row in run.lab.counts().iter().filter(|row| matches!(row.reader, Some(Reader::Group(_)))) {
        let [sent, refused, aborted, processed, waiting, lost, _] = CountKind::ALL.map(|kind| row.counts[kind]);
        // A refused record may be in the log too.
        let placed = aborted + processed + waiting + lost;
        assert!((placed..=placed + refused).contains(&sent), "a record is in no column, or in two: {row:?}");
        let why = run.lab.why(&Symptom::Count(row.topic.clone(), row.reader.clone(), CountKind::Lost)).unwrap();
        assert_eq!(why.findings.iter().map(|finding| finding.records).sum::<u64>(), lost, "{row:?}");
    }
    for card in run.lab.view().clients {
        let Some(program) = run.programs.iter().find(|program| program.pid == card.pid) else { continue };
        let printed = match program.role {
            Role::Producer => orders_in(&program.stdout).count(),
            Role::Pipe => program.stdout.lines().filter(|line| line.contains(" -> ")).count(),
            _ => 0,
        };
        assert_eq!(card.produced, printed as u64, "the count of {}", card.command);
    }
}

/// The number of records that a producer has sent, unless it was killed before its summary.
fn sent_by(producer: &Program) -> Option<u64> {
    producer.stdout.lines().find_map(|line| line.split_once(" sent, ")?.0.parse().ok())
}

/// Checks a group of the first topic, which has processed `orders`. Returns its counts.
fn check_group(run: &Run, group: &str, orders: impl Iterator<Item = u64>) -> [u64; 7] {
    let (topic, reader) = (run.system.topic, Some(Reader::Group(group.to_owned())));
    let row = run.lab.count(topic, reader.as_ref()).unwrap();
    let sent = run.with(Role::Producer).map(sent_by).sum::<Option<u64>>().unwrap_or(row.counts[CountKind::Sent]);
    let refused = BTreeSet::from_iter(run.with(Role::Producer).flat_map(|program| orders_in(&program.stderr)));
    let (processed, twice) = tally(orders);
    let (missing, waiting) = (sent - processed.union(&refused).count() as u64, run.stuck(&row));
    let lost = missing.saturating_sub(waiting);
    let expected = [sent, refused.len() as u64, 0, processed.len() as u64, waiting, lost, twice.len() as u64];
    assert_eq!(CountKind::ALL.map(|kind| row.counts[kind]), expected, "{group}: {:?}", CountKind::ALL);
    for kind in [CountKind::Refused, CountKind::Lost, CountKind::Twice] {
        let why = run.lab.why(&Symptom::Count(topic.to_owned(), reader.clone(), kind)).unwrap();
        let explained = why.findings.iter().map(|finding| finding.records).sum::<u64>();
        assert_eq!(explained, row.counts[kind], "{group}, {kind:?}: {:?}", why.findings);
        let mut causes = why.findings.iter().map(|finding| finding.diagnosis);
        let is_known = kind == CountKind::Refused || causes.all(|cause| cause != Diagnosis::Unknown);
        assert!(is_known, "{group}, {kind:?}: {why:?}");
        for order in why.records.iter().flat_map(|record| orders_in(record.value.as_deref().unwrap())) {
            let belongs = match kind {
                CountKind::Refused => refused.contains(&order),
                CountKind::Lost => !processed.contains(&order) && !refused.contains(&order),
                _ => twice.contains(&order),
            };
            assert!(belongs, "{group}: order {order} is listed as {kind:?}");
        }
    }
    expected
}

/// Checks the group at the end of the pipeline. Its records are told apart by their offsets too, because the first
/// stage may repeat an order.
fn check_pipeline(run: &Run) {
    let Some(row) = run.lab.count(draw::OUTPUT, Some(&Reader::Group("audit".to_owned()))) else { return };
    let (received, twice) = tally(run.with(Role::Audit).flat_map(|program| program.stdout.lines()));
    let counted = [CountKind::Processed, CountKind::Waiting, CountKind::Twice].map(|kind| row.counts[kind]);
    assert_eq!(counted, [received.len() as u64, 0, twice.len() as u64], "{row:?}");
}

fn check(run: &mut Run) -> [u64; 7] {
    for _ in 0..draw::FAULTS_PER_RUN {
        run.start_consumers();
        run.pass_some_time();
        check_moment(run);
        run.inject_fault();
        check_moment(run);
        run.heal();
    }
    run.finish();
    check_moment(run);
    check_pipeline(run);
    check_group(run, "plain", run.with(Role::Printer).flat_map(|program| orders_in(&program.stdout)));
    let booked = run.lab.order_ledger().into_iter().flat_map(|ledger| ledger.entries());
    check_group(run, "billing", booked.map(|entry| entry.order.parse().unwrap()))
}

#[test]
fn counts_agree_with_what_the_clients_printed() {
    let number = |name, default| std::env::var(name).map_or(default, |text| text.parse().unwrap());
    let (first, runs) = (number("OTTLA_PROPERTY_SEED", 1), number("OTTLA_PROPERTY_RUNS", QUICK_RUNS));
    let mut results = BTreeMap::new();
    for seed in first..first + runs {
        let mut run = Run::start(seed);
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| check(&mut run)));
        if result.is_err() {
            eprintln!("seed {seed}, {:?}:\n{}\n", run.system.config.version, run.lines.join("\n"));
        }
        results.insert(seed, result.ok());
    }
    let failed = Vec::from_iter(results.iter().filter(|(_, counts)| counts.is_none()).map(|(seed, _)| seed));
    assert!(failed.is_empty(), "failed seeds: {failed:?}");
    for kind in [CountKind::Refused, CountKind::Lost, CountKind::Twice].into_iter().filter(|_| runs >= QUICK_RUNS) {
        assert!(results.values().flatten().any(|counts| counts[kind as usize] > 0), "no run has {kind:?} records");
    }
}
