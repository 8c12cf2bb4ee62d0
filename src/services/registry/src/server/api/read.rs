//! Lists and fetches subjects, versions and schemas.

use super::{Reply, call::Call};
use crate::server::{
    error::{RestError, RestResult},
    json::{int, object, optional},
    store::{Store, StoredSchema, Version},
};
use ottla_schema::Json;
use std::collections::BTreeSet;

/// The members that describe a version, without its state.
pub(super) fn version_members(store: &Store, subject: &str, version: Version) -> Vec<(&'static str, Json)> {
    let schema = store.schema_of(version);
    let mut members = vec![("subject", subject.into()), ("version", int(version.number)), ("id", int(version.id))];
    members.push(("guid", schema.guid.to_string().as_str().into()));
    members.extend(schema.source.members());
    members
}

fn full_version_members(store: &Store, subject: &str, version: Version) -> Vec<(&'static str, Json)> {
    let mut members = version_members(store, subject, version);
    members.extend([("ts", version.timestamp_ms.into()), ("deleted", version.is_deleted.into())]);
    members
}

/// The subjects that `subjectPrefix` selects. The prefixes of the default context and of all contexts select every subject.
fn matching_subjects<'a>(call: &Call<'a>) -> impl Iterator<Item = &'a str> {
    let prefix = call.request.parameter("subjectPrefix").unwrap_or_default();
    let prefix = prefix.trim_start_matches(":*:").trim_start_matches(":.:").to_owned();
    call.store.subjects().filter(move |subject| subject.starts_with(&prefix))
}

pub(super) fn subjects(call: &Call<'_>) -> RestResult<Reply> {
    let (deleted, deleted_only) = (call.flag("deleted"), call.flag("deletedOnly"));
    let is_listed = |subject: &&str| match deleted_only {
        true => !call.store.has_subject(subject, false),
        false => call.store.has_subject(subject, deleted),
    };
    call.page(matching_subjects(call).filter(is_listed).map(Json::from))
}

pub(super) fn versions(call: &Call<'_>) -> RestResult<Reply> {
    let (as_negative, deleted_only) = (call.flag("deletedAsNegative"), call.flag("deletedOnly"));
    let deleted = call.flag("deleted") || deleted_only;
    call.require_subject(deleted)?;
    let versions = call.store.versions(call.subject(), deleted || as_negative);
    let listed = versions.filter(|version| version.is_deleted || !deleted_only || as_negative);
    call.page(
        listed.map(|version| int(if as_negative && version.is_deleted { -version.number } else { version.number })),
    )
}

pub(super) fn version(call: &Call<'_>) -> RestResult<Reply> {
    let version = call.version(call.flag("deleted"))?;
    let mut members = full_version_members(call.store, call.subject(), version);
    format_schema(call, call.store.schema_of(version), &mut members);
    Ok(Reply::new(object(members)))
}

pub(super) fn version_text(call: &Call<'_>) -> RestResult<Reply> {
    Ok(Reply::new(formatted_text(call, call.store.schema_of(call.version(call.flag("deleted"))?))))
}

pub(super) fn referenced_by(call: &Call<'_>) -> RestResult<Reply> {
    let referrers = call.store.referrers(call.subject(), call.version(true)?.number, call.flag("deleted"));
    call.page(referrers.into_iter().map(|(_, id)| id).collect::<BTreeSet<_>>().into_iter().map(int))
}

pub(super) fn schemas(call: &Call<'_>) -> RestResult<Reply> {
    let (deleted, latest_only) = (call.flag("deleted"), call.flag("latestOnly"));
    call.page(matching_subjects(call).flat_map(|subject| {
        let skipped = if latest_only { call.store.versions(subject, deleted).count().saturating_sub(1) } else { 0 };
        let versions = call.store.versions(subject, deleted).skip(skipped);
        versions.map(move |version| object(full_version_members(call.store, subject, version)))
    }))
}

/// The schema's text. With `format=resolved`, it includes the types that it references.
fn formatted_text(call: &Call<'_>, schema: &StoredSchema) -> String {
    let is_resolved = call.request.parameter("format").is_some_and(|format| format == "resolved");
    schema.parsed.as_ref().filter(|_| is_resolved).map_or_else(|| schema.source.text.clone(), ToString::to_string)
}

fn format_schema(call: &Call<'_>, schema: &StoredSchema, members: &mut [(&'static str, Json)]) {
    if let Some((_, text)) = members.iter_mut().find(|(name, _)| *name == "schema") {
        *text = Json::String(formatted_text(call, schema));
    }
}

/// The ID in the path.
fn id(call: &Call<'_>) -> RestResult<i32> {
    call.parameters[0].parse().map_err(|_| RestError::http(404))
}

/// The subjects and versions that have a schema.
fn uses<'a>(store: &'a Store, schema: &'a StoredSchema, deleted: bool) -> impl Iterator<Item = (&'a str, Version)> {
    let version =
        move |(subject, number): &'a (String, i32)| Some((&**subject, store.version(subject, *number, deleted)?));
    schema.versions.iter().filter_map(version)
}

/// Describes a schema. It names a subject and version only if the request names a subject.
fn schema_reply(call: &Call<'_>, schema: &StoredSchema) -> Reply {
    let wanted = call.request.parameter("subject");
    let rank = |(subject, version): &(&str, Version)| (Some(*subject) != wanted.as_deref(), version.is_deleted);
    let (subject, version) = uses(call.store, schema, true).min_by_key(rank).expect("a schema has a version");
    let mut members = full_version_members(call.store, subject, version);
    members.retain(|(name, _)| *name != "id" && (wanted.is_some() || !matches!(*name, "subject" | "version")));
    members.push(("maxId", optional(call.flag("fetchMaxId").then(|| int(call.store.max_id())))));
    format_schema(call, schema, &mut members);
    Reply::new(object(members))
}

fn schema_by_id<'a>(call: &Call<'a>) -> RestResult<&'a StoredSchema> {
    let id = id(call)?;
    call.store.schema(id).ok_or_else(|| RestError::unknown_schema(id))
}

pub(super) fn schema(call: &Call<'_>) -> RestResult<Reply> {
    Ok(schema_reply(call, schema_by_id(call)?))
}

pub(super) fn schema_text(call: &Call<'_>) -> RestResult<Reply> {
    Ok(Reply::new(formatted_text(call, schema_by_id(call)?)))
}

fn uses_by_id<'a>(call: &Call<'a>) -> RestResult<impl Iterator<Item = (&'a str, Version)>> {
    let schema = call.store.schema(id(call)?).ok_or_else(RestError::schema_not_found)?;
    Ok(uses(call.store, schema, call.flag("deleted")))
}

pub(super) fn schema_subjects(call: &Call<'_>) -> RestResult<Reply> {
    call.page(uses_by_id(call)?.map(|(subject, _)| subject).collect::<BTreeSet<_>>().into_iter().map(Json::from))
}

pub(super) fn schema_versions(call: &Call<'_>) -> RestResult<Reply> {
    let entry =
        |(subject, version): (&str, Version)| object([("subject", subject.into()), ("version", int(version.number))]);
    call.page(uses_by_id(call)?.map(entry))
}

fn ids_with_guid<'a>(call: &Call<'a>) -> impl Iterator<Item = i32> + use<'a> {
    let store = call.store;
    call.parameters[0].parse().into_iter().flat_map(move |guid| store.ids_of(guid))
}

pub(super) fn schema_by_guid(call: &Call<'_>) -> RestResult<Reply> {
    let schema = ids_with_guid(call).find_map(|id| call.store.schema(id));
    Ok(schema_reply(call, schema.ok_or_else(|| RestError::unknown_schema(call.parameters[0]))?))
}

pub(super) fn ids_by_guid(call: &Call<'_>) -> RestResult<Reply> {
    call.page(ids_with_guid(call).map(|id| object([("context", ".".into()), ("id", int(id))])))
}
