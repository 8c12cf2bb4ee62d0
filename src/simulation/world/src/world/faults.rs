//! Fault injection. A fault has only the direct effects of its real counterpart.

use super::{World, event::Event};
use crate::{Fault, HostId, Input, Pid, Rng, TraceEvent};
use std::any::Any;

impl World {
    /// Injects or heals a fault.
    pub fn cause(&mut self, fault: &Fault) {
        let at = self.now;
        self.record(|| TraceEvent::Fault { at, fault: fault.clone() });
        self.digest.fault(fault);
        match *fault {
            Fault::Signal { pid, signal } => self.deliver_signal(pid, signal),
            Fault::PowerCut { host } => self.power_cut(host),
            Fault::PowerOn { host } => self.hosts[host.0 as usize].up = true,
            Fault::CutLink { from, to } => self.link(from, to).cut = true,
            Fault::HealLink { from, to } => self.heal(from, to),
            Fault::SlowLink { from, to, extra_us } => self.link(from, to).extra_us = extra_us,
            Fault::LossyLink { from, to, percent } => self.link(from, to).loss_percent = percent.min(100),
            Fault::LoseNext { from, to, segments } => self.link(from, to).lose_next = segments,
            Fault::FullDisk { host } => {
                let disk = self.disk_mut(host);
                disk.set_capacity(Some(disk.used_bytes()));
            }
            Fault::FailDisk { host } => self.disk_mut(host).set_failing(true),
            Fault::HealDisk { host } => self.heal_disk(host),
            Fault::SlowDisk { host, extra_us } => self.hosts[host.0 as usize].flush_extra_us = extra_us,
            Fault::SkewClock { host, skew_ms } => self.hosts[host.0 as usize].skew_ms = skew_ms,
        }
    }

    /// The faults that processes have to carry out themselves, if any were set.
    pub fn process_faults<T: Any>(&self) -> Option<&T> {
        self.injector.get()
    }

    /// Mutable access to the faults that processes carry out themselves. They start as `T::default()`. Processes read them with
    /// [`crate::Context::process_faults`].
    ///
    /// # Panics
    /// Panics if an earlier call used another type.
    pub fn process_faults_mut<T: Any + Clone + Default>(&mut self) -> &mut T {
        self.injector.get_or_default()
    }

    /// Wakes a process, so that it notices a new fault.
    pub fn wake_for_fault(&mut self, pid: Pid) {
        self.schedule(self.now, Event::Input { pid, input: Input::Wake });
    }

    /// Shifts every wall clock without advancing virtual time, as when a machine resumes from sleep or its clock is set.
    pub fn shift_clocks(&mut self, ms: i64) {
        self.config.start_ms = self.config.start_ms.saturating_add(ms);
    }

    fn heal_disk(&mut self, host: HostId) {
        let entry = &mut self.hosts[host.0 as usize];
        entry.flush_extra_us = 0;
        entry.disk.set_capacity(None);
        entry.disk.set_failing(false);
    }

    /// The flush latency that a fault adds to a host's disk, in microseconds.
    pub fn disk_extra_us(&self, host: HostId) -> u64 {
        self.hosts[host.0 as usize].flush_extra_us
    }

    /// A host's clock skew in milliseconds.
    pub fn clock_skew_ms(&self, host: HostId) -> i64 {
        self.hosts[host.0 as usize].skew_ms
    }

    fn power_cut(&mut self, host: HostId) {
        let pids: Vec<Pid> = self.infos.values().filter(|i| i.host == host).map(|i| i.pid).collect();
        let at = self.now;
        for pid in pids {
            self.remove(pid, None);
            self.record(|| TraceEvent::Exited { at, pid, status: None });
        }
        self.drop_endpoints(host);
        let entry = &mut self.hosts[host.0 as usize];
        entry.up = false;
        let mut rng: Rng = entry.rng.clone();
        entry.disk.power_cut(&mut rng);
        entry.rng = rng;
    }
}
