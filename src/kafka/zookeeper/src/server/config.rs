//! Server configuration (`zoo.cfg`). The defaults are ZooKeeper's, which Kafka's `zookeeper.properties` does not override.

/// The ZooKeeper release bundled with a Kafka version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Release {
    /// Bundled with Kafka 2.8.
    V3_5,
    /// Bundled with Kafka 3.9.
    #[default]
    V3_8,
}

impl Release {
    /// The version string that the server reports.
    pub const fn text(self) -> &'static str {
        match self {
            Release::V3_5 => "3.5.9-83df9301aa5c2a5d284a9940177808c01bc35cef, built on 01/06/2021 20:03 GMT",
            Release::V3_8 => "3.8.4-9316c2a7a97e1666d8f4593f34dd6fc36ecc436c, built on 2024-02-12 22:16 UTC",
        }
    }
}

/// A member of the ensemble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// The server ID (`myid`).
    pub id: u32,
    /// The host name.
    pub host: String,
    /// The port that followers connect to when this server is the leader.
    pub quorum_port: u16,
    /// The leader election port.
    pub election_port: u16,
}

/// The configuration of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerConfig {
    /// The server ID (`myid`).
    pub id: u32,
    /// The release to emulate.
    pub release: Release,
    /// The directory for logs and snapshots (`dataDir`).
    pub data_dir: String,
    /// The port for client connections (`clientPort`).
    pub client_port: u16,
    /// The length of a tick in milliseconds (`tickTime`).
    pub tick_ms: u64,
    /// All members of the ensemble. Empty in standalone mode.
    pub members: Vec<Member>,
    /// The ticks allowed for a follower to connect and synchronize (`initLimit`).
    pub init_limit: u64,
    /// The timeout between a follower and the leader, in ticks (`syncLimit`).
    pub sync_limit: u64,
    /// The approximate number of transactions between snapshots (`snapCount`).
    pub snap_count: u64,
    /// The enabled four-letter commands (`4lw.commands.whitelist`). `*` enables all.
    pub commands: Vec<String>,
    /// `minSessionTimeout` in milliseconds. The default is 2 ticks.
    pub min_session_timeout_ms: Option<u64>,
    /// `maxSessionTimeout` in milliseconds. The default is 20 ticks.
    pub max_session_timeout_ms: Option<u64>,
    /// `jute.maxbuffer`: the server closes the connection of a client that sends a larger request.
    pub max_request_bytes: u64,
}

impl ServerConfig {
    /// The default configuration of a standalone server.
    pub fn new(id: u32, client_port: u16, data_dir: impl Into<String>) -> ServerConfig {
        ServerConfig {
            id,
            release: Release::default(),
            data_dir: data_dir.into(),
            client_port,
            tick_ms: 3000,
            members: Vec::new(),
            init_limit: 10,
            sync_limit: 5,
            snap_count: 100_000,
            commands: vec!["srvr".into()],
            min_session_timeout_ms: None,
            max_session_timeout_ms: None,
            max_request_bytes: 0xf_ffff,
        }
    }

    /// Whether a four-letter command is enabled.
    pub(super) fn is_command_enabled(&self, command: &str) -> bool {
        self.commands.iter().any(|known| known == "*" || known == command)
    }

    /// Clamps a requested session timeout to the configured bounds.
    pub(super) fn timeout_ms(&self, requested: i32) -> i32 {
        let (min, max) = self.session_timeout_bounds_ms();
        i32::try_from(u64::try_from(requested).unwrap_or(0).max(min).min(max)).unwrap_or(i32::MAX)
    }

    /// The minimum and maximum session timeouts that the server grants, in milliseconds.
    pub fn session_timeout_bounds_ms(&self) -> (u64, u64) {
        let ticks = |count: u64| self.tick_ms.saturating_mul(count);
        (self.min_session_timeout_ms.unwrap_or(ticks(2)), self.max_session_timeout_ms.unwrap_or(ticks(20)))
    }
}
