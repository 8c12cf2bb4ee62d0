//! The clients' rejected requests, topic creations and empty fetches, taken from their own frames. Lesson predicates
//! read them.

use super::{cached::Cached, members::Place};
use crate::blocks::Blocks;
use ottla_collections::OrderedMap;
use ottla_world::{Pid, Time};
use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

/// A client request that a broker rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// When the client received the error.
    pub at: Time,
    /// The client.
    pub pid: Pid,
    /// The API, such as `Produce` or `CreateTopics`.
    pub api: &'static str,
    /// The topic.
    pub topic: String,
    /// The error, by its Kafka name.
    pub error: String,
}

/// A `CreateTopics` request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicCreation {
    /// When the broker received the request.
    pub at: Time,
    /// The client.
    pub pid: Pid,
    /// The topics.
    pub topics: Vec<String>,
    /// When the response arrived, if it did.
    pub answered: Option<Time>,
}

/// A fetch at the high watermark that returned no records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmptyFetch {
    /// When the last empty response arrived.
    pub at: Time,
    /// The consumer that waited.
    pub pid: Pid,
}

/// A producer that initialized with a `transactional.id`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TransactionalProducer {
    /// When the broker received `InitProducerId`.
    pub(crate) at: Time,
    /// Its process.
    pub(crate) pid: Pid,
    /// The `transactional.id`.
    pub(crate) id: String,
}

/// The maximum number of entries in each collection.
const REMEMBERED: usize = 2000;

/// The history of client requests. Checkpoints share it, copy-on-write.
#[derive(Clone, Debug, Default)]
pub struct ClientHistory {
    refusals: Arc<Vec<Refusal>>,
    creations: Arc<Vec<TopicCreation>>,
    waits: OrderedMap<Place, Blocks<i64, EmptyFetch>>,
    all_waits: Cached<BTreeMap<Place, BTreeMap<i64, EmptyFetch>>>,
    answered: Arc<OrderedMap<Pid, BTreeSet<i32>>>,
    unknown: Arc<BTreeMap<Pid, BTreeSet<String>>>,
    named: Arc<Vec<TransactionalProducer>>,
    left: Arc<OrderedMap<Pid, OrderedMap<i32, Time>>>,
}

impl ClientHistory {
    /// The rejected requests, in order.
    pub fn refusals(&self) -> &[Refusal] {
        &self.refusals
    }

    /// The `CreateTopics` requests, in order.
    pub fn creations(&self) -> &[TopicCreation] {
        &self.creations
    }

    /// The last empty fetch for each partition and high watermark.
    pub fn waits(&self) -> &BTreeMap<Place, BTreeMap<i64, EmptyFetch>> {
        self.all_waits.get(|| {
            let mut all = BTreeMap::<_, BTreeMap<_, _>>::new();
            for (place, waits) in &self.waits {
                let here = all.entry(place.clone()).or_default();
                for (high_watermark, waited) in waits.iter() {
                    here.insert(high_watermark, waited.clone());
                }
            }
            all
        })
    }

    /// The nodes that have responded to a client.
    pub fn answered(&self, pid: Pid) -> impl Iterator<Item = i32> {
        self.answered.get(&pid).into_iter().flatten().copied()
    }

    /// The topics for which each client received `UNKNOWN_TOPIC_OR_PARTITION` in a metadata response.
    pub fn unknown(&self) -> &BTreeMap<Pid, BTreeSet<String>> {
        &self.unknown
    }

    /// The producers that initialized with a `transactional.id`, in order.
    pub(crate) fn named(&self) -> &[TransactionalProducer] {
        &self.named
    }

    /// Records that a producer initialized with a `transactional.id`.
    pub(super) fn name(&mut self, at: Time, pid: Pid, id: String) {
        if self.named.len() < REMEMBERED {
            Arc::make_mut(&mut self.named).push(TransactionalProducer { at, pid, id });
        }
    }

    /// The nodes that a client has lost its connection to, each with the time of the disconnect.
    pub(super) fn left(&self, pid: Pid) -> impl Iterator<Item = (i32, Time)> {
        self.left.get(&pid).into_iter().flatten().map(|(node, at)| (*node, *at))
    }

    /// Records that a client's connection to a node closed.
    pub(super) fn leave(&mut self, at: Time, pid: Pid, node: i32) {
        if self.left.len() < REMEMBERED || self.left.contains_key(&pid) {
            Arc::make_mut(&mut self.left).entry(pid).or_default().entry(node).or_insert(at);
        }
    }

    /// Records that a client connected to a node.
    pub(super) fn meet(&mut self, pid: Pid, node: i32) {
        if self.left.get(&pid).is_some_and(|nodes| nodes.contains_key(&node)) {
            Arc::make_mut(&mut self.left).entry(pid).or_default().remove(&node);
        }
    }

    /// Removes the lost connections of a client that has exited.
    pub(super) fn forget(&mut self, pid: Pid) {
        if self.left.contains_key(&pid) {
            Arc::make_mut(&mut self.left).remove(&pid);
        }
    }

    /// Records that a client received `UNKNOWN_TOPIC_OR_PARTITION` for a topic.
    pub(super) fn is_unknown(&mut self, pid: Pid, topic: &str) {
        let known = self.unknown.get(&pid);
        let is_new = known.is_none_or(|topics| topics.len() < REMEMBERED && !topics.contains(topic));
        if is_new && (known.is_some() || self.unknown.len() < REMEMBERED) {
            Arc::make_mut(&mut self.unknown).entry(pid).or_default().insert(topic.to_owned());
        }
    }

    /// Records that a node responded to a client.
    pub(super) fn answer(&mut self, pid: Pid, node: i32) {
        Arc::make_mut(&mut self.answered).entry(pid).or_default().insert(node);
    }

    pub(super) fn refuse(&mut self, refusal: Refusal) {
        if self.refusals.len() < REMEMBERED {
            Arc::make_mut(&mut self.refusals).push(refusal);
        }
    }

    pub(super) fn create(&mut self, at: Time, pid: Pid, topics: Vec<String>) {
        if self.creations.len() < REMEMBERED {
            Arc::make_mut(&mut self.creations).push(TopicCreation { at, pid, topics, answered: None });
        }
    }

    pub(super) fn created(&mut self, at: Time, pid: Pid) {
        if let Some(creation) = Arc::make_mut(&mut self.creations).iter_mut().rev().find(|c| c.pid == pid) {
            creation.answered = Some(at);
        }
    }

    /// Records an empty fetch at the high watermark.
    pub(super) fn wait(&mut self, at: Time, pid: Pid, place: &Place, high_watermark: i64) {
        if !self.waits.contains_key(place) {
            self.waits.insert(place.clone(), Blocks::default());
        }
        let Some(waits) = self.waits.get_mut(place) else { return };
        if let Some(waited) = waits.get_mut(&high_watermark) {
            *waited = EmptyFetch { at, pid };
        } else if waits.len() < REMEMBERED {
            waits.insert(high_watermark, EmptyFetch { at, pid });
        } else {
            return;
        }
        self.all_waits = Cached::default();
    }
}
