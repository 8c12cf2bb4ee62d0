//! Tests of the assignor. The expected bytes and placements were recorded from Kafka 4.3.1's classes.

use super::layout::{self, PartitionCounts};
use super::placement::{Client, Role, place};
use super::*;
use crate::dsl::{Consumed, JoinType, Materialized, Repartitioned, StreamsBuilder};
use crate::group::LATEST_OFFSET;
use ottla_client::{AssignorSubscription, TopicPartition};
use ottla_wire::Uuid;

fn task(subtopology: u32, partition: i32) -> TaskId {
    TaskId { subtopology, partition }
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[test]
fn user_data_has_kafkas_bytes_and_may_be_truncated() {
    let subscription =
        SubscriptionInfo { process_id: Uuid::from_u128(7), offset_sums: [(task(1, 2), 5)].into(), unique_field: 3 };
    let bytes = subscription.encode();
    let expected = "0000000b0000000b00000000000000000000000000000007\
                    000000000000000100000001000000020000000000000005ffff030000000000000000";
    assert_eq!(hex(&bytes), expected);
    assert_eq!(SubscriptionInfo::decode(&bytes), Some(subscription));
    assert!((0..bytes.len() - 8).all(|length| SubscriptionInfo::decode(&bytes[..length]).is_none()));

    let standby = [(task(1, 2), vec![TopicPartition::new("t", 2)])].into();
    let assignment = AssignmentInfo { active: vec![task(0, 1)], standby, ..AssignmentInfo::default() };
    let bytes = assignment.encode();
    let expected = "0000000b0000000b0000000100000000000000010000000000000001000000010000000200000000\
                    0000000100017400000002000000000000000000000000000000007fffffffffffffff";
    assert_eq!(hex(&bytes), expected);
    assert_eq!(AssignmentInfo::decode(&bytes), Some(assignment));
    assert!((0..bytes.len()).all(|length| AssignmentInfo::decode(&bytes[..length]).is_none()));
}

/// A line is `STANDBYS WARMUPS | THREADS LAG... | ... => ROLES ... NEEDS_PROBING`, with one part for each client. The roles are
/// those of the stateless tasks and then of the stateful ones.
#[test]
fn placements_match_the_high_availability_assignor() {
    for line in include_str!("placements.txt").lines() {
        let (input, expected) = line.split_once(" => ").unwrap();
        let parts: Vec<Vec<i64>> =
            input.split(" | ").map(|part| part.split(' ').map(|n| n.parse().unwrap()).collect()).collect();
        let config = GroupConfig {
            num_standby_replicas: parts[0][0] as usize,
            max_warmup_replicas: parts[0][1] as usize,
            acceptable_recovery_lag: 10,
            ..GroupConfig::default()
        };
        let [stateless, stateful] =
            [0, 1].map(|id| (0..parts[1].len() as i32 - 1).map(|p| task(id, p)).collect::<Vec<_>>());
        let to_client = |part: &Vec<i64>| Client {
            threads: part[0] as usize,
            lags: stateful.iter().copied().zip(part[1..].iter().copied()).collect(),
            roles: BTreeMap::new(),
        };
        let mut clients: Vec<Client> = parts[1..].iter().map(to_client).collect();
        let needs_probing = place(&mut clients, &stateful, &stateless, &config);
        let mut roles = String::new();
        for client in clients {
            let letter =
                |task| client.roles.get(task).map_or('-', |role| if *role == Role::Active { 'A' } else { 'S' });
            roles.extend(stateless.iter().chain(&stateful).map(letter).chain([' ']));
        }
        assert_eq!(format!("{roles}{needs_probing}"), expected, "{input}");
    }
}

/// A join of the stream `a`, which may be repartitioned first, with the table `b`.
fn join(repartitioned: Option<Repartitioned>) -> Topology {
    let builder = StreamsBuilder::new();
    let mut stream = builder.stream("a", Consumed::default());
    if let Some(repartitioned) = repartitioned {
        stream = stream.repartition(repartitioned);
    }
    let table = builder.table("b", Consumed::default(), Materialized::named("b"));
    stream.join_table(&table, JoinType::Inner, |left, _| Ok(left.clone()));
    builder.build().unwrap().with_application_id("app")
}

fn counts(topology: &Topology, existing: &[(&str, i32)]) -> Result<PartitionCounts, JavaError> {
    layout::partition_counts(topology, &existing.iter().map(|(name, n)| ((*name).to_owned(), *n)).collect(), "")
}

#[test]
fn internal_topics_follow_the_topic_that_they_are_joined_with() {
    let existing = [("a", 5), ("b", 3)];
    let found = counts(&join(Some(Repartitioned::named("r"))), &existing).unwrap();
    assert_eq!((found["app-r-repartition"], found["app-b-changelog"]), (3, 3));
    let fixed = join(Some(Repartitioned::named("r").with_number_of_partitions(2)));
    assert_eq!(
        counts(&fixed, &existing).unwrap_err().text(),
        "Invalid topology: Number of partitions [2] of repartition topic [app-r-repartition] doesn't match number of \
         partitions [3] of the source topic."
    );
    assert_eq!(counts(&fixed, &existing[..1]).unwrap_err().text(), "Missing source topics. [b]");
}

#[test]
fn copartitioning_is_checked_only_with_a_repartition_topic() {
    let (topology, existing) = (join(None), [("a", 2), ("b", 1)]);
    let tasks = layout::tasks(&topology, &counts(&topology, &existing).unwrap());
    assert_eq!(tasks.values().map(|task| task.inputs.len()).collect::<Vec<_>>(), [2, 1]);

    let builder = StreamsBuilder::new();
    let table = builder.table("b", Consumed::default(), Materialized::default());
    let joined =
        builder.stream("a", Consumed::default()).join_table(&table, JoinType::Inner, |left, _| Ok(left.clone()));
    joined.repartition(Repartitioned::default());
    let error = counts(&builder.build().unwrap().with_application_id("app"), &existing).unwrap_err();
    assert_eq!(error.text(), "Invalid topology: Topics not co-partitioned: [{a=2, b=1}]");
}

/// Assigns two stateful tasks whose changelogs end at offset 100. A member is its process and its offset sum for each task, and
/// it owns its running tasks. Returns each member's active tasks, standby tasks and next rebalance.
fn rebalance(members: &[(u128, [i64; 2])]) -> Vec<String> {
    let topology = join(None);
    let mut tasks = layout::tasks(&topology, &counts(&topology, &[("a", 2), ("b", 2)]).unwrap());
    tasks.values_mut().for_each(|task| task.end_offset_sum = Some(100));
    let members = members.iter().enumerate().map(|(index, (process, sums))| {
        let offset_sums: BTreeMap<_, _> = tasks.keys().copied().zip(*sums).filter(|(_, sum)| *sum != 0).collect();
        let running = offset_sums.iter().filter(|(_, sum)| **sum == LATEST_OFFSET);
        let owned = running.flat_map(|(id, _)| tasks[id].inputs.clone()).collect();
        let user_data =
            SubscriptionInfo { process_id: Uuid::from_u128(*process), offset_sums, unique_field: 0 }.encode();
        (index.to_string(), AssignorSubscription { owned, user_data })
    });
    let config = GroupConfig {
        max_warmup_replicas: 2,
        acceptable_recovery_lag: 10,
        probing_rebalance_interval_ms: 600,
        ..GroupConfig::default()
    };
    let assignments = assignor::assign(&tasks, &members.collect(), &config, 1000, &mut GroupLog::new("t")).unwrap();
    let describe = |assignment: &PartitionsAndUserData| {
        let info = AssignmentInfo::decode(&assignment.user_data).unwrap();
        let active: Vec<_> = assignment.partitions.iter().filter(|p| p.topic == "a").map(|p| p.partition).collect();
        let standby: Vec<_> = info.standby.keys().map(|task| task.partition).collect();
        format!("{active:?} {standby:?} {:?}", info.next_rebalance_ms)
    };
    assignments.values().map(describe).collect()
}

#[test]
fn a_task_moves_after_its_warmup_and_its_revocation() {
    let owner = (0, [LATEST_OFFSET; 2]);
    assert_eq!(rebalance(&[owner, (1, [0, 0])]), ["[0, 1] [] Some(1600)", "[] [1] None"]);
    assert_eq!(rebalance(&[owner, (1, [0, 95])]), ["[0] [] None", "[] [1] Some(0)"]);
    assert_eq!(rebalance(&[(0, [LATEST_OFFSET, 100]), (1, [0, 95])]), ["[0] [] None", "[1] [] None"]);
}

#[test]
fn threads_share_the_tasks_of_their_process_and_keep_their_own() {
    assert_eq!(rebalance(&[(0, [0, 0]), (0, [LATEST_OFFSET; 2])]), ["[] [] Some(0)", "[0] [] None"]);
    assert_eq!(rebalance(&[(0, [0, 100]), (0, [LATEST_OFFSET, 100])]), ["[1] [] None", "[0] [] None"]);
}
