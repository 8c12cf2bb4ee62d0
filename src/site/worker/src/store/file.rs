//! The file format for downloading a lab and opening it in any browser. A truncated
//! or malformed file is reported and not opened.

use crate::messages::msg;
use thiserror::Error;

use bytes::Bytes;
use ottla_lab::DiskContents;
use ottla_world::DiskChange;
use serde_json::json;
use std::collections::BTreeMap;

use super::{
    entry,
    format_1::{self, Format1File},
    record::{LabRecord, SavePoint, Unreadable},
    stored_lab::{LabAssembler, StoredLab},
};

/// The file's magic bytes.
const MAGIC: &[u8] = b"ottla-lab/2\n";
/// The maximum size of a piece, in bytes. A chunk is 32 KiB, a block slightly more, and a record much less.
const MAX_PIECE_BYTES: usize = 1 << 20;
/// The size of a piece's header, which holds its kind and length.
const HEAD_BYTES: usize = 5;

/// The kind of a piece.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece {
    /// The lab's record.
    Record = 1,
    /// A chunk.
    Chunk = 2,
    /// A block of entries.
    Block = 3,
    /// The end marker.
    End = 4,
}

/// An error from reading a lab file.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum FileError {
    /// The file is not a lab file.
    #[error("{}", msg!(error_file_foreign))]
    Foreign,
    /// The file is truncated.
    #[error("{}", msg!(error_file_truncated))]
    Short,
    /// It holds a lab that can't be opened.
    #[error(transparent)]
    Lab(#[from] Unreadable),
}

/// The file's first bytes.
pub fn begin() -> Vec<u8> {
    MAGIC.to_vec()
}

/// Encodes the header of a piece.
pub fn head(piece: Piece, len: usize) -> Vec<u8> {
    let len = u32::try_from(len).unwrap_or(u32::MAX);
    [&[piece as u8][..], &len.to_le_bytes()].concat()
}

/// Converts a format 1 lab to pieces, without the end marker. Unreadable metadata is included verbatim.
pub fn from_format_1(lab: &str, meta: &str, files: &[Format1File]) -> Vec<(Piece, Bytes)> {
    let record = |blocks, bytes| match format_1::read(meta, &[]) {
        Ok(stored) => LabRecord::new(lab, 0, bytes, SavePoint { from: 0, to: blocks, meta: stored.meta }).to_text(),
        Err(_) => json!({ "lab": lab, "damaged": meta }).to_string(),
    };
    pieces(&format_1::contents(files), record)
}

/// Converts a lab to pieces, without the end marker. Unlike the stored pieces, they hold nothing of deleted files.
pub fn from_stored(lab: &str, saved_ms: i64, stored: &StoredLab) -> Vec<(Piece, Bytes)> {
    let save_point = |blocks| SavePoint { from: 0, to: blocks, meta: stored.meta.clone() };
    pieces(&stored.disks, |blocks, bytes| LabRecord::new(lab, saved_ms, bytes, save_point(blocks)).to_text())
}

/// `record` gets the number of blocks, and the size of the files in bytes.
fn pieces(disks: &DiskContents, record: impl FnOnce(u64, u64) -> String) -> Vec<(Piece, Bytes)> {
    let contents = || disks.iter().flat_map(|(host, files)| files.iter().map(move |file| (host, file)));
    let changes: Vec<_> = contents()
        .map(|(host, (path, content))| {
            let (extents, tail) = (content.extents().to_vec(), content.tail());
            (host.clone(), DiskChange::Written { path: path.clone(), start: 0, extents, tail })
        })
        .collect();
    let blocks = entry::encode(&changes);
    let bytes = contents().map(|(_, (_, content))| content.len()).sum();
    let chunks = contents().flat_map(|(_, (_, content))| content.extents());
    let chunks: BTreeMap<_, _> = chunks.map(|extent| (extent.hash(), extent.bytes().clone())).collect();
    let mut pieces = vec![(Piece::Record, record(blocks.len() as u64, bytes).into())];
    pieces.extend(chunks.into_values().map(|data| (Piece::Chunk, data)));
    pieces.extend(blocks.into_iter().map(|data| (Piece::Block, data.into())));
    pieces
}

/// An incremental reader of lab files.
#[derive(Debug, Default)]
pub struct Reader {
    buffer: Vec<u8>,
    has_magic: bool,
    lab: Option<LabAssembler>,
    ended: bool,
}

impl Reader {
    /// Consumes the file's next bytes.
    ///
    /// # Errors
    /// See [`FileError`].
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), FileError> {
        self.buffer.extend_from_slice(bytes);
        let mut at = 0;
        if !self.has_magic {
            let seen = self.buffer.len().min(MAGIC.len());
            if self.buffer[..seen] != MAGIC[..seen] {
                return Err(FileError::Foreign);
            }
            if seen < MAGIC.len() {
                return Ok(());
            }
            (self.has_magic, at) = (true, MAGIC.len());
        }
        while let Some(head) = self.buffer.get(at..at + HEAD_BYTES) {
            let (kind, len) = (head[0], u32::from_le_bytes([head[1], head[2], head[3], head[4]]) as usize);
            if len > MAX_PIECE_BYTES || self.ended {
                return Err(FileError::Foreign);
            }
            let Some(piece) = self.buffer.get(at + HEAD_BYTES..at + HEAD_BYTES + len) else { break };
            match (kind, &mut self.lab) {
                (1, None) => self.lab = Some(LabAssembler::new(&String::from_utf8_lossy(piece))?),
                (2, Some(lab)) => lab.chunk(piece.to_vec()),
                (3, Some(lab)) => lab.block(piece)?,
                (4, Some(_)) => self.ended = true,
                _ => return Err(FileError::Foreign),
            }
            at += HEAD_BYTES + len;
        }
        self.buffer.drain(..at);
        Ok(())
    }

    /// The id of the lab's lesson, or `sandbox`.
    pub fn lab(&self) -> &str {
        self.lab.as_ref().map_or("", LabAssembler::lab)
    }

    /// Returns the lab in the file.
    ///
    /// # Errors
    /// Fails if the file is truncated or incomplete.
    pub fn finish(self) -> Result<StoredLab, FileError> {
        let lab = self.lab.filter(|_| self.ended).ok_or(FileError::Short)?;
        Ok(lab.finish()?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::format_1::Format1File;

    fn encode(pieces: &[(Piece, Bytes)]) -> Vec<u8> {
        let all = pieces.iter().flat_map(|(piece, data)| [head(*piece, data.len()), data.to_vec()].concat());
        begin().into_iter().chain(all).collect()
    }

    fn read(bytes: &[u8], read_bytes: usize) -> Result<StoredLab, FileError> {
        let mut reader = Reader::default();
        bytes.chunks(read_bytes).try_for_each(|part| reader.feed(part))?;
        reader.finish()
    }

    #[test]
    fn a_lab_file_round_trips_and_damage_is_reported() {
        let meta = r#"{"config":{"brokers":3},"now_us":5,"terminals":2,"goals":[]}"#;
        let data = (0..65_536_u32).map(|n| (n / 256) as u8).collect();
        let file = Format1File { host: "h".into(), path: "p".into(), len: 65_536, extents: vec![(0, data)] };
        let mut pieces = from_format_1("acks", meta, std::slice::from_ref(&file));
        pieces.push((Piece::End, Bytes::new()));
        let whole = encode(&pieces);
        for read_bytes in [7, 100_000] {
            assert_eq!(read(&whole, read_bytes).unwrap(), format_1::read(meta, std::slice::from_ref(&file)).unwrap());
        }
        let errors = [
            (whole[..whole.len() - 5].to_vec(), FileError::Short),
            (whole[..70].to_vec(), FileError::Short),
            (b"{\"lessons\":{}}".to_vec(), FileError::Foreign),
            ([&whole[..], b"\x02\x00\x00\x00\x00"].concat(), FileError::Foreign),
            (Vec::new(), FileError::Short),
        ];
        for (bytes, error) in errors {
            assert_eq!(read(&bytes, 1000), Err(error));
        }
        let damaged = encode(&from_format_1("acks", "{", &[file]));
        assert!(matches!(read(&damaged, 1000), Err(FileError::Lab(_))));
    }
}
