//! Generates the records of a service without an input topic.

use super::options::Options;
use bytes::Bytes;
use ottla_java::Tool;
use ottla_world::Time;

const CUSTOMERS: u64 = 60;
/// Most customers buy in the `web` store, so using the store as the key skews the partitions.
const STORES: [&str; 10] = ["web", "web", "web", "web", "web", "web", "web", "web", "berlin", "lisbon"];
/// The minimum time between two bursts of records. Bursts keep a busy cluster cheap to simulate.
const MIN_INTERVAL_MS: u64 = 1_000;
/// The maximum number of records that wait to be generated. Any more are dropped.
const MAX_BURST: u64 = 1_000;

/// The progress of the traffic.
#[derive(Clone, Debug)]
pub(super) struct Traffic {
    started: Time,
    next_at: Time,
    generated: u64,
    dropped: u64,
}

impl Traffic {
    pub(super) fn new(tool: &Tool<'_, '_>) -> Traffic {
        Traffic { started: tool.cx.now(), next_at: tool.cx.now(), generated: 0, dropped: 0 }
    }

    pub(super) fn next_wakeup(&self) -> Time {
        self.next_at
    }

    pub(super) fn is_finished(&self, options: &Options) -> bool {
        options.count.is_some_and(|count| self.generated >= count)
    }

    /// The values that are due. They wait while the producer is not ready.
    pub(super) fn due(&mut self, tool: &mut Tool<'_, '_>, options: &Options, is_ready: bool) -> Vec<Bytes> {
        let now = tool.cx.now();
        if now < self.next_at {
            return Vec::new();
        }
        self.next_at =
            now.plus_millis(if is_ready { options.interval_ms.max(MIN_INTERVAL_MS) } else { MIN_INTERVAL_MS });
        let arrived = 1 + now.millis_since(self.started) * options.per_minute / 60_000;
        let waiting = arrived - self.generated - self.dropped;
        self.dropped += waiting.saturating_sub(MAX_BURST);
        let left = options.count.map_or(MAX_BURST, |count| (count - self.generated).min(MAX_BURST));
        (0..if is_ready { waiting.min(left) } else { 0 }).map(|_| self.generate(tool, options)).collect()
    }

    fn generate(&mut self, tool: &mut Tool<'_, '_>, options: &Options) -> Bytes {
        self.generated += 1;
        let id = format!("{}-{}-{}", options.name, self.started.as_millis() / 1000, self.generated);
        let (customer, amount) = (tool.cx.rng().between(1, CUSTOMERS), tool.cx.rng().between(5, 95));
        let store = STORES[customer as usize % STORES.len()];
        let is_malformed = options.malformed_every > 0 && self.generated.is_multiple_of(options.malformed_every);
        let cents = if is_malformed { ",50" } else { "" };
        let created = tool.cx.wall_ms() / 1000;
        let mut value = format!("id={id} customer=c{customer} store={store} amount={amount}{cents} created={created}");
        if let Some(padding) = (options.size_bytes as usize).checked_sub(value.len() + " data=".len()) {
            value.push_str(" data=");
            value.extend((b'a'..=b'z').cycle().map(char::from).take(padding));
        }
        value.into()
    }
}
