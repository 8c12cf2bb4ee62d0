//! Frames that were sent to real ZooKeeper servers, and what those answered: ours answer the same, byte for byte. `tests/zookeeper/README.md` says
//! how the files are made.

use bytes::Bytes;
use ottla_world::{ConnectionId, Input, Process, SpawnSpec, Stdio, Time, World, WorldConfig};
use ottla_zookeeper::jute::{Reader, Writer};
use ottla_zookeeper::{Answer, Op, Release, ServerConfig, ServerNode};
use std::collections::BTreeMap;
use std::fmt::Write;

/// What went over one connection of a recording, by its name there.
#[derive(Default)]
struct Talk {
    /// The operations by their numbers, to know what an answer is.
    ops: BTreeMap<i32, i32>,
    wanted: Vec<(String, String)>,
    got: Vec<String>,
}

struct Bench {
    world: World,
    open: BTreeMap<ConnectionId, String>,
    talks: BTreeMap<String, Talk>,
}

fn bytes_of(hex: &str) -> Bytes {
    (0..hex.len() / 2).map(|at| u8::from_str_radix(&hex[2 * at..2 * at + 2], 16).unwrap()).collect()
}

fn hex_of(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |mut text, byte| {
        write!(text, "{byte:02x}").unwrap();
        text
    })
}

/// A frame without what differs in every run: times of day, and the order of children, which is an accident of a hash table there.
fn masked(ops: &BTreeMap<i32, i32>, frame: &Bytes) -> String {
    let mut frame = frame.clone();
    let mut reader = Reader::new(frame.clone());
    if let (Ok(xid), Ok(_), Ok(0)) = (reader.int(), reader.long(), reader.int())
        && let Some(op) = ops.get(&xid).and_then(|code| Op::from_code(*code))
        && matches!(op, Op::GetChildren | Op::GetChildren2 | Op::GetEphemerals)
        && let Ok(mut answer) = Answer::read(op, &mut reader)
    {
        if let Answer::Children { names, .. } | Answer::Ephemerals(names) = &mut answer {
            names.sort();
        }
        let mut writer = Writer::default();
        writer.raw(&frame[..16]);
        answer.write(&mut writer);
        frame = writer.finish();
    }
    let mut hex = hex_of(&frame);
    // Milliseconds since 1970 begin so for years.
    while let Some(at) = hex.find("000001a2") {
        hex.replace_range(at..at + 16, "-the--time--now-");
    }
    hex
}

impl Bench {
    /// A server that began so many milliseconds after its machine, as the recorded one: the ids of its sessions come of that.
    fn new(release: Release, start_ms: u64) -> Bench {
        let start = Time::from_millis(start_ms);
        let mut world = World::new(WorldConfig { start, start_ms: 0x1a2_a000_0000, ..WorldConfig::default() });
        let host = world.add_host("zookeeper");
        world.assign_port(2181, host);
        let config = ServerConfig { release, ..ServerConfig::new(0, 2181, "data") };
        let process: Box<dyn Process> = Box::new(ServerNode::new(config));
        let command = "zookeeper".to_owned();
        world.spawn(SpawnSpec { process, host, stdio: Stdio::null(), command, reads_stdin: false, delay_us: 0 });
        Bench { world, open: BTreeMap::new(), talks: BTreeMap::new() }
    }

    fn run(&mut self) {
        self.world.run_until(self.world.now().plus_millis(20));
        for input in self.world.take_outside() {
            let (connection, got) = match &input {
                Input::Frame { connection, frame } => {
                    let talk = &self.talks[&self.open[connection]];
                    (*connection, masked(&talk.ops, frame))
                }
                Input::Closed { connection } => (*connection, "closed".to_owned()),
                _ => continue,
            };
            self.talks.get_mut(&self.open[&connection]).unwrap().got.push(got);
        }
    }

    fn send(&mut self, name: &str, frame: Bytes, connects: bool) {
        if connects {
            let host = self.world.hosts().next().unwrap();
            let connection = self.world.connect_outside(host, 2181);
            self.open.insert(connection, name.to_owned());
        }
        let mut reader = Reader::new(frame.clone());
        if let (Ok(xid), Ok(op), false) = (reader.int(), reader.int(), connects) {
            self.talks.entry(name.to_owned()).or_default().ops.insert(xid, op);
        }
        let connection = self.open.iter().rev().find(|(_, other)| *other == name).unwrap().0;
        self.world.send_outside(*connection, frame);
        self.talks.entry(name.to_owned()).or_default();
        self.run();
    }
}

/// Says a recording to a server of ours; what differs, with the request before it.
fn differences(release: Release, recording: &str) -> String {
    let session = recording.lines().find_map(|line| line.strip_prefix("a< ")).unwrap();
    // Behind the server's number stand the milliseconds.
    let start_ms = u64::from_str_radix(&session[18..28], 16).unwrap();
    let mut bench = Bench::new(release, start_ms);
    let (mut what, mut asked) = ("", false);
    for line in recording.lines() {
        if let Some(text) = line.strip_prefix("# ") {
            what = text;
            continue;
        }
        let (name, rest) = line.split_at(1);
        let unanswered = std::mem::replace(&mut asked, rest.starts_with('>'));
        match rest.split_at(2) {
            ("> ", hex) => bench.send(name, bytes_of(hex), what.starts_with("connect ")),
            ("< ", hex) => {
                let talk = bench.talks.get_mut(name).unwrap();
                let wanted = masked(&talk.ops, &bytes_of(hex));
                talk.wanted.push((what.to_owned(), wanted));
            }
            // Whatever ours says is explained: in place of the answer before, or of none.
            ("! ", _) => {
                let wanted = &mut bench.talks.get_mut(name).unwrap().wanted;
                wanted.pop_if(|_| !unanswered);
                wanted.push((what.to_owned(), String::new()));
            }
            _ => bench.talks.get_mut(name).unwrap().wanted.push((what.to_owned(), "closed".to_owned())),
        }
    }
    let mut text = String::new();
    for (name, Talk { wanted, got, .. }) in &bench.talks {
        for (at, (what, wanted)) in wanted.iter().enumerate() {
            let got = got.get(at).map_or("nothing", String::as_str);
            if !wanted.is_empty() && got != wanted {
                writeln!(text, "{name}, {what}:\n  wanted {wanted}\n  got    {got}").unwrap();
            }
        }
        // Nobody looked at the connections again after the last request.
        for more in got.iter().skip(wanted.len()).filter(|got| *got != "closed") {
            writeln!(text, "{name}: and {more}").unwrap();
        }
    }
    text
}

#[test]
fn a_server_of_kafka_2_8_answers_as_recorded() {
    let found = differences(Release::V3_5, include_str!("../../../tests/zookeeper/client-3.5.txt"));
    assert!(found.is_empty(), "\n{found}");
}

#[test]
fn a_server_of_kafka_3_9_answers_as_recorded() {
    let found = differences(Release::V3_8, include_str!("../../../tests/zookeeper/client-3.8.txt"));
    assert!(found.is_empty(), "\n{found}");
}
