//! The retention, partitioning and view of windows.

use super::*;
use crate::processor::window_history::MAX_ARRIVALS;

#[test]
fn expired_windows_free_their_memory() {
    // Expired sessions stay in the cache until it is full.
    let cases =
        [(tumbling(), LARGE_CACHE), (suppressed(), LARGE_CACHE), (outer_join(), LARGE_CACHE), (sessions(), 2000)];
    for (topology, cache) in cases.iter().flat_map(|(topology, cache)| [(topology, 0), (topology, *cache)]) {
        let mut harness = Harness::new(topology, cache);
        let [early, late] = [1000..1100, 1100..3000].map(|times| {
            for ms in times {
                harness.send(&[(&format!("key-{ms}"), "x", ms)]);
                harness.commit();
            }
            // The debug text has a line for each value in any collection of the task.
            format!("{:#?}", harness.task).lines().count()
        });
        assert_eq!(early, late, "{topology:?}");
    }
}

#[test]
fn all_windows_of_a_key_go_to_the_same_partition() {
    for topology in [tumbling(), sessions()] {
        let mut harness = Harness::new(&topology, 0);
        harness.send(&[("a", "x", 1), ("a", "x", 100)]);
        let keys = harness.outputs.iter().filter_map(|output| match output {
            Output::Sink { partition_key, .. } => partition_key.as_deref(),
            _ => None,
        });
        assert_eq!(keys.collect::<Vec<_>>(), [b"a", b"a"]);
    }
}

fn windows(harness: &Harness) -> Vec<String> {
    let rows = harness.task.windows_view().unwrap().windows;
    rows.iter()
        .map(|row| format!("{} {}-{}={} {:?}", row.key, row.start_ms, row.end_ms, row.value, row.closed_by))
        .collect()
}

#[test]
fn the_view_shows_late_records_and_the_arrival_that_closed_a_window() {
    let mut harness = Harness::new(&tumbling(), 0);
    harness.send(&[1, 14, 2, 15, 3].map(|ms| ("a", "x", ms)));
    harness.send(&[("", "x", 99), ("b", "x", 4)]);
    assert_eq!(windows(&harness), ["a 0-10=2 Some(4)", "a 10-20=2 None", "b 0-10= Some(4)"]);
    let arrivals = harness.task.windows_view().unwrap().arrivals;
    let outcomes: Vec<_> = arrivals.iter().map(|row| (row.stream_time_ms, row.accepted, row.late)).collect();
    assert_eq!(outcomes, [(1, 1, 0), (14, 1, 0), (14, 1, 0), (15, 1, 0), (15, 0, 1), (15, 0, 0), (15, 0, 1)]);

    harness.send(&[("c", "x", 20); MAX_ARRIVALS]);
    assert_eq!(windows(&harness), [format!("c 20-30={MAX_ARRIVALS} None")]);
}

#[test]
fn the_view_replaces_merged_sessions() {
    let mut harness = Harness::new(&sessions(), 0);
    harness.send(&[0, 10, 5, 35, 36, 1].map(|ms| ("a", "x", ms)));
    assert_eq!(windows(&harness), ["a 0-10=3 Some(5)", "a 35-36=2 None"]);
}
