//! Accessors for fields that the codec's structs lack. An absent field has its default value.

use bytes::Bytes;
use std::collections::BTreeMap;
use uuid::Uuid;

/// The `unknown_tagged_fields` map of a codec struct.
pub type TaggedFields = BTreeMap<i32, Bytes>;

/// A field added in a newer version: an integer of 1, 4 or 8 bytes, or a UUID.
#[derive(Debug, PartialEq, Eq)]
pub struct Added {
    /// The tag that stores the field in memory. It must be small enough that the decoder's guard does not reject it as an array
    /// length.
    pub(super) tag: u32,
    /// The encoded default value.
    pub(super) default: &'static [u8],
}

/// `ShareFetchRequest.ShareAcquireMode`: 0 acquires whole batches, and 1 enforces the record limit (KIP-1206).
pub const SHARE_ACQUIRE_MODE: Added = Added { tag: 900, default: &[0] };
/// `IsRenewAck` of ShareFetch and ShareAcknowledge requests (KIP-1222).
pub const IS_RENEW_ACK: Added = Added { tag: 901, default: &[0] };
/// `ShareAcknowledgeResponse.AcquisitionLockTimeoutMs` (KIP-1222).
pub const ACQUISITION_LOCK_TIMEOUT_MS: Added = Added { tag: 902, default: &[0; 4] };
/// `DeliveryCompleteCount` of a share partition's state (KIP-1226); -1 if it is not known.
pub const DELIVERY_COMPLETE_COUNT: Added = Added { tag: 903, default: &[0xff; 4] };
/// `DescribeShareGroupOffsetsResponse`'s lag of a partition (KIP-1226); -1 if it is not known.
pub const LAG: Added = Added { tag: 904, default: &[0xff; 8] };
/// `WritableTxnMarker.TransactionVersion` (KIP-1228).
pub const TRANSACTION_VERSION: Added = Added { tag: 905, default: &[0] };
/// The topic ID that replaces the topic name in OffsetCommit and OffsetFetch requests (KIP-848).
pub const TOPIC_ID: Added = Added { tag: 906, default: &[0; 16] };
/// `DescribeLogDirsResult.IsCordoned` (KIP-1066).
pub const IS_CORDONED: Added = Added { tag: 907, default: &[0] };
/// `AddRaftVoterRequest.AckWhenCommitted`.
pub const ACK_WHEN_COMMITTED: Added = Added { tag: 908, default: &[1] };

impl Added {
    /// Reads the field as a UUID.
    pub fn uuid(&self, fields: &TaggedFields) -> Uuid {
        fields.get(&(self.tag as i32)).and_then(|bytes| Uuid::from_slice(bytes).ok()).unwrap_or_default()
    }

    /// Sets the field to a UUID.
    pub fn set_uuid(&self, fields: &mut TaggedFields, id: Uuid) {
        fields.insert(self.tag as i32, Bytes::copy_from_slice(id.as_bytes()));
    }

    /// Reads the field as an integer.
    pub fn get(&self, fields: &TaggedFields) -> i64 {
        let bytes = fields.get(&(self.tag as i32)).map_or(self.default, |bytes| bytes);
        let bytes = if bytes.len() == self.default.len() { bytes } else { self.default };
        let sign_extension = if bytes.first().is_some_and(|byte| *byte >= 0x80) { -1 } else { 0 };
        bytes.iter().fold(sign_extension, |number, byte| (number << 8) | i64::from(*byte))
    }

    /// Sets the field to an integer, truncated to the field's size like a Java cast.
    pub fn set(&self, fields: &mut TaggedFields, value: i64) {
        let encoded = value.to_be_bytes();
        let bytes = &encoded[encoded.len() - self.default.len()..];
        if bytes == self.default {
            fields.remove(&(self.tag as i32));
        } else {
            fields.insert(self.tag as i32, Bytes::copy_from_slice(bytes));
        }
    }
}
