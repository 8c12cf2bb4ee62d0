//! The Snappy codec, with the xerial snappy-java framing that Kafka's clients use. The decoder also accepts raw Snappy.
//!
//! A stream has a 16-byte header followed by blocks. Each block is a 4-byte big-endian length and raw Snappy data, up to 32 KiB
//! before compression. The decoder checks a block's declared size before it allocates.

use bytes::Buf;

use super::{Codec, decompression_error, limit_error};
use crate::{Compression, RecordError};

const MAGIC: [u8; 8] = [0x82, b'S', b'N', b'A', b'P', b'P', b'Y', 0];
/// The stream header: the magic bytes, the format version (1) and the minimum compatible version (1).
const HEADER: [u8; 16] = [0x82, b'S', b'N', b'A', b'P', b'P', b'Y', 0, 0, 0, 0, 1, 0, 0, 0, 1];
const BLOCK_BYTES: usize = 32 * 1024;

pub(super) struct Snappy;

impl Codec for Snappy {
    fn compress(&self, input: &[u8], _level: Option<i32>) -> Vec<u8> {
        let mut output = HEADER.to_vec();
        let mut encoder = snap::raw::Encoder::new();
        for block in input.chunks(BLOCK_BYTES) {
            let Ok(compressed) = encoder.compress_vec(block) else {
                unreachable!("a block of 32 KiB is within Snappy's bounds");
            };
            output.extend_from_slice(&(compressed.len() as u32).to_be_bytes());
            output.extend_from_slice(&compressed);
        }
        output
    }

    fn decompress(&self, input: &[u8], limit: u64) -> Result<Vec<u8>, RecordError> {
        let mut output = Vec::new();
        if !input.starts_with(&MAGIC) {
            append_block(&mut output, input, limit)?;
            return Ok(output);
        }
        let mut rest = input;
        while !rest.is_empty() {
            // Streams can be concatenated, so another header can precede any block.
            if rest.starts_with(&MAGIC) {
                rest = rest
                    .get(HEADER.len()..)
                    .ok_or_else(|| decompression_error(Compression::Snappy, "truncated header"))?;
                continue;
            }
            let block = take_block(&mut rest)?;
            append_block(&mut output, block, limit)?;
        }
        Ok(output)
    }
}

fn take_block<'a>(rest: &mut &'a [u8]) -> Result<&'a [u8], RecordError> {
    let truncated = || decompression_error(Compression::Snappy, "truncated block");
    let length = rest.try_get_u32().map_err(|_| truncated())?;
    let (block, tail_bytes) = rest.split_at_checked(length as usize).ok_or_else(truncated)?;
    *rest = tail_bytes;
    Ok(block)
}

fn append_block(output: &mut Vec<u8>, block: &[u8], limit: u64) -> Result<(), RecordError> {
    let error = |error| decompression_error(Compression::Snappy, error);
    let size = snap::raw::decompress_len(block).map_err(error)?;
    let start = output.len();
    if (start as u64).saturating_add(size as u64) > limit {
        return Err(limit_error(limit));
    }
    output.resize(start + size, 0);
    let written = snap::raw::Decoder::new().decompress(block, &mut output[start..]).map_err(error)?;
    output.truncate(start + written);
    Ok(())
}
