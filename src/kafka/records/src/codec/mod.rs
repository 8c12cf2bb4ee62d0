//! The five compression codecs and their common trait.
//!
//! Compression is deterministic and cannot fail. Decompression enforces a limit on the output size.

mod gzip;
mod lz4;
mod none;
mod snappy;
mod zstd;

use std::io::{self, Read};

use crate::{Compression, RecordError};

/// A compression codec for record batches.
pub trait Codec: Sync {
    /// Compresses `input`. `level` is Kafka's `compression.<codec>.level`, which only the gzip implementation uses.
    fn compress(&self, input: &[u8], level: Option<i32>) -> Vec<u8>;

    /// Decompresses `input` to at most `limit` bytes.
    ///
    /// # Errors
    /// [`RecordError::Decompression`] for corrupt input, or [`RecordError::LimitExceeded`] if the output exceeds `limit` bytes.
    fn decompress(&self, input: &[u8], limit: u64) -> Result<Vec<u8>, RecordError>;
}

/// Returns the codec for a compression type.
pub(crate) fn for_compression(compression: Compression) -> &'static dyn Codec {
    match compression {
        Compression::None => &none::None,
        Compression::Gzip => &gzip::Gzip,
        Compression::Snappy => &snappy::Snappy,
        Compression::Lz4 => &lz4::Lz4,
        Compression::Zstd => &zstd::Zstd,
    }
}

fn decompression_error(codec: Compression, reason: impl ToString) -> RecordError {
    RecordError::Decompression { codec: codec.name(), reason: reason.to_string() }
}

fn limit_error(limit: u64) -> RecordError {
    RecordError::LimitExceeded { what: "decompressed bytes", limit }
}

/// Reads `source` to the end, and fails if it yields more than `limit` bytes.
fn read_limited(codec: Compression, source: impl Read, limit: u64) -> Result<Vec<u8>, RecordError> {
    let mut output = Vec::new();
    source.take(limit.saturating_add(1)).read_to_end(&mut output).map_err(|error| decompression_error(codec, error))?;
    if output.len() as u64 > limit { Err(limit_error(limit)) } else { Ok(output) }
}

/// Unwraps the result of an in-memory write, which cannot fail.
fn unwrap_write<T>(result: io::Result<T>) -> T {
    match result {
        Ok(value) => value,
        Err(error) => panic!("writing to memory failed: {error}"),
    }
}
