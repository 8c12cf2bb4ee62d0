//! Figures with one column per record, which show whether the record reached the replicas or the order ledger.

use super::{Figure, FigureCell, FigureInput, FigureRow, MAX_COLUMNS, Tone, count};
use crate::messages::msg;
use ottla_collections::OrderedSet;
use ottla_lab::{Behavior, Delivery};
use ottla_view::{CountKind, NodeState, PartitionRow};
use ottla_world::Time;

/// The producer's result for each of the records with the values 1 to `count`, and the replicas that have them.
pub(super) fn replicas(input: FigureInput<'_>) -> Option<Figure> {
    let partition = input.facts.topic(input.name)?.partitions.first()?;
    let activity = input.facts.activity;
    let (has_exited, producer) = activity.commands().iter().find_map(|run| {
        let program = activity.behavior(run.pid)?;
        program.producer.as_ref()?.topics.contains(input.name).then_some((run.ended.is_some(), program))
    })?;
    let response = |column| response(input, producer, has_exited, column);
    let responses = FigureRow::new(input.actor(0), (0..input.count).map(response));
    let lost = input.facts.lab.counted_records(input.name, None, CountKind::Lost);
    let is_lost = |column: &u32| lost.iter().any(|record| record.value == Some((column + 1).to_string()));
    let lost = Vec::from_iter((0..input.count).filter(is_lost));
    let sent_before = |at: Time| {
        let sent = producer.sent.iter().filter(|record| record.at <= at);
        OrderedSet::from_iter(sent.map(|record| &record.value)).len() as u32
    };
    let totals = vec![
        ("succeeded", count(responses.starts_with_tone(Tone::Success))),
        ("failed", count(responses.starts_with_tone(Tone::Failure))),
        ("lost", count(lost.iter())),
    ];
    let brokers = partition.replicas.iter().map(|broker| replica(input, partition, *broker, &lost));
    Some(Figure {
        length: input.count,
        ticks: (0..input.count).map(|column| (column, msg!(experiment_record, number = column + 1))).collect(),
        marks: input.marks.iter().map(|(at, text)| (sent_before(*at), text.clone())).collect(),
        rows: [responses].into_iter().chain(brokers).collect(),
        totals,
        ..Figure::default()
    })
}

fn response(input: FigureInput<'_>, producer: &Behavior, has_exited: bool, column: u32) -> FigureCell {
    let value = (column + 1).to_string();
    let mut settings = producer.producer.iter().flat_map(|setup| &setup.settings);
    let expects_no_response = settings.any(|(name, value)| *name == "acks" && value == "0");
    let (tone, text) = if input.acknowledged().any(|record| record.value == value) {
        (Tone::Success, msg!(experiment_acknowledged))
    } else if expects_no_response && producer.sent.iter().any(|record| record.value.as_ref() == Some(&value)) {
        (Tone::Success, msg!(experiment_sent))
    } else if has_exited {
        (Tone::Failure, msg!(experiment_failed))
    } else {
        (Tone::Absent, msg!(experiment_waiting))
    };
    FigureCell::column(column, tone, text)
}

fn has_record(input: FigureInput<'_>, broker: i32, column: u32) -> bool {
    let value = Some((column + 1).to_string());
    input.log(broker, 0).is_some_and(|log| log.cells.iter().any(|record| record.value == value))
}

fn replica(input: FigureInput<'_>, partition: &PartitionRow, broker: i32, lost: &[u32]) -> FigureRow {
    let is_running = input.facts.view.brokers.iter().any(|card| card.id == broker && card.state == NodeState::Running);
    let cell = |column: u32| {
        let tile = |tone| FigureCell::column(column, tone, (column + 1).to_string());
        match (has_record(input, broker, column), lost.contains(&column)) {
            (true, true) => Some(tile(Tone::Harm).with_note(msg!(experiment_lost))),
            (true, false) => Some(tile(if is_running { Tone::Solid } else { Tone::Faded })),
            (false, true) => Some(FigureCell::column(column, Tone::Absent, "").with_note(msg!(experiment_missing))),
            (false, false) => None,
        }
    };
    let was_leader = partition.replicas.first() == Some(&broker);
    let role = match (partition.leader == Some(broker), was_leader) {
        (true, true) => "leader",
        (true, false) => "new",
        (false, true) => "old",
        (false, false) => "follower",
    };
    let role = msg!(experiment_role, role);
    let note = if is_running { role } else { msg!(experiment_down, role) };
    FigureRow { note, ..FigureRow::new(msg!(experiment_broker, broker), (0..input.count).filter_map(cell)) }
}

/// How often each record of the first partition is in the ledger, and the offset at which each restarted consumer resumed.
pub(super) fn deliveries(input: FigureInput<'_>) -> Option<Figure> {
    let (ledger, length) = (input.facts.lab.order_ledger()?, (input.acknowledged().count() as u32).min(MAX_COLUMNS));
    let consumers: OrderedSet<_> = input.fetched().map(|record| record.pid).collect();
    let consumer = |(index, pid): (usize, _)| {
        let offsets = input.fetched().filter(|record| record.pid == pid).map(|record| record.offset);
        let first = offsets.min().unwrap_or(0);
        let cell = FigureCell::span(first as u32, length, Tone::Faded, msg!(experiment_resumes, offset = first));
        let cell = FigureCell { actor: Some(input.actor(index)), ..cell };
        FigureRow { note: msg!(experiment_restarted).to_owned(), ..FigureRow::new(input.actor(index), [cell]) }
    };
    let charges = |column: u32| {
        let source = format!("{}-0@{column}", input.name);
        let entries = Vec::from_iter(ledger.entries().iter().filter(|entry| entry.record == source));
        let is_ignored = entries.first().is_some_and(|entry| ledger.ignored().contains_key(&entry.order));
        let cell = |tone| FigureCell::column(column, tone, msg!(experiment_times, count = entries.len()));
        let delivery =
            entries.first().map(|entry| input.facts.ledger.delivery(&entry.by, (input.name, 0), column.into()));
        match delivery.unwrap_or(Delivery::Missing) {
            Delivery::Missing => cell(Tone::Harm).with_note(msg!(experiment_lost)),
            Delivery::Complete if is_ignored => cell(Tone::Solid).with_note(msg!(experiment_ignored)),
            Delivery::Complete => cell(Tone::Solid),
            Delivery::Repeated => cell(Tone::Duplicate).with_note(msg!(experiment_duplicate)),
        }
    };
    let charged = FigureRow::new(msg!(experiment_ledger), (0..length).map(charges));
    let totals = vec![
        ("once", count(charged.starts_with_tone(Tone::Solid))),
        ("lost", count(charged.starts_with_tone(Tone::Harm))),
        ("repeated", count(charged.starts_with_tone(Tone::Duplicate))),
    ];
    let restarts = consumers.iter().copied().enumerate().skip(1).map(consumer);
    Some(Figure {
        caption: msg!(experiment_deliveries).to_owned(),
        ticks: (0..length).map(|offset| (offset, msg!(experiment_offset, offset))).collect(),
        rows: restarts.chain([charged]).collect(),
        length,
        totals,
        ..Figure::default()
    })
}
