//! Replaces a dynamic KRaft quorum with an equivalent `controller.quorum.voters`. Without an equivalent, the file is out of
//! scope.

use crate::{
    ComposeError, Image, Property, Role, Server, Service, listeners::controller_listeners, messages::msg,
    notices::Notices,
};
use ottla_collections::OrderedSet;

const VOTERS: &str = "controller.quorum.voters";
const BOOTSTRAP: &str = "controller.quorum.bootstrap.servers";
const INITIAL: &str = "KAFKA_INITIAL_CONTROLLERS";

pub(super) fn make_static(services: &mut [Service], notices: &mut Notices) -> Result<(), ComposeError> {
    let nodes: Vec<(&Service, &Server)> = (services.iter())
        .filter_map(|service| Some((service, service.server().filter(|it| it.is_kraft() && it.refusal.is_none())?)))
        .collect();
    let Some((service, server)) = nodes.iter().find(|(_, server)| is_dynamic(server)) else { return Ok(()) };
    let line = server.property(BOOTSTRAP).and_then(|property| property.line);
    let line =
        line.or(service.variable(INITIAL).map(|variable| variable.line)).or(service.image_line).unwrap_or(service.line);
    let unsupported = || ComposeError::out_of_scope(line, msg!(scope_dynamic_quorum));
    let voters = voters(&nodes).ok_or_else(unsupported)?;
    let addresses: OrderedSet<String> =
        voters.split(',').filter_map(|voter| Some(voter.split_once('@')?.1.to_owned())).collect();
    // Wrong bootstrap addresses must be rejected, because the static quorum would hide the mistake.
    let reaches_voters = |server: &Server| {
        let is_voter = |address: &str| addresses.contains(address);
        server.list(BOOTSTRAP).any(is_voter) || (server.is_controller() && server.property(BOOTSTRAP).is_none())
    };
    if !nodes.iter().all(|(_, server)| !is_dynamic(server) || reaches_voters(server)) {
        return Err(unsupported());
    }
    notices.add(line, msg!(notice_static_quorum));
    for service in services {
        if let Role::Kafka(server) = &mut service.role
            && is_dynamic(server)
        {
            let (variable, line) =
                server.properties.remove(BOOTSTRAP).map_or((None, None), |it| (it.variable, it.line));
            server.properties.insert(VOTERS.to_owned(), Property { value: voters.clone(), variable, line });
        }
    }
    Ok(())
}

/// Whether the start script formats this controller for a dynamic quorum. Only Bitnami's does, from Kafka 4 on.
fn formats_dynamic_quorum(server: &Server) -> bool {
    server.image == Image::Bitnami && server.is_controller() && server.release.is_none_or(|release| release.major >= 4)
}

fn is_dynamic(server: &Server) -> bool {
    let wants_dynamic_quorum = server.property(BOOTSTRAP).is_some() || formats_dynamic_quorum(server);
    server.is_kraft() && server.refusal.is_none() && server.property(VOTERS).is_none() && wants_dynamic_quorum
}

/// The value of `controller.quorum.voters`, or `None` unless every controller has the same list of voters.
fn voters(nodes: &[(&Service, &Server)]) -> Option<String> {
    let controllers: Vec<_> = nodes.iter().filter(|(_, server)| server.is_controller()).collect();
    let mut voter_lists = controllers.iter().map(|(service, server)| match service.variable(INITIAL) {
        _ if !is_dynamic(server) => Some(server.list(VOTERS).collect::<Vec<_>>().join(",")),
        _ if !formats_dynamic_quorum(server) => None,
        Some(initial) if !initial.value.is_empty() => {
            let without_directory = initial.value.split(',').map(|entry| Some(entry.trim().rsplit_once(':')?.0));
            Some(without_directory.collect::<Option<Vec<_>>>()?.join(","))
        }
        _ if controllers.len() == 1 => standalone(service, server, nodes),
        _ => None,
    });
    let first = voter_lists.next()??;
    voter_lists.all(|other| other.as_ref() == Some(&first)).then_some(first).filter(|voters| !voters.is_empty())
}

/// The voter entry of the only controller, with the name that the other nodes use for it.
fn standalone(service: &Service, server: &Server, nodes: &[(&Service, &Server)]) -> Option<String> {
    let port = controller_listeners(server, "listeners").next()?.port;
    let used = nodes.iter().flat_map(|(_, node)| node.list(BOOTSTRAP)).filter_map(|address| address.rsplit_once(':'));
    let is_own =
        |host: &&str| service.is_named(host) || (nodes.len() == 1 && matches!(*host, "localhost" | "127.0.0.1"));
    let host = used.map(|(host, _)| host).take(100).find(is_own).unwrap_or(&service.name);
    Some(format!("{}@{host}:{port}", server.value("node.id")?))
}
