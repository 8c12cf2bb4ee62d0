//! The partial extent at the end of a file.
//!
//! It is split into pieces. All but the last are full and immutable, so appending to a cloned file copies little data.

use std::sync::Arc;

/// The size of a piece in bytes.
const PIECE_BYTES: usize = 1024;

/// The bytes after a file's last full extent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Tail {
    full: Vec<Arc<[u8]>>,
    last: Vec<u8>,
}

impl Tail {
    pub(super) fn len(&self) -> usize {
        self.full.len() * PIECE_BYTES + self.last.len()
    }

    /// Appends as much of `data` as fits in the current piece, and returns the rest.
    pub(super) fn append<'d>(&mut self, data: &'d [u8]) -> &'d [u8] {
        let (head, remainder) = data.split_at(data.len().min(PIECE_BYTES - self.last.len()));
        if head.len() == PIECE_BYTES {
            self.full.push(head.into());
            return remainder;
        }
        reserve(&mut self.last, head.len());
        self.last.extend_from_slice(head);
        if self.last.len() == PIECE_BYTES {
            self.full.push(std::mem::take(&mut self.last).into());
        }
        remainder
    }

    pub(super) fn truncate(&mut self, len: usize) {
        let (index, within) = (len / PIECE_BYTES, len % PIECE_BYTES);
        match self.full.get(index) {
            Some(piece) => {
                self.last = piece[..within].to_vec();
                self.full.truncate(index);
            }
            None => self.last.truncate(within),
        }
    }

    /// The bytes from offset `from` to the end of its piece.
    pub(super) fn chunk(&self, from: usize) -> &[u8] {
        let piece = self.full.get(from / PIECE_BYTES).map_or(&self.last[..], |piece| &piece[..]);
        &piece[from % PIECE_BYTES..]
    }

    /// A copy of all bytes.
    pub(super) fn bytes(&self) -> Vec<u8> {
        self.joined_with(&[])
    }

    /// A copy of the bytes, followed by `extra`.
    pub(super) fn joined_with(&self, extra: &[u8]) -> Vec<u8> {
        let mut buffer = Vec::with_capacity(self.len() + extra.len());
        self.full.iter().for_each(|piece| buffer.extend_from_slice(piece));
        buffer.extend_from_slice(&self.last);
        buffer.extend_from_slice(extra);
        buffer
    }
}

/// Reserves capacity for `extra` bytes. The capacity grows by doubling, so small files stay small.
fn reserve(piece: &mut Vec<u8>, extra: usize) {
    let required = piece.len() + extra;
    if required > piece.capacity() {
        piece.reserve_exact(required.next_power_of_two().min(PIECE_BYTES) - piece.len());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn append_and_truncate_match_a_vec() {
        let (mut tail, mut expected, mut next) = (Tail::default(), Vec::new(), 0_u8);
        for (extra, new_len) in
            [(1, 1), (1_023, 1_024), (5_000, 5_000), (90, 3_000), (1, 2_048), (16_400, 18_000), (7, 0), (100, 99)]
        {
            let data: Vec<u8> = std::iter::repeat_with(|| {
                next = next.wrapping_add(7);
                next
            })
            .take(extra)
            .collect();
            let mut rest = &data[..];
            while !rest.is_empty() {
                rest = tail.append(rest);
            }
            expected.extend_from_slice(&data);
            tail.truncate(new_len);
            expected.truncate(new_len);
            assert_eq!((tail.len(), tail.bytes()), (expected.len(), expected.clone()));
            let mut parts = Vec::new();
            while parts.len() < expected.len() {
                parts.extend_from_slice(tail.chunk(parts.len()));
            }
            assert!(parts == expected && tail.last.capacity() <= PIECE_BYTES);
        }
    }

    #[test]
    fn clones_share_full_pieces_after_an_append() {
        let mut tail = Tail::default();
        let mut rest = &[1; 20_000][..];
        while !rest.is_empty() {
            rest = tail.append(rest);
        }
        let before = tail.clone();
        tail.append(b"more");
        assert!(before.full.iter().zip(&tail.full).all(|(one, other)| Arc::ptr_eq(one, other)));
        assert_eq!(before.full.len(), 19);
    }
}
