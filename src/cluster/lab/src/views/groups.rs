//! The views of groups, showing the state of their current or last coordinator.

use crate::{
    Lab,
    activity::Coordinated,
    protocol::{AssignmentSpanRow, GenerationRow, GroupMemberRow, GroupRow, UNAVAILABLE},
};
use ottla_broker::MemberView;
use ottla_world::Time;
use std::collections::BTreeMap;

/// The maximum number of ownership periods and of generations shown per group.
const SHOWN: usize = 120;

/// The groups, ordered by id.
pub(super) fn rows(lab: &Lab) -> Vec<GroupRow> {
    let mut shared = super::shares::by_group(lab);
    let row = |Coordinated { by, is_lost, group }| GroupRow {
        shared: shared.remove(&group.group_id).unwrap_or_default(),
        past: lab.activity.offsets_past(&group.group_id),
        holds: holds(lab, &group.group_id),
        generations: generations(lab, &group.group_id),
        id: group.group_id,
        kind: group.kind.name().to_owned(),
        state: if is_lost { UNAVAILABLE.to_owned() } else { group.state },
        generation: group.generation,
        assignment_epoch: group.assignment_epoch,
        coordinator: by,
        members: group.members.into_iter().map(group_member).collect(),
        committed: group.offsets.into_iter().map(|((topic, p), offset)| (topic, p, offset)).collect(),
    };
    lab.activity.coordinated(&lab.world, &lab.cluster).into_values().map(row).collect()
}

fn group_member(member: MemberView) -> GroupMemberRow {
    let places = |assignment: &BTreeMap<String, Vec<i32>>| -> Vec<String> {
        let of = |(topic, partitions): (&String, &Vec<i32>)| -> Vec<String> {
            partitions.iter().map(|partition| format!("{topic}-{partition}")).collect()
        };
        assignment.iter().flat_map(of).collect()
    };
    let (assigned, mut awaited) = (places(&member.assignment), places(&member.target));
    awaited.retain(|place| !assigned.contains(place));
    GroupMemberRow { client: member.client_id, epoch: member.epoch, assigned, awaited }
}

fn holds(lab: &Lab, group: &str) -> Vec<AssignmentSpanRow> {
    let newest = lab.activity.members().holds().iter().rev().filter(|hold| hold.group == group).take(SHOWN);
    let mut rows: Vec<AssignmentSpanRow> = newest
        .map(|hold| AssignmentSpanRow {
            topic: hold.topic.clone(),
            partition: hold.partition,
            pid: hold.pid.0,
            from_us: hold.from.as_micros(),
            to_us: hold.to.map(Time::as_micros),
            began: hold.began,
        })
        .collect();
    rows.reverse();
    rows
}

fn generations(lab: &Lab, group: &str) -> Vec<GenerationRow> {
    let newest = lab.activity.members().generations().iter().rev().filter(|one| one.group == group).take(SHOWN);
    let mut rows: Vec<GenerationRow> = newest
        .map(|one| GenerationRow { at_us: one.at.as_micros(), number: one.number, assignor: one.assignor.clone() })
        .collect();
    rows.reverse();
    rows
}
