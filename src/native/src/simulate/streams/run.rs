//! One run of WordCount. It starts and signals the instances, and produces and reads the records, with shell commands.

use super::Guarantee;
use super::counts::Counts;
use super::plan::{Action, BROKERS, LINE_INTERVAL_MS, Plan, SESSION_TIMEOUT_MS, WORDS};
use crate::simulate::{actions::bootstrap, inspect, run::RunStats, violation::Violation};
use ottla_lab::{Lab, Spawned, protocol::LabInput};
use ottla_world::{Pid, Time};

/// The timeout for a command, for the cluster to heal, and for the counts to be complete. It exceeds the 305 seconds for
/// which a consumer awaits a JoinGroup response from a coordinator that has lost power.
const TIMEOUT_MS: u64 = 400_000;
const POLL_INTERVAL_MS: u64 = 50;

/// Whether an instance failed because it committed a transaction that had timed out. With transaction version 2, Kafka's
/// coordinator answers `INVALID_TXN_STATE`, and Kafka Streams shuts down.
fn committed_too_late(output: &str) -> bool {
    let last_error = output.rsplit_once("Error encountered trying to commit a transaction");
    last_error.is_some_and(|(_, cause)| cause.contains("InvalidTxnStateException"))
}

/// A started instance.
struct Instance {
    pid: Pid,
    /// The shell that started it, whose standard error receives its output.
    shell: Spawned,
    /// Whether its exit is expected.
    is_stopped: bool,
    output: String,
}

struct Run<'a> {
    lab: Lab,
    plan: &'a Plan,
    instances: Vec<Instance>,
    events: u64,
    verbose: bool,
}

/// Runs one seed. With `verbose`, prints the faults, the event log and the instances' output to standard error.
pub(in crate::simulate) fn execute(seed: u64, guarantee: Guarantee, verbose: bool) -> Result<RunStats, Violation> {
    let plan = Plan::draw(seed, guarantee);
    let lab = Lab::new(plan.cluster.clone()).map_err(|error| Violation::Liveness(error.to_string()))?;
    let mut run = Run { lab, plan: &plan, instances: Vec::new(), events: 0, verbose };
    run.trace(&format!("{} partitions, {}", plan.partitions, plan.properties));
    run.start()?;
    run.inject_faults()?;
    let counts = run.final_counts()?;
    if guarantee == Guarantee::ExactlyOnceV2 {
        counts.check_exact(plan.has_cache)?;
    }
    counts.check_complete()?;
    Ok(RunStats {
        virtual_ms: run.lab.now().as_millis(),
        events: run.events,
        faults: plan.actions.len() as u64 / 2,
        sent: counts.words(),
        has_duplicates: counts.has_duplicates(),
        hash: run.lab.state_hash(),
        ..RunStats::default()
    })
}

impl Run<'_> {
    /// Creates the topics, and waits until the application has emitted a count.
    fn start(&mut self) -> Result<(), Violation> {
        self.wait(inspect::why_not_in_sync)?;
        let servers = bootstrap(BROKERS);
        for (topic, partitions) in [("lines", self.plan.partitions), ("word-counts", 1)] {
            self.command(&format!(
                "kafka-topics.sh --bootstrap-server {servers} --create --topic {topic} --partitions {partitions} \
                 --replication-factor {BROKERS}"
            ))?;
        }
        self.instances =
            (0..self.plan.instances).map(|index| self.start_instance(index, "")).collect::<Result<_, _>>()?;
        self.produce_every_word()?;
        self.command(&format!("kcat -b {servers} -C -t word-counts -c 1")).map(drop)
    }

    fn start_instance(&mut self, index: usize, preparation: &str) -> Result<Instance, Violation> {
        let script = format!(
            "{preparation} kafka-run-class.sh samples.WordCount bootstrap.servers={} client.id=i{index} state.dir=state-{index} \
             {} >&2 & echo $!",
            bootstrap(BROKERS),
            self.plan.properties
        );
        let shell = self.lab.spawn_script(&script, None);
        let pid = Pid(self.finish(&shell, &script)?.trim().parse().map_err(|_| Violation::Client(script))?);
        Ok(Instance { pid, shell, is_stopped: false, output: String::new() })
    }

    /// Produces the lines while the faults happen, and waits for the cluster to heal.
    fn inject_faults(&mut self) -> Result<(), Violation> {
        let lines = self.plan.lines.iter().enumerate();
        let echoes: String =
            lines.map(|(key, line)| format!("echo {key}:{line}; sleep 0.{LINE_INTERVAL_MS:03}; ")).collect();
        // kcat would buffer its input until the pipe closes.
        let script = format!(
            "{{ {echoes} }} | kafka-console-producer.sh --bootstrap-server {} --topic lines --reader-property parse.key=true \
             --reader-property key.separator=: --timeout 0 --message-send-max-retries 1000",
            bootstrap(BROKERS)
        );
        let producer = self.lab.spawn_script(&script, None);
        let start = self.lab.now();
        for (at_ms, action) in &self.plan.actions {
            self.advance(start.plus_millis(*at_ms))?;
            self.apply(*action)?;
        }
        self.finish(&producer, "the producer")?;
        self.wait(inspect::why_not_in_sync)
    }

    fn apply(&mut self, action: Action) -> Result<(), Violation> {
        self.trace(&format!("{action:?}"));
        let (index, signal) = match action {
            Action::Pause(index) => (index, "STOP"),
            Action::Resume(index) => (index, "CONT"),
            Action::Stop(index, signal) => {
                self.instances[index].is_stopped = true;
                (index, signal)
            }
            Action::Restart { instance, loses_state } => {
                let removal = if loses_state { format!("rm -r state-{instance};") } else { String::new() };
                let preparation = format!("kill -KILL {} 2> /dev/null; {removal}", self.instances[instance].pid.0);
                self.instances[instance] = self.start_instance(instance, &preparation)?;
                return Ok(());
            }
            Action::Broker(node, action) => {
                self.lab.apply(&LabInput::Node { node, action });
                return Ok(());
            }
        };
        self.command(&format!("kill -{signal} {}", self.instances[index].pid.0)).map(drop)
    }

    /// Makes every task process one more record for each word, and reads the output once it is complete and has stopped growing,
    /// or after the timeout. The last counts therefore show the state of the stores after all faults.
    fn final_counts(&mut self) -> Result<Counts, Violation> {
        self.produce_every_word()?;
        let read = format!("kcat -b {} -C -e -q -X isolation.level=read_committed", bootstrap(BROKERS));
        let input = self.command(&format!("{read} -t lines"))?;
        if input.lines().count() < self.plan.lines.len() + 2 * self.plan.partitions as usize {
            return Err(Violation::Lost(format!("the input has only {} lines", input.lines().count())));
        }
        let (deadline, mut previous) = (self.lab.now().plus_millis(TIMEOUT_MS), String::new());
        loop {
            self.advance(self.lab.now().plus_millis(SESSION_TIMEOUT_MS))?;
            let output = self.command(&format!("{read} -t word-counts -f '%k %s\\n'"))?;
            let counts = Counts::parse(&input, &output)?;
            if (output == previous && counts.check_complete().is_ok()) || self.lab.now() >= deadline {
                return Ok(counts);
            }
            previous = output;
        }
    }

    fn produce_every_word(&mut self) -> Result<(), Violation> {
        for partition in 0..self.plan.partitions {
            self.command(&format!(
                "echo {} | kcat -b {} -P -t lines -p {partition}",
                WORDS.join(" "),
                bootstrap(BROKERS)
            ))?;
        }
        Ok(())
    }

    /// Runs a command that must succeed, and returns its standard output.
    fn command(&mut self, script: &str) -> Result<String, Violation> {
        let shell = self.lab.spawn_script(script, None);
        self.finish(&shell, script)
    }

    fn finish(&mut self, shell: &Spawned, name: &str) -> Result<String, Violation> {
        self.wait(|lab| lab.exit_code(shell).is_none().then(|| format!("{name} is still running")))?;
        let (output, errors) = self.lab.take_output(shell);
        if self.lab.exit_code(shell) == Some(0) {
            Ok(output)
        } else {
            Err(Violation::Client(format!("{name}: {errors}")))
        }
    }

    fn wait(&mut self, why_not: impl Fn(&Lab) -> Option<String>) -> Result<(), Violation> {
        let deadline = self.lab.now().plus_millis(TIMEOUT_MS);
        while let Some(reason) = why_not(&self.lab) {
            if self.lab.now() >= deadline {
                return Err(Violation::Liveness(reason));
            }
            self.advance(self.lab.now().plus_millis(POLL_INTERVAL_MS))?;
        }
        Ok(())
    }

    /// Runs the lab up to `until`. Restarts an instance that committed too late, and fails on any other unexpected exit.
    fn advance(&mut self, until: Time) -> Result<(), Violation> {
        while self.lab.now() < until {
            let next = until.min(self.lab.now().plus_millis(POLL_INTERVAL_MS));
            while self.lab.step(next) {
                self.events += 1;
            }
            self.lab.run_until(next);
            self.lab.take_events().iter().for_each(|event| self.trace(&event.text));
            for index in 0..self.instances.len() {
                let (_, output) = self.lab.take_output(&self.instances[index].shell);
                output.lines().for_each(|line| self.trace(&format!("[{index}] {line}")));
                let instance = &mut self.instances[index];
                instance.output += &output;
                if !instance.is_stopped && !self.lab.world().is_alive(instance.pid) {
                    if !committed_too_late(&instance.output) {
                        return Err(Violation::Client(format!("instance {index} exited:\n{}", instance.output)));
                    }
                    instance.is_stopped = true;
                    self.instances[index] = self.start_instance(index, "")?;
                }
            }
        }
        Ok(())
    }

    fn trace(&self, text: &str) {
        if self.verbose {
            eprintln!("{:>7} ms {text}", self.lab.now().as_millis());
        }
    }
}
