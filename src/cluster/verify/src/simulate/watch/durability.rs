//! Checks that the metadata quorum flushes votes and log records to disk before it relies on them.
//!
//! Random power cuts almost never hit a majority between a write and its flush, so these checks read the flushed files directly.

use crate::simulate::violation::Violation;
use ottla_controller::raft::Raft;
use ottla_lab::Lab;
use ottla_records::Batches;
use ottla_world::Content;
use serde::Deserialize;

const METADATA_DIR: &str = "/__cluster_metadata-0/";
/// Segments and snapshots are named by an offset of this many digits.
const OFFSET_DIGITS: usize = 20;

/// The fields of the `quorum-state` file that the checks use.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct QuorumState {
    leader_epoch: i32,
    voted_id: i32,
}

/// Checks that every voter that elected this leader has flushed its vote, or a later epoch.
pub(super) fn check_votes(lab: &Lab, raft: &Raft) -> Result<(), Violation> {
    let (leader, epoch) = (raft.node_id(), raft.epoch());
    let has_flushed = |voter: i32| {
        let file = flushed_files(lab, voter).find(|(name, _)| *name == "quorum-state");
        let state = file.and_then(|(_, file)| serde_json::from_slice::<QuorumState>(&file.read(0, u64::MAX)).ok());
        state.is_some_and(|state| state.leader_epoch > epoch || (state.leader_epoch, state.voted_id) == (epoch, leader))
    };
    match raft.leader().and_then(|state| state.granting_voters.iter().find(|voter| !has_flushed(**voter))) {
        Some(voter) => {
            Err(Violation::Unflushed(format!("the vote of controller {voter} for {leader} in epoch {epoch}")))
        }
        None => Ok(()),
    }
}

/// Checks that a majority of the voters has flushed the log up to this leader's high watermark.
pub(super) fn check_high_watermark(lab: &Lab, raft: &Raft) -> Result<(), Violation> {
    let (voters, high_watermark) = (&raft.config().voters, raft.high_watermark());
    let mut flushed = voters.iter().filter(|voter| flushed_end_offset(lab, **voter) >= high_watermark);
    if flushed.nth(voters.len() / 2).is_some() {
        return Ok(());
    }
    let leader = raft.node_id();
    Err(Violation::Unflushed(format!("controller {leader} committed up to offset {high_watermark} without a majority")))
}

/// Returns the end offset of a voter's flushed metadata log. All offsets below the one in a segment's or snapshot's file name
/// count as flushed.
fn flushed_end_offset(lab: &Lab, voter: i32) -> i64 {
    let end_offset = |(name, file): (&str, Content)| {
        let base = name.get(..OFFSET_DIGITS)?.parse().ok()?;
        let batches = name.ends_with(".log").then(|| Batches::new(file.read(0, u64::MAX)));
        let last = batches.into_iter().flatten().map_while(Result::ok).last();
        Some(last.map_or(base, |batch| batch.header.next_offset()))
    };
    flushed_files(lab, voter).filter_map(end_offset).max().unwrap_or(0)
}

/// The flushed part of each file in a voter's metadata directory, by file name.
fn flushed_files(lab: &Lab, voter: i32) -> impl Iterator<Item = (&str, Content)> {
    let files = lab.cluster().host(voter).into_iter().flat_map(|host| lab.world().disk(host).durable_contents());
    files.filter_map(|(path, file)| Some((path.split_once(METADATA_DIR)?.1, file)))
}
