//! `/config` and `/mode`, for a subject or for the whole registry.

use super::{Operation, Reply, call::Call};
use crate::{
    messages::msg,
    server::{
        config::level_names,
        error::{RestError, RestResult},
        json::{member, object, optional, string_member},
        store::{Key, Mode, Record, SubjectConfig, Value},
    },
};
use ottla_schema::CompatibilityLevel;

const UNSUPPORTED_SETTINGS: [&str; 7] = [
    "alias",
    "aliasForDeks",
    "compatibilityGroup",
    "defaultMetadata",
    "overrideMetadata",
    "defaultRuleSet",
    "overrideRuleSet",
];

/// The subject whose settings a request changes.
fn updated_scope(call: &Call<'_>) -> RestResult<Option<String>> {
    call.scope().map(|subject| call.check_subject_name().map(|()| subject.to_owned())).transpose()
}

/// The registry's settings, or a subject's if it has its own.
fn own_config(call: &Call<'_>) -> Option<SubjectConfig> {
    let has_config = call.scope().is_none() || call.store.config(call.scope()).is_some();
    has_config.then(|| call.store.config_in_scope(call.scope()))
}

fn config_reply(config: SubjectConfig) -> Reply {
    Reply::new(object(config.members("compatibilityLevel")))
}

pub(super) fn config(call: &Call<'_>) -> RestResult<Reply> {
    let inherited = call.flag("defaultToGlobal").then(|| call.store.config_in_scope(call.scope()));
    let missing = || RestError::new(40408, msg!(server_no_own_level, subject = call.subject()));
    inherited.or_else(|| own_config(call)).map(config_reply).ok_or_else(missing)
}

pub(super) fn update_config(call: &Call<'_>) -> RestResult<Reply> {
    let body = call.body()?;
    let invalid_level = || {
        let advice = msg!(server_level_advice, levels = level_names());
        RestError::new(42203, format!("Invalid compatibility level. {advice}"))
    };
    let level = string_member(&body, "compatibility")?;
    let level = level.map(|name| CompatibilityLevel::parse(&name).ok_or_else(invalid_level));
    let (level, given) = (level.transpose()?, SubjectConfig::default().updated(&body)?);
    if given.policy.is_none() && member(&body, "compatibilityPolicy").is_some() {
        return Err(RestError::not_permitted(msg!(server_unknown_policy)));
    }
    if let Some(name) = UNSUPPORTED_SETTINGS.into_iter().find(|name| member(&body, name).is_some()) {
        return Err(RestError::not_permitted(msg!(server_unsupported_member, name)));
    }
    let scope = updated_scope(call)?;
    call.check_writable()?;
    let old = call.store.config(call.scope()).unwrap_or_default();
    let config = SubjectConfig { level: level.or(old.level), ..old.updated(&body)? };
    let records = vec![(Key::Config(scope), Some(Value::Config(config)))];
    Ok(Reply::new(object(config.members("compatibility"))).after(Operation::UpdateConfig, records))
}

pub(super) fn delete_config(call: &Call<'_>) -> RestResult<Reply> {
    let config = own_config(call).ok_or_else(|| RestError::subject_not_found(call.subject()))?;
    call.check_writable()?;
    Ok(config_reply(config).after(Operation::UpdateConfig, vec![(Key::Config(updated_scope(call)?), None)]))
}

fn own_mode(call: &Call<'_>) -> Option<Mode> {
    call.scope().map_or_else(|| Some(call.store.mode_in_scope(None)), |subject| call.store.mode(Some(subject)))
}

fn mode_reply(mode: Option<Mode>) -> Reply {
    Reply::new(object([("mode", optional(mode.map(Mode::name)))]))
}

pub(super) fn mode(call: &Call<'_>) -> RestResult<Reply> {
    let inherited = call.flag("defaultToGlobal").then(|| call.store.mode_in_scope(call.scope()));
    let missing = || RestError::new(40409, msg!(server_no_own_mode, subject = call.subject()));
    Ok(mode_reply(Some(inherited.or_else(|| own_mode(call)).ok_or_else(missing)?)))
}

pub(super) fn update_mode(call: &Call<'_>) -> RestResult<Reply> {
    let invalid_mode = || RestError::new(42204, msg!(server_unknown_mode));
    let mode =
        string_member(&call.body()?, "mode")?.map(|name| Mode::parse(&name).ok_or_else(invalid_mode)).transpose()?;
    let scope = updated_scope(call)?;
    check_mode_mutability(call)?;
    let starts_import = mode == Some(Mode::Import) && call.store.mode_in_scope(call.scope()) != Mode::Import;
    let mut records = if starts_import && !call.flag("force") { clear_for_import(call)? } else { Vec::new() };
    records.push((Key::Mode(scope), mode.map(Value::Mode)));
    Ok(mode_reply(mode).after(Operation::UpdateMode, records))
}

/// An import starts without subjects, so this removes the soft-deleted ones.
fn clear_for_import(call: &Call<'_>) -> RestResult<Vec<Record>> {
    let store = call.store;
    let subjects: Vec<&str> = call.scope().map_or_else(|| store.subjects().collect(), |subject| vec![subject]);
    if subjects.iter().any(|subject| store.has_subject(subject, false)) {
        return Err(RestError::not_permitted(msg!(server_import_not_empty)));
    }
    let mut records = Vec::new();
    for subject in subjects {
        for version in store.versions(subject, true) {
            if !store.referrers(subject, version.number, true).is_empty() {
                return Err(RestError::referenced(subject, version.number));
            }
            records.push((Key::Schema(subject.to_owned(), version.number), None));
        }
    }
    records.push((Key::ClearSubject(call.scope().map(str::to_owned)), Some(Value::ClearSubject)));
    Ok(records)
}

pub(super) fn delete_mode(call: &Call<'_>) -> RestResult<Reply> {
    let mode = own_mode(call).ok_or_else(|| RestError::subject_not_found(call.subject()))?;
    check_mode_mutability(call)?;
    Ok(mode_reply(Some(mode)).after(Operation::UpdateMode, vec![(Key::Mode(updated_scope(call)?), None)]))
}

fn check_mode_mutability(call: &Call<'_>) -> RestResult<()> {
    call.config.is_mode_mutable.then_some(()).ok_or_else(|| RestError::not_permitted(msg!(server_mode_fixed)))
}
