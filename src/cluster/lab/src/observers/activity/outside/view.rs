//! The real clients' cards and events, for the live page of `ottla serve`.

use super::{
    Outside,
    connection::{ClientName, Connection},
    members::{Consumer, assigned_partitions},
    producers::Producer,
};
use crate::{
    machines::{Cluster, metadata::leader_high_watermark},
    observers::activity::{Activity, CoordinatedGroup, PartitionKey},
};
use ottla_collections::OrderedMap;
use ottla_view::{
    ClientCard, ClientKind, GenerationRow, PositionRow, ProducerRow,
    live::{LiveDiagram, LivePoll, LiveState, OutsideClient},
};
use ottla_world::{Pid, Time, World};
use std::collections::BTreeSet;

/// How long a record is marked as sent twice.
const DUPLICATE_MARK_MS: u64 = 20_000;
/// How long a producer without a connection is shown, and how many of them.
const DISCONNECTED_MS: u64 = 60_000;
const MAX_DISCONNECTED: usize = 2;

impl Activity {
    /// Starts following real clients.
    pub(crate) fn watch_outside_clients(&mut self) {
        self.outside.get_or_insert_default();
    }

    /// Adds the real clients and their events to the answer to a poll.
    pub(crate) fn add_outside_clients(
        &self,
        world: &World,
        cluster: &Cluster,
        groups: &OrderedMap<String, CoordinatedGroup>,
        poll: &LivePoll,
        state: &mut LiveState,
    ) {
        let Some(outside) = &self.outside else { return };
        state.events = outside.feed.since(poll.next_event);
        let mut live = LiveDiagram::default();
        let recent = outside.deduplicated.clone().filter(|(at, _)| world.now() < at.plus_millis(DUPLICATE_MARK_MS));
        live.deduplicated = recent.map(|(_, record)| record);
        let producers = outside.producer_cards(self, world.now());
        for (card, client) in producers.into_iter().chain(outside.consumer_cards(world, cluster, groups)) {
            state.diagram.clients.push(card);
            live.clients.push(client);
        }
        for group in &mut state.diagram.groups {
            if group.kind == "classic"
                && let Some(history) = outside.groups.get(&group.id)
            {
                group.generations.push(GenerationRow {
                    at_us: history.rebalanced_at.as_micros(),
                    number: history.generation,
                    assignor: history.assignor.clone(),
                });
            }
        }
        state.diagram.live = Some(live);
    }
}

type Card = (ClientCard, OutsideClient);

impl Outside {
    fn card(&self, Pid(pid): Pid, name: &ClientName, kind: ClientKind, is_own: impl Fn(&Connection) -> bool) -> Card {
        let brokers = BTreeSet::from_iter(self.connections.values().filter(|it| is_own(it)).map(|it| it.node));
        let card = ClientCard {
            is_suspended: false,
            pid,
            command: name.client_id.clone(),
            words: Vec::new(),
            kind,
            terminal: None,
            group: None,
            connected_to: brokers.into_iter().collect(),
            positions: Vec::new(),
            member: None,
            producer: None,
            records: 0,
            produced: 0,
            writes: Vec::new(),
            reads: Vec::new(),
            reads_committed: false,
            refused: None,
        };
        (card, OutsideClient { pid, software: name.software.clone(), ..OutsideClient::default() })
    }

    fn producer_cards(&self, activity: &Activity, now: Time) -> Vec<Card> {
        let card = |(&pid, producer): (&Pid, &Producer)| {
            let (mut card, client) =
                self.card(pid, &producer.name, ClientKind::Producer, |it| it.producer == Some(pid));
            card.producer = Some(ProducerRow {
                acks: producer.acks,
                is_idempotent: producer.id.is_some(),
                producer: producer.id,
                transaction: producer.transactional_id.clone().map(|id| (id, String::new())),
                ..ProducerRow::default()
            });
            card.produced = producer.records;
            (card.records, card.writes) = (producer.records, producer.topics.iter().cloned().collect());
            card.refused = activity.latest_rejection(now, pid).map(|refused| refused.error.name().to_owned());
            (card, client)
        };
        let recent = self.producers.iter().filter(|(_, it)| now < it.connected_at.plus_millis(DISCONNECTED_MS));
        let mut cards = Vec::from_iter(recent.map(card));
        let disconnected = cards.iter().filter(|(card, _)| card.connected_to.is_empty()).map(|(card, _)| card.pid);
        let by_time = BTreeSet::from_iter(disconnected.map(|pid| (self.producers[&Pid(pid)].connected_at, pid)));
        let hidden = Vec::from_iter(by_time.iter().rev().skip(MAX_DISCONNECTED).map(|(_, pid)| *pid));
        cards.retain(|(card, _)| !hidden.contains(&card.pid));
        cards
    }

    /// A consumer's partitions, or `None` if it is not in its group now.
    fn partitions(
        &self,
        consumer: &Consumer,
        groups: &OrderedMap<String, CoordinatedGroup>,
    ) -> Option<BTreeSet<PartitionKey>> {
        let Some((group, id)) = &consumer.membership else {
            let own = self.connections.values().filter(|connection| connection.name == consumer.name);
            return Some(own.flat_map(|connection| connection.fetches.partitions.keys().cloned()).collect());
        };
        Some(
            assigned_partitions(groups.get(group)?.group.members.iter().find(|member| member.member_id == *id)?)
                .collect(),
        )
    }

    fn consumer_cards(
        &self,
        world: &World,
        cluster: &Cluster,
        groups: &OrderedMap<String, CoordinatedGroup>,
    ) -> Vec<Card> {
        let all = self.consumers.iter().filter_map(|(pid, it)| Some((*pid, it, self.partitions(it, groups)?)));
        let all = Vec::from_iter(all);
        let card = |(pid, consumer, partitions): &(Pid, &Consumer, BTreeSet<PartitionKey>)| {
            let (name, is_member) = (&consumer.name, consumer.membership.is_some());
            let is_own = |it: &Connection| if is_member { it.member == Some(*pid) } else { it.name == *name };
            let (mut card, mut client) = self.card(*pid, name, ClientKind::Consumer, is_own);
            (card.group, client.member_id) = consumer.membership.clone().unzip();
            client.letter = Some(consumer.letter);
            let group = card.group.as_ref().and_then(|id| groups.get(id)).map(|coordinated| &coordinated.group);
            for topic_partition in partitions {
                let owners = all
                    .iter()
                    .filter(|(_, other, partitions)| other.name == *name && partitions.contains(topic_partition))
                    .count();
                let (position, connection) = self.position(name, topic_partition, owners).unzip();
                card.reads_committed |= connection.is_some_and(|connection| connection.fetches.reads_committed);
                card.positions.push(PositionRow {
                    topic: topic_partition.0.clone(),
                    partition: topic_partition.1,
                    position,
                    committed: group.and_then(|group| group.offsets.get(topic_partition).copied()),
                    end: leader_high_watermark(world, cluster, &topic_partition.0, topic_partition.1),
                    fetches_from: connection.map(|connection| connection.node),
                });
            }
            // A member without partitions is drawn with the rest of its group.
            if let Some(group) = group.filter(|_| partitions.is_empty()) {
                let earlier = self.groups.get(&group.group_id).into_iter().flat_map(|history| history.owners.keys());
                let topics = group.members.iter().flat_map(|member| member.assignment.keys());
                card.reads =
                    BTreeSet::from_iter(topics.chain(earlier.map(|(topic, _)| topic)).cloned()).into_iter().collect();
            }
            (card, client)
        };
        all.iter().map(card).collect()
    }
}
