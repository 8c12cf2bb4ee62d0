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
    /// Decompresses `data`, and deducts its size from what is left. A failure may have cost as much, so it leaves nothing.
    pub(crate) fn decompress(&mut self, compression: Compression, data: &[u8]) -> Result<Bytes, RecordError> {
        let left = std::mem::take(&mut self.max_decompressed_bytes);
        let plain = compression.codec().decompress(data, left)?;
        self.max_decompressed_bytes = left.saturating_sub(plain.len() as u64);
        Ok(plain.into())
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self { max_decompressed_bytes: 64 << 20, max_records: 1 << 20, max_headers: 1 << 20 }
    }
}
