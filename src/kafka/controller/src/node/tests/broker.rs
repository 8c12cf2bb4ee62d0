//! A minimal broker for controller tests. It registers, sends heartbeats, replicates the metadata log and sends the requests
//! that a test queues.

use super::bench::{CLUSTER, TestBench};
use crate::config::ObserverConfig;
use crate::image::MetadataImage;
use crate::observer::MetadataObserver;
use ottla_wire::messages::broker_registration_request::{Feature, Listener};
use ottla_wire::messages::{
    BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest, EnvelopeRequest,
};
use ottla_wire::{
    ApiKey, BrokerId, RequestKind, ResponseKind, Uuid, decode_response, encode_request, request_api_key, str_bytes,
};
use ottla_world::{ConnectionId, Context, HostId, Input, Pid, Process, Time};
use std::any::Any;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

/// The API key and version of a request and, for an Envelope, those of the inner request.
type InFlightRequest = (ApiKey, i16, Option<(ApiKey, i16)>);

#[derive(Debug, Default)]
pub(crate) struct Commands {
    pub(crate) want_shut_down: bool,
    /// Requests to send with the next heartbeat, as (version, request, whether to wrap it in an envelope).
    outbox: Vec<(i16, RequestKind, bool)>,
}

#[derive(Clone, Debug)]
pub(crate) struct TestBroker {
    id: i32,
    voters: Vec<(i32, u16)>,
    directory_id: Uuid,
    settings: BTreeMap<String, String>,
    /// The broker epoch before a clean shutdown, or -1.
    previous_epoch: i64,
    incarnation_id: Uuid,
    observer: Option<MetadataObserver>,
    pub(crate) image: MetadataImage,
    pub(crate) epoch: Option<i64>,
    pub(crate) last_heartbeat: Option<BrokerHeartbeatResponse>,
    /// Commands from the test.
    commands: Arc<Mutex<Commands>>,
    link: Option<(i32, ConnectionId)>,
    in_flight: BTreeMap<i32, InFlightRequest>,
    next_correlation: i32,
    next_send: Time,
    pub(crate) responses: Vec<ResponseKind>,
}

impl TestBroker {
    pub(crate) fn new(id: i32, voters: &[(i32, u16)], previous_epoch: i64) -> TestBroker {
        TestBroker {
            id,
            voters: voters.to_vec(),
            settings: BTreeMap::new(),
            directory_id: Uuid::from_u128(1000 + id as u128),
            previous_epoch,
            incarnation_id: Uuid::nil(),
            observer: None,
            image: MetadataImage::default(),
            epoch: None,
            last_heartbeat: None,
            commands: Arc::default(),
            link: None,
            in_flight: BTreeMap::new(),
            next_correlation: 0,
            next_send: Time::ZERO,
            responses: Vec::new(),
        }
    }

    fn registration(&self) -> RequestKind {
        let listener = Listener::default().with_name(str_bytes("PLAINTEXT")).with_host(str_bytes("localhost"));
        let feature = |(name, min, max, _): &(&str, i16, i16, i16)| {
            let feature = Feature::default().with_name(str_bytes(name)).with_min_supported_version(*min);
            feature.with_max_supported_version(*max)
        };
        BrokerRegistrationRequest::default()
            .with_broker_id(BrokerId(self.id))
            .with_cluster_id(str_bytes(CLUSTER))
            .with_incarnation_id(self.incarnation_id)
            .with_listeners(vec![listener.with_port(9091 + self.id as u16)])
            .with_features(crate::controller::FEATURES.iter().map(feature).collect())
            .with_log_dirs(vec![self.directory_id])
            .with_previous_broker_epoch(self.previous_epoch)
            .into()
    }

    fn heartbeat(&self, epoch: i64) -> RequestKind {
        BrokerHeartbeatRequest::default()
            .with_broker_id(BrokerId(self.id))
            .with_broker_epoch(epoch)
            .with_current_metadata_offset(self.image.offset())
            .with_want_shut_down(self.commands.lock().unwrap().want_shut_down)
            .into()
    }

    fn send(&mut self, cx: &mut Context<'_>, version: i16, body: RequestKind, envelope: bool) {
        let Some((_, connection)) = self.link else { return };
        self.next_correlation += 1;
        let id = self.next_correlation;
        let key = request_api_key(&body);
        let inner = encode_request(version, id, Some("test"), &body).unwrap();
        if envelope {
            let wrapped = EnvelopeRequest::default().with_request_data(inner).with_request_principal(None);
            let frame = encode_request(0, id, Some("test"), &wrapped.into()).unwrap();
            self.in_flight.insert(id, (ApiKey::Envelope, 0, Some((key, version))));
            cx.send(connection, frame);
        } else {
            self.in_flight.insert(id, (key, version, None));
            cx.send(connection, inner);
        }
    }

    fn poll_controller(&mut self, cx: &mut Context<'_>) {
        let Some(observer) = &self.observer else { return };
        let leader = observer.controller();
        if let Some((node, connection)) = self.link
            && leader.is_none_or(|leader| leader.node_id != node)
        {
            cx.close(connection);
            self.link = None;
            self.in_flight.clear();
        }
        if let (None, Some(leader)) = (self.link, leader) {
            self.link = Some((leader.node_id, cx.connect("localhost", leader.port)));
            self.next_send = cx.now().plus_millis(5);
        }
        if self.next_send > cx.now() || !self.in_flight.is_empty() {
            return;
        }
        self.next_send = cx.now().plus_millis(200);
        let periodic = match self.epoch {
            None => (4, self.registration()),
            Some(epoch) => (1, self.heartbeat(epoch)),
        };
        self.send(cx, periodic.0, periodic.1, false);
        let commands = std::mem::take(&mut self.commands.lock().unwrap().outbox);
        for (version, body, envelope) in commands {
            self.send(cx, version, body, envelope);
        }
    }

    fn handle_response(&mut self, frame: &bytes::Bytes) {
        let id = ottla_wire::peek_correlation_id(frame).unwrap();
        let Some((key, version, inner)) = self.in_flight.remove(&id) else { return };
        match (decode_response(key, version, frame).unwrap().1, inner) {
            (ResponseKind::BrokerRegistration(response), _) => {
                self.epoch = (response.error_code == 0).then_some(response.broker_epoch);
            }
            (ResponseKind::BrokerHeartbeat(response), _) => self.last_heartbeat = Some(response),
            (ResponseKind::Envelope(response), Some((key, version))) => match response.response_data {
                Some(data) => self.responses.push(decode_response(key, version, &data).unwrap().1),
                None => self.responses.push(response.into()),
            },
            (response, _) => self.responses.push(response),
        }
    }
}

impl Process for TestBroker {
    fn name(&self) -> &str {
        "Kafka"
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        if input == Input::Start {
            self.incarnation_id = Uuid::from_bytes(cx.rng().uuid_bytes());
            let config = ObserverConfig {
                node_id: self.id,
                cluster_id: CLUSTER.into(),
                directory_id: self.directory_id,
                voters: self.voters.clone(),
                log_dir: format!("node-{}", self.id),
                settings: self.settings.clone(),
            };
            self.observer = Some(MetadataObserver::open(cx, config));
        }
        let handled = self.observer.as_mut().is_some_and(|observer| observer.handle(cx, &input));
        match &input {
            Input::Frame { frame, .. } if !handled => self.handle_response(frame),
            Input::Closed { .. } | Input::ConnectFailed { .. } if !handled => {
                self.link = None;
                self.in_flight.clear();
                self.next_send = cx.now().plus_millis(100);
            }
            _ => {}
        }
        if let Some(observer) = &mut self.observer {
            observer.poll(cx);
            let update = observer.take_committed(cx);
            if update.from_snapshot {
                self.image = MetadataImage::default();
            }
            for (offset, record) in update.records {
                self.image.replay(offset, &record);
            }
            self.image.advance(observer.metadata_offset());
            observer.snapshot_if_due(cx, &self.image);
        }
        self.poll_controller(cx);
    }

    fn next_wakeup(&self) -> Option<Time> {
        let observer = self.observer.as_ref()?.next_wakeup();
        let send_at = self.in_flight.is_empty().then_some(self.next_send);
        observer.into_iter().chain(send_at).min()
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

/// A test cluster of controllers and brokers. Broker IDs start at 1.
#[derive(Clone, Debug)]
pub(crate) struct Cluster {
    pub(crate) bench: TestBench,
    hosts: BTreeMap<i32, HostId>,
    pids: BTreeMap<i32, Pid>,
}

impl Cluster {
    /// Starts a cluster and waits until all brokers are unfenced.
    pub(crate) fn new(controllers: u16, brokers: i32) -> Cluster {
        Cluster::with_settings(controllers, brokers, &[])
    }

    pub(crate) fn with_settings(controllers: u16, brokers: i32, settings: &[(&str, &str)]) -> Cluster {
        let bench = TestBench::with_settings(controllers, 1, settings);
        let mut cluster = Cluster { bench, hosts: BTreeMap::new(), pids: BTreeMap::new() };
        for id in 1..=brokers {
            cluster.hosts.insert(id, cluster.bench.world.add_host(&format!("broker-{id}")));
            cluster.start(id, -1);
        }
        cluster.wait_until("all unfenced", |c| c.image().alive_brokers().count() == brokers as usize);
        cluster
    }

    pub(crate) fn start(&mut self, id: i32, previous_epoch: i64) {
        let mut broker = TestBroker::new(id, &self.bench.voters, previous_epoch);
        broker.settings.clone_from(&self.bench.settings);
        let pid = self.bench.spawn(broker, self.hosts[&id]);
        self.pids.insert(id, pid);
    }

    pub(crate) fn kill(&mut self, id: i32) {
        let pid = self.pids[&id];
        self.bench.world.cause(&ottla_world::Fault::Signal { pid, signal: ottla_world::Signal::Kill });
    }

    pub(crate) fn broker(&self, id: i32) -> &TestBroker {
        self.bench.world.process::<TestBroker>(self.pids[&id]).unwrap()
    }

    /// A broker's disk.
    pub(crate) fn disk(&self, id: i32) -> &ottla_world::Disk {
        self.bench.world.disk(self.hosts[&id])
    }

    /// Truncates a broker's file to half its length.
    pub(crate) fn corrupt_file(&mut self, id: i32, path: &str) {
        self.bench.corrupt_file_on(self.hosts[&id], path);
    }

    /// Begins a broker's controlled shutdown.
    pub(crate) fn shut_down(&self, id: i32) {
        self.broker(id).commands.lock().unwrap().want_shut_down = true;
    }

    /// The active controller's committed metadata.
    pub(crate) fn image(&self) -> Arc<MetadataImage> {
        self.bench.active().map(|view| view.committed).unwrap_or_default()
    }

    pub(crate) fn wait_until(&mut self, description: &str, condition: impl Fn(&Cluster) -> bool) -> u64 {
        let start = self.bench.world.now();
        while !condition(self) {
            self.bench.run(10);
            let elapsed_ms = self.bench.world.now().millis_since(start);
            assert!(elapsed_ms < 30_000, "timeout: {description}\n{}", self.bench.notes.join("\n"));
        }
        self.bench.world.now().millis_since(start)
    }

    /// Sends a request through broker 1, optionally in an envelope, and waits for the response.
    pub(crate) fn send_request(&mut self, version: i16, request: RequestKind, envelope: bool) -> ResponseKind {
        let before = self.broker(1).responses.len();
        self.broker(1).commands.lock().unwrap().outbox.push((version, request, envelope));
        self.wait_until("a response", |c| c.broker(1).responses.len() > before);
        self.broker(1).responses[before].clone()
    }

    /// Formats a partition's leader, ISR, ELR and last known ELR like `kafka-topics --describe`.
    pub(crate) fn describe_partition(&self, topic: &str, partition: i32) -> String {
        let image = self.image();
        let Some(p) = image.partition(topic, partition) else { return "missing".into() };
        let ids = |ids: &[i32]| ids.iter().map(i32::to_string).collect::<Vec<_>>().join(",");
        let leader = if p.leader == -1 { "none".to_owned() } else { p.leader.to_string() };
        format!("Leader: {leader} Isr: {} Elr: {} LastKnownElr: {}", ids(&p.isr), ids(&p.elr), ids(&p.last_known_elr))
    }
}
