//! Tests of consumer groups under faults, with both group protocols. In the end every partition must have exactly one
//! owner and every record must be consumed. The tests use only commands and faults that a user could cause.

mod common;

use common::{ALL_SERVERS, Shell, Wait, ready_lab};
use ottla_lab::{
    Lab, LabConfig, Spawned,
    protocol::{GroupRow, LabInput, NodeAction},
};
use std::collections::BTreeSet;

const SHELL: Shell = Shell::new(Wait::UntilExit, 120_000);

/// A consumer setting for each rebalance protocol: eager, cooperative and KIP-848.
const WAYS: [&str; 3] = [
    "session.timeout.ms=10000",
    "partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
    "group.protocol=consumer",
];

/// Consumers `c0`, `c1`, … of a topic with six partitions.
struct Scene {
    lab: Lab,
    members: Vec<Spawned>,
    way: &'static str,
    written: u32,
    read: BTreeSet<u32>,
}

impl Scene {
    fn join(&mut self) {
        let script = format!(
            "kafka-console-consumer.sh {ALL_SERVERS} --topic t --group g --from-beginning --command-property client.id=c{} \
             --command-property metadata.max.age.ms=5000 --command-property {}",
            self.members.len(),
            self.way
        );
        self.members.extend(self.lab.apply(&LabInput::Run { script, stdin: None }));
    }

    fn run(&mut self, script: &str) {
        SHELL.ok(&mut self.lab, script);
    }

    /// Produces sixty more records, spread over all partitions.
    fn write(&mut self) {
        let first = self.written + 1;
        self.written += 60;
        let keyed = "kafka-console-producer.sh --reader-property parse.key=true --reader-property key.separator=:";
        self.run(&format!("seq {first} {} | sed 's/.*/&:&/' | {keyed} {ALL_SERVERS} --topic t", self.written));
    }

    /// Sends a signal to a member's process.
    fn signal(&mut self, member: usize, signal: &str) {
        let (id, mut all) = (format!("client.id=c{member} "), self.lab.world().processes());
        let pid =
            all.find(|info| info.name == "ConsoleConsumer" && info.command.contains(&id)).expect("a consumer").pid;
        drop(all);
        self.run(&format!("kill -{signal} {}", pid.0));
    }

    fn group(&self) -> GroupRow {
        self.lab.view().groups.into_iter().find(|group| group.id == "g").expect("a group")
    }

    /// Waits up to two minutes until this many members own all partitions and all records are consumed.
    fn settles(&mut self, members: usize, partitions: usize) {
        for _ in 0..120 {
            self.lab.run_for_ms(1000);
            for member in &self.members {
                self.read.extend(self.lab.take_output(member).0.lines().filter_map(|line| line.parse::<u32>().ok()));
            }
            let group = self.group();
            let places: Vec<&String> = group.members.iter().flat_map(|member| &member.assigned).collect();
            let is_shared = places.len() == partitions && places.iter().collect::<BTreeSet<_>>().len() == partitions;
            let committed: i64 = group.committed.iter().map(|(_, _, offset)| offset).sum();
            let is_done = committed == i64::from(self.written) && self.read.len() == self.written as usize;
            if group.state == "Stable" && group.members.len() == members && is_shared && is_done {
                return;
            }
        }
        panic!("{}: {} of {} are read, {:?}", self.way, self.read.len(), self.written, self.group());
    }
}

/// Runs a scenario with each rebalance protocol, once the group is stable.
fn with_each_way(members: usize, play: impl Fn(&mut Scene)) {
    let fresh = ready_lab(LabConfig::default());
    for way in WAYS {
        let mut scene = Scene { lab: fresh.clone(), members: Vec::new(), way, written: 0, read: BTreeSet::new() };
        scene.run(&format!("kafka-topics.sh {ALL_SERVERS} --create --topic t --partitions 6 --replication-factor 3"));
        (0..members).for_each(|_| scene.join());
        scene.write();
        scene.settles(members, 6);
        play(&mut scene);
    }
}

#[test]
fn the_coordinator_dies_during_a_rebalance() {
    with_each_way(2, |scene| {
        scene.join();
        scene.lab.run_for_ms(700);
        let node = scene.group().coordinator;
        scene.lab.apply(&LabInput::Node { node, action: NodeAction::Kill });
        scene.write();
        scene.settles(3, 6);
        scene.lab.apply(&LabInput::Node { node, action: NodeAction::Start });
        scene.lab.run_for_ms(15_000);
        scene.write();
        scene.settles(3, 6);
    });
}

#[test]
fn a_member_sleeps_beyond_its_session_and_comes_back() {
    with_each_way(3, |scene| {
        scene.signal(1, "STOP");
        scene.write();
        scene.settles(2, 6);
        scene.signal(1, "CONT");
        scene.settles(3, 6);
        scene.write();
        scene.settles(3, 6);
    });
}

#[test]
fn a_topic_gains_partitions_while_members_come_and_go() {
    with_each_way(2, |scene| {
        scene.run(&format!("kafka-topics.sh {ALL_SERVERS} --alter --topic t --partitions 9"));
        scene.join();
        scene.join();
        scene.write();
        scene.settles(4, 9);
        scene.signal(0, "KILL");
        scene.signal(2, "INT");
        scene.write();
        scene.settles(2, 9);
    });
}
