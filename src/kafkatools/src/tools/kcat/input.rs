//! Input buffering for `kcat -P`. C's `fread` returns only after 1024 bytes or at end of file, so short typed input is held
//! until Ctrl-D.

use std::collections::VecDeque;

/// The size of each `fread`.
pub const PIECE_BYTES: usize = 1024;

/// The input for one record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// Its bytes.
    pub bytes: Vec<u8>,
    /// Whether this is a whole file, which is not split into key and value.
    pub is_file: bool,
}

/// Buffered input.
#[derive(Clone, Debug, Default)]
pub struct InputBuffer {
    /// Whole files, the next one first.
    files: VecDeque<Vec<u8>>,
    waiting: Vec<u8>,
    /// Bytes returned by `fread` but not yet split into records.
    read: Vec<u8>,
    is_terminal: bool,
    /// Set after the first Ctrl-D. Later lines arrive immediately, because the stream's EOF flag stays set.
    saw_end: bool,
    /// Whether the input has ended.
    pub has_ended: bool,
}

impl InputBuffer {
    /// An empty buffer for standard input.
    pub fn new(is_terminal: bool) -> InputBuffer {
        InputBuffer { is_terminal, ..InputBuffer::default() }
    }

    /// The lines of a file.
    pub fn lines(read: Vec<u8>) -> InputBuffer {
        InputBuffer { read, has_ended: true, ..InputBuffer::default() }
    }

    /// One record per file. Empty files are skipped.
    pub fn files(files: impl IntoIterator<Item = Vec<u8>>) -> InputBuffer {
        let files = files.into_iter().filter(|file| !file.is_empty()).collect();
        InputBuffer { files, has_ended: true, ..InputBuffer::default() }
    }

    /// Appends input.
    pub fn take(&mut self, data: &[u8]) {
        self.waiting.extend_from_slice(data);
        let whole = if self.saw_end { self.waiting.len() } else { self.waiting.len() / PIECE_BYTES * PIECE_BYTES };
        self.read.extend(self.waiting.drain(..whole));
    }

    /// Handles end of file. On a terminal, Ctrl-D with pending input only flushes that input.
    pub fn end(&mut self) {
        self.has_ended = !self.is_terminal || self.waiting.is_empty();
        self.saw_end = true;
        self.read.append(&mut self.waiting);
    }

    /// Whether kcat has data to process or has reached end of file.
    pub fn has_begun(&self) -> bool {
        self.has_ended || !self.read.is_empty()
    }

    /// The number of bytes read but not yet split into records.
    pub fn held_bytes(&self) -> usize {
        self.read.len()
    }

    /// If more than `held_bytes` are buffered, discards those and returns the next record's input.
    pub fn piece_behind(&mut self, held_bytes: usize, delimiter: &[u8]) -> Option<Piece> {
        if self.read.len() <= held_bytes {
            return None;
        }
        self.read.drain(..held_bytes);
        self.piece(delimiter)
    }

    /// Whether all input has been consumed.
    pub fn is_empty(&self) -> bool {
        self.has_ended && self.read.is_empty() && self.files.is_empty()
    }

    /// The next file, or the bytes up to the next delimiter. Empty pieces are skipped.
    pub fn piece(&mut self, delimiter: &[u8]) -> Option<Piece> {
        if let Some(bytes) = self.files.pop_front() {
            return Some(Piece { bytes, is_file: true });
        }
        loop {
            let found = self.read.windows(delimiter.len().max(1)).position(|window| window == delimiter);
            let bytes = match found {
                Some(at) => {
                    let mut piece: Vec<u8> = self.read.drain(..at + delimiter.len()).collect();
                    piece.truncate(at);
                    piece
                }
                None if self.has_ended => std::mem::take(&mut self.read),
                None => return None,
            };
            if !bytes.is_empty() {
                return Some(Piece { bytes, is_file: false });
            }
            found?;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pieces(reading: &mut InputBuffer) -> Vec<String> {
        let next = || reading.piece(b"\n").map(|piece| String::from_utf8(piece.bytes).unwrap());
        std::iter::from_fn(next).collect()
    }

    #[test]
    fn lines_stay_until_ctrl_d_and_then_come_at_once() {
        let mut typed = InputBuffer::new(true);
        typed.take(b"one\n");
        assert_eq!((pieces(&mut typed).len(), typed.has_begun()), (0, false));
        typed.end();
        assert_eq!((pieces(&mut typed), typed.has_ended), (vec!["one".to_owned()], false));
        typed.take(b"\ntwo\n");
        assert_eq!(pieces(&mut typed), ["two"]);
        typed.end();
        assert!(typed.has_ended && pieces(&mut typed).is_empty());
    }

    #[test]
    fn a_pipe_gives_whole_pieces_and_the_rest_at_its_end() {
        let mut piped = InputBuffer::new(false);
        piped.take("123\n".repeat(300).as_bytes());
        assert_eq!(pieces(&mut piped).len(), 256);
        piped.take(b"last");
        piped.end();
        let rest = pieces(&mut piped);
        assert_eq!((rest.len(), rest.last().map(String::as_str), piped.has_ended), (45, Some("last"), true));
    }
}
