//! Requested and periodic partition leader elections (`ReplicationControlManager.electLeaders`).
//!
//! A requested election that would change nothing returns an error and writes no record.

use super::active::Controller;
use super::partition_change::Election;
use super::result::{ApiError, ControllerResult};
use crate::image::{PartitionState, TopicImage};
use crate::record::MetadataRecord;
use ottla_wire::messages::elect_leaders_response::{PartitionResult, ReplicaElectionResult};
use ottla_wire::messages::{ElectLeadersRequest, ElectLeadersResponse};
use ottla_wire::{ErrorCode, topic_name};

/// The maximum number of elections in one periodic run (`maxElectionsPerImbalance`).
const MAX_ELECTIONS: usize = 1000;

impl Controller {
    /// Handles ElectLeaders. A null partition list means all partitions, and the response then omits those that need no
    /// election.
    ///
    /// # Errors
    /// `INVALID_REQUEST` if the election type is unknown.
    pub fn elect_leaders(
        &self,
        request: &ElectLeadersRequest,
    ) -> Result<ControllerResult<ElectLeadersResponse>, ApiError> {
        let election = match request.election_type {
            0 => Election::Preferred,
            1 => Election::Unclean,
            other => {
                return Err(ApiError::new(ErrorCode::InvalidRequest, format!("Unknown election type {other}")));
            }
        };
        let mut records = Vec::new();
        let mut results = Vec::new();
        match &request.topic_partitions {
            Some(topics) => {
                for topic in topics {
                    let elect = |id: &i32| self.elect(&topic.topic, *id, election, &mut records);
                    let outcomes: Vec<_> = topic.partitions.iter().map(elect).collect();
                    let pairs = topic.partitions.iter().copied().zip(outcomes);
                    results.push(election_result(&topic.topic, pairs));
                }
            }
            None => {
                for topic in self.image.topics_by_name() {
                    let elect = |id: &i32| (*id, self.elect(&topic.name, *id, election, &mut records));
                    let outcomes: Vec<_> = topic.partitions.keys().map(elect).collect();
                    let needed = |o: &(i32, Result<(), ApiError>)| !matches!(&o.1, Err(error) if error.code == ErrorCode::ElectionNotNeeded);
                    results.push(election_result(&topic.name, outcomes.into_iter().filter(needed)));
                }
            }
        }
        let response = ElectLeadersResponse::default().with_replica_election_results(results);
        Ok(ControllerResult::new(records, response))
    }

    /// Runs a requested election for one partition and adds the change to `records` (`electLeader`).
    fn elect(
        &self,
        topic: &str,
        partition_id: i32,
        election: Election,
        records: &mut Vec<MetadataRecord>,
    ) -> Result<(), ApiError> {
        let missing = |message: String| ApiError::new(ErrorCode::UnknownTopicOrPartition, message);
        let topic = self.image.topic(topic).ok_or_else(|| missing(format!("No such topic as {topic}")))?;
        let partition = topic.partitions.get(&partition_id);
        let partition =
            partition.ok_or_else(|| missing(format!("No such partition as {}-{partition_id}", topic.name)))?;
        let not_needed = match election {
            Election::Preferred => partition.has_preferred_leader(),
            Election::Online | Election::Unclean => partition.has_leader(),
        };
        if not_needed {
            return Err(ErrorCode::ElectionNotNeeded.into());
        }
        let change = self.election_record(topic, partition_id, partition, election);
        let failure = match election {
            Election::Preferred => ErrorCode::PreferredLeaderNotAvailable,
            Election::Online | Election::Unclean => ErrorCode::EligibleLeadersNotAvailable,
        };
        records.push(change.ok_or(failure)?);
        Ok(())
    }

    fn election_record(
        &self,
        topic: &TopicImage,
        partition_id: i32,
        partition: &PartitionState,
        election: Election,
    ) -> Option<MetadataRecord> {
        let builder = self.change(topic, partition_id, partition).election(election);
        builder.build(|id| self.is_acceptable_leader(partition, id)).map(MetadataRecord::PartitionChange)
    }

    /// Runs up to 1000 preferred leader elections (`maybeBalancePartitionLeaders`). The response is `true` if that limit was
    /// reached.
    pub fn balance_leaders(&self) -> ControllerResult<bool> {
        let mut records = Vec::new();
        for topic in self.image.topics() {
            for (id, partition) in &topic.partitions {
                if records.len() < MAX_ELECTIONS && !partition.has_preferred_leader() {
                    records.extend(self.election_record(topic, *id, partition, Election::Preferred));
                }
            }
        }
        let has_more = records.len() >= MAX_ELECTIONS;
        ControllerResult::new(records, has_more)
    }

    /// Runs unclean elections for leaderless partitions whose topic allows it (`maybeElectUncleanLeaders`).
    pub fn elect_unclean_leaders(&self) -> ControllerResult<bool> {
        let mut records = Vec::new();
        for topic in self.image.topics().filter(|topic| self.unclean_election_enabled(&topic.name)) {
            for (id, partition) in &topic.partitions {
                if records.len() < MAX_ELECTIONS && !partition.has_leader() {
                    records.extend(self.election_record(topic, *id, partition, Election::Unclean));
                }
            }
        }
        let has_more = records.len() >= MAX_ELECTIONS;
        ControllerResult::new(records, has_more)
    }
}

fn election_result(topic: &str, outcomes: impl Iterator<Item = (i32, Result<(), ApiError>)>) -> ReplicaElectionResult {
    let result = |(id, outcome): (i32, Result<(), ApiError>)| {
        let result = PartitionResult::default().with_partition_id(id).with_error_message(None);
        match outcome {
            Ok(()) => result,
            Err(error) => result.with_error_code(error.code.code()).with_error_message(error.text()),
        }
    };
    ReplicaElectionResult::default().with_topic(topic_name(topic)).with_partition_result(outcomes.map(result).collect())
}
