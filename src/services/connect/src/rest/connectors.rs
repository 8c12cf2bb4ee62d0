//! The endpoints below `/connectors` (Kafka's `ConnectorsResource`).

use super::{Action, body};
use crate::errors::bad_request;
use crate::herder::{
    AbstractHerder, HerderError, HerderRequest, Job, PutConnector, Reply, RequestConfig, RestartRequest, Signature,
    entities::strings, not_found, null_pointer, unique,
};
use crate::worker::{ConnectorTaskId, TargetState};
use ottla_client::JavaError;
use ottla_http::Request;
use ottla_schema::Json;
use ottla_wire::java::{order_by_hash, string_hash, unsized_hash_map_order};

pub(super) fn list(herder: &AbstractHerder, request: &Request) -> Action {
    let (names, expansions) = (unsized_hash_map_order(herder.state.names()), request.parameters("expand"));
    if expansions.is_empty() {
        return Action::Reply(Reply::Entity(strings(names)));
    }
    let expansions = unique(expansions.into_iter().map(|expansion| (expansion, ())));
    // A connector without a status is left out.
    let expand = |name: &str| {
        let mut fields = Vec::new();
        for (expansion, ()) in &expansions {
            match expansion.as_str() {
                "status" => fields.push((expansion.clone(), herder.connector_status(name, &[]).ok()?)),
                "info" => fields.push((expansion.clone(), herder.connector_info(name).ok()?)),
                _ => {}
            }
        }
        order_by_hash(&mut fields, |(field, _)| string_hash(field), 16);
        Some((name.to_owned(), Json::Object(fields)))
    };
    Action::Reply(Reply::Entity(Json::Object(names.into_iter().filter_map(expand).collect())))
}

pub(super) fn create(request: &Request) -> Result<Action, HerderError> {
    let create = body::create_request(&request.body, false)?
        .ok_or_else(|| null_pointer(&format!("{}.name()", body::CREATE_REQUEST), "createRequest"))?;
    let name = create.name.as_deref().unwrap_or_default().trim_matches(|c| c <= ' ').to_owned();
    let config = with_name(create.config, &name)?;
    let put = PutConnector { name, config, initial_state: create.initial_state, allow_replace: false };
    Ok(Action::Submit(HerderRequest::Put(put)))
}

fn with_name(config: Option<RequestConfig>, name: &str) -> Result<RequestConfig, JavaError> {
    PutConnector::with_name(body::require(config, "connectorConfig")?, name).map_err(|other| {
        bad_request(format!("Connector name configuration ({other}) doesn't match connector name in the URL ({name})"))
    })
}

/// Serves `/connectors/NAME`, followed by `path`.
pub(super) fn run(
    herder: &mut AbstractHerder,
    request: &Request,
    method: &str,
    name: &str,
    path: &[&str],
) -> Result<Action, HerderError> {
    let (name, bytes) = (name.to_owned(), &request.body[..]);
    let entity = |json| Ok(Action::Reply(Reply::Entity(json)));
    Ok(Action::Submit(match (method, path) {
        ("GET", []) => HerderRequest::Info(name),
        (_, []) => HerderRequest::Delete(name),
        ("GET", ["config"]) => HerderRequest::Config(name),
        ("PUT", ["config"]) => {
            let config = with_name(body::string_map(bytes)?, &name)?;
            HerderRequest::Put(PutConnector { name, config, initial_state: None, allow_replace: true })
        }
        (_, ["config"]) => {
            let missing = || null_pointer("java.util.Map.forEach(java.util.function.BiConsumer)", "patch");
            HerderRequest::Patch(name, body::string_map(bytes)?.ok_or_else(missing)?)
        }
        (_, ["status"]) => return entity(herder.connector_status(&name, &[])?),
        (_, ["topics", reset @ ..]) => return topics(herder, &name, !reset.is_empty()),
        (_, ["pause"]) => HerderRequest::SetTargetState(name, TargetState::Paused),
        (_, ["resume"]) => HerderRequest::SetTargetState(name, TargetState::Started),
        (_, ["stop"]) => HerderRequest::SetTargetState(name, TargetState::Stopped),
        (_, ["restart"]) => {
            let flag = |name| request.parameter(name).is_some_and(|value| value.eq_ignore_ascii_case("true"));
            match (flag("includeTasks"), flag("onlyFailed")) {
                (false, false) => HerderRequest::Restart(Job::Connector(name)),
                (include_tasks, only_failed) => {
                    HerderRequest::RestartWithTasks(name, RestartRequest { include_tasks, only_failed })
                }
            }
        }
        ("GET", ["tasks"]) => HerderRequest::TaskConfigs(name),
        (_, ["tasks"]) => {
            HerderRequest::PutTaskConfigs(name, body::task_configs(bytes)?, Signature::from_request(request))
        }
        (_, ["tasks", task, action]) => {
            let task: i32 = task.parse().map_err(|_| not_found("HTTP 404 Not Found"))?;
            if *action == "status" {
                return entity(herder.task_status(&name, task)?);
            }
            let task = u32::try_from(task).map_err(|_| not_found(format!("Unknown task: {name}-{task}")))?;
            HerderRequest::Restart(Job::Task(ConnectorTaskId::new(name, task)))
        }
        ("GET", _) => HerderRequest::Offsets(name),
        ("PATCH", _) => HerderRequest::ModifyOffsets(name, Some(body::offsets(bytes)?)),
        _ => HerderRequest::ModifyOffsets(name, None),
    }))
}

fn topics(herder: &mut AbstractHerder, name: &str, is_reset: bool) -> Result<Action, HerderError> {
    if !herder.config.flag("topic.tracking.enable") {
        return Err(HerderError::Status(403, "Topic tracking is disabled.".to_owned()));
    }
    if !is_reset {
        return Ok(Action::Reply(Reply::Entity(herder.active_topics(name))));
    }
    if !herder.config.flag("topic.tracking.allow.reset") {
        return Err(HerderError::Status(403, "Topic tracking reset is disabled.".to_owned()));
    }
    herder.statuses.reset_topics(name);
    Ok(Action::Reply(Reply::Accepted(None)))
}
