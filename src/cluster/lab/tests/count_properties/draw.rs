//! Draws a system and its faults, as the lines that the sandbox's forms and menus type.

use super::{common::ALL_SERVERS, run::Role};
use ottla_lab::{KafkaVersion, LabConfig};
use ottla_world::Rng;

pub(super) const FAULTS_PER_RUN: usize = 4;
/// The second topic of a pipeline.
pub(super) const OUTPUT: &str = "payments";
const ORDERS_PER_PRODUCER: u64 = 200;
const KCAT: &str = "kcat -b localhost:9092,localhost:9093,localhost:9094 -u -X session.timeout.ms=6000";
const SESSION: &str = "session.timeout.ms=6000";

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize]
}

pub(super) struct System {
    pub(super) config: LabConfig,
    pub(super) topic: &'static str,
    pub(super) producers: Vec<String>,
    pub(super) consumers: Vec<(Role, String)>,
}

impl System {
    pub(super) fn draw(seed: u64, rng: &mut Rng) -> System {
        let version = pick(rng, &[KafkaVersion::V4_3, KafkaVersion::V4_3, KafkaVersion::V3_9, KafkaVersion::V2_8]);
        let mut config = LabConfig { seed, version, controllers: 1, ..LabConfig::default() };
        let setting = [
            ("compression.type", "zstd"),
            ("log.message.timestamp.type", "LogAppendTime"),
            ("num.partitions", "2"),
            ("default.replication.factor", "3"),
        ];
        let cleanup = [("log.cleaner.backoff.ms", "2000"), ("log.retention.check.interval.ms", "2000")];
        for (name, value) in cleanup.into_iter().chain([pick(rng, &setting), ("offsets.topic.num.partitions", "3")]) {
            config.settings.insert(name.to_owned(), value.to_owned());
        }
        let topic = pick(rng, &["orders", "orders", "__a_b__"]);
        let producers = (0..pick(rng, &[1, 2])).map(|index| producer(rng, topic, index)).collect();
        let mut consumers = vec![(Role::Processor, processor(rng, topic)), (Role::Printer, printer(rng, topic))];
        if rng.below(2) == 0 {
            let guarantee = pick(rng, &["at-least-once", "exactly-once"]);
            let options = format!("--id enrichment --from {topic} --to {OUTPUT} --guarantee {guarantee}");
            consumers.push((Role::Pipe, format!("stream-processor {ALL_SERVERS} {options}")));
            let options = format!("-X auto.offset.reset=earliest -f '%p %o %T %s\\n' -G audit {OUTPUT}");
            consumers.push((Role::Audit, format!("{KCAT} {options}")));
        }
        System { config, topic, producers, consumers }
    }

    pub(super) fn create_topic(&self, rng: &mut Rng) -> String {
        let rewriting = ["compression.type=lz4", "message.timestamp.type=LogAppendTime", "compression.type=producer"];
        let other = [
            "min.insync.replicas=1",
            "min.insync.replicas=2",
            "unclean.leader.election.enable=true",
            "cleanup.policy=compact --config segment.ms=3000 --config min.cleanable.dirty.ratio=0.01",
            "retention.ms=4000 --config segment.ms=2000",
        ];
        let (partitions, replicas) = (pick(rng, &[1, 2, 3]), pick(rng, &[2, 3, 3]));
        let settings = format!("--config {} --config {}", pick(rng, &rewriting), pick(rng, &other));
        self.topics(&format!("--create --partitions {partitions} --replication-factor {replicas} {settings}"))
    }

    fn topics(&self, options: &str) -> String {
        format!("kafka-topics.sh {ALL_SERVERS} --topic {} {options}", self.topic)
    }

    /// A fault. `consumers` and `producer` are process IDs.
    pub(super) fn fault(&self, rng: &mut Rng, consumers: &[u32], producer: u32) -> String {
        let (topic, delete, create) = (self.topic, self.topics("--delete"), self.create_topic(rng));
        let (leader, broker, consumer) = (format!("leader {topic} 0"), 1 + rng.below(3), pick(rng, consumers));
        let all = Vec::from_iter(consumers.iter().map(u32::to_string)).join(" ");
        let request = pick(rng, &["lose-response", "lose-response", "delay 4s", "delay-response 4s"]);
        let reset =
            format!("--reset-offsets --execute --topic {topic} {}", pick(rng, &["--to-earliest", "--to-latest"]));
        let late_answer = format!("fault request Produce delay-response 9s --topic {topic} --count 3; sleep 1");
        match rng.below(20) {
            0 | 1 => format!("{delete}; sleep 3"),
            2 => format!("{delete}; {create}; sleep 3"),
            3 => format!("kill -STOP {consumer}; {delete}; {create}; sleep 4; kill -CONT {consumer}"),
            4..=6 => format!("fault request Produce {request} --topic {topic} --count 3; sleep 5"),
            7 => format!("fault lag 700ms; sleep 2; fault kill {leader}; sleep 11"),
            8 => format!("for n in 1 2 3 11; do fault link {leader} $n cut; done; sleep 14"),
            9 => format!("fault power-cut {leader}; sleep 4"),
            10 => "fault stop 2; fault stop 3; sleep 10".to_owned(),
            11 => format!("fault link {broker} clients cut; sleep 9"),
            12 => format!("fault pause {broker}; sleep 10"),
            13 => format!("kill -STOP {consumer}; sleep 8; kill -CONT {consumer}"),
            14 => format!("kill -9 {all}; sleep 2"),
            15 => format!("kill {all}; sleep 3; kafka-consumer-groups.sh {ALL_SERVERS} --group billing {reset}"),
            16 => format!("{}; sleep 1", self.topics("--alter --partitions 4")),
            17 => format!("fault link {broker} clients slow 500ms; sleep 2; kill -9 {producer}; sleep 2"),
            18 => format!("{late_answer}; {delete}; {create}; sleep 4"),
            _ => format!("{late_answer}; for n in 1 2 3; do fault power-cut $n; done; sleep 2"),
        }
    }
}

fn producer(rng: &mut Rng, topic: &str, index: u64) -> String {
    let acks = pick(rng, &["acks=0", "acks=1", "acks=1", "acks=all", "enable.idempotence=false"]);
    let other = pick(rng, &["linger.ms=0", "linger.ms=300", "compression.type=gzip"]);
    let settings = [acks, other, "request.timeout.ms=3000", "delivery.timeout.ms=8000", "max.block.ms=3000"];
    let (first, keys) = (1 + index * ORDERS_PER_PRODUCER, pick(rng, &["cycle:100", "skewed:100", "random:10"]));
    let options = format!("--topic {topic} --first {first} --count {ORDERS_PER_PRODUCER} --rate 5 --keys {keys}");
    format!("order-producer {ALL_SERVERS} {options} --property {}", settings.join(" --property "))
}

fn processor(rng: &mut Rng, topic: &str) -> String {
    let (commit, work_ms) = (pick(rng, &["auto", "before", "after", "each"]), pick(rng, &[10, 90, 250]));
    let reset = pick(rng, &["earliest", "latest"]);
    let other = pick(rng, &["--property max.poll.records=5", "--property max.poll.records=50", "--client librdkafka"]);
    let options = format!("--commit {commit} --work-ms {work_ms} --property auto.offset.reset={reset} {other}");
    format!("order-processor {ALL_SERVERS} --topic {topic} --quiet --property {SESSION} {options}")
}

fn printer(rng: &mut Rng, topic: &str) -> String {
    match rng.below(2) {
        0 => format!(
            "kafka-console-consumer.sh {ALL_SERVERS} --topic {topic} --group plain --consumer-property {SESSION}"
        ),
        _ => format!("{KCAT} -G plain {topic}"),
    }
}
