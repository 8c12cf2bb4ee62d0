//! A scenario's cluster, and the test's own requests to it.

use super::{
    Options, TestError, addresses,
    input::{InputRecord, PARTITIONS},
    process::check_interrupt,
    wire::{Member, Protocol},
    words::printable,
};
use crate::{
    messages::msg,
    serve::{self, EmbeddedServer, Traffic},
};
use bytes::Bytes;
use ottla_controller::MetadataImage;
use ottla_lab::fault_test::{committed_records, metadata};
use ottla_records::{BatchBuilder, Compression, Record, TimestampType};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind,
    config::{ConfigKind, config_key},
    decode_response, encode_request, group_id,
    messages::{
        ConsumerGroupHeartbeatRequest, FindCoordinatorRequest, InitProducerIdRequest, LeaveGroupRequest,
        ProduceRequest,
        leave_group_request::MemberIdentity,
        produce_request::{PartitionProduceData, TopicProduceData},
    },
    request_api_key, str_bytes,
    streams::{self, StreamsGroupHeartbeatRequest, StreamsRequest},
    topic_name, transactional_id,
};
use std::{
    net::{Ipv4Addr, TcpListener},
    ops::Range,
    time::{Duration, Instant},
};

pub(super) const BROKERS: u16 = 3;
const POLL_INTERVAL: Duration = Duration::from_millis(10);
const REQUEST_TIMEOUT_MS: i32 = 60_000;
const REQUEST_TIMEOUT: Duration = Duration::from_millis(REQUEST_TIMEOUT_MS as u64);
/// A batch is closed at this size, which leaves room for its last record within `message.max.bytes`.
const BATCH_BYTES: usize = 512 << 10;
const MAX_READ_BYTES: u64 = 1 << 30;
/// The member epoch with which a heartbeat leaves its group.
const LEAVE_EPOCH: i32 = -1;

/// The candidates for `SERVER_PORT`. They are below the ports of outgoing connections, one of which could take the port while
/// the application restarts.
const SERVER_PORTS: Range<u16> = 10_000..20_000;

/// A usual production setup, with shorter waits for failovers and assignments.
const SETTINGS: [(&str, &str); 10] = [
    ("num.partitions", "3"),
    ("default.replication.factor", "3"),
    ("min.insync.replicas", "2"),
    ("broker.heartbeat.interval.ms", "500"),
    ("broker.session.timeout.ms", "2000"),
    ("zookeeper.session.timeout.ms", "4000"),
    ("group.consumer.heartbeat.interval.ms", "500"),
    ("group.consumer.min.heartbeat.interval.ms", "500"),
    ("group.streams.heartbeat.interval.ms", "500"),
    ("group.streams.min.heartbeat.interval.ms", "500"),
];

pub(super) struct Cluster {
    pub server: EmbeddedServer,
    /// The application's traffic, queued during the test's own requests so that each part of the input appears all at once.
    backlog: Vec<Traffic>,
    /// The value of `SERVER_PORT`.
    server_port: u16,
}

impl Cluster {
    pub(super) fn start(options: &Options) -> Result<Cluster, TestError> {
        let topics = options.input.iter().chain(&options.outputs).chain(&options.dead_letter_topics);
        let topics = topics.map(|topic| format!("{topic}:{PARTITIONS}").parse());
        let mut serve = serve::Options::default();
        serve.topics = topics.collect::<Result<_, _>>().map_err(TestError::Options)?;
        let exists = |key: &str| config_key(options.kafka_version, ConfigKind::Broker, key).is_some();
        let settings = SETTINGS.into_iter().filter(|(key, _)| exists(key));
        serve.settings = settings.map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
        serve.version = Some(options.kafka_version);
        (serve.brokers, serve.controllers, serve.base_port) = (Some(BROKERS.into()), Some(1), Some(options.base_port));
        (serve.schema_registry, serve.schema_registry_port) = (options.schema_registry, options.schema_registry_port);
        serve.max_memory = bytesize::ByteSize::gib(1);
        // This mode prints no status lines.
        serve.json = true;
        let server = EmbeddedServer::start(&serve)?;
        let server_port = if options.send.is_some() { free_port()? } else { 0 };
        let mut cluster = Cluster { server, backlog: Vec::new(), server_port };
        // This creates the coordinators' topics. Without them, a client would wait up to a second for its coordinator.
        for key_type in [0, 1] {
            cluster
                .request(2, FindCoordinatorRequest::default().with_key(str_bytes("ottla")).with_key_type(key_type))?;
        }
        Ok(cluster)
    }

    fn ports(&self) -> Range<u16> {
        let first = self.server.lab().config().base_port;
        first..first + BROKERS
    }

    pub(super) fn address(&self) -> String {
        format!("localhost:{}", self.ports().start)
    }

    /// The variables that every command gets.
    pub(super) fn environment(&self) -> Vec<(String, String)> {
        let servers = self.ports().map(|port| format!("localhost:{port}")).collect::<Vec<_>>().join(",");
        let mut all = addresses::broker_variables(&servers);
        all.push(("SERVER_PORT".to_owned(), self.server_port.to_string()));
        if let Some(port) = self.server.registry_port() {
            all.extend(addresses::registry_variables(&format!("http://localhost:{port}")));
        }
        all
    }

    pub(super) fn poll(&mut self) -> Result<Vec<Traffic>, TestError> {
        if self.backlog.is_empty() {
            self.fill_backlog()?;
        }
        Ok(std::mem::take(&mut self.backlog))
    }

    fn fill_backlog(&mut self) -> Result<(), TestError> {
        self.backlog.extend(self.server.poll(POLL_INTERVAL)?);
        check_interrupt()
    }

    pub(super) fn metadata(&self) -> Option<&MetadataImage> {
        metadata(self.server.lab())
    }

    pub(super) fn read_committed(&self, topic: &str) -> impl Iterator<Item = (i32, Record)> {
        committed_records(self.server.lab(), topic, MAX_READ_BYTES)
    }

    /// Runs a line of the `fault` command.
    pub(super) fn fault(&mut self, line: &str) -> Result<(), TestError> {
        self.server.lab_mut().fault(&line.split_whitespace().collect::<Vec<_>>()).map(drop).map_err(TestError::Cluster)
    }

    pub(super) fn register_schema(&mut self, topic: &str, schema: &str) -> Result<(), TestError> {
        let (port, body) =
            (self.server.registry_port().unwrap_or_default(), serde_json::json!({ "schema": schema }).to_string());
        let headers = format!("Host: localhost\r\nContent-Type: application/json\r\nContent-Length: {}", body.len());
        let request = format!("POST /subjects/{topic}-value/versions HTTP/1.1\r\n{headers}\r\n\r\n{body}");
        let response = self.exchange(port, &request.into())?.unwrap_or_default();
        if response.starts_with(b"HTTP/1.1 200") {
            return Ok(());
        }
        let error = printable(response.rsplit(|byte| *byte == b'\n').next().unwrap_or_default());
        Err(TestError::Cluster(msg!(test_request_failed, api = "Schema Registry", error)))
    }

    /// Produces records, each with or without its value, and returns their offsets.
    pub(super) fn produce<'r>(
        &mut self,
        (topic, partition): (&str, i32),
        records: impl Iterator<Item = (&'r InputRecord, bool)>,
    ) -> Result<Vec<i64>, TestError> {
        let (mut records, mut offsets) = (records.peekable(), Vec::new());
        while records.peek().is_some() {
            let mut batch = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
            while let Some((record, has_value)) = records.next_if(|_| batch.estimated_size() < BATCH_BYTES) {
                let value = has_value.then_some(&record.value[..]);
                batch.append(serve::wall_ms(), Some(&record.key_bytes[..]), value, &record.headers);
            }
            let data = PartitionProduceData::default().with_index(partition).with_records(Some(batch.build(0, -1)));
            let data = TopicProduceData::default().with_name(topic_name(topic)).with_partition_data(vec![data]);
            let request = ProduceRequest::default().with_acks(-1).with_timeout_ms(REQUEST_TIMEOUT_MS);
            offsets.extend((self.request(8, request.with_topic_data(vec![data]))?..).take(batch.len()));
        }
        Ok(offsets)
    }

    /// Removes a member from its group, as its session timeout would.
    pub(super) fn expire(&mut self, member: &Member) -> Result<(), TestError> {
        let (group, id) = (group_id(&member.group), str_bytes(&member.id));
        match member.protocol {
            Protocol::Classic => {
                let identity = MemberIdentity::default().with_member_id(id);
                self.request(3, LeaveGroupRequest::default().with_group_id(group).with_members(vec![identity]))
                    .map(drop)
            }
            Protocol::Consumer => {
                let request = ConsumerGroupHeartbeatRequest::default().with_group_id(group).with_member_id(id);
                self.request(1, request.with_member_epoch(LEAVE_EPOCH)).map(drop)
            }
            Protocol::Streams => {
                let (group_id, member_id, member_epoch) = (member.group.clone(), member.id.clone(), LEAVE_EPOCH);
                let request = StreamsGroupHeartbeatRequest { group_id, member_id, member_epoch, ..Default::default() };
                let frame = streams::encode_request(0, None, &StreamsRequest::Heartbeat(request.into()));
                let frame = frame.map_err(|error| TestError::Cluster(error.to_string()))?;
                self.ports().try_for_each(|port| self.exchange(port, &frame).map(drop))
            }
        }
    }

    /// Aborts a producer's open transaction, as its timeout would, and waits for the markers.
    pub(super) fn abort(&mut self, id: &str) -> Result<(), TestError> {
        let request = InitProducerIdRequest::default().with_transactional_id(Some(transactional_id(id)));
        self.request(1, request.with_transaction_timeout_ms(REQUEST_TIMEOUT_MS)).map(drop)
    }

    /// Asks each broker in turn until the leader or coordinator accepts. Returns the base offset for a Produce request, and
    /// otherwise 0.
    fn request(&mut self, version: i16, request: impl Into<RequestKind>) -> Result<i64, TestError> {
        let (request, deadline) = (request.into(), Instant::now() + REQUEST_TIMEOUT);
        let frame = encode_request(version, 0, Some("ottla-test"), &request);
        let frame = frame.map_err(|error| TestError::Cluster(error.to_string()))?;
        let (api, mut error) = (request_api_key(&request), ErrorCode::NetworkException);
        for port in self.ports().cycle().take_while(|_| Instant::now() < deadline) {
            let response = self.exchange(port, &frame)?.and_then(|frame| decode_response(api, version, &frame).ok());
            let Some((code, offset)) = response.and_then(|(_, response)| outcome(&response)) else { continue };
            error = ErrorCode::from_code(code);
            match error {
                ErrorCode::None | ErrorCode::UnknownMemberId | ErrorCode::GroupIdNotFound => return Ok(offset),
                _ if error.is_retriable() || error == ErrorCode::ConcurrentTransactions => {}
                _ => break,
            }
        }
        Err(TestError::Cluster(msg!(test_request_failed, api = format!("{api:?}"), error = error.name())))
    }

    fn exchange(&mut self, port: u16, frame: &Bytes) -> Result<Option<Bytes>, TestError> {
        let (own, deadline) = (self.server.lab_mut().connect_outside(port), Instant::now() + REQUEST_TIMEOUT);
        self.server.lab_mut().send_outside(own, frame.clone());
        let is_own =
            |traffic: &mut Traffic| matches!(traffic, Traffic::Response(id, _) | Traffic::Closed(id) if *id == own);
        let mut reply = None;
        while reply.is_none() && Instant::now() < deadline {
            self.fill_backlog()?;
            reply = self.backlog.extract_if(.., is_own).next();
        }
        self.server.disconnect(own);
        Ok(if let Some(Traffic::Response(_, frame)) = reply { Some(frame) } else { None })
    }
}

fn free_port() -> Result<u16, TestError> {
    // Tests that run at the same time start their search at different ports.
    let first = std::process::id() as usize % SERVER_PORTS.len();
    let mut ports = SERVER_PORTS.cycle().skip(first).take(SERVER_PORTS.len());
    let port = ports.find(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok());
    port.ok_or_else(|| std::io::Error::from(std::io::ErrorKind::AddrInUse).into())
}

/// A response's error code and base offset.
fn outcome(response: &ResponseKind) -> Option<(i16, i64)> {
    match response {
        ResponseKind::Produce(r) => {
            r.responses.first()?.partition_responses.first().map(|row| (row.error_code, row.base_offset))
        }
        ResponseKind::FindCoordinator(r) => Some((r.error_code, 0)),
        ResponseKind::LeaveGroup(r) => Some((r.error_code, 0)),
        ResponseKind::ConsumerGroupHeartbeat(r) => Some((r.error_code, 0)),
        ResponseKind::InitProducerId(r) => Some((r.error_code, 0)),
        _ => None,
    }
}
