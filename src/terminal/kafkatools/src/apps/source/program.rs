//! The main loop of the sample producers. Prints each record's result (only failures with `--quiet`) and a final summary.

use crate::{
    apps::{
        app::{App, AppInfo, describe_error, number, text},
        settings::{ClientSettings, describe_config_error, read_library},
    },
    librdkafka::{Limits, Role, producer_settings},
    messages::msg,
};
use ottla_client::{
    Producer, ProducerEvent, ProducerRecord, SendId,
    {JavaError, TopicPartition, TopicState, flow::FlowFact},
};
use ottla_java::{
    Clients, Library, Tool,
    options::{Kind, OptionSpec, Parsed, flag, required_arg},
};
use ottla_wire::config::ConfigKind;
use ottla_world::{Input, Rng, Signal, Time};
use std::{collections::BTreeMap, fmt::Debug};

/// `--count`.
pub(super) const COUNT: OptionSpec = required_arg("count", Kind::Long, "N", msg!(app_produce_count));
/// `--rate`.
pub(super) const RATE: OptionSpec = required_arg("rate", Kind::Long, "N", msg!(app_rate)).or("1");
/// `--quiet`.
pub(super) const QUIET: OptionSpec = flag("quiet", msg!(app_quiet));

/// The maximum number of records per burst, and the pause after a full burst in microseconds.
const BURST: (u64, u64) = (100, 10_000);

/// A record to produce.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GeneratedRecord {
    /// The record key.
    pub key: Option<String>,
    /// The record value.
    pub value: String,
}

/// Generates records for a sample producer.
pub(crate) trait Generator: Clone + Debug + 'static {
    /// The main class.
    const CLASS: &'static str;
    /// The program's name and options, which must include `topic`, [`COUNT`], [`RATE`], [`QUIET`] and the client options.
    const ABOUT: &'static AppInfo;
    /// Parses the generator's options.
    ///
    /// # Errors
    /// An option is invalid.
    fn read(parsed: &Parsed) -> Result<Self, String>;
    /// Generates record `n`, counted from 0.
    fn generate(&mut self, n: u64, rng: &mut Rng) -> GeneratedRecord;
}

/// A program that produces a generator's records.
#[derive(Clone, Debug)]
pub(crate) struct Source<M> {
    generator: M,
    producer: Producer,
    /// What librdkafka adds, with `--client librdkafka`.
    limits: Option<Limits>,
    /// Whether librdkafka's partitioner needs the number of partitions.
    awaits_metadata: bool,
    topic: String,
    /// The number of records to produce, if limited.
    count: Option<u64>,
    interval_us: u64,
    quiet: bool,
    next_send_at: Time,
    generated: u64,
    acknowledged: u64,
    failed: u64,
    /// The values of in-flight records.
    in_flight: BTreeMap<SendId, String>,
    code: Option<u8>,
}

impl<M: Generator> App for Source<M> {
    const CLASS: &'static str = M::CLASS;
    const ABOUT: &'static AppInfo = M::ABOUT;

    fn start(tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<Source<M>, String> {
        let (settings, limits) = configure(tool, parsed, M::ABOUT.name)?;
        let rate = number(parsed, "rate", 1)?;
        if rate > 1_000_000 {
            return Err(msg!(app_rate_too_high).to_owned());
        }
        Ok(Source {
            generator: M::read(parsed)?,
            producer: Producer::new(&settings, tool).map_err(describe_config_error)?,
            limits,
            awaits_metadata: false,
            topic: text(parsed, "topic")?,
            count: parsed.has("count").then(|| number(parsed, "count", 0)).transpose()?,
            interval_us: 1_000_000u64.checked_div(rate).unwrap_or(0),
            quiet: parsed.has("quiet"),
            next_send_at: tool.cx.now(),
            generated: 0,
            acknowledged: 0,
            failed: 0,
            in_flight: BTreeMap::new(),
            code: None,
        })
    }

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        match input {
            Input::Signal(signal) => {
                self.close(tool, if *signal == Signal::Interrupt { 130 } else { 128 + signal.number() });
            }
            input => drop(self.producer.handle(tool.cx, input)),
        }
        self.producer.poll(tool.cx);
        self.send_due_records(tool);
        self.handle_send_results(tool);
        if self.is_done() {
            self.close(tool, 0);
            self.handle_send_results(tool);
        }
        self.producer.take_log().iter().for_each(|line| tool.log(line));
        if let Some(code) = self.code.filter(|_| self.producer.is_closed()) {
            let Source { generated, acknowledged, failed, .. } = self;
            tool.println(msg!(app_produced, sent = generated, acknowledged, failed));
            tool.exit(if code == 0 && *failed > 0 { 1 } else { code });
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        let is_blocked = self.producer.is_blocked() || self.awaits_metadata;
        let next_send_at = (self.has_more_to_send() && !is_blocked).then_some(self.next_send_at);
        self.producer.next_wakeup().into_iter().chain(next_send_at).min()
    }

    fn clients(&self) -> Clients<'_> {
        let clients = Clients::writing(&self.producer, &self.topic);
        let Some(limits) = &self.limits else { return clients };
        Clients { library: Library::Librdkafka, partitioner: Some(limits.partitioner.name()), ..clients }
    }
}

impl<M: Generator> Source<M> {
    fn has_more_to_send(&self) -> bool {
        self.code.is_none() && self.count.is_none_or(|count| self.generated < count)
    }

    fn is_done(&self) -> bool {
        self.code.is_none() && !self.has_more_to_send() && self.in_flight.is_empty()
    }

    fn close(&mut self, tool: &mut Tool<'_, '_>, code: u8) {
        if self.code.is_none() {
            self.code = Some(code);
            self.producer.close(tool.cx);
        }
    }

    /// Sends the records that are due. Stops while the producer is blocked, like Java's `send`.
    fn send_due_records(&mut self, tool: &mut Tool<'_, '_>) {
        let now = tool.cx.now();
        for _ in 0..BURST.0 {
            if !self.has_more_to_send() || self.producer.is_blocked() || self.next_send_at > now {
                return;
            }
            let topic = self.limits.as_ref().map(|_| self.producer.look_up_topic(now, &self.topic));
            self.awaits_metadata = topic == Some(TopicState::Unknown);
            if self.awaits_metadata {
                return self.producer.poll(tool.cx);
            }
            let GeneratedRecord { key, value } = self.generator.generate(self.generated, tool.cx.rng());
            self.generated += 1;
            let record = ProducerRecord {
                topic: self.topic.clone(),
                key: key.map(Into::into),
                value: Some(value.clone().into()),
                ..ProducerRecord::default()
            };
            if let Some(id) = self.send(tool, record, topic) {
                self.in_flight.insert(id, value);
            }
            self.next_send_at = self.next_send_at + self.interval_us;
        }
        // A burst must take time, or a very high rate would stall the virtual clock.
        self.next_send_at = now + BURST.1;
    }

    /// Sends a record. librdkafka chooses its partition, or refuses it at once if its queue is full.
    fn send(
        &mut self,
        tool: &mut Tool<'_, '_>,
        mut record: ProducerRecord,
        topic: Option<TopicState>,
    ) -> Option<SendId> {
        let (Some(limits), Some(TopicState::Exists(partitions))) = (&self.limits, topic) else {
            return Some(self.producer.send(tool.cx, record));
        };
        let (queued, bytes) =
            (self.in_flight.len() as u64, record.value.as_ref().map_or(0, |value| value.len() as u64));
        if (1..=queued).contains(&limits.max_records) || (queued + 1) * bytes > limits.max_bytes {
            let error = JavaError::kafka("BufferExhaustedException", "Local: Queue full");
            self.report_failure(tool, &String::from_utf8_lossy(record.value.as_deref().unwrap_or_default()), &error);
            let ProducerRecord { topic, key, value, .. } = record;
            tool.cx.note(FlowFact::Queued { topic: topic.clone(), count: 1 });
            tool.cx.note(FlowFact::Failed { topic, batch: None, records: vec![(key, value)], error });
            return None;
        }
        let by_key = limits.partitioner.partition(record.key.as_deref(), partitions.len() as u32);
        let chosen = by_key.unwrap_or_else(|| tool.cx.rng().below(partitions.len() as u64) as u32).cast_signed();
        record.partition = Some(chosen);
        let (partition, now) = (TopicPartition::new(&self.topic, chosen), tool.cx.now());
        Some(limits.batch(&mut self.producer, now, &partition, |producer| producer.send(tool.cx, record)))
    }

    fn report_failure(&mut self, tool: &mut Tool<'_, '_>, value: &str, error: &JavaError) {
        self.failed += 1;
        let (record, exception) = (shown(value), error.simple_name());
        tool.error_line(msg!(app_send_failed, record, exception, reason = describe_error(error)));
    }

    fn handle_send_results(&mut self, tool: &mut Tool<'_, '_>) {
        for event in self.producer.take_events() {
            let value = self.in_flight.remove(&event.send()).unwrap_or_default();
            match event {
                ProducerEvent::Delivered { topic, partition, offset, .. } => {
                    self.acknowledged += 1;
                    let location = if offset < 0 { "sent".to_owned() } else { format!("{topic}-{partition}@{offset}") };
                    if !self.quiet {
                        tool.println(format!("{location}  {}", shown(&value)));
                    }
                }
                ProducerEvent::Failed { error, .. } => self.report_failure(tool, &value, &error),
            }
        }
    }
}

fn shown(value: &str) -> String {
    value.chars().take(60).collect()
}

/// The producer's settings with Java's names, and librdkafka's limits if it is the client. Spring changes no default of a producer.
fn configure(
    tool: &mut Tool<'_, '_>,
    parsed: &Parsed,
    name: &str,
) -> Result<(BTreeMap<String, String>, Option<Limits>), String> {
    let settings = ClientSettings::read(tool, parsed)?;
    if read_library(parsed)? != Some(Library::Librdkafka) {
        return Ok((settings.for_client(ConfigKind::Producer, &[("client.id", name)]), None));
    }
    let config = settings.for_librdkafka(Role::Producer, &[])?;
    let limits = Limits::read(&config);
    let mut settings = producer_settings(&config, &limits, config.text("bootstrap.servers").unwrap_or_default());
    // Java's producer forgets the partitions when it bootstraps again, and then blocks. librdkafka goes on queueing.
    settings.insert("metadata.recovery.strategy".to_owned(), "none".to_owned());
    Ok((settings, Some(limits)))
}
