//! Parses `bootstrap.servers`, with the validation and error messages of Kafka's `ClientUtils.parseAndValidateAddresses`. Host
//! names are resolved on the virtual network.

use crate::{JavaError, Level, LogLine, Node};
use ottla_world::Resolver;
use std::net::IpAddr;

const LOGGER: &str = "org.apache.kafka.clients.ClientUtils";

/// Parses the bootstrap servers into nodes with IDs -1, -2 and so on. Also returns a warning for each server that cannot be
/// resolved.
///
/// # Errors
/// Returns a `ConfigException` if an address is invalid or no server can be resolved. In the second case, the exception carries
/// the warnings.
pub(crate) fn parse(servers: &str, resolver: Resolver<'_>) -> Result<(Vec<Node>, Vec<LogLine>), JavaError> {
    let mut nodes = Vec::new();
    let mut log = Vec::new();
    let mut urls: Vec<&str> = Vec::new();
    for url in servers.split(',').map(str::trim).filter(|url| !url.is_empty()) {
        if urls.contains(&url) {
            continue;
        }
        urls.push(url);
        let invalid = |field: &str| JavaError::config(format!("Invalid {field} in bootstrap.servers: {url}"));
        let (host, port) = split(url).ok_or_else(|| invalid("url"))?;
        let port = port.parse::<u16>().map_err(|_| invalid("port"))?;
        if resolves_with(resolver, host) {
            let id = -1 - i32::try_from(nodes.len()).unwrap_or(i32::MAX - 1);
            nodes.push(Node::new(id, host, port));
        } else {
            log.push(LogLine {
                level: Level::Warn,
                text: format!(
                    "Couldn't resolve server {url} from bootstrap.servers as DNS resolution failed for {host}"
                ),
                logger: LOGGER,
            });
        }
    }
    if nodes.is_empty() {
        let mut error = JavaError::config("No resolvable bootstrap urls given in bootstrap.servers");
        error.log = log;
        return Err(error);
    }
    Ok((nodes, log))
}

/// Splits `[protocol://]host:port` into host and port. The host may be in brackets, and defaults to `localhost`.
fn split(url: &str) -> Option<(&str, &str)> {
    let (rest, port) = url.rsplit_once(':')?;
    if port.is_empty() || !port.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let is_name = |text: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || "-%._".contains(c));
    let rest = rest.split_once("://").filter(|(protocol, _)| is_name(protocol)).map_or(rest, |(_, rest)| rest);
    let rest = rest.strip_prefix('[').unwrap_or(rest);
    let host = rest.strip_suffix(']').unwrap_or(rest);
    let host = if host.is_empty() { "localhost" } else { host };
    is_name(&host.replace(':', "")).then_some((host, port))
}

/// Whether `host` is an IP address, `localhost`, or a name that starts with `broker-` or `controller-`.
pub fn resolves(host: &str) -> bool {
    host == "localhost"
        || host.starts_with("broker-")
        || host.starts_with("controller-")
        || host.parse::<IpAddr>().is_ok()
}

/// Whether `host` resolves for this process. Brokers in containers are reachable only by their container names.
fn resolves_with(resolver: Resolver<'_>, host: &str) -> bool {
    let is_replaced = resolver.has_containers() && host.starts_with("broker-");
    resolver.address(host).is_some() || (resolves(host) && !is_replaced)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(servers: &str) -> Result<(Vec<Node>, Vec<LogLine>), JavaError> {
        super::parse(servers, Resolver::default())
    }

    #[test]
    fn parses_valid_lists_and_rejects_invalid_ones() {
        let parsed = |list| parse(list).map(|(n, _)| n.iter().map(ToString::to_string).collect::<Vec<_>>());
        assert_eq!(
            parsed("localhost:9092, PLAINTEXT://127.0.0.1:9093,localhost:9092,").unwrap(),
            [
                "localhost:9092 (id: -1 rack: null isFenced: false)",
                "127.0.0.1:9093 (id: -2 rack: null isFenced: false)"
            ]
        );
        let address = |url| parse(url).map(|(nodes, _)| nodes[0].socket_address()).unwrap();
        for (url, socket) in [
            (":9092", "localhost/127.0.0.1:9092"),
            ("http://localhost:9092", "localhost/127.0.0.1:9092"),
            ("://:1", "localhost/127.0.0.1:1"),
            ("127.0.0.1:1", "/127.0.0.1:1"),
            ("10.0.0.7:9092", "/10.0.0.7:9092"),
        ] {
            assert_eq!(address(url), socket, "{url}");
        }
        let cases = [
            ("localhost", "Invalid url in bootstrap.servers: localhost"),
            ("localhost:", "Invalid url in bootstrap.servers: localhost:"),
            ("a:1;b:2", "Invalid url in bootstrap.servers: a:1;b:2"),
            ("a:1 b:2", "Invalid url in bootstrap.servers: a:1 b:2"),
            ("a:1/b:2", "Invalid url in bootstrap.servers: a:1/b:2"),
            ("localhost:99999", "Invalid port in bootstrap.servers: localhost:99999"),
            ("", "No resolvable bootstrap urls given in bootstrap.servers"),
            ("nosuchhost.invalid:9092", "No resolvable bootstrap urls given in bootstrap.servers"),
        ];
        for (list, text) in cases {
            assert_eq!(parsed(list).unwrap_err().text(), text, "{list}");
        }
        let error = parse("nosuchhost.invalid:9092").unwrap_err();
        assert_eq!(
            error.log[0].text,
            "Couldn't resolve server nosuchhost.invalid:9092 from bootstrap.servers as DNS resolution failed for \
             nosuchhost.invalid"
        );
    }
}
