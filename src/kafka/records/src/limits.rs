//! Memory limits for decoding untrusted batches.
//!
//! The decoders enforce these limits to bound their allocations.

use crate::{Compression, RecordError};
use bytes::Bytes;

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

impl Limits {
    /// Decompresses `data`, and deducts the output size from `max_decompressed_bytes`. A failure sets that limit to 0, because
    /// the codec may have decompressed up to the limit before it failed.
    pub(crate) fn decompress(&mut self, compression: Compression, data: &[u8]) -> Result<Bytes, RecordError> {
        let remaining_bytes = std::mem::take(&mut self.max_decompressed_bytes);
        let decompressed = compression.codec().decompress(data, remaining_bytes)?;
        self.max_decompressed_bytes = remaining_bytes.saturating_sub(decompressed.len() as u64);
        Ok(decompressed.into())
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self { max_decompressed_bytes: 64 << 20, max_records: 1 << 20, max_headers: 1 << 20 }
    }
}
