//! What a server is started with (`zoo.cfg`). Serves whoever starts one; invariant: defaults are those of ZooKeeper, which Kafka's
//! `zookeeper.properties` leaves as they are.

/// A release of ZooKeeper, as one came with each Kafka.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Release {
    /// With Kafka 2.8.
    V3_5,
    /// With Kafka 3.9.
    #[default]
    V3_8,
}

impl Release {
    /// What it says it is.
    pub const fn text(self) -> &'static str {
        match self {
            Release::V3_5 => "3.5.9-83df9301aa5c2a5d284a9940177808c01bc35cef, built on 01/06/2021 20:03 GMT",
            Release::V3_8 => "3.8.4-9316c2a7a97e1666d8f4593f34dd6fc36ecc436c, built on 2024-02-12 22:16 UTC",
        }
    }
}

/// A server of a quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its number (`myid`).
    pub id: u32,
    /// Its host.
    pub host: String,
    /// Where followers find it if it leads.
    pub quorum_port: u16,
    /// Where others find it to vote.
    pub election_port: u16,
}

/// What a server is started with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerConfig {
    /// Its number (`myid`).
    pub id: u32,
    /// Which ZooKeeper it is.
    pub release: Release,
    /// Where its files are.
    pub data_dir: String,
    /// Where clients find it.
    pub client_port: u16,
    /// Its measure of time, in milliseconds.
    pub tick_ms: u64,
    /// All servers of its quorum; none if it is alone.
    pub members: Vec<Member>,
    /// How many ticks followers have to come and to get what they lack.
    pub init_limit: u64,
    /// How many ticks a follower and its leader may be silent.
    pub sync_limit: u64,
    /// A snapshot is taken after about so many transactions.
    pub snap_count: u64,
    /// The plain-text commands it answers (`4lw.commands.whitelist`); `*` is all of them.
    pub commands: Vec<String>,
    /// `minSessionTimeout` in milliseconds. The default is 2 ticks.
    pub min_session_timeout_ms: Option<u64>,
    /// `maxSessionTimeout` in milliseconds. The default is 20 ticks.
    pub max_session_timeout_ms: Option<u64>,
    /// `jute.maxbuffer`: the server closes the connection of a client that sends a larger request.
    pub max_request_bytes: u64,
}

impl ServerConfig {
    /// A server that is alone, with the defaults.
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

    /// Whether it answers a plain-text command.
    pub(super) fn answers(&self, command: &str) -> bool {
        self.commands.iter().any(|known| known == "*" || known == command)
    }

    /// What becomes of the time a client asks for.
    pub(super) fn timeout_ms(&self, asked: i32) -> i32 {
        let (min, max) = self.session_timeout_bounds_ms();
        i32::try_from(u64::try_from(asked).unwrap_or(0).max(min).min(max)).unwrap_or(i32::MAX)
    }

    /// The shortest and the longest session timeout that it grants.
    pub fn session_timeout_bounds_ms(&self) -> (u64, u64) {
        let ticks = |count: u64| self.tick_ms.saturating_mul(count);
        (self.min_session_timeout_ms.unwrap_or(ticks(2)), self.max_session_timeout_ms.unwrap_or(ticks(20)))
    }
}
