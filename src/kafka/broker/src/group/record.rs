//! Encodes and decodes `__consumer_offsets` records in Kafka's format (`CoordinatorRecordSerde`). Each group type encodes its
//! own values. Malformed input returns an error.

pub(crate) use super::committed::Committed;
use super::{
    classic::StoredGroup,
    codec::{RecordError, get_i16, get_i32, get_string, put_string},
    consumer::record::ConsumerRecord,
    share::record::ShareGroupRecord,
    streams::record::StreamsRecord,
};
use bytes::{BufMut, Bytes, BytesMut};

/// A decoded record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum GroupRecord {
    /// A committed offset; `None` is a tombstone.
    Offset { group: String, topic: String, partition: i32, value: Option<Committed> },
    /// A classic group; `None` is a tombstone.
    Classic { group: String, value: Option<StoredGroup> },
    /// A consumer group record.
    Consumer { group: String, record: ConsumerRecord },
    /// A share group record.
    Share { group: String, record: ShareGroupRecord },
    /// A streams group record.
    Streams { group: String, record: StreamsRecord },
}

const OFFSET_KEY_VERSION: i16 = 1;
const CLASSIC_KEY_VERSION: i16 = 2;

impl GroupRecord {
    /// The tombstone for an offset.
    pub(crate) fn offset_tombstone(group: &str, topic: &str, partition: i32) -> GroupRecord {
        GroupRecord::Offset { group: group.to_owned(), topic: topic.to_owned(), partition, value: None }
    }

    /// Encodes the key and value.
    pub(crate) fn encode(&self) -> (Bytes, Option<Bytes>) {
        let mut key = BytesMut::new();
        let value = match self {
            GroupRecord::Offset { group, topic, partition, value } => {
                key.put_i16(OFFSET_KEY_VERSION);
                put_string(&mut key, group);
                put_string(&mut key, topic);
                key.put_i32(*partition);
                value.as_ref().map(Committed::encode)
            }
            GroupRecord::Classic { group, value } => {
                key.put_i16(CLASSIC_KEY_VERSION);
                put_string(&mut key, group);
                value.as_ref().map(StoredGroup::encode)
            }
            GroupRecord::Consumer { group, record } => {
                key.put_i16(record.key_type());
                put_string(&mut key, group);
                record.encode(&mut key)
            }
            GroupRecord::Share { group, record } => {
                key.put_i16(record.key_type());
                put_string(&mut key, group);
                record.encode(&mut key)
            }
            GroupRecord::Streams { group, record } => {
                key.put_i16(record.key_type());
                put_string(&mut key, group);
                record.encode(&mut key)
            }
        };
        (key.freeze(), value)
    }

    /// Reads a record.
    pub(crate) fn decode(key: &Bytes, value: Option<&Bytes>) -> Result<GroupRecord, RecordError> {
        let mut key = key.clone();
        match get_i16(&mut key)? {
            0 | OFFSET_KEY_VERSION => {
                let (group, topic) = (get_string(&mut key)?, get_string(&mut key)?);
                let partition = get_i32(&mut key)?;
                let value = value.map(Committed::decode).transpose()?;
                Ok(GroupRecord::Offset { group, topic, partition, value })
            }
            CLASSIC_KEY_VERSION => {
                let group = get_string(&mut key)?;
                let value = value.map(StoredGroup::decode).transpose()?;
                Ok(GroupRecord::Classic { group, value })
            }
            key_type if ConsumerRecord::has(key_type) => {
                let group = get_string(&mut key)?;
                let record = ConsumerRecord::decode(key_type, &mut key, value)?;
                Ok(GroupRecord::Consumer { group, record })
            }
            key_type if ShareGroupRecord::has(key_type) => {
                let group = get_string(&mut key)?;
                let record = ShareGroupRecord::decode(key_type, &mut key, value)?;
                Ok(GroupRecord::Share { group, record })
            }
            key_type if StreamsRecord::has(key_type) => {
                let group = get_string(&mut key)?;
                let record = StreamsRecord::decode(key_type, &mut key, value)?;
                Ok(GroupRecord::Streams { group, record })
            }
            other => Err(RecordError::UnknownKey(other)),
        }
    }
}
