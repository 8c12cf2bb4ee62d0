//! Deprecated aliases for public items that were renamed.

impl crate::BrokerNode {
    /// The former name of [`BrokerNode::is_pending_deletion`](crate::BrokerNode::is_pending_deletion()).
    #[deprecated(note = "renamed to `BrokerNode::is_pending_deletion`")]
    pub fn is_doomed(&self, topic_id: &ottla_wire::Uuid) -> bool {
        self.is_pending_deletion(topic_id)
    }

    /// The former name of [`BrokerNode::zk_controller_metadata`](crate::BrokerNode::zk_controller_metadata()).
    #[deprecated(note = "renamed to `BrokerNode::zk_controller_metadata`")]
    pub fn decided(&self) -> Option<(i32, &std::sync::Arc<ottla_controller::MetadataImage>)> {
        self.zk_controller_metadata()
    }
}
