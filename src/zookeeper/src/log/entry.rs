//! A transaction as it stands in a log file (`FileTxnLog`): a checksum, the transaction with its length, an end mark.

use crate::digest::adler32;
use crate::jute::{Reader, Record, Writer};
use crate::txn::Txn;
use bytes::Bytes;

/// `ZKLG`.
const MAGIC: i32 = 0x5a4b_4c47;
const VERSION: i32 = 2;
const HEADER_BYTES: usize = 16;
const END: u8 = 0x42;

/// What a log file begins with.
pub(super) fn header() -> Bytes {
    let mut writer = Writer::default();
    writer.int(MAGIC).int(VERSION).long(0);
    writer.finish()
}

/// A transaction's entry.
pub(super) fn encode(txn: &Txn) -> Bytes {
    let txn = Writer::record(txn);
    let mut writer = Writer::default();
    writer.long(i64::from(adler32(&txn))).buffer(Some(&txn)).raw(&[END]);
    writer.finish()
}

/// The next entry; none at the end, at the zeros that ZooKeeper keeps room with, and at what is damaged.
fn next(reader: &mut Reader) -> Option<Txn> {
    let sum = reader.long().ok()?;
    let txn = reader.buffer().ok()??;
    let whole = !txn.is_empty() && reader.raw(1).ok()?[0] == END && sum == i64::from(adler32(&txn));
    Txn::read(&mut Reader::new(txn)).ok().filter(|_| whole)
}

fn entries(file: Bytes) -> Option<Reader> {
    let mut reader = Reader::new(file);
    let header = reader.raw(HEADER_BYTES).ok()?;
    header.starts_with(&MAGIC.to_be_bytes()).then_some(reader)
}

/// The transactions of a file, up to the first that is damaged.
pub(super) fn read_all(file: Bytes) -> Vec<Txn> {
    let Some(mut reader) = entries(file) else { return Vec::new() };
    std::iter::from_fn(|| next(&mut reader)).collect()
}

/// How long a file is with the transactions up to this one.
pub(super) fn len_until(file: Bytes, zxid: i64) -> u64 {
    let len = file.len();
    let Some(mut reader) = entries(file) else { return 0 };
    let mut kept = HEADER_BYTES;
    while next(&mut reader).is_some_and(|txn| txn.zxid <= zxid) {
        kept = len - reader.left();
    }
    kept as u64
}
