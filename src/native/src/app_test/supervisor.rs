//! Keeps the application's instances running, as Kubernetes or systemd would.

use super::{
    TestError,
    log::Log,
    process::{MARKER, ProcessGroup, Signal, Watchdog},
};
use crate::messages::msg;
use std::{
    process::{Command, ExitStatus, Stdio},
    time::Instant,
};

struct Instance {
    /// The value of `OTTLA_INSTANCE`.
    number: usize,
    processes: ProcessGroup,
    _watchdog: Watchdog,
    last_signal: Option<Signal>,
}

pub(super) struct Supervisor {
    command: Command,
    /// Oldest first.
    instances: Vec<Instance>,
    /// An instance is started while there are fewer than this.
    pub wanted: usize,
    pub starts: usize,
    pub started_at: Instant,
    /// The statuses of the instances that have exited without being asked to.
    pub crashes: Vec<ExitStatus>,
    /// When an instance last ended. Reset to `None` once its group members and transactions are cleaned up.
    pub ended_at: Option<Instant>,
}

impl Supervisor {
    pub(super) fn new(words: &[String], environment: &[(String, String)], log: &Log) -> Result<Supervisor, TestError> {
        let mut command = Command::new(&words[0]);
        command.args(&words[1..]).envs(environment.iter().cloned()).stdout(log.handle()?).stderr(log.handle()?);
        // Some applications stop when their standard input ends. Python would lose its buffered log lines in a crash.
        command.env(MARKER, std::process::id().to_string()).env("PYTHONUNBUFFERED", "1").stdin(Stdio::piped());
        let (instances, crashes, started_at) = (Vec::new(), Vec::new(), Instant::now());
        Ok(Supervisor { command, instances, wanted: 0, starts: 0, started_at, crashes, ended_at: None })
    }

    pub(super) fn running(&self) -> usize {
        self.instances.len()
    }

    /// The number of instances that have not been killed.
    pub(super) fn serving(&self) -> usize {
        self.instances.iter().filter(|instance| instance.last_signal != Some(Signal::Kill)).count()
    }

    /// Whether no instance is left, and the last one's group members and transactions have been cleaned up.
    pub(super) fn is_down(&self) -> bool {
        self.instances.is_empty() && self.ended_at.is_none()
    }

    pub(super) fn is_paused(&self) -> bool {
        self.instances.iter().any(|instance| instance.last_signal == Some(Signal::Stop))
    }

    pub(super) fn start(&mut self) -> Result<(), TestError> {
        // A restarted instance gets its number back, and with it the port or the state that depends on it.
        let is_free = |number: &usize| self.instances.iter().all(|instance| instance.number != *number);
        let number = (1..=self.instances.len()).find(is_free).unwrap_or(self.instances.len() + 1);
        self.command.env("OTTLA_INSTANCE", number.to_string());
        let (processes, _watchdog) = ProcessGroup::spawn_watched(&mut self.command).map_err(|error| {
            TestError::Options(msg!(test_cannot_start, program = self.command.get_program().display(), error))
        })?;
        self.instances.push(Instance { number, processes, _watchdog, last_signal: None });
        (self.starts, self.started_at) = (self.starts + 1, Instant::now());
        Ok(())
    }

    pub(super) fn signal_oldest(&mut self, signal: Signal) {
        self.signal(1, signal);
    }

    pub(super) fn signal_all(&mut self, signal: Signal) {
        self.signal(self.instances.len(), signal);
    }

    fn signal(&mut self, count: usize, signal: Signal) {
        for instance in self.instances.iter_mut().take(count) {
            instance.processes.signal(signal);
            instance.last_signal = Some(signal);
        }
    }

    /// Removes the instances that have ended, and returns the status of one that has crashed since the last call.
    pub(super) fn reap(&mut self) -> Option<ExitStatus> {
        let mut crash = None;
        self.instances.retain_mut(|instance| {
            // After SIGTERM, a wrapper may exit while its child is still shutting down.
            if !matches!(instance.last_signal, Some(Signal::Kill | Signal::Terminate)) {
                let Some(status) = instance.processes.status() else { return true };
                instance.processes.signal(Signal::Kill);
                (instance.last_signal, crash) = (Some(Signal::Kill), Some(status));
            }
            let has_ended = instance.processes.has_ended();
            if has_ended {
                self.ended_at = Some(Instant::now());
            }
            !has_ended
        });
        self.crashes.extend(crash);
        crash
    }
}
