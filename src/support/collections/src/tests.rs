//! Compares the map, the set and the sort with the standard library's.

use crate::{OrderedMap, OrderedSet, StableSort};
use proptest::{
    collection::vec,
    prelude::*,
    test_runner::{Config, RngSeed},
};
use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Bound,
};

/// Applies an operation to either kind of map, and returns what it saw.
macro_rules! apply {
    ($map:ident, $operation:ident, $key:ident, $value:ident) => {
        match $operation {
            0..=4 => format!("{:?}", $map.insert($key, $value)),
            5 | 6 => format!("{:?}", $map.remove_entry(&$key)),
            7 => format!("{:?}", $map.pop_first()),
            8 => format!("{:?}", $map.entry($key).and_modify(|old| *old ^= 1).or_insert($value)),
            9 => format!("{:?}", $map.get_mut(&$key).map(|old| std::mem::replace(old, $value))),
            10 => format!("{:?}", Vec::from_iter($map.iter_mut().map(|(key, old)| std::mem::replace(old, *key)))),
            11 => {
                let mut seen = Vec::new();
                $map.retain(|key, _| (seen.push(*key), key % 16 != $value % 16).1);
                format!("{seen:?}")
            }
            12 => format!("{:?}", Vec::from_iter($map.range($key..$key + $value).rev())),
            13 => format!("{:?}", Vec::from_iter($map.range((Bound::Excluded($key), Bound::Included($key + $value))))),
            14 => {
                let mut keys = $map.keys();
                let ends =
                    Vec::from_iter((0..$value).map(|turn| if turn % 3 == 0 { keys.next() } else { keys.next_back() }));
                format!("{ends:?} {} {:?}", keys.len(), (keys.clone().min(), keys.clone().max(), keys.last()))
            }
            _ => format!("{:?}", ($map.get(&$key), $map.last_key_value(), Vec::from_iter($map.clone().into_values()))),
        }
    };
}

proptest! {
    #![proptest_config(Config { cases: 128, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn the_map_behaves_like_a_btree_map_and_stays_balanced(operations in vec((0..16_u8, 0..100_u8, 0..40_u8), 0..400)) {
        let (mut ours, mut standard) = (OrderedMap::<u8, u8>::new(), BTreeMap::<u8, u8>::new());
        for (operation, key, value) in operations {
            prop_assert_eq!(apply!(ours, operation, key, value), apply!(standard, operation, key, value));
            prop_assert!(ours.iter().eq(&standard));
            ours.tree.assert_balanced();
        }
        prop_assert_eq!(format!("{ours:?}"), format!("{standard:?}"));
        prop_assert_eq!(ours, standard.into_iter().rev().collect::<OrderedMap<_, _>>());
    }

    #[test]
    fn the_set_behaves_like_a_btree_set(a in vec(0..12_u8, 0..8), b in vec(0..12_u8, 0..30)) {
        let ours = [&a, &b].map(|items| OrderedSet::from_iter(items.iter().copied()));
        let standard = [a, b].map(BTreeSet::from_iter);
        prop_assert_eq!(format!("{ours:?}"), format!("{standard:?}"));
        prop_assert!(ours[0].difference(&ours[1]).eq(standard[0].difference(&standard[1])));
        prop_assert_eq!(ours[0].is_subset(&ours[1]), standard[0].is_subset(&standard[1]));
        prop_assert!(ours[1].range(3..9).eq(standard[1].range(3..9)));
    }

    #[test]
    fn the_sort_is_stable(keys in vec(0..10_u8, 0..100)) {
        let mut ours = Vec::from_iter(keys.into_iter().enumerate());
        let mut standard = ours.clone();
        ours.stable_sort_by_key(|(_, key)| *key);
        standard.sort_by_key(|(_, key)| *key);
        prop_assert_eq!(ours, standard);
    }
}
