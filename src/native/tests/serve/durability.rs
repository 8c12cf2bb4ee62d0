//! Tests the durability of `ottla serve --data` across kills, full disks, simulated power cuts and upgrades.

use super::{
    Folder,
    client::Client,
    harness::{JsonServer, in_shell, serve},
};
use ottla_world::Rng;
use std::{collections::BTreeSet, fs, io, path::Path, process::Command, sync::mpsc, thread, time::Duration};

/// Server options that roll and compact segments constantly, so that kills also interrupt file renames.
const BUSY_CLUSTER: &str = "--topic orders:1:3 --topic payments:1:3 --config min.insync.replicas=2 \
    --config log.cleanup.policy=compact --config log.roll.ms=50 --config log.cleaner.backoff.ms=50 \
    --config log.cleaner.min.cleanable.ratio=0 --config metadata.log.max.record.bytes.between.snapshots=5000";
const KILLS_PER_DIRECTORY: u64 = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Operation {
    Record,
    Commit,
    Transaction,
    NewTopic,
    DeletedTopic,
}

impl Operation {
    const ALL: [Operation; 5] =
        [Operation::Record, Operation::Commit, Operation::Transaction, Operation::NewTopic, Operation::DeletedTopic];

    fn run(self, client: &mut Client, number: i64) -> io::Result<()> {
        let topic = self.topic(number);
        match self {
            Operation::Record => client.produce("orders", number, &[7; 3000], -1),
            Operation::Commit => client.commit("orders", number),
            Operation::Transaction => client.produce_in_transaction("payments", number),
            Operation::NewTopic => client.create_topic(&topic),
            Operation::DeletedTopic => client.create_topic(&topic).and_then(|()| client.delete_topic(&topic)),
        }
    }

    fn topic(self, number: i64) -> String {
        format!("{self:?}-{number}")
    }
}

/// Runs all kinds of operations concurrently, and kills the server at a random time. Returns the acknowledged operations.
fn kill_under_load(server: JsonServer, first: i64, rng: &mut Rng) -> BTreeSet<(Operation, i64)> {
    let (sender, acknowledgements) = mpsc::channel();
    for operation in Operation::ALL {
        let (mut client, sender) = (server.client(), sender.clone());
        // Create only a few topics, because each one slows down later restarts.
        let numbers = (first..).take(if operation == Operation::NewTopic { 8 } else { 100_000 });
        thread::spawn(move || {
            numbers.take_while(|n| operation.run(&mut client, *n).is_ok()).try_for_each(|n| sender.send((operation, n)))
        });
    }
    drop(sender);
    let mut acknowledged = BTreeSet::new();
    while !Operation::ALL.iter().all(|operation| acknowledged.contains(&(*operation, first))) {
        acknowledged.insert(acknowledgements.recv().unwrap());
    }
    acknowledged.extend(acknowledgements.iter().take(rng.below(100) as usize));
    thread::sleep(Duration::from_micros(rng.below(3000)));
    drop(server);
    acknowledged.extend(acknowledgements);
    acknowledged
}

fn missing(server: &mut JsonServer, acknowledged: &BTreeSet<(Operation, i64)>) -> Vec<(Operation, i64)> {
    server.control("wait healthy");
    let mut client = server.client();
    client.init().unwrap();
    let (orders, payments, committed, topics) =
        (client.keys("orders"), client.keys("payments"), client.committed(), client.topics());
    let is_missing = |(operation, number): &(Operation, i64)| match operation {
        Operation::Record => !orders.contains(number),
        Operation::Commit => committed < *number,
        Operation::Transaction => !payments.contains(number),
        Operation::NewTopic => !topics.contains_key(&operation.topic(*number)),
        Operation::DeletedTopic => topics.contains_key(&operation.topic(*number)),
    };
    acknowledged.iter().copied().filter(is_missing).collect()
}

/// `OTTLA_KILLS` sets the number of kills.
#[test]
fn acknowledged_work_survives_kills_under_load() {
    let kills: u64 = std::env::var("OTTLA_KILLS").map_or(KILLS_PER_DIRECTORY, |text| text.parse().unwrap());
    for seed in 0..kills.div_ceil(KILLS_PER_DIRECTORY) {
        let (folder, mut rng, mut acknowledged) = (Folder::new("kills"), Rng::new(seed), BTreeSet::new());
        let options = format!("{BUSY_CLUSTER} --version {}", ["4.3", "3.9", "4.3", "2.8"][seed as usize % 4]);
        let mut server = JsonServer::start(&options, Some(&folder.0));
        server.client().init().unwrap();
        for round in 1..=KILLS_PER_DIRECTORY as i64 {
            acknowledged.extend(kill_under_load(server, round * 1_000_000, &mut rng));
            // Also kill the server at a random time during startup, to interrupt recovery.
            let mut recovering = serve(&options, Some(&folder.0)).spawn().unwrap();
            thread::sleep(Duration::from_millis(rng.below(300)));
            recovering.kill().and_then(|()| recovering.wait()).unwrap();
            server = JsonServer::start(&options, Some(&folder.0));
            assert_eq!(missing(&mut server, &acknowledged), [], "seed {seed}, kill {round}");
        }
    }
}

#[test]
fn a_record_with_acks_1_survives_a_kill() {
    let folder = Folder::new("acks-1");
    for key in 0..3 {
        let server = JsonServer::start("--topic orders:1:3", Some(&folder.0));
        let mut client = server.client();
        assert_eq!(client.keys("orders"), (0..key).collect());
        client.produce("orders", key, b"lamp", 1).unwrap();
    }
}

/// Uses a file size limit, which causes a partial write as a full disk does, but needs no root privileges.
#[test]
fn a_full_disk_stops_the_server_before_it_acknowledges() {
    let folder = Folder::new("full-disk");
    let limited = |blocks| {
        in_shell(&format!(r#"trap '' XFSZ; ulimit -f {blocks}; exec "$@""#), "--topic orders:1:3", Some(&folder.0))
    };
    assert_eq!(limited(0).output().unwrap().status.code(), Some(2));
    let mut server = JsonServer::spawn(&mut limited(400));
    let mut client = server.client();
    let acknowledged: BTreeSet<_> =
        (0..100).take_while(|key| client.produce("orders", *key, &[7; 9000], -1).is_ok()).collect();
    assert!((10..100).contains(&acknowledged.len()));
    let (code, log) = server.exit();
    assert!(code == Some(2) && log.contains("cannot write") && log.contains("orders-0"), "{code:?} {log}");
    assert_eq!(limited(0).output().unwrap().status.code(), Some(2));
    assert_eq!(JsonServer::start("", Some(&folder.0)).client().keys("orders"), acknowledged);
}

#[test]
fn a_simulated_power_cut_removes_unflushed_records_from_the_files_too() {
    // Try several times, because the simulated page cache may be flushed between the produce request and the power cut.
    let is_lost = |_| {
        let folder = Folder::new("power-cut");
        let mut server = JsonServer::start("--brokers 1 --topic orders", Some(&folder.0));
        server.client().produce("orders", 1, b"lamp", -1).unwrap();
        server.control("power-cut 1");
        drop(server);
        JsonServer::start("", Some(&folder.0)).client().keys("orders").is_empty()
    };
    assert!((0..10).any(is_lost));
}

#[test]
fn directories_of_earlier_releases_keep_their_records_and_accept_more() {
    for sample in ["serve-1", "serve-2"] {
        let (folder, source) =
            (Folder::new(sample), Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/stored").join(sample));
        assert!(Command::new("cp").arg("-R").arg(source.join(".")).arg(&folder.0).status().unwrap().success());
        // The samples are older than the default retention.
        let options = "--config log.retention.ms=-1 --config offsets.retention.minutes=99999999 --topic more:1:3";
        JsonServer::start(options, Some(&folder.0)).client().produce("more", 1, b"lamp", -1).unwrap();
        let server = JsonServer::start(options, Some(&folder.0));
        assert_eq!(server.client().keys("more"), [1].into());
        assert!(server.client().committed() > 0);
        let segments = (1..=3).flat_map(|n| [0, 1].map(|p| format!("broker-{n}/node-{n}/orders-{p}/{:020}.log", 0)));
        for segment in segments {
            assert!(
                fs::read(source.join(&segment)).unwrap() == fs::read(folder.0.join(&segment)).unwrap(),
                "{sample}/{segment}"
            );
        }
    }
}

#[test]
fn restart_after_a_kill_succeeds_with_long_session_timeouts() {
    for options in
        ["--config broker.session.timeout.ms=90000", "--version 3.9 --config zookeeper.session.timeout.ms=30000"]
    {
        let (folder, options) = (Folder::new("sessions"), format!("--brokers 1 --controllers 1 {options}"));
        drop(JsonServer::start(&options, Some(&folder.0)));
        JsonServer::start("", Some(&folder.0)).control("wait healthy 0");
    }
}
