//! The history of consumer groups: joins, assignments and revocations. The rebalance diagram and lesson predicates read
//! it.
//!
//! A member owns a partition from the response that assigns it until the member revokes it or evidently loses it.

mod threads;

pub(super) use threads::MemberKey;

use super::bounded_log::BoundedLog;
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_world::{Pid, Time};
use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

/// A topic and partition, in the form that the lab's public functions use.
pub(crate) type Place = (String, i32);

/// A timestamped event of a group member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberStep {
    /// When the request reached the broker, or the response reached the member.
    pub at: Time,
    /// The member's process.
    pub pid: Pid,
    /// The group.
    pub group: String,
    /// The event.
    pub what: MemberEvent,
}

/// An event in the life of a group member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MemberEvent {
    /// The member joined in this generation (or member epoch).
    Joined {
        /// The generation.
        generation: i32,
        /// Its `group.instance.id`.
        instance: Option<String>,
    },
    /// A request failed with the error of this Kafka name.
    Refused(String),
    /// The member left the group.
    Left,
    /// The member's process exited with this code.
    Ended(u8),
    /// The member committed an offset: topic, partition and offset.
    Committed(String, i32, i64),
    /// The member had no valid position in a partition and reset its offset with `ListOffsets`.
    Reset {
        /// The topic.
        topic: String,
        /// The partition.
        partition: i32,
        /// The requested timestamp: milliseconds since the Unix epoch, -2 for earliest or -1 for latest.
        timestamp_ms: i64,
    },
    /// A fetch failed with `OFFSET_OUT_OF_RANGE`.
    OutOfRange(String, i32),
}

/// A period during which one member owned a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AssignmentSpan {
    /// The group.
    pub group: String,
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The member's process.
    pub pid: Pid,
    /// When the partition was assigned.
    pub from: Time,
    /// When the member lost the partition, or `None` if it still owns it.
    pub to: Option<Time>,
    /// The first offset that the member fetched, or `None` before its first fetch.
    pub began: Option<i64>,
}

/// A group's new generation, or group epoch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Generation {
    /// When the first member learned of it.
    pub at: Time,
    /// The group.
    pub group: String,
    /// The generation id or group epoch.
    pub number: i32,
    /// The assignor, such as `range`. Empty for groups that use the consumer protocol (KIP-848).
    pub assignor: String,
}

/// A group member's state, derived from its own requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Member {
    /// The group.
    pub group: String,
    /// Its `group.instance.id`.
    pub instance: Option<String>,
    /// The member id. Empty until the coordinator assigns one.
    pub id: String,
    /// The session timeout that the member requested, in milliseconds, or 0 if the coordinator sets it.
    pub session_timeout_ms: u64,
    /// Its generation or member epoch; -1 before it has one.
    pub generation: i32,
    /// When its last heartbeat reached the coordinator.
    pub heartbeat: Option<Time>,
    /// The partitions that it owns.
    pub held: BTreeSet<Place>,
}

/// Statistics of a consumer's fetch requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchStats {
    /// The time of the first fetch.
    pub first: Time,
    /// The time of the last fetch.
    pub last: Time,
    /// The number of fetch requests.
    pub requests: u64,
}

/// The maximum number of member events to store.
const STEPS: usize = 20_000;
/// The maximum number of ownership periods and of generations to store. The oldest are dropped.
const HOLDS: usize = 2000;
/// The number of heartbeats to store, of all members together.
const HEARTBEATS: usize = 256;

/// The membership history of all groups. Checkpoints share it, copy-on-write.
#[derive(Clone, Debug)]
pub struct Members {
    steps: BoundedLog<MemberStep>,
    heartbeats: BoundedLog<(Time, Pid)>,
    holds: Arc<Vec<AssignmentSpan>>,
    generations: Arc<Vec<Generation>>,
    members: Arc<OrderedMap<Pid, Member>>,
    fetching: Arc<BTreeMap<Pid, FetchStats>>,
    threads: threads::StreamThreads,
}

impl Default for Members {
    fn default() -> Members {
        Members {
            steps: BoundedLog::up_to(STEPS),
            heartbeats: BoundedLog::newest(HEARTBEATS),
            holds: Arc::default(),
            generations: Arc::default(),
            members: Arc::default(),
            fetching: Arc::default(),
            threads: Arc::default(),
        }
    }
}

impl Members {
    /// The member events, in order.
    pub fn steps(&self) -> &BoundedLog<MemberStep> {
        &self.steps
    }

    /// The latest heartbeats that reached a coordinator, oldest first.
    pub fn heartbeats(&self) -> impl Iterator<Item = (Time, Pid)> {
        self.heartbeats.iter().copied()
    }

    /// The ownership periods, ordered by start time.
    pub fn holds(&self) -> &[AssignmentSpan] {
        &self.holds
    }

    /// The groups' generations, in order.
    pub fn generations(&self) -> &[Generation] {
        &self.generations
    }

    /// A member's current state, or its last state if its process has exited.
    pub fn get(&self, pid: Pid) -> Option<&Member> {
        self.members.get(&pid)
    }

    /// The fetch statistics of each consumer, whether or not it is in a group.
    pub fn fetching(&self) -> &BTreeMap<Pid, FetchStats> {
        &self.fetching
    }

    fn member(&mut self, pid: Pid, group: &str) -> &mut Member {
        let member = Arc::make_mut(&mut self.members).entry(pid).or_default();
        if member.group != group {
            *member = Member { group: group.to_owned(), generation: -1, ..Member::default() };
        }
        member
    }

    fn step(&mut self, at: Time, pid: Pid, what: MemberEvent) {
        if let Some(member) = self.members.get(&pid) {
            let group = member.group.clone();
            self.steps.push(MemberStep { at, pid, group, what });
        }
    }

    /// Records a join request. `owned` are the partitions that the member still owns meanwhile: none in an eager
    /// rebalance, its current ones in a cooperative rebalance.
    pub(super) fn joins(
        &mut self,
        (at, pid): (Time, Pid),
        group: &str,
        (instance, session_timeout_ms): (Option<String>, u64),
        owned: BTreeSet<Place>,
    ) {
        let member = self.member(pid, group);
        (member.instance, member.session_timeout_ms) = (instance, session_timeout_ms);
        self.has(at, pid, owned);
    }

    /// Records the member id that the coordinator assigned.
    pub(super) fn is_called(&mut self, key @ (pid, _): MemberKey, id: &str) {
        if let Some(thread) = self.thread_mut(key) {
            id.clone_into(&mut thread.member_id);
        }
        if self.members.get(&pid).is_some_and(|member| member.id != id)
            && let Some(member) = Arc::make_mut(&mut self.members).get_mut(&pid)
        {
            id.clone_into(&mut member.id);
        }
    }

    /// Looks up a member's process by member id.
    pub(crate) fn called(&self, id: &str) -> Option<Pid> {
        let of_thread = || self.threads.iter().find(|(_, thread)| thread.member_id == id).map(|((pid, _), _)| *pid);
        self.members.iter().find(|(_, member)| member.id == id).map(|(pid, _)| *pid).or_else(of_thread)
    }

    /// Records that a member joined a generation. Returns the group if the generation is new.
    pub(super) fn joined(&mut self, (at, pid): (Time, Pid), number: i32, assignor: &str) -> Option<String> {
        let member = Arc::make_mut(&mut self.members).get_mut(&pid)?;
        if member.generation == number {
            return None;
        }
        member.generation = number;
        member.heartbeat = Some(at);
        let (group, instance) = (member.group.clone(), member.instance.clone());
        let newest = self.generations.iter().rev().find(|g| g.group == group).map(|g| g.number);
        let is_new = newest.is_none_or(|newest| newest < number);
        if is_new {
            let assignor = assignor.to_owned();
            let generations = Arc::make_mut(&mut self.generations);
            generations.push(Generation { at, group: group.clone(), number, assignor });
            let surplus = generations.len().saturating_sub(HOLDS);
            generations.drain(..surplus);
        }
        self.step(at, pid, MemberEvent::Joined { generation: number, instance });
        is_new.then_some(group)
    }

    /// Sets the partitions that a member owns from now on.
    pub(super) fn owns(&mut self, at: Time, key: MemberKey, places: BTreeSet<Place>) {
        let places = self.combine_owned(key, places);
        self.has(at, key.0, places);
    }

    /// Sets the partitions that a process owns from now on.
    fn has(&mut self, at: Time, pid: Pid, places: BTreeSet<Place>) {
        let Some(member) = self.members.get(&pid) else { return };
        if member.held == places {
            return;
        }
        let group = member.group.clone();
        let new: Vec<Place> = places.difference(&member.held).cloned().collect();
        let holds = Arc::make_mut(&mut self.holds);
        let mut robbed: OrderedSet<Pid> = OrderedSet::new();
        for hold in holds.iter_mut().filter(|hold| hold.to.is_none() && hold.group == group) {
            let place = (hold.topic.clone(), hold.partition);
            let is_lost = if hold.pid == pid { !places.contains(&place) } else { new.contains(&place) };
            if is_lost {
                hold.to = Some(at);
                robbed.insert(hold.pid);
            }
        }
        let begun = new.iter().map(|(topic, partition)| AssignmentSpan {
            group: group.clone(),
            topic: topic.clone(),
            partition: *partition,
            pid,
            from: at,
            to: None,
            began: None,
        });
        holds.extend(begun);
        let surplus = holds.len().saturating_sub(HOLDS);
        holds.drain(..surplus);
        let members = Arc::make_mut(&mut self.members);
        // An expired member does not know yet that it lost the partition, but the new owner has it regardless.
        for other in robbed.into_iter().filter(|other| *other != pid) {
            members.entry(other).or_default().held.retain(|place| !new.contains(place));
        }
        members.entry(pid).or_default().held = places;
    }

    /// Records that a heartbeat reached the coordinator.
    pub(super) fn beat(&mut self, at: Time, pid: Pid) {
        if let Some(member) = Arc::make_mut(&mut self.members).get_mut(&pid) {
            member.heartbeat = Some(at);
            self.heartbeats.push((at, pid));
        }
    }

    /// Records an error response. An error that ends the membership also clears the member's partitions.
    pub(super) fn refused(&mut self, at: Time, key @ (pid, _): MemberKey, error: &str) {
        self.step(at, pid, MemberEvent::Refused(error.to_owned()));
        if matches!(error, "UNKNOWN_MEMBER_ID" | "FENCED_INSTANCE_ID" | "ILLEGAL_GENERATION" | "FENCED_MEMBER_EPOCH") {
            self.owns(at, key, BTreeSet::new());
        }
    }

    /// Records that a member left its group.
    pub(super) fn leaves(&mut self, at: Time, key @ (pid, _): MemberKey) {
        self.step(at, pid, MemberEvent::Left);
        self.owns(at, key, BTreeSet::new());
    }

    /// Records that a member's process exited.
    pub(super) fn ended(&mut self, at: Time, pid: Pid, code: u8) {
        self.step(at, pid, MemberEvent::Ended(code));
        self.has(at, pid, BTreeSet::new());
    }

    /// Records an offset reset.
    pub(super) fn resets(&mut self, (at, pid): (Time, Pid), place: &Place, timestamp_ms: i64) {
        self.step(at, pid, MemberEvent::Reset { topic: place.0.clone(), partition: place.1, timestamp_ms });
    }

    /// Records an `OFFSET_OUT_OF_RANGE` error.
    pub(super) fn out_of_range(&mut self, (at, pid): (Time, Pid), place: &Place) {
        self.step(at, pid, MemberEvent::OutOfRange(place.0.clone(), place.1));
    }

    /// Records that a fetch request reached a broker.
    pub(super) fn fetches(&mut self, at: Time, pid: Pid) {
        let fetching =
            Arc::make_mut(&mut self.fetching).entry(pid).or_insert(FetchStats { first: at, last: at, requests: 0 });
        (fetching.last, fetching.requests) = (at, fetching.requests + 1);
    }

    /// Records the offset of a member's first fetch from a partition that it owns.
    pub(super) fn reads_from(&mut self, pid: Pid, place: (&str, i32), offset: i64) {
        let is_it = |hold: &AssignmentSpan| {
            hold.pid == pid && hold.to.is_none() && (hold.topic.as_str(), hold.partition) == place
        };
        if let Some(at) = self.holds.iter().rposition(is_it).filter(|at| self.holds[*at].began.is_none()) {
            Arc::make_mut(&mut self.holds)[at].began = Some(offset);
        }
    }

    /// Records an offset commit.
    pub(super) fn committed(&mut self, (at, pid): (Time, Pid), group: &str, place: Place, offset: i64) {
        self.steps.push(MemberStep {
            at,
            pid,
            group: group.to_owned(),
            what: MemberEvent::Committed(place.0, place.1, offset),
        });
    }
}

/// The partitions in a member's assignment.
pub(super) fn assigned(assignment: &Bytes) -> BTreeSet<Place> {
    let partitions = ottla_client::assigned_partitions(assignment).unwrap_or_default();
    partitions.into_iter().map(|p| (p.topic, p.partition)).collect()
}

/// The owned partitions in a member's subscription.
pub(super) fn owned_partitions(subscription: &Bytes) -> BTreeSet<Place> {
    let partitions = ottla_client::owned_partitions(subscription).unwrap_or_default();
    partitions.into_iter().map(|p| (p.topic, p.partition)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn places(partitions: &[i32]) -> BTreeSet<Place> {
        partitions.iter().map(|n| ("t".to_owned(), *n)).collect()
    }

    #[test]
    fn who_had_what_when() {
        let mut members = Members::default();
        let at = |ms: u64| Time::from_micros(ms * 1000);
        let (a, b) = (Pid(1), Pid(2));
        members.joins((at(0), a), "g", (None, 45_000), BTreeSet::new());
        members.joined((at(1), a), 1, "range");
        members.has(at(2), a, places(&[0, 1]));
        // A cooperative rebalance: the first member keeps its partitions while rejoining, then loses one to the
        // second.
        members.joins((at(3), b), "g", (None, 45_000), BTreeSet::new());
        members.joins((at(4), a), "g", (None, 45_000), places(&[0, 1]));
        members.joined((at(5), a), 2, "cooperative-sticky");
        members.has(at(6), a, places(&[0]));
        members.has(at(9), b, places(&[1]));
        members.ended(at(12), b, 137);
        let found: Vec<_> = members.holds().iter().map(|h| (h.pid, h.partition, h.from, h.to)).collect();
        let expected = [(a, 0, at(2), None), (a, 1, at(2), Some(at(6))), (b, 1, at(9), Some(at(12)))];
        assert_eq!(found, expected);
        let numbers: Vec<i32> = members.generations().iter().map(|g| g.number).collect();
        assert_eq!((numbers, members.get(a).unwrap().generation), (vec![1, 2], 2));
        assert_eq!(members.steps().iter().filter(|s| s.what == MemberEvent::Ended(137)).count(), 1);
    }

    #[test]
    fn a_partition_has_one_member_at_a_time() {
        let mut members = Members::default();
        for pid in [Pid(1), Pid(2)] {
            members.joins((Time::ZERO, pid), "g", (None, 0), BTreeSet::new());
            members.has(Time::from_micros(u64::from(pid.0)), pid, places(&[0]));
        }
        assert_eq!(members.holds()[0].to, Some(Time::from_micros(2)));
        assert!(members.get(Pid(1)).unwrap().held.is_empty() && !members.get(Pid(2)).unwrap().held.is_empty());
    }
}
