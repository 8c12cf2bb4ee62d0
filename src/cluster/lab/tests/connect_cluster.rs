//! Distributed Connect workers under faults, and their REST API's limits. `tests/transcripts/connect` compares them with Kafka.

mod common;

use common::{Shell, Wait, single_broker_lab};
use ottla_lab::Lab;

const SHELL: Shell = Shell::new(Wait::UntilExit, 120_000).with_prelude(FUNCTIONS);

/// `start PORT [SETTING…]` starts a worker, `rest METHOD PATH [BODY]` prints a response's body and status, and `where`
/// prints the state and worker of each connector and its tasks: `R3` means RUNNING on port 8083.
const FUNCTIONS: &str = r#"
start() {
  port=$1; shift
  { cat config/connect-distributed.properties; printf '%s\n' listeners=http://localhost:$port plugin.path=/opt/kafka/libs \
    {key,value}.converter=StringConverter {offset,status}.storage.partitions=1 scheduled.rebalance.max.delay.ms=20000 "$@"
  } > $port.properties
  connect-distributed.sh $port.properties >> $port.log 2>&1 &
  echo $! > $port.pid
}
signal() { kill -$1 $(cat $2.pid); }
rest() { curl -s -w ' %{http_code}' -X $1 -H 'Content-Type: application/json' ${3:+--data-binary "$3"} localhost:${PORT:-8083}$2; }
where() {
  curl -s "localhost:${PORT:-8083}/connectors?expand=status" |
    jq -r '[.[].status] | sort_by(.name) | map([.connector, .tasks[]] | map(.state[:1] + .worker_id[13:]) | join(",")) | join(" ")'
}
"#;
const ALL_ON_FIRST: &str = "R3,R3 R3,R3";
const ALL_ON_SECOND: &str = "R4,R4 R4,R4";
const BALANCED: &str = "R4,R4 R3,R3";

#[derive(Clone)]
struct Cluster(Lab);

impl Cluster {
    /// One worker, which copies `in.txt` to `out.txt`.
    fn new(settings: &str) -> Cluster {
        let mut lab = Cluster(single_broker_lab());
        lab.until(&format!("start 8083 {settings}"), "rest GET /health", " 200");
        lab.run(
            r#"rest PUT /connectors/in/config '{"connector.class":"FileStreamSource","file":"in.txt","topic":"lines"}'
               rest PUT /connectors/out/config '{"connector.class":"FileStreamSink","file":"out.txt","topics":"lines"}'"#,
        );
        lab.assert_copies("first");
        lab
    }

    /// Two workers. The leader on port 8083 has the sink, and the follower has the source.
    fn balanced() -> Cluster {
        let mut lab = Cluster::new("");
        lab.until("start 8084", "where", BALANCED);
        lab
    }

    fn run(&mut self, script: &str) -> String {
        SHELL.run(&mut self.0, script)
    }

    #[track_caller]
    fn expect(&mut self, script: &str, expected: &str) {
        SHELL.expect(&mut self.0, script, expected);
    }

    /// Runs `action`, and then `probe` until it prints `expected`. Returns the seconds that this took.
    #[track_caller]
    fn until(&mut self, action: &str, probe: &str, expected: &str) -> u64 {
        let start = self.0.now();
        self.run(action);
        loop {
            let (output, seconds) = (self.run(probe), self.0.now().since(start) / 1_000_000);
            if output.contains(expected) {
                return seconds;
            }
            assert!(seconds < 120, "{probe}: {output}\n{}", self.run("cat *.log"));
            self.0.run_for_ms(1000);
        }
    }

    #[track_caller]
    fn assert_copies(&mut self, line: &str) {
        self.until(&format!("echo {line} >> in.txt"), "cat out.txt", line);
    }
}

#[test]
fn the_rebalance_delay_applies_to_a_lost_follower_but_not_to_a_lost_leader() {
    let cluster = Cluster::balanced();
    for (action, probe, expected, seconds) in [
        ("signal TERM 8084", "where", ALL_ON_FIRST, 20..26),
        ("signal KILL 8084", "where", ALL_ON_FIRST, 27..36),
        ("signal TERM 8083", "PORT=8084 where", ALL_ON_SECOND, 0..6),
        ("signal KILL 8083", "PORT=8084 where", ALL_ON_SECOND, 7..16),
    ] {
        let mut lab = cluster.clone();
        let elapsed = lab.until(action, probe, expected);
        assert!(seconds.contains(&elapsed), "{action}: {elapsed} s");
        lab.assert_copies("second");
        // A worker that is killed may not have committed its offsets, so it may cause duplicates.
        let copies = lab.run("grep -c first out.txt");
        assert!(action.contains("KILL") || copies == "1\n", "{action}: {copies}");
    }
}

#[test]
fn a_restarted_follower_gets_its_tasks_back_after_the_rebalance_delay() {
    let mut lab = Cluster::balanced();
    lab.expect("signal TERM 8084; sleep 4; where", "U4,R4 R3,R3");
    assert!(lab.until("start 8084", "where", BALANCED) >= 15);
    lab.assert_copies("second");
}

#[test]
fn a_paused_worker_loses_its_tasks_and_rejoins() {
    let cluster = Cluster::balanced();
    for (paused, other, alone) in [(8083, 8084, ALL_ON_SECOND), (8084, 8083, ALL_ON_FIRST)] {
        let mut lab = cluster.clone();
        lab.until(&format!("signal STOP {paused}"), &format!("PORT={other} where"), alone);
        lab.assert_copies("second");
        lab.expect(&format!("signal CONT {paused}; sleep 30; where | tr ' ,' '\\n' | sort | xargs"), "R3 R3 R4 R4");
        lab.assert_copies("third");
    }
}

#[test]
fn workers_survive_a_broker_outage() {
    let mut lab = Cluster::balanced();
    lab.expect("kafka-server-stop.sh; sleep 20; echo second >> in.txt; rest GET /connectors", r#"["in","out"] 200"#);
    lab.expect("rest GET /health", r#"{"status":"unhealthy","#);
    lab.until("kafka-server-start.sh -daemon config/server.properties", "cat out.txt", "second");
    lab.expect("rest GET /health; PORT=8084 rest DELETE /connectors/in", "200 204");
}

#[test]
fn a_restart_of_all_workers_keeps_connectors_states_and_offsets() {
    let mut lab = Cluster::balanced();
    lab.until("PORT=8084 rest PUT /connectors/out/pause", "where", "R4,R4 P3,P3");
    lab.run("signal TERM 8083; signal TERM 8084; sleep 5; echo second >> in.txt");
    lab.until("start 8085", "PORT=8085 where", "R5,R5 P5,P5");
    assert_eq!(lab.run("sleep 3; cat out.txt"), "first\n");
    lab.until("PORT=8085 rest PUT /connectors/out/resume", "cat out.txt", "second");
    assert_eq!(lab.run("cat out.txt"), "first\nsecond\n");
}

#[test]
fn one_eager_worker_makes_the_group_eager() {
    let mut lab = Cluster::new("");
    lab.until("start 8084 connect.protocol=eager", "where | tr ' ,' '\\n' | sort | xargs", "R3 R3 R4 R4");
    lab.assert_copies("second");
    lab.until("signal TERM 8084", "where", ALL_ON_FIRST);
    lab.assert_copies("third");
}

#[test]
fn a_follower_signs_its_task_configurations_with_the_current_key() {
    let mut lab = Cluster::new("inter.worker.key.ttl.ms=2000");
    lab.until("start 8084", "where", BALANCED);
    lab.until(r#"rest PATCH /connectors/in/config '{"batch.size":7}'"#, "rest GET /connectors/in/tasks", r#""7""#);
    lab.expect("kcat -b localhost:9092 -C -t connect-configs -e -q -f '%k '", "session-key session-key");
    lab.assert_copies("second");
}

#[test]
fn oversized_and_deeply_nested_requests_change_nothing() {
    let mut lab = Cluster::new("");
    let before = lab.run("rest GET '/connectors?expand=info&expand=status'");
    let sink = r#""connector.class":"FileStreamSink","topics":"lines""#;
    let settings: String = (0..1000).map(|number| format!(r#","k{number}":1"#)).collect();
    for (path, body, expected) in [
        ("out/config", format!(r#"{{{sink},"a":"{}"}}"#, "x".repeat(1 << 20)), "at most 1048576 bytes.\"} 413"),
        ("out/config", format!("{{{sink}{settings}}}"), "at most 1000 settings.\"} 400"),
        ("out/config", format!(r#"{{{sink},"tasks.max":2000000000}}"#), "at most 100 tasks"),
        ("out/config", "[".repeat(100_000), "from Array value"),
        ("out/config", format!("{{{sink}"), "Unexpected end-of-input"),
        ("out/offsets", format!(r#"{{"offsets":[{{"offset":{}"#, r#"{"a":"#.repeat(20_000)), "nesting depth (1001)"),
    ] {
        let script = format!("{FUNCTIONS}rest PATCH /connectors/{path} @-");
        let spawned = lab.0.spawn_script(&script, Some(&body));
        lab.0.run_for_ms(1000);
        let output = lab.0.take_output(&spawned).0;
        assert!(output.contains(expected), "{expected}: {output}");
    }
    lab.expect(&format!("rest PUT /connectors/{}/config '{{{sink}}}'", "n".repeat(1001)), "at most 1000 bytes");
    assert_eq!(lab.run("rest GET '/connectors?expand=info&expand=status'"), before);
    lab.assert_copies("second");
}
