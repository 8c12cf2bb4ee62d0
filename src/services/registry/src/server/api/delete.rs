//! Deletes subjects and versions. A soft delete leaves the schema readable by its ID, and must precede a permanent delete.

use super::{Operation, Reply, call::Call};
use crate::{
    messages::msg,
    server::{
        error::{RestError, RestResult},
        json::int,
        store::{Key, Record, Value, Version},
    },
};
use ottla_schema::Json;

pub(super) fn version(call: &Call<'_>) -> RestResult<Reply> {
    let (store, subject, is_permanent) = (call.store, call.subject(), call.flag("permanent"));
    let version = match call.version(false) {
        Ok(version) if !is_permanent => version,
        _ => call.version(true)?,
    };
    let number = version.number;
    if version.is_deleted && !is_permanent {
        return Err(RestError::new(40406, msg!(server_version_soft_deleted, subject, number)));
    }
    call.check_writable()?;
    if !store.referrers(subject, number, is_permanent).is_empty() {
        return Err(RestError::referenced(subject, number));
    }
    if is_permanent && !version.is_deleted {
        return Err(RestError::new(40407, msg!(server_version_not_soft_deleted, subject, number)));
    }
    let records = match is_permanent {
        true => tombstones(call, &[version]),
        false => vec![store.version_record(subject, Version { is_deleted: true, ..version })],
    };
    Ok(Reply::new(number).after(Operation::DeleteVersion, records))
}

pub(super) fn subject(call: &Call<'_>) -> RestResult<Reply> {
    let (store, subject, is_permanent) = (call.store, call.subject(), call.flag("permanent"));
    call.require_subject(true)?;
    let versions: Vec<Version> = store.versions(subject, is_permanent).collect();
    let Some(latest) = versions.last() else {
        return Err(RestError::new(40404, msg!(server_subject_soft_deleted, subject)));
    };
    call.check_writable()?;
    for version in &versions {
        if store.referrers(subject, version.number, is_permanent).iter().any(|(other, _)| *other != subject) {
            return Err(RestError::referenced(subject, version.number));
        }
        if is_permanent && !version.is_deleted {
            return Err(RestError::new(40405, msg!(server_subject_not_soft_deleted, subject)));
        }
    }
    let records = match is_permanent {
        true => tombstones(call, &versions),
        false => vec![(Key::DeleteSubject(subject.to_owned()), Some(Value::DeleteSubject(latest.number)))],
    };
    let numbers = Json::Array(versions.iter().map(|version| int(version.number)).collect());
    Ok(Reply::new(numbers).after(Operation::DeleteSubject, records))
}

/// The tombstones for versions, and for the subject's settings if it has no other versions.
fn tombstones(call: &Call<'_>, versions: &[Version]) -> Vec<Record> {
    let (store, subject) = (call.store, call.subject());
    let mut keys: Vec<Key> = versions.iter().rev().map(|v| Key::Schema(subject.to_owned(), v.number)).collect();
    if store.versions(subject, true).count() == versions.len() {
        keys.extend(store.mode(Some(subject)).map(|_| Key::Mode(Some(subject.to_owned()))));
        keys.extend(store.config(Some(subject)).map(|_| Key::Config(Some(subject.to_owned()))));
    }
    keys.into_iter().map(|key| (key, None)).collect()
}
