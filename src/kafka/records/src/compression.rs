//! The compression type and timestamp type in a batch's attributes.
//!
//! The IDs and names match Kafka's, including the values of `compression.type` and `message.timestamp.type`.

use crate::RecordError;
use crate::codec::{self, Codec};

/// The compression type of a batch (`CompressionType`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Compression {
    /// No compression.
    #[default]
    None,
    /// gzip, with a level from 1 to 9, or -1 for the default.
    Gzip,
    /// Snappy in the xerial framing.
    Snappy,
    /// LZ4 frames of independent 64 KiB blocks.
    Lz4,
    /// Zstandard (KIP-110).
    Zstd,
}

impl Compression {
    /// All compression types, in order of ID.
    pub const ALL: [Self; 5] = [Self::None, Self::Gzip, Self::Snappy, Self::Lz4, Self::Zstd];

    /// The codec ID, stored in bits 0 to 2 of the batch attributes.
    #[must_use]
    pub fn id(self) -> i16 {
        self as i16
    }

    /// Looks up a codec by ID.
    ///
    /// # Errors
    /// [`RecordError::UnknownCompression`] if `id` is not in `0..=4`.
    pub fn from_id(id: i16) -> Result<Self, RecordError> {
        Self::ALL.into_iter().find(|codec| codec.id() == id).ok_or(RecordError::UnknownCompression(id))
    }

    /// Returns the name used in `compression.type`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Gzip => "gzip",
            Self::Snappy => "snappy",
            Self::Lz4 => "lz4",
            Self::Zstd => "zstd",
        }
    }

    /// Looks up a codec by name, which must be lowercase as in Kafka's configs.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|codec| codec.name() == name)
    }

    /// The codec's implementation.
    #[must_use]
    pub fn codec(self) -> &'static dyn Codec {
        codec::for_compression(self)
    }
}

/// The source of a batch's timestamps (`TimestampType`, KIP-32).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum TimestampType {
    /// The producer sets each record's timestamp.
    #[default]
    CreateTime,
    /// The leader sets one timestamp for the whole batch when it appends it.
    LogAppendTime,
}

impl TimestampType {
    /// Returns the name used in `message.timestamp.type` and in the tools' output.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::CreateTime => "CreateTime",
            Self::LogAppendTime => "LogAppendTime",
        }
    }

    /// Looks up a timestamp type by name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        [Self::CreateTime, Self::LogAppendTime].into_iter().find(|kind| kind.name() == name)
    }
}
