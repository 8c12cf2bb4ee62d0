//! A test harness with a group coordinator and an in-memory log. Like the broker, it replays a decision's records before
//! delivering its responses and running its follow-up action.

use super::super::{AfterWrite, Decision, GroupCoordinator, RequestContext, RequestError, TopicLookup};
use crate::{BrokerConfig, GroupView, connections::RequestId};
use bytes::{BufMut, Bytes, BytesMut};
use ottla_fact::MemberFact;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid, group_id,
    messages::{
        HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, LeaveGroupResponse,
        OffsetCommitRequest, SyncGroupRequest, SyncGroupResponse,
        join_group_request::JoinGroupRequestProtocol,
        leave_group_request::MemberIdentity,
        offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic},
        sync_group_request::SyncGroupRequestAssignment,
    },
    str_bytes, topic_name,
};
use ottla_world::{Rng, Time};
use std::collections::BTreeMap;

pub(super) const GROUP: &str = "billing";
pub(super) const WALL_MS: i64 = 1_700_000_000_000;

/// Partition counts by topic (initially two topics with four each), and group-level settings.
#[derive(Clone, Debug)]
pub(super) struct Topics(pub(super) BTreeMap<String, i32>, pub(super) BTreeMap<String, String>);

impl Default for Topics {
    fn default() -> Topics {
        Topics(BTreeMap::from([("orders".to_owned(), 4), ("payments".to_owned(), 4)]), BTreeMap::new())
    }
}

/// Derives a topic ID from the bytes of its name.
pub(super) fn id_of(topic: &str) -> Uuid {
    Uuid::from_u128(topic.bytes().fold(0, |id, byte| (id << 8) | u128::from(byte)))
}

impl TopicLookup for Topics {
    fn topic_id(&self, topic: &str) -> Option<Uuid> {
        self.0.contains_key(topic).then(|| id_of(topic))
    }

    fn topic_name(&self, id: Uuid) -> Option<String> {
        self.0.keys().find(|name| id_of(name) == id).cloned()
    }

    fn has_partition(&self, topic: &str, partition: i32) -> bool {
        self.0.get(topic).is_some_and(|count| (0..*count).contains(&partition))
    }

    fn partition_count(&self, id: Uuid) -> i32 {
        self.topic_name(id).and_then(|name| self.0.get(&name).copied()).unwrap_or(0)
    }

    fn subscribable_topics(&self, _: &str) -> Vec<String> {
        self.0.keys().cloned().collect()
    }

    fn racks(&self, _: Uuid, _: i32) -> Vec<String> {
        Vec::new()
    }

    fn version(&self) -> i64 {
        self.0.len() as i64
    }

    fn group_setting(&self, _: &str, key: &str) -> Option<String> {
        self.1.get(key).cloned()
    }
}

pub(super) struct Harness {
    pub(super) coordinator: GroupCoordinator,
    pub(super) topics: Topics,
    pub(super) now: Time,
    rng: Rng,
    next: u64,
    pub(super) log: Vec<(i32, Bytes, Option<Bytes>)>,
    pub(super) responses: BTreeMap<u64, ResponseKind>,
    /// The result that every append returns.
    pub(super) append: Result<(), ErrorCode>,
    /// Members that were removed for missing a deadline.
    pub(super) missed_deadlines: Vec<MemberFact>,
}

fn config(settings: &[(&str, &str)]) -> BrokerConfig {
    BrokerConfig {
        version: ottla_wire::KafkaVersion::default(),
        node_id: 1,
        port: 9092,
        cluster_id: "c".into(),
        voters: Vec::new(),
        log_dir: "node-1".into(),
        settings: settings.iter().map(|(key, value)| ((*key).into(), (*value).into())).collect(),
    }
}

/// Encodes a version 0 consumer subscription.
pub(super) fn subscription(topics: &[&str]) -> Bytes {
    let mut out = BytesMut::new();
    out.put_i16(0);
    out.put_i32(topics.len() as i32);
    for topic in topics {
        out.put_i16(topic.len() as i16);
        out.put_slice(topic.as_bytes());
    }
    out.put_i32(-1);
    out.freeze()
}

/// Encodes a version 0 consumer assignment for the given partitions of `orders`.
pub(super) fn assignment(partitions: &[i32]) -> Bytes {
    let mut out = BytesMut::new();
    out.put_i16(0);
    out.put_i32(1);
    out.put_i16(6);
    out.put_slice(b"orders");
    out.put_i32(partitions.len() as i32);
    partitions.iter().for_each(|p| out.put_i32(*p));
    out.put_i32(-1);
    out.freeze()
}

impl Harness {
    pub(super) fn new(settings: &[(&str, &str)]) -> Harness {
        let mut bench = Harness {
            coordinator: GroupCoordinator::new(&config(settings)),
            topics: Topics::default(),
            now: Time::ZERO,
            rng: Rng::new(1),
            next: 0,
            log: Vec::new(),
            responses: BTreeMap::new(),
            append: Ok(()),
            missed_deadlines: Vec::new(),
        };
        let partition = bench.coordinator.partition_for(GROUP);
        bench.coordinator.load(partition);
        bench.coordinator.finish_loading(partition, bench.now, WALL_MS, &bench.topics);
        bench
    }

    pub(super) fn wall_ms(&self) -> i64 {
        WALL_MS + self.now.as_millis() as i64
    }

    pub(super) fn apply_decisions(&mut self, decisions: Vec<Decision>) {
        for decision in decisions {
            let result = if decision.records.is_empty() { Ok(()) } else { self.append };
            if result.is_ok() {
                for (key, value) in decision.records.iter().map(|r| r.encode()) {
                    self.coordinator.replay(decision.partition, &key, value.as_ref(), false);
                    self.log.push((decision.partition, key, value));
                }
            }
            self.responses.extend(decision.replies.into_iter().map(|(id, reply)| (id.0, reply)));
            if let Some(after_write) = decision.after_write {
                let follow_ups = match after_write {
                    // Simulate the share coordinators. Their operations succeed unless the append failed.
                    AfterWrite::States(work) => {
                        let responses =
                            work.ops.into_iter().map(|(key, _)| (key, result.map_err(RequestError::from))).collect();
                        let env = (self.now, self.wall_ms(), &self.topics as &dyn TopicLookup);
                        self.coordinator.handle_state_results(env, work.then, responses)
                    }
                    after_write => self.coordinator.complete_write(&after_write, self.now, self.wall_ms(), result),
                };
                self.apply_decisions(follow_ups);
            }
        }
    }

    /// Sends a request and returns the ID under which its response is stored.
    pub(super) fn send(&mut self, client_id: &str, version: i16, request: RequestKind) -> u64 {
        self.next += 1;
        let ctx = RequestContext {
            id: RequestId(self.next),
            now: self.now,
            wall_ms: self.wall_ms(),
            rng: &mut self.rng,
            client_id,
            version,
            kafka: ottla_wire::KafkaVersion::default(),
            topics: &self.topics,
        };
        let decisions = self.coordinator.handle(ctx, &request).expect("a group coordinator API");
        let id = self.next;
        self.apply_decisions(decisions);
        id
    }

    pub(super) fn call(&mut self, version: i16, request: RequestKind) -> ResponseKind {
        let id = self.send("admin", version, request);
        self.responses.remove(&id).expect("an immediate response")
    }

    /// Advances time, firing each timer at its deadline.
    pub(super) fn advance_ms(&mut self, ms: u64) {
        let end = self.now.plus_millis(ms);
        while let Some(at) = self.coordinator.next_deadline().filter(|at| *at <= end) {
            self.now = at.max(self.now);
            let decisions =
                self.coordinator.on_timer((self.now, self.wall_ms()), &self.topics, &mut self.missed_deadlines);
            self.apply_decisions(decisions);
        }
        self.now = end;
    }

    pub(super) fn send_join(&mut self, client_id: &str, version: i16, request: JoinGroupRequest) -> u64 {
        self.send(client_id, version, RequestKind::JoinGroup(request))
    }

    pub(super) fn take_join_response(&mut self, id: u64) -> JoinGroupResponse {
        match self.responses.remove(&id) {
            Some(ResponseKind::JoinGroup(response)) => response,
            other => panic!("expected a JoinGroup response, got {other:?}"),
        }
    }

    /// Sends both JoinGroup requests of a new member. Returns the member ID and the pending request's ID.
    pub(super) fn join_new_member(&mut self, client_id: &str) -> (String, u64) {
        let first = self.send_join(client_id, 9, join(""));
        let response = self.take_join_response(first);
        assert_eq!(ErrorCode::from_code(response.error_code), ErrorCode::MemberIdRequired);
        let id = response.member_id.to_string();
        let pending = self.send_join(client_id, 9, join(&id));
        (id, pending)
    }

    pub(super) fn send_sync(&mut self, id: &str, generation: i32, assignments: &[(&str, &[i32])]) -> u64 {
        let row = |(id, partitions): &(&str, &[i32])| {
            SyncGroupRequestAssignment::default().with_member_id(str_bytes(id)).with_assignment(assignment(partitions))
        };
        let request = SyncGroupRequest::default()
            .with_group_id(group_id(GROUP))
            .with_generation_id(generation)
            .with_member_id(str_bytes(id))
            .with_assignments(assignments.iter().map(row).collect());
        self.send("c", 4, RequestKind::SyncGroup(request))
    }

    pub(super) fn take_sync_response(&mut self, id: u64) -> SyncGroupResponse {
        match self.responses.remove(&id) {
            Some(ResponseKind::SyncGroup(response)) => response,
            other => panic!("expected a SyncGroup response, got {other:?}"),
        }
    }

    pub(super) fn classic_heartbeat(&mut self, id: &str, generation: i32) -> ErrorCode {
        let request = HeartbeatRequest::default()
            .with_group_id(group_id(GROUP))
            .with_generation_id(generation)
            .with_member_id(str_bytes(id));
        match self.call(4, RequestKind::Heartbeat(request)) {
            ResponseKind::Heartbeat(response) => ErrorCode::from_code(response.error_code),
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn leave(&mut self, members: &[(&str, Option<&str>)]) -> LeaveGroupResponse {
        let row = |(id, instance): &(&str, Option<&str>)| {
            MemberIdentity::default().with_member_id(str_bytes(id)).with_group_instance_id(instance.map(str_bytes))
        };
        let members = members.iter().map(row).collect();
        let request = LeaveGroupRequest::default().with_group_id(group_id(GROUP)).with_members(members);
        match self.call(5, RequestKind::LeaveGroup(request)) {
            ResponseKind::LeaveGroup(response) => response,
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn commit(&mut self, version: i16, id: &str, generation: i32, topic: &str, offset: i64) -> ErrorCode {
        let partition = OffsetCommitRequestPartition::default()
            .with_partition_index(1)
            .with_committed_offset(offset)
            .with_committed_metadata(Some(str_bytes("")));
        let topic = OffsetCommitRequestTopic::default().with_name(topic_name(topic)).with_partitions(vec![partition]);
        let request = OffsetCommitRequest::default()
            .with_group_id(group_id(GROUP))
            .with_generation_id_or_member_epoch(generation)
            .with_member_id(str_bytes(id))
            .with_topics(vec![topic]);
        match self.call(version, RequestKind::OffsetCommit(request)) {
            ResponseKind::OffsetCommit(r) => ErrorCode::from_code(r.topics[0].partitions[0].error_code),
            other => panic!("{other:?}"),
        }
    }

    /// Sets up a stable group in generation 1. The leader has partitions 0 and 1, and the second member has 2 and 3.
    pub(super) fn two_members(&mut self) -> (String, String) {
        let (first, first_join) = self.join_new_member("c1");
        let (second, second_join) = self.join_new_member("c2");
        self.advance_ms(10_000);
        assert_eq!(self.take_join_response(first_join).members.len(), 2);
        assert!(self.take_join_response(second_join).members.is_empty());
        let waiting = self.send_sync(&second, 1, &[]);
        let leader_sync = self.send_sync(&first, 1, &[(&first, &[0, 1]), (&second, &[2, 3])]);
        assert_eq!(self.take_sync_response(leader_sync).assignment, assignment(&[0, 1]));
        assert_eq!(self.take_sync_response(waiting).assignment, assignment(&[2, 3]));
        (first, second)
    }

    pub(super) fn views(&self) -> Vec<GroupView> {
        self.coordinator.views(&self.topics)
    }

    pub(super) fn state(&self) -> String {
        self.views().first().map_or_else(|| "none".to_owned(), |group| group.state.clone())
    }

    /// Simulates a failover by loading the log into a new coordinator with default settings.
    pub(super) fn failover(&self) -> Harness {
        let mut other = Harness::new(&[]);
        let partition = other.coordinator.partition_for(GROUP);
        other.coordinator.load(partition);
        for (partition, key, value) in &self.log {
            other.coordinator.replay(*partition, key, value.as_ref(), true);
        }
        other.log.clone_from(&self.log);
        other.now = self.now;
        other.topics = self.topics.clone();
        other.coordinator.finish_loading(partition, other.now, other.wall_ms(), &other.topics);
        other
    }
}

/// A JoinGroup request that subscribes to `orders`.
pub(super) fn join(member_id: &str) -> JoinGroupRequest {
    JoinGroupRequest::default()
        .with_group_id(group_id(GROUP))
        .with_session_timeout_ms(45_000)
        .with_rebalance_timeout_ms(300_000)
        .with_member_id(str_bytes(member_id))
        .with_protocol_type(str_bytes("consumer"))
        .with_protocols(protocols(&["range", "cooperative-sticky"], &["orders"]))
}

pub(super) fn protocols(names: &[&str], topics: &[&str]) -> Vec<JoinGroupRequestProtocol> {
    let row = |name: &&str| {
        JoinGroupRequestProtocol::default().with_name(str_bytes(name)).with_metadata(subscription(topics))
    };
    names.iter().map(row).collect()
}

pub(super) fn static_join(member_id: &str, instance: &str) -> JoinGroupRequest {
    join(member_id).with_group_instance_id(Some(str_bytes(instance)))
}
