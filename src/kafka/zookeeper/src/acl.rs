//! Access control lists (ACLs) for znodes.
//!
//! A stored ACL contains only supported schemes and no duplicate entries.

use crate::ZkError;
use crate::digest::sha1_base64;
use crate::jute::{Malformed, Reader, Record, Writer};

/// Permission bits.
pub mod perms {
    /// Read a znode's data and list its children.
    pub const READ: i32 = 1;
    /// Set a znode's data.
    pub const WRITE: i32 = 2;
    /// Create children.
    pub const CREATE: i32 = 4;
    /// Delete children.
    pub const DELETE: i32 = 8;
    /// Set a znode's ACL.
    pub const ADMIN: i32 = 16;
    /// All permissions.
    pub const ALL: i32 = 31;
}

/// An identity in an authentication scheme.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Id {
    /// `world`, `digest`, `ip` or `auth`.
    pub scheme: String,
    /// The identifier, in the scheme's format.
    pub id: String,
}

/// An ACL entry, which grants permissions to an identity.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Acl {
    /// The granted [`perms`] bits.
    pub perms: i32,
    /// The identity.
    pub id: Id,
}

impl Id {
    /// Creates an identity.
    pub fn new(scheme: &str, id: &str) -> Id {
        Id { scheme: scheme.to_owned(), id: id.to_owned() }
    }

    /// The `digest` identity for `user:password`. The password is hashed, so it never appears in an ACL.
    pub fn digest(user_and_password: &str) -> Id {
        let user = user_and_password.split(':').next().unwrap_or_default();
        Id::new("digest", &format!("{user}:{}", sha1_base64(user_and_password.as_bytes())))
    }
}

impl Acl {
    /// An ACL that grants `perms` to everyone.
    pub fn world(perms: i32) -> Vec<Acl> {
        vec![Acl { perms, id: Id::new("world", "anyone") }]
    }

    /// The usual ACL, which grants all permissions to everyone (`OPEN_ACL_UNSAFE`).
    pub fn open() -> Vec<Acl> {
        Acl::world(perms::ALL)
    }
}

/// Whether `acl` grants any bit of `perm` to a client with these identities. An empty ACL or a `super` identity allows
/// everything.
pub(crate) fn allows(acl: &[Acl], perm: i32, ids: &[Id]) -> bool {
    acl.is_empty()
        || ids.iter().any(|id| id.scheme == "super")
        || acl.iter().filter(|entry| entry.perms & perm != 0).any(|entry| {
            let grantee = &entry.id;
            grantee.scheme == "world" && grantee.id == "anyone"
                || ids.iter().any(|id| id.scheme == grantee.scheme && matches(&grantee.scheme, &id.id, &grantee.id))
        })
}

fn matches(scheme: &str, id: &str, pattern: &str) -> bool {
    match scheme {
        "ip" => pattern.split_once('/').map_or(pattern == id, |(network, bits)| in_network(id, network, bits)),
        _ => id == pattern,
    }
}

fn in_network(id: &str, network: &str, bits: &str) -> bool {
    let number = |text: &str| text.parse::<std::net::Ipv4Addr>().ok().map(u32::from);
    let (Some(id), Some(network), Ok(bits @ 0..=32)) = (number(id), number(network), bits.parse::<u32>()) else {
        return false;
    };
    bits == 0 || (id ^ network) >> (32 - bits) == 0
}

/// Validates and deduplicates an ACL, and expands `auth` to the requester's `digest` identities.
///
/// # Errors
/// Returns `InvalidAcl` if the list is empty, has an invalid scheme or ID, or uses `auth` when the requester has no `digest`
/// identity.
pub(crate) fn fixup_acl(acl: &[Acl], ids: &[Id]) -> Result<Vec<Acl>, ZkError> {
    let mut entries: Vec<Acl> = Vec::new();
    for entry in acl {
        let Acl { perms, id } = entry;
        let expanded: Vec<Id> = match id.scheme.as_str() {
            "world" if id.id == "anyone" => vec![id.clone()],
            "auth" => ids.iter().filter(|id| id.scheme == "digest").cloned().collect(),
            "digest" if id.id.split(':').count() == 2 => vec![id.clone()],
            "ip" if is_address(&id.id) => vec![id.clone()],
            _ => Vec::new(),
        };
        if expanded.is_empty() {
            return Err(ZkError::InvalidAcl);
        }
        for id in expanded {
            let entry = Acl { perms: *perms, id };
            if !entries.contains(&entry) {
                entries.push(entry);
            }
        }
    }
    if entries.is_empty() { Err(ZkError::InvalidAcl) } else { Ok(entries) }
}

fn is_address(text: &str) -> bool {
    let (address, bits) = text.split_once('/').unwrap_or((text, "32"));
    address.parse::<std::net::IpAddr>().is_ok() && bits.parse::<u8>().is_ok_and(|bits| bits <= 128)
}

impl Record for Id {
    fn write(&self, to: &mut Writer) {
        to.string(&self.scheme).string(&self.id);
    }

    fn read(from: &mut Reader) -> Result<Id, Malformed> {
        Ok(Id { scheme: from.string()?, id: from.string()? })
    }
}

impl Record for Acl {
    fn write(&self, to: &mut Writer) {
        to.int(self.perms);
        self.id.write(to);
    }

    fn read(from: &mut Reader) -> Result<Acl, Malformed> {
        Ok(Acl { perms: from.int()?, id: Id::read(from)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digest_acl_requires_the_same_password() {
        let identity = Id::digest("u:p");
        assert_eq!(identity.id, "u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=");
        let acl =
            fixup_acl(&[Acl { perms: perms::ALL, id: Id::new("auth", "") }], std::slice::from_ref(&identity)).unwrap();
        assert!(allows(&acl, perms::READ, &[identity]));
        assert!(!allows(&acl, perms::READ, &[Id::digest("u:q"), Id::new("ip", "127.0.0.1")]));
    }

    #[test]
    fn invalid_acls_are_rejected() {
        assert_eq!(fixup_acl(&[], &[]), Err(ZkError::InvalidAcl));
        assert_eq!(fixup_acl(&[Acl { perms: 31, id: Id::new("who", "x") }], &[]), Err(ZkError::InvalidAcl));
        assert_eq!(fixup_acl(&[Acl { perms: 31, id: Id::new("auth", "") }], &[]), Err(ZkError::InvalidAcl));
    }

    #[test]
    fn ip_acl_matches_a_subnet() {
        let acl = [Acl { perms: perms::READ, id: Id::new("ip", "10.1.0.0/16") }];
        let read = |ip| allows(&acl, perms::READ, &[Id::new("ip", ip)]);
        assert!(read("10.1.9.9") && !read("10.2.0.1"));
    }
}
