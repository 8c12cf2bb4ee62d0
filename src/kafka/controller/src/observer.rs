//! The Raft observer with which a broker replicates the metadata log.
//!
//! It delivers only committed records, in order. A snapshot takes the place of the records that it covers.

use crate::config::ObserverConfig;
use crate::image::MetadataImage;
use crate::quorum::{Committed, Quorum, QuorumConfig, SnapshotSettings};
use crate::raft::{LogSettings, RaftConfig};
use crate::record::{BatchContent, MetadataRecord};
use ottla_wire::config::{ConfigKind, number_of};
use ottla_world::{Context, Input, Time};

/// The address of the last known active controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ControllerAddress {
    /// The controller's node ID.
    pub node_id: i32,
    /// The controller's port. For its host, see [`crate::voter_host`].
    pub port: u16,
    /// The quorum's epoch.
    pub epoch: i32,
}

/// The records committed since the previous update.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MetadataUpdate {
    /// Whether the records start with a snapshot. If so, the caller must replay them into an empty image.
    pub from_snapshot: bool,
    /// Records with their offsets.
    pub records: Vec<(i64, MetadataRecord)>,
}

/// Maintains a broker's replica of `__cluster_metadata-0`.
///
/// The broker passes every input to the observer, calls [`MetadataObserver::poll`] after each, and takes the committed records.
#[derive(Clone, Debug)]
pub struct MetadataObserver {
    config: ObserverConfig,
    /// The quorum member, or `None` if the log could not be opened and the process is exiting.
    quorum: Option<Quorum>,
    metadata_offset: i64,
}

impl MetadataObserver {
    /// Opens or creates the local metadata log, and exits the process on failure. Log records are delivered only after the
    /// leader reports them as committed.
    pub fn open(cx: &mut Context<'_>, config: ObserverConfig) -> MetadataObserver {
        let number = |key: &str| {
            let value = number_of(ConfigKind::Broker, &config.settings, key);
            u64::try_from(value).unwrap_or(0).max(1)
        };
        let raft = RaftConfig {
            node_id: config.node_id,
            voters: config.voters.iter().map(|(id, _)| *id).collect(),
            dir: format!("{}/__cluster_metadata-0", config.log_dir),
            election_timeout_ms: number("controller.quorum.election.timeout.ms"),
            fetch_timeout_ms: number("controller.quorum.fetch.timeout.ms"),
            election_backoff_max_ms: number("controller.quorum.election.backoff.max.ms"),
            log: LogSettings::from_properties(&config.settings),
        };
        let quorum_config = QuorumConfig {
            raft,
            cluster_id: config.cluster_id.clone(),
            voters: config.voters.clone(),
            directory_id: config.directory_id,
            snapshots: SnapshotSettings::from_properties(&config.settings),
        };
        let quorum = Quorum::open(cx, quorum_config).map(|quorum| quorum.with_voter_hosts(cx, &config.settings));
        MetadataObserver { config, quorum, metadata_offset: -1 }
    }

    /// Handles an input. Returns true if it belongs to one of the observer's connections or flushes.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        self.quorum.as_mut().is_some_and(|quorum| quorum.handle(cx, input))
    }

    /// Connects and fetches as needed. Call this after each input.
    pub fn poll(&mut self, cx: &mut Context<'_>) {
        if let Some(quorum) = &mut self.quorum {
            quorum.poll(cx);
        }
    }

    /// The time of the next poll.
    pub fn next_wakeup(&self) -> Option<Time> {
        self.quorum.as_ref().and_then(Quorum::next_wakeup)
    }

    /// Takes the records committed since the last call, with their offsets, for the broker to replay.
    pub fn take_committed(&mut self, cx: &mut Context<'_>) -> MetadataUpdate {
        let mut update = MetadataUpdate::default();
        let Some(quorum) = &mut self.quorum else { return update };
        for batch in quorum.take_committed(cx) {
            assert!(batch.last_offset > self.metadata_offset, "committed batches must be in order");
            self.metadata_offset = batch.last_offset;
            match batch.content {
                Committed::Batch(BatchContent::Records(records)) => update.records.extend(records),
                Committed::Batch(_) => {}
                Committed::Snapshot(records) => {
                    let with_offset = |record| (batch.last_offset, record);
                    update =
                        MetadataUpdate { from_snapshot: true, records: records.into_iter().map(with_offset).collect() };
                }
            }
        }
        update
    }

    /// Writes a snapshot if one is due. Call this after replaying each update into `image`.
    pub fn snapshot_if_due(&mut self, cx: &mut Context<'_>, image: &MetadataImage) {
        if let Some(quorum) = &mut self.quorum {
            quorum.snapshot_if_due(cx, image);
        }
    }

    /// The leader of the quorum, which is the active controller.
    pub fn controller(&self) -> Option<ControllerAddress> {
        let raft = self.quorum.as_ref()?.raft();
        let node_id = raft.leader_id()?;
        let port = self.config.voters.iter().find(|(id, _)| *id == node_id)?.1;
        Some(ControllerAddress { node_id, port, epoch: raft.epoch() })
    }

    /// The offset of the last delivered record, including control records, or -1. Heartbeats report it as the current metadata
    /// offset.
    pub fn metadata_offset(&self) -> i64 {
        self.metadata_offset
    }

    /// The last known high watermark, or -1 if unknown.
    pub fn high_watermark(&self) -> i64 {
        self.quorum.as_ref().map_or(-1, |quorum| quorum.raft().high_watermark())
    }

    /// The local log end offset.
    pub fn log_end_offset(&self) -> i64 {
        self.quorum.as_ref().map_or(0, |quorum| quorum.raft().log().end_offset())
    }

    /// The Raft state, or `None` if the log could not be opened.
    pub fn raft(&self) -> Option<&crate::raft::Raft> {
        self.quorum.as_ref().map(Quorum::raft)
    }

    /// The observer's configuration.
    pub fn config(&self) -> &ObserverConfig {
        &self.config
    }
}
