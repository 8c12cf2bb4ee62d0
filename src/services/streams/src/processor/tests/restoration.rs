//! Restoration from changelogs and from dumps.

use super::*;

fn restore(original: &Harness) -> Harness {
    let mut restored = Harness::new(&original.topology, original.cache_max_bytes);
    original.changelog().for_each(|(topic, record)| restored.task.restore(topic, record).unwrap());
    restored
}

#[test]
fn restored_and_loaded_stores_equal_the_originals() {
    for (topology, seed) in stateful().iter().flat_map(|topology| (0..40).map(move |seed| (topology, seed))) {
        let mut random = Random(seed);
        let mut original = Harness::new(topology, random.pick(&[0, 300, LARGE_CACHE]));
        for step in 0..60 {
            let timestamp_ms = 50 + 2 * step - random.pick(&[0, 0, 0, 2, 7, 20, 50]);
            original.pipe(&random.input(timestamp_ms)).unwrap();
            if random.pick(&[true, false, false, false]) {
                original.commit();
            }
        }
        for topic in ["left", "right"] {
            original.pipe(&(topic, record(topic, "x", 170))).unwrap();
        }
        original.commit();
        let mut loaded = Harness::new(topology, original.cache_max_bytes);
        for (store, dump) in original.dumps() {
            assert!(!dump.is_empty(), "{store}");
            loaded.task.load_store(&store, &dump).unwrap();
        }
        let state = |harness: &Harness| (harness.task.store_rows(usize::MAX), harness.dumps());
        let continuation =
            |harness: &mut Harness| [harness.send(&[("a", "x", 170), ("a", "y", 999)]), harness.commit()].concat();
        let copies = [restore(&original), loaded];
        let expected = (state(&original), continuation(&mut original));
        for mut copy in copies {
            assert_eq!(state(&copy), expected.0, "seed {seed}: {topology:?}");
            // A small cache flushes at other times when it starts empty.
            if copy.cache_max_bytes != 300 {
                assert_eq!(continuation(&mut copy), expected.1, "seed {seed}: {topology:?}");
            }
        }
    }
}

#[test]
fn a_new_record_of_a_join_does_not_replace_a_restored_one() {
    let mut original = Harness::new(&outer_join(), 0);
    original.send(&[("a", "first", 1)]);
    let mut restored = restore(&original);
    restored.send(&[("a", "second", 1)]);
    assert_eq!(restored.pipe(&("right", record("a", "x", 2))).unwrap(), ["a=first+x", "a=second+x"]);
}

#[test]
fn a_global_store_is_restored_from_its_source_topic() {
    let builder = StreamsBuilder::new();
    builder.global_table("left", Consumed::default(), Materialized::default());
    let topology = builder.build().unwrap().with_application_id("app");
    let (mut original, mut restored) = (Harness::new(&topology, LARGE_CACHE), Harness::new(&topology, 0));
    for (key, value) in [("a", "x"), ("b", "x"), ("", "x"), ("a", ""), ("b", "y")] {
        original.send(&[(key, value, 1)]);
        restored.task.restore("left", &record(key, value, 1)).unwrap();
    }
    assert_eq!(restored.dumps(), original.dumps());
    assert_eq!((restored.task.store_rows(9)[0].entry_count, original.changelog().count()), (1, 0));
}
