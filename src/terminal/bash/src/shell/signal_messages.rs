//! Bash's messages for children killed by a signal. Scripts print them to stderr, except for SIGINT and SIGPIPE.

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
    /// Reports the foreground pipeline if a signal killed its last process.
    pub(super) fn report_killed_pipeline(&self, cx: &mut Context<'_>, pids: &[Pid], statuses: &[ExitStatus]) {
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
                self.print_error(cx, rows);
            }
        }
    }

    /// Reports a background job killed by a signal other than SIGINT, SIGPIPE or SIGTERM. Interactive shells report jobs at the
    /// prompt instead.
    pub(super) fn report_killed_job(&self, cx: &mut Context<'_>, pid: Pid, status: ExitStatus, text: &str) {
        let ExitStatus::Signal(signal) = status else { return };
        if !self.interactive && !matches!(signal, Signal::Interrupt | Signal::Pipe | Signal::Terminate) {
            self.print_error(cx, format!("{:>5} {:<24}{text}", pid.0, signal_text(signal)));
        }
    }
}
