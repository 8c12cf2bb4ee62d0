//! Read-only access to the Streams instances in a world.

use crate::{launcher::StreamsMain, runtime::KafkaStreams, topology::Topology};
use ottla_java::{Clients, JavaProcess};
use ottla_view::streams::StreamsInstance;
use ottla_world::{Pid, World};

fn main_of(world: &World, pid: Pid) -> Option<&StreamsMain> {
    world.process::<JavaProcess>(pid)?.main()
}

fn streams_of(world: &World, pid: Pid) -> Option<&KafkaStreams> {
    main_of(world, pid)?.streams()
}

/// Whether a process has started a Streams instance.
pub fn is_instance(world: &World, pid: Pid) -> bool {
    streams_of(world, pid).is_some()
}

/// The view of a process's Streams instance, if it has started one.
pub fn instance_of(world: &World, pid: Pid) -> Option<StreamsInstance> {
    main_of(world, pid)?.view(pid)
}

/// An instance's clients: one entry for each stream thread, then the restore and global consumers.
pub fn clients_of(world: &World, pid: Pid) -> Option<Vec<Clients<'_>>> {
    Some(streams_of(world, pid)?.clients().collect())
}

/// An instance's topology, with the full names of its internal topics.
pub fn topology_of(world: &World, pid: Pid) -> Option<Topology> {
    Some(streams_of(world, pid)?.topology().clone())
}
