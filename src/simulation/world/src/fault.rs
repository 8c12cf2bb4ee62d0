//! Faults that can be injected into hosts, links and processes.
//!
//! A fault is plain data, so it can be journaled. Healing a fault is also expressed as a [`Fault`].

use crate::{HostId, Pid, Signal};
use serde::{Deserialize, Serialize};

/// A fault to inject or heal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// Sends a signal to a process: SIGKILL kills it, SIGTERM asks it to shut down, SIGSTOP pauses it and SIGCONT resumes it.
    Signal {
        /// The target process.
        pid: Pid,
        /// The signal to send.
        signal: Signal,
    },
    /// A host loses power. Its processes die without closing their connections, and unflushed data may be lost.
    PowerCut {
        /// The affected host.
        host: HostId,
    },
    /// Power is restored. The host's processes must be restarted separately.
    PowerOn {
        /// The affected host.
        host: HostId,
    },
    /// Blocks all traffic in one direction.
    CutLink {
        /// The sending host.
        from: HostId,
        /// The receiving host.
        to: HostId,
    },
    /// Restores a cut link and sends the segments that were held back.
    HealLink {
        /// The sending host.
        from: HostId,
        /// The receiving host.
        to: HostId,
    },
    /// Adds latency to a link. A value of 0 heals the fault.
    SlowLink {
        /// The sending host.
        from: HostId,
        /// The receiving host.
        to: HostId,
        /// The added latency in microseconds.
        extra_us: u64,
    },
    /// Drops segments at random, which TCP then retransmits. A rate of 0 heals the fault.
    LossyLink {
        /// The sending host.
        from: HostId,
        /// The receiving host.
        to: HostId,
        /// The loss rate in percent.
        percent: u8,
    },
    /// Drops each of the next segments once. TCP retransmits them.
    LoseNext {
        /// The sending host.
        from: HostId,
        /// The receiving host.
        to: HostId,
        /// The number of segments to drop.
        segments: u32,
    },
    /// A host's disk runs out of space.
    FullDisk {
        /// The affected host.
        host: HostId,
    },
    /// Every write and flush on a host's disk fails.
    FailDisk {
        /// The affected host.
        host: HostId,
    },
    /// Heals a full, failing or slow disk.
    HealDisk {
        /// The affected host.
        host: HostId,
    },
    /// Slows down flushes on a host's disk. A value of 0 heals the fault.
    SlowDisk {
        /// The affected host.
        host: HostId,
        /// The added flush time in microseconds.
        extra_us: u64,
    },
    /// Skews a host's wall clock.
    SkewClock {
        /// The affected host.
        host: HostId,
        /// The skew in milliseconds. Positive means ahead.
        skew_ms: i64,
    },
}
