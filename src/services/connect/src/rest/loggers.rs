//! The endpoints below `/admin/loggers` (Kafka's `LoggingResource`).

use super::{Action, body};
use crate::errors::bad_request;
use crate::herder::{
    AbstractHerder, ConfigMap, HerderError, HerderRequest, Loggers, Reply, entities::strings, not_found,
};
use ottla_http::Request;
use ottla_java::Tool;

pub(super) fn run(
    tool: &Tool<'_, '_>,
    herder: &mut AbstractHerder,
    request: &Request,
    method: &str,
    logger: Option<&str>,
) -> Result<Action, HerderError> {
    let entity = |json| Ok(Action::Reply(Reply::Entity(json)));
    let Some(logger) = logger else { return entity(herder.loggers.all()) };
    if method == "GET" {
        return entity(herder.loggers.level(logger).ok_or_else(|| not_found(format!("Logger {logger} not found.")))?);
    }
    let body = ConfigMap::from_request(&body::require(body::string_map(&request.body)?, "levelMap")?);
    let level =
        body.get("level").ok_or_else(|| bad_request("Desired 'level' parameter was not specified in request."))?;
    if !Loggers::LEVELS.contains(&level) {
        return Err(not_found(format!("invalid log level '{level}'.")).into());
    }
    if request.parameter("scope").is_some_and(|scope| scope.eq_ignore_ascii_case("cluster")) {
        return Ok(Action::Submit(HerderRequest::SetLoggerLevel(logger.to_owned(), level.to_owned())));
    }
    entity(strings(herder.loggers.set_level(logger, level, tool.cx.wall_ms())))
}
