//! Read-only access to other hosts' disks.
//!
//! The user's tools can inspect the nodes' files, as over ssh. Servers must not use this.

use super::{Host, World};
use crate::{Disk, HostId};

/// The disks of all hosts except one, ordered by host ID.
#[derive(Clone, Copy, Debug, Default)]
pub struct OtherDisks<'a> {
    before: &'a [Host],
    after: &'a [Host],
}

impl<'a> OtherDisks<'a> {
    /// Splits `hosts` into the mutable disk of `host` and the other disks.
    pub(super) fn split_mut(hosts: &'a mut [Host], host: HostId) -> (&'a mut Disk, OtherDisks<'a>) {
        let (before, rest) = hosts.split_at_mut(host.0 as usize);
        let [own, after @ ..] = rest else { panic!("unknown host") };
        (&mut own.disk, OtherDisks { before, after })
    }

    /// The immutable version of `split_mut`.
    fn split(hosts: &'a [Host], host: HostId) -> (&'a Disk, OtherDisks<'a>) {
        let (before, rest) = hosts.split_at(host.0 as usize);
        let [own, after @ ..] = rest else { panic!("unknown host") };
        (&own.disk, OtherDisks { before, after })
    }

    /// Iterates over the disks.
    pub fn iter(self) -> impl Iterator<Item = &'a Disk> {
        self.before.iter().chain(self.after).map(|host| &host.disk)
    }

    /// Iterates over the disks and the names of their hosts.
    pub fn named(self) -> impl Iterator<Item = (&'a str, &'a Disk)> {
        self.before.iter().chain(self.after).map(|host| (host.name.as_str(), &host.disk))
    }

    /// The disk of another host.
    pub fn get(self, host: HostId) -> Option<&'a Disk> {
        let index = host.0 as usize;
        let after = || self.after.get(index.checked_sub(self.before.len() + 1)?);
        self.before.get(index).or_else(after).map(|host| &host.disk)
    }

    /// The disk that another host shares; see [`World::share_disk`].
    pub fn shared(self) -> Option<&'a Disk> {
        self.before.iter().chain(self.after).find(|host| host.is_shared).map(|host| &host.disk)
    }
}

impl World {
    /// Marks the disk that has the software which all hosts use, like a network file system.
    pub fn share_disk(&mut self, host: HostId) {
        self.hosts[host.0 as usize].is_shared = true;
    }

    /// Returns a host's own disk and the disks of all other hosts.
    pub fn disks_from(&self, host: HostId) -> (&Disk, OtherDisks<'_>) {
        OtherDisks::split(&self.hosts, host)
    }
}
