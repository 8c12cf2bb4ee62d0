//! Enforces `--max-memory` on the simulated disks, which are held in memory.

use super::output;
use crate::messages::msg;
use bytesize::ByteSize;
use ottla_lab::Lab;
use ottla_world::Time;

/// Limits how often memory is measured, because a measurement visits every extent. Below the memory limit, the files must grow
/// by at least `limit / MEASUREMENTS_PER_LIMIT` between two measurements.
const MEASUREMENTS_PER_LIMIT: u64 = 128;
/// The interval between scans for deleted logs while the limit is reached. Each scan lists every file.
const SWEEP_INTERVAL_MS: u64 = 100;

/// Makes the brokers reject records while the disks' memory use is at or above the limit.
pub(super) struct MemoryLimit {
    limit: ByteSize,
    /// The total size of all files at the last check, with each replica counted separately.
    file_bytes: u64,
    /// How much the files may grow before the next measurement.
    headroom_bytes: u64,
    is_reached: bool,
    next_sweep: Time,
}

impl MemoryLimit {
    pub(super) fn new(limit: ByteSize) -> MemoryLimit {
        MemoryLimit { limit, file_bytes: 0, headroom_bytes: limit.as_u64(), is_reached: false, next_sweep: Time::ZERO }
    }

    pub(super) fn enforce(&mut self, lab: &mut Lab) {
        // Kafka keeps a deleted topic's files for a minute, and forever on a broker that was down.
        if self.is_reached && lab.now() >= self.next_sweep {
            self.next_sweep = lab.now().plus_millis(SWEEP_INTERVAL_MS);
            lab.remove_deleted_logs();
        }
        let previous_bytes = std::mem::replace(&mut self.file_bytes, lab.disk_bytes());
        self.headroom_bytes = self.headroom_bytes.saturating_sub(self.file_bytes.saturating_sub(previous_bytes));
        let may_have_changed =
            if self.is_reached { self.file_bytes < previous_bytes } else { self.headroom_bytes == 0 };
        if !may_have_changed {
            return;
        }
        let measure = |lab: &Lab| self.limit.as_u64().saturating_sub(lab.world().measure_disk_memory());
        let mut free_bytes = measure(lab);
        if free_bytes == 0 && !self.is_reached {
            lab.remove_deleted_logs();
            free_bytes = measure(lab);
        }
        self.headroom_bytes = free_bytes.max(self.limit.as_u64() / MEASUREMENTS_PER_LIMIT);
        if self.is_reached != (free_bytes == 0) {
            self.is_reached = free_bytes == 0;
            let error = self.is_reached.then(|| msg!(cli_serve_memory_full, limit = self.limit));
            lab.set_memory_error(error.as_deref());
            output::log(error.as_deref().unwrap_or(msg!(cli_serve_memory_free)));
        }
    }
}
