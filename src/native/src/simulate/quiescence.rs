//! Whether a cluster and its clients have come to rest. Serves runs and replays; invariant: reading only.

use super::{harness::Harness, inspect, risk, violation::Violation};
use ottla_lab::{
    Lab,
    load::{LoadConsumer, LoadCopier, LoadProducer, LoadTransactor},
    protocol::{LabInput, NodeAction, NodeState},
};
use std::collections::BTreeMap;

/// How long it has to stay at rest, in milliseconds: longer than a follower's fetch waits.
const REST_MS: u64 = 600;
/// How often it may turn out not to stay so.
const MAX_SETTLE_ATTEMPTS: u32 = 10;

fn loads<'a, T: 'static>(lab: &'a Lab, name: &'static str) -> impl Iterator<Item = &'a T> {
    let all = lab.world().processes().filter(move |info| info.name == name);
    all.filter_map(|info| lab.world().process::<T>(info.pid))
}

/// A producer that waits for answers.
pub(super) fn why_not_drained(lab: &Lab) -> Option<String> {
    let busy = loads::<LoadProducer>(lab, "LoadProducer").find(|producer| !producer.is_drained(lab.now()));
    let open = loads::<LoadTransactor>(lab, "LoadTransactor").find(|program| !program.is_drained(lab.now()));
    busy.map(|producer| format!("producer {} waits for answers", producer.load_name()))
        .or_else(|| open.map(|program| format!("{} has not ended its transaction", program.load_name())))
}

/// A leader whose high watermark, or a consumer that is not at the end; where records were lost a consumer may wait beyond it. If
/// `doubtful`, some need not come there.
pub(super) fn why_not_caught_up(lab: &Lab, lossy: bool, doubtful: bool) -> Option<String> {
    let Some(ends) = inspect::ends(lab) else { return Some("a partition has no leader".into()) };
    if let Some((leader, high_watermark, end)) = ends.iter().find(|(_, hw, end)| hw != end) {
        return Some(format!("leader {leader} has high watermark {high_watermark} and log end {end}"));
    }
    let mut group: BTreeMap<i32, Option<i64>> = BTreeMap::new();
    let mut grouped = false;
    for consumer in loads::<LoadConsumer>(lab, "LoadConsumer") {
        let name = consumer.load_name();
        if doubtful && risk::has_lost_its_group(consumer) {
            continue;
        }
        if let Some(error) = consumer.failed() {
            return Some(format!("consumer {name} failed with {error}"));
        }
        if risk::may_stay_behind(doubtful, consumer.reads_committed()) {
            continue;
        }
        if consumer.is_grouped() {
            grouped = true;
            group.extend(consumer.positions());
        } else if let Some(text) = lag(&consumer.positions(), &ends, lossy, false) {
            return Some(format!("consumer {name} {text}"));
        }
    }
    let late = if grouped { lag(&group, &ends, lossy, true) } else { None };
    let copies = || if doubtful { None } else { why_not_copied(lab, &ends) };
    late.map(|text| format!("the group {text}")).or_else(copies)
}

/// Programs that copy and have not copied everything.
fn why_not_copied(lab: &Lab, ends: &[(i32, i64, i64)]) -> Option<String> {
    let mut positions = BTreeMap::new();
    for copier in loads::<LoadCopier>(lab, "LoadCopier") {
        if !copier.is_idle() {
            return Some(format!("{} is in a transaction, at {:?}", copier.load_name(), copier.positions()));
        }
        positions.extend(copier.positions());
    }
    let any = loads::<LoadCopier>(lab, "LoadCopier").next().is_some();
    let late = if any { lag(&positions, ends, false, true) } else { None };
    late.map(|text| format!("the group of the copiers {text}"))
}

fn lag(positions: &BTreeMap<i32, Option<i64>>, ends: &[(i32, i64, i64)], lossy: bool, all: bool) -> Option<String> {
    let reaches = |at: Option<i64>, end: i64| at == Some(end) || (lossy && at.is_some_and(|at| at >= end));
    let mut rows = (0..).zip(ends).filter(|(partition, _)| all || positions.contains_key(partition));
    let of = |partition: i32| positions.get(&partition).copied().flatten();
    let (partition, (_, _, end)) = rows.find(|(partition, (_, _, end))| !reaches(of(*partition), *end))?;
    Some(format!("is at {:?} of partition {partition}, which ends at {end}", of(partition)))
}

/// Waits until everything is in sync, answered and read, and still is after a while: elections may follow a restart late, and
/// followers learn of the last high watermark with one more fetch.
pub(super) fn wait_for_quiescence(stage: &mut Harness<'_>, limit_ms: u64) -> Result<(), Violation> {
    let why_not = |stage: &Harness<'_>| {
        let (lossy, doubtful) = (stage.watch.may_lose(), stage.watch.may_hang());
        let lab = &stage.lab;
        inspect::why_not_in_sync(lab)
            .or_else(|| why_not_drained(lab))
            .or_else(|| why_not_caught_up(lab, lossy, doubtful))
    };
    for _ in 0..MAX_SETTLE_ATTEMPTS {
        stage.wait(limit_ms, |stage| Ok(why_not(stage)))?;
        stage.advance(stage.lab.now().plus_millis(REST_MS))?;
        if why_not(stage).is_none() {
            return Ok(());
        }
    }
    Err(Violation::Liveness("it does not stay at rest".to_owned()))
}

/// Keeps these nodes down and starts all others that went down meanwhile: a node that was stopping only now is gone.
pub(super) fn keep_down(stage: &mut Harness<'_>, nodes: &[Option<i32>]) -> Result<Option<String>, Violation> {
    for node in inspect::nodes(&stage.lab) {
        let wanted = nodes.contains(&Some(node));
        let down = matches!(stage.lab.cluster().state(stage.lab.world(), node), NodeState::Down | NodeState::NoPower);
        if wanted && !down {
            stage.apply(LabInput::Node { node, action: NodeAction::Kill })?;
            return Ok(Some(format!("node {node} is up")));
        }
        if !wanted && down {
            stage.apply(LabInput::Node { node, action: NodeAction::HealDisk })?;
            stage.apply(LabInput::Node { node, action: NodeAction::Start })?;
        }
    }
    Ok(None)
}
