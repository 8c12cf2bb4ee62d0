//! A server's TLS and SASL configuration for inbound and outbound connections, loaded at startup.

use crate::{
    MetadataRecord, controller_listener, inter_broker_listener, listener_protocol, record::UserScramCredential,
    split_listener,
};
use bytes::Bytes;
use ottla_fact::Fact;
use ottla_security::{ClientSecurity, ListenerSecurity, SecurityConfigError, SecuritySettings};
use ottla_wire::{
    KafkaVersion,
    scram::{MIN_ITERATIONS, ScramKeys, ScramMechanism},
};
use ottla_world::{Context, Rng};
use std::{
    collections::BTreeMap,
    fmt::{Debug, Formatter},
    sync::Arc,
};

/// The files that a server's JVM can read.
#[derive(Clone, Copy)]
pub struct ServerFiles<'a> {
    /// Reads a file by the path that a setting gives.
    pub read_file: &'a dyn Fn(&str) -> Option<Bytes>,
    /// The value of `java.security.auth.login.config`.
    pub jaas_file: Option<&'a str>,
}

/// The TLS and SASL configuration of a server, for both of its roles.
#[derive(Clone, PartialEq, Eq)]
pub struct ServerSecurity {
    pub(super) version: KafkaVersion,
    /// The name and port of every listener, with its security unless it is `PLAINTEXT`.
    pub(super) listeners: Vec<(String, u16, Option<ListenerSecurity>)>,
    pub(super) controller_listener: String,
    pub(super) to_controllers: Option<ClientSecurity>,
    pub(super) to_brokers: Option<ClientSecurity>,
    /// The names and passwords of the SCRAM users that a new cluster starts with.
    initial_users: Vec<(String, String)>,
}

impl ServerSecurity {
    /// Reads the JAAS entries and key stores that a server's complete `properties` name.
    ///
    /// # Errors
    /// Fails if Kafka could not start, or if a setting is not supported.
    pub fn load(
        version: KafkaVersion,
        properties: &BTreeMap<String, String>,
        files: ServerFiles<'_>,
        wall_ms: i64,
    ) -> Result<ServerSecurity, SecurityConfigError> {
        let value = |key: &str| properties.get(key).map(|value| value.trim());
        let get = |key: &str| properties.get(key).cloned();
        let settings = SecuritySettings { get: &get, read_file: files.read_file, jaas_file: files.jaas_file };
        let client = |listener: &str, mechanism_key: &str| {
            ClientSecurity::for_server(
                settings,
                listener,
                listener_protocol(properties, listener),
                value(mechanism_key),
            )
        };
        let is_broker = version.has_zookeeper() || value("process.roles").is_some_and(|roles| roles.contains("broker"));
        let (inter_broker, controller_listener) = (inter_broker_listener(properties), controller_listener(properties));
        let mut listeners = Vec::new();
        for (name, _, port) in value("listeners").unwrap_or("PLAINTEXT://:9092").split(',').filter_map(split_listener) {
            let name = name.to_uppercase();
            let security =
                ListenerSecurity::from_settings(settings, &name, listener_protocol(properties, &name), version)?;
            if let Some(security) = security.as_ref().filter(|_| name.eq_ignore_ascii_case(inter_broker)) {
                security.check_inter_broker(wall_ms)?;
            }
            listeners.push((name, port, security));
        }
        let to_controllers = match version.has_zookeeper() {
            true => None,
            false => client(&controller_listener, "sasl.mechanism.controller.protocol")?,
        };
        let to_brokers = if is_broker { client(inter_broker, "sasl.mechanism.inter.broker.protocol")? } else { None };
        Ok(ServerSecurity {
            version,
            listeners,
            controller_listener,
            to_controllers,
            to_brokers,
            initial_users: Vec::new(),
        })
    }

    /// Loads the configuration from the properties alone, without reading files. It is for a node that was started without a
    /// [`ServerSecurity`]. On failure, exits the process.
    pub fn load_or_exit(
        cx: &mut Context<'_>,
        version: KafkaVersion,
        properties: &BTreeMap<String, String>,
    ) -> Option<Arc<ServerSecurity>> {
        let files = ServerFiles { read_file: &|_| None, jaas_file: None };
        let loaded = ServerSecurity::load(version, properties, files, cx.wall_ms());
        if let Err(error) = &loaded {
            cx.note(Fact::Fatal(error.to_string()));
            cx.exit(1);
        }
        loaded.ok().map(Arc::new)
    }

    /// Sets the names and passwords of the SCRAM users that the server creates if the cluster is new.
    #[must_use]
    pub fn with_initial_users(self, initial_users: Vec<(String, String)>) -> ServerSecurity {
        ServerSecurity { initial_users, ..self }
    }

    /// The security of the listener at a port, unless that is `PLAINTEXT`.
    pub fn listener_at(&self, port: u16) -> Option<&ListenerSecurity> {
        self.listeners.iter().find(|(_, other, _)| *other == port)?.2.as_ref()
    }

    /// The records that give each initial user a credential for every SCRAM mechanism.
    pub fn initial_credentials(&self, rng: &mut Rng) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        for (name, password) in &self.initial_users {
            for mechanism in ScramMechanism::ALL {
                let salt = rng.uuid_bytes().to_vec();
                let salted = mechanism.salted_password(password.as_bytes(), &salt, MIN_ITERATIONS.unsigned_abs());
                let ScramKeys { stored: stored_key, server: server_key } = mechanism.keys(&salted);
                let (name, mechanism, iterations) = (name.clone(), mechanism.code(), MIN_ITERATIONS);
                let credential = UserScramCredential { name, mechanism, salt, stored_key, server_key, iterations };
                records.push(MetadataRecord::UserScramCredential(credential));
            }
        }
        records
    }
}

/// Omits all fields, because they contain passwords.
impl Debug for ServerSecurity {
    fn fmt(&self, f: &mut Formatter<'_>) -> std::fmt::Result {
        f.write_str("ServerSecurity")
    }
}
