//! Follows real clients by what brokers see of them, for the live page of `ottla serve`.
//!
//! Brokers see connections, not processes, and two instances of an application have the same `client.id`. So an
//! idempotent producer is identified by its producer ID, and a group member by its member ID. Only batch headers are
//! read, never records, and all state is bounded.

mod connection;
mod feed;
mod members;
mod positions;
mod producers;
mod skips;
mod view;

use super::Activity;
use crate::machines::Cluster;
use connection::Connection;
use ottla_collections::OrderedMap;
use ottla_view::{Change, EventKind, EventLine, live::FIRST_OUTSIDE_PID};
use ottla_world::{ConnectionId, Pid, Time, TraceEvent, World};

/// The interval at which connections, producers and groups are checked for changes.
const SAMPLE_MS: u64 = 200;

/// The real clients.
#[derive(Clone, Debug, Default)]
pub(super) struct Outside {
    connections: OrderedMap<ConnectionId, Connection>,
    producers: OrderedMap<Pid, producers::Producer>,
    consumers: OrderedMap<Pid, members::Consumer>,
    groups: OrderedMap<String, members::GroupHistory>,
    /// The number of samples that had lost a group when `groups` was last pruned.
    group_removals: u64,
    received: skips::Received,
    pub(super) feed: feed::Feed,
    /// The partition and offset of the last batch that a broker recognized as a duplicate.
    deduplicated: Option<(Time, (String, i64))>,
    client_count: u32,
    letter_count: usize,
    sample_at: Time,
}

impl Outside {
    pub(super) fn producer_on(&self, connection: ConnectionId) -> Option<Pid> {
        self.connections.get(&connection)?.producer
    }

    fn next_pid(&mut self) -> Pid {
        self.client_count = (self.client_count + 1) % FIRST_OUTSIDE_PID;
        Pid(FIRST_OUTSIDE_PID + self.client_count)
    }
}

/// Records a trace event, and takes the event log's new lines.
pub(super) fn observe(activity: &mut Activity, world: &World, cluster: &Cluster, event: &TraceEvent) -> Vec<EventLine> {
    let Some(mut outside) = activity.outside.take() else { return Vec::new() };
    match event {
        TraceEvent::Opened { connection, client, server, .. } if client.is_outside() => {
            outside
                .connections
                .extend(cluster.kafka_server(*server).map(|node| (*connection, Connection::new(*connection, node))));
        }
        TraceEvent::Closed { connection, .. } => outside.close(*connection),
        TraceEvent::Delivered { at, connection: id, from, to, frame } if from.is_outside() || to.is_outside() => {
            if let Some(mut connection) = outside.connections.remove(id) {
                let image = cluster.broker(world, connection.node).and_then(|broker| broker.metadata());
                match image {
                    _ if to.is_outside() => {
                        outside.response(activity, (*at, image.map(AsRef::as_ref)), &mut connection, frame)
                    }
                    Some(image) => outside.request(activity, (*at, image), &mut connection, frame),
                    None => None,
                };
                outside.connections.insert(*id, connection);
            }
        }
        TraceEvent::Note { at, pid, note } => {
            if let Some((batch, broker)) = note.fact().zip(cluster.kafka_server(*pid)) {
                outside.deduplicate(activity, *at, broker, batch);
            }
        }
        _ => {}
    }
    if world.now() >= outside.sample_at {
        outside.sample_at = world.now().plus_millis(SAMPLE_MS);
        // A connection that both ends close at once is not traced as closed.
        let closed = Vec::from_iter(outside.connections.keys().copied().filter(|id| !world.has_connection(*id)));
        closed.into_iter().for_each(|id| outside.close(id));
        activity.connections.retain(|id, observed| !observed.client.is_outside() || world.has_connection(*id));
        outside.sample_producers(world.now());
        outside.sample_groups(activity, world.now());
    }
    let lines = activity.events.take();
    for line in &lines {
        forget_deleted_topics(activity, line);
        if !outside.expire_member(line) {
            outside.feed.push(line);
        }
    }
    activity.outside = Some(outside);
    lines
}

/// Removes deleted topics from the ledger, because a test suite may create and delete any number of them.
fn forget_deleted_topics(activity: &mut Activity, line: &EventLine) {
    let EventKind::MetadataChanged { changes, .. } = &line.what else { return };
    for change in changes {
        if let Change::TopicDeleted(name) = change {
            activity.ledger.forget(name);
        }
    }
}
