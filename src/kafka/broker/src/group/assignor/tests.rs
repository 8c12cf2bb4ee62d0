//! Table-driven tests for the assignors.

use super::{GroupSpec, MemberSubscription, assign};
use ottla_collections::OrderedMap;
use ottla_wire::Uuid;
use std::collections::BTreeSet;

fn topic(name: char) -> Uuid {
    Uuid::from_u128(name as u128)
}

/// Parses an assignment. For example, `a012b3` is partitions 0, 1 and 2 of topic `a` and partition 3 of topic `b`.
fn parse(text: &str) -> OrderedMap<Uuid, BTreeSet<i32>> {
    let (mut all_partitions, mut current) = (OrderedMap::new(), Uuid::nil());
    for ch in text.chars() {
        if let Some(digit) = ch.to_digit(10) {
            all_partitions.entry(current).or_insert_with(BTreeSet::new).insert(digit as i32);
        } else {
            current = topic(ch);
        }
    }
    all_partitions
}

fn show(all_partitions: &OrderedMap<Uuid, BTreeSet<i32>>) -> String {
    let format_topic = |(topic, partitions): (&Uuid, &BTreeSet<i32>)| {
        let name = topic.as_u128() as u8 as char;
        partitions.iter().fold(name.to_string(), |text, p| text + &p.to_string())
    };
    all_partitions.iter().map(format_topic).collect()
}

/// Runs an assignor and checks the result. A member is written `topics` or `topics:previous assignment`; the prefix `name=`
/// makes it static. In `counts`, `a3` is topic `a` with three partitions.
fn check(assignor: &str, counts: &str, members: &[&str], expected: &[&str]) {
    let pairs: Vec<char> = counts.chars().collect();
    let counts = pairs.chunks(2).map(|pair| (topic(pair[0]), pair[1].to_digit(10).unwrap() as i32)).collect();
    let member = |(index, text): (usize, &&str)| {
        let (instance, text) = text.split_once('=').map_or((None, *text), |(name, rest)| (Some(name.to_owned()), rest));
        let (topics, previous_assignment) = text.split_once(':').unwrap_or((text, ""));
        let candidate = MemberSubscription {
            instance_id: instance,
            topics: topics.chars().map(topic).collect(),
            previous_assignment: parse(previous_assignment),
        };
        (format!("m{index}"), candidate)
    };
    let spec = GroupSpec { members: members.iter().enumerate().map(member).collect(), counts };
    let target: Vec<String> = assign(assignor, &spec).values().map(show).collect();
    assert_eq!(target, expected, "{assignor} {members:?}");
}

#[test]
fn range_assigns_contiguous_partitions_per_topic() {
    check("range", "a3b3", &["ab", "ab"], &["a01b01", "a2b2"]);
    check("range", "a3b3", &["ab", "b"], &["a012b01", "b2"]);
    check("range", "a2", &["a", "a", "a"], &["a0", "a1", ""]);
    check("range", "a2", &["a", "z=a", "y=a"], &["", "a1", "a0"]);
}

#[test]
fn uniform_is_balanced_and_sticky() {
    check("uniform", "a3b3", &["ab", "ab"], &["a012", "b012"]);
    check("uniform", "a6", &["a:a012345", "a"], &["a012", "a345"]);
    check("uniform", "a6", &["a:a012", "a:a345", "a"], &["a01", "a34", "a25"]);
    // The member with the extra partition keeps it.
    check("uniform", "a3", &["a:a0", "a:a12"], &["a0", "a12"]);
    // A member left.
    check("uniform", "a6", &["a:a01", "a:a45"], &["a012", "a345"]);
    // Partitions were added and a topic was removed.
    check("uniform", "a5", &["a:a02b0", "a:a1"], &["a02", "a134"]);
    check("uniform", "a1", &["", ""], &[]);
}

#[test]
fn uniform_balances_heterogeneous_subscriptions() {
    check("uniform", "a3b3", &["ab", "b"], &["a012", "b012"]);
    check("uniform", "a4b2", &["a:a0123", "ab:b01"], &["a012", "a3b01"]);
    check("uniform", "a2b4", &["a", "ab", "b"], &["a01", "b02", "b13"]);
    check("uniform", "a2b2", &["a:a01b01", "b"], &["a01", "b01"]);
}
