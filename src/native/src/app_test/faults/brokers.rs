//! The faults of the cluster: refused writes, a lost acknowledgement and a killed leader.

use super::{FAULT_PERCENT, ROUND_PERCENT, Trigger, catch_at_work, missed};
use crate::{
    app_test::{TestError, history::Incident, output::RESULTS, run::Run, wire::Call},
    messages::msg,
};
use std::time::Duration;

const MAX_REFUSAL: Duration = Duration::from_secs(10);
/// The time for which a leader accepts writes that it cannot replicate.
const ISOLATION: Duration = Duration::from_millis(500);
const FAILOVER_TIMEOUT: Duration = Duration::from_secs(60);

/// Refuses the writes to all topics. With several outputs, each is then refused alone, because the application may check only one.
pub(super) fn refuse_writes(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    let (required, mut has_fired) = (&run.baseline.required, false);
    let mut topics: Vec<&str> = required.counts.keys().flat_map(|record| required.topics(*record)).collect();
    topics.retain(|topic| *topic != RESULTS);
    topics.sort_unstable();
    topics.dedup();
    for topic in [None].into_iter().chain(topics.iter().copied().map(Some).filter(|_| topics.len() > 1)) {
        if topic.is_some() && !run.catch_up()? {
            break;
        }
        has_fired |= refuse(run, topic)?;
    }
    if has_fired { Ok(Trigger::Fired) } else { missed(msg!(test_missed_no_write)) }
}

fn refuse(run: &mut Run<'_>, topic: Option<&str>) -> Result<bool, TestError> {
    let tally = &run.baseline.tally;
    let is_affected =
        |record: &usize| tally.topics(*record).any(|it| it != RESULTS && topic.is_none_or(|topic| topic == it));
    let Some(first) = run.next_part(100).find(is_affected) else { return Ok(false) };
    run.send(run.sent().end..run.next_part(ROUND_PERCENT).end.max(first + 1))?;
    let filter = topic.map(|topic| format!("--topic {topic}")).unwrap_or_default();
    run.cluster.fault(&format!("request Produce error TOPIC_AUTHORIZATION_FAILED --count all {filter}"))?;
    run.record(Incident::WritesRefused(topic.map(str::to_owned)));
    run.seen.refused.clear();
    let (crashes, earlier) = (run.application.crashes.len(), run.seen.writes().count());
    let has_tried =
        |run: &Run<'_>| run.seen.writes().skip(earlier).any(|write| topic.is_none_or(|it| it == write.topic));
    let has_fired = run.wait_while_active(run.baseline.habits.patience, has_tried)?;
    if has_fired {
        run.wait(MAX_REFUSAL, |run| {
            // With acks=0, no response says which records were refused.
            let mut refused = run.seen.refused.iter().chain([&first]);
            run.application.crashes.len() > crashes || refused.any(|record| run.seen.offsets.is_passed(*record))
        })?;
        // The commit can be ahead of the write, which must still meet the fault.
        run.wait(ISOLATION, |run| !run.seen.refused.is_empty())?;
    }
    run.cluster.fault("heal")?;
    run.record(Incident::WritesAccepted);
    Ok(has_fired)
}

pub(super) fn lose_acknowledgement(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    run.send_part(FAULT_PERCENT)?;
    run.seen.loses_acknowledgement = true;
    let has_fired = run.wait_while_active(run.baseline.habits.patience, |run| !run.seen.loses_acknowledgement)?;
    run.seen.loses_acknowledgement = false;
    if has_fired { Ok(Trigger::Fired) } else { missed(msg!(test_missed_no_write)) }
}

/// A plain kill loses nothing, because the followers have each record within a millisecond.
pub(super) fn kill_leader(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    let is_caught = catch_at_work(run, FAULT_PERCENT, |_| false)?;
    let write =
        run.gate.held().find_map(|(_, call)| if let Call::Produce(writes) = call { writes.first() } else { None });
    let (topic, partition) = write.map_or((run.test.options.input(), 0), |write| (&write.topic, write.partition));
    let state = run.cluster.metadata().and_then(|image| image.partition(topic, partition));
    let Some(leader) = state.filter(|state| is_caught && state.has_leader()).map(|state| state.leader) else {
        return missed(msg!(test_missed_no_work));
    };
    for follower in run.cluster.server.lab().config().broker_ids().filter(|id| *id != leader) {
        run.cluster.fault(&format!("link {leader} {follower} cut"))?;
    }
    run.record(Incident::BrokerCutOff(leader));
    run.gate.open();
    run.wait(ISOLATION, |_| false)?;
    run.cluster.fault(&format!("kill {leader}"))?;
    run.record(Incident::BrokerKilled(leader));
    run.wait(FAILOVER_TIMEOUT, |run| run.cluster.metadata().is_some_and(|image| !image.is_alive(leader)))?;
    run.cluster.fault("heal")?;
    run.wait(FAILOVER_TIMEOUT, |run| run.cluster.server.lab().check_health().is_ok())?;
    run.cluster.server.lab().check_health().map_err(|reason| TestError::Cluster(reason.to_string()))?;
    Ok(Trigger::Fired)
}
