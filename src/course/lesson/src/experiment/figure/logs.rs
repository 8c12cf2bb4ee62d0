//! Figures of what is in a topic: its offsets, segments, keys and batches.

use super::{Figure, FigureCell, FigureInput, FigureRow, MAX_COLUMNS, Tone, count, seconds};
use crate::messages::msg;
use ottla_collections::{OrderedSet, StableSort};
use ottla_view::{PartitionRow, RecordCell};

/// Each partition's records, with the consumed ones highlighted.
pub(super) fn offsets(input: FigureInput<'_>) -> Option<Figure> {
    let mut records = Vec::from_iter(input.acknowledged());
    records.stable_sort_by_key(|record| record.timestamp_ms);
    let mut keys = Vec::new();
    for key in records.into_iter().filter_map(|record| record.key.as_ref()) {
        if !keys.contains(&key) {
            keys.push(key);
        }
    }
    let row = |partition: &PartitionRow| {
        let log = input.log(partition.leader?, partition.partition)?;
        let cell = |record: &RecordCell| {
            let is_consumed = input
                .consumed()
                .any(|observed| (observed.partition, observed.offset) == (log.partition, record.offset));
            let tone = if is_consumed { Tone::Solid } else { Tone::Faded };
            let cell = FigureCell::column(record.offset as u32, tone, record.value.clone().unwrap_or_default());
            let key = keys.iter().position(|key| record.key.as_ref() == Some(key)).map(|rank| rank as u32);
            let cell = FigureCell { key, ..cell };
            if is_consumed { cell.with_note(msg!(experiment_consumed)) } else { cell }
        };
        let end = FigureCell::column(log.log_end_offset as u32, Tone::Absent, msg!(experiment_log_end));
        let title = msg!(experiment_partition, partition = log.partition);
        Some(FigureRow::new(title, log.cells.iter().map(cell).chain([end])))
    };
    let rows: Vec<FigureRow> = input.facts.topic(input.name)?.partitions.iter().map(row).collect::<Option<_>>()?;
    let length = rows.iter().filter_map(|row| row.cells.last()).map(|cell| cell.to).max()?.min(MAX_COLUMNS);
    Some(Figure {
        caption: msg!(experiment_offsets, topic = input.name),
        ticks: (0..length).map(|offset| (offset, msg!(experiment_offset, offset))).collect(),
        totals: vec![("consumed", count(input.consumed()))],
        length,
        rows,
        ..Figure::default()
    })
}

/// The records of the first partition with their ages, in their segments or deleted.
pub(super) fn segments(input: FigureInput<'_>) -> Option<Figure> {
    let log = input.log(input.facts.topic(input.name)?.partitions.first()?.leader?, 0)?;
    let now_ms = input.facts.lab.world().true_wall_ms();
    let records = input.acknowledged().filter(|record| record.partition == 0).take(MAX_COLUMNS as usize);
    let ages: Vec<(u32, i64)> =
        records.map(|observed| (observed.offset as u32, now_ms - observed.timestamp_ms)).collect();
    let (start, length) = (log.log_start_offset as u32, ages.len() as u32);
    let retention_ms = input.facts.lab.topic_setting(input.name, "retention.ms").and_then(|text| text.parse().ok());
    let cell = |(offset, age_ms): &(u32, i64)| {
        let is_overdue = retention_ms.is_some_and(|limit_ms: i64| (0..*age_ms).contains(&limit_ms));
        let stored = if is_overdue { Tone::Notable } else { Tone::Solid };
        FigureCell::column(*offset, if *offset < start { Tone::Absent } else { stored }, seconds(*age_ms).to_string())
    };
    let bounds: Vec<u32> = log.segments.iter().map(|segment| segment.base_offset as u32).chain([length]).collect();
    let row = FigureRow {
        frames: bounds.windows(2).map(|pair| (pair[0], pair[1])).filter(|(from, to)| from < to).collect(),
        ..FigureRow::new(input.name, ages.iter().map(cell))
    };
    Some(Figure {
        caption: msg!(experiment_segments).to_owned(),
        totals: vec![
            ("deleted", count(row.starts_with_tone(Tone::Absent))),
            ("overdue", count(row.starts_with_tone(Tone::Notable))),
            ("oldest_s", ages.iter().find(|(offset, _)| *offset >= start).map(|(_, age_ms)| seconds(*age_ms))),
        ],
        length,
        rows: vec![row],
        ..Figure::default()
    })
}

/// For each key, the partitions of its first and its last record.
pub(super) fn keys(input: FigureInput<'_>) -> Option<Figure> {
    let keys: OrderedSet<&str> = input.acknowledged().filter_map(|record| record.key.as_deref()).collect();
    let (mut before, mut after) = (Vec::new(), Vec::new());
    for (column, key) in (0..MAX_COLUMNS).zip(keys.iter()) {
        let partitions = || {
            input
                .acknowledged()
                .filter(|observed| observed.key.as_deref() == Some(key))
                .map(|observed| observed.partition)
        };
        let (first, last) = (partitions().next()?, partitions().last()?);
        before.push(FigureCell::column(column, Tone::Solid, first.to_string()));
        after.push(match first == last {
            true => FigureCell::column(column, Tone::Solid, last.to_string()),
            false => FigureCell::column(column, Tone::Notable, last.to_string()).with_note(msg!(experiment_moved)),
        });
    }
    let rows =
        [FigureRow::new(msg!(experiment_first_record), before), FigureRow::new(msg!(experiment_last_record), after)];
    Some(Figure {
        caption: msg!(experiment_keys).to_owned(),
        length: rows[0].cells.len() as u32,
        ticks: (0..MAX_COLUMNS).zip(keys.iter().map(|key| (*key).to_owned())).collect(),
        totals: vec![("moved", count(rows[1].starts_with_tone(Tone::Notable)))],
        rows: rows.into(),
        ..Figure::default()
    })
}

/// Some records of the first partition, framed by batch.
pub(super) fn batches(input: FigureInput<'_>) -> Option<Figure> {
    let batches = Vec::from_iter(input.facts.ledger.acknowledged_in(input.name, 0).map(|batch| batch.records as u32));
    let mut row = FigureRow::new(input.actor(0), []);
    let mut length = 0;
    // The first batches also hold what the producer buffered while it connected.
    for (records, tone) in batches[batches.len() / 2..].iter().zip([Tone::Solid, Tone::Faded].into_iter().cycle()) {
        let tile = |column| FigureCell { actor: Some(input.actor(0)), ..FigureCell::column(column, tone, "") };
        if length < MAX_COLUMNS {
            row.frames.push((length, length + records));
            row.cells.extend((length..MAX_COLUMNS.min(length + records)).map(tile));
            length = row.cells.len() as u32;
        }
    }
    let latencies =
        Vec::from_iter(input.acknowledged().map(|observed| input.wall_ms(observed.at) - observed.timestamp_ms));
    let mean = |sum: i64, count: usize| (2 * sum + count as i64).checked_div(2 * count as i64);
    let records = batches.iter().copied().map(i64::from).sum();
    Some(Figure {
        caption: msg!(experiment_batches, count = length),
        totals: vec![
            ("batch_records", mean(records, batches.len())),
            ("latency_ms", mean(latencies.iter().sum(), latencies.len())),
        ],
        length,
        rows: vec![row],
        ..Figure::default()
    })
}
