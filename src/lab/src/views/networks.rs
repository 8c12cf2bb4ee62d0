//! Builds the view of a Docker lab's containers and of the addresses that its clients used.

use crate::{
    Lab,
    protocol::{ClientRoute, ContainerCard, ListenerRow, NetworkView},
};
use ottla_broker::BrokerConfig;
use ottla_controller::record::Endpoint;

/// `None` unless the lab runs in Docker.
pub(super) fn view(lab: &Lab) -> Option<NetworkView> {
    let config = lab.config();
    if !config.docker {
        return None;
    }
    let card = |(broker, published_port): (i32, u16)| {
        let name = config.container_name(broker)?;
        let running = lab.cluster.broker(&lab.world, broker);
        let listeners = running.map(|running| listeners(running.config(), &name)).unwrap_or_default();
        Some(ContainerCard { name, broker, published_port, listeners })
    };
    let mut clients: Vec<ClientRoute> = Vec::new();
    for route in lab.activity.routes().iter().rev() {
        if clients.iter().all(|later| later.container != route.container) {
            clients.insert(0, route.clone());
        }
    }
    Some(NetworkView { brokers: config.broker_ids().zip(config.base_port..).filter_map(card).collect(), clients })
}

fn listeners(config: &BrokerConfig, hostname: &str) -> Vec<ListenerRow> {
    let address = |endpoint: &Endpoint| format!("{}:{}", endpoint.host, endpoint.port);
    let advertised = config.advertised_listeners(hostname);
    let row = |listener: &Endpoint| ListenerRow {
        name: listener.name.clone(),
        bound: address(listener),
        advertised: advertised.iter().find(|endpoint| endpoint.name == listener.name).map(address),
    };
    config.listeners().iter().map(row).collect()
}
