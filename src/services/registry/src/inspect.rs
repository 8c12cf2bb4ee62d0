//! Read-only access to the registries in a world.

use crate::{launcher::RegistryMain, server::Registry};
use ottla_java::JavaProcess;
use ottla_schema::Schema;
use ottla_view::schemas::RegistryView;
use ottla_world::{Pid, World};

fn registry(world: &World, pid: Pid) -> Option<&Registry> {
    world.process::<JavaProcess>(pid)?.main::<RegistryMain>()?.registry()
}

/// Whether a process runs a registry, which may still be loading its topic.
pub fn is_registry(world: &World, pid: Pid) -> bool {
    registry(world, pid).is_some()
}

/// The port of a process's registry, once it serves requests.
pub fn port_of(world: &World, pid: Pid) -> Option<u16> {
    registry(world, pid)?.port()
}

/// The view of a process's registry, if it runs one.
pub fn registry_of(world: &World, pid: Pid) -> Option<RegistryView> {
    Some(registry(world, pid)?.view(pid))
}

/// The schema with an ID in a process's registry. The schemas of soft-deleted versions are included.
pub fn schema_of(world: &World, pid: Pid, id: i32) -> Option<Schema> {
    registry(world, pid)?.schema(id)
}

/// The text of the configuration file with which a process's registry started.
pub fn properties_of(world: &World, pid: Pid) -> Option<&str> {
    Some(&world.process::<JavaProcess>(pid)?.main::<RegistryMain>()?.properties)
}
