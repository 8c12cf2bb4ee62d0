//! Limits the rate at which a client creates and deletes partitions (`ControllerMutationQuotaManager`, KIP-599).
//!
//! While a client's token balance is negative, it is throttled, and newer request versions are rejected.

use super::result::{ApiError, ControllerResult};
use crate::config::ControllerConfig;
use crate::image::{MetadataImage, QuotaShare};
use ottla_collections::OrderedMap;
use ottla_wire::{ErrorCode, ResponseKind, throttle_time_ms};
use ottla_world::Time;

/// The client quota key for the mutation rate.
const KEY: &str = "controller_mutation_rate";

/// A token bucket. It refills at the quota rate up to one full window, and a request can overdraw it.
#[derive(Clone, Copy, Debug)]
struct Bucket {
    tokens: f64,
    updated_at: Time,
}

/// The token buckets of clients that have a quota.
#[derive(Clone, Debug)]
pub(crate) struct MutationQuotas {
    window_seconds: f64,
    buckets: OrderedMap<QuotaShare, Bucket>,
}

impl MutationQuotas {
    pub(crate) fn new(config: &ControllerConfig) -> MutationQuotas {
        let [samples, seconds] = ["controller.quota.window.num", "controller.quota.window.size.seconds"]
            .map(|key| config.number(key).max(1));
        MutationQuotas { window_seconds: samples as f64 * seconds as f64, buckets: OrderedMap::new() }
    }

    /// Refills the client's token bucket and returns the quota available to a request. `is_strict` is false for versions that
    /// predate `THROTTLING_QUOTA_EXCEEDED`, which are throttled but never rejected.
    pub(crate) fn allowance(
        &mut self,
        image: &MetadataImage,
        (user, client): (&str, &str),
        is_strict: bool,
        now: Time,
    ) -> Allowance<'_> {
        let quota = if image.quotas().is_empty() { None } else { image.client_quota(KEY, user, client) };
        let balance = quota.map(|(share, rate)| {
            let max = rate * self.window_seconds;
            let bucket = self.buckets.entry(share).or_insert(Bucket { tokens: max, updated_at: now });
            let refill = rate * now.since(bucket.updated_at) as f64 / 1_000_000.0;
            *bucket = Bucket { tokens: (bucket.tokens + refill).min(max), updated_at: now };
            TokenBalance { tokens: &mut bucket.tokens, rate, is_strict }
        });
        Allowance { balance, throttle_ms: 0 }
    }
}

#[derive(Debug)]
struct TokenBalance<'a> {
    tokens: &'a mut f64,
    rate: f64,
    is_strict: bool,
}

/// The mutation quota available to one request.
#[derive(Debug, Default)]
pub struct Allowance<'a> {
    balance: Option<TokenBalance<'a>>,
    throttle_ms: i32,
}

impl Allowance<'_> {
    /// Consumes one token per partition.
    ///
    /// # Errors
    /// `THROTTLING_QUOTA_EXCEEDED` if the quota is strict and the balance is negative.
    pub(super) fn take(&mut self, partitions: usize) -> Result<(), ApiError> {
        let Some(balance) = &mut self.balance else { return Ok(()) };
        let is_rejected = balance.is_strict && *balance.tokens < 0.0;
        if !is_rejected {
            *balance.tokens -= partitions as f64;
        }
        if is_rejected || (!balance.is_strict && *balance.tokens < 0.0) {
            // The cast saturates at `i32::MAX`, which is longer than any client waits.
            self.throttle_ms = (-*balance.tokens / balance.rate * 1000.0 + 0.5) as i32;
        }
        if is_rejected { Err(ErrorCode::ThrottlingQuotaExceeded.into()) } else { Ok(()) }
    }

    /// Sets the response's throttle time.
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
    fn negative_balance_is_throttled() {
        let mut image = MetadataImage::default();
        let quota = |rate: f64| {
            let entity = vec![("client-id".to_owned(), Some("app".to_owned()))];
            let quota = ClientQuota { entity, key: KEY.to_owned(), value_bits: rate.to_bits(), remove: false };
            MetadataRecord::ClientQuota(quota)
        };
        image.replay(0, &quota(2.0));
        let mut quotas = MutationQuotas { window_seconds: 11.0, buckets: Default::default() };
        // (second, strict, partitions, expected result, throttle time in ms)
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
            let mut allowance = quotas.allowance(&image, ("ada", "app"), is_strict, Time::from_millis(second * 1000));
            let outcome = allowance.take(partitions);
            assert_eq!(
                (outcome.map_err(|_| ()), allowance.throttle_ms),
                (expected, throttle_ms),
                "{second}: {partitions}"
            );
        }
        assert!(
            quotas.allowance(&image, ("ada", "other"), true, Time::ZERO).take(1000).is_ok()
                && quotas.buckets.len() == 1
        );
    }
}
