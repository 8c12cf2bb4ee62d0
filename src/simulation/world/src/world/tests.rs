//! Tests of connections, pipes and faults, mostly with an echo server and its clients.

use super::*;
use crate::{ConnectError, Context, Fault, Fd, Output, Signal, Sink, Source, SpawnSpec, Stdio};
use bytes::Bytes;
use std::any::Any;

/// Echoes every frame. If `durable` is set, it writes and flushes the frame first.
#[derive(Clone, Debug)]
struct Echo {
    durable: bool,
}

impl Process for Echo {
    fn name(&self) -> &str {
        "Echo"
    }
    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        match input {
            Input::Start => cx.listen(9092),
            Input::Frame { connection, frame } if self.durable => {
                cx.disk().append("log", &frame).unwrap();
                let flush = cx.flush(vec!["log".into()]);
                cx.send_after(flush, connection, frame);
            }
            Input::Frame { connection, frame } => cx.send(connection, frame),
            Input::Signal(_) => cx.exit(143),
            _ => {}
        }
    }
    fn next_wakeup(&self) -> Option<Time> {
        None
    }
    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }
    fn as_any(&self) -> &dyn Any {
        self
    }
}

/// Sends a digit every 100 ms, and prints the responses and connection errors.
#[derive(Clone, Debug, Default)]
struct Client {
    connection: ConnectionId,
    next: Option<Time>,
    sent: u8,
}

impl Process for Client {
    fn name(&self) -> &str {
        "Client"
    }
    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        match input {
            Input::Start => self.connection = cx.connect("localhost", 9092),
            Input::Connected { .. } => self.next = Some(cx.now()),
            Input::Wake => {
                self.sent = (self.sent + 1) % 10;
                cx.send(self.connection, Bytes::copy_from_slice(&[b'0' + self.sent]));
                self.next = Some(cx.now().plus_millis(100));
            }
            Input::Frame { frame, .. } => cx.print(Fd::Stdout, frame),
            Input::ConnectFailed { error, .. } => cx.print(Fd::Stdout, format!("{error:?}")),
            Input::Closed { .. } => {
                self.next = None;
                cx.print(Fd::Stdout, "closed");
            }
            _ => {}
        }
    }
    fn next_wakeup(&self) -> Option<Time> {
        self.next
    }
    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }
    fn as_any(&self) -> &dyn Any {
        self
    }
}

fn spec(process: impl Process + 'static, host: HostId, stdio: Stdio) -> SpawnSpec {
    SpawnSpec { process: Box::new(process), host, stdio, command: "x".into(), reads_stdin: false, delay_us: 0 }
}

struct Fixture {
    world: World,
    server: Pid,
    hosts: [HostId; 2],
    capture: CaptureId,
}

fn fixture(durable: bool) -> Fixture {
    fixture_with(Echo { durable })
}

fn fixture_with(server: impl Process + 'static) -> Fixture {
    let mut world = World::new(WorldConfig::default());
    let hosts = [world.add_host("server"), world.add_host("laptop")];
    world.assign_port(9092, hosts[0]);
    let server = world.spawn(spec(server, hosts[0], Stdio::null()));
    let capture = world.new_capture();
    let stdio = Stdio { stdin: Source::Null, stdout: Sink::Capture(capture), stderr: Sink::Null };
    world.spawn(spec(Client::default(), hosts[1], stdio));
    Fixture { world, server, hosts, capture }
}

impl Fixture {
    fn until_ms(&mut self, ms: u64) -> String {
        self.world.run_until(Time::from_millis(ms));
        String::from_utf8(self.world.take_capture(self.capture)).unwrap()
    }
}

#[test]
fn frames_are_echoed() {
    assert_eq!(fixture(false).until_ms(350), "1234");
}

#[test]
fn reruns_and_clones_have_the_same_hash() {
    let mut a = fixture(true);
    a.until_ms(120);
    let mut checkpoint = a.world.clone();
    a.until_ms(1000);
    let mut b = fixture(true);
    b.until_ms(1000);
    checkpoint.run_until(Time::from_millis(1000));
    assert_eq!(a.world.state_hash(), b.world.state_hash());
    assert_eq!(a.world.state_hash(), checkpoint.state_hash());
}

#[test]
fn killing_a_server_closes_its_connections_and_new_ones_are_refused() {
    let mut b = fixture(false);
    b.until_ms(150);
    b.world.cause(&Fault::Signal { pid: b.server, signal: Signal::Kill });
    assert_eq!(b.until_ms(500), "closed");
    let stdio = Stdio { stdin: Source::Null, stdout: Sink::Capture(b.capture), stderr: Sink::Null };
    b.world.spawn(spec(Client::default(), b.hosts[1], stdio));
    assert_eq!(b.until_ms(600), "Refused");
}

#[test]
fn a_stopped_server_handles_its_backlog_on_resume() {
    let mut b = fixture(false);
    assert_eq!(b.until_ms(150), "12");
    b.world.cause(&Fault::Signal { pid: b.server, signal: Signal::Stop });
    assert_eq!(b.until_ms(450), "");
    b.world.cause(&Fault::Signal { pid: b.server, signal: Signal::Continue });
    assert_eq!(b.until_ms(470), "345");
}

#[test]
fn a_cut_link_holds_frames_back_and_a_healed_one_delivers_them_in_order() {
    let mut b = fixture(false);
    assert_eq!(b.until_ms(150), "12");
    let [server, laptop] = b.hosts;
    b.world.cause(&Fault::CutLink { from: laptop, to: server });
    assert_eq!(b.until_ms(450), "");
    b.world.cause(&Fault::HealLink { from: laptop, to: server });
    assert_eq!(b.until_ms(470), "345");
}

#[test]
fn a_power_cut_silently_drops_frames_awaiting_a_flush() {
    let mut b = fixture(true);
    b.until_ms(150);
    b.world.run_until(Time::from_micros(201_000));
    b.world.cause(&Fault::PowerCut { host: b.hosts[0] });
    assert_eq!(b.until_ms(5000), "");
    assert!(!b.world.is_alive(b.server));
    b.world.cause(&Fault::PowerOn { host: b.hosts[0] });
    assert_eq!(b.until_ms(5200), "closed");
}

#[test]
fn outputs_after_exit_do_nothing() {
    let mut world = World::new(WorldConfig::default());
    let host = world.add_host("a");
    let pid = world.spawn(spec(Echo { durable: false }, host, Stdio::null()));
    world.run_until(Time::from_millis(1));
    world.apply(pid, host, &mut vec![Output::Exit { code: 0 }, Output::Listen { port: 1 }]);
    assert!(world.listeners.is_empty() && !world.is_alive(pid));
}

/// Spawns a child that execs `PrintWord` with its output on a pipe, and prints what it reads from the pipe.
#[derive(Clone, Debug, Default)]
struct Parent {
    pipe: crate::PipeId,
}

/// Prints a word and exits.
#[derive(Clone, Debug)]
struct PrintWord(&'static str);

/// Execs `PrintWord` on startup.
#[derive(Clone, Debug)]
struct ExecWrapper(&'static str);

macro_rules! plain_process {
    ($type:ty, $name:literal, |$self:ident, $cx:ident, $input:ident| $body:expr) => {
        impl Process for $type {
            fn name(&self) -> &str {
                $name
            }
            fn handle(&mut $self, $cx: &mut Context<'_>, $input: Input) {
                $body
            }
            fn next_wakeup(&self) -> Option<Time> {
                None
            }
            fn boxed_clone(&self) -> Box<dyn Process> {
                Box::new(self.clone())
            }
            fn as_any(&self) -> &dyn Any {
                self
            }
        }
    };
}

plain_process!(PrintWord, "Say", |self, cx, input| if input == Input::Start {
    cx.print(Fd::Stdout, self.0);
    cx.exit(3);
});
plain_process!(ExecWrapper, "Become", |self, cx, input| if input == Input::Start {
    let stdio = cx.stdio().clone();
    cx.exec(spec(PrintWord(self.0), HostId(0), stdio));
    cx.print(Fd::Stdout, "now ");
});
plain_process!(Parent, "Parent", |self, cx, input| match input {
    Input::Start => {
        self.pipe = cx.pipe();
        cx.read_pipe(self.pipe);
        let stdio = Stdio { stdout: Sink::Pipe(self.pipe), ..Stdio::null() };
        let host = cx.host();
        cx.spawn(spec(ExecWrapper("hello"), host, stdio.clone()));
    }
    Input::Piped { data, .. } => cx.print(Fd::Stdout, data),
    Input::PipeClosed { .. } => cx.print(Fd::Stdout, " end"),
    Input::ChildExited { status, .. } => cx.print(Fd::Stdout, format!(" {}", status.shell_code())),
    _ => {}
});

#[test]
fn a_parent_reads_child_output_and_exit_status_across_exec() {
    let mut world = World::new(WorldConfig::default());
    let host = world.add_host("a");
    let capture = world.new_capture();
    let stdio = Stdio { stdout: Sink::Capture(capture), ..Stdio::null() };
    world.spawn(spec(Parent::default(), host, stdio));
    world.run_until(Time::from_millis(10));
    assert_eq!(String::from_utf8(world.take_capture(capture)).unwrap(), "now hello end 3");
}

#[test]
fn a_lossy_link_delays_frames_without_reordering() {
    let mut b = fixture(false);
    let [server, laptop] = b.hosts;
    b.until_ms(1);
    b.world.cause(&Fault::LossyLink { from: laptop, to: server, percent: 50 });
    let early = b.until_ms(1000);
    assert!(early.len() < 9, "{early}");
    b.world.cause(&Fault::LossyLink { from: laptop, to: server, percent: 0 });
    let output = early + &b.until_ms(60_000);
    let expected: String = (1..=output.len()).map(|n| (n % 10).to_string()).collect();
    assert!(output.len() > 400);
    assert_eq!(output, expected);
}

#[test]
fn a_healed_link_delivers_the_next_retransmission() {
    for percent in [60, 90, 100] {
        let mut b = fixture(false);
        let [server, laptop] = b.hosts;
        let mut output = b.until_ms(50);
        b.world.cause(&Fault::LossyLink { from: laptop, to: server, percent });
        output += &b.until_ms(1_000);
        b.world.cause(&Fault::LossyLink { from: laptop, to: server, percent: 0 });
        output += &b.until_ms(1_950);
        assert_eq!(output, "12345678901234567890", "{percent} %");
    }
}

#[test]
fn a_lost_segment_arrives_after_the_retransmission_timeout() {
    let mut b = fixture(false);
    let [server, laptop] = b.hosts;
    assert_eq!(b.until_ms(50), "1");
    b.world.cause(&Fault::LoseNext { from: laptop, to: server, segments: 1 });
    assert_eq!(b.until_ms(290), "", "frame 2 awaits retransmission and blocks frame 3");
    assert_eq!(b.until_ms(310), "234");
}

#[test]
fn total_loss_aborts_the_connection() {
    let mut b = fixture(false);
    let [server, laptop] = b.hosts;
    assert_eq!(b.until_ms(50), "1");
    b.world.cause(&Fault::LossyLink { from: laptop, to: server, percent: 100 });
    assert_eq!(b.until_ms(900_000), "");
    assert_eq!(b.until_ms(930_000), "closed", "tcp_retries2: about 924 s");
}

#[test]
fn a_failed_flush_drops_its_frames() {
    let mut b = fixture(true);
    assert_eq!(b.until_ms(50), "1");
    b.world.cause(&Fault::SlowDisk { host: b.hosts[0], extra_us: 10_000 });
    b.until_ms(105);
    b.world.cause(&Fault::FailDisk { host: b.hosts[0] });
    assert_eq!(b.until_ms(150), "");
    b.world.cause(&Fault::HealDisk { host: b.hosts[0] });
    assert_eq!(b.until_ms(250), "3");
}

#[test]
fn external_clients_are_served_and_unread_frames_are_counted() {
    let mut b = fixture(false);
    b.until_ms(1);
    assert!(b.world.is_listening(9092) && !b.world.is_listening(9093));
    let (client, lost) = (b.world.connect_outside(b.hosts[1], 9092), b.world.connect_outside(b.hosts[1], 9093));
    b.world.send_outside(client, "hello".into());
    assert_eq!(b.world.unread_outside(client), 1);
    b.until_ms(10);
    let refused = Input::ConnectFailed { connection: lost, error: ConnectError::Refused };
    let frame = |text: &'static str| Input::Frame { connection: client, frame: text.into() };
    let got = b.world.take_outside();
    assert_eq!(got.len(), 3, "{got:?}");
    assert!([Input::Connected { connection: client }, frame("hello"), refused].iter().all(|input| got.contains(input)));
    b.world.cause(&Fault::Signal { pid: b.server, signal: Signal::Stop });
    b.world.send_outside(client, "and".into());
    b.world.send_outside(client, "so on".into());
    b.until_ms(20);
    assert_eq!((b.world.unread_outside(client), b.world.take_outside()), (2, Vec::new()));
    b.world.cause(&Fault::Signal { pid: b.server, signal: Signal::Continue });
    b.until_ms(30);
    assert_eq!((b.world.unread_outside(client), b.world.take_outside()), (0, vec![frame("and"), frame("so on")]));
    b.world.cause(&Fault::Signal { pid: b.server, signal: Signal::Kill });
    b.until_ms(40);
    assert_eq!(b.world.take_outside(), [Input::Closed { connection: client }]);
}

#[test]
fn loopback_latency_applies_to_existing_and_new_links_and_keeps_faults() {
    let mut b = fixture(false);
    b.until_ms(1);
    b.world.link(b.hosts[1], b.hosts[0]).extra_us = 500;
    b.world.use_loopback_latency();
    let new_host = b.world.add_host("new");
    for (from, start_ms, round_trip_us) in [(b.hosts[1], 10, 540), (new_host, 20, 40)] {
        let connection = b.world.connect_outside(from, 9092);
        b.until_ms(start_ms);
        assert_eq!(b.world.take_outside(), [Input::Connected { connection }]);
        b.world.send_outside(connection, "ping".into());
        b.world.run_until(Time::from_millis(start_ms) + (round_trip_us - 1));
        assert_eq!(b.world.take_outside(), []);
        b.world.run_until(Time::from_millis(start_ms) + round_trip_us);
        assert_eq!(b.world.take_outside(), [Input::Frame { connection, frame: "ping".into() }]);
    }
}

/// Flushes each frame, and answers with `send_after` only when the flush has ended either way.
#[derive(Clone, Debug, Default)]
struct LateEcho(Option<(ConnectionId, Bytes)>);

impl Process for LateEcho {
    fn name(&self) -> &str {
        "LateEcho"
    }
    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        match input {
            Input::Start => cx.listen(9092),
            Input::Frame { connection, frame } => {
                cx.disk().append("log", &frame).ok();
                cx.flush(vec!["log".into()]);
                self.0 = Some((connection, frame));
            }
            Input::Flushed(flush) | Input::FlushFailed(flush) => {
                let (connection, frame) = self.0.take().unwrap();
                cx.send_after(flush, connection, frame);
            }
            _ => {}
        }
    }
    fn next_wakeup(&self) -> Option<Time> {
        None
    }
    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }
    fn as_any(&self) -> &dyn Any {
        self
    }
}

#[test]
fn nothing_is_sent_after_a_flush_that_has_already_failed() {
    let mut f = fixture_with(LateEcho::default());
    assert_eq!(f.until_ms(150), "12");
    f.world.cause(&Fault::FailDisk { host: f.hosts[0] });
    assert_eq!(f.until_ms(450), "");
}
