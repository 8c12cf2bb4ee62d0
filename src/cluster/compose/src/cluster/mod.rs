//! Decides which services run, and checks that they form a cluster that is supported.

mod broker_detection;
mod quorum;
mod roles;

use crate::{
    ComposeError, Inputs, Notice, Project, Property, Refusal, RefusalCause, Role, Server, Service, SkipReason,
    file::{Definition, File, Mount, is_external},
    image::{Context, ImageName, Program},
    limits::MAX_SERVERS,
    listeners::listeners,
    messages::msg,
    notices::{Notices, shown, shown_list},
    yaml::Node,
};
use ottla_collections::{OrderedSet, StableSort};
pub(crate) use roles::own_command;

pub(crate) fn assemble(file: File<'_>, inputs: &Inputs) -> Result<Project, ComposeError> {
    let File { root, name, mut definitions, scope } = file;
    let context = context(root, &definitions, inputs.is_strict);
    let mut notices = Notices::default();
    if let Some(name) = &inputs.override_file {
        notices.push(Notice { line: None, text: msg!(notice_override, name), machine_lines: Vec::new() });
    }
    let mut obstacles = Vec::new();
    for index in 0..definitions.len() {
        let (role, obstacle) = roles::decide(&definitions[index], &definitions, &context, &mut notices)?;
        let service = &mut definitions[index].service;
        let is_declared_external =
            |name: &String| root.get("networks").and_then(|all| all.get(name)).is_some_and(is_external);
        (service.role, service.has_external_network) = (role, service.networks.iter().any(is_declared_external));
        obstacles.push(obstacle);
    }
    if !kafka_nodes(&definitions).any(|(_, server)| server.is_broker()) {
        return Err(broker_detection::explain_missing_broker(&definitions));
    }
    check_size(&definitions)?;
    check_modes(&definitions)?;
    check_zookeeper(&definitions, &obstacles)?;
    check_broker_ids(&definitions)?;
    refuse_shared_directories(&mut definitions);
    for (definition, obstacle) in definitions.iter().zip(obstacles) {
        if let Some(error) = obstacle.filter(|_| definition.service.role == Role::Skipped(SkipReason::Unsupported)) {
            notices.add(error.line().unwrap_or(definition.service.line), error.to_string());
        }
    }
    note_machine_dependence(root, &definitions, &mut notices);
    if inputs.is_strict {
        note_unread_files(&definitions, &mut notices);
    }
    let mut services: Vec<Service> = definitions.into_iter().map(|definition| definition.service).collect();
    quorum::make_static(&mut services, &mut notices)?;
    find_brokers_for_registries(&mut services);
    notices.0.stable_sort_by_key(|notice| notice.line);
    Ok(Project { name, services, notices: notices.0, used_variables: scope.used.into_iter().collect() })
}

fn context(root: &Node, definitions: &[Definition<'_>], is_strict: bool) -> Context {
    let running = |program| {
        let has_image =
            move |it: &Definition<'_>| ImageName::recognize(&it.service.image).map(|it| it.program) == Some(program);
        definitions.iter().filter(move |it| it.is_active && has_image(it) && own_command(it).is_none())
    };
    let zookeeper = running(Program::ZooKeeper).next().map(|Definition { service, .. }| {
        let port = service.variable("ZOOKEEPER_CLIENT_PORT").or_else(|| service.variable("ZOO_PORT_NUMBER"));
        format!("{}:{}", service.name, port.map_or("2181", |port| &port.value))
    });
    let others = definitions.iter().filter(|it| it.is_active && own_command(it).is_some());
    let prepared_volumes = others.flat_map(|it| &it.mounts).filter_map(|mount| mount.volume.clone()).collect();
    let volumes = root.get("volumes").map(Node::entries).unwrap_or_default().iter();
    // Stored labs have run with `external: no` taken for an external volume, whose owner is not checked.
    let is_spelled_otherwise = |node: &Node| node.get("external").is_some_and(|it| it.text() != Some("false"));
    let external_volumes = volumes
        .filter(|it| is_external(&it.node) || (!is_strict && is_spelled_otherwise(&it.node)))
        .map(|it| it.key.clone())
        .collect();
    Context { kafka_nodes: running(Program::Kafka).count(), zookeeper, prepared_volumes, external_volumes, is_strict }
}

fn kafka_nodes<'a>(definitions: &'a [Definition<'_>]) -> impl Iterator<Item = (&'a Service, &'a Server)> {
    definitions.iter().filter_map(|Definition { service, .. }| match &service.role {
        Role::Kafka(server) => Some((service, server)),
        _ => None,
    })
}

fn check_size(definitions: &[Definition<'_>]) -> Result<(), ComposeError> {
    let mut counts = [0; 4];
    for Definition { service, .. } in definitions {
        let (index, kind) = match &service.role {
            Role::Kafka(server) if server.is_broker() => (0, "brokers"),
            Role::Kafka(_) => (1, "controllers"),
            Role::ZooKeeper(_) => (2, "zookeeper"),
            Role::SchemaRegistry(_) => (3, "registries"),
            Role::Skipped(_) => continue,
        };
        counts[index] += 1;
        if counts[index] > MAX_SERVERS {
            return Err(ComposeError::out_of_scope(service.line, msg!(scope_too_many, kind, limit = MAX_SERVERS)));
        }
    }
    Ok(())
}

fn check_modes(definitions: &[Definition<'_>]) -> Result<(), ComposeError> {
    let starting = || kafka_nodes(definitions).filter(|(_, server)| server.refusal.is_none());
    let kraft = starting().find(|(_, server)| server.is_kraft());
    let zookeeper = starting().find(|(_, server)| !server.is_kraft());
    let (Some((kraft, _)), Some((zookeeper, _))) = (kraft, zookeeper) else { return Ok(()) };
    let message = msg!(scope_mixed_modes, kraft = shown(&kraft.name), zookeeper = shown(&zookeeper.name));
    Err(ComposeError::out_of_scope(kraft.line.max(zookeeper.line), message))
}

/// Fails if a Kafka node has the ID of a ZooKeeper server. In a lab they share one range of IDs, and a ZooKeeper server has 20
/// plus its `myid`.
fn check_broker_ids(definitions: &[Definition<'_>]) -> Result<(), ComposeError> {
    let zookeepers = definitions.iter().filter_map(|it| match &it.service.role {
        Role::ZooKeeper(server) => Some((20 + u64::from(server.zookeeper_id.unwrap_or(1))).to_string()),
        _ => None,
    });
    let taken: Vec<String> = zookeepers.collect();
    let mut ids = kafka_nodes(definitions).filter_map(|(_, it)| it.property("broker.id").or(it.property("node.id")));
    let Some(id) = ids.find(|id| taken.iter().any(|other| other == id.value.trim())) else { return Ok(()) };
    let line = id.line.unwrap_or(definitions[0].service.line);
    Err(ComposeError::out_of_scope(line, msg!(scope_reserved_id, id = id.value.trim())))
}

/// Kafka locks its data directory, so only one of the servers that mount the same one starts.
fn refuse_shared_directories(definitions: &mut [Definition<'_>]) {
    let mut owners: Vec<(String, String)> = Vec::new();
    for Definition { service, mounts, .. } in definitions {
        let Role::Kafka(server) = &mut service.role else { continue };
        let Some(storage) = server.storage.clone() else { continue };
        let Some((_, owner)) = owners.iter().find(|(other, _)| *other == storage) else {
            owners.push((storage, service.name.clone()));
            continue;
        };
        let is_data_mount =
            |mount: &&Mount| mount.source.as_ref().is_some_and(|it| storage.starts_with(it.trim_end_matches('/')));
        server.refusal.get_or_insert(Refusal {
            output:
                "org.apache.kafka.common.KafkaException: Failed to acquire lock on file .lock. A Kafka instance in \
                     another process or thread is using this directory.\n"
                    .to_owned(),
            line: mounts.iter().find(is_data_mount).map_or(service.line, |mount| mount.line),
            explanation: msg!(refusal_shared_directory, other = shown(owner)),
            cause: RefusalCause::Other,
        });
    }
}

/// The hosts in a property such as `zookeeper.connect`.
fn hosts<'a>(server: &'a Server, key: &'a str) -> impl Iterator<Item = &'a str> {
    server.list(key).filter_map(|address| address.split([':', '/']).next())
}

/// Fails if a broker's `zookeeper.connect` names an active service that is skipped. `obstacles` has the reason why each service
/// cannot run, if one is known. A broker whose start script exits never needs ZooKeeper.
fn check_zookeeper(definitions: &[Definition<'_>], obstacles: &[Option<ComposeError>]) -> Result<(), ComposeError> {
    let brokers = kafka_nodes(definitions).filter(|(_, server)| !server.is_kraft() && server.refusal.is_none());
    let used: OrderedSet<String> =
        brokers.flat_map(|(_, server)| hosts(server, "zookeeper.connect")).map(str::to_owned).take(100).collect();
    for (definition, obstacle) in definitions.iter().zip(obstacles) {
        let service = &definition.service;
        let is_skipped = definition.is_active && service.server().is_none();
        if is_skipped && used.iter().any(|host| service.is_named(host)) {
            let message = msg!(scope_zookeeper_image, service = shown(&service.name));
            return Err(obstacle.clone().unwrap_or(ComposeError::out_of_scope(definition.line_of("image"), message)));
        }
    }
    Ok(())
}

/// Adds notices for unset variables and external networks, which may differ on the user's machine.
fn note_machine_dependence(root: &Node, definitions: &[Definition<'_>], notices: &mut Notices) {
    let running = || definitions.iter().filter(|definition| definition.service.server().is_some());
    for has_default in [false, true] {
        let mut seen = OrderedSet::new();
        let unset = running().flat_map(|definition| &definition.unset).filter(|it| it.has_default == has_default);
        let lines: Vec<u32> = unset.clone().map(|it| it.line).collect();
        let names: Vec<&str> = unset.filter(|it| seen.insert(it.name.clone())).map(|it| it.name.as_str()).collect();
        let (count, names) = (names.len(), shown_list(&names));
        if let Some(line) = lines.first() {
            match has_default {
                true => notices.add(*line, msg!(notice_default, count, names)),
                false => notices.add_machine_dependent(lines, msg!(notice_unset, count, names)),
            }
        }
    }
    let joined: OrderedSet<String> = running().flat_map(|definition| definition.service.networks.clone()).collect();
    for network in root.get("networks").map(Node::entries).unwrap_or_default() {
        if is_external(&network.node) && joined.contains(&network.key) {
            notices
                .add_machine_dependent(vec![network.line], msg!(notice_external_network, name = shown(&network.key)));
        }
    }
}

fn note_unread_files(definitions: &[Definition<'_>], notices: &mut Notices) {
    for (path, line) in definitions.iter().filter(|it| it.is_active).flat_map(|it| &it.unread_files) {
        notices.add(*line, msg!(notice_unread_file, path = shown(path)));
    }
}

/// Before 7.0, a registry can read the brokers' advertised listeners from ZooKeeper. This sets the `kafkastore.bootstrap.servers`
/// of such a registry to those addresses.
fn find_brokers_for_registries(services: &mut [Service]) {
    const BOOTSTRAP: &str = "kafkastore.bootstrap.servers";
    let brokers = services.iter().filter_map(Service::server).filter(|server| server.program == Program::Kafka);
    let advertised = brokers.flat_map(|server| listeners(server, "advertised.listeners"));
    let addresses: Vec<String> =
        advertised.filter(|it| !it.host.is_empty()).map(|it| format!("PLAINTEXT://{}:{}", it.host, it.port)).collect();
    let zookeepers: Vec<Service> =
        services.iter().filter(|it| matches!(it.role, Role::ZooKeeper(_))).cloned().collect();
    for service in services {
        if let Role::SchemaRegistry(server) = &mut service.role
            && let Some(url) = server.property("kafkastore.connection.url").cloned()
            && server.refusal.is_none()
            && server.property(BOOTSTRAP).is_none()
            && !addresses.is_empty()
            && hosts(server, "kafkastore.connection.url")
                .take(100)
                .any(|host| zookeepers.iter().any(|it| it.is_named(host)))
        {
            server.properties.insert(BOOTSTRAP.to_owned(), Property { value: addresses.join(","), ..url });
        }
    }
}
