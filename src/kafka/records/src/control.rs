//! Control records: transaction markers and KRaft's internal records.
//!
//! The transaction coordinator writes markers, consumers use them to skip aborted records, and the dump tools print them. Keys
//! and values with a newer version are parsed as version 0 (`ControlRecordType`).

use bytes::{Buf, BufMut, Bytes, BytesMut};

use crate::{BatchBuilder, Compression, NO_SEQUENCE, Record, RecordError, TimestampType};

const KEY_VERSION: i16 = 0;
const KEY_BYTES: u64 = 4;
const MARKER_VERSION: i16 = 0;
const MARKER_BYTES: u64 = 6;

/// The type of a control record, stored in its key after the version (`ControlRecordType`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ControlType {
    /// A transaction was aborted.
    Abort,
    /// A transaction was committed.
    Commit,
    /// The start of a new Raft leader's epoch (KIP-595).
    LeaderChange,
    /// First record of a snapshot (KIP-630).
    SnapshotHeader,
    /// Last record of a snapshot (KIP-630).
    SnapshotFooter,
    /// The `kraft.version` level (KIP-853).
    KRaftVersion,
    /// The voter set (KIP-853).
    KRaftVoters,
    /// An unknown type, which is ignored.
    Unknown(i16),
}

impl ControlType {
    /// The type ID stored in the key.
    #[must_use]
    pub fn id(self) -> i16 {
        match self {
            Self::Abort => 0,
            Self::Commit => 1,
            Self::LeaderChange => 2,
            Self::SnapshotHeader => 3,
            Self::SnapshotFooter => 4,
            Self::KRaftVersion => 5,
            Self::KRaftVoters => 6,
            Self::Unknown(id) => id,
        }
    }

    /// Looks up a type by ID.
    #[must_use]
    pub fn from_id(id: i16) -> Self {
        match id {
            0 => Self::Abort,
            1 => Self::Commit,
            2 => Self::LeaderChange,
            3 => Self::SnapshotHeader,
            4 => Self::SnapshotFooter,
            5 => Self::KRaftVersion,
            6 => Self::KRaftVoters,
            id => Self::Unknown(id),
        }
    }

    /// The key of a control record of this type.
    #[must_use]
    pub fn key(self) -> Bytes {
        let mut key = BytesMut::with_capacity(KEY_BYTES as usize);
        key.put_i16(KEY_VERSION);
        key.put_i16(self.id());
        key.freeze()
    }

    /// Parses the key of a control record.
    ///
    /// # Errors
    /// The key is missing, is too short or has a negative version.
    pub fn parse_key(key: Option<&[u8]>) -> Result<Self, RecordError> {
        let mut input = strip_version(key, KEY_BYTES)?;
        Ok(Self::from_id(input.get_i16()))
    }
}

/// The record that ends a transaction in a partition (`EndTransactionMarker`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EndTransactionMarker {
    /// True for a commit, false for an abort.
    pub committed: bool,
    /// The epoch of the transaction coordinator that wrote the marker. It is used to fence older coordinators.
    pub coordinator_epoch: i32,
}

impl EndTransactionMarker {
    /// Returns the marker's control record type.
    #[must_use]
    pub fn control_type(&self) -> ControlType {
        if self.committed { ControlType::Commit } else { ControlType::Abort }
    }

    /// Encodes the key of the control record.
    #[must_use]
    pub fn key(&self) -> Bytes {
        self.control_type().key()
    }

    /// Encodes the value of the control record.
    #[must_use]
    pub fn value(&self) -> Bytes {
        let mut value = BytesMut::with_capacity(MARKER_BYTES as usize);
        value.put_i16(MARKER_VERSION);
        value.put_i32(self.coordinator_epoch);
        value.freeze()
    }

    /// Reads the marker from a control record.
    ///
    /// # Errors
    /// The record is not a commit or abort marker, or its key or value is too short or has a negative version.
    pub fn parse(record: &Record) -> Result<Self, RecordError> {
        let committed = match ControlType::parse_key(record.key.as_deref())? {
            ControlType::Commit => true,
            ControlType::Abort => false,
            _ => return Err(RecordError::InvalidRecord("not an end transaction marker")),
        };
        let mut input = strip_version(record.value.as_deref(), MARKER_BYTES)?;
        Ok(Self { committed, coordinator_epoch: input.get_i32() })
    }

    /// Builds a 78-byte control batch with only this marker (`MemoryRecords.withEndTransactionMarker`). `timestamp` is in
    /// milliseconds.
    #[must_use]
    pub fn batch(&self, producer_id: i64, producer_epoch: i16, timestamp: i64) -> Bytes {
        let mut builder = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
        builder.set_producer(producer_id, producer_epoch, NO_SEQUENCE);
        builder.set_transactional(true);
        builder.set_control(true);
        builder.append(timestamp, Some(&self.key()), Some(&self.value()), &[]);
        builder.build(0, crate::NO_PARTITION_LEADER_EPOCH)
    }
}

/// Checks the length and version prefix, and returns the bytes after the version.
fn strip_version(bytes: Option<&[u8]>, needed: u64) -> Result<&[u8], RecordError> {
    let mut input = bytes.unwrap_or_default();
    if (input.len() as u64) < needed {
        return Err(RecordError::Truncated { needed, available: input.len() as u64 });
    }
    if input.get_i16() < 0 {
        return Err(RecordError::InvalidRecord("negative version of a control record"));
    }
    Ok(input)
}
