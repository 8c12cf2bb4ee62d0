//! Opens the ports in `listeners`.

use crate::{config::WorkerConfig, errors::connect_exception, messages::msg};
use ottla_client::JavaError;
use ottla_http::Server;
use ottla_world::Context;

/// The first port that the system chooses for port 0.
const FIRST_EPHEMERAL_PORT: u16 = 32_768;

/// Returns the servers and the `worker_id`: the address at which other workers reach this one.
pub(super) fn open(cx: &mut Context<'_>, config: &WorkerConfig) -> Result<(Vec<Server>, String), JavaError> {
    let mut addresses: Vec<(&str, u16)> = Vec::new();
    for listener in config.list("listeners") {
        let (host, port) = parse(listener)?;
        let is_free = |port: &u16| !cx.is_port_in_use(*port) && addresses.iter().all(|(_, other)| other != port);
        let mut candidates = if port == 0 { FIRST_EPHEMERAL_PORT..=u16::MAX } else { port..=port };
        addresses.push((host, candidates.find(is_free).ok_or_else(|| bind_error(host, port))?));
    }
    let (host, port) = *addresses.first().ok_or_else(|| {
        JavaError::config("Invalid value for listeners, at least one URL is expected, ex: http://localhost:8080,https://localhost:8443.")
    })?;
    let hosts = [config.get("rest.advertised.host.name").unwrap_or_default(), host];
    let host = hosts.into_iter().find(|host| !matches!(*host, "" | "0.0.0.0")).unwrap_or("localhost");
    let port = Some(config.number("rest.advertised.port")).filter(|port| *port > 0).unwrap_or(port.into());
    let worker_id = format!("{host}:{port}");
    Ok((addresses.into_iter().map(|(_, port)| Server::listen(cx, port)).collect(), worker_id))
}

fn parse(listener: &str) -> Result<(&str, u16), JavaError> {
    let parts = listener.split_once("://").and_then(|(protocol, address)| {
        let (host, port) = address.rsplit_once(':')?;
        Some((protocol.to_lowercase(), host, port.parse().ok()?))
    });
    match parts {
        Some((protocol, host, port)) if protocol == "http" => Ok((host, port)),
        Some((protocol, ..)) if protocol == "https" => Err(JavaError::config(msg!(rest_https))),
        Some(_) => Err(JavaError::config("Listener protocol must be either \"http\" or \"https\".")),
        None => Err(JavaError::config("Listener doesn't have the right format (protocol://hostname:port).")),
    }
}

fn bind_error(host: &str, port: u16) -> JavaError {
    let address = match host {
        "" => "0.0.0.0/0.0.0.0".to_owned(),
        _ if host.starts_with(|c: char| c.is_ascii_digit()) => format!("/{host}"),
        _ => format!("{host}/127.0.0.1"),
    };
    let cause = JavaError::new("java.io.IOException", format!("Failed to bind to {address}:{port}"))
        .caused_by(JavaError::new("java.net.BindException", "Address already in use"));
    connect_exception("Unable to initialize REST server").caused_by(cause)
}
