//! Malformed internal records and extreme timestamps.

use super::*;

/// Every truncation of some bytes, and every replacement of one byte with an extreme one.
fn corruptions(bytes: Option<&Bytes>) -> Vec<Option<Bytes>> {
    let bytes = bytes.cloned().unwrap_or_default();
    let mut all = vec![None];
    for index in 0..bytes.len() {
        all.push(Some(bytes.slice(..index)));
        all.extend(
            [0x7f, 0x80, 0xff].map(|byte| Some([&bytes[..index], &[byte], &bytes[index + 1..]].concat().into())),
        );
    }
    all
}

#[test]
fn a_corrupt_changelog_record_is_restored_or_gives_an_error() {
    for topology in [count(), tumbling(), sessions(), suppressed(), outer_join()] {
        let mut original = Harness::new(&topology, 0);
        original.send(&[("a", "x", 1)]);
        original.commit();
        let mut errors = Vec::new();
        for (topic, valid) in original.changelog() {
            let keys = corruptions(valid.key.as_ref()).into_iter().map(|key| RawRecord { key, ..valid.clone() });
            let values =
                corruptions(valid.value.as_ref()).into_iter().map(|value| RawRecord { value, ..valid.clone() });
            let times = [i64::MIN, i64::MAX].map(|timestamp_ms| RawRecord { timestamp_ms, ..valid.clone() });
            for corrupt in keys.chain(values).chain(times) {
                let mut harness = Harness::new(&topology, 0);
                let error = harness.task.restore(topic, &corrupt).err();
                let text = topology.record_text(topic, corrupt.key.as_deref(), corrupt.value.as_deref());
                let is_empty = harness.task.store_rows(9).iter().all(|row| row.entries.is_empty());
                assert!(error.is_none() || (text.is_none() && is_empty), "{corrupt:?}");
                errors.extend(error);
                errors.extend([2, 99].iter().find_map(|ms| harness.pipe(&("right", record("a", "x", *ms))).err()));
            }
        }
        assert!(!errors.is_empty(), "{topology:?}");
        assert!(errors.iter().all(|error| matches!(error, TaskError::Restore { .. } | TaskError::Processing { .. })));
    }
}

#[test]
fn a_truncated_dump_leaves_the_store_unchanged() {
    let mut harness = Harness::new(&tumbling(), 0);
    harness.send(&[("a", "x", 1)]);
    let dump = harness.task.dump_store("counts");
    for length in 1..dump.len() {
        assert!(matches!(harness.task.load_store("counts", &dump[..length]), Err(TaskError::Restore { .. })));
        assert_eq!(harness.task.dump_store("counts"), dump);
    }
}

#[test]
fn a_malformed_table_update_is_a_deserialization_error() {
    let mut task = Task::new(&regrouped(), 1, 0);
    let values: [&[u8]; 6] = [b"", b"text", b"\x02", b"\x08a\x02", b"\x01a\x02", b"\xff\xff\xff\xff\xff\xff\x02"];
    for value in values.into_iter().map(|value| Some(Bytes::from(value))).chain([None]) {
        let record = RawRecord { value, ..record("a", "", 0) };
        let result = task.deserialize("app-counts-repartition", 0, &record, &mut Vec::new());
        assert!(matches!(result, Err(TaskError::Deserialization(_))), "{record:?}");
    }
}

#[test]
fn a_long_table_update_survives_serialization() {
    let (new, old) = (Value::from("n".repeat(20_000)), Value::from("old"));
    let bytes = Serde::String.encode_change(&new, &old).unwrap();
    assert_eq!(Serde::String.decode_change(Some(&bytes)), Ok((new, old)));
}

#[test]
fn only_negative_timestamps_and_overflowing_windows_are_errors() {
    const MAX: i64 = i64::MAX;
    let endless = [
        aggregation(|grouped, store| {
            grouped.windowed_by(TimeWindows { size_ms: MAX, advance_ms: MAX, grace_ms: MAX }).count(store)
        }),
        aggregation(|grouped, store| {
            grouped.windowed_by_session(SessionWindows { gap_ms: MAX, grace_ms: MAX }).count(store)
        }),
        topology(|left, right| {
            left.join(
                &right,
                JoinType::Outer,
                concat,
                JoinWindows { difference_ms: MAX, grace_ms: MAX },
                Options::default(),
            )
        }),
    ];
    for (topology, seed) in
        stateful().iter().chain(&endless).flat_map(|topology| (0..20).map(move |seed| (topology, seed)))
    {
        let (mut random, mut harness) = (Random(seed), Harness::new(topology, 0));
        for _ in 0..20 {
            let ms = random.pick(&[i64::MIN, -1, 0, 1, MAX - 20, MAX - 1, MAX]);
            match harness.pipe(&random.input(ms)) {
                Ok(_) => assert!(ms >= 0),
                Err(TaskError::InvalidTimestamp(_)) => assert!(ms < 0),
                Err(error) => assert!(ms >= MAX - 1 && error.to_string().contains("Window endMs"), "{error}"),
            }
        }
        let windows = harness.task.windows_view().map(|view| view.windows).unwrap_or_default();
        assert!(windows.iter().all(|window| window.start_ms <= window.end_ms));
    }
}

#[test]
fn a_record_with_a_negative_extracted_timestamp_is_dropped() {
    let builder = StreamsBuilder::new();
    let consumed = Consumed::default().with_timestamp_extractor(|_, _, ms| ms - 5);
    builder.stream("left", consumed).to("out", Produced::default());
    let mut harness = Harness::new(&builder.build().unwrap(), 0);
    assert_eq!(harness.send(&[("a", "x", 4), ("b", "x", 5)]), ["b=x"]);
    assert_eq!(harness.task.dropped(), 1);
    assert!(matches!(&harness.outputs[0], Output::Warn { message, .. } if message.contains("extractedTimestamp=[-1]")));
}
