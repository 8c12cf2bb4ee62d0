//! Errors from parsing and decoding record batches.
//!
//! Brokers use [`RecordError::is_corrupt`] to choose the error code.

/// An error parsing or decoding a record batch.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RecordError {
    /// The input is truncated.
    #[error("truncated: {needed} bytes needed, {available} available")]
    Truncated {
        /// The number of bytes required.
        needed: u64,
        /// The number of bytes available.
        available: u64,
    },
    /// The declared batch size is smaller than the header (`DefaultRecordBatch.ensureValid`).
    #[error("Record batch is corrupt (the size {0} is smaller than the minimum allowed overhead 61)")]
    TooSmall(i64),
    /// The magic byte is not the expected one: 2 for a batch, or 0 or 1 for a legacy message. Kafka 4 dropped magic 0 and 1 for
    /// writes (KIP-724).
    #[error("unsupported record batch magic {0}")]
    UnsupportedMagic(i8),
    /// A header field has an invalid value.
    #[error("invalid batch header field {field}: {value}")]
    InvalidField {
        /// The field's name in Kafka.
        field: &'static str,
        /// The invalid value.
        value: i64,
    },
    /// The checksum does not match (`DefaultRecordBatch.ensureValid`).
    #[error("Record is corrupt (stored crc = {stored}, computed crc = {computed})")]
    CrcMismatch {
        /// The checksum stored in the header.
        stored: u32,
        /// The checksum computed from the data.
        computed: u32,
    },
    /// The compression type ID is not in `0..=4`.
    #[error("Unknown compression type id: {0}")]
    UnknownCompression(i16),
    /// The compressed data is corrupt.
    #[error("cannot decompress {codec}: {reason}")]
    Decompression {
        /// Name of the codec.
        codec: &'static str,
        /// The decoder's error message.
        reason: String,
    },
    /// A varint longer than its type allows (`ByteUtils.readVarint`).
    #[error("varint is too long")]
    VarintTooLong,
    /// A malformed record (`DefaultRecord.readFrom`).
    #[error("invalid record: {0}")]
    InvalidRecord(&'static str),
    /// A header key that is not UTF-8.
    #[error("invalid record: header key is not UTF-8")]
    HeaderKeyNotUtf8,
    /// Decoding would exceed one of the [`crate::Limits`].
    #[error("{what} exceed the limit of {limit}")]
    LimitExceeded {
        /// The quantity that exceeded its limit.
        what: &'static str,
        /// The limit.
        limit: u64,
    },
}

impl RecordError {
    /// Whether Kafka would answer `CORRUPT_MESSAGE` (the batch itself is damaged) rather than `INVALID_RECORD`.
    #[must_use]
    pub fn is_corrupt(&self) -> bool {
        matches!(
            self,
            Self::Truncated { .. } | Self::TooSmall(_) | Self::UnsupportedMagic(_) | Self::CrcMismatch { .. }
        )
    }
}
