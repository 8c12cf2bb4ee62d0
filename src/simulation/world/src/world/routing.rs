//! Finds the host and the listener that a connection reaches.

use super::World;
use crate::{
    ConnectError, ContainerSpec, HostId, Pid, Resolver, TraceEvent,
    containers::{Interface, Target},
};
use ottla_collections::OrderedMap;

/// The listeners, by port and host.
pub(crate) type Listeners = OrderedMap<(u16, HostId), Listener>;
/// Where each port of `localhost` leads: a host and its port.
pub(crate) type Ports = OrderedMap<u16, (HostId, u16)>;

/// A process that accepts connections on a port.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Listener {
    pid: Pid,
    /// The interface that the listener is bound to, or `None` for all interfaces.
    interface: Option<Interface>,
}

/// Where a connection arrives.
#[derive(Clone, Copy, Debug)]
pub(super) struct Route {
    pub(super) host: HostId,
    pub(super) interface: Interface,
    pub(super) port: u16,
}

impl World {
    /// Adds a container. The processes of `host` run in it, and the ports that are assigned to that host count as published.
    pub fn add_container(&mut self, name: &str, host: Option<HostId>) {
        self.put_container(ContainerSpec::new(name), host);
    }

    /// Adds a running container, or replaces the one with the same name. The processes of `host` run in it.
    pub fn put_container(&mut self, spec: ContainerSpec, host: Option<HostId>) {
        self.containers.put(spec, host);
    }

    /// Removes a container. Its processes must have ended.
    pub fn remove_container(&mut self, name: &str) {
        self.containers.remove(name);
    }

    /// Sets whether other containers can resolve a container's names.
    pub fn set_container_running(&mut self, name: &str, is_running: bool) {
        self.containers.set_running(name, is_running);
    }

    /// Routes `localhost_port` of `localhost` to a port of a host.
    pub fn publish_port(&mut self, localhost_port: u16, host: HostId, port: u16) {
        self.ports.insert(localhost_port, (host, port));
    }

    /// Stops routing ports of `localhost` to a host.
    pub fn unpublish_ports(&mut self, host: HostId) {
        self.ports.retain(|_, (owner, _)| *owner != host);
    }

    /// The host and port that a port of `localhost` is routed to.
    pub fn published_port(&self, localhost_port: u16) -> Option<(HostId, u16)> {
        self.ports.get(&localhost_port).copied()
    }

    /// The host and port at which a connection from a process would arrive, whether or not anything listens there.
    ///
    /// # Errors
    /// The name does not resolve, or there is no such host.
    pub fn destination(&self, pid: Pid, name: &str, port: u16) -> Result<(HostId, u16), ConnectError> {
        self.route(pid, name, port).map(|route| (route.host, route.port))
    }

    /// Gives a host an address. A connection to it reaches that host, whichever host the port is assigned to.
    pub fn set_address(&mut self, host: HostId, address: std::net::Ipv4Addr) {
        self.containers.add_host_address(host, &self.hosts[host.0 as usize].name, address);
    }

    /// Whether a host's processes run in a container.
    pub fn is_container(&self, host: HostId) -> bool {
        self.containers.for_host(host).is_some()
    }

    /// The name resolver for a process. An unknown PID gets the default resolver.
    pub fn resolver(&self, pid: Pid) -> Resolver<'_> {
        self.infos.get(&pid).map(|info| self.containers.resolver(pid, info.host)).unwrap_or_default()
    }

    /// The ports on which the processes of a host accept connections.
    pub fn listening_ports(&self, host: HostId) -> impl Iterator<Item = u16> {
        self.listeners.keys().filter(move |(_, owner)| *owner == host).map(|(port, _)| *port)
    }

    /// Traces a connection attempt and its expected error, if any. Does nothing in a world without containers.
    pub(super) fn trace_connecting(&mut self, pid: Pid, name: &str, port: u16) {
        let listener = |to: Route| self.listener(to.host, to.port, to.interface).ok_or(ConnectError::Refused);
        let (at, error) = (self.now, self.route(pid, name, port).and_then(listener).err());
        let to = self.destination(pid, name, port).ok();
        self.record(|| TraceEvent::Connecting { at, pid, address: format!("{name}:{port}"), to, error });
    }

    pub(super) fn enter_container(&mut self, pid: Pid, name: &str) {
        if self.is_alive(pid) {
            self.containers.enter(pid, name);
        }
    }

    pub(super) fn listen(&mut self, pid: Pid, host: HostId, port: u16) {
        self.listeners.insert((port, host), Listener { pid, interface: None });
    }

    /// Listens on one address. Outside containers this also assigns the port to the host, unless the port is in use.
    pub(super) fn bind(&mut self, pid: Pid, host: HostId, name: &str, port: u16) {
        let resolver = self.containers.resolver(pid, host);
        let interface = resolver.interface(name);
        if resolver.container().is_none() && !self.is_listening(port) {
            self.assign_port(port, host);
        }
        self.listeners.insert((port, host), Listener { pid, interface });
    }

    pub(super) fn stop_listening(&mut self, pid: Pid) {
        self.listeners.retain(|_, listener| listener.pid != pid);
    }

    /// The process that accepts connections to a port of a host on this interface.
    pub(super) fn listener(&self, host: HostId, port: u16, interface: Interface) -> Option<Pid> {
        let listener = self.listeners.get(&(port, host))?;
        listener.interface.is_none_or(|own| own == interface).then_some(listener.pid)
    }

    /// Resolves a `localhost` port outside the containers. Docker forwards a published port over the bridge.
    pub(super) fn route_to_docker_host(&self, from: HostId, port: u16) -> Route {
        let (host, port) = self.published_port(port).unwrap_or((from, port));
        Route { host, interface: Interface::Bridge, port }
    }

    /// Resolves `name:port` for a connection from `pid`.
    pub(super) fn route(&self, pid: Pid, name: &str, port: u16) -> Result<Route, ConnectError> {
        let from = self.infos.get(&pid).ok_or(ConnectError::Refused)?.host;
        let is_container = |host| self.is_container(host);
        let resolver = self.containers.resolver(pid, from);
        // A Compose file must behave as under Docker, so the world's host names do not resolve once it has added networks.
        let is_plain_host =
            || !resolver.has_networks() && self.hosts().any(|host| self.host_name(host) == name && !is_container(host));
        let target = resolver.target(name).or_else(|| is_plain_host().then_some(Target::DockerHost));
        let (host, interface) = match target.ok_or(ConnectError::UnknownHost)? {
            Target::DockerHost if is_container(from) && !self.ports.contains_key(&port) => (None, Interface::Bridge),
            Target::DockerHost => return Ok(self.route_to_docker_host(from, port)),
            Target::Loopback(own) => {
                let is_sidecar = |host: &HostId| resolver.has_sidecars() && is_container(from) && !is_container(*host);
                (self.published_port(port).map(|(host, _)| host).filter(is_sidecar).or(own), Interface::Loopback)
            }
            Target::Bridge(host) => (host, Interface::Bridge),
        };
        Ok(Route { host: host.ok_or(ConnectError::Refused)?, interface, port })
    }
}
