//! Tests of disk durability, change tracking and faults.

use super::*;
use std::collections::BTreeMap;

fn after_power_cut(disk: &Disk) -> Vec<(String, Vec<u8>)> {
    let mut disk = disk.clone();
    disk.power_cut(&mut Rng::new(3));
    disk.list("").map(|p| (p.to_owned(), disk.read_all(p).unwrap().to_vec())).collect()
}

#[test]
fn flushed_bytes_survive_a_power_cut() {
    let mut disk = Disk::default();
    disk.append("a", b"one").unwrap();
    disk.flush("a").unwrap();
    assert_eq!(after_power_cut(&disk), [("a".to_owned(), b"one".to_vec())]);
}

#[test]
fn a_power_cut_keeps_the_flushed_prefix_of_a_dirty_file() {
    let mut disk = Disk::default();
    disk.append("a", b"one").unwrap();
    disk.flush("a").unwrap();
    disk.append("a", &[7; 100]).unwrap();
    let left = &after_power_cut(&disk)[0].1;
    assert!(left.starts_with(b"one") && left.len() <= 103);
}

#[test]
fn a_replaced_file_survives_a_power_cut() {
    let mut disk = Disk::default();
    disk.replace("a", b"old").unwrap();
    disk.replace("a", b"new!").unwrap();
    assert_eq!(after_power_cut(&disk), [("a".to_owned(), b"new!".to_vec())]);
}

#[test]
fn truncation_below_the_flushed_part_is_undone_by_a_power_cut() {
    let mut disk = Disk::default();
    disk.append("a", b"abcdef").unwrap();
    disk.flush("a").unwrap();
    disk.truncate("a", 2).unwrap();
    assert_eq!(disk.read_all("a").unwrap(), &b"ab"[..]);
    assert_eq!(after_power_cut(&disk), [("a".to_owned(), b"abcdef".to_vec())]);
}

#[test]
fn reads_cross_extents() {
    let mut disk = Disk::default();
    let data: Vec<u8> = (0..3 * EXTENT_BYTES + 5).map(|i| (i % 251) as u8).collect();
    for piece in data.chunks(1000) {
        disk.append("a", piece).unwrap();
    }
    let at = EXTENT_BYTES - 3;
    assert_eq!(disk.read("a", at, 10).unwrap(), &data[at as usize..at as usize + 10]);
    disk.truncate("a", EXTENT_BYTES + 1).unwrap();
    disk.append("a", b"xy").unwrap();
    assert_eq!(disk.len("a"), Some(EXTENT_BYTES + 3));
    assert_eq!(disk.read("a", EXTENT_BYTES, 9).unwrap()[1..], b"xy"[..]);
}

#[test]
fn changes_rebuild_the_flushed_part() {
    let mut disk = Disk::default();
    disk.track_changes();
    disk.append("a", &[1; 70_000]).unwrap();
    disk.flush_all().unwrap();
    disk.append("a", &[2; 10]).unwrap();
    disk.append("b", b"x").unwrap();
    disk.flush_all().unwrap();
    disk.remove("b");
    let mut files = BTreeMap::new();
    for change in disk.take_changes() {
        change.apply(&mut files);
    }
    assert_eq!(files.len(), 1);
    assert_eq!(files["a"].read(0, u64::MAX), disk.read_all("a").unwrap());
}

#[test]
fn an_append_records_only_the_new_bytes() {
    let mut disk = Disk::default();
    disk.track_changes();
    disk.append("a", &[1; EXTENT_BYTES as usize + 500]).unwrap();
    disk.flush("a").unwrap();
    disk.take_changes();
    disk.append("a", b"more").unwrap();
    disk.flush("a").unwrap();
    disk.rename("a", "b").unwrap();
    let reported: u64 = disk.take_changes().iter().map(DiskChange::bytes).sum();
    assert_eq!(reported, 4);
    disk.stop_tracking();
    disk.append("b", b"x").unwrap();
    disk.flush("b").unwrap();
    assert_eq!(disk.take_changes(), []);
}

/// Applies random appends, truncations, replacements, renames, removals, flushes and power cuts.
#[test]
fn random_changes_rebuild_the_flushed_part() {
    for seed in 0..60 {
        let mut rng = Rng::new(seed);
        let mut disk = Disk::default();
        disk.track_changes();
        let mut files = BTreeMap::new();
        for _ in 0..80 {
            let (path, other) = (format!("f{}", rng.below(3)), format!("f{}", rng.below(3)));
            let data = vec![rng.below(3) as u8; rng.below(2 * EXTENT_BYTES + 9) as usize];
            match rng.below(8) {
                0..=2 => disk.append(&path, &data).unwrap(),
                3 => disk.truncate(&path, rng.below(3 * EXTENT_BYTES)).unwrap(),
                4 => disk.replace(&path, &data).unwrap(),
                5 if path != other => drop(disk.rename(&path, &other)),
                6 => drop(disk.remove(&path)),
                7 if rng.chance(1, 4) => disk.power_cut(&mut rng),
                _ => disk.flush(&path).unwrap(),
            }
            disk.take_changes().into_iter().for_each(|change| change.apply(&mut files));
            let durable: BTreeMap<_, _> = disk.durable_contents().map(|(path, file)| (path.clone(), file)).collect();
            assert_eq!(files, durable, "seed {seed}");
        }
    }
}

#[test]
fn replicas_share_their_bytes() {
    let (mut one, mut other) = (Disk::default(), Disk::default());
    let data: Vec<u8> = (0..EXTENT_BYTES + 7).map(|i| (i % 251) as u8).collect();
    one.append("a", &data).unwrap();
    data.chunks(1000).for_each(|piece| other.append("b", piece).unwrap());
    let at = |disk: &Disk, path| disk.read(path, 5, 10).unwrap().as_ptr();
    assert_eq!(at(&one, "a"), at(&other, "b"));
}

#[test]
fn a_full_disk_writes_nothing() {
    let mut disk = Disk::default();
    disk.set_capacity(Some(4));
    assert_eq!(disk.append("a", b"12345"), Err(DiskError::Full("a".into())));
    assert!(disk.append("a", b"1234").is_ok());
}

#[test]
fn truncation_and_removal_free_space_on_a_full_disk() {
    let mut disk = Disk::default();
    disk.append("a", b"1234").unwrap();
    disk.append("b", b"5678").unwrap();
    disk.set_capacity(Some(disk.used_bytes()));
    assert_eq!(disk.replace("c", b"x"), Err(DiskError::Full("c".into())));
    assert_eq!(disk.take_refusal(), Some(DiskError::Full("c".into())));
    disk.truncate("a", 2).unwrap();
    assert!(disk.remove("b") && disk.append("a", b"3456").is_ok());
    assert_eq!(disk.take_refusal(), None);
}

#[test]
fn a_failing_disk_is_read_only() {
    let mut disk = Disk::default();
    disk.append("a", b"one").unwrap();
    disk.set_failing(true);
    let failed = |path: &str| Err(DiskError::Failed(path.to_owned()));
    assert_eq!(disk.append("b", b"x"), failed("b"));
    assert_eq!(disk.flush("a"), failed("a"));
    assert_eq!(disk.flush_all(), failed("a"));
    assert_eq!(disk.truncate("a", 0), failed("a"));
    assert_eq!(disk.rename("a", "b"), failed("a"));
    assert!(!disk.remove("a"));
    disk.write_back();
    assert_eq!(disk.take_refusal(), Some(DiskError::Failed("b".into())), "only the first error is reported");
    assert_eq!(disk.read_all("a").unwrap(), &b"one"[..]);
    assert!(disk.is_dirty());
    disk.set_failing(false);
    assert_eq!(disk.flush_all(), Ok(()));
    assert_eq!(after_power_cut(&disk), [("a".to_owned(), b"one".to_vec())]);
}

#[test]
fn usage_counters_match_the_files() {
    let mut disk = Disk::default();
    disk.append("a", b"12345").unwrap();
    disk.replace("b", b"12").unwrap();
    disk.append("c", b"1").unwrap();
    disk.rename("c", "b").unwrap();
    disk.truncate("a", 2).unwrap();
    assert_eq!((disk.used_bytes(), disk.is_dirty()), (3, true));
    disk.flush_all().unwrap();
    assert!(!disk.is_dirty());
    disk.append("a", b"99").unwrap();
    disk.remove("a");
    disk.power_cut(&mut Rng::new(1));
    assert_eq!((disk.used_bytes(), disk.is_dirty()), (1, false));
}

#[test]
fn truncated_data_is_reported_once() {
    let mut disk = Disk::default();
    disk.append("a", b"12345").unwrap();
    disk.truncate("a", 5).unwrap();
    disk.truncate("a", 2).unwrap();
    disk.truncate("b", 0).unwrap();
    disk.remove("a");
    assert_eq!(
        disk.take_truncations(),
        [("a".into(), Bytes::from_static(b"345")), ("a".into(), Bytes::from_static(b"12"))]
    );
    assert!(disk.take_truncations().is_empty());
}

#[test]
fn writing_a_preinstalled_file_makes_it_an_ordinary_file() {
    let mut disk = Disk::default();
    disk.track_changes();
    ["appended", "renamed", "removed", "untouched"].into_iter().for_each(|path| disk.preinstall(path, b"one"));
    assert_eq!((disk.len("untouched"), disk.used_bytes(), disk.durable_files().count()), (Some(3), 0, 0));

    disk.append("appended", b" two").unwrap();
    disk.rename("renamed", "moved").unwrap();
    assert!(disk.remove("removed"));
    disk.flush_all().unwrap();
    disk.preinstall("appended", b"one");
    assert!(disk.is_preinstalled("untouched") && !disk.is_preinstalled("appended"));
    assert_eq!(disk.used_bytes(), 10);

    let mut stored = BTreeMap::new();
    disk.take_changes().into_iter().for_each(|change| change.apply(&mut stored));
    let stored: Vec<_> = stored.iter().map(|(path, data)| (path.as_ref(), data.read(0, u64::MAX))).collect();
    assert_eq!(stored, [("appended", Bytes::from("one two")), ("moved", Bytes::from("one"))]);
}

#[test]
fn tracked_writes_reproduce_the_page_cache_after_every_operation() {
    let (mut disk, mut copy, mut rng) = (Disk::default(), BTreeMap::new(), Rng::new(5));
    disk.preinstall("a", b"installed");
    disk.append("b", b"unflushed").unwrap();
    disk.track_writes();
    disk.append("a", b" and edited").unwrap();
    for step in 0..1000 {
        let [path, other] = [(); 2].map(|()| ["a", "b", "c"][rng.below(3) as usize]);
        let data = vec![step as u8; rng.below(50_000) as usize];
        match rng.below(10) {
            0 => disk.replace(path, &data).unwrap(),
            1 => disk.truncate(path, data.len() as u64).unwrap(),
            2 => drop(disk.remove(path)),
            3 => drop(disk.rename(path, other)),
            4 => disk.flush(path).unwrap(),
            5 => disk.power_cut(&mut rng),
            _ => disk.append(path, &data).unwrap(),
        }
        disk.take_changes().into_iter().for_each(|change| change.apply(&mut copy));
        assert!(disk.files.iter().map(|(path, file)| (path, &file.data)).eq(&copy), "step {step}");
    }
}
