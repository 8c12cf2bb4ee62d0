//! The pass-through codec for `compression.type=none`.
//!
//! The bytes are copied unchanged.

use super::{Codec, limit_error};
use crate::RecordError;

pub(super) struct None;

impl Codec for None {
    fn compress(&self, input: &[u8], _level: Option<i32>) -> Vec<u8> {
        input.to_vec()
    }

    fn decompress(&self, input: &[u8], limit: u64) -> Result<Vec<u8>, RecordError> {
        if input.len() as u64 > limit { Err(limit_error(limit)) } else { Ok(input.to_vec()) }
    }
}
