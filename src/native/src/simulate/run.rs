//! One run: a cluster works under faults, heals, comes to rest, and is judged. Serves the simulation; invariant: the run is a
//! function of its seed, and all that is done to the cluster stands in the lab's journal.

use super::{
    actions::{self, Actions},
    class,
    faults::{self, Faults},
    handover,
    harness::{Harness, Tail},
    inspect::{self, COPIES, Partitions, TOPIC},
    knobs::{Knobs, ProducerKnobs},
    quiescence, replicas, verdict,
    violation::Violation,
    work,
};
use ottla_lab::{
    LabJournal, NodeKind,
    load::{Load, LoadConsumer},
    protocol::{LabInput, NodeAction, NodeState},
};
use ottla_world::Time;
use std::cell::RefCell;

/// What a run did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Tally {
    pub(super) virtual_ms: u64,
    pub(super) events: u64,
    pub(super) faults: u64,
    pub(super) sent: u64,
    pub(super) acknowledged: u64,
    pub(super) written: u64,
    pub(super) delivered: u64,
    /// How long the cluster took to heal, in milliseconds.
    pub(super) healed_ms: u64,
    /// Replicas diverged in a way that Kafka with ZooKeeper permits (see `risk`), so the final checks did not run.
    pub(super) is_unjudged: bool,
    pub(super) hash: u64,
}

/// How long a healed cluster may take until all replicas are in sync, in milliseconds.
const HEAL_LIMIT_MS: u64 = 60_000;
/// How long producers may take from then on to get an answer for each record.
const DRAIN_LIMIT_MS: u64 = 30_000;
/// How long consumers may take from then on to reach the ends of the logs, in milliseconds.
const READ_LIMIT_MS: u64 = 60_000;
/// What the producer that comes last writes, at so many records a second.
const PROBE: (u64, u64) = (5, 50);

/// A world with its programs.
pub(super) struct Run<'a> {
    stage: Harness<'a>,
    knobs: Knobs,
    faults: Faults,
    actions: Actions,
}

impl<'a> Run<'a> {
    /// Runs the world of these knobs to its end, or to what is broken; with the journal of what was done to it.
    pub(super) fn whole(
        knobs: Knobs,
        tail: Option<&'a RefCell<Tail>>,
    ) -> (Result<Tally, Violation>, Option<LabJournal>) {
        let lab = match class::booted(knobs.class) {
            Ok(lab) => lab,
            Err(broken) => return (Err(broken), None),
        };
        let (faults, actions) = (Faults::new(&knobs, Time::MAX), Actions::new(&knobs, lab.now()));
        let mut run = Run { stage: Harness::new(lab, tail), knobs, faults, actions };
        let result = run.phases();
        if result.is_err() {
            run.stage.explain();
        }
        let journal = result.is_err().then(|| run.stage.lab.journal());
        (result, journal)
    }

    fn phases(&mut self) -> Result<Tally, Violation> {
        self.begin()?;
        self.under_faults()?;
        let Some(healed_ms) = self.heal()? else { return Ok(self.unjudged(0)) };
        self.drain()?;
        self.work()?;
        self.catch_up()?;
        self.hand_over()?;
        let written = match verdict::judge(&self.stage) {
            Err(Violation::Replicas(_)) if self.only_exempt_logs_differ() => return Ok(self.unjudged(healed_ms)),
            written => written?,
        };
        Ok(self.tally(healed_ms, written))
    }

    /// The topic, the clients.
    fn begin(&mut self) -> Result<(), Violation> {
        self.stage.apply(LabInput::Reseed { seed: self.knobs.seed })?;
        for input in faults::slow_all(&self.stage.lab, &self.knobs) {
            self.stage.apply(input)?;
        }
        self.stage.apply(actions::create_topic(&self.knobs))?;
        self.stage.wait(HEAL_LIMIT_MS, |stage| {
            Ok(inspect::ends(&stage.lab).is_none().then(|| "the topic has no leaders".to_owned()))
        })?;
        let stop_at = self.stage.lab.now().plus_millis(self.knobs.safety_ms);
        for (n, producer) in (1..).zip(self.knobs.producers.clone()) {
            self.start_producer(&format!("p{n}"), &producer, stop_at)?;
        }
        let work = self.knobs.work.consumers_ms.clone();
        for ((n, consumer), work_ms) in (1..).zip(self.knobs.consumers.clone()).zip(work) {
            self.start_consumer(&format!("c{n}"), consumer, (work_ms, stop_at))?;
        }
        self.begin_transactions(stop_at)
    }

    fn begin_transactions(&mut self, stop_at: Time) -> Result<(), Violation> {
        let transactions = self.knobs.transactions.clone();
        if transactions.copies() {
            self.stage.apply(actions::create_copies(&self.knobs))?;
            self.stage.wait(HEAL_LIMIT_MS, |stage| {
                let topic = inspect::metadata(&stage.lab).and_then(|image| image.topic(COPIES));
                Ok(topic.is_none().then(|| format!("there is no topic {COPIES}")))
            })?;
        }
        let bootstrap = actions::bootstrap(self.stage.lab.config().brokers);
        transactions.loads(&bootstrap, stop_at).into_iter().try_for_each(|load| self.stage.apply(LabInput::Load(load)))
    }

    fn bootstrap(&self, mut settings: super::knobs::Settings) -> super::knobs::Settings {
        let brokers = self.stage.lab.config().brokers;
        settings.insert("bootstrap.servers".to_owned(), actions::bootstrap(brokers));
        settings
    }

    fn start_producer(&mut self, name: &str, producer: &ProducerKnobs, until: Time) -> Result<(), Violation> {
        self.stage.apply(LabInput::Load(Load::Produce {
            name: name.to_owned(),
            settings: self.bootstrap(producer.settings.clone()),
            topic: TOPIC.to_owned(),
            keys: producer.keys,
            interval_us: 1_000_000 / producer.rate.max(1),
            until_us: until.as_micros(),
        }))
    }

    /// Starts a consumer that works for so many milliseconds on the records of each poll, until a moment.
    fn start_consumer(
        &mut self,
        name: &str,
        settings: super::knobs::Settings,
        (work_ms, until): (u64, Time),
    ) -> Result<(), Violation> {
        self.stage.apply(LabInput::Load(Load::Consume {
            name: name.to_owned(),
            settings: self.bootstrap(settings),
            topic: TOPIC.to_owned(),
            partitions: inspect::partitions(&self.stage.lab),
            work_us: work_ms * 1000,
            until_us: until.as_micros(),
        }))
    }

    fn under_faults(&mut self) -> Result<(), Violation> {
        let end = self.stage.lab.now().plus_millis(self.knobs.safety_ms);
        self.faults = Faults::new(&self.knobs, self.stage.lab.now());
        self.actions = Actions::new(&self.knobs, self.stage.lab.now());
        loop {
            let until = self.faults.next_at().min(self.actions.next_at()).min(end);
            self.stage.advance(until)?;
            if until >= end {
                return Ok(());
            }
            for input in self.faults.due(&self.stage.lab, &self.knobs, self.stage.watch.dirty()) {
                self.stage.apply(input)?;
            }
            if let Some(input) = self.actions.due(&self.stage.lab, &self.knobs) {
                self.stage.apply(input)?;
            }
        }
    }

    /// Ends all faults and waits until the cluster is whole. If a core heals first, that one has to serve alone.
    /// Returns `None` if only partitions that may diverge fail to recover.
    fn heal(&mut self) -> Result<Option<u64>, Violation> {
        for input in self.faults.resume_clients() {
            self.stage.apply(input)?;
        }
        let core = if self.knobs.core { self.core() } else { None };
        if let Some((broker, controller)) = core {
            self.stage.apply(LabInput::HealAll)?;
            for node in broker.into_iter().chain(controller) {
                self.stage.apply(LabInput::Node { node, action: NodeAction::Kill })?;
            }
            let min_isr = self.knobs.min_isr().min(2);
            let served = self.stage.wait(HEAL_LIMIT_MS, |stage| {
                let others_up = quiescence::keep_down(stage, &[broker, controller])?;
                Ok(others_up.or_else(|| inspect::why_not_serving(&stage.lab, min_isr, broker, &Partitions::new())))
            });
            let why_not = |exempt: &Partitions| inspect::why_not_serving(&self.stage.lab, min_isr, broker, exempt);
            match served {
                Err(Violation::Liveness(_)) if inspect::is_ahead_of_quorum(&self.stage.lab) => {}
                Err(Violation::Liveness(_)) if self.only_exempt_partitions_fail(why_not) => return Ok(None),
                other => _ = other?,
            }
        }
        self.stage.apply(LabInput::HealAll)?;
        let healed = self.stage.wait(HEAL_LIMIT_MS, |stage| {
            if inspect::nodes(&stage.lab).iter().any(|id| is_down(stage.lab.cluster().state(stage.lab.world(), *id))) {
                // A node that was stopping, or gave up, only now is down.
                stage.apply(LabInput::HealAll)?;
            }
            Ok(inspect::why_not_in_sync(&stage.lab))
        });
        let why_not = |exempt: &Partitions| inspect::why_not_in_sync_except(&self.stage.lab, exempt);
        match healed {
            Err(Violation::Liveness(_)) if self.only_exempt_partitions_fail(why_not) => Ok(None),
            other => other.map(Some),
        }
    }

    /// Whether a check fails, but passes once the partitions that may diverge are exempt.
    fn only_exempt_partitions_fail(&self, why_not: impl Fn(&Partitions) -> Option<String>) -> bool {
        why_not(&Partitions::new()).is_some() && why_not(self.stage.watch.may_diverge()).is_none()
    }

    /// Whether replicas differ only in partitions that may diverge.
    fn only_exempt_logs_differ(&self) -> bool {
        let lab = &self.stage.lab;
        let Some(topic) = inspect::metadata(lab).and_then(|image| image.topic(TOPIC)) else { return false };
        self.only_exempt_partitions_fail(|exempt| {
            let mut checked =
                (0..inspect::partitions(lab)).filter(|partition| !exempt.contains(&(topic.id, *partition)));
            checked.find_map(|partition| replicas::difference(lab, partition))
        })
    }

    /// A broker and a controller that the others can do without: a minority each, and no replica that is needed.
    fn core(&self) -> Option<(Option<i32>, Option<i32>)> {
        let lab = &self.stage.lab;
        if self.knobs.reckless
            || self.stage.watch.may_lose()
            || self.knobs.min_isr() > 2
            || !self.stage.watch.dirty().is_empty()
        {
            return None;
        }
        let image = self.stage.watch.image()?;
        let spare = |id: &i32| {
            let mut states = image.topics().flat_map(|topic| topic.partitions.values());
            let runs = |other: &i32| inspect::why_not_running(lab, *other).is_none();
            states.all(|state| state.isr.iter().any(|other| other != id && runs(other)))
        };
        let broker = lab.cluster().ids(NodeKind::Broker).find(spare);
        let controllers: Vec<i32> = lab.cluster().ids(inspect::metadata_node_kind(lab)).collect();
        let controller = controllers.last().copied().filter(|_| controllers.len() > 2);
        Some((broker, controller))
    }

    /// Waits until every record has its answer; those of one more producer must all be acknowledged.
    fn drain(&mut self) -> Result<(), Violation> {
        let (records, rate) = PROBE;
        let until = self.stage.lab.now().plus_millis(1000 * records / rate);
        let settings = [("request.timeout.ms", "2000"), ("delivery.timeout.ms", "20000")];
        let settings = settings.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
        self.start_producer(
            "probe",
            &ProducerKnobs { keys: u64::from(self.knobs.is_compacted()), rate, settings },
            until,
        )?;
        self.stage.wait(DRAIN_LIMIT_MS, |stage| Ok(quiescence::why_not_drained(&stage.lab)))?;
        let probe = self.stage.watch.clients().producers.values().find(|producer| producer.name == "probe");
        match probe.and_then(|producer| producer.failed.first()) {
            Some((n, error)) => Err(Violation::Liveness(format!("probe:{n} failed in a whole cluster: {error}"))),
            None => Ok(()),
        }
    }

    /// Has members work for longer than their sessions last. Nothing is wrong, so the watch wants them to stay in their group.
    fn work(&mut self) -> Result<(), Violation> {
        let workers = self.knobs.work.workers.clone();
        if workers.is_empty() {
            return Ok(());
        }
        let until = self.stage.lab.now().plus_millis(work::WORK_MS);
        for (n, worker) in (1..).zip(workers) {
            self.start_consumer(&format!("w{n}"), worker.settings, (worker.work_ms, until))?;
        }
        self.stage.advance(until)?;
        let world = self.stage.lab.world();
        let is_worker = |pid| world.process::<LoadConsumer>(pid).is_some_and(|c| c.load_name().starts_with('w'));
        let workers: Vec<u32> =
            world.processes().map(|info| info.pid).filter(|pid| is_worker(*pid)).map(|pid| pid.0).collect();
        workers.into_iter().try_for_each(|pid| self.stage.apply(LabInput::KillClient { pid }))
    }

    /// Waits until high watermarks, consumers and one fresh consumer are at the ends of the logs.
    fn catch_up(&mut self) -> Result<(), Violation> {
        let [last, committed] = verdict::LAST;
        self.start_consumer(last, super::knobs::Settings::new(), (0, Time::ZERO))?;
        if !self.knobs.transactions.is_empty() {
            let settings = [("isolation.level".to_owned(), "read_committed".to_owned())];
            self.start_consumer(committed, settings.into(), (0, Time::ZERO))?;
        }
        quiescence::wait_for_quiescence(&mut self.stage, READ_LIMIT_MS)
    }

    /// Produces one more record, and pauses the copier that commits it; see [`handover`].
    fn hand_over(&mut self) -> Result<(), Violation> {
        if !handover::is_possible(&self.stage) {
            return Ok(());
        }
        let producer = ProducerKnobs { keys: 0, rate: 1, settings: super::knobs::Settings::new() };
        self.start_producer("handover", &producer, self.stage.lab.now().plus_millis(500))?;
        handover::pause_next_commit(&mut self.stage)?;
        quiescence::wait_for_quiescence(&mut self.stage, READ_LIMIT_MS)
    }

    fn unjudged(&self, healed_ms: u64) -> Tally {
        Tally { is_unjudged: true, ..self.tally(healed_ms, 0) }
    }

    fn tally(&self, healed_ms: u64, written: u64) -> Tally {
        let clients = self.stage.watch.clients();
        Tally {
            virtual_ms: self.stage.lab.now().as_millis(),
            events: self.stage.events,
            faults: self.faults.count,
            sent: clients.producers.values().map(|producer| producer.sent).sum(),
            acknowledged: clients.producers.values().map(|producer| producer.acked.len() as u64).sum(),
            written,
            delivered: clients.consumers.values().map(|consumer| consumer.received.len() as u64).sum(),
            healed_ms,
            is_unjudged: false,
            hash: self.stage.lab.world().history_hash(),
        }
    }
}

fn is_down(state: NodeState) -> bool {
    matches!(state, NodeState::Down | NodeState::NoPower)
}
