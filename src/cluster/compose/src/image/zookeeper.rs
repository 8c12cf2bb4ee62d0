//! The ZooKeeper images. A server is written as `host:quorum:election`, with its client port in `clientPort`.

use super::{Script, bitnami_checks, confluent};
use crate::{ComposeError, Image, RefusalCause, Variable, messages::msg};

/// Each property that is modelled, with its variable in Confluent's, Bitnami's and the official image.
const SETTINGS: [(&str, [&str; 3]); 11] = [
    ("clientPort", ["ZOOKEEPER_CLIENT_PORT", "ZOO_PORT_NUMBER", "ZOO_PORT"]),
    ("clientPortAddress", ["ZOOKEEPER_CLIENT_PORT_ADDRESS", "", ""]),
    ("dataDir", ["", "", "ZOO_DATA_DIR"]),
    ("dataLogDir", ["", "ZOO_DATA_LOG_DIR", "ZOO_DATA_LOG_DIR"]),
    ("tickTime", ["ZOOKEEPER_TICK_TIME", "ZOO_TICK_TIME", "ZOO_TICK_TIME"]),
    ("initLimit", ["ZOOKEEPER_INIT_LIMIT", "ZOO_INIT_LIMIT", "ZOO_INIT_LIMIT"]),
    ("syncLimit", ["ZOOKEEPER_SYNC_LIMIT", "ZOO_SYNC_LIMIT", "ZOO_SYNC_LIMIT"]),
    ("maxClientCnxns", ["ZOOKEEPER_MAX_CLIENT_CNXNS", "ZOO_MAX_CLIENT_CNXNS", "ZOO_MAX_CLIENT_CNXNS"]),
    ("minSessionTimeout", ["ZOOKEEPER_MIN_SESSION_TIMEOUT", "", ""]),
    ("maxSessionTimeout", ["ZOOKEEPER_MAX_SESSION_TIMEOUT", "ZOO_MAX_SESSION_TIMEOUT", ""]),
    (WHITELIST, ["", "ZOO_4LW_COMMANDS_WHITELIST", "ZOO_4LW_COMMANDS_WHITELIST"]),
];
const WHITELIST: &str = "4lw.commands.whitelist";

/// The image's variable for a property. It is empty if the image has none.
pub(super) fn variable_for(image: Image, key: &str) -> String {
    let column = match image {
        Image::Confluent => 0,
        Image::Bitnami => 1,
        Image::ZooKeeper => 2,
        _ => return String::new(),
    };
    let servers = key.starts_with("server.").then_some(["ZOOKEEPER_SERVERS", "ZOO_SERVERS", "ZOO_SERVERS"]);
    let names = servers.or_else(|| SETTINGS.iter().find(|(known, _)| *known == key).map(|(_, names)| *names));
    names.map_or("", |names| names[column]).to_owned()
}

pub(super) fn configure(script: &mut Script<'_>) -> Result<(), ComposeError> {
    let secure = ["ZOOKEEPER_SECURE_CLIENT_PORT", "ZOOKEEPER_AUTH_PROVIDER_SASL"].map(|name| script.get(name));
    let switches = ["ZOO_ENABLE_AUTH", "ZOO_TLS_CLIENT_ENABLE"].map(|it| script.get(it).filter(|_| script.is_yes(it)));
    if let Some(variable) = secure.into_iter().chain(switches).flatten().next() {
        return Err(ComposeError::out_of_scope(variable.line, msg!(scope_security, service = script.service())));
    }
    for (key, _) in SETTINGS {
        if let Some(variable) = script.get(&variable_for(script.image.family, key)) {
            script.set(key, variable);
        }
    }
    let config_path = match script.image.family {
        Image::Confluent => configure_confluent(script),
        Image::Bitnami => configure_bitnami(script),
        Image::ZooKeeper => configure_official(script),
        _ => {
            script.set_defaults(
                "clientPort=2181 dataDir=/opt/zookeeper-3.4.13/data tickTime=2000 initLimit=10 syncLimit=5",
            );
            // ZooKeeper 3.4 allows the four-letter commands by default.
            script.set_default(WHITELIST, "*");
            "/opt/zookeeper-3.4.13/conf/zoo.cfg"
        }
    };
    config_path.clone_into(&mut script.server.config_path);
    Ok(())
}

fn configure_confluent(script: &mut Script<'_>) -> &'static str {
    script.output.push_str("===> Configuring ...\n");
    script.set_defaults("dataDir=/var/lib/zookeeper/data dataLogDir=/var/lib/zookeeper/log");
    if script.get("ZOOKEEPER_CLIENT_PORT").is_none() {
        let output = confluent::ensure_either_output("ZOOKEEPER_CLIENT_PORT", "ZOOKEEPER_SECURE_CLIENT_PORT");
        script.refuse_missing(&output, "ZOOKEEPER_CLIENT_PORT", Some("2181".to_owned()));
    }
    if let Some(servers) = script.get("ZOOKEEPER_SERVERS") {
        let members: Vec<(u32, &str)> = (1..).zip(servers.value.split(';').map(str::trim)).collect();
        let is_own = |address: &str| script.definition.service.is_named(address.split(':').next().unwrap_or_default());
        let own = members.iter().find(|(_, address)| is_own(address)).map(|(id, _)| id.to_string());
        confluent::ensure(script, "ZOOKEEPER_SERVER_ID", own);
        script.set_defaults("initLimit=10 syncLimit=5");
        set_members(script, servers, &members, "ZOOKEEPER_SERVER_ID");
    }
    if let Some(options) = script.get("KAFKA_OPTS")
        && let Some((_, rest)) = options.value.split_once("-Dzookeeper.4lw.commands.whitelist=")
    {
        script.derive(WHITELIST, rest.split_whitespace().next().unwrap_or_default(), options);
    }
    "/etc/kafka/zookeeper.properties"
}

fn configure_bitnami(script: &mut Script<'_>) -> &'static str {
    script.set_defaults("clientPort=2181 dataDir=/bitnami/zookeeper/data tickTime=2000 initLimit=10 syncLimit=5");
    script.set_defaults("maxClientCnxns=60 maxSessionTimeout=40000");
    script.set_default(WHITELIST, "srvr, mntr");
    if !script.is_yes("ALLOW_ANONYMOUS_LOGIN") {
        let text = "The ZOO_ENABLE_AUTH environment variable does not configure authentication. Set the environment \
            variable ALLOW_ANONYMOUS_LOGIN=yes to allow unauthenticated users to connect to ZooKeeper.";
        script.refuse_missing(
            &bitnami_checks::error("zookeeper", text),
            "ALLOW_ANONYMOUS_LOGIN",
            Some("yes".to_owned()),
        );
    }
    if let Some(servers) = script.get("ZOO_SERVERS") {
        let entries = servers.value.split([',', ';', ' ', '\n']).filter(|entry| !entry.is_empty());
        let members: Vec<(u32, &str)> = ((1..).zip(entries))
            .map(|(position, entry)| match entry.split_once("::") {
                Some((address, id)) => (id.parse().unwrap_or(position), address),
                None => (position, entry),
            })
            .collect();
        if let Some((_, address)) = members.iter().find(|(_, address)| address.matches(':').count() < 2) {
            let text = format!(
                "Zookeeper server {address} should follow the next syntax: host:port:port. Example: zookeeper:2888:3888"
            );
            let output = bitnami_checks::error("zookeeper", &text);
            script.refuse(&output, servers.line, msg!(refusal_zookeeper_servers), RefusalCause::Other);
        }
        set_members(script, servers, &members, "ZOO_SERVER_ID");
    }
    "/opt/bitnami/zookeeper/conf/zoo.cfg"
}

fn configure_official(script: &mut Script<'_>) -> &'static str {
    let is_old = script.image.is_before(3, 5);
    if !is_old {
        script.server.properties.remove("clientPort");
    }
    let servers = script.get("ZOO_SERVERS");
    let own_id = script.get("ZOO_MY_ID").map_or(Some(1), |variable| variable.value.trim().parse().ok());
    if let Some(servers) = servers {
        let entries =
            servers.value.split_whitespace().filter_map(|entry| entry.strip_prefix("server.")?.split_once('='));
        let mut members = Vec::new();
        for (id, value) in entries.filter_map(|(id, value)| Some((id.parse().ok()?, value))) {
            let (address, client) = value.split_once(';').unwrap_or((value, ""));
            if Some(id) == own_id && !client.is_empty() {
                script.derive("clientPort", client.rsplit(':').next().unwrap_or_default(), servers);
            }
            members.push((id, address));
        }
        set_members(script, servers, &members, "ZOO_MY_ID");
    }
    if let Some(extra) = script.get("ZOO_CFG_EXTRA") {
        for (key, value) in extra.value.split_whitespace().filter_map(|entry| entry.split_once('=')) {
            script.derive(key, value, extra);
        }
    }
    script.set_defaults("dataDir=/data dataLogDir=/datalog tickTime=2000 initLimit=5 syncLimit=2 maxClientCnxns=60");
    match servers {
        Some(servers) if !is_old && script.server.property("clientPort").is_none() => {
            script.notices.add(servers.line, msg!(notice_no_client_port));
        }
        _ => script.set_default("clientPort", "2181"),
    }
    if is_old {
        script.set_default(WHITELIST, "*");
    }
    "/conf/zoo.cfg"
}

/// Writes the ensemble and `myid`. ZooKeeper runs standalone if the list has one server.
fn set_members(script: &mut Script<'_>, servers: &Variable, members: &[(u32, &str)], id_name: &str) {
    if members.iter().filter(|(_, address)| !address.is_empty()).count() < 2 {
        return;
    }
    for (id, address) in members.iter().filter(|(_, address)| !address.is_empty()) {
        script.derive(&format!("server.{id}"), *address, servers);
    }
    script.server.zookeeper_id = script.get(id_name).map_or(Some(1), |variable| variable.value.trim().parse().ok());
}
