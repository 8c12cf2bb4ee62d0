//! What each program did, in terms that are the same for every tool: its clients' settings, its requests and its output.
//! Lessons judge tasks by this.

use super::{HttpCall, PartitionKey};
use crate::machines::Cluster;
use ottla_client::{Consumer, Producer, ShareConsumer};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_records::{Batch, Limits};
use ottla_shell::{Library, Partitioner, python::OffsetMarked};
use ottla_world::{Fault, Pid, Signal, Sink, Time, TraceEvent, World};
use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
    sync::Arc,
};

/// Beyond this many programs, the oldest one that has exited is dropped.
const MAX_PROGRAMS: usize = 200;
/// How much of a program's output is stored. A broker's whole configuration fits.
const MAX_OUTPUT_BYTES: usize = 96 << 10;
/// How much of a producer's or consumer's output is stored. It keeps growing, so each checkpoint has its own copy.
const MAX_CLIENT_OUTPUT_BYTES: usize = 16 << 10;
/// The number of records, and of fetched partitions, after which no more are stored for a program.
const MAX_ITEMS: usize = 64;
/// How many HTTP requests of a program are stored.
const MAX_HTTP_CALLS: usize = 8;
/// How much of a key or value is stored.
const MAX_FIELD_BYTES: usize = 100;
/// A program's client settings are read each time it sends a request, up to this many times.
const MAX_INSPECTIONS: u32 = 100;

/// What one program did.
#[derive(Clone, Debug, Default)]
pub struct Behavior {
    /// Its producer.
    pub producer: Option<ClientSetup>,
    /// Its consumer or share consumer.
    pub consumer: Option<ClientSetup>,
    /// The API keys of its requests that reached a node.
    pub apis: BTreeSet<i16>,
    /// The timestamp and the result of its `ListOffsets` lookups, by partition.
    pub lookups: Vec<(PartitionKey, i64, i64)>,
    /// Where it began to fetch each partition.
    pub starts: BTreeMap<PartitionKey, FetchStart>,
    /// Its first records that reached a broker, acknowledged or not.
    pub sent: Vec<SentRecord>,
    /// Its first HTTP requests.
    pub http: Vec<HttpCall>,
    /// The beginning of what it printed in a terminal.
    pub displayed: String,
    /// The beginning of what it wrote to pipes and files.
    pub redirected: String,
    pub(crate) library: Library,
    /// Its producer's partitioner, if that is librdkafka's.
    pub(crate) partitioner: Option<Partitioner>,
    /// When it was last suspended. The end is `Time::MAX` until it is resumed.
    pub(crate) suspension: Option<Range<Time>>,
    /// The node that it first tried to connect to.
    pub(crate) first_node: Option<i32>,
    pub(crate) marks: Marks,
    inspections: u32,
    batch_crcs: OrderedSet<u32>,
}

/// The offsets that a program has stored or committed for single records.
#[derive(Clone, Debug, Default)]
pub(crate) struct Marks {
    pub(crate) count: u64,
    /// The number of records that it received, and that only a later record's offset covers.
    pub(crate) passed_over: u64,
    pub(crate) first_gap: Option<(Time, OffsetMarked)>,
}

/// The settings and topics of a client.
#[derive(Clone, Debug, Default)]
pub struct ClientSetup {
    /// The settings in effect. One that is not set is empty.
    pub settings: Vec<(&'static str, String)>,
    /// The topics that it has used.
    pub topics: BTreeSet<String>,
}

/// A consumer's first successful fetch of a partition.
#[derive(Clone, Copy, Debug)]
pub struct FetchStart {
    /// When the response arrived.
    pub at: Time,
    /// The fetch offset.
    pub offset: i64,
    /// The log start offset in the response.
    pub log_start_offset: i64,
    /// The high watermark in the response.
    pub high_watermark: i64,
}

/// A record in a `Produce` request.
#[derive(Clone, Debug)]
pub struct SentRecord {
    /// When it reached the broker.
    pub at: Time,
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The beginning of its key.
    pub key: Option<String>,
    /// The beginning of its value.
    pub value: Option<String>,
}

/// The behavior of the latest programs. Checkpoints share what no longer changes.
#[derive(Clone, Debug, Default)]
pub(super) struct Behaviors(Arc<OrderedMap<Pid, Arc<Behavior>>>);

impl Behaviors {
    pub(super) fn get(&self, pid: Pid) -> Option<&Behavior> {
        self.0.get(&pid).map(Arc::as_ref)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = (Pid, &Behavior)> {
        self.0.iter().map(|(pid, behavior)| (*pid, behavior.as_ref()))
    }

    /// Returns a program's entry if `will_change` holds for it. Otherwise the entry stays shared with checkpoints.
    fn get_mut_if(&mut self, pid: Pid, will_change: impl FnOnce(&Behavior) -> bool) -> Option<&mut Behavior> {
        if !will_change(self.get(pid)?) {
            return None;
        }
        Arc::make_mut(&mut self.0).get_mut(&pid).map(Arc::make_mut)
    }

    pub(super) fn observe(&mut self, world: &World, cluster: &Cluster, event: &TraceEvent) {
        match event {
            TraceEvent::Started { pid, host, .. } if *host == cluster.laptop() => self.record_start(world, *pid),
            TraceEvent::Sent { from, frame, .. } => match HttpCall::from_request(frame) {
                Some(call) => self.record_http_request(*from, call),
                None => self.inspect_clients(world, *from),
            },
            TraceEvent::Delivered { to, frame, .. } if frame.starts_with(b"HTTP/") => {
                self.record_http_response(*to, frame)
            }
            TraceEvent::Connecting { pid, to: Some(to), .. } if let Some(node) = cluster.node_at(*to) => {
                if let Some(behavior) = self.get_mut_if(*pid, |behavior| behavior.first_node.is_none()) {
                    behavior.first_node = Some(node);
                }
            }
            TraceEvent::Printed { pid, sink, data, .. } => self.record_output(*pid, sink, data),
            TraceEvent::Signalled { at, pid, signal }
            | TraceEvent::Fault { at, fault: Fault::Signal { pid, signal } } => self.record_signal(*at, *pid, *signal),
            TraceEvent::Note { at, pid, note } => {
                if let Some(mark) = note.fact() {
                    self.record_mark(*at, *pid, mark);
                }
            }
            _ => {}
        }
    }

    fn record_signal(&mut self, at: Time, pid: Pid, signal: Signal) {
        let Some(behavior) = self.get_mut_if(pid, |_| matches!(signal, Signal::Stop | Signal::Continue)) else {
            return;
        };
        match &mut behavior.suspension {
            _ if signal == Signal::Stop => behavior.suspension = Some(at..Time::MAX),
            Some(suspension) => suspension.end = suspension.end.min(at),
            None => {}
        }
    }

    fn record_mark(&mut self, at: Time, pid: Pid, mark: &OffsetMarked) {
        let Some(Behavior { marks, .. }) = self.get_mut_if(pid, |_| true) else { return };
        marks.count += 1;
        marks.passed_over += mark.passed_over;
        if mark.passed_over > 0 {
            marks.first_gap.get_or_insert_with(|| (at, mark.clone()));
        }
    }

    fn record_start(&mut self, world: &World, pid: Pid) {
        let all = Arc::make_mut(&mut self.0);
        if all.len() >= MAX_PROGRAMS
            && let Some(oldest) = all.keys().copied().find(|pid| world.process_info(*pid).is_none())
        {
            all.remove(&oldest);
        }
        all.insert(pid, Arc::default());
    }

    fn inspect_clients(&mut self, world: &World, pid: Pid) {
        let Some(behavior) = self.get_mut_if(pid, |behavior| behavior.inspections < MAX_INSPECTIONS) else { return };
        behavior.inspections += 1;
        let Some(clients) = ottla_shell::clients_of(world, pid) else { return };
        if clients.producer.is_some() || clients.consumer.is_some() {
            behavior.library = clients.library;
            behavior.partitioner = clients.partitioner.and_then(Partitioner::named).or(behavior.partitioner);
        }
        let update =
            |setup: &mut Option<ClientSetup>, settings, configured: Option<&str>, used: Option<BTreeSet<&str>>| {
                let Some(settings) = settings else { return };
                let setup = setup.get_or_insert_default();
                setup.settings = settings;
                setup.topics.extend(used.into_iter().flatten().chain(configured).map(str::to_owned));
            };
        let (producer, consumer, member) = (clients.producer, clients.consumer, clients.share_consumer);
        let share_settings =
            |member: &ShareConsumer| vec![("group.id", member.group().into()), ("group.protocol", "share".into())];
        update(
            &mut behavior.producer,
            producer.map(Producer::settings),
            clients.target,
            producer.map(Producer::topics),
        );
        update(
            &mut behavior.consumer,
            consumer.map(Consumer::settings),
            clients.source,
            consumer.map(Consumer::topics),
        );
        update(&mut behavior.consumer, member.map(share_settings), clients.source, member.map(ShareConsumer::topics));
    }

    fn record_http_request(&mut self, pid: Pid, call: HttpCall) {
        if let Some(behavior) = self.get_mut_if(pid, |behavior| behavior.http.len() < MAX_HTTP_CALLS) {
            behavior.http.push(call);
        }
    }

    fn record_http_response(&mut self, pid: Pid, frame: &[u8]) {
        let is_waiting = |behavior: &Behavior| behavior.http.last().is_some_and(|call| call.status.is_none());
        if let Some(call) = self.get_mut_if(pid, is_waiting).and_then(|behavior| behavior.http.last_mut())
            && let Some((status, body)) = HttpCall::parse_response(frame)
        {
            (call.status, call.body) = (Some(status), body);
        }
    }

    pub(super) fn record_request(&mut self, pid: Pid, api_key: i16) {
        if let Some(behavior) = self.get_mut_if(pid, |behavior| !behavior.apis.contains(&api_key)) {
            behavior.apis.insert(api_key);
        }
    }

    pub(super) fn record_offset_lookup(
        &mut self,
        pid: Pid,
        topic_partition: &PartitionKey,
        timestamp: i64,
        offset: i64,
    ) {
        if let Some(behavior) = self.get_mut_if(pid, |behavior| behavior.lookups.len() < 4 * MAX_ITEMS) {
            behavior.lookups.push((topic_partition.clone(), timestamp, offset));
        }
    }

    pub(super) fn record_fetch_response(&mut self, pid: Pid, topic_partition: &PartitionKey, start: FetchStart) {
        let is_first =
            |behavior: &Behavior| behavior.starts.len() < MAX_ITEMS && !behavior.starts.contains_key(topic_partition);
        if let Some(behavior) = self.get_mut_if(pid, is_first) {
            behavior.starts.insert(topic_partition.clone(), start);
        }
    }

    pub(super) fn record_produced(&mut self, at: Time, pid: Pid, (topic, partition): (&str, i32), batch: &Batch) {
        // A retry has the CRC of its first attempt.
        let is_new =
            |behavior: &Behavior| behavior.sent.len() < MAX_ITEMS && !behavior.batch_crcs.contains(&batch.header.crc);
        let Some(behavior) = self.get_mut_if(pid, is_new) else { return };
        behavior.batch_crcs.insert(batch.header.crc);
        let text = |field: &[u8]| prefix(field, MAX_FIELD_BYTES);
        for record in batch.records(&mut Limits::default()).iter().flatten().take(MAX_ITEMS) {
            let (key, value) = (record.key.as_deref().map(text), record.value.as_deref().map(text));
            behavior.sent.push(SentRecord { at, topic: topic.to_owned(), partition, key, value });
        }
    }

    fn record_output(&mut self, pid: Pid, sink: &Sink, data: &[u8]) {
        let remaining_bytes = |behavior: &Behavior| {
            let is_client = behavior.producer.is_some() || behavior.consumer.is_some();
            let limit = if is_client { MAX_CLIENT_OUTPUT_BYTES } else { MAX_OUTPUT_BYTES };
            limit.saturating_sub(behavior.displayed.len() + behavior.redirected.len())
        };
        let Some(behavior) = self.get_mut_if(pid, |behavior| remaining_bytes(behavior) > 0) else { return };
        let text = prefix(data, remaining_bytes(behavior));
        match sink {
            Sink::Terminal(_) => behavior.displayed.push_str(&text),
            Sink::Null => {}
            _ => behavior.redirected.push_str(&text),
        }
    }
}

pub(super) fn prefix(data: &[u8], max_bytes: usize) -> String {
    String::from_utf8_lossy(&data[..data.len().min(max_bytes)]).into_owned()
}
