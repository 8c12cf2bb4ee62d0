//! One run of WordCount. It starts and signals the instances, and produces and reads the records, with shell commands.

use super::Guarantee;
use super::counts::Counts;
use super::plan::{Plan, WORDS};
use crate::simulate::deployment::{BROKERS, Deployment, LINE_INTERVAL_MS, SESSION_TIMEOUT_MS, TIMEOUT_MS};
use crate::simulate::{actions::bootstrap, run::RunStats, violation::Violation};

/// Whether an instance failed because it committed a transaction that had timed out. With transaction version 2, Kafka's
/// coordinator answers `INVALID_TXN_STATE`, and Kafka Streams shuts down.
fn committed_too_late(output: &str) -> bool {
    let last_error = output.rsplit_once("Error encountered trying to commit a transaction");
    last_error.is_some_and(|(_, cause)| cause.contains("InvalidTxnStateException"))
}

struct Run<'a> {
    deployment: Deployment,
    plan: &'a Plan,
}

/// Runs one seed. With `verbose`, prints the faults, the event log and the instances' output to standard error.
pub(in crate::simulate) fn execute(seed: u64, guarantee: Guarantee, verbose: bool) -> Result<RunStats, Violation> {
    let plan = Plan::draw(seed, guarantee);
    let mut run = Run { deployment: Deployment::new(plan.cluster.clone(), committed_too_late, verbose)?, plan: &plan };
    run.deployment.trace(&format!("{} partitions, {}", plan.partitions, plan.properties));
    run.start()?;
    run.inject_faults()?;
    let counts = run.final_counts()?;
    if guarantee == Guarantee::ExactlyOnceV2 {
        counts.check_exact(plan.has_cache)?;
    }
    counts.check_complete()?;
    Ok(RunStats { sent: counts.words(), has_duplicates: counts.has_duplicates(), ..run.deployment.stats() })
}

impl Run<'_> {
    /// Creates the topics, and waits until the application has emitted a count.
    fn start(&mut self) -> Result<(), Violation> {
        self.deployment.create_topics(&[("lines", self.plan.partitions), ("word-counts", 1)])?;
        let (servers, properties) = (bootstrap(BROKERS), &self.plan.properties);
        for index in 0..self.plan.instances {
            self.deployment.add_instance(format!(
                "kafka-run-class.sh samples.WordCount bootstrap.servers={servers} client.id=i{index} state.dir=state-{index} \
                 {properties}"
            ))?;
        }
        self.produce_every_word()?;
        self.deployment.command(&format!("kcat -b {servers} -C -t word-counts -c 1")).map(drop)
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
        self.deployment.inject_faults(&self.plan.actions, &[script])
    }

    /// Makes every task process one more record for each word, and reads the output once it is complete and has stopped growing,
    /// or after the timeout. The last counts therefore show the state of the stores after all faults.
    fn final_counts(&mut self) -> Result<Counts, Violation> {
        self.produce_every_word()?;
        let read = format!("kcat -b {} -C -e -q -X isolation.level=read_committed", bootstrap(BROKERS));
        let input = self.deployment.command(&format!("{read} -t lines"))?;
        if input.lines().count() < self.plan.lines.len() + 2 * self.plan.partitions as usize {
            return Err(Violation::Lost(format!("the input has only {} lines", input.lines().count())));
        }
        let (deadline, mut previous) = (self.deployment.lab.now().plus_millis(TIMEOUT_MS), String::new());
        loop {
            self.deployment.sleep(SESSION_TIMEOUT_MS)?;
            let output = self.deployment.command(&format!("{read} -t word-counts -f '%k %s\\n'"))?;
            let counts = Counts::parse(&input, &output)?;
            if (output == previous && counts.check_complete().is_ok()) || self.deployment.lab.now() >= deadline {
                return Ok(counts);
            }
            previous = output;
        }
    }

    fn produce_every_word(&mut self) -> Result<(), Violation> {
        for partition in 0..self.plan.partitions {
            self.deployment.command(&format!(
                "echo {} | kcat -b {} -P -t lines -p {partition}",
                WORDS.join(" "),
                bootstrap(BROKERS)
            ))?;
        }
        Ok(())
    }
}
