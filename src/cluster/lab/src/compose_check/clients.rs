//! Where the test clients run, and which addresses they bootstrap from.

use super::listeners::{Address, DEFAULT_PORT, KafkaNode};
use crate::docker::{has_idle_container, spec_of};
use ottla_compose::{Project, Role, Service, Variable};

/// The maximum number of addresses tried from one location, and of services whose addresses are tried.
const MAX_TRIES: usize = 4;
/// The container that stands for any application, if no service names a broker.
pub(super) const TEST_CONTAINER: &str = "ottla-test-client";

/// Where a test client runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ClientLocation {
    Host,
    /// In [`TEST_CONTAINER`].
    AnyContainer,
    /// In the container of the service with this index, with the addresses in the variable with this index.
    Service(usize, usize),
}

/// The locations to test, each with the lists of bootstrap servers that it could use. The host comes first.
pub(super) fn plan(project: &Project, brokers: &[KafkaNode<'_>]) -> Vec<(ClientLocation, Vec<Vec<Address>>)> {
    let one_list_each =
        |addresses: Vec<Address>| Vec::from_iter(addresses.into_iter().take(MAX_TRIES).map(|entry| vec![entry]));
    let mut locations = vec![(ClientLocation::Host, one_list_each(host_addresses(brokers)))];
    let mut tested = Vec::new();
    for (index, service) in project.services.iter().enumerate() {
        let Some((variable, servers)) = bootstrap_variable(project, service) else { continue };
        if !tested.contains(&(&service.networks, servers.clone())) && tested.len() < MAX_TRIES {
            tested.push((&service.networks, servers.clone()));
            locations.push((ClientLocation::Service(index, variable), vec![servers]));
        }
    }
    if let Some(broker) = brokers.first().filter(|_| tested.is_empty()) {
        let addresses =
            broker.broker_listeners().map(|listener| Address::new(&broker.service.name, listener.bound.port));
        locations.push((ClientLocation::AnyContainer, one_list_each(addresses.collect())));
    }
    locations
}

/// The bootstrap addresses for the host: the published client ports of the first broker that has any. If no broker has
/// one, the port that a user would most likely try.
fn host_addresses(brokers: &[KafkaNode<'_>]) -> Vec<Address> {
    let usable = |broker: &KafkaNode<'_>| {
        let ports = broker.container.ports.iter();
        let ports = ports.filter(|(_, inside)| broker.listener_at(*inside).is_some_and(|it| !it.is_controller));
        Some(ports.map(|(outside, _)| *outside).collect::<Vec<_>>()).filter(|ports| !ports.is_empty())
    };
    let guess = || {
        let broker = brokers.first()?;
        let advertised = broker.broker_listeners().filter_map(|it| it.advertised.as_ref()).find(|it| it.is_loopback());
        let published = broker.container.ports.first().map(|(outside, _)| *outside);
        advertised.map(|address| address.port).or(published)
    };
    let ports = brokers.iter().find_map(usable).unwrap_or_else(|| vec![guess().unwrap_or(DEFAULT_PORT)]);
    ports.into_iter().map(|port| Address::new("localhost", port)).collect()
}

/// The index and the addresses of the variable that tells a service where Kafka is.
pub(super) fn bootstrap_variable(project: &Project, service: &Service) -> Option<(usize, Vec<Address>)> {
    let is_client = has_idle_container(service) || matches!(service.role, Role::SchemaRegistry(_));
    let variables = service.environment.iter().enumerate().filter(|_| is_client);
    variables.into_iter().find_map(|(index, variable)| Some((index, servers_in(project, variable)?)))
}

/// A variable's value, or only that of `bootstrap.servers` if the variable holds a whole configuration, as AKHQ's does.
pub(super) fn servers_text(variable: &Variable) -> &str {
    let rest = variable.value.split_once("bootstrap.servers").and_then(|(_, rest)| rest.lines().next());
    rest.map_or(&variable.value, |rest| rest.trim_matches([':', '=', ' ', '"', '\'']))
}

/// The addresses in a variable such as `SPRING_KAFKA_BOOTSTRAP_SERVERS`, or `None` if they name an external host or a
/// service other than Kafka.
pub(super) fn servers_in(project: &Project, variable: &Variable) -> Option<Vec<Address>> {
    let name = variable.name.to_ascii_uppercase().replace(['_', '.', '-'], "");
    let has = |words: &[&str]| words.iter().any(|word| name.contains(word));
    let ends = ["KAFKA", "KAFKAHOST", "KAFKAHOSTS", "KAFKAURL", "KAFKASERVER", "KAFKASERVERS", "KAFKAADDRESS"];
    let is_named = servers_text(variable) != variable.value
        || has(&["BOOTSTRAPSERVER"])
        || (has(&["KAFKA"]) && has(&["BROKER"]))
        || ends.iter().any(|end| name.ends_with(end));
    let is_not_http =
        |entry: &str| entry.split_once("://").is_none_or(|(it, _)| !it.to_ascii_lowercase().starts_with("http"));
    let items = servers_text(variable).split(',').map(|entry| Address::parse(entry).filter(|_| is_not_http(entry)));
    let servers: Vec<Address> = items.collect::<Option<_>>().filter(|_| is_named && !has(&["JMX", "ADVERTISED"]))?;
    let is_other_service = |address: &Address| {
        let mut others = project.services.iter().filter(|it| !matches!(it.role, Role::Kafka(_)));
        others.any(|it| spec_of(it, String::new()).has_name(&address.host))
    };
    let is_local = |address: &Address| {
        let mut services = project.services.iter();
        address.is_loopback()
            || ["0.0.0.0", "host.docker.internal"].contains(&address.host.as_str())
            || !address.host.contains('.')
            || services.any(|it| spec_of(it, String::new()).has_name(&address.host))
    };
    servers
        .iter()
        .all(|address| is_local(address) && (has(&["KAFKASTORE"]) || !is_other_service(address)))
        .then_some(servers)
}
