//! The record cache between two commits.

use super::*;

#[test]
fn a_commit_emits_the_last_update_of_each_key_in_order_of_writing() {
    let mut harness = Harness::new(&count(), LARGE_CACHE);
    harness.send(&[("a", "x", 7), ("b", "x", 2), ("a", "x", 3)]);
    assert_eq!(harness.outputs, []);
    assert_eq!(harness.commit(), ["b=1", "a=2"]);
    assert_eq!(harness.changelog().map(|(_, record)| record.timestamp_ms).collect::<Vec<_>>(), [2, 7]);
    assert!(harness.commit().is_empty());
}

#[test]
fn only_the_eviction_of_a_dirty_entry_flushes_the_cache() {
    const ENTRY_BYTES: u64 = 66;
    let mut harness = Harness::new(&count(), 2 * ENTRY_BYTES);
    assert!(harness.send(&[("a", "x", 0), ("b", "x", 0), ("a", "x", 0)]).is_empty());
    assert_eq!(harness.send(&[("c", "x", 0)]), ["b=1", "a=2", "c=1"]);
    assert!(harness.send(&[("b", "x", 0)]).is_empty());
    assert_eq!(harness.task.cache_bytes(), 2 * ENTRY_BYTES);
    assert_eq!(harness.commit(), ["b=2"]);
}

#[test]
fn a_cache_that_loses_its_budget_is_flushed_by_the_next_write() {
    let mut harness = Harness::new(&count(), LARGE_CACHE);
    harness.send(&[("a", "x", 0), ("b", "x", 0)]);
    harness.cache_max_bytes = 0;
    assert_eq!(harness.send(&[("a", "x", 0)]), ["b=1", "a=2"]);
    assert_eq!(harness.task.cache_bytes(), 0);
}

#[test]
fn the_old_value_is_the_one_that_was_last_flushed() {
    let mut harness = Harness::new(&regrouped(), LARGE_CACHE);
    harness.send(&[("ann", "oslo", 0)]);
    assert_eq!(harness.commit(), ["oslo=+ann"]);
    harness.send(&[("ann", "rome", 1), ("ann", "paris", 2), ("bob", "rome", 3), ("bob", "", 4)]);
    assert_eq!(harness.commit(), ["oslo=-ann", "paris=+ann"]);
    harness.send(&[("ann", "", 5), ("ann", "paris", 6)]);
    assert_eq!(harness.commit(), ["paris=-ann +ann"]);
}

#[test]
fn a_session_that_was_never_flushed_gets_no_tombstone() {
    let mut harness = Harness::new(&sessions(), LARGE_CACHE);
    harness.send(&[("a", "x", 0)]);
    harness.commit();
    harness.send(&[("a", "x", 10), ("a", "x", 5)]);
    assert_eq!(harness.commit(), ["[a@0/0]=", "[a@0/10]=3"]);
}

#[test]
fn the_view_of_a_store_includes_cached_updates() {
    let mut harness = Harness::new(&regrouped(), LARGE_CACHE);
    harness.send(&[("a", "1", 0), ("c", "1", 0), ("d", "1", 0)]);
    harness.commit();
    let long = "é".repeat(50);
    harness.send(&[("a", "", 0), ("b", "2", 0), ("b", &long, 0), ("d", "2", 0), ("e", "2", 0)]);
    for is_dirty in [true, false] {
        let row = harness.task.store_rows(3).remove(0);
        let entries: Vec<_> = row.entries.iter().map(|entry| (&*entry.key, &*entry.value, entry.is_dirty)).collect();
        assert_eq!(entries, [("b", &long[..80], is_dirty), ("c", "1", false), ("d", "2", is_dirty)]);
        assert_eq!(row.entry_count, 4);
        harness.commit();
    }
}
