//! Snapshot transfer from leader to follower (`FetchSnapshot`, KIP-630), and storage of locally generated snapshots.
//!
//! A snapshot contains only committed records. A follower installs it only when it is complete and valid.

use super::log::{Comparison, EpochAndOffset};
use super::message::{FetchSnapshotRequest, RaftError, RaftResponse, ResponseBody, SnapshotChunk};
use super::role::{Role, SnapshotFetch};
use super::{FetchRequest, Raft, RaftResult};
use crate::record::{SnapshotContent, read_snapshot};
use bytes::Bytes;
use ottla_fact::QuorumFact;
use ottla_world::{Disk, Time};

impl Raft {
    /// Validates a fetch against the leader's log. A replica with an empty log gets the latest snapshot, if there is one.
    pub(super) fn compare(&self, request: &FetchRequest) -> Comparison {
        match self.log.latest_snapshot() {
            Some(latest) if request.offset == 0 => Comparison::Snapshot(latest.id),
            _ => {
                let end = EpochAndOffset { epoch: request.last_fetched_epoch, offset: request.offset };
                self.log.compare(end)
            }
        }
    }

    /// Handles a FetchSnapshot request by returning a chunk of the file (`handleFetchSnapshotRequest`).
    pub fn handle_fetch_snapshot(&mut self, disk: &Disk, now: Time, request: &FetchSnapshotRequest) -> RaftResponse {
        let chunk = SnapshotChunk { id: request.id, position: request.position, ..SnapshotChunk::default() };
        let error = self.epoch_error(request.epoch);
        if error != RaftError::None {
            return self.response(error, ResponseBody::FetchSnapshot(chunk));
        }
        let Some(file) = self.log.snapshot_file(disk, request.id) else {
            return self.response(RaftError::SnapshotNotFound, ResponseBody::FetchSnapshot(chunk));
        };
        let size_bytes = file.len() as u64;
        if request.position >= size_bytes {
            return self.response(RaftError::PositionOutOfRange, ResponseBody::FetchSnapshot(chunk));
        }
        let end = size_bytes.min(request.position.saturating_add(request.max_bytes.max(1)));
        let bytes = file.slice(request.position as usize..end as usize);
        self.update_check_quorum(now, request.replica_id);
        let chunk = SnapshotChunk { size_bytes, bytes, ..chunk };
        self.response(RaftError::None, ResponseBody::FetchSnapshot(chunk))
    }

    /// Starts downloading the snapshot named in a Fetch response, unless the local high watermark already covers it.
    pub(super) fn begin_snapshot_fetch(&mut self, id: EpochAndOffset) {
        if id.offset <= self.high_watermark {
            return;
        }
        if let Role::Follower(follower) = &mut self.role {
            follower.snapshot = Some(SnapshotFetch { id, bytes: Vec::new() });
            self.notes.push(QuorumFact::FetchesSnapshot { offset: id.offset, epoch: id.epoch });
        }
    }

    /// The request for the next chunk, if a download is in progress.
    pub(super) fn fetch_snapshot_request(&self, max_bytes: u64) -> Option<FetchSnapshotRequest> {
        let Role::Follower(follower) = &self.role else { return None };
        let fetch = follower.snapshot.as_ref()?;
        let position = fetch.bytes.len() as u64;
        Some(FetchSnapshotRequest {
            replica_id: self.config.node_id,
            epoch: self.epoch,
            id: fetch.id,
            position,
            max_bytes,
        })
    }

    /// Handles a FetchSnapshot response, and installs the snapshot after the last chunk (`handleFetchSnapshotResponse`).
    ///
    /// # Errors
    /// A disk write fails.
    pub fn handle_fetch_snapshot_response(
        &mut self,
        disk: &mut Disk,
        now: Time,
        from: i32,
        response: RaftResponse,
    ) -> RaftResult<()> {
        let changed = self.handle_common_response(disk, now, &response)?;
        let timeout = self.config.fetch_timeout_ms;
        let Role::Follower(follower) = &mut self.role else { return Ok(()) };
        if changed || follower.leader_id != from {
            return Ok(());
        }
        let (ResponseBody::FetchSnapshot(chunk), Some(fetch)) = (response.body, &mut follower.snapshot) else {
            return Ok(());
        };
        let expected = fetch.bytes.len() as u64;
        if response.error != RaftError::None || chunk.id != fetch.id || chunk.position != expected {
            // Abandon the download. The next Fetch response names the leader's current snapshot.
            follower.snapshot = None;
            return Ok(());
        }
        fetch.bytes.extend_from_slice(&chunk.bytes);
        follower.fetch_timeout_at = now.plus_millis(timeout);
        follower.has_fetched = true;
        follower.ask_another = false;
        if (fetch.bytes.len() as u64) < chunk.size_bytes {
            return Ok(());
        }
        let Some(SnapshotFetch { id, bytes }) = follower.snapshot.take() else { return Ok(()) };
        self.install(disk, id, bytes.into())
    }

    fn install(&mut self, disk: &mut Disk, id: EpochAndOffset, file: Bytes) -> RaftResult<()> {
        let Ok(content) = read_snapshot(file.clone()) else {
            self.notes.push(QuorumFact::DamagedSnapshot);
            return Ok(());
        };
        if self.log.store_snapshot(disk, id, &file, &content)? {
            // The snapshot must be past the high watermark.
            self.check_keeps_committed(id.offset - 1)?;
            self.log.restart_at_snapshot(disk, id)?;
            self.flushed_offset = self.log.end_offset();
            self.raise_high_watermark(id.offset);
        }
        Ok(())
    }

    /// Stores a snapshot of the committed records below `id.offset`, then applies retention. `now_ms` is in Unix milliseconds.
    ///
    /// # Errors
    /// A disk write fails.
    pub fn keep_snapshot(
        &mut self,
        disk: &mut Disk,
        id: EpochAndOffset,
        content: &SnapshotContent,
        now_ms: i64,
    ) -> RaftResult<()> {
        assert!(id.offset <= self.high_watermark, "a snapshot must cover only committed records");
        let file = crate::record::write_snapshot(content, id.epoch, now_ms);
        if self.log.store_snapshot(disk, id, &file, content)? {
            self.log.clean(disk, now_ms);
        }
        Ok(())
    }
}
