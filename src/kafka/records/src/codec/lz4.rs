//! The LZ4 codec. Like Kafka (`Lz4BlockOutputStream`) and librdkafka, it writes frames with independent 64 KiB blocks and no
//! content checksum.
//!
//! Like Kafka, the decoder rejects linked blocks and dictionaries.

use std::io::Write;

use lz4_flex::frame::{BlockMode, BlockSize, FrameDecoder, FrameEncoder, FrameInfo};

use super::{Codec, decompression_error, read_limited, unwrap_write};
use crate::{Compression, RecordError};

const MAGIC: [u8; 4] = 0x184D_2204_u32.to_le_bytes();
/// The required value of the frame flags in `FLAGS_MASK`: version 1, independent blocks and no dictionary.
const FLAGS: u8 = 0b0110_0000;
const FLAGS_MASK: u8 = 0b1110_0011;

pub(super) struct Lz4;

impl Codec for Lz4 {
    fn compress(&self, input: &[u8], _level: Option<i32>) -> Vec<u8> {
        let info = FrameInfo::new().block_size(BlockSize::Max64KB).block_mode(BlockMode::Independent);
        let mut encoder = FrameEncoder::with_frame_info(info, Vec::new());
        unwrap_write(encoder.write_all(input));
        unwrap_write(encoder.finish().map_err(Into::into))
    }

    fn decompress(&self, input: &[u8], limit: u64) -> Result<Vec<u8>, RecordError> {
        match input.strip_prefix(&MAGIC).and_then(<[u8]>::first) {
            Some(flags) if flags & FLAGS_MASK == FLAGS => {
                read_limited(Compression::Lz4, FrameDecoder::new(input), limit)
            }
            Some(_) => Err(decompression_error(Compression::Lz4, "frame with unsupported flags")),
            None => Err(decompression_error(Compression::Lz4, "no LZ4 frame")),
        }
    }
}
