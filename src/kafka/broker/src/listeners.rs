//! A broker's listeners: the addresses that it binds, those that it advertises, and the listener that a request came in on.

use crate::{BrokerConfig, connections::RequestId, node::Broker};
use ottla_controller::{MetadataImage, inter_broker_listener, listener_protocol, record::Endpoint, split_listener};
use ottla_world::{Context, Resolver};

/// The listener name to use if none is configured.
const DEFAULT_NAME: &str = "PLAINTEXT";

impl BrokerConfig {
    /// The entries of `listeners` that are not controller listeners. Defaults to `PLAINTEXT` on [`BrokerConfig::port`].
    pub fn listeners(&self) -> Vec<Endpoint> {
        self.broker_endpoints("listeners").unwrap_or_else(|| vec![self.endpoint(DEFAULT_NAME, "", self.port)])
    }

    /// The endpoints that the broker registers: `advertised.listeners`, or else its listeners. An empty host means `hostname`.
    pub fn advertised_listeners(&self, hostname: &str) -> Vec<Endpoint> {
        let mut endpoints = self.broker_endpoints("advertised.listeners").unwrap_or_else(|| self.listeners());
        for endpoint in endpoints.iter_mut().filter(|endpoint| endpoint.host.is_empty()) {
            hostname.clone_into(&mut endpoint.host);
        }
        endpoints
    }

    /// The name of the inter-broker listener (`inter.broker.listener.name` or `security.inter.broker.protocol`). It is not
    /// converted to upper case.
    pub fn inter_broker_listener(&self) -> &str {
        inter_broker_listener(&self.settings)
    }

    /// The host at which a ZooKeeper-mode broker reaches the controller, which is a broker, possibly this one.
    pub(crate) fn controller_host(&self, image: &MetadataImage, controller: i32) -> String {
        let host = if controller == self.node_id {
            self.listeners().into_iter().next().map(|listener| listener.host)
        } else {
            image.address(controller, self.inter_broker_listener()).map(|(host, _)| host.to_owned())
        };
        host.filter(|host| !host.is_empty()).unwrap_or_else(|| "localhost".to_owned())
    }

    /// Whether the advertised address of the inter-broker listener leads back to this broker. This can be false only in a container.
    pub(crate) fn reaches_itself(&self, resolver: Resolver<'_>) -> bool {
        let is_own = |advertised: &Endpoint| {
            let is_at = |own: &Endpoint| {
                own.port == advertised.port && resolver.reaches_own_listener(&advertised.host, &own.host)
            };
            resolver.is_docker_host(&advertised.host) || self.listeners().iter().any(is_at)
        };
        let is_inter_broker = |endpoint: &&Endpoint| endpoint.name.eq_ignore_ascii_case(self.inter_broker_listener());
        resolver.container_host().is_none()
            || self.advertised_listeners(resolver.hostname()).iter().find(is_inter_broker).is_none_or(is_own)
    }

    fn endpoint(&self, name: &str, host: &str, port: u16) -> Endpoint {
        let security_protocol = listener_protocol(&self.settings, name) as i16;
        Endpoint { name: name.to_uppercase(), host: host.to_owned(), port, security_protocol }
    }

    /// Parses one entry such as `INTERNAL://kafka:19092`. The host may be empty, or an IPv6 address in brackets.
    fn parse_endpoint(&self, text: &str) -> Option<Endpoint> {
        let (name, host, port) = split_listener(text)?;
        Some(self.endpoint(name, host.trim_start_matches('[').trim_end_matches(']'), port))
    }

    fn broker_endpoints(&self, key: &str) -> Option<Vec<Endpoint>> {
        let controllers = self.settings.get("controller.listener.names").map_or("", String::as_str);
        let is_for_broker =
            |endpoint: &Endpoint| !controllers.split(',').any(|name| name.trim().eq_ignore_ascii_case(&endpoint.name));
        let endpoints: Vec<Endpoint> = self
            .settings
            .get(key)?
            .split(',')
            .filter_map(|text| self.parse_endpoint(text))
            .filter(is_for_broker)
            .collect();
        (!endpoints.is_empty()).then_some(endpoints)
    }
}

impl Broker {
    /// Starts to accept connections on every listener.
    pub(crate) fn bind_listeners(&self, cx: &mut Context<'_>) {
        for listener in self.config.listeners() {
            cx.bind(&listener.host, listener.port);
        }
    }

    /// The name of the listener that a request came in on. The broker's requests to itself use the inter-broker listener.
    pub(crate) fn listener_of(&self, id: RequestId) -> String {
        let port = self.connections.local_port(id, self.config.port);
        let listener = self.config.listeners().into_iter().find(|listener| Some(listener.port) == port);
        listener.map_or_else(|| self.config.inter_broker_listener().to_owned(), |listener| listener.name)
    }

    /// Whether a broker is unfenced and advertises this listener.
    pub(crate) fn is_reachable(&self, broker: i32, listener: &str) -> bool {
        self.image.is_alive(broker) && self.image.address(broker, listener).is_some()
    }
}
