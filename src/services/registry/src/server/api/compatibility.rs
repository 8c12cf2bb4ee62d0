//! Checks a schema against the versions of a subject.

use super::{Reply, call::Call, register::Candidate};
use crate::{
    outline::outline,
    server::{
        error::{RestError, RestResult},
        store::Version,
    },
};
use ottla_schema::{Direction, Incompatibility, Json, Schema, Violation};
use ottla_view::schemas::{RejectedSchema, RejectionReason};

/// How much of the earlier schema an error quotes.
const MAX_QUOTED_BYTES: usize = 10 * 1024;
/// How many reasons the diagram gets.
const MAX_REASONS: usize = 10;

/// Why a schema is incompatible. Both lists are empty if it is compatible.
#[derive(Default)]
struct Problems {
    messages: Vec<String>,
    reasons: Vec<RejectionReason>,
}

pub(super) fn test(call: &Call<'_>) -> RestResult<Reply> {
    let (store, subject, body, is_verbose) = (call.store, call.subject(), call.body()?, call.flag("verbose"));
    let versions: Vec<Version> = match call.parameters.get(1).map(|_| call.version_number()).transpose()? {
        None => store.versions(subject, false).collect(),
        Some(-1) => store.version(subject, -1, false).into_iter().collect(),
        Some(number) => {
            vec![store.version(subject, number, false).ok_or_else(|| RestError::version_not_found(number))?]
        }
    };
    let new = Candidate::read(call, &body, false).and_then(|new| new.validate(call).map(|()| new));
    let messages = match new.and_then(|new| check(call, &new.parsed, &versions)) {
        Ok(problems) => problems.messages,
        Err(error) if is_verbose && error.code == 42201 => vec![error.message],
        Err(error) => return Err(error),
    };
    let mut members = vec![("is_compatible".to_owned(), messages.is_empty().into())];
    if is_verbose {
        members.push(("messages".to_owned(), Json::Array(messages.into_iter().map(Json::String).collect())));
    }
    Ok(Reply::new(Json::Object(members)))
}

/// Fails unless the subject's level allows `new` as its next version.
pub(super) fn require(call: &Call<'_>, new: &Schema) -> RestResult<()> {
    let subject = call.subject();
    let versions: Vec<Version> = call.store.versions(subject, false).collect();
    let Problems { messages, reasons } = check(call, new, &versions)?;
    let Some(latest) = versions.last().filter(|_| !messages.is_empty()) else { return Ok(()) };
    let details = messages.join(", ");
    let message = format!(
        "Schema being registered is incompatible with an earlier schema for subject \"{subject}\", details: [{details}]"
    );
    let level = call.store.level(Some(subject)).name().to_owned();
    let rejected = RejectedSchema { schema: outline(new), after_version: latest.number, level, reasons };
    Err(RestError { rejected: Some(Box::new((subject.to_owned(), rejected))), ..RestError::new(40901, message) })
}

fn check(call: &Call<'_>, new: &Schema, versions: &[Version]) -> RestResult<Problems> {
    let (store, level) = (call.store, call.store.level(call.scope()));
    let has_checks = level.checks(Direction::Backward) || level.checks(Direction::Forward);
    let count = if level.is_transitive() { versions.len() } else { usize::from(has_checks) };
    let versions = &versions[versions.len().saturating_sub(count)..];
    let parse = |version: &Version| {
        let stored = store.schema_of(*version);
        stored.parsed.clone().map_or_else(|| store.parse(&stored.source, true), Ok).map_err(RestError::invalid_schema)
    };
    let earlier = versions.iter().map(parse).collect::<RestResult<Vec<Schema>>>()?;
    let mut problems = match level.check(new, &earlier) {
        Ok(None) => return Ok(Problems::default()),
        Ok(Some(violation)) => {
            let (version, old) = (versions[violation.index], &earlier[violation.index]);
            let (mut messages, reasons) = (violation.messages(), reasons(&violation, version.number, new, old));
            // Under FULL, Confluent's registry names the earlier version only if the backward check failed.
            if !level.checks(Direction::Backward) || reasons.iter().any(|reason| reason.is_backward) {
                messages.push(format!("{{oldSchemaVersion: {}}}", version.number));
                messages.push(quote(&store.schema_of(version).source.text));
            }
            Problems { messages, reasons }
        }
        Err(error) => Problems {
            messages: vec![format!("Unexpected exception during compatibility check: {error}")],
            reasons: Vec::new(),
        },
    };
    problems.reasons.truncate(MAX_REASONS);
    let validates_fields = store.config_in_scope(call.scope()).validate_fields == Some(true);
    problems.messages.push(format!("{{validateFields: '{validates_fields}', compatibility: '{}'}}", level.name()));
    Ok(problems)
}

fn quote(text: &str) -> String {
    if text.len() <= MAX_QUOTED_BYTES {
        return format!("{{oldSchema: '{text}'}}");
    }
    let end = (0..=MAX_QUOTED_BYTES).rfind(|end| text.is_char_boundary(*end)).unwrap_or(0);
    format!("{{oldSchema: <truncated> '{}...'}}", &text[..end])
}

fn reasons(violation: &Violation, version: i32, new: &Schema, old: &Schema) -> Vec<RejectionReason> {
    let reason = |problem: &Incompatibility, is_backward: bool| {
        // The path is in the reader's schema.
        let index = problem.path.strip_prefix("/fields/").and_then(|rest| rest.split('/').next()?.parse().ok());
        let field = index.and_then(|index| (if is_backward { new } else { old }).fields().nth(index));
        let (error_type, field) = (problem.kind.name().to_owned(), field.map(|field| field.name().to_owned()));
        RejectionReason { version, is_backward, error_type, field }
    };
    let first =
        violation.incompatibilities.iter().map(|problem| reason(problem, violation.direction == Direction::Backward));
    first.chain(violation.also_backward.iter().map(|problem| reason(problem, true))).collect()
}
