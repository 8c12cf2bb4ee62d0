//! The names and security protocols of a server's listeners, from its settings.

use ottla_security::SecurityProtocol;
use ottla_world::Resolver;
use std::collections::BTreeMap;

type Settings = BTreeMap<String, String>;

const PLAINTEXT: &str = "PLAINTEXT";

/// The security protocol of a listener: its entry in `listener.security.protocol.map`, or else the protocol with its name.
pub fn listener_protocol(settings: &Settings, listener: &str) -> SecurityProtocol {
    let map = settings.get("listener.security.protocol.map").map_or("", String::as_str);
    let mut entries = map.split(',').filter_map(|entry| entry.rsplit_once(':'));
    let entry = entries.find(|(name, _)| name.trim().eq_ignore_ascii_case(listener));
    let protocol = entry.map_or(listener, |(_, protocol)| protocol.trim());
    // The security code is loaded lazily, so handle the default listener names without calling it.
    if [PLAINTEXT, "CONTROLLER"].iter().any(|usual| protocol.eq_ignore_ascii_case(usual)) {
        return SecurityProtocol::Plaintext;
    }
    SecurityProtocol::from_name(protocol).unwrap_or_default()
}

/// The listener on which brokers connect to each other: `inter.broker.listener.name` as it is written, or else the one
/// that is named after `security.inter.broker.protocol`.
pub fn inter_broker_listener(settings: &Settings) -> &str {
    let value = |key| settings.get(key).map(|value| value.trim()).filter(|value| !value.is_empty());
    value("inter.broker.listener.name").or(value("security.inter.broker.protocol")).unwrap_or(PLAINTEXT)
}

/// The listener on which servers connect to the controllers: the first of `controller.listener.names`.
pub fn controller_listener(settings: &Settings) -> String {
    let names = settings.get("controller.listener.names").map_or("", String::as_str);
    names.split(',').map(str::trim).find(|name| !name.is_empty()).unwrap_or("CONTROLLER").to_uppercase()
}

/// The host at which a server reaches a voter. In a container, that is the one in `controller.quorum.voters`. Servers outside
/// containers all run on `localhost`.
pub fn voter_host<'a>(settings: &'a Settings, voter: i32, resolver: Resolver<'_>) -> &'a str {
    let voters = resolver.container_host().and_then(|_| settings.get("controller.quorum.voters"));
    let host = |entry: &'a str| {
        let (id, address) = entry.trim().split_once('@')?;
        address.rsplit_once(':').filter(|_| id.parse() == Ok(voter)).map(|(host, _)| host)
    };
    voters.and_then(|voters| voters.split(',').find_map(host)).unwrap_or("localhost")
}

/// Whether a server accepts or opens connections with TLS or SASL.
pub fn has_secured_listener(settings: &Settings) -> bool {
    let listeners = settings.get("listeners").map_or("", String::as_str).split(',');
    let names = listeners.filter_map(|listener| Some(listener.split_once("://")?.0.trim()));
    let controller = controller_listener(settings);
    let mut names = names.chain([inter_broker_listener(settings), &controller]);
    names.any(|name| listener_protocol(settings, name) != SecurityProtocol::Plaintext)
}

/// Whether a value of `listeners` or `listener.security.protocol.map` names a protocol other than `PLAINTEXT`.
pub fn names_secured_protocol(value: &str) -> bool {
    let value = value.to_ascii_uppercase();
    value.contains("SSL") || value.contains("SASL")
}

/// The name of a setting without the prefix `listener.name.LISTENER.`, and without the mechanism in front of a SASL setting.
pub fn without_listener_prefix(key: &str) -> &str {
    let Some((_, name)) = key.strip_prefix("listener.name.").and_then(|rest| rest.split_once('.')) else { return key };
    name.split_once('.').map(|(_, rest)| rest).filter(|rest| rest.starts_with("sasl.")).unwrap_or(name)
}

/// Splits an entry of `listeners`, such as `INTERNAL://kafka:19092`, into its name, host and port.
pub fn split_listener(entry: &str) -> Option<(&str, &str, u16)> {
    let (name, address) = entry.trim().split_once("://")?;
    let (host, port) = address.rsplit_once(':')?;
    Some((name, host, port.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_map_takes_precedence_over_the_name() {
        let map = "plaintext:sasl_ssl, INTERNAL : SSL".to_owned();
        let settings = Settings::from([("listener.security.protocol.map".to_owned(), map)]);
        let protocols = ["PLAINTEXT", "INTERNAL", "SASL_PLAINTEXT", "CONTROLLER"]
            .map(|name| listener_protocol(&settings, name).name());
        assert_eq!(protocols, ["SASL_SSL", "SSL", "SASL_PLAINTEXT", "PLAINTEXT"]);
    }
}
