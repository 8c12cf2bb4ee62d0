//! The program's Kafka clients, and the calls that are the same for all of them.
//!
//! A method's call has the arguments `[client id, continuation, ...]` and returns `[continuation, value]`. The continuation is
//! `None` for an ordinary call and return. For a callback it is `[event, since]`, which the program passes back when it repeats
//! the call.

mod lifetime;

use crate::{
    Outcome, Position,
    admin::PyAdmin,
    call::{Args, Exception, Progress, Request},
    config::Config,
    consumer::PyConsumer,
    log::ClientLog,
    metadata::MetadataQuery,
    producer::PyProducer,
    values::count,
};
use ottla_client::{ConnectionFailure, Node};
use ottla_interpreter::{Call, Value};
use ottla_java::Clients;
use ottla_kafkatools::librdkafka::{Refused, Role, Server};
use ottla_security::ClientSecurity;
use ottla_world::{Context, Fd, Input, Sink, Time};
use std::collections::BTreeMap;

/// The number of clients that a program may have open.
const MAX_CLIENTS: usize = 64;

#[derive(Clone, Debug)]
enum Kind {
    Producer(Box<PyProducer>),
    Consumer(Box<PyConsumer>),
    Admin(Box<PyAdmin>),
}

#[derive(Clone, Debug)]
struct Client {
    kind: Kind,
    log: ClientLog,
    /// The request of `list_topics()`, while that call is in progress.
    query: Option<MetadataQuery>,
    creates_topics: bool,
    security: Option<ClientSecurity>,
}

/// The open clients, by id.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClientTable {
    open: BTreeMap<usize, Client>,
    created: usize,
    /// The idle clients in `open` that the program no longer refers to.
    unreferenced: Vec<usize>,
    /// Destroyed admin clients whose futures have not fetched their results.
    destroyed: BTreeMap<usize, Client>,
    /// The number of undelivered records in producers that were destroyed.
    discarded: u64,
}

impl ClientTable {
    /// Gives an input to every client.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        for client in self.open.values_mut() {
            client.log.observe(cx, input, || client.kind.brokers());
            client.run(cx, |client, cx| {
                if let Some((server, refused)) = client.query.as_mut().and_then(|query| query.handle(cx, input)) {
                    client.log.report_login(cx, &server, &refused, &client.kind.brokers());
                }
                match &mut client.kind {
                    Kind::Producer(producer) => producer.handle(cx, input, &mut client.log),
                    Kind::Consumer(consumer) => consumer.handle(cx, input, &mut client.log),
                    Kind::Admin(admin) => admin.handle(cx, input),
                }
                for ConnectionFailure { node, elapsed_ms, stage, cause } in client.kind.take_connection_failures() {
                    let (server, refused) =
                        (Server { host: node.host, port: node.port }, Refused { cause, stage, elapsed_ms });
                    client.log.report_login(cx, &server, &refused, &client.kind.brokers());
                }
            });
        }
    }

    /// Attempts a call of the module `producer`, `consumer` or `admin`.
    pub(crate) fn call(
        &mut self,
        cx: &mut Context<'_>,
        cwd: &str,
        module: &str,
        request: &Request<'_>,
    ) -> Result<Progress, Exception> {
        let args = request.args;
        if request.method == "new" {
            return self.create(cx, cwd, module, args);
        }
        let id = usize::try_from(args.int(0)?).unwrap_or(0);
        let closed = || Exception::Builtin("RuntimeError", "Producer has been closed".to_owned());
        let client = self.open.get_mut(&id).or(self.destroyed.get_mut(&id)).ok_or_else(closed)?;
        let continuation = Args(args.list(1).unwrap_or_default());
        let event = continuation.optional_str(0)?;
        let request = Request {
            args: Args(args.0.get(2..).unwrap_or_default()),
            since: continuation.int(1).map_or(request.since, |us| Time::from_micros(us.unsigned_abs())),
            is_resumed: event.is_some_and(|event| !matches!(event, "error" | "log")),
            follows_error: event == Some("error"),
            ..*request
        };
        let progress = client.run(cx, |client, cx| client.call(cx, &request))?;
        if matches!(&client.kind, Kind::Producer(producer) if producer.is_closed()) {
            self.open.remove(&id);
        }
        self.destroyed.retain(|_, client| matches!(&client.kind, Kind::Admin(admin) if admin.has_responses()));
        let returned = |value| Value::List(vec![Value::None, value]);
        Ok(match progress {
            Progress::Done(value, outcome) => Progress::Done(returned(value), outcome),
            Progress::Idle(value) => Progress::Idle(returned(value)),
            Progress::Callback(event, value, outcome) => {
                let since = Value::Int(request.since.as_micros().cast_signed());
                let continuation = Value::List(vec![Value::Str(event.to_owned()), since]);
                Progress::Done(Value::List(vec![continuation, value]), outcome)
            }
            waiting => waiting,
        })
    }

    /// Creates a client. The arguments are its properties, and whether it has an `error_cb` and a `logger`.
    fn create(&mut self, cx: &mut Context<'_>, cwd: &str, module: &str, args: Args<'_>) -> Result<Progress, Exception> {
        if self.open.len() >= MAX_CLIENTS {
            self.destroy_unreferenced(cx);
        }
        let is_open =
            |client: &&Client| !matches!(&client.kind, Kind::Consumer(consumer) if consumer.client().is_none());
        if self.open.values().filter(is_open).count() >= MAX_CLIENTS {
            let text = format!("A program may have {MAX_CLIENTS} Kafka clients. Create a client once and reuse it.");
            return Err(Exception::unsupported(text));
        }
        let role = match module {
            "producer" => Role::Producer,
            "consumer" => Role::Consumer,
            _ => Role::Admin,
        };
        let config = Config::read(role, args.list(0)?, cx, cwd)?;
        let id = self.created + 1;
        let mut log = ClientLog::new(&config, id, args.flag(1));
        if args.flag(2) {
            log.queue_lines();
        }
        let mut created = None;
        let outputs = cx.capture_outputs(|cx| {
            created = Some(match role {
                Role::Producer => PyProducer::new(cx, &config).map(|client| Kind::Producer(Box::new(client))),
                Role::Consumer => PyConsumer::new(cx, &config).map(|client| Kind::Consumer(Box::new(client))),
                Role::Admin => PyAdmin::new(cx, &config).map(|client| Kind::Admin(Box::new(client))),
            });
        });
        let kind = created.expect("capture_outputs() runs its closure")?;
        config.warnings().iter().for_each(|(level, facility, text)| log.line(cx, *level, facility, text));
        log.forward(cx, outputs);
        if matches!(cx.stdio().stderr, Sink::Terminal(_)) {
            config.idle_notices().for_each(|notice| cx.print(Fd::Stderr, notice + "\n"));
        }
        self.open.insert(
            id,
            Client { kind, log, query: None, creates_topics: config.creates_topics(), security: config.security() },
        );
        self.created = id;
        Ok(Progress::Done(count(id), Outcome::Returned))
    }

    /// Sends the commits that have waited for the program's next call, and returns their offsets.
    pub(crate) fn send_late_commits(&mut self, cx: &mut Context<'_>) -> Vec<Position> {
        let send = |client: &mut Client, cx: &mut Context<'_>| match &mut client.kind {
            Kind::Consumer(consumer) => consumer.send_late_commit(cx),
            Kind::Producer(_) | Kind::Admin(_) => Vec::new(),
        };
        self.open.values_mut().flat_map(|client| client.run(cx, send)).collect()
    }

    /// Destroys the clients of a program that has ended.
    pub(crate) fn exit(&mut self, cx: &mut Context<'_>) {
        for mut client in std::mem::take(&mut self.open).into_values() {
            client.run(cx, |client, cx| match &mut client.kind {
                Kind::Producer(producer) => producer.exit(cx, &mut client.log),
                // A consumer that was not closed neither commits nor leaves its group.
                Kind::Consumer(_) | Kind::Admin(_) => {}
            });
        }
    }

    /// The number of records whose delivery is still undecided, or was when their producer was destroyed.
    pub(crate) fn unsent(&self) -> u64 {
        let unsent = |client: &Client| if let Kind::Producer(producer) = &client.kind { producer.unsent() } else { 0 };
        self.discarded + self.open.values().map(unsent).sum::<u64>()
    }

    /// The earliest wakeup time of any client.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        let wakeups = |client: &Client| {
            let own = match &client.kind {
                Kind::Producer(producer) => producer.next_wakeup(),
                Kind::Consumer(consumer) => consumer.next_wakeup(),
                Kind::Admin(admin) => admin.client().next_wakeup(),
            };
            own.into_iter().chain(client.query.as_ref().and_then(MetadataQuery::next_wakeup))
        };
        self.open.values().flat_map(wakeups).min()
    }

    /// The first client of each kind.
    pub(crate) fn view(&self) -> Clients<'_> {
        let mut view = Clients { library: ottla_java::Library::Librdkafka, ..Clients::default() };
        for client in self.open.values() {
            match &client.kind {
                Kind::Producer(producer) => {
                    view.producer.get_or_insert(producer.client());
                    view.partitioner.get_or_insert(producer.partitioner());
                }
                Kind::Consumer(consumer) => view.consumer = view.consumer.or(consumer.client()),
                Kind::Admin(admin) => view.admin = view.admin.or(Some(admin.client())),
            }
        }
        view
    }
}

/// Whether a call continues a client's method after a callback.
pub(crate) fn is_continuation(call: &Call) -> bool {
    let is_method = matches!(call.name.split_once('.'), Some(("producer" | "consumer" | "admin", _)));
    is_method && matches!(call.args.get(1), Some(Value::List(_)))
}

impl Kind {
    fn take_connection_failures(&mut self) -> Vec<ConnectionFailure> {
        match self {
            Kind::Producer(producer) => producer.take_connection_failures(),
            Kind::Consumer(consumer) => consumer.take_connection_failures(),
            Kind::Admin(admin) => admin.take_connection_failures(),
        }
    }

    fn brokers(&self) -> Vec<&Node> {
        match self {
            Kind::Producer(producer) => producer.client().brokers(),
            Kind::Consumer(consumer) => consumer.client().map(|client| client.brokers()).unwrap_or_default(),
            Kind::Admin(admin) => admin.client().brokers(),
        }
    }
}

impl Client {
    /// Runs `work`, and lets the log see the connections that it opens and closes.
    fn run<T>(&mut self, cx: &mut Context<'_>, work: impl FnOnce(&mut Client, &mut Context<'_>) -> T) -> T {
        let mut result = None;
        let outputs = cx.capture_outputs(|cx| result = Some(work(self, cx)));
        self.log.forward(cx, outputs);
        result.expect("capture_outputs() runs its closure")
    }

    fn call(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        if request.method == "list_topics" {
            return self.list_topics(cx, request);
        }
        let polls = matches!(request.method, "poll" | "consume" | "flush" | "close");
        if polls
            && (request.is_new || request.method != "close")
            && !request.is_resumed
            && let Some(lines) = self.log.take_lines()
        {
            return Ok(Progress::Callback("log", lines, Outcome::Returned));
        }
        let progress = match &mut self.kind {
            Kind::Producer(producer) => producer.call(cx, request, &mut self.log),
            Kind::Consumer(consumer) => consumer.call(cx, request, &mut self.log),
            Kind::Admin(admin) => admin.call(cx, request),
        }?;
        let serves_errors = polls && matches!(progress, Progress::Idle(_) | Progress::WaitInterruptibly(_));
        Ok(match serves_errors.then(|| self.log.take_error()).flatten() {
            Some(error) => Progress::Callback("error", error.to_value(), Outcome::Returned),
            None => progress,
        })
    }

    fn list_topics(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let (topic, deadline) = (request.args.optional_str(0)?, request.deadline(1)?);
        let mut query = self.query.take().unwrap_or_else(|| {
            MetadataQuery::new(
                cx,
                self.log.addresses(&self.kind.brokers()),
                topic,
                self.creates_topics,
                &self.log,
                self.security.clone(),
            )
        });
        let progress = query.progress(cx, deadline)?;
        if matches!(progress, Progress::Wait(_)) {
            self.query = Some(query);
        } else if let (Kind::Producer(producer), Some(topic)) = (&mut self.kind, topic) {
            producer.mark_known(topic);
        }
        Ok(progress)
    }
}
