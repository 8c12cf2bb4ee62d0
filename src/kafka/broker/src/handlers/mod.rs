//! The broker's request handlers (`KafkaApis`), and the routing of requests to them.

mod alter_configs;
mod cluster;
mod delete_records;
mod describe_topics;
mod dynamic_configs;
mod features;
mod fetch;
mod forward;
mod groups;
mod internal_topics;
mod log_dirs;
mod management;
mod metadata;
mod offsets;
mod old_messages;
mod order;
mod produce;
mod producer_ids;
mod share;
mod streams;
mod topic_ids;
mod transactions;

pub(crate) use alter_configs::Preprocessed;
pub(crate) use features::disabled_feature_response;
pub(crate) use fetch::{FetchParams, FetchScope, PartitionFetch};
pub(crate) use forward::failure;
pub(crate) use groups::{OFFSETS_TOPIC, PendingReplies, SHARE_KEY_TYPE};
pub(crate) use internal_topics::CreationErrors;
pub use metadata::is_internal;
pub(crate) use share::{AcknowledgeStatus, ShareRequest};
pub(crate) use topic_ids::resolve_topic_names;
pub(crate) use transactions::{DelayedMarkers, Transactions, has_transactional_records};

use crate::{authorization, connections::RequestId, faults, node::Broker};
use ottla_controller::{
    MetadataImage,
    acls::describe_acls,
    answers::{NodeConfigs, has_authorizer, has_unknown_kind, refusal, token_refusal},
};
use ottla_security::authorization::Server;
use ottla_wire::{Request, RequestKind, ResponseKind, messages::DescribeConfigsRequest};
use ottla_world::Context;

impl Broker {
    /// Routes a request to its handler, which responds, delays it or forwards it.
    pub(crate) fn dispatch(&mut self, cx: &mut Context<'_>, id: RequestId, request: Request) {
        if let Some(response) = disabled_feature_response(&self.image, &request.body) {
            return self.respond(cx, id, response);
        }
        let version = request.version;
        match request.body {
            RequestKind::ApiVersions(body) => {
                let response = self.api_versions(Some((version, &body)));
                self.respond(cx, id, response.into());
            }
            RequestKind::Metadata(body) => self.metadata(cx, id, version, &body),
            RequestKind::DescribeTopicPartitions(body) => self.describe_topic_partitions(cx, id, &body),
            RequestKind::DescribeCluster(body) => self.describe_cluster(cx, id, version, &body),
            RequestKind::Produce(mut body) => {
                old_messages::up_convert_produce(version, &mut body);
                self.produce(cx, id, version, body);
            }
            RequestKind::Fetch(body) => self.fetch(cx, id, version, body),
            RequestKind::ListOffsets(body) => self.list_offsets(cx, id, version, &body),
            RequestKind::OffsetForLeaderEpoch(body) => self.offset_for_leader_epoch(cx, id, &body),
            RequestKind::InitProducerId(body) => self.init_producer_id(cx, id, &body),
            RequestKind::DeleteRecords(body) => self.delete_records(cx, id, &body),
            RequestKind::DescribeLogDirs(body) => self.describe_log_dirs(cx, id, &body),
            RequestKind::AlterReplicaLogDirs(body) => self.alter_replica_log_dirs(cx, id, &body),
            RequestKind::DescribeConfigs(_)
            | RequestKind::DescribeClientQuotas(_)
            | RequestKind::DescribeUserScramCredentials(_)
                if self.observer.zookeeper().is_some() =>
            {
                self.start_config_read(cx, id, request.body);
            }
            RequestKind::DescribeConfigs(body) => self.describe_configs(cx, id, &self.image.clone(), &body),
            RequestKind::ListPartitionReassignments(_)
            | RequestKind::CreateTopics(_)
            | RequestKind::DeleteTopics(_)
            | RequestKind::CreatePartitions(_)
            | RequestKind::ElectLeaders(_)
            | RequestKind::AlterPartitionReassignments(_)
            | RequestKind::DescribeQuorum(_)
            | RequestKind::AlterClientQuotas(_)
            | RequestKind::AlterUserScramCredentials(_)
            | RequestKind::UpdateFeatures(_)
            | RequestKind::UnregisterBroker(_) => self.forward(cx, id, request),
            RequestKind::AlterPartition(_) => self.handle_zk_admin_request(cx, id, request),
            RequestKind::IncrementalAlterConfigs(_) | RequestKind::AlterConfigs(_) => {
                self.alter_configs(cx, id, request);
            }
            // Version 0 stores offsets in ZooKeeper and is supported only in ZooKeeper mode.
            RequestKind::OffsetCommit(body) if version == 0 => self.commit_in_zookeeper(cx, id, body),
            RequestKind::OffsetFetch(body) if version == 0 => self.fetch_from_zookeeper(cx, id, body),
            RequestKind::DescribeClientQuotas(body) => self.describe_client_quotas(cx, id, &self.image.clone(), &body),
            RequestKind::DescribeUserScramCredentials(body) => {
                self.describe_credentials(cx, id, &self.image.clone(), &body)
            }
            RequestKind::ListConfigResources(body) => self.list_config_resources(cx, id, version, &body),
            RequestKind::AddPartitionsToTxn(body) => self.add_partitions_to_txn(cx, id, version, body),
            RequestKind::AddOffsetsToTxn(body) => self.add_offsets_to_txn(cx, id, &body),
            RequestKind::EndTxn(body) => self.end_txn(cx, id, version, &body),
            RequestKind::WriteTxnMarkers(body) => self.write_txn_markers(cx, id, &body),
            RequestKind::TxnOffsetCommit(body) => self.txn_offset_commit(cx, id, version, body),
            RequestKind::ListTransactions(body) => self.list_transactions(cx, id, &body),
            RequestKind::DescribeTransactions(body) => self.describe_transactions(cx, id, &body),
            RequestKind::DescribeProducers(body) => self.describe_producers(cx, id, &body),
            RequestKind::ShareFetch(body) => self.share_fetch(cx, id, version, &body),
            RequestKind::ShareAcknowledge(body) => self.share_acknowledge(cx, id, version, &body),
            RequestKind::DescribeShareGroupOffsets(body) => self.describe_share_offsets(cx, id, version, &body),
            body if self.state_request(cx, id, &body) => {}
            _ => self.security_or_group_request(cx, id, request),
        }
    }

    /// Handles the ACL requests, refuses those for features that this broker lacks, and passes on the group requests.
    fn security_or_group_request(&mut self, cx: &mut Context<'_>, id: RequestId, request: Request) {
        let (version, body) = (request.version, &request.body);
        match body {
            _ if has_unknown_kind(body) => self.connections.reject(cx, id),
            RequestKind::DescribeAcls(body) if has_authorizer(&self.config.settings) => {
                self.respond(cx, id, describe_acls(&self.image, body).into());
            }
            RequestKind::CreateAcls(_) | RequestKind::DeleteAcls(_) if has_authorizer(&self.config.settings) => {
                self.forward(cx, id, request);
            }
            _ => {
                let (server, principal) =
                    (Server::Broker(self.config.version), self.connections.authenticated_principal(id));
                match token_refusal(server, principal, version, body).or_else(|| refusal(version, body)) {
                    Some(refusal) => self.respond(cx, id, refusal),
                    None => self.group_request(cx, id, request),
                }
            }
        }
    }

    pub(crate) fn describe_configs(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        image: &MetadataImage,
        request: &DescribeConfigsRequest,
    ) {
        let (node_id, given) = (self.config.node_id, self.config.given());
        let configs = NodeConfigs { node_id, given, image, loggers: &self.loggers };
        let response = configs.describe_in(self.config.version, request);
        self.respond(cx, id, response.into());
    }

    /// Sends a handler's response, once the authorizer has completed it.
    pub(crate) fn respond(&mut self, cx: &mut Context<'_>, id: RequestId, mut response: ResponseKind) {
        if self.authorization.is_some() {
            authorization::complete(self, cx, id, &mut response);
        }
        self.send_response(cx, id, response);
    }

    /// Charges a request to its client's quotas, and sends its response.
    pub(crate) fn send_response(&mut self, cx: &mut Context<'_>, id: RequestId, mut response: ResponseKind) {
        if !self.image.quotas().is_empty() {
            self.charge(cx, id, &mut response);
        }
        match self.faults.has(id) {
            true => faults::apply::respond(self, cx, id, response),
            false => self.connections.respond(cx, id, response),
        }
    }
}
