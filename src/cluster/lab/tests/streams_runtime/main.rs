//! Tests of the Kafka Streams runtime on a full cluster, with commands that a user could type.

#[path = "../common/mod.rs"]
mod common;
mod failover;
mod launcher;
mod processing;
mod recovery;
mod windows;

use common::{Shell, Wait, single_broker_lab};
use ottla_lab::Lab;
use ottla_view::streams::{InstanceState, StreamsInstance, TaskRow};
use ottla_world::Pid;

const SHELL: Shell = Shell::new(Wait::UntilExit, 120_000);
const EXACTLY_ONCE: &str = "processing.guarantee=exactly_once_v2";

#[derive(Clone)]
struct Fixture(Lab);

impl Fixture {
    /// Starts one broker and creates `topics`.
    fn new(topics: &str, partitions: u32) -> Fixture {
        let mut lab = Fixture(single_broker_lab());
        let create = format!("kafka-topics.sh --bootstrap-server localhost:9092 --create --partitions {partitions}");
        lab.run(&format!("for topic in {topics}; do {create} --topic $topic; done"));
        lab
    }

    /// Runs a script to completion and returns its output.
    fn run(&mut self, script: &str) -> String {
        SHELL.run(&mut self.0, script)
    }

    #[track_caller]
    fn until(&mut self, mut condition: impl FnMut(&Fixture) -> bool) {
        let limit = self.0.now().plus_millis(120_000);
        while !condition(self) {
            assert!(self.0.step(limit), "timed out: {}", self.run("cat *.log"));
        }
    }

    /// Starts a sample with the state directory `name`, and sends its output to `name.log`.
    fn spawn(&mut self, name: &str, arguments: &str) -> Pid {
        let output =
            self.run(&format!("kafka-run-class.sh samples.{arguments} state.dir={name} &> {name}.log & echo $!"));
        Pid(output.trim().parse().unwrap())
    }

    /// Like `spawn`, but waits until the instance is running.
    fn start(&mut self, name: &str, arguments: &str) -> Pid {
        let pid = self.spawn(name, arguments);
        self.until(|lab| lab.instance(pid).state == InstanceState::Running);
        pid
    }

    fn stop(&mut self, signal: &str, pid: Pid) {
        self.run(&format!("kill -{signal} {}", pid.0));
        self.until(|lab| !ottla_shell::streams::is_instance(lab.0.world(), pid));
    }

    fn instance(&self, pid: Pid) -> StreamsInstance {
        ottla_shell::streams::instance_of(self.0.world(), pid).unwrap_or_default()
    }

    /// An instance's first task, or a default row if it has none.
    fn task(&self, pid: Pid) -> TaskRow {
        self.instance(pid).tasks.into_iter().next().unwrap_or_default()
    }

    /// Produces each `key:value` word of `records`.
    fn produce(&mut self, topic: &str, records: &str) {
        assert_eq!(self.run(&format!("printf '%s\\n' {records} | kcat -b localhost:9092 -P -Z -K: -t {topic}")), "");
    }

    /// Waits for two seconds, and returns a topic's committed records.
    fn consume(&mut self, topic: &str) -> String {
        self.run(&format!("sleep 2; kcat -b localhost:9092 -C -e -q -f '%k:%s ' -t {topic}")).trim().to_owned()
    }
}
