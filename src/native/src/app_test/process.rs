//! Child processes. Each has a process group, so that a signal also reaches what a wrapper such as `npm start` has started.

use super::TestError;
use std::{
    io,
    process::{Child, Command, ExitStatus, Stdio},
    sync::atomic::{AtomicBool, Ordering},
    thread,
};

static IS_INTERRUPTED: AtomicBool = AtomicBool::new(false);

/// While this exists, Ctrl-C becomes an error, so that every [`ProcessGroup`] is dropped.
pub struct Cleanup(());

impl Cleanup {
    pub fn install() -> Result<Cleanup, TestError> {
        system::adopt_orphans()?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(async { crate::serve::watch_signals(|| IS_INTERRUPTED.store(true, Ordering::Relaxed)) })?;
        thread::spawn(move || runtime.block_on(std::future::pending::<()>()));
        Ok(Cleanup(()))
    }
}

impl Drop for Cleanup {
    fn drop(&mut self) {
        system::kill_orphans();
    }
}

pub fn check_interrupt() -> Result<(), TestError> {
    if IS_INTERRUPTED.load(Ordering::Relaxed) { Err(TestError::Interrupted) } else { Ok(()) }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    Kill,
    Terminate,
    Stop,
    Continue,
}

/// A command and its descendants. Dropping it kills them.
pub struct ProcessGroup(Child);

impl ProcessGroup {
    pub fn spawn(command: &mut Command) -> io::Result<ProcessGroup> {
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(command, 0);
        command.stdin(Stdio::null()).spawn().map(ProcessGroup)
    }

    pub fn signal(&self, signal: Signal) {
        system::signal_group(&self.0, signal);
    }

    /// The status of the command itself, once it has exited.
    pub fn status(&mut self) -> Option<ExitStatus> {
        self.0.try_wait().ok().flatten()
    }

    /// Whether its descendants have exited too.
    pub fn has_ended(&mut self) -> bool {
        self.status().is_some() && !system::group_exists(&self.0)
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        if !self.has_ended() {
            self.signal(Signal::Kill);
            if self.0.kill().is_ok() {
                self.0.wait().ok();
            }
        }
    }
}

#[cfg(unix)]
mod system {
    use super::{Child, Signal, TestError};
    use rustix::process::{self, Pid, WaitOptions};

    /// In a container, nothing else may reap an orphan, and its process group would then never end.
    pub fn adopt_orphans() -> Result<(), TestError> {
        #[cfg(target_os = "linux")]
        process::set_child_subreaper(Some(process::getpid())).ok();
        Ok(())
    }

    /// Kills the descendants that have left their process group. Only Linux lists them.
    pub fn kill_orphans() {
        let kill = |pid: &Pid| {
            process::kill_process(*pid, process::Signal::KILL).is_ok()
                && process::waitpid(Some(*pid), WaitOptions::empty()).is_ok()
        };
        // The children of a killed orphan are the next orphans.
        while children().filter(kill).count() > 0 {}
    }

    fn children() -> impl Iterator<Item = Pid> {
        let parent = format!("\nPPid:\t{}\n", std::process::id());
        std::fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(move |entry| {
            let pid = Pid::from_raw(entry.file_name().to_str()?.parse().ok()?)?;
            std::fs::read_to_string(entry.path().join("status")).ok()?.contains(&parent).then_some(pid)
        })
    }

    pub fn signal_group(leader: &Child, signal: Signal) {
        let signal = match signal {
            Signal::Kill => process::Signal::KILL,
            Signal::Terminate => process::Signal::TERM,
            Signal::Stop => process::Signal::STOP,
            Signal::Continue => process::Signal::CONT,
        };
        // The group may have ended already.
        process::kill_process_group(Pid::from_child(leader), signal).ok();
    }

    pub fn group_exists(leader: &Child) -> bool {
        let group = Pid::from_child(leader);
        while let Ok(Some(_)) = process::waitpgid(group, WaitOptions::NOHANG) {}
        process::test_kill_process_group(group).is_ok()
    }
}

/// Windows has neither process groups nor these signals, so the test ends before it starts a command.
#[cfg(not(unix))]
mod system {
    use super::{Child, Signal, TestError};

    pub fn adopt_orphans() -> Result<(), TestError> {
        Err(TestError::Options(crate::messages::msg!(test_needs_unix).to_owned()))
    }

    pub fn kill_orphans() {}

    pub fn signal_group(_: &Child, _: Signal) {}

    pub fn group_exists(_: &Child) -> bool {
        false
    }
}
