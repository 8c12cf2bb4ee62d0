//! Encodes and decodes `__share_group_state` records in Kafka's format (`ShareSnapshotValue`, `ShareUpdateValue`). Malformed
//! input returns an error.

use super::state::{DeliveryState, ShareKey, ShareState, StateBatch};
use crate::group::codec::{
    RecordError, get_i8, get_i16, get_i32, get_i64, get_list, get_string, get_tag_0, get_uuid, put_list, put_string,
    put_tag_0,
};
use bytes::{BufMut, Bytes, BytesMut};

const SNAPSHOT: i16 = 0;
const UPDATE: i16 = 1;

/// All of a share partition's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Snapshot {
    /// Incremented for each snapshot.
    pub(crate) epoch: i32,
    pub(crate) created_ms: i64,
    pub(crate) written_ms: i64,
    pub(crate) state: ShareState,
}

/// A share partition's state record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ShareRecord {
    /// The full state; `None` is a tombstone.
    Snapshot(Option<Snapshot>),
    /// An incremental update to the snapshot with this epoch. It has no state epoch.
    Update(i32, ShareState),
}

impl ShareRecord {
    /// Encodes the key and value.
    pub(crate) fn encode(&self, share_key: &ShareKey) -> (Bytes, Option<Bytes>) {
        let mut key = BytesMut::new();
        key.put_i16(if matches!(self, ShareRecord::Snapshot(_)) { SNAPSHOT } else { UPDATE });
        put_string(&mut key, &share_key.group);
        key.put_slice(share_key.topic_partition.0.as_bytes());
        key.put_i32(share_key.topic_partition.1);
        let mut value = BytesMut::new();
        value.put_i16(0);
        match self {
            ShareRecord::Snapshot(None) => return (key.freeze(), None),
            ShareRecord::Snapshot(Some(Snapshot { epoch, created_ms, written_ms, state })) => {
                value.put_i32(*epoch);
                value.put_i32(state.state_epoch);
                value.put_i32(state.leader_epoch);
                value.put_i64(state.start_offset);
                value.put_i64(*created_ms);
                value.put_i64(*written_ms);
                put_batches(&mut value, state);
            }
            ShareRecord::Update(epoch, state) => {
                value.put_i32(*epoch);
                value.put_i32(state.leader_epoch);
                value.put_i64(state.start_offset);
                put_batches(&mut value, state);
            }
        }
        (key.freeze(), Some(value.freeze()))
    }

    /// Decodes the key and value of a `__share_group_state` record.
    pub(crate) fn decode(key: &Bytes, value: Option<&Bytes>) -> Result<(ShareKey, ShareRecord), RecordError> {
        let mut key = key.clone();
        let kind = get_i16(&mut key)?;
        if !matches!(kind, SNAPSHOT | UPDATE) {
            return Err(RecordError::UnknownKey(kind));
        }
        let group = get_string(&mut key)?;
        let share_key = ShareKey { group, topic_partition: (get_uuid(&mut key)?, get_i32(&mut key)?) };
        let Some(value) = value else { return Ok((share_key, ShareRecord::Snapshot(None))) };
        let from = &mut value.clone();
        let version = get_i16(from)?;
        if version != 0 {
            return Err(RecordError::UnknownVersion(version));
        }
        let epoch = get_i32(from)?;
        let state_epoch = if kind == SNAPSHOT { get_i32(from)? } else { 0 };
        let (leader_epoch, start_offset) = (get_i32(from)?, get_i64(from)?);
        let times = if kind == SNAPSHOT { (get_i64(from)?, get_i64(from)?) } else { (0, 0) };
        let batches = get_list(from, get_batch)?;
        let complete = get_tag_0(from)?.map_or(Ok(-1), |mut field| get_i32(&mut field))?;
        let state = ShareState { state_epoch, leader_epoch, start_offset, complete, batches };
        let (created_ms, written_ms) = times;
        Ok((
            share_key,
            match kind {
                SNAPSHOT => ShareRecord::Snapshot(Some(Snapshot { epoch, created_ms, written_ms, state })),
                _ => ShareRecord::Update(epoch, state),
            },
        ))
    }
}

/// Writes the state batches, and the delivery complete count as a tagged field.
fn put_batches(out: &mut BytesMut, state: &ShareState) {
    put_list(out, state.batches.iter(), |out, batch| {
        out.put_i64(batch.first);
        out.put_i64(batch.last);
        out.put_i8(batch.delivery_state as i8);
        out.put_i16(batch.deliveries);
        put_tag_0(out, None);
    });
    let complete = state.complete.to_be_bytes();
    put_tag_0(out, (state.complete != -1).then_some(&complete[..]));
}

fn get_batch(from: &mut Bytes) -> Result<StateBatch, RecordError> {
    let (first, last) = (get_i64(from)?, get_i64(from)?);
    let delivery_state = DeliveryState::from_id(get_i8(from)?).ok_or(RecordError::BadLength)?;
    let deliveries = get_i16(from)?;
    get_tag_0(from)?;
    Ok(StateBatch { first, last, delivery_state, deliveries })
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_wire::Uuid;

    #[test]
    fn records_round_trip() {
        let share_key = ShareKey::new("workers", (Uuid::from_u128(7), 2));
        let batch = StateBatch { first: 3, last: 9, delivery_state: DeliveryState::Acknowledged, deliveries: 2 };
        let state = ShareState { state_epoch: 4, leader_epoch: 1, start_offset: 3, complete: 7, batches: vec![batch] };
        let snapshot = Snapshot { epoch: 5, created_ms: 10, written_ms: 11, state: state.clone() };
        let update = ShareState { state_epoch: 0, complete: -1, ..state };
        let records =
            [ShareRecord::Snapshot(Some(snapshot)), ShareRecord::Update(5, update), ShareRecord::Snapshot(None)];
        for record in records {
            let (key, value) = record.encode(&share_key);
            assert_eq!(ShareRecord::decode(&key, value.as_ref()), Ok((share_key.clone(), record)));
            let shorter = value.map(|value| value.slice(..value.len() - 1));
            assert!(shorter.is_none_or(|value| ShareRecord::decode(&key, Some(&value)).is_err()));
        }
    }
}
