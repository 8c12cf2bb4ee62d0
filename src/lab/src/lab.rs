//! The lab: a world with a cluster, terminals and a journal. Every input goes through [`Lab::apply`], which records it with its time.

mod disks;
mod files;
mod input;
mod observe;
mod shells;

pub use disks::{DISK_BUDGET_BYTES, DiskContents, DiskFiles};
pub use files::uploaded_bytes;
pub use shells::Spawned;

use crate::{
    Activity, Cluster, LabConfig, LabError, LabJournal,
    history::History,
    metrics::MetricHistory,
    programs::Programs,
    protocol::{Editing, EventLine, LabInput, TerminalChunk},
    replay::Origin,
    server,
    xray::Xray,
};
use disks::is_vital;
use ottla_shell::program::{Invocation, environment};
use ottla_world::{
    CaptureId, JournalEntry, JournalHeader, Pid, SpawnSpec, Stdio, TerminalId, Time, TraceEvent, World, WorldConfig,
};
use std::collections::BTreeMap;

/// A lab. `Clone` is a checkpoint.
#[derive(Clone, Debug)]
pub struct Lab {
    pub(crate) world: World,
    pub(crate) cluster: Cluster,
    pub(crate) activity: Activity,
    pub(crate) xray: Xray,
    pub(crate) programs: Programs,
    pub(crate) history: History,
    pub(crate) metric_history: MetricHistory,
    origin: Origin,
    entries: Vec<JournalEntry<LabInput>>,
    /// The terminals a person sees; index is the number in inputs and views.
    pub(crate) terminals: Vec<TerminalId>,
    chunks: Vec<TerminalChunk>,
    events: Vec<EventLine>,
    /// What scripts wrote, until somebody takes it.
    written: BTreeMap<Stream, Vec<u8>>,
    printed: BTreeMap<Stream, u64>,
    exits: BTreeMap<Pid, u8>,
    stopped_at_interesting: bool,
    is_astray: bool,
    /// Files that somebody wants to edit, until a host shows them.
    editing: Vec<Editing>,
    /// An empty list that keeps its room from one event to the next.
    trace: Vec<TraceEvent>,
    /// The shells of the terminals.
    pub(crate) shells: Vec<Pid>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stream {
    Terminal(TerminalId),
    Capture(CaptureId),
}

/// The longest a cluster may take to come up, in milliseconds of virtual time.
const SETTLE_LIMIT_MS: u64 = 30_000;
/// How often that is looked at, in milliseconds of virtual time.
const SETTLE_LOOK_MS: u64 = 20;

impl Lab {
    /// A fresh lab whose nodes start now.
    ///
    /// # Errors
    /// Out of bounds.
    pub fn new(config: LabConfig) -> Result<Lab, LabError> {
        Lab::reopen(config, DiskContents::new(), Time::ZERO)
    }

    /// A lab whose disks hold what an earlier run left, going on at its time: all nodes start from their logs, as after
    /// a power cut.
    ///
    /// # Errors
    /// Out of bounds.
    pub fn restore(config: LabConfig, disks: &DiskFiles, start: Time) -> Result<Lab, LabError> {
        let contents = |files: &BTreeMap<String, Vec<u8>>| {
            files.iter().map(|(path, data)| (path.as_str().into(), data.as_slice().into())).collect()
        };
        let disks = disks.iter().map(|(host, files)| (host.clone(), contents(files))).collect();
        Lab::reopen(config, disks, start)
    }

    /// As [`Lab::restore`], from contents that it shares.
    ///
    /// # Errors
    /// Out of bounds.
    pub fn reopen(config: LabConfig, disks: DiskContents, start: Time) -> Result<Lab, LabError> {
        config.check()?;
        let start_ms = config.start_ms.saturating_add_unsigned(start.as_millis());
        let mut world = World::new(WorldConfig { seed: config.seed, start_ms, start, ..WorldConfig::default() });
        world.watch();
        let mut cluster = Cluster::build(&mut world, &config);
        for host in world.hosts() {
            let Some(files) = disks.get(world.host_name(host)) else { continue };
            let disk = world.disk_mut(host);
            files.iter().for_each(|(path, data)| disk.restore_content(path, data.clone()));
        }
        if config.is_bare() && disks.is_empty() {
            server::unpack(&mut world, cluster.laptop(), config.version);
        }
        world.set_disk_budget(cluster.budgeted(), DISK_BUDGET_BYTES, is_vital);
        cluster.start_all(&mut world);
        cluster.resume(&mut world);
        start_services(&mut world, &cluster, &config);
        let origin = Origin::new(config, start, disks);
        Ok(Lab {
            world,
            cluster,
            activity: Activity::default(),
            xray: Xray::default(),
            programs: Programs::default(),
            history: History::default(),
            metric_history: MetricHistory::new(start),
            origin,
            entries: Vec::new(),
            terminals: Vec::new(),
            chunks: Vec::new(),
            events: Vec::new(),
            written: BTreeMap::new(),
            printed: BTreeMap::new(),
            exits: BTreeMap::new(),
            stopped_at_interesting: false,
            is_astray: false,
            editing: Vec::new(),
            trace: Vec::new(),
            shells: Vec::new(),
        })
    }

    /// Whether a run that is played again has come to something else than it had: another version made it.
    pub fn is_astray(&self) -> bool {
        self.is_astray
    }

    /// These inputs were before its own, and all of it began there.
    pub(crate) fn begin_with(&mut self, mut entries: Vec<JournalEntry<LabInput>>, origin: Origin) {
        entries.append(&mut self.entries);
        (self.entries, self.origin) = (entries, origin);
    }

    /// Virtual time.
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

    /// The world, to look at.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The journal's entries from a place on, in their stored form.
    pub fn journal_lines(&self, from: usize) -> Vec<String> {
        let line = |entry| serde_json::to_string(entry).expect("inputs have string keys only");
        self.entries.iter().skip(from).map(line).collect()
    }

    /// What was done so far, and when.
    pub fn entries(&self) -> &[JournalEntry<LabInput>] {
        &self.entries
    }

    /// Whether the newest line of the event log is one to stop at.
    pub fn last_event_is_interesting(&self) -> bool {
        self.stopped_at_interesting
    }

    /// What the lab was made from.
    pub fn config(&self) -> &LabConfig {
        &self.origin.config
    }

    pub(crate) fn origin(&self) -> &Origin {
        &self.origin
    }

    /// Lets the next event happen if it is due by `limit`; false if none was.
    pub fn step(&mut self, limit: Time) -> bool {
        self.metric_history.sample_due(&self.world, &self.cluster, limit);
        let happened = self.world.step(limit);
        self.drain();
        happened
    }

    /// Lets everything happen up to `time`.
    pub fn run_until(&mut self, time: Time) {
        while self.step(time) {}
        self.world.run_until(time);
    }

    /// Lets so many milliseconds pass.
    pub fn run_for_ms(&mut self, ms: u64) {
        self.run_until(self.now().plus_millis(ms));
    }

    /// Lets time pass until all brokers that run are registered and unfenced; false if they do not get there.
    pub fn settle(&mut self) -> bool {
        let limit = self.now().plus_millis(SETTLE_LIMIT_MS);
        while !self.is_settled() {
            if self.now() >= limit {
                return false;
            }
            self.run_for_ms(SETTLE_LOOK_MS);
        }
        true
    }

    /// Whether the node's process is there.
    pub fn node_is_alive(&self, node: i32) -> bool {
        self.cluster.pid(&self.world, node).is_some()
    }

    /// What clients and brokers said to each other, as far as it is kept.
    pub fn activity(&self) -> &Activity {
        &self.activity
    }

    /// Whether the run begins with what an earlier one had left on its disks.
    pub fn starts_from_disks(&self) -> bool {
        self.origin.has_disks()
    }

    /// What the run starts from, as a journal has it.
    pub fn header(&self) -> JournalHeader {
        self.origin.header()
    }

    /// The run so far, up to now.
    pub fn journal(&self) -> LabJournal {
        let mut entries = self.entries.clone();
        entries.push(JournalEntry { at: self.now(), input: LabInput::Mark });
        LabJournal { header: self.origin.header(), entries }
    }

    /// A digest of everything: the same after a replay.
    #[cfg(feature = "digest")]
    pub fn state_hash(&self) -> u64 {
        self.world.state_hash()
    }
}

/// Starts what runs beside the cluster, on the laptop, as if somebody had started it there long ago.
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
