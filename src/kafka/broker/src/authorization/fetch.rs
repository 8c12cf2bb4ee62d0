//! Authorizes Fetch and ShareFetch. A session can hold partitions that a request does not name, so the handlers ask here after
//! they have updated the session.

use super::check;
use crate::{
    connections::RequestId,
    handlers::{FetchParams, FetchScope},
    node::Broker,
    replica::TopicIdPartition,
};
use ottla_collections::{OrderedSet, StableSort};
use ottla_controller::authorization::Check;
use ottla_wire::{ApiKey, TopicName, Uuid};
use ottla_world::Context;

/// Records in `params` the topics that a fetch may not read. A waiting fetch is checked again if its session has changed,
/// because a request on another connection can add topics to it.
pub(crate) fn authorize_topics(
    broker: &mut Broker,
    cx: &mut Context<'_>,
    id: RequestId,
    params: &mut FetchParams,
    scope: &mut FetchScope,
) {
    if let FetchScope::Session(session) = scope {
        let epoch = broker.sessions.get_mut(*session).map(|session| session.epoch);
        if std::mem::replace(&mut params.checked_epoch, epoch) == epoch {
            return;
        }
    }
    let Some(connection) = broker.connections.connection_of(id) else { return };
    let caller = super::caller_on(broker, connection, ApiKey::Fetch as i16);
    let Some(authorization) = &mut broker.authorization else { return };
    let (sessions, client) = (&mut broker.sessions, &mut params.client);
    let mut reads_any = false;
    authorization.shared.check(cx, &broker.image, &caller, |check| {
        let is_follower = client.follower.is_some();
        if check.is_super_user() || (is_follower && check.allows_cluster()) {
            reads_any = true;
            return;
        }
        let mut screen = |name: &TopicName, id: Uuid, partitions: usize| {
            let is_allowed = match client.by_id {
                _ if is_follower => false,
                true => may_read(check, id, partitions),
                false => check.allows_partitions(name, partitions),
            };
            reads_any |= is_allowed;
            if !is_allowed {
                client.refused_topics.insert((name.clone(), id));
            }
        };
        match scope {
            FetchScope::Sessionless(partitions) => {
                let topics = partitions.chunk_by(|a, b| a.id == b.id && a.topic == b.topic);
                topics.for_each(|topic| screen(&topic[0].topic, topic[0].id, topic.len()));
            }
            FetchScope::Session(session) => {
                let topics = sessions.get_mut(*session).into_iter().flat_map(|session| session.topics());
                topics.for_each(|(id, partitions)| screen(&TopicName::default(), id, partitions));
            }
        }
    });
    // Idle partitions in a follower's session keep it in the ISR, so a refused client must not own such a session.
    if let (FetchScope::Session(session), Some((follower, _))) = (&*scope, client.follower)
        && let Some(session) = sessions.get_mut(*session)
    {
        session.follower = reads_any.then_some(follower);
    }
    if client.refused_topics.is_empty() {
        return;
    }
    match scope {
        FetchScope::Sessionless(partitions) => partitions.stable_sort_by_key(|partition| client.is_refused(partition)),
        // Idle partitions are not read, so they would not get their error.
        FetchScope::Session(session) => {
            let is_refused = |id: Uuid| client.refused_topics.contains(&(TopicName::default(), id));
            sessions.get_mut(*session).into_iter().for_each(|session| session.wake_topics(&is_refused));
        }
    }
    if !reads_any {
        params.min_bytes = 0;
    }
}

/// Whether the client may read a topic. The handlers reject an unknown ID.
fn may_read(check: &mut Check<'_>, topic: Uuid, partitions: usize) -> bool {
    let image = check.image;
    image.topic_by_id(topic).is_none_or(|topic| check.allows_partitions(&topic.name, partitions))
}

/// The topics among these partitions that a share consumer may not read or acknowledge.
pub(crate) fn refused_share_topics(
    broker: &mut Broker,
    cx: &mut Context<'_>,
    (id, api): (RequestId, ApiKey),
    partitions: &OrderedSet<TopicIdPartition>,
) -> OrderedSet<Uuid> {
    let mut topics: OrderedSet<Uuid> = partitions.iter().map(|(topic, _)| *topic).collect();
    check(broker, cx, (id, api as i16), |check| {
        topics.retain(|topic| {
            !may_read(check, *topic, partitions.range((*topic, i32::MIN)..=(*topic, i32::MAX)).count())
        });
    });
    topics
}
