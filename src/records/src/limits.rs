//! Memory limits for decoding untrusted batches.
//!
//! The decoders enforce these limits to bound their allocations.

/// Limits for decoding one batch. The defaults are far above Kafka's default `max.message.bytes` (1 MiB), but safe for a
/// browser tab.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// The maximum decompressed size of a batch's records.
    pub max_decompressed_bytes: u64,
    /// The maximum number of records in a batch.
    pub max_records: u32,
    /// The maximum total number of record headers in a batch.
    pub max_headers: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self { max_decompressed_bytes: 64 << 20, max_records: 1 << 20, max_headers: 1 << 20 }
    }
}
