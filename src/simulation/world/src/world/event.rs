//! Scheduled events and their dispatch. An event for a process, connection or flush that no longer exists is ignored.

use super::{World, network::Segment};
use crate::{ConnectionId, FlushId, HostId, Input, Pid, link::Retransmission};

/// An entry in the event queue.
#[derive(Clone, Debug)]
pub(super) enum Event {
    /// An input for a process.
    Input { pid: Pid, input: Input },
    /// A process's timer may be due.
    Wake { pid: Pid },
    /// A segment reaches the far end of its connection.
    Arrive { connection: ConnectionId, to_server: bool, segment: Segment },
    /// A lost segment's retransmission timeout expires.
    Retransmit { connection: ConnectionId, to_server: bool, number: u64, last: Retransmission },
    /// A flush reaches the disk.
    FlushDone { flush: FlushId },
    /// The operating system flushes a host's dirty pages.
    WriteBack { host: HostId },
    /// See [`World::set_alarm`].
    Alarm,
}

impl World {
    pub(super) fn handle_event(&mut self, event: Event) {
        match event {
            Event::Input { pid, input } => self.deliver(pid, input),
            Event::Wake { pid } => self.wake(pid),
            Event::Arrive { connection, to_server, segment } => self.arrive(connection, to_server, segment),
            Event::Retransmit { connection, to_server, number, last } => {
                self.retransmit(connection, to_server, number, last)
            }
            Event::FlushDone { flush } => self.flush_done(flush),
            Event::WriteBack { host } => {
                let host = &mut self.hosts[host.0 as usize];
                host.writeback_due = false;
                host.disk.write_back();
            }
            Event::Alarm => {}
        }
    }

    /// Handles a wakeup event. Timers are often postponed, so an event that fires early is rescheduled for the new deadline.
    fn wake(&mut self, pid: Pid) {
        let now = self.now;
        let Some(slot) = self.slots.get_mut(&pid).filter(|slot| slot.queued_wake == Some(now)) else { return };
        slot.queued_wake = None;
        match slot.wake {
            Some(at) if at > now => {
                slot.queued_wake = Some(at);
                self.schedule(at, Event::Wake { pid });
            }
            Some(_) => {
                slot.wake = None;
                self.deliver(pid, Input::Wake);
            }
            None => {}
        }
    }

    fn flush_done(&mut self, flush: FlushId) {
        let Some(pending) = self.flushes.remove(&flush) else { return };
        let disk = &mut self.hosts[pending.host.0 as usize].disk;
        if pending.paths.iter().any(|path| disk.flush(path).is_err()) {
            // Drop the frames that were waiting for this flush.
            self.failed_flushes.insert(flush, pending.pid);
            return self.deliver(pending.pid, Input::FlushFailed(flush));
        }
        for (connection, frame) in pending.sends {
            self.send(pending.pid, connection, Segment::Frame(frame));
        }
        self.deliver(pending.pid, Input::Flushed(flush));
    }
}
