//! The clients of kafka-python (`import kafka`).
//!
//! Their calls have the names and the form that `client.rs` describes, so that fault tests treat both libraries alike. A negative
//! client id tells them apart. Python validates the arguments and translates the configuration to Java's names.

mod admin;
mod consumer;
mod convert;
mod exchange;
mod producer;
mod security;

use crate::{
    Outcome,
    call::{Args, Exception, Progress, Request},
};
use consumer::KafkaConsumer;
use exchange::Exchange;
use ottla_command::files::Files;
use ottla_interpreter::Value;
use ottla_java::Clients;
use ottla_kafkatools::librdkafka::no_effect_notice;
use ottla_security::ClientSecurity;
use ottla_world::{Context, Fd, Input, Sink, Time};
use producer::KafkaProducer;
use std::collections::BTreeMap;

/// The signal that makes a program complete its futures, which the library does in a background thread. No real signal is 0.
pub(crate) const DELIVERY_SIGNAL: u8 = 0;
/// The number of producers and consumers that a program may have open.
const MAX_CLIENTS: usize = 64;

/// The open clients, by the absolute value of their ids.
#[derive(Clone, Debug, Default)]
pub(crate) struct KafkaPython {
    producers: BTreeMap<u64, KafkaProducer>,
    consumers: BTreeMap<u64, KafkaConsumer>,
    created: u64,
    /// The TLS and SASL configurations, to which calls refer by index.
    securities: Vec<ClientSecurity>,
    /// The admin or bootstrap request that the program is waiting for.
    exchange: Option<Exchange>,
    /// The program is completing futures, so it needs no further signal.
    is_delivering: bool,
}

impl KafkaPython {
    /// Whether a client call with these arguments comes from this library.
    pub(crate) fn owns(args: Args<'_>) -> bool {
        matches!(args.get(0), Value::Int(..0))
    }

    /// Whether a call fetches the results of `send()`. The library does that on another thread, so it delays no program.
    pub(crate) fn is_delivery(call: &ottla_interpreter::Call) -> bool {
        call.name == "producer.send" && KafkaPython::owns(Args(&call.args))
    }

    /// Gives an input to every client.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        self.exchange.iter_mut().for_each(|exchange| exchange.handle(cx, input));
        self.producers.values_mut().for_each(|producer| producer.handle(cx, input));
        self.consumers.values_mut().for_each(|consumer| consumer.handle(cx, input));
    }

    /// Attempts a call of the module `producer`, `consumer` or `admin`.
    pub(crate) fn call(
        &mut self,
        cx: &mut Context<'_>,
        cwd: &str,
        module: &str,
        request: &Request<'_>,
    ) -> Result<Progress, Exception> {
        let (id, continuation) = (request.args.int(0)?.unsigned_abs(), Args(request.args.list(1).unwrap_or_default()));
        let request = Request {
            args: Args(request.args.0.get(2..).unwrap_or_default()),
            since: continuation.int(1).map_or(request.since, |us| Time::from_micros(us.unsigned_abs())),
            ..*request
        };
        let progress = match (module, request.method, self.producers.get_mut(&id), self.consumers.get_mut(&id)) {
            ("admin", "security", ..) => {
                Progress::Idle(security::register(&mut self.securities, request.args, Files::new(cx), cwd)?)
            }
            ("admin", ..) => {
                if request.is_new {
                    note_idle(cx, request.args.str(5).unwrap_or_default());
                }
                let security = self.security(request.args.get(4));
                admin::call(cx, &request, security, &mut self.exchange)?
            }
            (_, "new", ..) => self.create(cx, module, request.args)?,
            ("producer", "send", ..) => self.take_reports(),
            (.., Some(producer), _) => producer.call(cx, &request)?,
            (.., Some(consumer)) => consumer.call(cx, &request)?,
            // A signal handler has closed the consumer during its poll.
            ("consumer", "poll", ..) => Progress::Idle(Value::List(Vec::new())),
            _ => return Err(Exception::Builtin("RuntimeError", "NetworkSelector closed!".to_owned())),
        };
        if request.method == "close" && matches!(progress, Progress::Done(..)) {
            self.producers.remove(&id);
            self.consumers.remove(&id);
        }
        let returned = |value| Value::List(vec![Value::None, value]);
        Ok(match progress {
            Progress::Done(value, outcome) => Progress::Done(returned(value), outcome),
            Progress::Idle(value) => Progress::Idle(returned(value)),
            Progress::Callback(event, value, outcome) => {
                let continuation = vec![convert::text(event), Value::Int(request.since.as_micros().cast_signed())];
                Progress::Done(Value::List(vec![Value::List(continuation), value]), outcome)
            }
            waiting => waiting,
        })
    }

    fn security(&self, index: &Value) -> Option<ClientSecurity> {
        let Value::Int(index) = index else { return None };
        self.securities.get(usize::try_from(*index).ok()?).cloned()
    }

    /// The first argument is a list of `[name, value]` settings, and the last is the index of the security configuration.
    fn create(&mut self, cx: &mut Context<'_>, module: &str, args: Args<'_>) -> Result<Progress, Exception> {
        if self.producers.len() + self.consumers.len() >= MAX_CLIENTS {
            let text = format!("A program may have {MAX_CLIENTS} Kafka clients. Create a client once and reuse it.");
            return Err(Exception::unsupported(text));
        }
        let settings = convert::rows(args.get(0), |pair| Ok((pair.str(0)?.to_owned(), pair.str(1)?.to_owned())))?;
        let mut settings = BTreeMap::from_iter(settings);
        note_idle(cx, &settings.remove("ottla.idle").unwrap_or_default());
        let security = args.0.last().and_then(|index| self.security(index));
        self.created += 1;
        if module == "producer" {
            self.producers.insert(self.created, KafkaProducer::new(cx, &settings, security)?);
        } else {
            self.consumers.insert(self.created, KafkaConsumer::new(cx, &settings, security, args)?);
        }
        Ok(Progress::Done(Value::Int(-self.created.cast_signed()), Outcome::Returned))
    }

    /// The next results of any producer's `send()`. The program asks until there are none.
    fn take_reports(&mut self) -> Progress {
        let reports = self.producers.values_mut().find_map(KafkaProducer::take_reports);
        self.is_delivering = reports.is_some();
        reports.unwrap_or(Progress::Idle(Value::None))
    }

    /// Whether the program must get [`DELIVERY_SIGNAL`] now.
    pub(crate) fn take_signal(&mut self) -> bool {
        // An interrupted exchange would be sent twice.
        let is_due =
            !self.is_delivering && self.exchange.is_none() && self.producers.values().any(KafkaProducer::has_reports);
        self.is_delivering |= is_due;
        is_due
    }

    /// Cancels the request of a call that a signal has interrupted.
    pub(crate) fn abandon_call(&mut self, cx: &mut Context<'_>) {
        if let Some(mut exchange) = self.exchange.take() {
            exchange.close(cx);
        }
    }

    /// The number of records whose delivery is still undecided.
    pub(crate) fn unsent(&self) -> u64 {
        self.producers.values().map(|producer| producer.client().pending()).sum()
    }

    /// The earliest wakeup time of any client.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        let producers = self.producers.values().filter_map(|producer| producer.client().next_wakeup());
        let consumers = self.consumers.values().filter_map(|consumer| consumer.client().next_wakeup());
        producers.chain(consumers).chain(self.exchange.as_ref().and_then(Exchange::next_wakeup)).min()
    }

    /// Adds the first client of each kind that `view` lacks.
    pub(crate) fn extend_view<'a>(&'a self, mut view: Clients<'a>) -> Clients<'a> {
        if view.producer.is_none() && view.consumer.is_none() {
            view.library = ottla_java::Library::KafkaPython;
        }
        view.producer = view.producer.or(self.producers.values().next().map(KafkaProducer::client));
        view.consumer = view.consumer.or(self.consumers.values().next().map(|consumer| consumer.client().inner()));
        view
    }
}

/// Says in a terminal that these arguments, which are separated by spaces, have no effect.
fn note_idle(cx: &mut Context<'_>, names: &str) {
    if matches!(cx.stdio().stderr, Sink::Terminal(_)) {
        names.split_whitespace().for_each(|name| cx.print(Fd::Stderr, no_effect_notice(name) + "\n"));
    }
}
