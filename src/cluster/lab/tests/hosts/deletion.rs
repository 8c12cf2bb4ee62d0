//! The consequences of deleting a node's files.

use super::{SHELL, TOPICS, common::ready_lab, expect, three_broker_lab};
use ottla_lab::{KafkaVersion, Lab, LabConfig};
use ottla_world::Rng;

const PRODUCE: &str = "kcat -b localhost:9092 -P -t t -X message.timeout.ms=3000";
const CONSUME: &str = "kcat -b localhost:9092 -C -t t -e -q";

fn with_topic(options: &str) -> Lab {
    let mut lab = three_broker_lab();
    SHELL.run(&mut lab, &format!("{TOPICS} --create --topic t {options}; seq 10000 | {PRODUCE}; sleep 6"));
    lab
}

fn used_bytes(lab: &Lab, node: i32) -> u64 {
    lab.world().disk(lab.cluster().host(node).unwrap()).used_bytes()
}

#[test]
fn a_deleted_segment_is_served_until_the_restart_loses_it() {
    let lab = &mut with_topic("--replica-assignment 3");
    let before = used_bytes(lab, 3);
    assert_eq!(SHELL.run(lab, "ssh 3 'rm /node-3/t-0/*.log; ls /node-3/t-0 | grep -c log'"), "0\n");
    assert!(used_bytes(lab, 3) >= before);
    assert_eq!(
        SHELL.run(lab, &format!("echo more | {PRODUCE}; {CONSUME} | wc -l; ls /node-3/t-0 | grep -c log")),
        "10001\n0\n"
    );
    assert_eq!(SHELL.run(lab, &format!("ssh 3 systemctl restart kafka; sleep 10; {CONSUME} | wc -l")), "0\n");
    assert!(used_bytes(lab, 3) < before / 2);
}

#[test]
fn a_follower_fetches_a_deleted_log_again() {
    let lab = &mut with_topic("--replica-assignment 3:1");
    SHELL.run(lab, "ssh 3 'rm -r /node-3/t-0; systemctl restart kafka'; sleep 15");
    assert_eq!(SHELL.run(lab, "cmp /node-[13]/t-0/*.log && echo same"), "same\n");
}

#[test]
fn a_wiped_broker_starts_again_with_or_without_an_edited_file() {
    for edit in ["", "echo num.io.threads=4 >> config/server-3.properties;"] {
        let lab = &mut with_topic("--replica-assignment 3:1");
        SHELL.run(
            lab,
            &format!("{edit} ssh 3 'systemctl stop kafka; rm -rf /node-3/*; systemctl start kafka'; sleep 20"),
        );
        assert_eq!(SHELL.run(lab, "ssh 3 systemctl is-active kafka; cmp /node-[13]/t-0/*.log"), "active\n", "{edit}");
    }
}

#[test]
fn a_roll_in_a_deleted_directory_fails_the_broker() {
    let lab = &mut with_topic("--replica-assignment 3:1 --config segment.ms=60000");
    assert_eq!(
        SHELL.run(lab, &format!("ssh 3 rm -r /node-3/t-0; echo a | {PRODUCE}; ssh 3 systemctl is-active kafka")),
        "active\n"
    );
    let roll = format!("sleep 60; echo b | {PRODUCE}; ssh 3 systemctl status kafka");
    expect(lab, &roll, &["failed", "NoSuchFileException: /node-3/t-0/", "all log dirs"]);
}

#[test]
fn retention_of_a_deleted_segment_fails_the_broker() {
    let lab = &mut with_topic("--replica-assignment 3:1 --config retention.ms=60000");
    let script = "ssh 3 'rm /node-3/t-0/*.log'; sleep 400; ssh 3 systemctl status kafka";
    expect(lab, script, &["failed", "NoSuchFileException: /node-3/t-0/00000000000000000000.log"]);
}

#[test]
fn brokers_exit_if_the_quorum_loses_committed_metadata() {
    let lab = &mut with_topic("--replica-assignment 3");
    let script = "ssh 11 'rm /node-11/*/*.log; systemctl restart kafka'; sleep 30; ssh 3 systemctl status kafka";
    expect(lab, script, &["failed", "Encountered fatal fault"]);
}

const PATHS: [&str; 14] = [
    "",
    "/*",
    "/meta.properties",
    "/*checkpoint*",
    "/t-*",
    "/*/*.log",
    "/*/*index",
    "/*/{partition.metadata,leader-epoch-checkpoint,*.snapshot}",
    "/t-0/00000000000000000000.*",
    "/__consumer_offsets-*",
    "/__cluster_metadata-0",
    "/__cluster_metadata-0/*.log",
    "/__cluster_metadata-0/{quorum-state,*.checkpoint}",
    "/version-2/log.*",
];

const FREQUENT_SNAPSHOTS: [(&str, &str); 3] = [
    ("metadata.log.max.snapshot.interval.ms", "3000"),
    ("metadata.log.segment.ms", "2000"),
    ("metadata.max.retention.bytes", "1"),
];

/// A script that deletes or truncates random files of up to three nodes, while they run or while they are down.
fn damage(rng: &mut Rng, nodes: &[i32]) -> String {
    let mut pick = |count: usize| rng.below(count as u64) as usize;
    let (first, path) = (pick(nodes.len()), PATHS[pick(PATHS.len())]);
    let targets = nodes.iter().skip(first).take([1, 1, 3][pick(3)]);
    let change = ["rm -rf", "rm -rf", "rm -rf", "truncate -s 0", "truncate -s 70"][pick(5)];
    let before = ["", "", "systemctl stop kafka zookeeper;", "systemctl kill -s KILL kafka zookeeper;"][pick(4)];
    let after = ["", "systemctl start kafka zookeeper", "systemctl restart kafka zookeeper"][pick(3)];
    targets.map(|node| format!("ssh {node} '{before} {change} /node-{node}{path}; {after}' & ")).collect::<String>()
        + "wait"
}

fn survives_damage(seed: u64) {
    let (version, controllers) =
        [(KafkaVersion::V4_3, 1), (KafkaVersion::V4_3, 3), (KafkaVersion::V2_8, 1)][seed as usize % 3];
    let mut config = LabConfig { seed, version, brokers: 3, controllers, ..LabConfig::default() };
    let settings = [("offsets.topic.num.partitions", "1"), ("log.retention.check.interval.ms", "5000")];
    config.settings.extend(settings.map(|(key, value)| (key.to_owned(), value.to_owned())));
    if seed % 2 == 1 && !version.has_zookeeper() {
        config.settings.extend(FREQUENT_SNAPSHOTS.map(|(key, value)| (key.to_owned(), value.to_owned())));
    }
    let lab = &mut ready_lab(config);
    let first = if version.has_zookeeper() { 21 } else { 11 };
    let nodes: Vec<i32> = (1..=3).chain((first..).take(controllers as usize)).collect();
    let policy = ["delete --config retention.ms=20000", "compact", "delete"][seed as usize / 3 % 3];
    let topic = format!(
        "--topic t --partitions 2 --replication-factor 2 --config segment.ms=4000 --config cleanup.policy={policy}"
    );
    let traffic =
        "kcat -b localhost:9092 -G g t & while sleep 1; do echo k:v; done | kcat -b localhost:9092 -P -t t -K:";
    SHELL.run(lab, &format!("{TOPICS} --create {topic}; ({traffic}) &> /dev/null & sleep 10"));
    let mut rng = Rng::stream(seed, "damage", 0);
    for _ in 0..4 {
        let script = damage(&mut rng, &nodes);
        println!("seed {seed}: {script}");
        SHELL.run(lab, &format!("{script}; sleep {}", rng.below(12)));
        lab.view();
    }
    SHELL.run(lab, &format!("fault heal; sleep 20; timeout 20 {TOPICS} --delete --topic t; sleep 3"));
    lab.view();
}

/// `OTTLA_SEEDS=2000` runs more variations.
#[test]
fn no_deletion_panics() {
    let seeds = std::env::var("OTTLA_SEEDS").map_or(18, |count| count.parse().unwrap());
    let failed: Vec<u64> =
        (0..seeds).filter(|seed| std::panic::catch_unwind(|| survives_damage(*seed)).is_err()).collect();
    assert!(failed.is_empty(), "seeds {failed:?} panic");
}
