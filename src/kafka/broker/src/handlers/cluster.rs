//! Handles DescribeCluster. Fenced brokers are included only on request.

use crate::{connections::RequestId, node::Broker};
use ottla_controller::wrong_endpoint;
use ottla_wire::{
    BrokerId, ResponseKind, acl_ops,
    api::Role,
    messages::{DescribeClusterRequest, DescribeClusterResponse, describe_cluster_response::DescribeClusterBroker},
    str_bytes,
};
use ottla_world::Context;

impl Broker {
    pub(crate) fn describe_cluster(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: &DescribeClusterRequest,
    ) {
        if let Some(error_response) = wrong_endpoint(Role::Broker, version, request) {
            return self.respond(cx, id, error_response.into());
        }
        let listener = self.listener_of(id);
        let visible = self.image.brokers().values().filter(|b| !b.fenced || request.include_fenced_brokers);
        let row = |b: &ottla_controller::image::BrokerRegistration| {
            let (host, port) = b.address_on(&listener)?;
            Some(
                DescribeClusterBroker::default()
                    .with_broker_id(BrokerId(b.id))
                    .with_host(str_bytes(host))
                    .with_port(i32::from(port))
                    .with_rack(b.rack.as_deref().map(str_bytes))
                    .with_is_fenced(b.fenced),
            )
        };
        let brokers: Vec<DescribeClusterBroker> = visible.filter_map(row).collect();
        let controller = self.reported_controller(cx, brokers.iter().map(|broker| broker.broker_id));
        let operations =
            acl_ops::operations_if_requested(request.include_cluster_authorized_operations, acl_ops::ON_CLUSTER);
        let response = DescribeClusterResponse::default()
            .with_endpoint_type(1)
            .with_cluster_id(str_bytes(&self.config.cluster_id))
            .with_controller_id(controller)
            .with_cluster_authorized_operations(operations)
            .with_brokers(brokers);
        self.respond(cx, id, ResponseKind::DescribeCluster(response));
    }
}
