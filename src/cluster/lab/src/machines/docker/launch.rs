//! Starts a container's server, as its image's start script would.

use super::Container;
use crate::{
    machines::{
        Machines,
        cluster::ZOOKEEPER_MAIN,
        installation::{install_scripts, property_value},
        node_spec::NodeSpec,
        server::{self, FailedStart, Launch, Properties, ServerPlan, StartError},
    },
    messages::msg,
};
use ottla_compose::{Image, Role, Server, Service};
use ottla_controller::split_listener;
use ottla_shell::{
    StartupProblem,
    files::resolve,
    program::{Environment, Invocation, catalogue},
};
use ottla_wire::{Uuid, java::uuid_text};
use ottla_world::{Pid, Process, Rng, Sink, SpawnSpec, Stdio};

/// The size at which a container's log drops its older half.
const MAX_LOG_BYTES: u64 = 512 << 10;
/// Kafka generates broker IDs above this one (`reserved.broker.max.id`).
const RESERVED_BROKER_IDS: i32 = 1000;
/// How long the image's script waits for its broker before it creates `KAFKA_CREATE_TOPICS`.
const TOPICS_DELAY_US: u64 = 5_000_000;

pub(super) fn properties(service: &Service) -> Properties {
    let all = service.server().into_iter().flat_map(|server| &server.properties);
    all.map(|(key, property)| (key.clone(), property.value.clone())).collect()
}

/// Starts the process of a container whose ports are allocated.
pub(super) fn run(machines: &mut Machines, index: usize, delay_us: u64) {
    let container = machines.containers()[index].clone();
    let Some(server) = container.service().server() else { return };
    let mut spec = container.node_spec(machines);
    spec.provision(&mut machines.world);
    install_files(machines, &container, server, &spec.properties);
    let prepared = match &server.refusal {
        Some(refusal) => Err((1, refusal.output.clone())),
        None if container.is_registry() => Ok(None),
        None => plan(machines, &container, server, &mut spec).map(Some),
    };
    let (process, command) = process_of(machines, server, &prepared);
    let pid = spawn(machines, &container, process, command, delay_us);
    machines.world.supervise(pid);
    machines.docker_mut().containers[index].pid = Some(pid);
    if let Ok(Some(plan)) = prepared {
        let is_node = machines.cluster.adopt(&mut machines.world, spec, &plan, Some(pid));
        machines.docker_mut().containers[index].node = is_node.then_some(plan.id);
        create_topics(machines, &container, server, delay_us + TOPICS_DELAY_US);
    }
}

fn process_of(
    machines: &Machines,
    server: &Server,
    prepared: &Result<Option<ServerPlan>, StartError>,
) -> (Box<dyn Process>, String) {
    let failed = |code, log| Box::new(FailedStart { code, log }) as Box<dyn Process>;
    let command = |main: &str| format!("{main} {}", server.config_path);
    match prepared {
        Ok(Some(plan)) if plan.zookeeper.is_empty() => (plan.clone().into_process(), command("kafka.Kafka")),
        Ok(Some(plan)) => (plan.clone().into_process(), command(ZOOKEEPER_MAIN)),
        Ok(None) => {
            let call = invocation(machines, "schema-registry-start", vec![server.config_path.clone()]);
            (call.program().map_or_else(|| failed(127, String::new()), |it| it.process), call.command_line())
        }
        Err((code, log)) => (failed(*code, log.clone()), command("kafka.Kafka")),
    }
}

fn invocation(machines: &Machines, name: &str, args: Vec<String>) -> Invocation {
    let env = Environment { catalogue: catalogue(machines.cluster.version()), ..Environment::default() };
    Invocation { name: name.to_owned(), args, env, ..Invocation::default() }
}

fn spawn(
    machines: &mut Machines,
    container: &Container,
    process: Box<dyn Process>,
    command: String,
    delay_us: u64,
) -> Pid {
    let (host, log) = (container.host, Sink::File(container.log_path()));
    let stdio = Stdio { stdout: log.clone(), stderr: log, ..Stdio::null() };
    machines.world.grant_reserve_space(host);
    let pid = machines.world.spawn(SpawnSpec { process, host, stdio, command, reads_stdin: false, delay_us });
    machines.world.run_remotely(pid, host, machines.cluster.laptop());
    machines.world.limit_output_files(pid, MAX_LOG_BYTES);
    pid
}

/// Writes what the image and its script put into the container.
fn install_files(machines: &mut Machines, container: &Container, server: &Server, properties: &Properties) {
    let (version, disk) = (machines.cluster.version(), machines.world.disk_mut(container.host));
    let line = |(key, value): (&String, &String)| format!("{}={}\n", property_value(key), property_value(value));
    disk.preinstall(&resolve("", &server.config_path), properties.iter().map(line).collect::<String>().as_bytes());
    if let Some(id) = server.zookeeper_id {
        disk.preinstall(&format!("{}/myid", container.data_directory()), format!("{id}\n").as_bytes());
    }
    match server.image {
        Image::Bitnami => install_scripts(disk, version, "opt/bitnami/kafka", ".sh"),
        Image::Confluent | Image::ConfluentLocal => install_scripts(disk, version, "usr", ""),
        _ => {}
    }
}

/// Checks that the server can start, and completes its properties.
fn plan(
    machines: &mut Machines,
    container: &Container,
    server: &Server,
    spec: &mut NodeSpec,
) -> Result<ServerPlan, StartError> {
    if container.data_directory().is_empty() {
        return Err((1, msg!(docker_root_directory).to_owned() + "\n"));
    }
    let is_zookeeper = matches!(container.service().role, Role::ZooKeeper(_));
    if is_zookeeper {
        // Without a client port, ZooKeeper runs but no client can reach it.
        spec.properties.entry("clientPort".to_owned()).or_insert_with(|| "0".to_owned());
    }
    let has_id = ["broker.id", "node.id"].iter().any(|key| server.value(key).is_some_and(|id| id != "-1"));
    if !is_zookeeper && !has_id && machines.cluster.version().has_zookeeper() {
        spec.properties.insert("broker.id".to_owned(), generated_id(machines, container).to_string());
        // The limit applies only to an ID that the user has set.
        spec.properties.insert("reserved.broker.max.id".to_owned(), i32::MAX.to_string());
    }
    let random =
        Rng::stream(machines.config().seed, container.name(), container.created_ms.unsigned_abs()).uuid_bytes();
    let cluster_id =
        server.cluster_id.as_ref().map_or_else(|| uuid_text(Uuid::from_bytes(random)), |id| id.value.clone());
    let (file, properties) = (server.config_path.as_str(), spec.properties.clone());
    let launch = Launch { is_zookeeper, file, properties, cluster_id: Some(&cluster_id) };
    let plan = launch.plan(&machines.cluster, &machines.world, container.host)?;
    match unbindable_address(spec, server).filter(|_| !is_zookeeper) {
        None => Ok(plan),
        Some((host, port)) => {
            let is_known = host.parse::<std::net::IpAddr>().is_ok()
                || container.origin.1.services.iter().any(|other| super::spec_of(other, String::new()).has_name(host));
            let reason = if is_known { "Cannot assign requested address" } else { "Unresolved address" };
            let problem = StartupProblem::CannotBind { address: &format!("{host}:{port}"), reason };
            let error = format!("org.apache.kafka.common.KafkaException: {problem}\n");
            Err((1, server::fatal(machines.world.wall_ms(container.host), " during startup.", &error)))
        }
    }
}

/// The first address in `listeners` that is not one of the container's own.
fn unbindable_address<'a>(spec: &NodeSpec, server: &'a Server) -> Option<(&'a str, u16)> {
    let is_own = |host: &str| {
        ["", "0.0.0.0", "localhost", "127.0.0.1", "[::]", "[::1]"].contains(&host)
            || spec.container.as_ref().is_some_and(|container| container.has_name(host))
    };
    let listeners = server.value("listeners")?.split(',').filter_map(split_listener);
    listeners.map(|(_, host, port)| (host, port)).find(|(host, _)| !is_own(host))
}

/// The ID in the broker's `meta.properties`, or else the next one that ZooKeeper's `/brokers/seqid` would give.
fn generated_id(machines: &mut Machines, container: &Container) -> i32 {
    let meta = machines.world.disk(container.host).read_all(&format!("{}/meta.properties", container.data_directory()));
    let meta = String::from_utf8_lossy(&meta.unwrap_or_default()).into_owned();
    let stored = meta.lines().find_map(|line| line.strip_prefix("broker.id=")?.parse().ok());
    stored.or(container.node).unwrap_or_else(|| {
        machines.docker_mut().generated_ids += 1;
        RESERVED_BROKER_IDS + machines.docker_mut().generated_ids
    })
}

fn create_topics(machines: &mut Machines, container: &Container, server: &Server, delay_us: u64) {
    for topic in &server.topics {
        let (partitions, replicas) = (topic.partitions.to_string(), topic.replication_factor.to_string());
        let policy = topic.cleanup_policy.as_ref().map(|policy| format!("cleanup.policy={policy}"));
        let mut args =
            vec!["--create", "--if-not-exists", "--zookeeper", server.value("zookeeper.connect").unwrap_or_default()];
        args.extend(["--topic", &topic.name, "--partitions", &partitions, "--replication-factor", &replicas]);
        args.extend(policy.iter().flat_map(|policy| ["--config", policy]));
        let call = invocation(machines, "kafka-topics.sh", args.into_iter().map(str::to_owned).collect());
        if let Some(program) = call.program() {
            spawn(machines, container, program.process, call.command_line(), delay_us);
        }
    }
}
