//! The files that `kafka-storage format` writes to a log directory, in Kafka's formats.

use super::{Voter, versions};
use crate::tools::scram::BootstrapUser;
use bytes::Bytes;
use ottla_records::{BatchBuilder, Compression, ControlType, TimestampType, varint::put_unsigned_varint};
use ottla_wire::{Uuid, java::uuid_text, scram::ScramKeys};
use std::collections::BTreeMap;

pub(super) fn meta_text(cluster_id: &str, directory_id: Uuid, node_id: &str) -> Bytes {
    let id = uuid_text(directory_id);
    Bytes::from(format!("#\nnode.id={node_id}\ndirectory.id={id}\nversion=1\ncluster.id={cluster_id}\n"))
}

/// A new cluster's bootstrap metadata records.
pub(super) struct BootstrapRecords {
    pub(super) metadata_level: i16,
    /// The levels of the features other than `metadata.version`, by name.
    pub(super) levels: BTreeMap<String, i16>,
    pub(super) users: Vec<BootstrapUser>,
}

impl BootstrapRecords {
    /// The levels in the order in which they are written: `metadata.version` first.
    fn levels(&self) -> impl Iterator<Item = (&str, i16)> {
        let others = self.levels.iter().map(|(name, level)| (name.as_str(), *level));
        std::iter::once((versions::METADATA_VERSION, self.metadata_level)).chain(others)
    }

    /// Formats the records like Java's `toString`.
    pub(super) fn text(&self) -> String {
        let level = |(name, level): (&str, i16)| format!("FeatureLevelRecord(name='{name}', featureLevel={level})");
        let signed =
            |bytes: &[u8]| bytes.iter().map(|byte| byte.cast_signed().to_string()).collect::<Vec<_>>().join(", ");
        let user = |user: &BootstrapUser| {
            let ScramKeys { stored, server } = user.credential.mechanism.keys(&user.credential.salted_password);
            format!(
                "UserScramCredentialRecord(name='{}', mechanism={}, salt=[{}], storedKey=[{}], serverKey=[{}], iterations={})",
                user.name,
                user.credential.mechanism.code(),
                signed(&user.credential.salt),
                signed(&stored),
                signed(&server),
                user.credential.iterations
            )
        };
        let records = self.levels().map(level).chain(self.users.iter().map(user));
        records.map(|record| format!("ApiMessageAndVersion({record} at version 0)")).collect::<Vec<_>>().join(", ")
    }

    /// The contents of `bootstrap.checkpoint`.
    pub(super) fn snapshot(&self, timestamp: i64) -> Bytes {
        let mut batch = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
        let records: Vec<Vec<u8>> = self.levels().map(level_record).chain(self.users.iter().map(user_record)).collect();
        records.iter().for_each(|record| batch.append(timestamp, None, Some(record), &[]));
        snapshot(timestamp, vec![batch.build(1, 0)], records.len() as i64)
    }
}

/// Encodes a `FeatureLevelRecord` (frame version 1, record type 12, version 0).
fn level_record((name, level): (&str, i16)) -> Vec<u8> {
    let mut record = vec![1, 12, 0];
    put_compact_bytes(&mut record, name.as_bytes());
    record.extend_from_slice(&level.to_be_bytes());
    record.push(0);
    record
}

/// Encodes a `UserScramCredentialRecord` (frame version 1, record type 11, version 0).
fn user_record(user: &BootstrapUser) -> Vec<u8> {
    let credential = &user.credential;
    let ScramKeys { stored, server } = credential.mechanism.keys(&credential.salted_password);
    let mut record = vec![1, 11, 0];
    put_compact_bytes(&mut record, user.name.as_bytes());
    record.extend_from_slice(&credential.mechanism.code().to_be_bytes());
    [&credential.salt, &stored, &server].into_iter().for_each(|bytes| put_compact_bytes(&mut record, bytes));
    record.extend_from_slice(&credential.iterations.to_be_bytes());
    record.push(0);
    record
}

/// Writes a compact string or byte array.
fn put_compact_bytes(out: &mut Vec<u8>, bytes: &[u8]) {
    put_unsigned_varint(out, bytes.len() as u32 + 1);
    out.extend_from_slice(bytes);
}

fn control_batch(timestamp: i64, offset: i64, kind: ControlType, value: &[u8]) -> Bytes {
    let mut batch = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
    batch.set_control(true);
    batch.append(timestamp, Some(&kind.key()), Some(value), &[]);
    batch.build(offset, 0)
}

/// Wraps batches in a snapshot header and footer.
fn snapshot(timestamp: i64, batches: Vec<Bytes>, records: i64) -> Bytes {
    // Version 0, a zero `lastContainedLogTimestamp` and no tagged fields.
    let mut file = control_batch(timestamp, 0, ControlType::SnapshotHeader, &[0; 11]).to_vec();
    batches.iter().for_each(|batch| file.extend_from_slice(batch));
    file.extend_from_slice(&control_batch(timestamp, records + 1, ControlType::SnapshotFooter, &[0, 0, 0]));
    file.into()
}

/// The snapshot with the initial voter set (KIP-853).
pub(super) fn voters_snapshot(timestamp: i64, voters: &[Voter]) -> Bytes {
    let version = control_batch(timestamp, 1, ControlType::KRaftVersion, &[0, 0, 0, 1, 0]);
    let mut value = vec![0, 0, u8::try_from(voters.len() + 1).unwrap_or(u8::MAX)];
    for voter in voters {
        value.extend_from_slice(&voter.id.to_be_bytes());
        value.extend_from_slice(voter.directory.as_bytes());
        value.push(2);
        put_compact_bytes(&mut value, b"CONTROLLER");
        put_compact_bytes(&mut value, voter.host.as_bytes());
        value.extend_from_slice(&voter.port.to_be_bytes());
        // The endpoint's empty tagged fields, the `kraft.version` range 0 to 1, then empty tagged fields for the range and the
        // voter.
        value.extend_from_slice(&[0, 0, 0, 0, 1, 0, 0]);
    }
    value.push(0);
    snapshot(timestamp, vec![version, control_batch(timestamp, 2, ControlType::KRaftVoters, &value)], 2)
}
