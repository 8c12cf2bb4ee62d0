//! The leader and follower sides of metadata log fetches.
//!
//! A follower's log matches the leader's up to the offset that the leader validated. The follower truncates a diverging suffix
//! before it appends.

use super::log::Comparison;
use super::message::{FetchRequest, FetchedData, RaftError, RaftResponse, ResponseBody};
use super::role::Role;
use super::{Raft, RaftResult};
use ottla_fact::QuorumFact;
use ottla_world::{Disk, Time};

/// The result of handling a fetch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FetchAnswer {
    /// Respond immediately.
    Now(RaftResponse),
    /// Delay the fetch until there is new data or `max_wait_ms` has passed.
    Wait,
}

impl Raft {
    /// Handles a Fetch request (`handleFetchRequest`): records the replica's progress and tries to complete the fetch.
    pub fn handle_fetch(&mut self, disk: &Disk, now: Time, request: &FetchRequest) -> FetchAnswer {
        if self.fetch_error(request) == RaftError::None && self.compare(request) == Comparison::Valid {
            self.update_replica_state(now, request);
        }
        self.answer_fetch(disk, request, request.max_wait_ms == 0)
    }

    /// Tries to complete a fetch. With `force`, responds even if there is no new data.
    pub fn answer_fetch(&self, disk: &Disk, request: &FetchRequest, force: bool) -> FetchAnswer {
        if !force && self.is_up_to_date(request) {
            return FetchAnswer::Wait;
        }
        let high_watermark = self.leader().and_then(|leader| leader.high_watermark).unwrap_or(-1);
        let error = self.fetch_error(request);
        let mut data = FetchedData { high_watermark, ..FetchedData::default() };
        let comparison = (error == RaftError::None).then(|| self.compare(request));
        match comparison {
            Some(Comparison::Diverging(divergence)) => data.diverging = Some((divergence.epoch, divergence.offset)),
            Some(Comparison::Snapshot(id)) => data.snapshot = Some(id),
            _ => {}
        }
        if comparison == Some(Comparison::Valid) {
            data.records = self.log.read(disk, request.offset, request.max_bytes);
            let has_new_data = !data.records.is_empty() || high_watermark > request.high_watermark;
            if !has_new_data && !force {
                return FetchAnswer::Wait;
            }
        }
        FetchAnswer::Now(self.response(error, ResponseBody::Fetch(data)))
    }

    /// Whether the replica already has the leader's whole log and high watermark. This is the usual case for a delayed fetch.
    fn is_up_to_date(&self, request: &FetchRequest) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        request.epoch == self.epoch
            && request.offset == self.log.end_offset()
            && request.last_fetched_epoch == self.log.last_epoch()
            && leader.high_watermark.unwrap_or(-1) <= request.high_watermark
    }

    fn fetch_error(&self, request: &FetchRequest) -> RaftError {
        match self.epoch_error(request.epoch) {
            RaftError::None if request.offset < 0 || request.last_fetched_epoch < 0 => RaftError::InvalidRequest,
            error => error,
        }
    }

    /// Checks that this node is the leader of the request's epoch (`validateLeaderOnlyRequest`).
    pub(super) fn epoch_error(&self, epoch: i32) -> RaftError {
        if epoch < self.epoch {
            RaftError::FencedLeaderEpoch
        } else if epoch > self.epoch {
            RaftError::UnknownLeaderEpoch
        } else if !matches!(self.role, Role::Leader(_)) {
            RaftError::NotLeaderOrFollower
        } else {
            RaftError::None
        }
    }

    /// Builds this node's next Fetch request.
    pub(super) fn fetch_request(&self, max_bytes: u64, max_wait_ms: u64) -> FetchRequest {
        FetchRequest {
            replica_id: self.config.node_id,
            epoch: self.epoch,
            offset: self.log.end_offset(),
            last_fetched_epoch: self.log.last_epoch(),
            high_watermark: self.high_watermark,
            max_bytes,
            max_wait_ms,
        }
    }

    /// Handles a Fetch response (`handleFetchResponse`). Appended records must be flushed before the next fetch, which
    /// acknowledges them.
    ///
    /// # Errors
    /// A disk write fails, the batches are corrupt or do not start at the log end offset, or the log would be truncated below
    /// the high watermark.
    pub fn handle_fetch_response(
        &mut self,
        disk: &mut Disk,
        now: Time,
        from: i32,
        sent_request: &FetchRequest,
        response: RaftResponse,
    ) -> RaftResult<()> {
        let changed = self.handle_common_response(disk, now, &response)?;
        let timeout = self.config.fetch_timeout_ms;
        let Role::Follower(follower) = &mut self.role else { return Ok(()) };
        let from_leader = follower.leader_id == from;
        if changed || response.error != RaftError::None || !from_leader {
            follower.ask_another = from_leader && response.error != RaftError::None;
            return Ok(());
        }
        let ResponseBody::Fetch(data) = response.body else { return Ok(()) };
        if response.epoch != self.epoch
            || sent_request.epoch != self.epoch
            || sent_request.offset != self.log.end_offset()
        {
            return Ok(());
        }
        follower.fetch_timeout_at = now.plus_millis(timeout);
        follower.has_fetched = true;
        follower.ask_another = false;
        self.leader_high_watermark = Some(data.high_watermark).filter(|offset| *offset >= 0);
        if let Some((epoch, end_offset)) = data.diverging {
            return self.truncate(disk, epoch, end_offset);
        }
        if let Some(id) = data.snapshot {
            self.begin_snapshot_fetch(id);
            return Ok(());
        }
        self.log.append(disk, data.records)?;
        self.raise_high_watermark(data.high_watermark);
        Ok(())
    }

    fn truncate(&mut self, disk: &mut Disk, epoch: i32, end_offset: i64) -> RaftResult<()> {
        let local_end = self.log.end_of_epoch(epoch);
        let offset = if local_end.epoch == epoch { local_end.offset.min(end_offset) } else { local_end.offset };
        self.check_keeps_committed(offset)?;
        self.notes.push(QuorumFact::Truncated { to: offset });
        self.log.truncate_to(disk, offset)?;
        // The truncation must also be flushed before the next fetch.
        self.flushed_offset = self.flushed_offset.min(self.log.end_offset() - 1).max(0);
        Ok(())
    }

    /// Fails if the leader's log would replace committed records from `offset` on. That happens only after the quorum has lost
    /// data, for example because its files were deleted. Kafka also exits instead of truncating below the high watermark.
    pub(super) fn check_keeps_committed(&self, offset: i64) -> RaftResult<()> {
        if offset < self.high_watermark {
            return Err(super::MetadataLogError::Gap { got: offset, end: self.high_watermark });
        }
        Ok(())
    }

    /// Handles a timeout or disconnect of a request to node `to`.
    pub fn handle_failure(&mut self, to: i32) {
        if let Role::Follower(follower) = &mut self.role {
            follower.ask_another = follower.leader_id == to;
        }
    }
}
