//! Server supervision for the program that runs the world: exit statuses, open files, output limits and alarms.
//!
//! Unlike the trace, these do not depend on [`World::watch`].

use super::{World, event::Event};
use crate::{ExitStatus, Pid, Time};

impl World {
    /// Reports the exit of this process in [`World::take_exits`].
    pub fn supervise(&mut self, pid: Pid) {
        if let Some(slot) = self.slots.get_mut(&pid) {
            slot.is_supervised = true;
        }
    }

    /// Takes the supervised processes that have ended since the last call. The status is `None` after a power cut.
    pub fn take_exits(&mut self) -> Vec<(Pid, Option<ExitStatus>)> {
        std::mem::take(&mut self.exits)
    }

    /// Makes a process that is about to start keep open the files for which `is_open` is true. If another process removes one,
    /// this process can still use it, and it takes space until this process ends.
    pub fn keep_files_open(&mut self, pid: Pid, is_open: fn(&str) -> bool) {
        if let Some(slot) = self.slots.get_mut(&pid) {
            slot.is_open = Some(is_open);
        }
    }

    /// Treats the files that a process prints to as [log files](crate::Disk::append_log) of at most this size.
    pub fn limit_output_files(&mut self, pid: Pid, max_bytes: u64) {
        if let Some(slot) = self.slots.get_mut(&pid) {
            slot.max_output_bytes = Some(max_bytes);
        }
    }

    /// Schedules an event without effect, so that [`World::step`] returns at that time.
    pub fn set_alarm(&mut self, at: Time) {
        self.schedule(at, Event::Alarm);
    }
}
