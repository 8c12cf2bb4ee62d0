//! Where a container's data is, and when it is deleted. A volume is the disk of a host that is named after it.

use super::{CONTAINER_HOST_PREFIX, Container, source::Source};
use crate::Lab;
use ottla_compose::{Persistence, Project, Role, Service};
use ottla_world::HostId;

/// The maximum length of a volume's name within a host name, which `ottla serve --data` uses as a directory name.
const MAX_PART_CHARS: usize = 80;

/// Which of a service's data is deleted with its container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Wipe {
    Nothing,
    /// `up` replaces the container, and passes on its anonymous volumes.
    ForRecreation,
    /// Deletes the data unless it is in a volume that the file declares.
    Container,
    /// Deletes the data unless it is in a bind mount or an external volume.
    Volumes,
}

/// The name of the host whose disk has a service's data. This is a stored format.
pub(super) fn disk_name((source, project): &(Source, Project), service: &Service) -> String {
    let plain = |text: &str| text.replace(|c: char| !c.is_ascii_alphanumeric() && !"._-".contains(c), "_");
    let storage_of = |it: &Service| {
        let whole = plain(it.server()?.storage.as_ref()?);
        Some(whole[whole.len().saturating_sub(MAX_PART_CHARS)..].to_owned())
    };
    let mut earlier = project.services.iter().take_while(|other| other.name != service.name);
    let storage = storage_of(service).filter(|own| earlier.all(|other| storage_of(other).as_ref() != Some(own)));
    let name = match storage {
        _ if source.keeps_data => plain(&service.name),
        Some(storage) => format!("{}_{storage}", plain(&project.name)),
        None => format!("{}-{}", plain(&project.name), plain(&service.name)),
    };
    format!("{CONTAINER_HOST_PREFIX}{name}")
}

/// Deletes the files of a container that was removed, and its data unless that outlives it.
pub(super) fn release(lab: &mut Lab, container: &Container, wipe: Wipe) {
    let Some(server) = container.service().server() else { return };
    let is_lost = match wipe {
        Wipe::Nothing => false,
        Wipe::Volumes => server.persistence != Persistence::BindMount,
        _ if container.origin.0.keeps_data || server.persistence != Persistence::Container => false,
        Wipe::ForRecreation => !server.has_anonymous_volume,
        Wipe::Container => true,
    };
    clear(lab, container.host, container.service(), is_lost);
}

/// Deletes the named volumes of a project that no container uses.
pub(super) fn remove_unused(lab: &mut Lab, origin: &(Source, Project)) {
    for service in &origin.1.services {
        let is_removable = service.server().is_some_and(|server| server.persistence != Persistence::BindMount);
        let name = disk_name(origin, service);
        let host = lab.world.hosts().find(|host| is_removable && lab.world.host_name(*host) == name);
        if let Some(host) = host.filter(|host| lab.containers().iter().all(|container| container.host != *host)) {
            clear(lab, host, service, true);
        }
    }
}

fn clear(lab: &mut Lab, host: HostId, service: &Service, is_data_lost: bool) {
    let disk = lab.world.disk_mut(host);
    let is_removed = |path: &&str| is_data_lost || disk.is_preinstalled(path);
    for path in disk.list("").filter(is_removed).map(str::to_owned).collect::<Vec<_>>() {
        disk.remove(&path);
    }
    if is_data_lost && matches!(service.role, Role::ZooKeeper(_)) {
        lab.docker_mut().generated_ids = 0;
    }
}
