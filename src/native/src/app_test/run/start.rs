//! Starts a run, and says why an application does not get ready.

use super::{MAX_CRASHES, Run};
use crate::{
    app_test::{
        Test, TestError, baseline::Baseline, cluster::Cluster, input::PARTITIONS, log::Log, output::Output,
        scenario::Scenario, supervisor::Supervisor, words,
    },
    messages::msg,
};
use ottla_lab::KafkaVersion;
use ottla_wire::api::api_name;
use std::time::{Duration, Instant};

/// An application with several consumers rebalances more than once when it starts.
const SETTLING_TIME: Duration = Duration::from_millis(200);

impl<'a> Run<'a> {
    /// Starts the cluster, and runs `--reset`.
    pub(crate) fn new(test: &'a Test, baseline: &'a Baseline, scenario: Scenario) -> Result<Run<'a>, TestError> {
        let log_path = test.options.log_path(scenario);
        let (mut cluster, log) = (Cluster::start(&test.options)?, Log::create(&log_path)?);
        if let Some(schema) = &test.input.schema {
            cluster.register_schema(test.options.input(), schema)?;
        }
        let mut run = Run {
            test,
            baseline,
            application: Supervisor::new(&test.options.command, &cluster.environment(), &log)?,
            cluster,
            seen: Default::default(),
            gate: Default::default(),
            notes: Vec::new(),
            is_stuck: false,
            retried_for: None,
            requests: Default::default(),
            target: None,
            bad_record: None,
            after_fault: 0..0,
            outputs: Vec::new(),
            earlier_results: Vec::new(),
            tally: Default::default(),
            startup: Duration::ZERO,
            log,
            log_path,
            has_internal_lag: false,
            has_expected_totals: false,
            read_at: Instant::now(),
            results: Vec::new(),
            results_at: Instant::now(),
            results_script: None,
        };
        run.seen.offsets.input = test.options.input().to_owned();
        if let Some(line) = &test.options.reset {
            run.run_script(line)?.map_err(|reason| TestError::Script("--reset", reason))?;
        }
        Ok(run)
    }

    /// Starts the application, and returns once it accepts a request, fetches every partition, or one of its requests is held.
    /// Input that is produced earlier would be skipped with `auto.offset.reset=latest`.
    pub(crate) fn launch(&mut self) -> Result<(), TestError> {
        self.application.wanted = 1;
        let is_ready = if self.test.sends() { self.wait_until_accepting()? } else { self.wait_until_consuming()? };
        self.startup = self.application.started_at.elapsed();
        self.seen.pace.longest_gap = Duration::ZERO;
        if is_ready { self.check_results_are_reset() } else { Err(TestError::Application(self.why_not_ready())) }
    }

    fn wait_until_consuming(&mut self) -> Result<bool, TestError> {
        let has_partitions = |run: &Run<'_>| {
            run.seen.offsets.fetched_partitions() == PARTITIONS as usize || run.gate.held().next().is_some()
        };
        let mut unsettled_at = Instant::now();
        self.wait_for_start(|run| {
            if !has_partitions(run) || (run.seen.is_rebalancing() && run.gate.held().next().is_none()) {
                unsettled_at = Instant::now();
            }
            unsettled_at.elapsed() >= SETTLING_TIME
                || run.application.crashes.len() >= MAX_CRASHES
                || run.seen.clients.has_tried_login
        })?;
        Ok(has_partitions(self))
    }

    /// Waits until `is_done`, for at most `--timeout`, whose default can grow with the system load in the meantime.
    pub(crate) fn wait_for_start(&mut self, mut is_done: impl FnMut(&Self) -> bool) -> Result<(), TestError> {
        let started = Instant::now();
        while !self.wait(Duration::from_secs(1), &mut is_done)? && started.elapsed() < self.test.options.timeout() {}
        Ok(())
    }

    /// The sentence about a request that the brokers no longer support, if the application has sent one.
    pub(crate) fn removed_version(&self) -> Option<String> {
        let is_current = self.test.options.kafka_version == KafkaVersion::default();
        let (api, version) = self.seen.clients.removed_version.filter(|_| is_current)?;
        Some(msg!(test_removed_version, api = api_name(api as i16), version, kafka = KafkaVersion::default()))
    }

    fn why_not_ready(&self) -> String {
        let (options, clients) = (&self.test.options, &self.seen.clients);
        let (topic, seconds, count) = (options.input(), self.startup.as_secs(), self.seen.offsets.fetched_partitions());
        let others: Vec<_> = clients.topics.iter().filter(|name| !options.outputs.contains(name)).collect();
        match self.application.crashes.last() {
            _ if clients.has_tried_login => msg!(test_start_sasl).to_owned(),
            _ if let Some(reason) = self.removed_version() => reason,
            Some(status) if self.test.sends() => msg!(test_start_exited, status),
            _ if self.test.sends() => {
                let reason = self.requests.failure.as_deref().unwrap_or_default();
                format!("{} {reason}", self.with_missing_producer(msg!(test_start_not_accepting, seconds)))
            }
            _ if clients.has_share_group => msg!(test_start_share_group).to_owned(),
            Some(status) if status.success() => msg!(test_start_finished, topic),
            Some(status) => msg!(test_start_crashed, topic, status),
            None if !clients.has_sent_request && clients.has_closed_without_request => msg!(test_start_tls).to_owned(),
            None if !clients.has_sent_request => msg!(test_start_silent, address = self.cluster.address(), seconds),
            None if count > 0 => msg!(test_start_some_partitions, topic, count, total = PARTITIONS),
            None if !others.is_empty() && !clients.topics.contains(topic) => {
                msg!(test_start_other_topics, topic, others = words::printable(words::list(others)))
            }
            None => msg!(test_start_no_fetch, topic, seconds),
        }
    }

    /// Adds to the reason for a failure that the producer may have another address, if it has written nothing to this cluster.
    pub(crate) fn with_missing_producer(&self, reason: String) -> String {
        let is_missing = self.seen.written.is_empty() && !self.test.options.outputs.is_empty();
        if is_missing { format!("{reason} {}", msg!(test_producer_elsewhere)) } else { reason }
    }

    /// Fails if `--results` still has lines from an earlier run, which would hide every loss.
    fn check_results_are_reset(&mut self) -> Result<(), TestError> {
        let Some(line) = &self.test.options.results else { return Ok(()) };
        // The command may fail until the application has created its table or file.
        self.results = self.run_script(line)?.unwrap_or_default();
        let is_old = |line: &&Output| self.baseline.matcher.sources(line).range(self.sent().end..).next().is_some();
        match self.results.iter().find(is_old) {
            Some(old) => Err(TestError::Options(msg!(test_results_not_reset, key = words::printable(&old.key)))),
            None => Ok(()),
        }
    }
}
