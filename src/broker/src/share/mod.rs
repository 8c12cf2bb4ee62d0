//! Share groups' records on a broker (KIP-932): the share coordinator with its topic, the share partitions of the partitions that this
//! broker leads, and the sessions of members that read from them. The groups themselves are with the group coordinator, what members ask for with the
//! handlers.
//!
//! Serves those and the requests between brokers; invariant: what a member is told to be done stands in
//! `__share_group_state`.

mod config;
mod coordinator;
mod messages;
mod offsets;
pub(crate) mod partition;
mod partitions;
mod persister;
mod record;
pub(crate) mod session;
mod state;
mod state_requests;
mod tasks;
mod view;

pub(crate) use config::ShareConfig;
pub(crate) use messages::StateResult;
pub(crate) use persister::Purpose;
pub(crate) use state::{Refusal, ShareKey, StateOp, UNKNOWN};

use crate::{
    BrokerConfig, connections::RequestId, handlers::ShareRequest, node::Broker, peers::Peers, replica::TopicIdPartition,
};
use coordinator::ShareCoordinator;
use offsets::{EndOffsetsCall, PendingDescribe};
use ottla_world::{Context, Time};
use partitions::SharePartitions;
use persister::Persister;
use session::ShareSessions;
use state_requests::StateAnswer;
use std::collections::{BTreeMap, BTreeSet};
use tasks::Works;

/// The topic that share coordinators write to.
pub(crate) const STATE_TOPIC: &str = "__share_group_state";

/// The settings of that topic (`ShareCoordinatorService.shareGroupStateTopicConfigs`).
pub(crate) fn topic_settings(config: &BrokerConfig) -> [(&'static str, String); 5] {
    let own = |key: &str| config.setting(key).unwrap_or_default().to_owned();
    [
        ("cleanup.policy", "delete".to_owned()),
        ("compression.type", "producer".to_owned()),
        ("segment.bytes", own("share.coordinator.state.topic.segment.bytes")),
        ("min.insync.replicas", own("share.coordinator.state.topic.min.isr")),
        ("retention.ms", "-1".to_owned()),
    ]
}

/// All that a broker knows of share groups' records.
#[derive(Clone, Debug)]
pub(crate) struct Shares {
    coordinator: ShareCoordinator,
    /// Answers about states that wait for their records to be committed.
    answers: Vec<StateAnswer>,
    persister: Persister,
    pub(crate) partitions: SharePartitions,
    pub(crate) sessions: ShareSessions,
    /// Share fetches and acknowledgements that are not answered yet.
    pub(crate) requests: BTreeMap<RequestId, ShareRequest>,
    /// Whether something changed for which they wait.
    pub(crate) stirred: bool,
    works: Works,
    /// Answers to DescribeShareGroupOffsets in the making.
    described: BTreeMap<u64, PendingDescribe>,
    last_described: u64,
    /// Where partitions end that others lead.
    ends: Peers<EndOffsetsCall>,
}

impl Shares {
    pub(crate) fn new(config: &BrokerConfig) -> Shares {
        Shares {
            coordinator: ShareCoordinator::new(config),
            answers: Vec::new(),
            persister: Persister::new(config),
            partitions: SharePartitions::default(),
            sessions: ShareSessions::new(config.number("group.share.max.share.sessions")),
            requests: BTreeMap::new(),
            stirred: false,
            works: Works::default(),
            described: BTreeMap::new(),
            last_described: 0,
            ends: Peers::new(config.node_id, "partition-metadata-client", config.number("request.timeout.ms")),
        }
    }

    /// Records of a partition can be read now, or its leader changed.
    pub(crate) fn stir(&mut self, moved: &BTreeSet<TopicIdPartition>) {
        let waits = |request: &ShareRequest| request.places().any(|place| moved.contains(&place));
        self.stirred |= !self.requests.is_empty() && self.requests.values().any(waits);
    }

    /// When something is due.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        let answers = self.answers.iter().map(|answer| answer.deadline);
        let requests = self.requests.values().filter_map(ShareRequest::deadline);
        let own = [self.coordinator.next_round(), self.persister.next_wakeup(), self.partitions.next_deadline()];
        let own = own.into_iter().chain([self.ends.next_wakeup()]);
        answers.chain(requests).chain(own.flatten()).min()
    }
}

impl Broker {
    /// Does all that is due for share groups, until nothing more follows from it.
    pub(crate) fn tend_shares(&mut self, cx: &mut Context<'_>) {
        self.expire_share_locks(cx);
        self.tend_share_states(cx);
        self.tend_ends(cx);
        loop {
            self.send_states(cx);
            self.send_state_responses(cx);
            for (key, purpose, result) in self.shares.persister.take_ended() {
                self.state_came(cx, key, purpose, result);
            }
            self.look_at_share_requests(cx);
            if !self.shares.stirred && !self.shares.persister.has_work() {
                return;
            }
        }
    }

    fn state_came(&mut self, cx: &mut Context<'_>, key: ShareKey, purpose: Purpose, result: StateResult) {
        match purpose {
            Purpose::Load => self.share_partition_loaded(cx, &key, result),
            Purpose::Write(write) => self.share_state_written(cx, &key, write, result.map(drop)),
            Purpose::Work(id) => self.work_goes_on(cx, id, key, result),
        }
    }
}
