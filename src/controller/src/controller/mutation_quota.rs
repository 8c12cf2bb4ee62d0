//! How many partitions a client may make and delete in a second (`ControllerMutationQuotaManager`, KIP-599). Serves the active
//! controller; invariant: who is in debt changes nothing until the debt is paid, and is told how long that takes.

use super::result::{ApiError, ControllerResult};
use crate::config::ControllerConfig;
use crate::image::{MetadataImage, QuotaShare};
use ottla_wire::{ErrorCode, ResponseKind, throttle_time_ms};
use ottla_world::Time;
use std::collections::BTreeMap;

/// Kafka's key for these quotas.
const KEY: &str = "controller_mutation_rate";
/// Who all clients are, without authentication.
const USER: &str = "ANONYMOUS";

/// What may still be changed: it grows with the rate up to what a full window brings, and goes below nothing by one request at most.
#[derive(Clone, Copy, Debug)]
struct Bucket {
    tokens: f64,
    at: Time,
}

/// The buckets of those who have a quota.
#[derive(Clone, Debug)]
pub(crate) struct MutationQuotas {
    window_seconds: f64,
    buckets: BTreeMap<QuotaShare, Bucket>,
}

impl MutationQuotas {
    pub(crate) fn new(config: &ControllerConfig) -> MutationQuotas {
        let [samples, seconds] = ["controller.quota.window.num", "controller.quota.window.size.seconds"]
            .map(|key| config.number(key).max(1));
        MutationQuotas { window_seconds: samples as f64 * seconds as f64, buckets: BTreeMap::new() }
    }

    /// What a client's request may do now. Versions before the error was known are never refused (`is_strict`), only held back.
    pub(crate) fn allowance(
        &mut self,
        image: &MetadataImage,
        client: &str,
        is_strict: bool,
        now: Time,
    ) -> Allowance<'_> {
        let quota = if image.quotas().is_empty() { None } else { image.client_quota(KEY, USER, client) };
        let purse = quota.map(|(share, rate)| {
            let max = rate * self.window_seconds;
            let bucket = self.buckets.entry(share).or_insert(Bucket { tokens: max, at: now });
            let earned = rate * now.since(bucket.at) as f64 / 1_000_000.0;
            *bucket = Bucket { tokens: (bucket.tokens + earned).min(max), at: now };
            TokenBalance { tokens: &mut bucket.tokens, rate, is_strict }
        });
        Allowance { purse, throttle_ms: 0 }
    }
}

#[derive(Debug)]
struct TokenBalance<'a> {
    tokens: &'a mut f64,
    rate: f64,
    is_strict: bool,
}

/// What one request may change.
#[derive(Debug, Default)]
pub struct Allowance<'a> {
    purse: Option<TokenBalance<'a>>,
    throttle_ms: i32,
}

impl Allowance<'_> {
    /// Takes for so many partitions.
    ///
    /// # Errors
    /// `THROTTLING_QUOTA_EXCEEDED` while there is a debt.
    pub(super) fn take(&mut self, partitions: usize) -> Result<(), ApiError> {
        let Some(purse) = &mut self.purse else { return Ok(()) };
        let is_refused = purse.is_strict && *purse.tokens < 0.0;
        if !is_refused {
            *purse.tokens -= partitions as f64;
        }
        if is_refused || (!purse.is_strict && *purse.tokens < 0.0) {
            // More than an int holds is a time nobody waits for.
            self.throttle_ms = (-*purse.tokens / purse.rate * 1000.0 + 0.5) as i32;
        }
        if is_refused { Err(ErrorCode::ThrottlingQuotaExceeded.into()) } else { Ok(()) }
    }

    /// Tells the client how long it is held back.
    pub(crate) fn with_throttle_time(
        &self,
        mut result: ControllerResult<ResponseKind>,
    ) -> ControllerResult<ResponseKind> {
        if let Some(ms) = throttle_time_ms(&mut result.response) {
            *ms = self.throttle_ms;
        }
        result
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{ClientQuota, MetadataRecord};

    #[test]
    fn who_is_in_debt_waits() {
        let mut image = MetadataImage::default();
        let quota = |rate: f64| {
            let entity = vec![("client-id".to_owned(), Some("app".to_owned()))];
            let quota = ClientQuota { entity, key: KEY.to_owned(), value_bits: rate.to_bits(), remove: false };
            MetadataRecord::ClientQuota(quota)
        };
        image.replay(0, &quota(2.0));
        let mut quotas = MutationQuotas { window_seconds: 11.0, buckets: BTreeMap::new() };
        // At which second, how many partitions, whether it is refused, and how long the client is held back.
        let table = [
            (0, true, 30, Ok(()), 0),
            (1, true, 1, Err(()), 3000),
            (1, true, 1, Err(()), 3000),
            (4, true, 5, Ok(()), 0),
            (5, false, 1, Ok(()), 2000),
            (60, true, 23, Ok(()), 0),
            (60, true, 1, Err(()), 500),
        ];
        for (second, is_strict, partitions, expected, throttle_ms) in table {
            let mut allowance = quotas.allowance(&image, "app", is_strict, Time::from_millis(second * 1000));
            let taken = allowance.take(partitions);
            assert_eq!(
                (taken.map_err(|_| ()), allowance.throttle_ms),
                (expected, throttle_ms),
                "{second}: {partitions}"
            );
        }
        assert!(quotas.allowance(&image, "other", true, Time::ZERO).take(1000).is_ok() && quotas.buckets.len() == 1);
    }
}
