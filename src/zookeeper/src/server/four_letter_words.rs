//! The plain-text commands of four letters (`ruok`, `stat`, `mntr`, …): one word opens the connection, the answer closes it.
//!
//! Serves people with `nc`, and monitoring. Invariant: what is told is what this server has; of ZooKeeper's hundreds of figures those are
//! told that mean something here.

use super::client::{Client, ConnectionStats};
use super::config::Release;
use super::running::Running;
use crate::date::java_date;
use ottla_world::{ConnectionId, Context, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// All commands there are here.
const WORDS: [&str; 16] = [
    "conf", "cons", "crst", "dirs", "dump", "envi", "gtmk", "isro", "mntr", "ruok", "srst", "srvr", "stat", "wchc",
    "wchp", "wchs",
];

impl Running {
    /// Answers a command and closes; to what is none there is no answer.
    pub(super) fn handle_word(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: &[u8]) {
        let word = WORDS.into_iter().find(|word| word.as_bytes() == frame.trim_ascii_end());
        if let Some(word) = word {
            let text = match self.config.answers(word) {
                true if !self.role.serves() && word != "ruok" => {
                    "This ZooKeeper instance is not currently serving requests\n".to_owned()
                }
                true => self.text_of(cx, word),
                false => format!("{word} is not executed because it is not in the whitelist.\n"),
            };
            cx.send(connection, text.into());
        }
        self.end(cx, Some(connection));
    }

    fn text_of(&mut self, cx: &mut Context<'_>, word: &str) -> String {
        match word {
            "ruok" => "imok".to_owned(),
            "isro" => "rw".to_owned(),
            "gtmk" => "306".to_owned(),
            "srvr" => format!("{}\n{}", self.version(), self.figures()),
            "stat" => {
                let clients: String =
                    self.clients.iter().map(|(id, client)| format!(" {}\n", short(*id, client))).collect();
                format!("{}\nClients:\n{clients}\n{}", self.version(), self.figures())
            }
            "mntr" => self.monitored(cx),
            "conf" => self.settings(cx),
            "cons" => {
                let clients = self.clients.iter().map(|(id, client)| format!(" {}\n", long(*id, client)));
                clients.chain(["\n".to_owned()]).collect()
            }
            "envi" => format!("Environment:\nzookeeper.version={}\nhost.name=localhost\n", self.config.release.text()),
            "dirs" => {
                let bytes = self.storage.bytes(cx.own_disk());
                format!("datadir_size: {bytes}\nlogdir_size: {bytes}\n")
            }
            "crst" => {
                self.clients
                    .values_mut()
                    .for_each(|c| c.said = ConnectionStats { since_ms: c.said.since_ms, ..ConnectionStats::default() });
                "Connection stats reset.\n".to_owned()
            }
            "srst" => {
                self.totals = super::running::Totals::default();
                "Server stats reset.\n".to_owned()
            }
            "dump" => self.dump(cx.now(), cx.wall_ms()),
            _ => self.watched(word),
        }
    }

    fn version(&self) -> String {
        format!("Zookeeper version: {}", self.config.release.text())
    }

    fn average(&self) -> String {
        let average = self.totals.latency.average();
        match self.config.release {
            Release::V3_5 => (average / 10_000).to_string(),
            Release::V3_8 => {
                let digits = format!("{:04}", average % 10_000);
                let digits = digits.trim_end_matches('0');
                format!("{}.{}", average / 10_000, if digits.is_empty() { "0" } else { digits })
            }
        }
    }

    /// Requests without an answer.
    fn waiting(&self) -> usize {
        self.clients.values().map(|client| client.queue.len()).sum()
    }

    fn figures(&self) -> String {
        let latency = self.totals.latency;
        let mut text = format!("Latency min/avg/max: {}/{}/{}\n", latency.min, self.average(), latency.max);
        let figures = [
            ("Received", self.totals.received.to_string()),
            ("Sent", self.totals.sent.to_string()),
            ("Connections", self.clients.len().to_string()),
            ("Outstanding", self.waiting().to_string()),
            ("Zxid", format!("{:#x}", self.tree.zxid())),
            ("Mode", self.role.name().mode().to_owned()),
            ("Node count", self.node_count().to_string()),
        ];
        for (name, value) in figures {
            let _ = writeln!(text, "{name}: {value}");
        }
        text
    }

    /// ZooKeeper counts the root twice, by both of its names.
    fn node_count(&self) -> usize {
        self.tree.nodes().len() + 1
    }

    fn monitored(&self, cx: &Context<'_>) -> String {
        let latency = self.totals.latency;
        let ephemerals: usize = self.tree.owners().map(|owner| self.tree.ephemerals_of(owner).count()).sum();
        let data = |(path, node): (&str, &crate::Node)| path.len() + node.data.as_ref().map_or(0, bytes::Bytes::len);
        let bytes: usize = self.tree.nodes().map(data).sum();
        let mut figures = vec![
            ("version", self.config.release.text().to_owned()),
            ("avg_latency", self.average()),
            ("max_latency", latency.max.to_string()),
            ("min_latency", latency.min.to_string()),
            ("packets_received", self.totals.received.to_string()),
            ("packets_sent", self.totals.sent.to_string()),
            ("num_alive_connections", self.clients.len().to_string()),
            ("outstanding_requests", self.waiting().to_string()),
            ("server_state", self.role.name().mode().to_owned()),
            ("znode_count", self.node_count().to_string()),
            ("watch_count", self.watches.count().to_string()),
            ("ephemerals_count", ephemerals.to_string()),
            ("approximate_data_size", bytes.to_string()),
        ];
        if self.config.release >= Release::V3_8 {
            figures.push(("global_sessions", self.tree.sessions().len().to_string()));
            figures.push(("uptime", cx.now().millis_since(self.started).to_string()));
        }
        figures.extend(self.role.figures());
        figures.iter().map(|(name, value)| format!("zk_{name}\t{value}\n")).collect()
    }

    fn settings(&self, cx: &Context<'_>) -> String {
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

    /// `wchs`, `wchc` and `wchp`: who watches what.
    fn watched(&self, word: &str) -> String {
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
        for (id, at) in self.role.ends() {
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

/// A client's address: all come from this machine, each from a port of its own.
fn address(id: ConnectionId) -> String {
    format!("/127.0.0.1:{}", 32_768 + id.0 % 28_232)
}

fn short(id: ConnectionId, client: &Client) -> String {
    let (open, queued) = (u8::from(client.session != 0), client.queue.len());
    let ConnectionStats { received, sent, .. } = client.said;
    format!("{}[{open}](queued={queued},recved={received},sent={sent})", address(id))
}

fn long(id: ConnectionId, client: &Client) -> String {
    let mut text = short(id, client);
    if client.session == 0 {
        return text;
    }
    text.pop();
    let said = &client.said;
    let _ = write!(text, ",sid={:#x}", client.session);
    if let Some(op) = said.last_op {
        let _ = write!(text, ",lop={}", op.short());
    }
    let _ = write!(text, ",est={},to={},lcxid={:#x}", said.since_ms, client.timeout_ms, said.last_cxid);
    let _ = write!(text, ",lzxid={:#x},lresp={}", said.last_zxid, said.last_answer_ms);
    let latency = said.latency;
    let _ = write!(text, ",llat={},minlat={}", latency.last, latency.min);
    let _ = write!(text, ",avglat={},maxlat={})", latency.average() / 10_000, latency.max);
    text
}
