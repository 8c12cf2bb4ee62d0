//! The processor's consumer: Java's or librdkafka's, behind the calls that the main loop makes.

use super::options::{CommitStrategy, Options};
use crate::{
    apps::settings::{ClientSettings, describe_config_error},
    librdkafka::{Role, consumer_settings},
};
use ottla_client::{
    ConsumeError, Consumer, ConsumerEvent, ConsumerRecord, JavaError, OffsetAndMetadata, PartitionOffset, RdCallback,
    RdConsumer, RdMessage, Rebalance, RebalanceKind, TopicPartition,
    flow::{Handling, Reporting},
};
use ottla_java::{Library, Tool};
use ottla_wire::config::ConfigKind;
use ottla_world::{Context, Input, Time};
use std::collections::BTreeMap;

pub(super) type Offsets = BTreeMap<TopicPartition, OffsetAndMetadata>;

/// The timeout of a librdkafka application's `poll`. Each call restarts `max.poll.interval.ms`.
const POLL_TIMEOUT_MS: u64 = 1000;
/// The defaults without `--client`, with which a lesson gets to its point sooner.
const LESSON_DEFAULTS: [(&str, &str); 2] = [("auto.offset.reset", "earliest"), ("session.timeout.ms", "6000")];

#[derive(Clone, Debug)]
pub(super) enum Client {
    Java(Box<Consumer>),
    /// With the events of its callbacks, in the form of Java's.
    Librdkafka(Box<RdConsumer>, Vec<ConsumerEvent>),
}

impl Client {
    /// Creates a consumer that has subscribed to its topic.
    pub(super) fn new(
        tool: &mut Tool<'_, '_>,
        settings: &ClientSettings,
        options: &Options,
        name: &str,
    ) -> Result<Client, String> {
        let auto = (options.commit == CommitStrategy::Auto).to_string();
        let (fixed, topics) = ([("group.id", &*options.group), ("enable.auto.commit", &auto)], [options.topic.clone()]);
        if options.library == Some(Library::Librdkafka) {
            let config = settings.for_librdkafka(Role::Consumer, &fixed)?;
            let servers = config.text("bootstrap.servers").unwrap_or_default();
            let (settings, own) = consumer_settings(&config, servers).map_err(|error| error.to_string())?;
            let consumer = RdConsumer::new(tool.cx, &settings, own).map_err(describe_config_error)?;
            let mut consumer = consumer.with_reporting(Reporting::Processed);
            consumer.subscribe(tool.cx, &topics).map_err(|error| format!("{error:?}"))?;
            return Ok(Client::Librdkafka(Box::new(consumer), Vec::new()));
        }
        let mut defaults = vec![("client.id", name)];
        defaults.extend(LESSON_DEFAULTS.into_iter().filter(|_| options.library.is_none()));
        let mut config = settings.for_client(ConfigKind::Consumer, &defaults);
        config.extend(fixed.map(|(name, value)| (name.to_owned(), value.to_owned())));
        let mut consumer =
            Consumer::new(&config, tool).map_err(describe_config_error)?.with_reporting(Reporting::Processed);
        consumer.subscribe(&topics).map_err(describe_config_error)?;
        Ok(Client::Java(Box::new(consumer)))
    }

    pub(super) fn inner(&self) -> &Consumer {
        match self {
            Client::Java(consumer) => consumer,
            Client::Librdkafka(consumer, _) => consumer.inner(),
        }
    }

    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        match self {
            Client::Java(consumer) => consumer.handle(cx, input),
            Client::Librdkafka(consumer, _) => consumer.handle(cx, input),
        };
    }

    /// Does what is due while the application is in `poll` or `close`, or else is at work.
    pub(super) fn advance(&mut self, cx: &mut Context<'_>, is_polling: bool) {
        match self {
            Client::Java(consumer) if is_polling => consumer.poll(cx),
            Client::Java(consumer) => consumer.keep_alive(cx),
            Client::Librdkafka(consumer, events) if is_polling => run_callbacks(consumer, cx, events),
            Client::Librdkafka(..) => {}
        }
    }

    /// The next records. librdkafka returns one at a time.
    pub(super) fn poll_records(&mut self, cx: &mut Context<'_>) -> Vec<ConsumerRecord> {
        let (consumer, events) = match self {
            Client::Java(consumer) => return consumer.poll_records(cx),
            Client::Librdkafka(consumer, events) => (consumer, events),
        };
        loop {
            run_callbacks(consumer, cx, events);
            let available = consumer.fill(cx, 1);
            match consumer.take(cx, available).pop() {
                None => return Vec::new(),
                Some(RdMessage::Record(record)) => return vec![record],
                Some(RdMessage::Error(error)) => {
                    events.extend(fatal(error).map(|error| ConsumerEvent::Failed { error }))
                }
            }
        }
    }

    pub(super) fn report(&mut self, cx: &mut Context<'_>, handling: Handling, records: &[ConsumerRecord]) {
        match self {
            Client::Java(consumer) => consumer.report(cx, handling, records),
            Client::Librdkafka(consumer, _) => consumer.report_records(cx, handling, records),
        }
    }

    /// Marks offsets for librdkafka's next automatic commit, if `enable.auto.offset.store` is off.
    pub(super) fn store(&mut self, offsets: &Offsets) {
        if let Client::Librdkafka(consumer, _) = self {
            // It is refused if offsets are stored automatically, or the partition has moved.
            _ = consumer.store_offsets(offsets.iter().map(partition_offset).collect());
        }
    }

    /// Starts a synchronous commit, whose result is an event.
    pub(super) fn commit(&mut self, cx: &mut Context<'_>, offsets: Offsets) {
        match self {
            Client::Java(consumer) => consumer.commit(cx, Some(offsets)),
            Client::Librdkafka(consumer, _) => {
                _ = consumer.commit(cx, Some(offsets.iter().map(partition_offset).collect()), true)
            }
        }
    }

    /// Returns to these offsets, in the partitions that are still assigned.
    pub(super) fn seek(&mut self, cx: &mut Context<'_>, offsets: &Offsets) {
        for entry in offsets {
            match self {
                Client::Java(consumer) => _ = consumer.seek(entry.0, entry.1.offset),
                Client::Librdkafka(consumer, _) => _ = consumer.seek(cx, &partition_offset(entry)),
            }
        }
    }

    pub(super) fn close(&mut self, cx: &mut Context<'_>) {
        match self {
            Client::Java(consumer) => consumer.close(cx),
            Client::Librdkafka(consumer, events) => {
                consumer.close(cx);
                run_callbacks(consumer, cx, events);
            }
        }
    }

    pub(super) fn take_events(&mut self) -> Vec<ConsumerEvent> {
        let (consumer, events) = match self {
            Client::Java(consumer) => return consumer.take_events(),
            Client::Librdkafka(consumer, events) => (consumer, events),
        };
        if let Some(result) = consumer.take_commit_result() {
            let offsets =
                result.offsets.into_iter().map(|at| (at.partition, OffsetAndMetadata::new(at.offset))).collect();
            let error = result.error.map(|error| JavaError::kafka("CommitFailedException", format!("{error:?}")));
            events.push(ConsumerEvent::Committed { offsets, error });
        }
        std::mem::take(events)
    }

    pub(super) fn log(&mut self, tool: &mut Tool<'_, '_>) {
        match self {
            Client::Java(consumer) => consumer.take_log().iter().for_each(|line| tool.log(line)),
            Client::Librdkafka(consumer, _) => drop((consumer.take_log(), consumer.take_warnings())),
        }
    }

    pub(super) fn next_wakeup(&self, is_polling: bool) -> Option<Time> {
        match self {
            Client::Java(consumer) if is_polling => consumer.next_poll(),
            Client::Java(consumer) => consumer.next_wakeup(),
            Client::Librdkafka(consumer, _) => {
                let polled_at = consumer.inner().polled_at().filter(|_| is_polling);
                consumer.next_wakeup().into_iter().chain(polled_at.map(|at| at.plus_millis(POLL_TIMEOUT_MS))).min()
            }
        }
    }
}

fn run_callbacks(consumer: &mut RdConsumer, cx: &mut Context<'_>, events: &mut Vec<ConsumerEvent>) {
    while let Some(callback) = consumer.next_callback(cx) {
        let RdCallback::Rebalance(Rebalance { kind, partitions }) = callback else { continue };
        consumer.finish_rebalance(cx);
        events.push(match kind {
            RebalanceKind::Assign => ConsumerEvent::Assigned { partitions },
            RebalanceKind::Revoke => ConsumerEvent::Revoked { partitions },
            RebalanceKind::Lost => ConsumerEvent::Lost { partitions },
        });
    }
}

/// The errors after which an application stops. librdkafka recovers from the others.
fn fatal(error: ConsumeError) -> Option<JavaError> {
    match error {
        ConsumeError::Other(error) => Some(error),
        ConsumeError::Fatal(_) | ConsumeError::NoCommittedOffset(_) | ConsumeError::OutOfRange(..) => {
            Some(JavaError::kafka("KafkaException", format!("{error:?}")))
        }
        _ => None,
    }
}

fn partition_offset((partition, at): (&TopicPartition, &OffsetAndMetadata)) -> PartitionOffset {
    PartitionOffset { leader_epoch: at.leader_epoch, ..PartitionOffset::new(partition, at.offset) }
}
