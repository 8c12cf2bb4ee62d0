//! Input buffering for `kcat -P`. C's `fread` returns only after 1024 bytes or at end of file, so short typed input is held
//! until Ctrl-D.

use bytes::{Buf, Bytes, BytesMut};
use std::collections::VecDeque;

/// The size of each `fread`.
pub(super) const READ_BYTES: usize = 1024;

/// The input for one record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RawRecord {
    /// The input bytes, before they are split into key and value.
    pub bytes: Vec<u8>,
    /// Whether this is a whole file, which is not split into key and value.
    pub is_file: bool,
}

/// Buffered input.
#[derive(Clone, Debug, Default)]
pub(super) struct InputBuffer {
    /// The queue of files, each of which becomes one record.
    files: VecDeque<Vec<u8>>,
    unread: Vec<u8>,
    /// Bytes returned by `fread` but not yet split into records.
    read: BytesMut,
    /// The number of bytes at the start of `read` in which no delimiter begins.
    searched: usize,
    is_terminal: bool,
    /// Set after the first Ctrl-D. Later lines arrive immediately, because the stream's EOF flag stays set.
    saw_eof: bool,
    /// Whether the input has ended.
    pub has_ended: bool,
}

impl InputBuffer {
    /// An empty buffer for standard input.
    pub(super) fn new(is_terminal: bool) -> InputBuffer {
        InputBuffer { is_terminal, ..InputBuffer::default() }
    }

    /// Creates a buffer that splits a file's contents at the delimiter (`-l`).
    pub(super) fn lines(read: Vec<u8>) -> InputBuffer {
        InputBuffer { read: Bytes::from(read).into(), has_ended: true, ..InputBuffer::default() }
    }

    /// Creates a buffer that yields one record per file. Empty files are skipped.
    pub(super) fn files(files: impl IntoIterator<Item = Vec<u8>>) -> InputBuffer {
        let files = files.into_iter().filter(|file| !file.is_empty()).collect();
        InputBuffer { files, has_ended: true, ..InputBuffer::default() }
    }

    /// Appends input.
    pub(super) fn push(&mut self, data: &[u8]) {
        self.unread.extend_from_slice(data);
        let readable = if self.saw_eof { self.unread.len() } else { self.unread.len() / READ_BYTES * READ_BYTES };
        self.read.extend_from_slice(self.unread.drain(..readable).as_slice());
    }

    /// Handles end of file. On a terminal, Ctrl-D with pending input only flushes that input.
    pub(super) fn end(&mut self) {
        self.has_ended = !self.is_terminal || self.unread.is_empty();
        self.saw_eof = true;
        self.read.extend_from_slice(&std::mem::take(&mut self.unread));
    }

    /// Whether kcat has data to process or has reached end of file.
    pub(super) fn has_data_or_eof(&self) -> bool {
        self.has_ended || !self.read.is_empty()
    }

    /// The number of bytes read but not yet split into records.
    pub(super) fn buffered_bytes(&self) -> usize {
        self.read.len()
    }

    /// Discards the first `buffered_bytes` bytes and takes the next record's input. Does nothing if the buffer holds no more
    /// than that.
    pub(super) fn next_record_after(&mut self, buffered_bytes: usize, delimiter: &[u8]) -> Option<RawRecord> {
        if self.read.len() <= buffered_bytes {
            return None;
        }
        self.read.advance(buffered_bytes);
        self.searched = self.searched.saturating_sub(buffered_bytes);
        self.next_record(delimiter)
    }

    /// Whether all input has been consumed.
    pub(super) fn is_empty(&self) -> bool {
        self.has_ended && self.read.is_empty() && self.files.is_empty()
    }

    /// Takes the next file, or the bytes up to the next delimiter or the end of input. Empty records are skipped.
    pub(super) fn next_record(&mut self, delimiter: &[u8]) -> Option<RawRecord> {
        if let Some(bytes) = self.files.pop_front() {
            return Some(RawRecord { bytes, is_file: true });
        }
        loop {
            let from = std::mem::take(&mut self.searched);
            let found = self.read[from..].windows(delimiter.len().max(1)).position(|window| window == delimiter);
            let bytes = match found {
                Some(at) => {
                    let raw = self.read[..from + at].to_vec();
                    self.read.advance(raw.len() + delimiter.len());
                    raw
                }
                None if self.has_ended => std::mem::take(&mut self.read).to_vec(),
                None => {
                    self.searched = self.read.len().saturating_sub(delimiter.len());
                    return None;
                }
            };
            if !bytes.is_empty() {
                return Some(RawRecord { bytes, is_file: false });
            }
            found?;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn drain_records(buffer: &mut InputBuffer) -> Vec<String> {
        let next = || buffer.next_record(b"\n").map(|raw| String::from_utf8(raw.bytes).unwrap());
        std::iter::from_fn(next).collect()
    }

    #[test]
    fn terminal_input_is_buffered_until_the_first_ctrl_d() {
        let mut typed = InputBuffer::new(true);
        typed.push(b"one\n");
        assert_eq!((drain_records(&mut typed).len(), typed.has_data_or_eof()), (0, false));
        typed.end();
        assert_eq!((drain_records(&mut typed), typed.has_ended), (vec!["one".to_owned()], false));
        typed.push(b"\ntwo\n");
        assert_eq!(drain_records(&mut typed), ["two"]);
        typed.end();
        assert!(typed.has_ended && drain_records(&mut typed).is_empty());
    }

    #[test]
    fn a_delimiter_can_span_two_blocks() {
        let mut piped = InputBuffer::new(false);
        piped.push(&[&[b'a'; READ_BYTES - 1][..], b"-"].concat());
        assert_eq!(piped.next_record(b"--"), None);
        piped.push(b"-b");
        piped.end();
        let lengths = std::iter::from_fn(|| piped.next_record(b"--").map(|raw| raw.bytes.len()));
        assert_eq!(lengths.collect::<Vec<_>>(), [READ_BYTES - 1, 1]);
    }

    #[test]
    fn piped_input_is_read_in_blocks_and_flushed_at_eof() {
        let mut piped = InputBuffer::new(false);
        piped.push("123\n".repeat(300).as_bytes());
        assert_eq!(drain_records(&mut piped).len(), 256);
        piped.push(b"last");
        piped.end();
        let rest = drain_records(&mut piped);
        assert_eq!((rest.len(), rest.last().map(String::as_str), piped.has_ended), (45, Some("last"), true));
    }
}
