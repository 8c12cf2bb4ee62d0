//! Reads and writes the four-byte length prefix that delimits frames on a byte stream.
//!
//! The prefix is needed only on real TCP connections. The splitter buffers only the bytes pushed to it, and checks a frame's
//! size against the limit before waiting for its body.

use bytes::{Buf, BufMut, Bytes, BytesMut};

use super::WireError;

/// The maximum frame size in bytes, which is Kafka's default for `socket.request.max.bytes`.
pub const MAX_FRAME_BYTES: i32 = 104_857_600;

/// Prepends the length prefix used on TCP connections.
pub fn length_prefixed(frame: &Bytes) -> Bytes {
    let mut bytes = BytesMut::with_capacity(4 + frame.len());
    assert!(frame.len() as u64 <= i32::MAX as u64, "a frame must be smaller than 2 GiB");
    bytes.put_i32(frame.len() as i32);
    bytes.put_slice(frame);
    bytes.freeze()
}

/// Splits a byte stream into frames.
#[derive(Debug, Clone)]
pub struct FrameSplitter {
    buffer: BytesMut,
    limit_bytes: i32,
}

impl Default for FrameSplitter {
    fn default() -> FrameSplitter {
        FrameSplitter::with_limit(MAX_FRAME_BYTES)
    }
}

impl FrameSplitter {
    /// Creates a splitter that accepts frames of up to [`MAX_FRAME_BYTES`].
    pub fn new() -> FrameSplitter {
        FrameSplitter::default()
    }

    /// Creates a splitter that accepts frames of up to `limit_bytes`.
    pub fn with_limit(limit_bytes: i32) -> FrameSplitter {
        FrameSplitter { buffer: BytesMut::new(), limit_bytes }
    }

    /// Buffers bytes received from the connection.
    pub fn push(&mut self, bytes: &[u8]) {
        self.buffer.extend_from_slice(bytes);
    }

    /// Takes a ZooKeeper four-letter command, if one was sent in place of a length prefix. Four lowercase letters cannot be a
    /// valid size, because they far exceed the limit.
    pub fn take_word(&mut self) -> Option<Bytes> {
        let is_command = self.buffer.first_chunk::<4>().is_some_and(|word| word.iter().all(u8::is_ascii_lowercase));
        is_command.then(|| self.buffer.split_to(4).freeze())
    }

    /// Removes and returns the next frame without its length prefix. Returns `None` if no complete frame is buffered.
    ///
    /// # Errors
    /// [`WireError::InvalidFrameSize`]: the stream cannot be read any further.
    #[allow(clippy::should_implement_trait)] // None means "not yet", unlike in an iterator
    pub fn next(&mut self) -> Result<Option<Bytes>, WireError> {
        let Some(prefix) = self.buffer.first_chunk::<4>() else { return Ok(None) };
        let size_bytes = i32::from_be_bytes(*prefix);
        let size = match usize::try_from(size_bytes) {
            Ok(size) if size_bytes <= self.limit_bytes => size,
            _ => return Err(WireError::InvalidFrameSize { size_bytes, limit_bytes: self.limit_bytes }),
        };
        if self.buffer.len() - 4 < size {
            return Ok(None);
        }
        self.buffer.advance(4);
        Ok(Some(self.buffer.split_to(size).freeze()))
    }
}
