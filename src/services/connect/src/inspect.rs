//! Read-only access to the Connect workers in a world.

use crate::{herder::Herder, launcher::ConnectMain};
use ottla_java::{Clients, JavaProcess};
use ottla_view::connect::ConnectWorker;
use ottla_world::{Pid, World};

fn herder_of(world: &World, pid: Pid) -> Option<&Herder> {
    world.process::<JavaProcess>(pid)?.main::<ConnectMain>()?.herder.as_deref()
}

/// Whether a process has started a Connect worker.
pub fn is_worker(world: &World, pid: Pid) -> bool {
    herder_of(world, pid).is_some()
}

/// The view of a process's Connect worker, if it has started one.
pub fn worker_of(world: &World, pid: Pid) -> Option<ConnectWorker> {
    Some(herder_of(world, pid)?.view(pid, world.now()))
}

/// The clients of a worker's tasks, with one entry for each task that runs.
pub fn clients_of(world: &World, pid: Pid) -> Option<Vec<Clients<'_>>> {
    Some(herder_of(world, pid)?.worker()?.clients())
}
