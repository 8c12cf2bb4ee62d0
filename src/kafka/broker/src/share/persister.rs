//! The client for share coordinators (`DefaultStatePersister`, `PersisterStateManager`).
//!
//! Each operation completes once, after at most five attempts to reach the coordinator. Queued operations for one share
//! partition are sent in order.

use super::{
    RequestError, ShareKey, StateOp, StateResult,
    messages::{StateApi, read_response, request},
};
use crate::{BrokerConfig, handlers::SHARE_KEY_TYPE, node::Broker, peers::Peers};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::{ErrorCode, ResponseKind, java::uuid_from_text};
use ottla_world::{Context, Input, Time};

/// The initial and maximum backoff (`REQUEST_BACKOFF_MS`, `REQUEST_BACKOFF_MAX_MS`).
const BACKOFF_MS: (u64, u64) = (1000, 30_000);
/// The maximum number of attempts to reach a coordinator (`MAX_FIND_COORD_ATTEMPTS`).
const MAX_ATTEMPTS: u32 = 5;
const TIMEOUT_MS: u64 = 30_000;

/// Why an operation was requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// A leader is loading a share partition.
    Load,
    /// A leader is persisting changes, with this write ID.
    Write(u64),
    /// Part of the group coordinator or admin task with this ID.
    Task(u64),
}

/// An operation on one share partition.
#[derive(Clone, Debug)]
pub(super) struct StateCall {
    pub(super) key: ShareKey,
    pub(super) op: StateOp,
    purpose: Purpose,
    attempts: u32,
    not_before: Time,
}

/// The queued, in-flight and completed operations.
#[derive(Clone, Debug)]
pub(super) struct Persister {
    waiting: Vec<StateCall>,
    /// Whether operations were queued since the last send.
    has_new: bool,
    peers: Peers<Vec<StateCall>>,
    completed: Vec<(ShareKey, Purpose, StateResult)>,
}

impl Persister {
    pub(super) fn new(config: &BrokerConfig) -> Persister {
        let peers = Peers::new(config.node_id, "share-coordinator-sender", TIMEOUT_MS);
        Persister { waiting: Vec::new(), has_new: false, peers, completed: Vec::new() }
    }

    /// Queues an operation. `take_completed` returns its result.
    pub(super) fn enqueue(&mut self, now: Time, key: ShareKey, op: StateOp, purpose: Purpose) {
        self.waiting.push(StateCall { key, op, purpose, attempts: 0, not_before: now });
        self.has_new = true;
    }

    pub(super) fn take_completed(&mut self) -> Vec<(ShareKey, Purpose, StateResult)> {
        std::mem::take(&mut self.completed)
    }

    /// Whether there are new operations or results to process.
    pub(super) fn has_work(&self) -> bool {
        self.has_new || !self.completed.is_empty()
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        let waiting = self.waiting.iter().filter(|call| call.attempts > 0).map(|call| call.not_before);
        waiting.chain(self.peers.next_wakeup()).min()
    }

    /// Completes operations, retrying those whose coordinator was unavailable.
    pub(super) fn complete_calls(&mut self, now: Time, results: Vec<(StateCall, StateResult)>) {
        for (call, result) in results {
            match result {
                Err(err) if is_coordinator_error(err.error) => self.schedule_retry(now, call, err),
                result => self.completed.push((call.key, call.purpose, result)),
            }
        }
    }

    fn schedule_retry(&mut self, now: Time, call: StateCall, err: RequestError) {
        let attempts = call.attempts + 1;
        if attempts >= MAX_ATTEMPTS {
            return self.completed.push((call.key, call.purpose, Err(err)));
        }
        let pause_ms = (BACKOFF_MS.0 << call.attempts).min(BACKOFF_MS.1);
        self.waiting.push(StateCall { attempts, not_before: now.plus_millis(pause_ms), ..call });
    }
}

fn is_coordinator_error(error: ErrorCode) -> bool {
    use ErrorCode::{CoordinatorLoadInProgress, CoordinatorNotAvailable, NotCoordinator};
    matches!(error, CoordinatorLoadInProgress | CoordinatorNotAvailable | NotCoordinator)
}

impl Broker {
    /// Handles an input if it is for a share coordinator connection.
    pub(crate) fn handle_persister_input(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        self.shares.persister.peers.handle(cx, input)
    }

    /// Queues an operation for a share coordinator.
    pub(crate) fn queue_state_op(&mut self, now: Time, key: ShareKey, op: StateOp, purpose: Purpose) {
        self.shares.persister.enqueue(now, key, op, purpose);
    }

    /// Handles responses and sends queued operations.
    pub(super) fn send_states(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        self.shares.persister.has_new = false;
        self.handle_state_responses(now);
        let mut by_node: OrderedMap<i32, Vec<StateCall>> = OrderedMap::new();
        // An operation waits behind earlier ones for the same share partition.
        let mut blocked: OrderedSet<ShareKey> = OrderedSet::new();
        for call in std::mem::take(&mut self.shares.persister.waiting) {
            if call.not_before > now || blocked.contains(&call.key) {
                blocked.insert(call.key.clone());
                self.shares.persister.waiting.push(call);
                continue;
            }
            match self.find_share_coordinator(now, &call.key) {
                Ok(node) if self.shares.persister.peers.is_busy(node) => {
                    blocked.insert(call.key.clone());
                    self.shares.persister.waiting.push(call);
                }
                Ok(node) => by_node.entry(node).or_default().push(call),
                Err(error) => {
                    blocked.insert(call.key.clone());
                    self.shares.persister.schedule_retry(now, call, error.into());
                }
            }
        }
        for (node, calls) in by_node {
            if node == self.config.node_id {
                self.handle_local_state_calls(cx, calls);
                continue;
            }
            let mut requests: Vec<((StateApi, String), Vec<StateCall>)> = Vec::new();
            for call in calls {
                let batch_key = (call.op.api(), call.key.group.clone());
                match requests.last_mut() {
                    Some((last, calls)) if *last == batch_key && calls.iter().all(|other| other.key != call.key) => {
                        calls.push(call)
                    }
                    _ => requests.push((batch_key, vec![call])),
                }
            }
            for ((api, group), calls) in requests {
                let ops = calls.iter().map(|call| (call.key.topic_partition, call.op.clone())).collect();
                self.shares.persister.peers.call(now, node, calls, api.version(), request(api, &group, ops));
            }
        }
        self.shares.persister.peers.poll(cx, &self.image, self.config.inter_broker_listener());
    }

    fn handle_state_responses(&mut self, now: Time) {
        while let Some((calls, response)) = self.shares.persister.peers.next_response() {
            let mut rows = response.as_ref().map(|body: &ResponseKind| read_response(body)).unwrap_or_default();
            let missing = || Err(ErrorCode::CoordinatorNotAvailable.into());
            let result = |call: StateCall| {
                let result = rows.remove(&call.key.topic_partition).unwrap_or_else(missing);
                (call, result)
            };
            let results = calls.into_iter().map(result).collect();
            self.shares.persister.complete_calls(now, results);
        }
    }

    /// The `__share_group_state` partition for a FindCoordinator key of the form `group:topicId:partition`.
    pub(crate) fn share_state_partition(&self, key: &str) -> Option<i32> {
        let mut parts = key.rsplitn(3, ':');
        let (partition, topic, group) = (parts.next()?, parts.next()?, parts.next()?);
        let topic_partition = (uuid_from_text(topic).ok()?, partition.parse().ok()?);
        (!group.is_empty()).then(|| self.shares.coordinator.partition_for(&ShareKey::new(group, topic_partition)))
    }

    /// Finds the broker that is the share coordinator for a share partition.
    fn find_share_coordinator(&mut self, now: Time, key: &ShareKey) -> Result<i32, ErrorCode> {
        self.coordinator(now, SHARE_KEY_TYPE, &key.coordinator_key())
    }
}
