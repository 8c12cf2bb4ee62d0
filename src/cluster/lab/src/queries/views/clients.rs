//! The views of client programs, built from the requests that they sent and the state of their own clients.

use crate::{
    lab::Lab,
    machines::metadata::leader_marks,
    observers::{
        activity::Member,
        programs::{is_program, terminal_of},
    },
};
use ottla_client::{BatchView, Consumer, Producer, ProducerView, QueueView, ShareConsumer, TopicPartition};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_shell::{Clients, JavaProcess};
use ottla_view::{ClientCard, ClientKind, ExitedProgram, MemberRow, PositionRow, ProducerPartitionRow, ProducerRow};
use ottla_world::{Pid, ProcessInfo, Time};
use std::collections::BTreeSet;

/// The resource type of group configs (`ConfigResource.Type.GROUP`).
const GROUP_RESOURCE: i8 = 32;

impl Lab {
    /// Whether a program's consumer has paused a partition that its group has assigned to it.
    pub fn has_paused_partition(&self, pid: Pid) -> bool {
        let consumer = ottla_shell::clients_of(self.world(), pid).and_then(|clients| clients.consumer);
        let (Some(consumer), Some(member)) = (consumer, self.activity.members().get(pid)) else { return false };
        member.held.iter().any(|(topic, index)| consumer.has_paused(&TopicPartition::new(topic.as_str(), *index)))
    }
}

pub(super) fn cards(lab: &Lab, image: Option<&MetadataImage>) -> Vec<ClientCard> {
    let is_client = |info: &&ProcessInfo| is_program(lab.cluster(), info);
    lab.world().processes().filter(is_client).filter_map(|info| card(lab, image, info)).collect()
}

/// Exit codes from this value up mean that a signal ended the program.
const FIRST_SIGNAL_EXIT_CODE: u8 = 128;

/// The programs that have exited, with their last rejection. A program that the user stopped is not shown as failed.
pub(super) fn exited(lab: &Lab) -> Vec<ExitedProgram> {
    let ended = |client: &ExitedProgram| {
        let pid = Pid(client.pid);
        let rejection = lab.activity.latest_rejection(lab.now(), pid)?;
        let (exited, code) = lab.activity.commands().iter().rev().find(|command| command.pid == pid)?.ended?;
        (code < FIRST_SIGNAL_EXIT_CODE && !is_superseded(lab, client, exited, &rejection.topics)).then(|| {
            ExitedProgram {
                refused: Some(rejection.error.name().to_owned()),
                wrote: rejection.topics.iter().cloned().collect(),
                ..client.clone()
            }
        })
    };
    lab.programs.exited().iter().map(|client| ended(client).unwrap_or_else(|| client.clone())).collect()
}

/// Whether a client that started after this one exited has run in the same terminal, or has produced to one of `topics`.
fn is_superseded(lab: &Lab, client: &ExitedProgram, exited: Time, topics: &BTreeSet<String>) -> bool {
    let later = lab.activity.commands().iter().rev().take_while(|command| command.at >= exited);
    // Process IDs only increase.
    let Some(first) = later.map(|command| command.pid).min() else { return false };
    let has_terminal = |other: &ExitedProgram| other.terminal.is_some() && other.terminal == client.terminal;
    let mut batches = topics.iter().flat_map(|topic| lab.ledger().acknowledged(topic).rev());
    lab.programs.exited().iter().any(|other| other.pid >= first.0 && has_terminal(other))
        || batches.any(|batch| batch.pid >= first && batch.at >= exited)
}

fn card(lab: &Lab, image: Option<&MetadataImage>, info: &ProcessInfo) -> Option<ClientCard> {
    let pid = info.pid;
    let connected_to: BTreeSet<i32> =
        lab.activity.peers_of(pid).into_iter().filter_map(|peer| lab.node_of(peer)).collect();
    let all = ottla_shell::all_clients_of(lab.world(), pid);
    let is_service = lab.activity.is_service(pid);
    let clients =
        if is_service { Some(combine_tasks(&all)) } else { all.first().copied() }.filter(Clients::has_clients);
    // If the program's clients cannot be inspected, classify it by the requests that it sent.
    let seen = lab.activity.requests_seen(pid);
    let (produces, fetches) =
        clients.map_or((seen.has_produced, seen.has_fetched), |clients| (clients.writes(), clients.reads()));
    if clients.is_none() && connected_to.is_empty() && !produces && !fetches {
        return None;
    }
    let kind = match (produces, fetches) {
        (true, true) => ClientKind::Processor,
        (true, false) => ClientKind::Producer,
        (false, true) => ClientKind::Consumer,
        (false, false) => ClientKind::Admin,
    };
    let clients = clients.unwrap_or_default();
    let member = lab.activity.members().get(pid).filter(|_| lab.activity.group_of(pid).is_some());
    let producers = || all.iter().filter_map(|clients| clients.producer);
    // A Streams instance's restore and global consumers are not in its group.
    let in_same_group =
        |consumer: &&Consumer| is_service || consumer.group() == clients.consumer.and_then(Consumer::group);
    let consumers: Vec<&Consumer> = all.iter().filter_map(|clients| clients.consumer).filter(in_same_group).collect();
    let producer = producers().map(|producer| producer_row(&producer.view())).reduce(combine_producers);
    let invocation = lab.world().process::<JavaProcess>(pid).map(JavaProcess::invocation);
    Some(ClientCard {
        is_suspended: info.state == ottla_world::ProcessState::Stopped,
        pid: pid.0,
        command: info.command.clone(),
        words: invocation.iter().flat_map(|it| [&it.name].into_iter().chain(&it.args)).cloned().collect(),
        kind,
        terminal: terminal_of(lab.world(), &lab.shells, info),
        group: lab.activity.group_of(pid).or_else(|| group(&clients)).map(str::to_owned),
        connected_to: connected_to.into_iter().collect(),
        positions: positions(lab, pid, member, &consumers),
        producer,
        member: member.map(|member| member_row(member, clients.consumer)),
        records: lab.activity.records_of(pid),
        produced: lab.ledger().produced_by(pid),
        writes: topic_names(clients.target, Some(producers().flat_map(Producer::topics).collect())),
        reads: topic_names(
            clients.source,
            clients
                .consumer
                .map(|_| consumers.iter().flat_map(|consumer| consumer.topics()).collect())
                .or(clients.share_consumer.map(ShareConsumer::topics)),
        ),
        reads_committed: reads_committed(image, &clients),
        refused: lab.activity.latest_rejection(lab.now(), pid).map(|rejection| rejection.error.name().to_owned()),
    })
}

/// The first producer and the first consumer of a Connect worker, which may belong to different tasks.
fn combine_tasks<'a>(all: &[Clients<'a>]) -> Clients<'a> {
    let (producer, consumer) = (all.iter().find_map(|task| task.producer), all.iter().find_map(|task| task.consumer));
    Clients { producer, consumer, ..Clients::default() }
}

/// Whether the program uses `read_committed`. For a share group member, this is a group config.
fn reads_committed(image: Option<&MetadataImage>, clients: &Clients<'_>) -> bool {
    let of_group = |member: &ShareConsumer| {
        let group = ConfigResource::Other(GROUP_RESOURCE, member.group().to_owned());
        image.and_then(|image| image.config(&group, "share.isolation.level")) == Some("read_committed")
    };
    clients.consumer.is_some_and(Consumer::reads_committed) || clients.share_consumer.is_some_and(of_group)
}

/// The group of a program that has not joined it yet.
fn group<'a>(clients: &Clients<'a>) -> Option<&'a str> {
    clients.consumer.and_then(Consumer::group).or(clients.share_consumer.map(ShareConsumer::group))
}

/// The sorted topic names: the one that the program was given and those that its client knows.
fn topic_names(configured: Option<&str>, known: Option<BTreeSet<&str>>) -> Vec<String> {
    let mut topic_names = known.unwrap_or_default();
    topic_names.extend(configured);
    topic_names.into_iter().map(str::to_owned).collect()
}

/// The maximum number of partitions shown per producer.
const MAX_PARTITIONS: usize = 24;

fn producer_row(view: &ProducerView) -> ProducerRow {
    let in_flight = |partition: &TopicPartition| {
        let batches = view.in_flight.iter().flat_map(|request| &request.batches);
        batches.filter(|(other, _)| other == partition).map(|(_, records)| records).sum()
    };
    let filled = |batch: &BatchView| (batch.bytes * 100 / batch.limit_bytes.max(1)).min(100) as u8;
    let row = |queue: &QueueView| ProducerPartitionRow {
        partition: queue.partition.to_string(),
        filled_percent: queue.batches.iter().map(filled).collect(),
        waiting: queue.waiting,
        in_flight: in_flight(&queue.partition),
        attempts: queue.batches.first().map_or(0, |batch| batch.attempts),
    };
    ProducerRow {
        acks: view.acks,
        linger_ms: view.linger_ms,
        is_idempotent: view.is_idempotent,
        producer: view.producer,
        transaction: view.transaction.as_ref().map(|(id, state)| (id.clone(), state.name().to_owned())),
        buffer_bytes: view.buffer_bytes,
        free_bytes: view.free_bytes,
        blocked: view.blocked,
        partitions: view.queues.iter().take(MAX_PARTITIONS).map(row).collect(),
    }
}

/// Combines the buffers of two producers of one process. The settings, producer id and transaction are the first one's.
fn combine_producers(mut first: ProducerRow, second: ProducerRow) -> ProducerRow {
    first.buffer_bytes = first.buffer_bytes.saturating_add(second.buffer_bytes);
    first.free_bytes = first.free_bytes.saturating_add(second.free_bytes);
    first.blocked += second.blocked;
    for row in second.partitions {
        match first.partitions.iter_mut().find(|known| known.partition == row.partition) {
            Some(known) => {
                known.filled_percent.extend(row.filled_percent);
                known.waiting += row.waiting;
                known.in_flight += row.in_flight;
                known.attempts = known.attempts.max(row.attempts);
            }
            None => first.partitions.push(row),
        }
    }
    first.partitions.truncate(MAX_PARTITIONS);
    first
}

/// A consumer's positions: in its assigned partitions if it is a group member, otherwise in those that it has fetched.
fn positions(lab: &Lab, pid: Pid, member: Option<&Member>, consumers: &[&Consumer]) -> Vec<PositionRow> {
    let fetched: OrderedMap<&(String, i32), i64> =
        lab.activity.positions_of(pid).map(|(p, offset)| (p, *offset)).collect();
    let partitions: OrderedSet<&(String, i32)> = match member {
        Some(member) => member.held.iter().collect(),
        None => fetched.keys().copied().collect(),
    };
    let group = lab.activity.group_of(pid);
    let end = |(topic, partition): &(String, i32)| {
        let marks = leader_marks(lab.world(), lab.cluster(), topic, *partition)?;
        // A `read_committed` consumer can only read up to the last stable offset.
        let reads_committed = consumers.iter().any(|consumer| consumer.reads_committed());
        Some(if reads_committed { marks.log.last_stable_offset() } else { marks.high_watermark })
    };
    let row = |topic_partition: &(String, i32)| {
        let partition = TopicPartition::new(topic_partition.0.as_str(), topic_partition.1);
        let consumer = consumers.iter().find(|consumer| consumer.position(&partition).is_some()).or(consumers.first());
        // Prefer the consumer's own position, which excludes records that are fetched but not yet returned.
        let own = consumer.map(|consumer| consumer.position(&partition));
        PositionRow {
            topic: topic_partition.0.clone(),
            partition: topic_partition.1,
            position: own.unwrap_or_else(|| fetched.get(topic_partition).copied()),
            committed: group.and_then(|group| lab.activity.committed(group, topic_partition)),
            end: end(topic_partition),
            fetches_from: consumer.and_then(|consumer| consumer.fetches_from(&partition, lab.now())),
        }
    };
    partitions.into_iter().map(row).collect()
}

fn member_row(member: &Member, consumer: Option<&Consumer>) -> MemberRow {
    MemberRow {
        generation: member.generation,
        instance: member.instance.clone(),
        heartbeat_us: member.heartbeat.map(Time::as_micros),
        session_timeout_ms: member.session_timeout_ms,
        polled_us: consumer.and_then(Consumer::polled_at).map(Time::as_micros),
        max_poll_interval_ms: consumer.map_or(0, Consumer::max_poll_interval_ms),
    }
}
