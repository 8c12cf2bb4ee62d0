//! The Zstandard codec, using a pure Rust implementation.
//!
//! Frames are decoded block by block, and decoding stops once the output exceeds the limit. A frame's checksum is verified if
//! present.

use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder};
use ruzstd::encoding::{CompressionLevel, compress_to_vec};

use super::{Codec, decompression_error, limit_error};
use crate::{Compression, RecordError};

/// The default maximum window of libzstd's decoder (2^27). Memory is allocated as the output grows.
const MAX_WINDOW_BYTES: u64 = 1 << 27;

pub(super) struct Zstd;

impl Codec for Zstd {
    fn compress(&self, input: &[u8], _level: Option<i32>) -> Vec<u8> {
        compress_to_vec(input, CompressionLevel::Fastest)
    }

    fn decompress(&self, input: &[u8], limit: u64) -> Result<Vec<u8>, RecordError> {
        let mut output = Vec::new();
        let mut rest = input;
        // Frames can be concatenated.
        while !rest.is_empty() {
            decode_frame(&mut rest, &mut output, limit)?;
        }
        Ok(output)
    }
}

fn decode_frame(rest: &mut &[u8], output: &mut Vec<u8>, limit: u64) -> Result<(), RecordError> {
    let error = |error: FrameDecoderError| decompression_error(Compression::Zstd, error);
    let mut decoder = FrameDecoder::new();
    decoder.set_max_window_size(MAX_WINDOW_BYTES);
    match decoder.reset(&mut *rest) {
        Err(FrameDecoderError::ReadFrameHeaderError(ReadFrameHeaderError::SkipFrame { length, .. })) => {
            *rest = rest
                .get(length as usize..)
                .ok_or_else(|| decompression_error(Compression::Zstd, "truncated skippable frame"))?;
            return Ok(());
        }
        other => other.map_err(error)?,
    }
    // Stop once the output exceeds the limit. It overshoots by at most one block (128 KiB).
    let remaining = limit - output.len() as u64;
    let decode_limit = usize::try_from(remaining.saturating_add(1)).unwrap_or(usize::MAX);
    let finished = decoder.decode_blocks(&mut *rest, BlockDecodingStrategy::UptoBytes(decode_limit)).map_err(error)?;
    if !finished {
        return Err(limit_error(limit));
    }
    let decoded = decoder.collect().unwrap_or_default();
    if decoded.len() as u64 > remaining {
        return Err(limit_error(limit));
    }
    if decoder.get_checksum_from_data().is_some_and(|stored| decoder.get_calculated_checksum() != Some(stored)) {
        return Err(decompression_error(Compression::Zstd, "checksum does not match"));
    }
    output.extend_from_slice(&decoded);
    Ok(())
}
