//! Who may do what with a node. Serves the server's decisions, and clients that set it.
//!
//! Invariant: a list that a node keeps names schemes that are known here and has none twice.

use crate::ZkError;
use crate::digest::sha1_base64;
use crate::jute::{Malformed, Reader, Record, Writer};

/// The rights there are, as bits.
pub mod perms {
    /// Read its data and the list of its children.
    pub const READ: i32 = 1;
    /// Change its data.
    pub const WRITE: i32 = 2;
    /// Create children.
    pub const CREATE: i32 = 4;
    /// Delete children.
    pub const DELETE: i32 = 8;
    /// Change its rights.
    pub const ADMIN: i32 = 16;
    /// All of them.
    pub const ALL: i32 = 31;
}

/// Somebody, by the scheme that knows them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Id {
    /// `world`, `digest`, `ip` or `auth`.
    pub scheme: String,
    /// Who, in that scheme's words.
    pub id: String,
}

/// Rights of somebody.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Acl {
    /// Which, as bits of [`perms`].
    pub perms: i32,
    /// Whose.
    pub id: Id,
}

impl Id {
    /// Somebody by a scheme.
    pub fn new(scheme: &str, id: &str) -> Id {
        Id { scheme: scheme.to_owned(), id: id.to_owned() }
    }

    /// Who shows `user:password` to the scheme `digest`: the password does not stand in any list of rights.
    pub fn digest(user_and_password: &str) -> Id {
        let user = user_and_password.split(':').next().unwrap_or_default();
        Id::new("digest", &format!("{user}:{}", sha1_base64(user_and_password.as_bytes())))
    }
}

impl Acl {
    /// These rights for everybody.
    pub fn world(perms: i32) -> Vec<Acl> {
        vec![Acl { perms, id: Id::new("world", "anyone") }]
    }

    /// Everything for everybody, as nodes are most often created (`OPEN_ACL_UNSAFE`).
    pub fn open() -> Vec<Acl> {
        Acl::world(perms::ALL)
    }
}

/// Whether one of these lists gives somebody with these ids a right. A list without entries keeps nobody out.
pub(crate) fn allows(acl: &[Acl], perm: i32, ids: &[Id]) -> bool {
    acl.is_empty()
        || ids.iter().any(|id| id.scheme == "super")
        || acl.iter().filter(|entry| entry.perms & perm != 0).any(|entry| {
            let own = &entry.id;
            own.scheme == "world" && own.id == "anyone"
                || ids.iter().any(|id| id.scheme == own.scheme && matches(&own.scheme, &id.id, &own.id))
        })
}

fn matches(scheme: &str, id: &str, wanted: &str) -> bool {
    match scheme {
        "ip" => wanted.split_once('/').map_or(wanted == id, |(network, bits)| in_network(id, network, bits)),
        _ => id == wanted,
    }
}

fn in_network(id: &str, network: &str, bits: &str) -> bool {
    let number = |text: &str| text.parse::<std::net::Ipv4Addr>().ok().map(u32::from);
    let (Some(id), Some(network), Ok(bits @ 0..=32)) = (number(id), number(network), bits.parse::<u32>()) else {
        return false;
    };
    bits == 0 || (id ^ network) >> (32 - bits) == 0
}

/// The list as a node keeps it: `auth` stands for whoever asks.
///
/// # Errors
/// An empty list, or a scheme or a name that can't be.
pub(crate) fn fixed(acl: &[Acl], ids: &[Id]) -> Result<Vec<Acl>, ZkError> {
    let mut kept: Vec<Acl> = Vec::new();
    for entry in acl {
        let Acl { perms, id } = entry;
        let named: Vec<Id> = match id.scheme.as_str() {
            "world" if id.id == "anyone" => vec![id.clone()],
            "auth" => ids.iter().filter(|id| id.scheme == "digest").cloned().collect(),
            "digest" if id.id.split(':').count() == 2 => vec![id.clone()],
            "ip" if is_address(&id.id) => vec![id.clone()],
            _ => Vec::new(),
        };
        if named.is_empty() {
            return Err(ZkError::InvalidAcl);
        }
        for id in named {
            let entry = Acl { perms: *perms, id };
            if !kept.contains(&entry) {
                kept.push(entry);
            }
        }
    }
    if kept.is_empty() { Err(ZkError::InvalidAcl) } else { Ok(kept) }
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
    fn a_password_opens_what_it_closed() {
        let me = Id::digest("u:p");
        assert_eq!(me.id, "u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=");
        let acl = fixed(&[Acl { perms: perms::ALL, id: Id::new("auth", "") }], std::slice::from_ref(&me)).unwrap();
        assert!(allows(&acl, perms::READ, &[me]));
        assert!(!allows(&acl, perms::READ, &[Id::digest("u:q"), Id::new("ip", "127.0.0.1")]));
    }

    #[test]
    fn lists_that_name_nobody_are_refused() {
        assert_eq!(fixed(&[], &[]), Err(ZkError::InvalidAcl));
        assert_eq!(fixed(&[Acl { perms: 31, id: Id::new("who", "x") }], &[]), Err(ZkError::InvalidAcl));
        assert_eq!(fixed(&[Acl { perms: 31, id: Id::new("auth", "") }], &[]), Err(ZkError::InvalidAcl));
    }

    #[test]
    fn networks_have_their_addresses() {
        let acl = [Acl { perms: perms::READ, id: Id::new("ip", "10.1.0.0/16") }];
        let read = |ip| allows(&acl, perms::READ, &[Id::new("ip", ip)]);
        assert!(read("10.1.9.9") && !read("10.2.0.1"));
    }
}
