//! kcat's top-level state machine. Every mode starts by fetching metadata.

use super::{
    consume::KcatConsumer,
    input::InputBuffer,
    metadata,
    metadata_request::{MetadataLookup, MetadataReply, Outcome, log},
    missing_topic::MissingTopic,
    options::{EarlyExit, Mode, Options, StartOffset, StartupContext, VERSION, usage},
    produce::KcatProducer,
    query::{Query, bounds_by_partition, spec},
    security::{LoginFailure, Release, SecurityError, describe_failure, read_security},
};
use ottla_client::{DisconnectCause, JavaError, Jvm, TopicPartition};
use ottla_collections::StableSort;
use ottla_command::files::{Files, resolve};
use ottla_java::{Clients, Main, Tool};
use ottla_wire::schema::quoted;
use ottla_world::{Input, Signal, Source, Time};
use std::collections::BTreeMap;

/// The delay between metadata requests while a topic is being auto-created.
const METADATA_RETRY_MS: u64 = 100;
/// The metadata timeout for `-P` and `-G`, which ignore `-m`.
const UNLIMITED_TIMEOUT_MS: u64 = 86_400_000;

/// The `kcat` tool.
#[derive(Clone, Debug, Default)]
pub(crate) struct Kcat {
    options: Option<Options>,
    phase: Phase,
    input: InputBuffer,
    /// A signal arrived while reading input. kcat exits when the read returns.
    interrupted: bool,
    absent_topic: MissingTopic,
    /// Whether "All broker connections are down" has been reported.
    all_brokers_down: bool,
    /// The last logged reason for a failed login, by broker name.
    failed_logins: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Default)]
enum Phase {
    #[default]
    Starting,
    FetchingMetadata(MetadataLookup),
    /// Looking up a `-G` topic by name to get its error, because the list of all topics omits it.
    ExplainingTopic(MetadataLookup, String),
    /// Waiting for topic auto-creation. Metadata is requested again at this time.
    AwaitingTopic(Time),
    /// Looking up offsets for `-Q`. Holds the partitions in output order.
    Querying(Box<Query>, Vec<TopicPartition>),
    /// Looking up the starting offsets for `-C`. Holds the leader ID of each partition.
    ListingOffsets(Box<Query>, BTreeMap<TopicPartition, i32>),
    Produce(Box<KcatProducer>),
    Consume(Box<KcatConsumer>),
    Done,
}

impl Main for Kcat {
    const CLASS: &'static str = "kcat";

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        match input {
            Input::Start => self.start(tool),
            Input::Stdin(data) => self.input.push(data),
            Input::StdinClosed => self.input.end(),
            Input::Signal(signal) => self.signal(tool, *signal),
            _ => {}
        }
        if let Some(mut options) = self.options.take() {
            if !matches!(self.phase, Phase::Starting) || !self.initialize_or_exit(tool, &mut options) {
                self.drive(tool, &options, input);
                self.log_failed_logins(tool, &options);
            }
            self.options = Some(options);
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        match &self.phase {
            Phase::FetchingMetadata(lookup) => {
                [lookup.next_wakeup(), self.absent_topic.wakes_at].into_iter().flatten().min()
            }
            Phase::ExplainingTopic(lookup, _) => lookup.next_wakeup(),
            Phase::AwaitingTopic(at) => Some(*at),
            Phase::Querying(query, _) | Phase::ListingOffsets(query, _) => query.next_wakeup(),
            Phase::Produce(producing) => producing.next_wakeup(),
            Phase::Consume(consuming) => consuming.next_wakeup(),
            Phase::Starting | Phase::Done => None,
        }
    }

    fn clients(&self) -> Clients<'_> {
        let topic = self.options.as_ref().and_then(|options| Some((&options.mode, options.topic.as_deref()?)));
        let base = match topic {
            Some((Mode::Produce, topic)) => Clients { target: Some(topic), ..Clients::default() },
            Some((Mode::Consume, topic)) => Clients { source: Some(topic), ..Clients::default() },
            _ => Clients::default(),
        };
        let partitioner = self.options.as_ref().map(|options| options.settings.partitioner.name());
        let base = Clients { library: ottla_java::Library::Librdkafka, partitioner, ..base };
        match &self.phase {
            Phase::Produce(producing) => Clients { producer: Some(producing.producer()), ..base },
            Phase::Consume(consuming) => Clients { consumer: Some(consuming.consumer()), ..base },
            _ => base,
        }
    }
}

/// Prints the result of `-Q`.
fn print_offsets(
    tool: &mut Tool<'_, '_>,
    json: bool,
    partitions: &[TopicPartition],
    responses: &[BTreeMap<TopicPartition, i64>],
) {
    let mut topics: Vec<(&str, String)> = Vec::new();
    for TopicPartition { topic, partition } in partitions {
        let key = TopicPartition::new(topic.as_str(), *partition);
        let offset = responses.iter().find_map(|offsets| offsets.get(&key)).copied().unwrap_or(-1);
        if !json {
            tool.println(format!("{topic} [{partition}] offset {offset}"));
            continue;
        }
        if topics.last().is_none_or(|(last, _)| last != topic) {
            topics.push((topic.as_str(), String::new()));
        }
        if let Some((_, text)) = topics.last_mut() {
            text.push_str(&format!(",\"{partition}\":{{\"partition\":{partition},\"offset\":{offset}}}"));
        }
    }
    if json {
        let topic = |(name, rest): &(&str, String)| format!("{0}:{{\"topic\":{0}{rest}}}", quoted(name));
        tool.print(format!("{{{}}}", topics.iter().map(topic).collect::<Vec<_>>().join(",")).as_bytes());
    }
}

/// Prints non-fatal errors.
fn print_errors(tool: &mut Tool<'_, '_>, options: &Options, errors: &[String]) {
    let shown = errors.iter().filter(|_| !options.quiet);
    shown.for_each(|failure| tool.error_line(format!("% ERROR: {failure}")));
}

impl Kcat {
    fn start(&mut self, tool: &mut Tool<'_, '_>) {
        let args = tool.invocation.args.clone();
        let is_terminal = matches!(tool.cx.stdio().stdin, Source::Terminal(_));
        self.input = InputBuffer::new(is_terminal);
        self.absent_topic = MissingTopic::new(tool.cx.now());
        let variables = tool.invocation.env.variables.clone();
        let mut startup = StartupContext {
            is_terminal,
            variables: &variables,
            file: &mut |path: &str| tool.read_file(path),
            notices: Vec::new(),
        };
        let read = Options::read(&args, &mut startup);
        let notices = startup.notices;
        notices.iter().for_each(|notice| tool.eprintln(notice));
        match read {
            Ok(options) => self.options = Some(options),
            Err(EarlyExit::Usage(message)) => {
                tool.error_line(format!("Error: {message}"));
                tool.eprintln(format!("\n{}", usage()));
                tool.exit(1);
            }
            Err(EarlyExit::Line(line)) => {
                tool.eprintln(line);
                tool.exit(1);
            }
            Err(EarlyExit::Version) => {
                tool.println(VERSION);
                tool.exit(0);
            }
            Err(EarlyExit::Output(text)) => {
                tool.print(text.as_bytes());
                tool.exit(0);
            }
            Err(EarlyExit::UnitTests) => tool.exit(0),
            Err(EarlyExit::Help) => {
                tool.println(usage());
                tool.exit(0);
            }
        }
    }

    fn signal(&mut self, tool: &mut Tool<'_, '_>, signal: Signal) {
        let produces = self.options.as_ref().is_some_and(|options| options.mode == Mode::Produce);
        match &mut self.phase {
            Phase::Consume(consuming) => consuming.close(tool, 0),
            // A signal does not interrupt the read, and kcat checks for it only afterwards.
            _ if produces && !self.input.has_ended => self.interrupted = true,
            Phase::Produce(producing) => {
                let code = producing.code();
                self.stop(tool, code);
            }
            _ if produces => self.stop(tool, 0),
            _ => tool.exit(if signal == Signal::Interrupt { 130 } else { 128 + signal.number() }),
        }
    }

    fn stop(&mut self, tool: &mut Tool<'_, '_>, code: u8) {
        self.phase = Phase::Done;
        tool.exit(code);
    }

    fn fail(&mut self, tool: &mut Tool<'_, '_>, text: &str) {
        tool.error_line(format!("% ERROR: {text}"));
        self.stop(tool, 1);
    }

    /// Validates the configuration, warns about ignored properties and opens input files. Returns true if kcat has exited.
    fn initialize_or_exit(&mut self, tool: &mut Tool<'_, '_>, options: &mut Options) -> bool {
        let role = options.role();
        if let Some(reason) = options.settings.refusal(options.consumes(), Release::Kcat) {
            if options.mode == Mode::Produce && options.settings.is_transactional() {
                tool.eprintln("% Using transactional producer");
            }
            self.fail(tool, &format!("Failed to create {role}: {reason}"));
            return true;
        }
        if options.settings.is_secured() {
            let read_file = |path: &str| Files::new(tool.cx).read_all(&resolve(&tool.invocation.cwd, path));
            match read_security(&options.settings, Release::Kcat, &read_file) {
                Ok(security) => options.security = security,
                Err(SecurityError::Invalid(reason) | SecurityError::Unsupported(reason)) => {
                    self.fail(tool, &format!("Failed to create {role}: {reason}"));
                    return true;
                }
            }
        }
        tool.print_hints(crate::librdkafka::own_idle_notices(|property| options.settings.value(property.name)));
        let mut warn =
            |level: u8, facility: &str, text: &str| log(tool, level, facility, role, &format!("[thrd:app]: {text}"));
        if let Some(complaint) = &options.servers.complaint {
            warn(4, "BROKER", complaint);
        }
        for text in options.settings.ignored(options.consumes(), matches!(options.mode, Mode::Group(_))) {
            warn(4, "CONFWARN", &text);
        }
        for text in options.settings.unused_sasl() {
            warn(4, "CONFWARN", &format!("Configuration {text}"));
        }
        // The coordinator of a group counts as a broker.
        if options.servers.all.is_empty() && options.settings.group().is_none() {
            let text = "No `bootstrap.servers` configured: client will not be able to connect to Kafka cluster";
            warn(5, "CONFWARN", text);
        }
        if options.mode != Mode::Produce {
            return false;
        }
        if let Some(reason) = options.settings.topic_refusal() {
            let topic = options.topic.as_deref().unwrap_or_default();
            let text = format!("[thrd:app]: Incompatible configuration settings for topic \"{topic}\": {reason}");
            log(tool, 3, "TOPICCONF", role, &text);
            self.fail(tool, &format!("Failed to create topic {topic}: Local: Invalid argument or configuration"));
            return true;
        }
        !options.operands.is_empty() && !self.open_files(tool, options)
    }

    /// Logs the handshakes that failed after the first metadata arrived, such as with a broker's advertised host name.
    fn log_failed_logins(&mut self, tool: &mut Tool<'_, '_>, options: &Options) {
        let failures = match &mut self.phase {
            Phase::Querying(query, _) | Phase::ListingOffsets(query, _) => query.take_connection_failures(),
            Phase::Produce(producing) => producing.take_connection_failures(),
            Phase::Consume(consuming) => consuming.take_connection_failures(),
            _ => return,
        };
        for failed in
            failures.iter().filter(|failed| matches!(failed.cause, DisconnectCause::Login(_)) && !options.quiet)
        {
            let LoginFailure { level, reason, state, .. } =
                describe_failure(&failed.cause, failed.stage, Release::Kcat);
            let id = if failed.node.id < 0 { "bootstrap".to_owned() } else { failed.node.id.to_string() };
            let name = format!("{}{}:{}/{id}", options.settings.scheme(), failed.node.host, failed.node.port);
            if self.failed_logins.insert(name.clone(), reason.clone()).as_ref() != Some(&reason) {
                let text = format!("[thrd:{name}]: {name}: {reason} (after {}ms in state {state})", failed.elapsed_ms);
                log(tool, level, "FAIL", options.role(), &text);
            }
        }
    }

    /// Loads the input files. Returns false if kcat has exited.
    fn open_files(&mut self, tool: &mut Tool<'_, '_>, options: &Options) -> bool {
        let missing = "No such file or directory";
        if options.by_lines {
            let read = match options.operands.as_slice() {
                [file] => tool.read_bytes(file).ok_or_else(|| format!("Cannot open {file}: {missing}")),
                _ => Err("Only one file allowed for line mode (-l)".to_owned()),
            };
            match read {
                Ok(data) => self.input = InputBuffer::lines(data.to_vec()),
                Err(reason) => self.fail(tool, &reason),
            }
            return !matches!(self.phase, Phase::Done);
        }
        let (mut files, count) = (Vec::new(), options.operands.len());
        for file in &options.operands {
            match tool.read_bytes(file) {
                Some(data) => files.push(data.to_vec()),
                None if options.quiet => {}
                None => tool.error_line(format!("% Failed to open {file}: {missing}")),
            }
        }
        if files.is_empty() {
            self.stop(tool, 1);
            return false;
        }
        if files.len() < count && !options.quiet {
            tool.error_line(format!("% Failed to produce from {}/{count} files", count - files.len()));
        }
        self.input = InputBuffer::files(files);
        true
    }

    fn lookup(tool: &Tool<'_, '_>, options: &Options) -> Phase {
        let topic = options.topic.as_deref().filter(|_| !matches!(options.mode, Mode::Query | Mode::Group(_)));
        let auto_create = matches!(options.mode, Mode::Produce | Mode::List);
        let waits_forever = matches!(options.mode, Mode::Produce | Mode::Group(_));
        let timeout_ms = if waits_forever { UNLIMITED_TIMEOUT_MS } else { options.timeout_ms };
        Phase::FetchingMetadata(MetadataLookup::new(tool, options, topic, auto_create, timeout_ms))
    }

    /// Expires queued records while the producer waits for metadata. Returns true if kcat has exited.
    fn expire_queued_records(&mut self, tool: &mut Tool<'_, '_>, options: &Options) -> bool {
        let waits =
            options.mode == Mode::Produce && matches!(self.phase, Phase::FetchingMetadata(_) | Phase::AwaitingTopic(_));
        let code = if waits { self.absent_topic.fail_expired(tool, options, &mut self.input) } else { None };
        code.is_some_and(|code| {
            self.stop(tool, code);
            true
        })
    }

    fn drive(&mut self, tool: &mut Tool<'_, '_>, options: &Options, input: &Input) {
        if self.expire_queued_records(tool, options) {
            return;
        }
        match std::mem::take(&mut self.phase) {
            Phase::Starting => match &options.mode {
                Mode::Group(_) if options.operands.is_empty() => {
                    self.fail(tool, "Failed to subscribe to 0 topics: Local: Invalid argument or configuration\n");
                }
                mode => {
                    if matches!(mode, Mode::Group(_)) && !options.quiet {
                        tool.eprintln("% Waiting for group rebalance");
                    }
                    self.phase = Kcat::lookup(tool, options);
                    self.drive(tool, options, &Input::Wake);
                }
            },
            Phase::FetchingMetadata(mut lookup) => match lookup.advance(tool, input) {
                Outcome::Waiting => self.await_metadata(tool, options, lookup),
                Outcome::Received(reply) => {
                    if !matches!(options.mode, Mode::List | Mode::Query) {
                        print_errors(tool, options, &lookup.take_errors());
                    }
                    self.on_metadata(tool, options, &reply);
                }
                Outcome::TimedOut => self.on_metadata_timeout(tool, options),
            },
            Phase::ExplainingTopic(mut lookup, topic) => match lookup.advance(tool, input) {
                Outcome::Waiting => self.phase = Phase::ExplainingTopic(lookup, topic),
                outcome => self.explain_topic(tool, options, &topic, outcome),
            },
            Phase::AwaitingTopic(at) if at <= tool.cx.now() => {
                self.phase = Kcat::lookup(tool, options);
                self.drive(tool, options, &Input::Wake);
            }
            Phase::Querying(mut query, partitions) => match query.advance(tool, input) {
                None => self.phase = Phase::Querying(query, partitions),
                Some(Err(error)) => self.fail(tool, &format!("offsets_for_times failed: {}", error.text())),
                Some(Ok(responses)) => {
                    print_offsets(tool, options.json, &partitions, &responses);
                    self.stop(tool, 0);
                }
            },
            Phase::ListingOffsets(mut query, leaders) => match query.advance(tool, input) {
                None => self.phase = Phase::ListingOffsets(query, leaders),
                Some(Err(error)) => self.fail(tool, error.text()),
                Some(Ok(responses)) => self.start_consuming(tool, options, &responses, &leaders),
            },
            Phase::Produce(mut producing) => {
                self.feed(tool, options, &mut producing);
                match producing.advance(tool, options, input) {
                    Some(code) => self.stop(tool, code),
                    None => self.phase = Phase::Produce(producing),
                }
            }
            Phase::Consume(mut consuming) => match consuming.advance(tool, options, input) {
                Some(code) => self.stop(tool, code),
                None => self.phase = Phase::Consume(consuming),
            },
            phase @ (Phase::AwaitingTopic(_) | Phase::Done) => self.phase = phase,
        }
    }

    /// Starts consuming once the partitions' offsets are known.
    fn start_consuming(
        &mut self,
        tool: &mut Tool<'_, '_>,
        options: &Options,
        responses: &[BTreeMap<TopicPartition, i64>],
        leaders: &BTreeMap<TopicPartition, i32>,
    ) {
        let partitions = bounds_by_partition(responses).into_iter().map(|(partition, bounds)| {
            let leader = leaders.get(&partition).copied().unwrap_or(-1);
            (partition, (leader, bounds))
        });
        match KcatConsumer::partitions(tool, options, &partitions.collect()) {
            Ok(consuming) => {
                self.phase = Phase::Consume(Box::new(consuming));
                self.drive(tool, options, &Input::Wake);
            }
            Err(error) => self.fail(tool, error.text()),
        }
    }

    /// Keeps waiting for metadata, but a producer or group member exits when all brokers are down, unless `-E` is set.
    /// librdkafka reports errors only when polled, which a producer first does with its first record.
    fn await_metadata(&mut self, tool: &mut Tool<'_, '_>, options: &Options, mut lookup: MetadataLookup) {
        let reports_errors = match options.mode {
            Mode::Produce => self.input.has_data_or_eof(),
            Mode::Group(_) => true,
            _ => false,
        };
        let is_new = !self.all_brokers_down
            && lookup.all_brokers_down()
            && (options.servers.is_given || !options.servers.all.is_empty());
        if reports_errors && is_new {
            self.all_brokers_down = true;
            print_errors(tool, options, &lookup.take_errors());
            let text = match options.servers.all.len() {
                0 => "No brokers configured".to_owned(),
                count => format!("{count}/{count} brokers are down"),
            };
            let text = format!("Local: All broker connections are down: {text}");
            if !options.continues_on_error {
                return self.fail(tool, &format!("{text}: terminating"));
            }
            tool.error_line(format!("% ERROR: {text}"));
        } else if reports_errors {
            print_errors(tool, options, &lookup.take_errors());
        }
        self.phase = Phase::FetchingMetadata(lookup);
    }

    fn on_metadata_timeout(&mut self, tool: &mut Tool<'_, '_>, options: &Options) {
        let hint = "(Are the brokers reachable? Also try increasing the metadata timeout with -m <timeout>?)";
        let text = match (&options.mode, &options.topic) {
            (Mode::Consume, Some(topic)) => {
                format!("Failed to query metadata for topic {topic}: Local: Broker transport failure")
            }
            _ => format!("Failed to acquire metadata: Local: Broker transport failure {hint}"),
        };
        self.fail(tool, &text);
    }

    fn on_metadata(&mut self, tool: &mut Tool<'_, '_>, options: &Options, reply: &MetadataReply) {
        let topic = options.topic.as_deref();
        let started = match options.mode {
            Mode::List => {
                match options.json {
                    true => tool.print(metadata::json(reply, topic).as_bytes()),
                    false => metadata::lines(reply, topic).iter().for_each(|line| tool.println(line)),
                }
                return self.stop(tool, 0);
            }
            Mode::Query => self.query(tool, options, reply),
            Mode::Produce => match metadata::partitions(&reply.metadata, topic.unwrap_or_default()) {
                Ok(partitions) if !partitions.is_empty() => KcatProducer::new(tool, options, reply, partitions)
                    .map(|producing| self.phase = Phase::Produce(Box::new(producing))),
                // The Metadata request itself triggers auto-creation, if enabled.
                _ => {
                    self.absent_topic.error = metadata::error(&reply.metadata, topic.unwrap_or_default());
                    self.phase = Phase::AwaitingTopic(tool.cx.now().plus_millis(METADATA_RETRY_MS));
                    return;
                }
            },
            Mode::Consume => self.list_offsets(tool, options, reply),
            Mode::Group(ref group) => self.join_group(tool, options, group, reply),
        };
        match started {
            Ok(()) if matches!(self.phase, Phase::Done) => {}
            Ok(()) => self.drive(tool, options, &Input::Wake),
            Err(error) => self.fail(tool, error.text()),
        }
    }

    /// `-G`: subscribes, unless a topic is not available.
    fn join_group(
        &mut self,
        tool: &mut Tool<'_, '_>,
        options: &Options,
        group: &str,
        reply: &MetadataReply,
    ) -> Result<(), JavaError> {
        let mut named = options.operands.iter().filter(|topic| !topic.starts_with('^'));
        let Some(missing) = named.find(|topic| metadata::partitions(&reply.metadata, topic).is_err()) else {
            self.phase = Phase::Consume(Box::new(KcatConsumer::group(tool, options, group)?));
            return Ok(());
        };
        // The list of all topics omits those that the user may not describe, so only a lookup by name gives the reason.
        let lookup = MetadataLookup::new(tool, options, Some(missing), false, UNLIMITED_TIMEOUT_MS);
        self.phase = Phase::ExplainingTopic(lookup, missing.clone());
        Ok(())
    }

    /// Fails with the error of a subscribed topic, or starts again if the topic has appeared.
    fn explain_topic(&mut self, tool: &mut Tool<'_, '_>, options: &Options, topic: &str, outcome: Outcome) {
        let Outcome::Received(reply) = outcome else { return self.on_metadata_timeout(tool, options) };
        match metadata::partitions(&reply.metadata, topic) {
            Ok(_) => self.phase = Phase::AwaitingTopic(tool.cx.now().plus_millis(METADATA_RETRY_MS)),
            Err(reason) => {
                self.fail(tool, &format!("Topic {topic} [0] error: Subscribed topic not available: {topic}: {reason}"))
            }
        }
    }

    /// `-Q`: looks up offsets by timestamp.
    fn query(&mut self, tool: &mut Tool<'_, '_>, options: &Options, reply: &MetadataReply) -> Result<(), JavaError> {
        let exists = |tp: &TopicPartition| {
            let known = metadata::partitions(&reply.metadata, &tp.topic).unwrap_or_default();
            known.iter().any(|(number, _)| *number == tp.partition)
        };
        if !options.queries.iter().all(|(tp, _)| exists(tp)) {
            self.fail(tool, "offsets_for_times failed: Local: Unknown partition");
            return Ok(());
        }
        let requested = options.queries.iter().map(|(tp, time)| (tp.clone(), spec(*time))).collect();
        let mut order: Vec<TopicPartition> = options.queries.iter().map(|(tp, _)| tp.clone()).collect();
        order.stable_sort();
        self.phase = Phase::Querying(Box::new(Query::new(tool, options, vec![requested])?), order);
        Ok(())
    }

    /// `-C`: looks up the starting offsets.
    fn list_offsets(
        &mut self,
        tool: &mut Tool<'_, '_>,
        options: &Options,
        reply: &MetadataReply,
    ) -> Result<(), JavaError> {
        let topic = options.topic.clone().unwrap_or_default();
        let mut partitions = match metadata::partitions(&reply.metadata, &topic) {
            Ok(partitions) => partitions,
            Err(error) => {
                self.fail(tool, &format!("Topic {topic} error: {error}"));
                return Ok(());
            }
        };
        if let Some(requested) = options.partition {
            let last = partitions.len().saturating_sub(1);
            partitions.retain(|(partition, _)| *partition == requested);
            if partitions.is_empty() {
                let text = format!("Topic {topic} (with partitions 0..{last}): partition {requested} does not exist");
                self.fail(tool, &text);
                return Ok(());
            }
        }
        if options.from == StartOffset::Stored && options.settings.group().is_none() {
            let first = partitions.first().map_or(0, |(partition, _)| *partition);
            let reason = "Local: Invalid argument or configuration";
            self.fail(tool, &format!("Failed to start consuming topic {topic} [{first}]: {reason}"));
            return Ok(());
        }
        let leaders: BTreeMap<TopicPartition, i32> =
            partitions.into_iter().map(|(p, leader)| (TopicPartition::new(topic.as_str(), p), leader)).collect();
        let names: Vec<TopicPartition> = leaders.keys().cloned().collect();
        self.phase = Phase::ListingOffsets(Box::new(Query::bounds(tool, options, &names)?), leaders);
        Ok(())
    }

    /// Passes buffered input to the producer, and stops producing at end of input or at the `-c` limit.
    fn feed(&mut self, tool: &mut Tool<'_, '_>, options: &Options, producing: &mut KcatProducer) {
        producing.take_input(tool, options, &mut self.input, self.interrupted);
        if self.input.has_ended || producing.reached_count(options) {
            producing.end(tool, self.interrupted);
        }
    }
}
