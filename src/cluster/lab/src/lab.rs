//! The lab: a world with a cluster, terminals and a journal. User input goes through [`Lab::apply`], which records it
//! with its time.

mod disks;
mod files;
mod input;
mod observe;
mod shells;
mod trace;

pub(crate) use trace::{FrameKind, Trace};

pub use disks::{DISK_BUDGET_BYTES, DiskContents, DiskFiles};
pub use files::uploaded_bytes;
pub use shells::Spawned;

use crate::{
    Activity, Cluster, LabConfig, LabError, LabJournal,
    code::PythonExits,
    docker::{self, CONTAINER_HOST_PREFIX, PROJECT_FILE},
    faults::{HitWait, registry::FaultedRegistry},
    history::History,
    hosts::state::Hosts,
    metrics::MetricHistory,
    node_log::NodeLogs,
    programs::Programs,
    protocol::{EditRequest, EventLine, LabInput, TerminalChunk},
    replay::Origin,
    server,
    xray::Xray,
};
use disks::is_exempt_from_budget;
use ottla_collections::OrderedMap;
use ottla_shell::program::{Invocation, environment};
use ottla_world::{
    CaptureId, JournalEntry, JournalHeader, Pid, SpawnSpec, Stdio, TerminalId, Time, TraceEvent, World, WorldConfig,
};
use std::collections::BTreeMap;

/// A simulated cluster with its terminals and journal. Cloning a lab creates a checkpoint.
#[derive(Clone, Debug)]
pub struct Lab {
    pub(crate) world: World,
    pub(crate) cluster: Cluster,
    pub(crate) activity: Activity,
    pub(crate) xray: Xray,
    pub(crate) programs: Programs,
    /// `None` until a server or a client uses TLS, SASL or an authorizer.
    pub(crate) security: Option<Box<crate::security::SecurityHistory>>,
    /// `None` until a `sample-service` starts.
    pub(crate) monitor: Option<Box<crate::monitor::Monitor>>,
    /// `None` until a `docker` command runs or a Compose project is loaded.
    pub(crate) docker: Option<Box<crate::docker::Docker>>,
    pub(crate) python_exits: PythonExits,
    pub(crate) history: History,
    pub(crate) hosts: Hosts,
    pub(crate) faulted_registry: Option<FaultedRegistry>,
    pub(crate) hit_waits: Vec<HitWait>,
    pub(crate) metric_history: MetricHistory,
    node_logs: NodeLogs,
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
    is_concealed: bool,
    /// Requests to edit a file that [`Lab::take_editing`] has not returned yet.
    edit_requests: Vec<EditRequest>,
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
        let start_ms = config.start_ms.saturating_add_unsigned(start.as_millis());
        let mut world = World::new(WorldConfig { seed: config.seed, start_ms, start, ..WorldConfig::default() });
        world.watch();
        world.collect_log_entries();
        let mut cluster = Cluster::build(&mut world, &config);
        let containers = disks.keys().filter(|name| name.starts_with(CONTAINER_HOST_PREFIX) && config.is_bare());
        containers.for_each(|name| _ = world.add_host(name));
        for host in world.hosts() {
            let Some(files) = disks.get(world.host_name(host)) else { continue };
            let disk = world.disk_mut(host);
            files.iter().for_each(|(path, data)| disk.restore_content(path, data.clone()));
        }
        if config.is_bare() && disks.is_empty() {
            server::unpack(&mut world, cluster.laptop(), config.version);
        }
        world.set_disk_budget(cluster.budgeted_hosts(), DISK_BUDGET_BYTES, is_exempt_from_budget);
        cluster.start_all(&mut world);
        cluster.resume(&mut world);
        start_services(&mut world, &cluster, &config);
        let origin = Origin::new(config, start, disks);
        let mut lab = Lab::assemble(world, cluster, origin);
        if lab.world.disk(lab.cluster.laptop()).exists(PROJECT_FILE) {
            docker::resume(&mut lab);
        }
        Ok(lab)
    }

    fn assemble(world: World, cluster: Cluster, origin: Origin) -> Lab {
        let start = world.now();
        Lab {
            world,
            cluster,
            activity: Activity::default(),
            xray: Xray::default(),
            programs: Programs::default(),
            security: None,
            monitor: None,
            docker: None,
            python_exits: PythonExits::default(),
            history: History::default(),
            hosts: Hosts::default(),
            faulted_registry: None,
            hit_waits: Vec::new(),
            metric_history: MetricHistory::new(start),
            node_logs: NodeLogs::default(),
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
            is_concealed: false,
            edit_requests: Vec::new(),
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
        self.is_concealed
    }

    /// Prepends the inputs of an earlier run and adopts its origin.
    pub(crate) fn prepend_run(&mut self, mut entries: Vec<JournalEntry<LabInput>>, origin: Origin) {
        entries.append(&mut self.entries);
        (self.entries, self.origin) = (entries, origin);
    }

    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.world.now()
    }

    /// When the next event is due.
    pub fn next_event_at(&self) -> Option<Time> {
        self.world.next_event_at()
    }

    /// The cluster's nodes.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// The simulated world.
    pub fn world(&self) -> &World {
        &self.world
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
            self.metric_history.sample_due(&self.world, &self.cluster, limit);
        }
        let happened = self.world.step(limit);
        self.drain();
        if let Some(monitor) = self.monitor.as_mut().filter(|monitor| happened && monitor.is_due(self.world.now())) {
            monitor.sample(&self.world, &self.cluster);
        }
        happened
    }

    /// Runs all events up to `time`.
    pub fn run_until(&mut self, time: Time) {
        while self.step(time) {}
        self.world.run_until(time);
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

    /// Whether the node's process is alive.
    pub fn node_is_alive(&self, node: i32) -> bool {
        self.cluster.pid(&self.world, node).is_some()
    }

    /// The recorded history of clients and brokers.
    pub fn activity(&self) -> &Activity {
        &self.activity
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
        self.world.state_hash()
    }
}

/// Starts the configured services on the laptop, as background processes.
fn start_services(world: &mut World, cluster: &Cluster, config: &LabConfig) {
    for line in &config.services {
        let mut words = line.split_whitespace().map(str::to_owned);
        let name = words.next().unwrap_or_default();
        let invocation = Invocation { name, args: words.collect(), env: environment(), ..Invocation::default() };
        let Some(program) = invocation.program() else { continue };
        let (process, host, command) = (program.process, cluster.laptop(), line.clone());
        world.spawn(SpawnSpec { process, host, stdio: Stdio::null(), command, reads_stdin: false, delay_us: 0 });
    }
}
