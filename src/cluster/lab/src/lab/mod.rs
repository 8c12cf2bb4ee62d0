//! The lab itself: machines, observers, terminals and a journal. User input goes through [`Lab::apply`], which records it
//! with its time.

mod compose;
mod contents;
mod disks;
mod external;
pub(crate) mod faults;
mod files;
mod history;
mod input;
mod jmx;
pub(crate) mod link;
pub mod load;
mod observe;
pub(crate) mod replay;
mod requests;
mod shells;
mod trace;

pub use contents::journal_contents;
pub use disks::DiskFiles;
pub use shells::Spawned;
pub(crate) use trace::Trace;

use crate::{
    machines::{Cluster, LabConfig, LabError, Machines, NodeKind, disks::DiskContents, metadata::metadata_of},
    observers::{
        activity::Activity, history::History, ledger::Ledger, metrics::MetricHistory, monitor::Monitor,
        programs::Programs, python_exits::PythonExits, security::SecurityHistory, xray::Xray,
    },
};
use faults::{HitWait, registry::FaultedRegistry};
use ottla_collections::OrderedMap;
use ottla_controller::MetadataImage;
use ottla_view::{EditRequest, EventLine, LabInput, TerminalChunk};
use ottla_world::{CaptureId, JournalEntry, JournalHeader, Pid, TerminalId, Time, TraceEvent, World};
use replay::{LabJournal, Origin};
use std::{collections::BTreeMap, sync::Arc};

/// A simulated cluster with its terminals and journal. Cloning a lab creates a checkpoint.
#[derive(Clone, Debug)]
pub struct Lab {
    pub(crate) machines: Machines,
    pub(crate) activity: Activity,
    pub(crate) xray: Xray,
    pub(crate) programs: Programs,
    /// `None` until a server or a client uses TLS, SASL or an authorizer.
    pub(crate) security: Option<Box<SecurityHistory>>,
    /// `None` until a `sample-service` starts.
    pub(crate) monitor: Option<Box<Monitor>>,
    pub(crate) python_exits: PythonExits,
    pub(crate) history: History,
    pub(crate) faulted_registry: Option<FaultedRegistry>,
    pub(crate) hit_waits: Vec<HitWait>,
    restarts: Vec<faults::restart::RollingRestart>,
    pub(crate) metric_history: MetricHistory,
    /// The `JMX_PORT` of each Java program or server that was started with one.
    jmx_ports: OrderedMap<Pid, u16>,
    origin: Origin,
    entries: Vec<JournalEntry<LabInput>>,
    /// The user's terminals. Inputs and views refer to them by index.
    pub(crate) terminals: Vec<TerminalId>,
    chunks: Vec<TerminalChunk>,
    events: Vec<EventLine>,
    /// Script output that has not been taken yet.
    script_output: OrderedMap<Stream, Vec<u8>>,
    printed_bytes: OrderedMap<Stream, u64>,
    exits: OrderedMap<Pid, u8>,
    stopped_at_interesting: bool,
    has_diverged: bool,
    /// Requests to edit a file that [`Lab::take_editing`] has not returned yet.
    edit_requests: Vec<EditRequest>,
    /// The time, process id and path of each file that `nano` saved. [`LabInput::Edited`] does not name its file.
    edited_paths: Vec<(Time, u32, String)>,
    /// A scratch buffer, reused between events to avoid allocations.
    trace: Vec<TraceEvent>,
    /// The shells of the terminals.
    pub(crate) shells: Vec<Pid>,
    /// The raw trace events for `take_tapped`. `Some` in a fault test, which reads the trace itself and needs no views.
    tap: Option<Vec<TraceEvent>>,
    /// `Some` during [`Lab::traced`].
    copied_trace: Option<Trace>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stream {
    Terminal(TerminalId),
    Capture(CaptureId),
}

/// The maximum time for a cluster to become ready, in milliseconds of virtual time.
const SETTLE_LIMIT_MS: u64 = 30_000;
/// The interval between readiness checks, in milliseconds of virtual time.
const SETTLE_POLL_MS: u64 = 20;

impl Lab {
    /// Creates a lab and starts its nodes.
    ///
    /// # Errors
    /// Fails if the configuration is invalid.
    pub fn new(config: LabConfig) -> Result<Lab, LabError> {
        Lab::reopen(config, DiskContents::new(), Time::ZERO)
    }

    /// Creates a lab from the disks of an earlier run, at virtual time `start`. All nodes recover from their logs, as
    /// after a power cut.
    ///
    /// # Errors
    /// Fails if the configuration is invalid.
    pub fn restore(config: LabConfig, disks: &DiskFiles, start: Time) -> Result<Lab, LabError> {
        let contents = |files: &BTreeMap<String, Vec<u8>>| {
            files.iter().map(|(path, data)| (path.as_str().into(), data.as_slice().into())).collect()
        };
        let disks = disks.iter().map(|(host, files)| (host.clone(), contents(files))).collect();
        Lab::reopen(config, disks, start)
    }

    /// Like [`Lab::restore`], but shares the disk contents instead of copying them.
    ///
    /// # Errors
    /// Fails if the configuration is invalid.
    pub fn reopen(config: LabConfig, disks: DiskContents, start: Time) -> Result<Lab, LabError> {
        config.check()?;
        Ok(Lab::assemble(Machines::start(&config, &disks, start), Origin::new(config, start, disks)))
    }

    fn assemble(machines: Machines, origin: Origin) -> Lab {
        let start = machines.now();
        Lab {
            machines,
            activity: Activity::default(),
            xray: Xray::default(),
            programs: Programs::default(),
            security: None,
            monitor: None,
            python_exits: PythonExits::default(),
            history: History::default(),
            faulted_registry: None,
            hit_waits: Vec::new(),
            restarts: Vec::new(),
            metric_history: MetricHistory::new(start),
            jmx_ports: OrderedMap::new(),
            origin,
            entries: Vec::new(),
            terminals: Vec::new(),
            chunks: Vec::new(),
            events: Vec::new(),
            script_output: OrderedMap::new(),
            printed_bytes: OrderedMap::new(),
            exits: OrderedMap::new(),
            stopped_at_interesting: false,
            has_diverged: false,
            edit_requests: Vec::new(),
            edited_paths: Vec::new(),
            trace: Vec::new(),
            shells: Vec::new(),
            tap: None,
            copied_trace: None,
        }
    }

    /// Whether a replay has diverged from the recorded run. That is known at a recovery and at the end of the journal.
    pub fn has_diverged(&self) -> bool {
        self.has_diverged
    }

    /// Whether the cause of an incident is concealed from the learner.
    pub fn is_concealed(&self) -> bool {
        self.machines.is_concealed
    }

    /// Prepends the inputs of an earlier run and adopts its origin.
    pub(crate) fn prepend_run(&mut self, mut entries: Vec<JournalEntry<LabInput>>, origin: Origin) {
        entries.append(&mut self.entries);
        (self.entries, self.origin) = (entries, origin);
    }

    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.machines.world.now()
    }

    /// When the next event is due.
    pub fn next_event_at(&self) -> Option<Time> {
        self.machines.world.next_event_at()
    }

    /// The cluster's nodes.
    pub fn cluster(&self) -> &Cluster {
        &self.machines.cluster
    }

    /// The simulated world.
    pub fn world(&self) -> &World {
        &self.machines.world
    }

    /// Serializes the journal entries from index `from` on.
    pub fn journal_lines(&self, from: usize) -> Vec<String> {
        let line = |entry| serde_json::to_string(entry).expect("inputs have string keys only");
        self.entries.iter().skip(from).map(line).collect()
    }

    /// The journal entries so far.
    pub fn entries(&self) -> &[JournalEntry<LabInput>] {
        &self.entries
    }

    /// Whether the last step logged an event that is worth pausing at.
    pub fn last_event_is_interesting(&self) -> bool {
        self.stopped_at_interesting
    }

    /// The lab's configuration.
    pub fn config(&self) -> &LabConfig {
        &self.origin.config
    }

    pub(crate) fn origin(&self) -> &Origin {
        &self.origin
    }

    /// Runs the next event if it is due by `limit`. Returns `false` if none was.
    pub fn step(&mut self, limit: Time) -> bool {
        if self.tap.is_none() {
            self.metric_history.sample_due(&self.machines.world, &self.machines.cluster, limit);
        }
        let happened = self.machines.world.step(limit);
        self.drain();
        if let Some(monitor) =
            self.monitor.as_mut().filter(|monitor| happened && monitor.is_due(self.machines.world.now()))
        {
            monitor.sample(&self.machines.world, &self.machines.cluster);
        }
        happened
    }

    /// Runs all events up to `time`.
    pub fn run_until(&mut self, time: Time) {
        while self.step(time) {}
        self.machines.world.run_until(time);
    }

    /// Advances virtual time by `ms` milliseconds.
    pub fn run_for_ms(&mut self, ms: u64) {
        self.run_until(self.now().plus_millis(ms));
    }

    /// Runs until all running brokers are registered and unfenced. Returns `false` on timeout.
    pub fn settle(&mut self) -> bool {
        let limit = self.now().plus_millis(SETTLE_LIMIT_MS);
        while !self.is_settled() {
            if self.now() >= limit {
                return false;
            }
            self.run_for_ms(SETTLE_POLL_MS);
        }
        true
    }

    /// Whether all running brokers are registered, unfenced and have loaded the metadata.
    pub(crate) fn is_settled(&self) -> bool {
        self.machines.cluster.ids(NodeKind::Broker).all(|id| {
            match self.machines.cluster.broker(&self.machines.world, id) {
                Some(broker) => broker.is_ready(),
                None => self.machines.cluster.pid(&self.machines.world, id).is_none(),
            }
        })
    }

    /// The freshest metadata on a live node.
    pub(crate) fn metadata(&self) -> Option<Arc<MetadataImage>> {
        metadata_of(self.world(), self.cluster())
    }

    /// Whether the node's process is alive.
    pub fn node_is_alive(&self, node: i32) -> bool {
        self.machines.is_alive(node)
    }

    /// The recorded history of clients and brokers.
    pub fn activity(&self) -> &Activity {
        &self.activity
    }

    /// The delivery ledger.
    pub fn ledger(&self) -> &Ledger {
        self.activity.ledger()
    }

    /// Whether the run starts from the disks of an earlier one.
    pub fn starts_from_disks(&self) -> bool {
        self.origin.has_disks()
    }

    /// The journal header, which describes the run's initial state.
    pub fn header(&self) -> JournalHeader {
        self.origin.header()
    }

    /// The journal of the run up to the current time. Its last entry has the history hash.
    pub fn journal(&self) -> LabJournal {
        let mut entries = self.entries.clone();
        entries.push(JournalEntry { at: self.now(), input: self.journal_end() });
        LabJournal { header: self.origin.header(), entries }
    }

    /// A hash of all events and disks. A replay produces the same hash.
    pub fn state_hash(&self) -> u64 {
        self.machines.world.state_hash()
    }
}
