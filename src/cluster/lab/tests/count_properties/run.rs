//! Runs a drawn system, restarts its consumers, and collects what its programs print.

use super::{
    common::{Shell, Wait, ready_lab, spawn},
    draw::{OUTPUT, System},
};
use ottla_lab::{Lab, Spawned};
use ottla_view::{CountKind, CountRow, Diagnosis, Symptom};
use ottla_world::Rng;

const SHELL: Shell = Shell::new(Wait::PollMs(100), 200_000);
/// Long enough for the slowest consumer to process every order.
const MAX_DRAIN_S: u64 = 240;
/// Long enough for a new consumer to replace a dead one, and to find its position.
const JOIN_MS: u64 = 15_000;
const ZOOKEEPER_SESSION_MS: u64 = 20_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Producer,
    /// Books the orders in the ledger, in the group `billing`.
    Processor,
    /// Prints the orders, in the group `plain`.
    Printer,
    /// Copies the orders to the second topic.
    Pipe,
    /// Prints the second topic, in the group `audit`.
    Audit,
}

pub(super) struct Program {
    pub(super) role: Role,
    pub(super) pid: u32,
    pub(super) stdout: String,
    pub(super) stderr: String,
    script: Spawned,
}

pub(super) struct Run {
    pub(super) lab: Lab,
    pub(super) system: System,
    pub(super) programs: Vec<Program>,
    /// What was typed, and when.
    pub(super) lines: Vec<String>,
    rng: Rng,
}

impl Run {
    pub(super) fn start(seed: u64) -> Run {
        let mut rng = Rng::new(seed);
        let system = System::draw(seed, &mut rng);
        let (lab, create) = (ready_lab(system.config.clone()), system.create_topic(&mut rng));
        let lines = vec![format!("# {:?}", system.config.settings)];
        let mut run = Run { lab, system, programs: Vec::new(), lines, rng };
        let output = format!("--create --topic {OUTPUT} --replication-factor 3 --partitions 1");
        run.type_line(&format!("{create} & kafka-topics.sh {} {output}; wait", super::common::SERVER));
        spawn(&mut run.lab, "ledger serve");
        for line in run.system.producers.clone() {
            run.start_program(Role::Producer, &line);
        }
        run
    }

    pub(super) fn with(&self, role: Role) -> impl Iterator<Item = &Program> {
        self.programs.iter().filter(move |program| program.role == role)
    }

    fn running(&self) -> impl Iterator<Item = &Program> {
        self.programs.iter().filter(|program| self.lab.exit_code(&program.script).is_none())
    }

    fn consumer_pids(&self) -> Vec<u32> {
        self.running().filter(|program| program.role != Role::Producer).map(|program| program.pid).collect()
    }

    fn log(&mut self, line: &str) {
        self.lines.push(format!("{:>7} ms  {line}", self.lab.now().as_millis()));
    }

    fn type_line(&mut self, line: &str) {
        self.log(line);
        SHELL.run(&mut self.lab, line);
        self.wait(0);
    }

    fn wait(&mut self, ms: u64) {
        self.lab.run_for_ms(ms);
        for program in &mut self.programs {
            let (stdout, stderr) = self.lab.take_output(&program.script);
            program.stdout += &stdout;
            program.stderr += &stderr;
        }
    }

    fn start_program(&mut self, role: Role, line: &str) {
        let script = spawn(&mut self.lab, line);
        self.wait(50);
        let pid = self.lab.activity().commands().last().unwrap().pid.0;
        self.log(&format!("{line} & # {pid}"));
        self.programs.push(Program { role, pid, stdout: String::new(), stderr: String::new(), script });
    }

    /// Starts the consumers that are not running.
    pub(super) fn start_consumers(&mut self) {
        for (role, line) in self.system.consumers.clone() {
            if self.running().all(|program| program.role != role) {
                self.start_program(role, &line);
            }
        }
    }

    pub(super) fn pass_some_time(&mut self) {
        let ms = 3_000 + self.rng.below(4_000);
        self.wait(ms);
    }

    pub(super) fn inject_fault(&mut self) {
        let consumers = self.consumer_pids();
        let line = self.system.fault(&mut self.rng, &consumers, self.programs[0].pid);
        self.type_line(&line);
    }

    pub(super) fn heal(&mut self) {
        self.type_line("fault heal");
    }

    fn wait_until(&mut self, is_done: impl Fn(&Run) -> bool) {
        for _ in 0..MAX_DRAIN_S {
            if is_done(self) {
                return;
            }
            self.wait(1_000);
        }
    }

    /// The number of waiting records that a consumer will not fetch, because it has a deleted topic's leader epoch.
    pub(super) fn stuck(&self, row: &CountRow) -> u64 {
        let why = self.lab.why(&Symptom::Count(row.topic.clone(), row.reader.clone(), CountKind::Waiting));
        let findings = why.into_iter().flat_map(|why| why.findings);
        findings.filter(|it| it.diagnosis == Diagnosis::EpochOfDeletedTopic).map(|it| it.records).sum()
    }

    /// Lets the producers end, and new consumers get to the end of the logs. The old ones may not know of a new partition.
    pub(super) fn finish(&mut self) {
        self.wait_until(|run| run.running().all(|program| program.role != Role::Producer));
        // With ZooKeeper, a broker does not start until its previous session has expired.
        self.wait(ZOOKEEPER_SESSION_MS);
        self.heal();
        let pids = Vec::from_iter(self.consumer_pids().iter().map(u32::to_string));
        self.type_line(&format!("kill {}", pids.join(" ")));
        self.wait_until(|run| run.running().next().is_none());
        self.start_consumers();
        self.wait(JOIN_MS);
        self.wait_until(|run| run.lab.counts().iter().all(|row| row.counts[CountKind::Waiting] == run.stuck(row)));
        // The last booking is on its way to the ledger.
        self.wait(500);
    }
}
