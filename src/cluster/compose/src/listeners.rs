//! Splits Kafka's listener lists, as far as the start scripts' checks need. Kafka itself reports malformed entries.

use crate::Server;
use ottla_collections::OrderedSet;

/// An entry such as `INTERNAL://kafka:9092`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Listener<'a> {
    pub name: &'a str,
    pub host: &'a str,
    pub port: &'a str,
}

/// The well-formed entries of the property `key`.
pub(crate) fn listeners<'a>(server: &'a Server, key: &'a str) -> impl Iterator<Item = Listener<'a>> {
    server.list(key).filter_map(|entry| {
        let (name, address) = entry.split_once("://")?;
        let (host, port) = address.rsplit_once(':')?;
        Some(Listener { name, host, port })
    })
}

/// The entries of the property `key` that are controller listeners.
pub(crate) fn controller_listeners<'a>(server: &'a Server, key: &'a str) -> impl Iterator<Item = Listener<'a>> {
    let names: OrderedSet<String> = server.list("controller.listener.names").map(str::to_ascii_uppercase).collect();
    listeners(server, key).filter(move |listener| names.contains(&listener.name.to_ascii_uppercase()))
}

/// Replaces the host of each listener with `0.0.0.0`.
pub(crate) fn on_all_interfaces(advertised: &str) -> String {
    let replace = |entry: &str| {
        let (name, address) = entry.split_once("://")?;
        Some(format!("{name}://0.0.0.0:{}", address.split_once(':')?.1))
    };
    let entries: Vec<String> =
        advertised.split(',').map(|entry| replace(entry).unwrap_or_else(|| entry.to_owned())).collect();
    entries.join(",")
}
