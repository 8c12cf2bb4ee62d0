//! The four-letter commands (`ruok`, `stat`, `mntr`, …), used with `nc` and by monitoring tools. The client sends one word, and
//! the server responds and closes the connection.
//!
//! The output describes the local server, and includes only the ZooKeeper metrics that are meaningful in the simulation.

use super::client::{Client, ConnectionStats};
use super::config::Release;
use super::running::Running;
use crate::date::java_date;
use ottla_world::{ConnectionId, Context, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// The supported commands.
const WORDS: [&str; 16] = [
    "conf", "cons", "crst", "dirs", "dump", "envi", "gtmk", "isro", "mntr", "ruok", "srst", "srvr", "stat", "wchc",
    "wchp", "wchs",
];

impl Running {
    /// Responds to a command and closes the connection. An unknown command gets no response.
    pub(super) fn handle_four_letter_word(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: &[u8]) {
        let word = WORDS.into_iter().find(|word| word.as_bytes() == frame.trim_ascii_end());
        if let Some(word) = word {
            let text = match self.config.is_command_enabled(word) {
                true if !self.role.is_serving() && word != "ruok" => {
                    "This ZooKeeper instance is not currently serving requests\n".to_owned()
                }
                true => self.run_command(cx, word),
                false => format!("{word} is not executed because it is not in the whitelist.\n"),
            };
            cx.send(connection, text.into());
        }
        self.close_client(cx, Some(connection));
    }

    fn run_command(&mut self, cx: &mut Context<'_>, word: &str) -> String {
        match word {
            "ruok" => "imok".to_owned(),
            "isro" => "rw".to_owned(),
            "gtmk" => "306".to_owned(),
            "srvr" => format!("{}\n{}", self.version(), self.metrics()),
            "stat" => {
                let clients: String =
                    self.clients.iter().map(|(id, client)| format!(" {}\n", connection_summary(*id, client))).collect();
                format!("{}\nClients:\n{clients}\n{}", self.version(), self.metrics())
            }
            "mntr" => self.mntr_report(cx),
            "conf" => self.conf_report(cx),
            "cons" => {
                let clients = self.clients.iter().map(|(id, client)| format!(" {}\n", connection_details(*id, client)));
                clients.chain(["\n".to_owned()]).collect()
            }
            "envi" => format!("Environment:\nzookeeper.version={}\nhost.name=localhost\n", self.config.release.text()),
            "dirs" => {
                let bytes = self.storage.bytes(cx.own_disk());
                format!("datadir_size: {bytes}\nlogdir_size: {bytes}\n")
            }
            "crst" => {
                self.clients.values_mut().for_each(|c| {
                    c.stats = ConnectionStats { since_ms: c.stats.since_ms, ..ConnectionStats::default() }
                });
                "Connection stats reset.\n".to_owned()
            }
            "srst" => {
                self.server_stats = super::running::ServerStats::default();
                "Server stats reset.\n".to_owned()
            }
            "dump" => self.dump(cx.now(), cx.wall_ms()),
            _ => self.watch_report(word),
        }
    }

    fn version(&self) -> String {
        format!("Zookeeper version: {}", self.config.release.text())
    }

    fn average(&self) -> String {
        let average = self.server_stats.latency.average();
        match self.config.release {
            Release::V3_5 => (average / 10_000).to_string(),
            Release::V3_8 => {
                let digits = format!("{:04}", average % 10_000);
                let digits = digits.trim_end_matches('0');
                format!("{}.{}", average / 10_000, if digits.is_empty() { "0" } else { digits })
            }
        }
    }

    /// The number of outstanding requests.
    fn outstanding_requests(&self) -> usize {
        self.clients.values().map(|client| client.queue.len()).sum()
    }

    fn metrics(&self) -> String {
        let latency = self.server_stats.latency;
        let mut text = format!("Latency min/avg/max: {}/{}/{}\n", latency.min, self.average(), latency.max);
        let metrics = [
            ("Received", self.server_stats.received.to_string()),
            ("Sent", self.server_stats.sent.to_string()),
            ("Connections", self.clients.len().to_string()),
            ("Outstanding", self.outstanding_requests().to_string()),
            ("Zxid", format!("{:#x}", self.tree.zxid())),
            ("Mode", self.role.name().mode().to_owned()),
            ("Node count", self.node_count().to_string()),
        ];
        for (name, value) in metrics {
            let _ = writeln!(text, "{name}: {value}");
        }
        text
    }

    /// The znode count to report. ZooKeeper counts the root twice, as `/` and as the empty path.
    fn node_count(&self) -> usize {
        self.tree.nodes().len() + 1
    }

    fn mntr_report(&self, cx: &Context<'_>) -> String {
        let latency = self.server_stats.latency;
        let ephemerals: usize = self.tree.owners().map(|owner| self.tree.ephemerals_of(owner).count()).sum();
        let data = |(path, node): (&str, &crate::Node)| path.len() + node.data.as_ref().map_or(0, bytes::Bytes::len);
        let bytes: usize = self.tree.nodes().map(data).sum();
        let mut metrics = vec![
            ("version", self.config.release.text().to_owned()),
            ("avg_latency", self.average()),
            ("max_latency", latency.max.to_string()),
            ("min_latency", latency.min.to_string()),
            ("packets_received", self.server_stats.received.to_string()),
            ("packets_sent", self.server_stats.sent.to_string()),
            ("num_alive_connections", self.clients.len().to_string()),
            ("outstanding_requests", self.outstanding_requests().to_string()),
            ("server_state", self.role.name().mode().to_owned()),
            ("znode_count", self.node_count().to_string()),
            ("watch_count", self.watches.count().to_string()),
            ("ephemerals_count", ephemerals.to_string()),
            ("approximate_data_size", bytes.to_string()),
        ];
        if self.config.release >= Release::V3_8 {
            metrics.push(("global_sessions", self.tree.sessions().len().to_string()));
            metrics.push(("uptime", cx.now().millis_since(self.started).to_string()));
        }
        metrics.extend(self.role.metrics());
        metrics.iter().map(|(name, value)| format!("zk_{name}\t{value}\n")).collect()
    }

    fn conf_report(&self, cx: &Context<'_>) -> String {
        let config = &self.config;
        let (dir, bytes) = (format!("{}/version-2", config.data_dir), self.storage.bytes(cx.own_disk()));
        let mut text = format!("clientPort={}\nsecureClientPort=-1\n", config.client_port);
        let _ = writeln!(text, "dataDir={dir}\ndataDirSize={bytes}\ndataLogDir={dir}\ndataLogSize={bytes}");
        let _ = writeln!(text, "tickTime={}\nmaxClientCnxns=0", config.tick_ms);
        let (min, max) = config.session_timeout_bounds_ms();
        let _ = writeln!(text, "minSessionTimeout={min}\nmaxSessionTimeout={max}");
        if config.release >= Release::V3_8 {
            text.push_str("clientPortListenBacklog=-1\n");
        }
        let _ = writeln!(text, "serverId={}", if config.members.is_empty() { 0 } else { config.id });
        if let Some(own) = config.members.iter().find(|member| member.id == config.id) {
            let _ = writeln!(text, "initLimit={}\nsyncLimit={}\nelectionAlg=3", config.init_limit, config.sync_limit);
            let _ = writeln!(text, "electionPort={}\nquorumPort={}\npeerType=0", own.election_port, own.quorum_port);
            text.push_str("membership: \n");
            for member in &config.members {
                let (host, quorum, election) = (&member.host, member.quorum_port, member.election_port);
                let _ = writeln!(text, "server.{}={host}:{quorum}:{election}:participant", member.id);
            }
        }
        text
    }

    /// Builds the output of `wchs`, `wchc` or `wchp`.
    fn watch_report(&self, word: &str) -> String {
        let by_path = self.watches.by_path();
        let session = |client: &ConnectionId| format!("{:#x}", self.clients.get(client).map_or(0, |c| c.session));
        let mut by_client: BTreeMap<ConnectionId, BTreeSet<&str>> = BTreeMap::new();
        for (path, clients) in &by_path {
            for client in clients {
                by_client.entry(*client).or_default().insert(path);
            }
        }
        let total: usize = by_path.values().map(BTreeSet::len).sum();
        let lists: Vec<(String, Vec<String>)> = match word {
            "wchs" => {
                return format!(
                    "{} connections watching {} paths\nTotal watches:{total}\n",
                    by_client.len(),
                    by_path.len()
                );
            }
            "wchc" => {
                by_client.iter().map(|(c, paths)| (session(c), paths.iter().map(|p| (*p).into()).collect())).collect()
            }
            _ => by_path.iter().map(|(p, clients)| ((*p).into(), clients.iter().map(session).collect())).collect(),
        };
        let mut text = String::new();
        for (head, items) in lists {
            let _ = writeln!(text, "{head}");
            text.extend(items.iter().map(|item| format!("\t{item}\n")));
        }
        text + "\n"
    }

    fn dump(&self, now: Time, wall_ms: i64) -> String {
        let mut sets: BTreeMap<Time, Vec<i64>> = BTreeMap::new();
        for (id, at) in self.role.expiry_times() {
            sets.entry(at).or_default().push(id);
        }
        let count: usize = sets.values().map(Vec::len).sum();
        let mut text = format!("SessionTracker dump:\nSession Sets ({})/({count}):\n", sets.len());
        for (at, ids) in &sets {
            let date = java_date(wall_ms + at.millis_since(now) as i64);
            let _ = writeln!(text, "{} expire at {date}:", ids.len());
            text.extend(ids.iter().map(|id| format!("\t{id:#x}\n")));
        }
        let _ = writeln!(text, "ephemeral nodes dump:\nSessions with Ephemerals ({}):", self.tree.owners().len());
        for owner in self.tree.owners() {
            let _ = writeln!(text, "{owner:#x}:");
            text.extend(self.tree.ephemerals_of(owner).map(|path| format!("\t{path}\n")));
        }
        text
    }
}

/// A synthetic client address: loopback, with a port derived from the connection ID.
fn address(id: ConnectionId) -> String {
    format!("/127.0.0.1:{}", 32_768 + id.0 % 28_232)
}

fn connection_summary(id: ConnectionId, client: &Client) -> String {
    let (open, queued) = (u8::from(client.session != 0), client.queue.len());
    let ConnectionStats { received, sent, .. } = client.stats;
    format!("{}[{open}](queued={queued},recved={received},sent={sent})", address(id))
}

fn connection_details(id: ConnectionId, client: &Client) -> String {
    let mut text = connection_summary(id, client);
    if client.session == 0 {
        return text;
    }
    text.pop();
    let stats = &client.stats;
    let _ = write!(text, ",sid={:#x}", client.session);
    if let Some(op) = stats.last_op {
        let _ = write!(text, ",lop={}", op.short());
    }
    let _ = write!(text, ",est={},to={},lcxid={:#x}", stats.since_ms, client.timeout_ms, stats.last_cxid);
    let _ = write!(text, ",lzxid={:#x},lresp={}", stats.last_zxid, stats.last_response_ms);
    let latency = stats.latency;
    let _ = write!(text, ",llat={},minlat={}", latency.last, latency.min);
    let _ = write!(text, ",avglat={},maxlat={})", latency.average() / 10_000, latency.max);
    text
}
