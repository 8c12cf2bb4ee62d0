//! A consumer's group metadata, sent with transactional offset commits. It includes the generation, so that the coordinator can
//! fence a member that has lost its partitions (KIP-447).

use std::fmt;

/// A consumer's group ID, generation and member ID (Kafka's `ConsumerGroupMetadata`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerGroupMetadata {
    /// `group.id`.
    pub group_id: String,
    /// The generation or member epoch; -1 if unknown.
    pub generation_id: i32,
    /// The member id; empty if unknown.
    pub member_id: String,
    /// `group.instance.id`.
    pub group_instance_id: Option<String>,
}

impl ConsumerGroupMetadata {
    /// Metadata with only a group ID. Commits that use it skip member fencing.
    pub fn new(group_id: impl Into<String>) -> ConsumerGroupMetadata {
        ConsumerGroupMetadata {
            group_id: group_id.into(),
            generation_id: -1,
            member_id: String::new(),
            group_instance_id: None,
        }
    }
}

impl fmt::Display for ConsumerGroupMetadata {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ConsumerGroupMetadata { group_id, generation_id, member_id, group_instance_id } = self;
        let instance = group_instance_id.as_deref().unwrap_or_default();
        write!(
            f,
            "GroupMetadata(groupId = {group_id}, generationId = {generation_id}, memberId = {member_id}, groupInstanceId \
             = {instance})"
        )
    }
}
