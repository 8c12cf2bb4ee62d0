//! Iterates over the batches in a buffer, such as a Produce request, a Fetch response or a log segment.
//!
//! Batches are consecutive slices of the buffer. Iteration ends after an error or a partial batch.

use bytes::{Buf, Bytes};

use crate::header::LOG_OVERHEAD;
use crate::{Batch, RecordError};

/// An iterator over the batches in a buffer.
#[derive(Debug, Clone)]
pub struct Batches {
    rest: Bytes,
    position: u64,
    strict: bool,
    failed: bool,
}

impl Batches {
    /// Creates an iterator that ignores a trailing partial batch, which Fetch may return (`ByteBufferLogInputStream`).
    #[must_use]
    pub fn new(bytes: Bytes) -> Self {
        Self { rest: bytes, position: 0, strict: false, failed: false }
    }

    /// Creates an iterator that reports a trailing partial batch as an error.
    #[must_use]
    pub fn strict(bytes: Bytes) -> Self {
        Self { strict: true, ..Self::new(bytes) }
    }

    /// The number of bytes consumed, which is the position of the next batch or of a torn tail.
    #[must_use]
    pub fn position(&self) -> u64 {
        self.position
    }

    /// The size of the next batch. Fails if the batch is truncated or its length is invalid.
    fn next_batch_size(&self) -> Result<usize, RecordError> {
        let available = self.rest.len() as u64;
        let Some(mut length) = self.rest.get(8..LOG_OVERHEAD) else {
            return Err(RecordError::Truncated { needed: LOG_OVERHEAD as u64, available });
        };
        let size = i64::from(length.get_i32()) + LOG_OVERHEAD as i64;
        if size < crate::BATCH_OVERHEAD as i64 {
            return Err(RecordError::TooSmall(size));
        }
        let needed = size as u64;
        if available < needed { Err(RecordError::Truncated { needed, available }) } else { Ok(size as usize) }
    }
}

impl Iterator for Batches {
    type Item = Result<Batch, RecordError>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.failed || self.rest.is_empty() {
            return None;
        }
        let size = match self.next_batch_size() {
            Ok(size) => size,
            Err(error) => {
                self.failed = true;
                let ignore = !self.strict && matches!(error, RecordError::Truncated { .. });
                return (!ignore).then_some(Err(error));
            }
        };
        let batch = Batch::parse(self.rest.slice(..size));
        if batch.is_ok() {
            self.rest.advance(size);
            self.position += size as u64;
        } else {
            self.failed = true;
        }
        Some(batch)
    }
}

impl std::iter::FusedIterator for Batches {}
