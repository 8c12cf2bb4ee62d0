//! The gzip codec, using a pure Rust implementation.
//!
//! The header's modification time is zero, so the output is deterministic.

use std::io::Write;

use flate2::{GzBuilder, read::MultiGzDecoder};

use super::{Codec, read_limited, unwrap_write};
use crate::{Compression, RecordError};

pub(super) struct Gzip;

impl Codec for Gzip {
    fn compress(&self, input: &[u8], level: Option<i32>) -> Vec<u8> {
        // Use the default level for -1 and for out-of-range values.
        let level = match level {
            Some(level @ 1..=9) => flate2::Compression::new(level as u32),
            _ => flate2::Compression::default(),
        };
        let mut encoder = GzBuilder::new().mtime(0).write(Vec::new(), level);
        unwrap_write(encoder.write_all(input));
        unwrap_write(encoder.finish())
    }

    fn decompress(&self, input: &[u8], limit: u64) -> Result<Vec<u8>, RecordError> {
        read_limited(Compression::Gzip, MultiGzDecoder::new(input), limit)
    }
}
