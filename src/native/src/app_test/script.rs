//! Runs the shell command of `--results`, `--reset` or `--send` while the cluster keeps serving.

use super::{
    TestError,
    output::Output,
    process::{ProcessGroup, Signal, Watchdog},
    words::printable,
};
use crate::{messages::msg, passwords::mask_secrets};
use std::{
    io::{self, PipeReader, Read as _},
    process::{Command, Stdio},
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

const MAX_OUTPUT_MIB: usize = 16;

pub(super) struct Script {
    processes: ProcessGroup,
    _watchdog: Watchdog,
    /// The threads that read standard output and standard error.
    pipes: [JoinHandle<Vec<u8>>; 2],
    deadline: Instant,
}

fn collect(pipe: PipeReader) -> JoinHandle<Vec<u8>> {
    thread::spawn(move || {
        let mut bytes = Vec::new();
        pipe.take((MAX_OUTPUT_MIB as u64) << 20).read_to_end(&mut bytes).ok();
        bytes
    })
}

impl Script {
    pub(super) fn start(line: &str, environment: &[(String, String)], limit: Duration) -> Result<Script, TestError> {
        let (stdout, stderr) = (io::pipe()?, io::pipe()?);
        let mut command = Command::new("sh");
        command.args(["-c", line]).envs(environment.iter().cloned()).stdout(stdout.1).stderr(stderr.1);
        let (processes, _watchdog) = ProcessGroup::spawn_watched(command.stdin(Stdio::null()))?;
        Ok(Script { processes, _watchdog, pipes: [stdout.0, stderr.0].map(collect), deadline: Instant::now() + limit })
    }

    /// Whether the command has exited or timed out.
    pub(super) fn is_over(&mut self) -> bool {
        let has_exited = self.processes.status().is_some();
        if has_exited {
            // A background job would keep the pipes open.
            self.processes.signal(Signal::Kill);
        }
        has_exited && self.pipes.iter().all(JoinHandle::is_finished) || Instant::now() >= self.deadline
    }

    /// Returns the command's non-empty output lines, or the reason why it failed.
    pub(super) fn finish(mut self) -> Result<Vec<Output>, String> {
        let status = self.processes.status().filter(|_| self.pipes.iter().all(JoinHandle::is_finished));
        let status = status.ok_or(msg!(test_script_timed_out))?;
        let [stdout, stderr] = self.pipes.map(|pipe| pipe.join().unwrap_or_default());
        if stdout.len() >= MAX_OUTPUT_MIB << 20 {
            return Err(msg!(test_script_too_much, most = MAX_OUTPUT_MIB));
        }
        if !status.success() {
            let error =
                printable(mask_secrets(String::from_utf8_lossy(&stderr).trim().lines().last().unwrap_or_default()));
            return Err(msg!(test_script_status, status, error));
        }
        let text = ottla_text::decode_lossy(&stdout);
        Ok(text.lines().map(str::trim).filter(|line| !line.is_empty()).map(Output::result).collect())
    }
}
