//! Explains the records that a producer still holds.

use super::{CLIENTS, chain::Chain, verdict::Verdict};
use crate::{messages::msg, observers::activity::PartitionKey};
use ottla_client::{Producer, TopicPartition};
use ottla_collections::StableSort;
use ottla_view::{Diagnosis, EventKind};
use ottla_wire::ApiKey;
use ottla_world::{Pid, Time};

/// How long a batch of a healthy producer can wait for its acknowledgement.
const USUAL_LATENCY_MS: u64 = 1_000;

/// How long a producer can take to start and connect.
const STARTUP_MS: u64 = 3_000;

/// Some records of one partition in a producer.
struct Held<'a> {
    producer: &'a Producer,
    key: PartitionKey,
    records: u64,
    /// The broker that has got them, or `None` if they are queued.
    sent_to: Option<i32>,
    /// When they were sent or are due to be, unless they are waiting for a retry.
    due_at: Option<Time>,
}

impl<'a> Chain<'a> {
    fn held_by(&self, pid: Pid) -> Vec<Held<'a>> {
        let mut held = Vec::new();
        for producer in ottla_shell::all_clients_of(self.lab.world(), pid).into_iter().filter_map(|it| it.producer) {
            let view = producer.view();
            let mut add = |partition: TopicPartition, records, sent_to, due_at| {
                held.push(Held { producer, key: (partition.topic, partition.partition), records, sent_to, due_at });
            };
            for queue in view.queues.into_iter().filter(|queue| queue.waiting > 0) {
                let first_attempt = queue.batches.first().filter(|batch| batch.attempts == 0);
                add(queue.partition, queue.waiting, None, first_attempt.map(|batch| batch.leaves_at));
            }
            for request in view.in_flight {
                for (partition, records) in request.batches {
                    add(partition, records, Some(request.node), Some(request.sent));
                }
            }
        }
        held
    }

    /// Explains, partition by partition, the `records` of a topic that are in a producer and in no log.
    pub(super) fn explain_held_records(&mut self, pid: Pid, topic: &str, mut records: u64) {
        let (now, mut held) = (self.lab.now(), self.held_by(pid));
        held.retain(|it| it.key.0 == topic);
        // A batch that has reached a working broker is in its log, and is explained there.
        held.stable_sort_by_key(|it| it.sent_to.is_some_and(|node| self.is_reachable(node)));
        for batch in held {
            let share = batch.records.min(records);
            records -= share;
            if share > 0 {
                self.explain_records(share, now, |chain| {
                    chain.explain_stopped_producer(pid).or_else(|| chain.explain_held(pid, &batch))
                });
            }
        }
        if records > 0 {
            self.explain_records(records, now, |chain| chain.explain_waiting_producer(pid));
        }
    }

    fn is_reachable(&self, node: i32) -> bool {
        self.log.unreachable_cause(node, CLIENTS, self.now_us(), self.now_us()).is_none()
    }

    /// Explains why a producer's records are not acknowledged.
    pub(super) fn explain_waiting_producer(&mut self, pid: Pid) -> Option<Verdict> {
        let (now, held) = (self.lab.now(), self.held_by(pid));
        (self.explain_stopped_producer(pid))
            .or_else(|| held.iter().find_map(|it| self.explain_stalled_write(pid, &it.key, now)))
            .or_else(|| held.iter().find_map(|it| self.explain_held(pid, it)))
            .or_else(|| self.explain_missing_metadata(pid, now))
            .or_else(|| self.explain_starting_producer(pid))
    }

    fn explain_starting_producer(&self, pid: Pid) -> Option<Verdict> {
        let has_sent_nothing = self.lab.activity.behavior(pid)?.sent.is_empty();
        let is_new = self.lab.now().millis_since(self.lab.world().process_info(pid)?.started) <= STARTUP_MS;
        (has_sent_nothing && is_new).then(|| Verdict::new(Diagnosis::Normal).detail(msg!(cause_connecting)))
    }

    fn explain_stopped_producer(&mut self, pid: Pid) -> Option<Verdict> {
        self.explain_denial(pid, self.lab.now()).or_else(|| self.explain_suspension(pid))
    }

    fn explain_held(&mut self, pid: Pid, held: &Held<'_>) -> Option<Verdict> {
        let (now, since) = (self.lab.now(), held.producer.waiting_since()?);
        let blocked = (self.explain_stalled_write(pid, &held.key, now))
            .or_else(|| self.explain_unreachable(pid, held.sent_to?, now))
            .or_else(|| self.explain_rejected_producer(pid))
            .or_else(|| self.explain_injected_delay(pid, since..=now));
        if blocked.is_some() {
            return blocked;
        }
        if held.due_at.is_some_and(|at| now <= at.plus_millis(USUAL_LATENCY_MS)) {
            return Some(Verdict::new(Diagnosis::Normal).detail(msg!(cause_in_producer)));
        }
        // A request that gets no response also holds up the batches behind it.
        let others = self.held_by(pid);
        if let Some(verdict) = others.iter().find_map(|it| self.explain_unreachable(pid, it.sent_to?, now)) {
            return Some(verdict);
        }
        let outage = self.find_broker_outage(std::slice::from_ref(&held.key), &(since..now))?;
        self.add_outage(&outage);
        Some(Verdict::new(Diagnosis::AfterOutage).example(msg!(cause_retrying)))
    }

    pub(super) fn explain_injected_delay(
        &mut self,
        pid: Pid,
        period: std::ops::RangeInclusive<Time>,
    ) -> Option<Verdict> {
        let hit = self
            .lab
            .activity
            .fault_hits()
            .find(|it| it.api == ApiKey::Produce && it.client == Some(pid) && period.contains(&it.at))?;
        self.add_event(self.log.line(hit.event_id)?);
        Some(Verdict::new(Diagnosis::Injected))
    }

    /// Explains why a partition did not acknowledge a producer's write at a time.
    pub(super) fn explain_stalled_write(&mut self, pid: Pid, key: &PartitionKey, at: Time) -> Option<Verdict> {
        let state = self.state_at(key, at)?;
        let Some(leader) = state.leader else { return self.explain_leaderless_at(key, at) };
        if let Some(verdict) = self.explain_unreachable(pid, leader, at) {
            return Some(verdict);
        }
        let mut settings =
            self.lab.activity.behavior(pid).into_iter().flat_map(|it| &it.producer).flat_map(|it| &it.settings);
        if !settings.any(|(name, value)| *name == "acks" && value == "all") {
            return self.explain_throttling(pid, at);
        }
        let rejection = self.log.newest(at.as_micros(), |line| {
            matches!(&line.what, EventKind::UnderMinIsr { topic, partition, .. } if (topic, partition) == (&key.0, &key.1))
        });
        if let Some(EventKind::UnderMinIsr { needed, .. }) = rejection.map(|line| &line.what)
            && state.isr.len() < *needed as usize
        {
            return self.explain_error(at, pid, "NOT_ENOUGH_REPLICAS", &key.0);
        }
        self.explain_throttling(pid, at).or_else(|| self.explain_stalled_followers(key, at))
    }

    /// Explains why a partition's high watermark does not advance.
    pub(super) fn explain_stalled_followers(&mut self, key: &PartitionKey, at: Time) -> Option<Verdict> {
        let (state, at_us) = (self.state_at(key, at)?, at.as_micros());
        let leader = state.leader?;
        let fault = |id: i32| {
            self.log.unreachable_cause(id, leader, at_us, at_us).or_else(|| self.log.slow_link(id, leader, at_us))
        };
        let faults =
            Vec::from_iter(state.isr.iter().filter(|id| **id != leader).filter_map(|id| Some((*id, fault(*id)?))));
        for (_, line) in &faults {
            self.add_event(line);
        }
        // A node can be unreachable from itself only if it is down or paused.
        let down = faults.iter().find(|(id, _)| self.log.unreachable_cause(*id, *id, at_us, at_us).is_some());
        let (diagnosis, (broker, _)) = match down {
            Some(down) => (Diagnosis::FollowerDown, down),
            None => (Diagnosis::FollowerStalled, faults.first()?),
        };
        Some(Verdict::new(diagnosis).detail(msg!(cause_unreachable, broker)))
    }
}
