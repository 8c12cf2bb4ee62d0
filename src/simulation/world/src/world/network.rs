//! Simulated TCP connections.
//!
//! Frames in each direction arrive in order and without duplicates. A cut link holds them back, as TCP retransmission would,
//! and the sender gets no error. A process's connections close when it exits. A host without power does not respond.

use super::{World, event::Event, routing::Route};
use crate::containers::Interface;
use crate::link::{Delivery, Retransmission};
use crate::{ConnectError, ConnectionId, HostId, Input, Link, Pid, Rng, Time, TraceEvent};
use bytes::Bytes;
use std::collections::VecDeque;

/// The latency between two processes on one host, in microseconds.
const LOOPBACK_LATENCY_US: u64 = 20;

/// A TCP segment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Segment {
    /// A connection request from the client.
    Syn,
    /// The server accepted the connection.
    SynAck,
    /// No process listens on the port, or the sender's end of the connection no longer exists.
    Reset,
    /// A frame of application data.
    Frame(Bytes),
    /// The sender closed the connection.
    Fin,
}

/// One end of a connection.
#[derive(Clone, Debug)]
struct Endpoint {
    host: HostId,
    pid: Option<Pid>,
    /// The process that closed this end. Frames that it sent earlier are still delivered.
    closed_by: Option<Pid>,
    /// The arrival time of the last segment sent from this end. Later segments cannot arrive earlier.
    last_arrival: Time,
    /// Segments that a cut link holds back.
    held: VecDeque<Segment>,
    /// A lost segment and the segments blocked behind it, each with its arrival time if known.
    waiting: VecDeque<(Segment, Option<Time>)>,
    /// The sequence number of the first segment in `waiting`.
    first_waiting: u64,
}

impl Endpoint {
    /// Discards all segments that await transmission or retransmission.
    fn discard_pending(&mut self) {
        self.held.clear();
        self.first_waiting += self.waiting.len() as u64;
        self.waiting.clear();
    }
}

/// A TCP connection from `client` to `server`.
#[derive(Clone, Debug)]
pub(super) struct Connection {
    port: u16,
    interface: Interface,
    client: Endpoint,
    server: Endpoint,
    open: bool,
}

impl Connection {
    fn endpoint(&mut self, server: bool) -> &mut Endpoint {
        if server { &mut self.server } else { &mut self.client }
    }
}

impl World {
    /// The link from one host to another, created on first use.
    pub fn link(&mut self, from: HostId, to: HostId) -> &mut Link {
        let (seed, local) = (self.config.seed, from == to);
        let latency_us = if local { LOOPBACK_LATENCY_US } else { self.config.latency_us };
        let jitter_us = if local { 0 } else { self.config.jitter_us };
        self.links.entry((from, to)).or_insert_with(|| Link {
            latency_us,
            jitter_us,
            extra_us: 0,
            loss_percent: 0,
            lose_next: 0,
            cut: false,
            rng: Rng::stream(seed, "link", (u64::from(from.0) << 32) | u64::from(to.0)),
        })
    }

    /// Makes every link as fast as a host's loopback interface. Faults on links still apply.
    pub fn use_loopback_latency(&mut self) {
        (self.config.latency_us, self.config.jitter_us) = (LOOPBACK_LATENCY_US, 0);
        for link in self.links.values_mut() {
            (link.latency_us, link.jitter_us) = (LOOPBACK_LATENCY_US, 0);
        }
    }

    /// The links that have been used or changed so far.
    pub fn links(&self) -> impl Iterator<Item = (HostId, HostId, &Link)> {
        self.links.iter().map(|((from, to), link)| (*from, *to, link))
    }

    pub(super) fn connect(&mut self, pid: Pid, id: ConnectionId, name: &str, port: u16) {
        let from = self.infos[&pid].host;
        self.trace_connecting(pid, name, port);
        match self.route(pid, name, port) {
            Ok(to) => self.open(pid, from, id, to),
            Err(error) => {
                let input = Input::ConnectFailed { connection: id, error };
                self.schedule(self.now, Event::Input { pid, input });
            }
        }
    }

    /// Starts a connection from host `from` to the route's host and port by sending a SYN.
    pub(super) fn open(&mut self, pid: Pid, from: HostId, id: ConnectionId, route: Route) {
        let Route { host: to, interface, port } = route;
        let endpoint = |host, pid| Endpoint {
            host,
            pid,
            closed_by: None,
            last_arrival: Time::ZERO,
            held: VecDeque::new(),
            waiting: VecDeque::new(),
            first_waiting: 0,
        };
        let connection =
            Connection { port, interface, client: endpoint(from, Some(pid)), server: endpoint(to, None), open: false };
        self.connections.insert(id, connection);
        self.transmit(id, true, Segment::Syn);
    }

    /// Sends a segment. Does nothing unless `pid` owns an end of the connection.
    pub(super) fn send(&mut self, pid: Pid, id: ConnectionId, segment: Segment) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let to_server = connection.client.pid == Some(pid);
        if !to_server && connection.server.pid != Some(pid) {
            return;
        }
        let peer = connection.endpoint(to_server).pid;
        let frame = match &segment {
            Segment::Frame(frame) => Some(frame.clone()),
            _ => None,
        };
        let arrives = self.transmit(id, to_server, segment);
        if let (Some(frame), Some(to)) = (frame, peer) {
            let at = self.now;
            self.record(|| TraceEvent::Sent { at, arrives, connection: id, from: pid, to, frame });
        }
    }

    /// Transmits a segment. Returns its arrival time, or `None` if that is not known yet.
    fn transmit(&mut self, id: ConnectionId, to_server: bool, segment: Segment) -> Option<Time> {
        let connection = self.connections.get(&id)?;
        let (sender, receiver) = match to_server {
            true => (&connection.client, &connection.server),
            false => (&connection.server, &connection.client),
        };
        let (from, to) = (sender.host, receiver.host);
        let link = self.link(from, to);
        if link.cut {
            self.connections.get_mut(&id)?.endpoint(!to_server).held.push_back(segment);
            return None;
        }
        let delivery = link.draw(segment == Segment::Syn);
        let now = self.now;
        let sender = self.connections.get_mut(&id)?.endpoint(!to_server);
        match delivery {
            Delivery::Arrives(delay) if sender.waiting.is_empty() => {
                return self.schedule_arrival(id, to_server, segment, now + delay);
            }
            Delivery::Arrives(delay) => sender.waiting.push_back((segment, Some(now + delay))),
            Delivery::Lost(last) => {
                let number = sender.first_waiting + sender.waiting.len() as u64;
                sender.waiting.push_back((segment, None));
                self.schedule(now + last.timeout_us, Event::Retransmit { connection: id, to_server, number, last });
            }
        }
        None
    }

    /// Retransmits a lost segment. On success, this releases the segments that were blocked only by it.
    pub(super) fn retransmit(&mut self, id: ConnectionId, to_server: bool, number: u64, last: Retransmission) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let (now, to, sender) = (self.now, connection.endpoint(to_server).host, connection.endpoint(!to_server));
        let (from, Some(index)) = (sender.host, number.checked_sub(sender.first_waiting)) else { return };
        let delay = match self.link(from, to).draw_retransmission(last) {
            Some(Delivery::Arrives(delay)) => delay,
            Some(Delivery::Lost(last)) => {
                return self
                    .schedule(now + last.timeout_us, Event::Retransmit { connection: id, to_server, number, last });
            }
            None => return self.abort_connection(id, !to_server),
        };
        let Some(sender) = self.connections.get_mut(&id).map(|connection| connection.endpoint(!to_server)) else {
            return;
        };
        sender.waiting[index as usize].1 = Some(now + delay);
        let ready = sender.waiting.iter().take_while(|(_, at)| at.is_some()).count();
        sender.first_waiting += ready as u64;
        for (segment, at) in sender.waiting.drain(..ready).collect::<Vec<_>>() {
            self.schedule_arrival(id, to_server, segment, at.unwrap_or(now));
        }
    }

    /// Schedules a segment's arrival for `at`, or later to preserve ordering. Returns the scheduled time.
    fn schedule_arrival(&mut self, id: ConnectionId, to_server: bool, segment: Segment, at: Time) -> Option<Time> {
        let sender = self.connections.get_mut(&id)?.endpoint(!to_server);
        let at = at.max(sender.last_arrival);
        sender.last_arrival = at;
        self.schedule(at, Event::Arrive { connection: id, to_server, segment });
        Some(at)
    }

    pub(super) fn arrive(&mut self, id: ConnectionId, to_server: bool, segment: Segment) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let receiver = connection.endpoint(to_server);
        if !self.hosts[receiver.host.0 as usize].up {
            return;
        }
        if segment == Segment::Syn {
            return self.accept(id);
        }
        let Some(pid) = receiver.pid else {
            // The host is up, but its end of the connection no longer exists.
            if matches!(segment, Segment::Frame(_)) {
                self.transmit(id, !to_server, Segment::Reset);
            }
            return;
        };
        match segment {
            Segment::Syn => {}
            Segment::SynAck => self.deliver(pid, Input::Connected { connection: id }),
            Segment::Frame(frame) => self.deliver_frame(id, to_server, pid, frame),
            Segment::Reset | Segment::Fin => self.closed_by_peer(id, pid),
        }
    }

    fn accept(&mut self, id: ConnectionId) {
        let listener = self.connections.get(&id).and_then(|c| self.listener(c.server.host, c.port, c.interface));
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let Some(server) = listener else {
            self.transmit(id, false, Segment::Reset);
            return;
        };
        connection.server.pid = Some(server);
        connection.open = true;
        let (port, peer, client) = (connection.port, connection.client.host, connection.client.pid);
        let at = self.now;
        if let Some(client) = client {
            self.record(|| TraceEvent::Opened { at, connection: id, client, server, port });
        }
        self.transmit(id, false, Segment::SynAck);
        self.deliver(server, Input::Accepted { connection: id, port, peer });
    }

    fn deliver_frame(&mut self, id: ConnectionId, to_server: bool, to: Pid, frame: Bytes) {
        let at = self.now;
        let sender = self.connections.get_mut(&id).map(|c| c.endpoint(!to_server));
        let from = sender.and_then(|endpoint| endpoint.pid.or(endpoint.closed_by));
        if let Some(from) = from {
            let copy = frame.clone();
            self.record(|| TraceEvent::Delivered { at, connection: id, from, to, frame: copy });
        }
        self.deliver(to, Input::Frame { connection: id, frame });
    }

    /// Aborts a connection after too many retransmissions. Only the sender is notified.
    fn abort_connection(&mut self, id: ConnectionId, sender_is_server: bool) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let open = connection.open;
        let sender = connection.endpoint(sender_is_server);
        sender.discard_pending();
        let Some(pid) = sender.pid.take() else { return };
        if !open || connection.endpoint(!sender_is_server).pid.is_none() {
            return self.closed_by_peer(id, pid);
        }
        let at = self.now;
        self.record(|| TraceEvent::Closed { at, connection: id });
        self.deliver(pid, Input::Closed { connection: id });
    }

    fn closed_by_peer(&mut self, id: ConnectionId, pid: Pid) {
        let Some(connection) = self.connections.remove(&id) else { return };
        let at = self.now;
        let input = if connection.open {
            self.record(|| TraceEvent::Closed { at, connection: id });
            Input::Closed { connection: id }
        } else {
            Input::ConnectFailed { connection: id, error: ConnectError::Refused }
        };
        self.deliver(pid, input);
    }

    /// Closes one end. If the peer's end is open, it receives a FIN after the frames already sent.
    pub(super) fn close(&mut self, pid: Pid, id: ConnectionId) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let is_client = connection.client.pid == Some(pid);
        if !is_client && connection.server.pid != Some(pid) {
            return;
        }
        let endpoint = connection.endpoint(!is_client);
        endpoint.closed_by = endpoint.pid.take();
        let peer_gone = connection.endpoint(is_client).pid.is_none();
        if connection.open && !peer_gone {
            self.transmit(id, is_client, Segment::Fin);
        } else if connection.open || is_client {
            self.connections.remove(&id);
        }
    }

    pub(super) fn close_all(&mut self, pid: Pid) {
        let is_owned = |c: &Connection| c.client.pid == Some(pid) || c.server.pid == Some(pid);
        let ids: Vec<ConnectionId> = self.connections.iter().filter(|(_, c)| is_owned(c)).map(|(id, _)| *id).collect();
        ids.into_iter().for_each(|id| self.close(pid, id));
    }

    /// Drops the connection ends of a host that lost power, without notifying the peers.
    pub(super) fn drop_endpoints(&mut self, host: HostId) {
        self.connections.retain(|_, connection| {
            for server in [false, true] {
                let endpoint = connection.endpoint(server);
                if endpoint.host == host {
                    endpoint.pid = None;
                    endpoint.discard_pending();
                }
            }
            connection.client.pid.is_some() || connection.server.pid.is_some()
        });
    }

    /// Restores a cut link and transmits the held segments in order.
    pub(super) fn heal(&mut self, from: HostId, to: HostId) {
        self.link(from, to).cut = false;
        let ids: Vec<ConnectionId> = self.connections.keys().copied().collect();
        for id in ids {
            for to_server in [true, false] {
                let Some(connection) = self.connections.get_mut(&id) else { continue };
                let receiver = connection.endpoint(to_server).host;
                let sender = connection.endpoint(!to_server);
                if sender.host != from || receiver != to {
                    continue;
                }
                for segment in std::mem::take(&mut sender.held) {
                    self.transmit(id, to_server, segment);
                }
            }
        }
    }
}
