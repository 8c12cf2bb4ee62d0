//! Deprecated aliases for public items that were renamed.

/// The former name of [`BrokerRequests`](crate::control::BrokerRequests).
#[deprecated(note = "renamed to `BrokerRequests`")]
pub type Orders = crate::control::BrokerRequests;

impl crate::controller::Controller {
    /// The former name of [`Controller::with_version`](crate::controller::Controller::with_version()).
    #[deprecated(note = "renamed to `Controller::with_version`")]
    pub fn of(self, version: ottla_wire::KafkaVersion) -> crate::controller::Controller {
        self.with_version(version)
    }
}

impl crate::raft::LogSettings {
    /// The former name of [`LogSettings::from_properties`](crate::raft::LogSettings::from_properties()).
    #[deprecated(note = "renamed to `LogSettings::from_properties`")]
    pub fn of(settings: &std::collections::BTreeMap<String, String>) -> crate::raft::LogSettings {
        Self::from_properties(settings)
    }
}

impl crate::znodes::PartitionNode {
    /// The former name of [`PartitionNode::from_state`](crate::znodes::PartitionNode::from_state()).
    #[deprecated(note = "renamed to `PartitionNode::from_state`")]
    pub fn of(state: &crate::image::PartitionState, controller_epoch: i32) -> crate::znodes::PartitionNode {
        Self::from_state(state, controller_epoch)
    }
}

impl crate::znodes::TopicNode {
    /// The former name of [`TopicNode::from_partitions`](crate::znodes::TopicNode::from_partitions()).
    #[deprecated(note = "renamed to `TopicNode::from_partitions`")]
    pub fn of<'a>(
        id: ottla_wire::Uuid,
        partitions: impl IntoIterator<Item = (&'a i32, &'a crate::image::PartitionState)>,
    ) -> crate::znodes::TopicNode {
        Self::from_partitions(id, partitions)
    }
}

/// The former name of [`admin_writes`](crate::znodes::admin_writes()).
#[deprecated(note = "renamed to `admin_writes`")]
pub fn administered(image: &crate::MetadataImage, records: &[crate::MetadataRecord]) -> Vec<crate::znodes::Write> {
    crate::znodes::admin_writes(image, records)
}

/// The former name of [`controller_writes`](crate::znodes::controller_writes()).
#[deprecated(note = "renamed to `controller_writes`")]
pub fn decided(
    image: &crate::MetadataImage,
    controller_epoch: i32,
    records: &[crate::MetadataRecord],
) -> Vec<crate::znodes::Write> {
    crate::znodes::controller_writes(image, controller_epoch, records)
}
