//! Explains a backlog that nothing blocks, from its history.

use super::{chain::Chain, verdict::Verdict};
use crate::{
    messages::msg,
    observers::{
        activity::PartitionKey,
        ledger::flow::{Backlog, Flow, Sample},
    },
};
use ottla_collections::OrderedSet;
use ottla_view::{Change, ClientEvent, CountKind, Diagnosis, EventKind, EventLine, Reader};
use ottla_world::{Pid, Time};
use std::ops::Range;

/// The shortest period over which a trend is reported.
const MIN_TREND_MS: u64 = 2_000;
/// The period that shows the present trend. A backlog must grow for this long before a group is called too slow.
const RECENT_MS: u64 = 10_000;
/// After this long, a group is also too slow if its backlog has merely not fallen.
const STANDSTILL_MS: u64 = 60_000;
/// A hot partition has at least this much of the backlog, in percent.
const HOT_BACKLOG_PERCENT: u64 = 80;
/// A hot partition gets at least this much of an even share of the records, in percent.
const HOT_LOAD_PERCENT: u64 = 150;

/// The change of a backlog between two samples.
#[derive(Clone, Copy)]
struct Trend {
    from: Sample,
    to: Sample,
}

impl Trend {
    fn elapsed_ms(self) -> u64 {
        self.to.at.millis_since(self.from.at)
    }

    fn sent(self) -> u64 {
        self.to.sent.saturating_sub(self.from.sent)
    }

    fn processed(self) -> u64 {
        self.to.processed.saturating_sub(self.from.processed)
    }

    /// By how much chance can move a backlog, because keys spread unevenly over the consumers for a while.
    fn noise(self) -> u64 {
        self.sent().isqrt()
    }

    fn has_grown(self) -> bool {
        self.to.waiting > self.from.waiting + self.noise()
    }

    fn has_fallen(self) -> bool {
        self.to.waiting + self.noise() < self.from.waiting
    }

    fn describe(self) -> String {
        let seconds = (self.elapsed_ms() + 500) / 1000;
        msg!(cause_trend, seconds, sent = self.sent(), processed = self.processed())
    }
}

/// What interrupted the flow of a topic's records to a reader.
pub(super) enum Outage<'a> {
    Broker(&'a EventLine),
    Program(Pid),
}

impl<'a> Chain<'a> {
    /// Explains the records of a partition that its consumer could read. `pid` is that consumer.
    pub(super) fn explain_pace(&mut self, flow: &Flow, reader: &Reader, key: &PartitionKey, pid: Pid) -> Verdict {
        let (now, topic) = (self.lab.now(), key.0.as_str());
        let usual = flow.usual_backlog(now, reader);
        let is_usual = self.waiting(flow, Some(reader), key).len() <= usual.div_ceil(flow.partitions.len() as u64);
        if is_usual || flow.sample(now, reader).waiting <= usual {
            return Verdict::new(Diagnosis::Normal).detail(msg!(cause_on_its_way));
        }
        // An application that commits itself waits for each commit.
        if let Reader::Group(group) = reader
            && self.lab.consumer_setting(pid, "enable.auto.commit") == Some("false")
            && let Some(verdict) = self.explain_missing_coordinator(group)
        {
            return verdict;
        }
        if let Some((_, verdict)) = self.paces.iter().find(|(known, _)| known == topic) {
            return verdict.clone();
        }
        let verdict = self.explain_trend(flow, topic, reader, pid).unwrap_or_else(|| Verdict::new(Diagnosis::Working));
        self.paces.push((topic.to_owned(), verdict.clone()));
        verdict
    }

    /// Only the samples since the last disturbance say anything about the group's pace.
    fn explain_trend(&mut self, flow: &Flow, topic: &str, reader: &Reader, pid: Pid) -> Option<Verdict> {
        let (now, backlog) = (self.lab.now(), &flow.readers.get(reader)?.backlog);
        if self.find_outage(flow, topic, reader, &(now..now)).is_some() {
            return None;
        }
        let (present, settled_at) = (flow.sample(now, reader), self.last_disturbance(topic, reader));
        let mut samples = Vec::from_iter(backlog.samples.iter().copied().filter(|sample| sample.at > settled_at));
        samples.push(present);
        let since_ms = |age_ms: u64| {
            let from = samples.iter().rfind(|sample| now.millis_since(sample.at) >= age_ms).unwrap_or(&samples[0]);
            Trend { from: *from, to: present }
        };
        let (whole, recent) = (since_ms(u64::MAX), since_ms(RECENT_MS));
        if is_too_slow(&samples, whole, recent) {
            return self.explain_slow_group(flow, topic, reader, pid, whole);
        }
        if !whole.has_grown()
            && let Some(verdict) = self.explain_past_outage(flow, topic, reader, backlog)
        {
            return Some(verdict);
        }
        if whole.elapsed_ms() < MIN_TREND_MS {
            return None;
        }
        Some(match recent.has_fallen() {
            true => Verdict::new(Diagnosis::CatchingUp).example(recent.describe()),
            false => Verdict::new(Diagnosis::Working).example(whole.describe()),
        })
    }

    fn explain_past_outage(&mut self, flow: &Flow, topic: &str, reader: &Reader, backlog: &Backlog) -> Option<Verdict> {
        let onset = backlog.onset.as_ref()?;
        let outage = self.find_outage(flow, topic, reader, &(onset.start..onset.end.min(self.lab.now())))?;
        self.add_outage(&outage);
        let waiting = self.lab.count(topic, Some(reader))?.counts[CountKind::Waiting];
        Some(Verdict::new(Diagnosis::AfterOutage).example(msg!(cause_peak, peak = backlog.peak.max(waiting), waiting)))
    }

    pub(super) fn add_outage(&mut self, outage: &Outage<'a>) {
        match outage {
            Outage::Broker(line) => self.add_event(line),
            Outage::Program(pid) => self.add_exit_or_pause(*pid),
        }
    }

    fn explain_slow_group(
        &mut self,
        flow: &Flow,
        topic: &str,
        reader: &Reader,
        pid: Pid,
        trend: Trend,
    ) -> Option<Verdict> {
        let per_s = |count: u64| ((count * 1000 + trend.elapsed_ms() / 2) / trend.elapsed_ms()).cast_signed();
        self.add_client_event(trend.from.at, None, pid, ClientEvent::ProduceRate, (topic, per_s(trend.sent())));
        let mut consumers = 1;
        if let Reader::Group(group) = reader {
            self.add_client_event(
                trend.from.at,
                None,
                pid,
                ClientEvent::ConsumeRate,
                (group, per_s(trend.processed())),
            );
            consumers = flow.readers.get(reader)?.pids.len();
        }
        let partitions = self.lab.metadata()?.topic(topic)?.partitions.len() as u64;
        let backlog_of =
            |partition: &i32| (self.waiting(flow, Some(reader), &(topic.to_owned(), *partition)).len(), *partition);
        let (largest, partition) = flow.partitions.keys().map(backlog_of).max()?;
        let stored: u64 = flow.partitions.values().map(|stored| stored.records.len()).sum();
        let share = flow.partitions.get(&partition)?.records.len() * 100 / stored.max(1);
        let has_the_backlog = largest * 100 >= trend.to.waiting * HOT_BACKLOG_PERCENT;
        if consumers > 1 && has_the_backlog && share * partitions >= HOT_LOAD_PERCENT {
            return Some(Verdict::new(Diagnosis::HotPartition).example(msg!(cause_hot_partition, partition, share)));
        }
        Some(Verdict::new(Diagnosis::TooSlow).example(trend.describe()).example(msg!(
            cause_consumers,
            consumers,
            partitions
        )))
    }

    /// The latest time at which a fault began or ended, the group or a partition changed, or a producer of the topic ended.
    fn last_disturbance(&self, topic: &str, reader: &Reader) -> Time {
        let is_disturbance = |line: &EventLine| match &line.what {
            EventKind::Fault(_) | EventKind::Started | EventKind::Exited { .. } => true,
            EventKind::MetadataChanged { changes, .. } => changes.iter().any(|it| matches!(it, Change::Partition(_))),
            EventKind::Rebalanced { group, .. } => matches!(reader, Reader::Group(own) if own == group),
            _ => false,
        };
        let mut latest = Time::from_micros(self.log.newest(u64::MAX, is_disturbance).map_or(0, |line| line.at_us));
        for (pid, behavior) in self.lab.activity.behaviors() {
            if let Some(suspension) = behavior.suspension.as_ref().filter(|it| it.end <= self.lab.now()) {
                latest = latest.max(suspension.end);
            }
            if behavior.producer.as_ref().is_some_and(|producer| producer.topics.contains(topic))
                && let Some((at, _)) = self.lab.exit_of(pid)
            {
                latest = latest.max(at);
            }
        }
        latest
    }

    /// A broker of the topic, a consumer or their database that was unavailable at some time in a period.
    fn find_outage(&self, flow: &Flow, topic: &str, reader: &Reader, period: &Range<Time>) -> Option<Outage<'a>> {
        let keys = Vec::from_iter(flow.partitions.keys().map(|partition| (topic.to_owned(), *partition)));
        if let Some(outage) = self.find_broker_outage(&keys, period) {
            return Some(outage);
        }
        let owner = |key: &PartitionKey| match reader {
            Reader::Group(group) => self.assignment_at(group, key, period.start).map(|span| span.pid),
            Reader::Program(pid) => Some(Pid(*pid)),
        };
        let mut programs = OrderedSet::from_iter(keys.iter().filter_map(owner));
        if programs.iter().any(|pid| self.calls_a_service(*pid)) {
            programs.extend(self.lab.ledger_server().map(|(pid, _)| pid));
        }
        let was_unavailable = |pid: &Pid| {
            self.suspension_of(*pid).is_some_and(|it| it.start <= period.end && it.end > period.start)
                || self.lab.exit_of(*pid).is_some_and(|(at, _)| at <= period.end)
        };
        programs.iter().copied().find(was_unavailable).map(Outage::Program)
    }

    /// The loss of a leader, or a fault of a leader or of a follower in the ISR, at some time in a period.
    pub(super) fn find_broker_outage(&self, keys: &[PartitionKey], period: &Range<Time>) -> Option<Outage<'a>> {
        let (from_us, to_us) = (period.start.as_micros(), period.end.as_micros());
        let mut links = OrderedSet::new();
        for key in keys {
            let Some(state) = self.state_at(key, period.start) else { continue };
            let Some(leader) = state.leader else {
                return self.log.last_decision(key, from_us, |change| change.leader.is_none()).map(Outage::Broker);
            };
            links.extend(state.isr.iter().map(|id| (*id, if *id == leader { super::CLIENTS } else { leader })));
        }
        links.iter().find_map(|(id, peer)| self.log.unreachable_cause(*id, *peer, from_us, to_us)).map(Outage::Broker)
    }
}

/// Whether the backlog has grown steadily and still does, or has not fallen for a long time.
fn is_too_slow(samples: &[Sample], whole: Trend, recent: Trend) -> bool {
    // A burst makes a backlog grow once, and it then falls in every second.
    let rises = samples.array_windows().filter(|[before, after]| after.waiting >= before.waiting).count();
    let is_steady = 2 * rises >= samples.len();
    let has_not_fallen = match whole.elapsed_ms() {
        ..RECENT_MS => false,
        RECENT_MS..STANDSTILL_MS => whole.has_grown(),
        STANDSTILL_MS.. => whole.to.waiting >= whole.from.waiting,
    };
    has_not_fallen && is_steady && recent.processed() > 0 && !recent.has_fallen()
}
