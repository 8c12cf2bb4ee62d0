//! The transaction log format (`FileTxnLog`). Each entry has a checksum, a length-prefixed transaction and an end marker.

use crate::digest::adler32;
use crate::jute::{Reader, Record, Writer};
use crate::txn::Txn;
use bytes::Bytes;

/// The magic number of a transaction log file: `ZKLG` in ASCII.
const MAGIC: i32 = 0x5a4b_4c47;
const VERSION: i32 = 2;
const HEADER_BYTES: usize = 16;
const END: u8 = 0x42;

/// The log file header.
pub(super) fn header() -> Bytes {
    let mut writer = Writer::default();
    writer.int(MAGIC).int(VERSION).long(0);
    writer.finish()
}

/// Encodes a transaction as a log entry.
pub(super) fn encode(txn: &Txn) -> Bytes {
    let txn = Writer::record(txn);
    let mut writer = Writer::default();
    writer.long(i64::from(adler32(&txn))).buffer(Some(&txn)).raw(&[END]);
    writer.finish()
}

/// Reads the next entry. Returns `None` at EOF, at ZooKeeper's zero padding or at a corrupt entry.
fn next(reader: &mut Reader) -> Option<Txn> {
    let checksum = reader.long().ok()?;
    let txn = reader.buffer().ok()??;
    let is_intact = !txn.is_empty() && reader.raw(1).ok()?[0] == END && checksum == i64::from(adler32(&txn));
    Txn::read(&mut Reader::new(txn)).ok().filter(|_| is_intact)
}

fn entries(file: Bytes) -> Option<Reader> {
    let mut reader = Reader::new(file);
    let header = reader.raw(HEADER_BYTES).ok()?;
    header.starts_with(&MAGIC.to_be_bytes()).then_some(reader)
}

/// Reads a file's transactions up to the first corrupt entry.
pub(super) fn read_all(file: Bytes) -> Vec<Txn> {
    let Some(mut reader) = entries(file) else { return Vec::new() };
    std::iter::from_fn(|| next(&mut reader)).collect()
}

/// The length of the file up to and including transaction `zxid`.
pub(super) fn len_until(file: Bytes, zxid: i64) -> u64 {
    let len = file.len();
    let Some(mut reader) = entries(file) else { return 0 };
    let mut valid_len = HEADER_BYTES;
    while next(&mut reader).is_some_and(|txn| txn.zxid <= zxid) {
        valid_len = len - reader.left();
    }
    valid_len as u64
}
