//! SCRAM credentials in a user's config znode, where each mechanism's name is a key.

use super::Entity;
use crate::{MetadataImage, MetadataRecord, record::UserScramCredential};
use ottla_security::user_znode::{format_credential, parse_credential};
use ottla_wire::scram::{ScramKeys, ScramMechanism};

/// The key and value of each credential that `image` has for a user.
pub(super) fn settings(image: &MetadataImage, user: &str) -> Vec<(String, String)> {
    let stored = |mechanism: ScramMechanism| {
        let credential = image.credentials().get(&(user.to_owned(), mechanism.code()))?;
        Some((mechanism.name().to_owned(), text(credential)))
    };
    ScramMechanism::ALL.into_iter().filter_map(stored).collect()
}

/// The record that sets a credential. A value that is missing or cannot be parsed removes the credential.
pub(super) fn record(user: &str, mechanism: ScramMechanism, value: Option<&str>) -> MetadataRecord {
    let (name, mechanism) = (user.to_owned(), mechanism.code());
    match value.and_then(parse_credential) {
        Some((salt, ScramKeys { stored: stored_key, server: server_key }, iterations)) => {
            let credential = UserScramCredential { name, mechanism, salt, stored_key, server_key, iterations };
            MetadataRecord::UserScramCredential(credential)
        }
        None => MetadataRecord::RemoveUserScramCredential { name, mechanism },
    }
}

/// The entity, key and new value that a credential record stands for. `None` for other records.
pub(super) fn change(record: &MetadataRecord) -> Option<(Entity, String, Option<String>)> {
    let (user, mechanism, value) = match record {
        MetadataRecord::UserScramCredential(credential) => {
            (&credential.name, credential.mechanism, Some(text(credential)))
        }
        MetadataRecord::RemoveUserScramCredential { name, mechanism } => (name, *mechanism, None),
        _ => return None,
    };
    Some((Entity::user(user), ScramMechanism::from_code(mechanism)?.name().to_owned(), value))
}

fn text(credential: &UserScramCredential) -> String {
    let keys = ScramKeys { stored: credential.stored_key.clone(), server: credential.server_key.clone() };
    format_credential(&credential.salt, &keys, credential.iterations)
}
