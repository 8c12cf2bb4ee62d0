//! `confluent_kafka.Producer`: its methods, on top of the queue of records and the transaction's state.

mod queue;
mod transaction;

use crate::{
    Outcome,
    call::{Args, Exception, Progress, Request, is_due},
    config::{Config, client_config_error},
    error::{KafkaError, Local},
    log::ClientLog,
    values::count,
};
use ottla_client::{ConnectionFailure, Producer, ProducerRecord};
use ottla_interpreter::Value;
use ottla_kafkatools::librdkafka::{Limits, producer_settings};
use ottla_world::{Context, Input, Time};
use queue::RecordQueue;
use transaction::Transaction;

/// The longest topic name that librdkafka accepts.
const MAX_TOPIC_BYTES: usize = 512;

/// A producer of a Python program.
#[derive(Clone, Debug)]
pub(crate) struct PyProducer {
    client: Producer,
    queue: RecordQueue,
    /// `None` without a `transactional.id`.
    transaction: Option<Transaction>,
}

impl PyProducer {
    /// A producer that starts to connect at once.
    pub(crate) fn new(cx: &mut Context<'_>, config: &Config) -> Result<PyProducer, Exception> {
        if !config.creates_topics() {
            return Err(Exception::unsupported("allow.auto.create.topics=false in a producer"));
        }
        let limits = Limits::read(config);
        let client = Producer::new(&producer_settings(config, &limits, &config.addresses()), &cx.resolver());
        let mut client = client
            .map_err(|error| client_config_error(&error))?
            .with_librdkafka_rules()
            .with_security(config.security());
        client.poll(cx);
        let transaction =
            config.is_set("transactional.id").then(|| Transaction::new(config.unsigned("transaction.timeout.ms")));
        Ok(PyProducer { client, queue: RecordQueue::new(limits), transaction })
    }

    /// The underlying client.
    pub(crate) fn client(&self) -> &Producer {
        &self.client
    }

    /// The name of its `partitioner`.
    pub(crate) fn partitioner(&self) -> &'static str {
        self.queue.limits.partitioner.name()
    }

    /// Removes and returns the latest connections that failed.
    pub(crate) fn take_connection_failures(&mut self) -> Vec<ConnectionFailure> {
        self.client.take_connection_failures()
    }

    /// Whether `close()` has returned.
    pub(crate) fn is_closed(&self) -> bool {
        self.client.is_closed()
    }

    /// The number of records that are neither acknowledged nor failed.
    pub(crate) fn unsent(&self) -> u64 {
        self.queue.pending_count() as u64
    }

    /// Whether the delivery reports of all its records have been served.
    pub(crate) fn is_idle(&self) -> bool {
        self.queue.len() == 0
    }

    /// Notes that `list_topics()` has fetched this topic's metadata.
    pub(crate) fn mark_known(&mut self, topic: &str) {
        self.queue.mark_known(topic);
    }

    /// The next wakeup time.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        self.client.next_wakeup().into_iter().chain(self.queue.next_wakeup()).min()
    }

    /// Handles a process input.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input, log: &mut ClientLog) {
        // Most inputs are the wakeups of the program's calls, which need no work here.
        if self.client.handle(cx, input) || is_due(self.next_wakeup(), cx.now()) {
            self.work(cx, log);
        }
    }

    /// Does the work of librdkafka's threads.
    fn work(&mut self, cx: &mut Context<'_>, log: &ClientLog) {
        self.queue.assign_partitions(cx, &mut self.client);
        self.client.poll(cx);
        let failure = self.queue.collect(cx, &mut self.client);
        if let Some(transaction) = &mut self.transaction
            && transaction.observe(cx, &mut self.client, failure, log)
        {
            self.queue.purge(cx, &mut self.client, false);
        }
        self.client.take_log();
    }

    /// Attempts a call.
    pub(crate) fn call(
        &mut self,
        cx: &mut Context<'_>,
        request: &Request<'_>,
        log: &mut ClientLog,
    ) -> Result<Progress, Exception> {
        match request.method {
            "produce" => self.produce(cx, request.args, log),
            "poll" => self.poll(cx, request),
            "flush" => self.flush(cx, request, log),
            "len" => Ok(Progress::Idle(count(self.queue.outq_len()))),
            "purge" => {
                for in_flight in
                    [false, true].into_iter().filter(|in_flight| request.args.flag(usize::from(*in_flight)))
                {
                    self.queue.purge(cx, &mut self.client, in_flight);
                }
                self.work(cx, log);
                Ok(Progress::RETURNED)
            }
            "close" => {
                // librdkafka does not abort an open transaction: it stays open until it times out.
                self.client.close_now(cx);
                Ok(Progress::RETURNED)
            }
            _ => self.transaction_call(cx, request, log),
        }
    }

    /// The arguments are topic, value, key, partition, timestamp, headers and the number of the delivery callback.
    fn produce(&mut self, cx: &mut Context<'_>, args: Args<'_>, log: &ClientLog) -> Result<Progress, Exception> {
        let header = |pair| Args::from_list(pair).and_then(|pair| Ok((pair.str(0)?.to_owned(), pair.bytes(1)?)));
        let record = ProducerRecord {
            topic: args.str(0)?.to_owned(),
            value: args.bytes(1)?,
            key: args.bytes(2)?,
            partition: Some(args.int32(3)?).filter(|partition| *partition != -1),
            timestamp_ms: Some(args.int(4)?).filter(|ms| *ms != 0).or(Some(cx.wall_ms())),
            headers: args.list(5)?.iter().map(header).collect::<Result<_, _>>()?,
        };
        let refusal = match &self.transaction {
            _ if record.topic.len() > MAX_TOPIC_BYTES => Some(Local::InvalidArg),
            Some(transaction) => transaction.produce_error(),
            None => None,
        };
        let outcome = Outcome::Queued { topic: record.topic.clone(), key: record.key.clone() };
        let queued = match refusal {
            Some(code) => Err(KafkaError::new(code).into()),
            None => self.queue.push(cx, &mut self.client, record, args.int(6).ok()),
        };
        self.work(cx, log);
        queued.map(|()| Progress::Done(Value::None, outcome)).map_err(|exception| match exception {
            Exception::Kafka(error) => error.prefixed("Unable to produce message").into(),
            other => other,
        })
    }

    /// Raises a fatal error the first time that the program polls after it.
    fn check_fatal(&mut self) -> Result<(), Exception> {
        self.transaction.as_mut().and_then(Transaction::take_fatal).map_or(Ok(()), |error| Err(error.into()))
    }

    /// Returns the next delivery reports, or `None`.
    fn poll(&mut self, cx: &Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        self.check_fatal()?;
        let deadline = request.deadline(0)?;
        Ok(match self.queue.take_reports(cx.now()) {
            Some((reports, outcome)) if self.queue.has_reports() => Progress::Callback("delivery", reports, outcome),
            Some((reports, outcome)) => Progress::Done(reports, outcome),
            None if request.is_resumed || request.follows_error || is_due(deadline, cx.now()) => {
                Progress::Idle(Value::None)
            }
            None => Progress::WaitInterruptibly(deadline),
        })
    }

    /// Returns the number of records that remain.
    fn flush(&mut self, cx: &mut Context<'_>, request: &Request<'_>, log: &ClientLog) -> Result<Progress, Exception> {
        self.check_fatal()?;
        let deadline = request.deadline(0)?;
        Ok(match self.drain(cx, log) {
            Some(callback) => callback,
            None if self.queue.len() == 0 && request.is_resumed => Progress::Done(count(0), Outcome::Returned),
            None if self.queue.len() == 0 || is_due(deadline, cx.now()) => Progress::Idle(count(self.queue.outq_len())),
            None => Progress::WaitInterruptibly(deadline),
        })
    }

    /// Sends everything without lingering, and returns the callback for the delivery reports that are ready.
    fn drain(&mut self, cx: &mut Context<'_>, log: &ClientLog) -> Option<Progress> {
        if self.queue.pending_count() > 0 {
            self.client.flush(cx);
            self.work(cx, log);
        }
        self.queue.take_reports(cx.now()).map(|(reports, outcome)| Progress::Callback("delivery", reports, outcome))
    }

    /// Logs librdkafka's warning if the producer is destroyed with records whose delivery reports were not served.
    pub(crate) fn exit(&self, cx: &mut Context<'_>, log: &mut ClientLog) {
        let (records, bytes) = (self.queue.len(), self.queue.bytes());
        if records > 0 {
            let plural = |is_many: bool| if is_many { "s" } else { "" };
            let text = format!(
                "[thrd:app]: Producer terminating with {records} message{} ({bytes} byte{}) still in queue or transit: use \
                 flush() to wait for outstanding message delivery",
                plural(records > 1),
                plural(bytes > 1)
            );
            log.line(cx, 4, "TERMINATE", &text);
        }
    }
}
