//! What bash says of children that a signal ended. Serves the interpreter; invariant: a script tells the process, the signal and the
//! command on standard error, and keeps silent about Ctrl-C and closed pipes.

use super::{jobs::signal_text, state::Shell};
use ottla_world::{Context, ExitStatus, Fd, Pid, Signal};

fn state(status: ExitStatus) -> String {
    match status {
        ExitStatus::Code(0) => "Done".to_owned(),
        ExitStatus::Code(code) => format!("Exit {code}"),
        ExitStatus::Signal(signal) => signal_text(signal).to_owned(),
    }
}

impl Shell {
    /// Tells of the pipeline in the foreground if a signal ended its last process.
    pub(super) fn tell_death(&self, cx: &mut Context<'_>, pids: &[Pid], statuses: &[ExitStatus]) {
        let Some(ExitStatus::Signal(signal)) = statuses.last() else { return };
        match (self.interactive, signal) {
            (false, Signal::Interrupt | Signal::Pipe) => {}
            (true, _) | (false, Signal::Terminate) => {
                self.print(cx, Fd::Stderr, format!("{}\n", signal_text(*signal)));
            }
            (false, _) => {
                let mut rows = String::new();
                for (at, text) in self.running_commands.texts.iter().enumerate() {
                    let (Some(pid), Some(status)) = (pids.get(at), statuses.get(at)) else { break };
                    let (start, bar) = if at == 0 { ("", "") } else { ("\n     ", "| ") };
                    rows.push_str(&format!("{start}{:>5} {:<24}{bar}{text}", pid.0, state(*status)));
                }
                self.complain(cx, rows);
            }
        }
    }

    /// Tells of a job in the background that a signal ended; at a prompt it is told with the jobs.
    pub(super) fn tell_job_death(&self, cx: &mut Context<'_>, pid: Pid, status: ExitStatus, text: &str) {
        let ExitStatus::Signal(signal) = status else { return };
        if !self.interactive && !matches!(signal, Signal::Interrupt | Signal::Pipe | Signal::Terminate) {
            self.complain(cx, format!("{:>5} {:<24}{text}", pid.0, signal_text(signal)));
        }
    }
}
