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

    /// The former name of [`Controller::on_broker_startup`](crate::controller::Controller::on_broker_startup()).
    #[deprecated(note = "renamed to `Controller::on_broker_startup`")]
    pub fn broker_came(&self, broker: crate::record::RegisterBroker) -> Vec<crate::MetadataRecord> {
        self.on_broker_startup(broker)
    }

    /// The former name of [`Controller::on_broker_failure`](crate::controller::Controller::on_broker_failure()).
    #[deprecated(note = "renamed to `Controller::on_broker_failure`")]
    pub fn broker_went(&self, id: i32) -> Vec<crate::MetadataRecord> {
        self.on_broker_failure(id)
    }

    /// The former name of [`Controller::on_controlled_shutdown`](crate::controller::Controller::on_controlled_shutdown()).
    #[deprecated(note = "renamed to `Controller::on_controlled_shutdown`")]
    pub fn broker_stops(&self, id: i32) -> Vec<crate::MetadataRecord> {
        self.on_controlled_shutdown(id)
    }

    /// The former name of [`Controller::remove_unregistered_brokers`](crate::controller::Controller::remove_unregistered_brokers()).
    #[deprecated(note = "renamed to `Controller::remove_unregistered_brokers`")]
    pub fn forget_the_absent(&self) -> Vec<crate::MetadataRecord> {
        self.remove_unregistered_brokers()
    }

    /// The former name of [`Controller::add_reassignment_epoch_bumps`](crate::controller::Controller::add_reassignment_epoch_bumps()).
    #[deprecated(note = "renamed to `Controller::add_reassignment_epoch_bumps`")]
    pub fn with_moves(&self, records: Vec<crate::MetadataRecord>) -> Vec<crate::MetadataRecord> {
        self.add_reassignment_epoch_bumps(records)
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

impl crate::authorization::Authorization {
    /// The former name of [`Authorization::unreported_check`](crate::authorization::Authorization::unreported_check()).
    #[deprecated(note = "renamed to `Authorization::unreported_check`")]
    pub fn unreported<'a>(
        &'a self,
        image: &'a crate::MetadataImage,
        caller: &'a crate::authorization::Caller,
    ) -> Option<crate::authorization::Check<'a>> {
        self.unreported_check(image, caller)
    }
}

/// The former name of [`initial_requests`](crate::control::initial_requests()).
#[deprecated(note = "renamed to `initial_requests`")]
pub fn greetings(image: &crate::MetadataImage, sender: (i32, i32), brokers: &[i32]) -> crate::control::BrokerRequests {
    crate::control::initial_requests(image, sender, brokers)
}

/// The former name of [`requests_for_records`](crate::control::requests_for_records()).
#[deprecated(note = "renamed to `requests_for_records`")]
pub fn orders(
    before: &crate::MetadataImage,
    after: &crate::MetadataImage,
    sender: (i32, i32),
    records: &[crate::MetadataRecord],
) -> crate::control::BrokerRequests {
    crate::control::requests_for_records(before, after, sender, records)
}

/// The former name of [`update_metadata_records`](crate::control::update_metadata_records()).
#[deprecated(note = "renamed to `update_metadata_records`")]
pub fn heard_metadata(
    image: &crate::MetadataImage,
    request: &ottla_wire::zk::UpdateMetadataRequest,
) -> Vec<crate::MetadataRecord> {
    crate::control::update_metadata_records(image, request)
}

/// The former name of [`leader_and_isr_records`](crate::control::leader_and_isr_records()).
#[deprecated(note = "renamed to `leader_and_isr_records`")]
pub fn heard_leaders(
    image: &crate::MetadataImage,
    request: &ottla_wire::zk::LeaderAndIsrRequest,
) -> Vec<crate::MetadataRecord> {
    crate::control::leader_and_isr_records(image, request)
}

/// The former name of [`zk_mode_api_versions`](crate::zk_mode_api_versions()).
#[deprecated(note = "renamed to `zk_mode_api_versions`")]
pub fn api_versions_beside_zookeeper(
    kafka: ottla_wire::KafkaVersion,
    request: Option<(i16, &ottla_wire::messages::ApiVersionsRequest)>,
) -> ottla_wire::messages::ApiVersionsResponse {
    crate::zk_mode_api_versions(kafka, request)
}

impl crate::raft::Raft {
    /// The former name of [`Raft::take_facts`](crate::raft::Raft::take_facts()).
    #[deprecated(note = "renamed to `Raft::take_facts`")]
    pub fn take_notes(&mut self) -> Vec<ottla_fact::QuorumFact> {
        self.take_facts()
    }
}
