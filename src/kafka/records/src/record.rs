//! Records and their encoding within a batch (`DefaultRecord`).
//!
//! Decoding is zero-copy, and consumes exactly the length that a record declares.

use bytes::{BufMut, Bytes};

use crate::varint::{get_varint, get_varlong, put_varint, put_varlong, size_of_varint, size_of_varlong};
use crate::{Limits, RecordError};

/// The minimum size of an encoded record, which has seven one-byte fields.
pub(crate) const MIN_RECORD_BYTES: usize = 7;
/// The maximum size of a record's length, attributes, timestamp delta and offset delta (`DefaultRecord.MAX_RECORD_OVERHEAD`).
const MAX_RECORD_OVERHEAD: usize = 21;

/// A record header (KIP-82). Headers are ordered, and keys may repeat.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordHeader {
    /// The header key. Decoding checks that it is UTF-8.
    pub key: Bytes,
    /// The header value, or `None` if it is null.
    pub value: Option<Bytes>,
}

/// A decoded record, with an absolute offset and timestamp.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// Absolute offset in the partition.
    pub offset: i64,
    /// The timestamp in milliseconds since the Unix epoch, or -1 if there is none.
    pub timestamp: i64,
    /// The key, or `None` if it is null.
    pub key: Option<Bytes>,
    /// The value. `None` is a tombstone in a compacted topic.
    pub value: Option<Bytes>,
    /// The headers, in order.
    pub headers: Vec<RecordHeader>,
}

impl Record {
    /// Returns the record's uncompressed size in bytes when encoded in a batch with this header.
    #[must_use]
    pub fn size_in(&self, batch: &crate::BatchHeader) -> usize {
        let parts = RecordParts {
            timestamp_delta: self.timestamp.wrapping_sub(batch.base_timestamp),
            offset_delta: self.offset.wrapping_sub(batch.base_offset) as i32,
            key: self.key.as_deref(),
            value: self.value.as_deref(),
            headers: &self.headers,
        };
        parts.size()
    }

    /// Whether the record deletes its key in a compacted topic.
    #[must_use]
    pub fn is_tombstone(&self) -> bool {
        self.value.is_none()
    }
}

/// An upper bound on the uncompressed size of a batch with only this record (`DefaultRecordBatch.estimateBatchSizeUpperBound`).
#[must_use]
pub fn record_size_upper_bound(key: Option<&[u8]>, value: Option<&[u8]>, headers: &[RecordHeader]) -> usize {
    crate::BATCH_OVERHEAD + MAX_RECORD_OVERHEAD + key_value_size(key, value, headers)
}

/// A record to encode, with its offset and timestamp relative to the batch.
#[derive(Clone, Copy)]
pub(crate) struct RecordParts<'a> {
    pub timestamp_delta: i64,
    pub offset_delta: i32,
    pub key: Option<&'a [u8]>,
    pub value: Option<&'a [u8]>,
    pub headers: &'a [RecordHeader],
}

impl RecordParts<'_> {
    /// The encoded size, including the length prefix.
    pub(crate) fn size(&self) -> usize {
        let body = self.body_size();
        size_of_varint(as_length(body)) + body
    }

    pub(crate) fn encode(&self, out: &mut impl BufMut) {
        put_varint(out, as_length(self.body_size()));
        out.put_u8(0);
        put_varlong(out, self.timestamp_delta);
        put_varint(out, self.offset_delta);
        put_nullable(out, self.key);
        put_nullable(out, self.value);
        put_varint(out, as_length(self.headers.len()));
        for header in self.headers {
            put_nullable(out, Some(&header.key));
            put_nullable(out, header.value.as_deref());
        }
    }

    fn body_size(&self) -> usize {
        1 + size_of_varlong(self.timestamp_delta)
            + size_of_varint(self.offset_delta)
            + key_value_size(self.key, self.value, self.headers)
    }
}

fn key_value_size(key: Option<&[u8]>, value: Option<&[u8]>, headers: &[RecordHeader]) -> usize {
    let headers_size: usize =
        headers.iter().map(|header| nullable_size(Some(&header.key)) + nullable_size(header.value.as_deref())).sum();
    nullable_size(key) + nullable_size(value) + size_of_varint(as_length(headers.len())) + headers_size
}

fn nullable_size(bytes: Option<&[u8]>) -> usize {
    bytes.map_or(1, |bytes| size_of_varint(as_length(bytes.len())) + bytes.len())
}

fn put_nullable(out: &mut impl BufMut, bytes: Option<&[u8]>) {
    put_varint(out, bytes.map_or(-1, |bytes| as_length(bytes.len())));
    out.put_slice(bytes.unwrap_or_default());
}

/// Converts a length to the format's `i32`. Panics if it does not fit.
pub(crate) fn as_length(length: usize) -> i32 {
    assert!(length <= i32::MAX as usize, "a record part of {length} bytes does not fit the format");
    length as i32
}

/// The batch header fields needed to decode records.
#[derive(Clone, Copy)]
pub(crate) struct RecordContext {
    pub base_offset: i64,
    pub last_offset_delta: i32,
    pub base_timestamp: i64,
    /// The timestamp of every record, if the batch uses `LogAppendTime`.
    pub append_timestamp: Option<i64>,
}

/// Reads records sequentially from a batch's decompressed body.
pub(crate) struct RecordReader<'a> {
    body: &'a Bytes,
    rest: &'a [u8],
    context: RecordContext,
    headers_left: u32,
    max_headers: u32,
}

impl<'a> RecordReader<'a> {
    pub(crate) fn new(body: &'a Bytes, context: RecordContext, limits: &Limits) -> Self {
        Self { body, rest: body, context, headers_left: limits.max_headers, max_headers: limits.max_headers }
    }

    pub(crate) fn is_at_end(&self) -> bool {
        self.rest.is_empty()
    }

    pub(crate) fn read(&mut self) -> Result<Record, RecordError> {
        let declared = get_varint(&mut self.rest)?;
        let declared = usize::try_from(declared).map_err(|_| RecordError::InvalidRecord("negative size"))?;
        let Some((mut input, tail_bytes)) = self.rest.split_at_checked(declared) else {
            return Err(RecordError::Truncated { needed: declared as u64, available: self.rest.len() as u64 });
        };
        self.rest = tail_bytes;
        let record = self.read_body(&mut input)?;
        if !input.is_empty() {
            return Err(RecordError::InvalidRecord("size differs from what was declared"));
        }
        Ok(record)
    }

    fn read_body(&mut self, input: &mut &[u8]) -> Result<Record, RecordError> {
        // The record's attributes byte is unused.
        take(input, 1)?;
        let timestamp = self.timestamp(get_varlong(input)?)?;
        let offset = self.offset(get_varint(input)?)?;
        let key = self.nullable(input)?;
        let value = self.nullable(input)?;
        let headers = self.headers(input)?;
        Ok(Record { offset, timestamp, key, value, headers })
    }

    fn timestamp(&self, delta: i64) -> Result<i64, RecordError> {
        if let Some(append_timestamp) = self.context.append_timestamp {
            return Ok(append_timestamp);
        }
        self.context.base_timestamp.checked_add(delta).ok_or(RecordError::InvalidRecord("timestamp out of range"))
    }

    fn offset(&self, delta: i32) -> Result<i64, RecordError> {
        if !(0..=self.context.last_offset_delta).contains(&delta) {
            return Err(RecordError::InvalidRecord("offset outside of its batch"));
        }
        Ok(self.context.base_offset + i64::from(delta))
    }

    /// Reads nullable bytes. As in Kafka, any negative length means null.
    fn nullable(&self, input: &mut &[u8]) -> Result<Option<Bytes>, RecordError> {
        match usize::try_from(get_varint(input)?) {
            Ok(length) => take(input, length).map(|bytes| Some(self.body.slice_ref(bytes))),
            Err(_) => Ok(None),
        }
    }

    fn headers(&mut self, input: &mut &[u8]) -> Result<Vec<RecordHeader>, RecordError> {
        let count = get_varint(input)?;
        let count = u32::try_from(count).map_err(|_| RecordError::InvalidRecord("negative number of headers"))?;
        if count as usize > input.len() {
            return Err(RecordError::InvalidRecord("more headers than bytes"));
        }
        self.headers_left = self
            .headers_left
            .checked_sub(count)
            .ok_or(RecordError::LimitExceeded { what: "record headers", limit: u64::from(self.max_headers) })?;
        (0..count).map(|_| self.header(input)).collect()
    }

    fn header(&self, input: &mut &[u8]) -> Result<RecordHeader, RecordError> {
        let Some(key) = self.nullable(input)? else {
            return Err(RecordError::InvalidRecord("negative header key size"));
        };
        if std::str::from_utf8(&key).is_err() {
            return Err(RecordError::HeaderKeyNotUtf8);
        }
        Ok(RecordHeader { key, value: self.nullable(input)? })
    }
}

fn take<'a>(input: &mut &'a [u8], length: usize) -> Result<&'a [u8], RecordError> {
    let Some((head, tail)) = input.split_at_checked(length) else {
        return Err(RecordError::Truncated { needed: length as u64, available: input.len() as u64 });
    };
    *input = tail;
    Ok(head)
}
