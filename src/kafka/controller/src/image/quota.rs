//! Client quota lookup (`ClientQuotaManager`), for brokers and the active controller.
//!
//! The most specific matching entity determines both the quota and which clients share it.

use super::MetadataImage;

/// The clients that share a quota, identified by user, client ID or both. An unused field is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct QuotaShare {
    /// The user name.
    pub user: String,
    /// The client ID.
    pub client: String,
}

/// How an entity specifies the user or client ID: not at all, as the default, or by name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EntityMatch {
    Absent,
    Default,
    Named,
}

/// The lookup order of (user, client ID) entities, most specific first.
const PRECEDENCE: [(EntityMatch, EntityMatch); 8] = [
    (EntityMatch::Named, EntityMatch::Named),
    (EntityMatch::Named, EntityMatch::Default),
    (EntityMatch::Named, EntityMatch::Absent),
    (EntityMatch::Default, EntityMatch::Named),
    (EntityMatch::Default, EntityMatch::Default),
    (EntityMatch::Default, EntityMatch::Absent),
    (EntityMatch::Absent, EntityMatch::Named),
    (EntityMatch::Absent, EntityMatch::Default),
];

impl MetadataImage {
    /// A client's quota for a key such as `producer_byte_rate`, if any, and the set of clients that share it.
    pub fn client_quota(&self, key: &str, user: &str, client: &str) -> Option<(QuotaShare, f64)> {
        // Client ID quotas do not apply to a client with an empty ID.
        let mut order = PRECEDENCE.iter().filter(|(_, part)| *part == EntityMatch::Absent || !client.is_empty());
        order.find_map(|(user_match, client_match)| {
            let part = |entity: &str, part: EntityMatch, name: &str| match part {
                EntityMatch::Absent => None,
                EntityMatch::Default => Some((entity.to_owned(), None)),
                EntityMatch::Named => Some((entity.to_owned(), Some(name.to_owned()))),
            };
            let parts = [part("client-id", *client_match, client), part("user", *user_match, user)];
            let entity: super::QuotaEntity = parts.into_iter().flatten().collect();
            let bits = self.quotas.get(&entity)?.get(key)?;
            let share_name = |part: EntityMatch, name: &str| {
                if part == EntityMatch::Absent { String::new() } else { name.to_owned() }
            };
            Some((
                QuotaShare { user: share_name(*user_match, user), client: share_name(*client_match, client) },
                f64::from_bits(*bits),
            ))
        })
    }

    /// An IP address's quota for a key such as `connection_creation_rate`, if any.
    pub fn address_quota(&self, key: &str, address: &str) -> Option<f64> {
        [Some(address.to_owned()), None].into_iter().find_map(|name| {
            let bits = self.quotas.get(&vec![("ip".to_owned(), name)])?.get(key)?;
            Some(f64::from_bits(*bits))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{ClientQuota, MetadataRecord};

    const KEY: &str = "producer_byte_rate";

    type Entity<'a> = &'a [(&'a str, Option<&'a str>)];

    fn quota(image: &mut MetadataImage, entity: Entity<'_>, value: f64) {
        let part = |(kind, name): &(&str, Option<&str>)| ((*kind).to_owned(), name.map(str::to_owned));
        let entity = entity.iter().map(part).collect();
        let value_bits = value.to_bits();
        let quota = ClientQuota { entity, key: KEY.to_owned(), value_bits, remove: false };
        image.replay(image.offset() + 1, &MetadataRecord::ClientQuota(quota));
    }

    #[test]
    fn most_specific_entity_takes_precedence() {
        let (client, user) = ("client-id", "user");
        // The entries are in order of increasing precedence, so each overrides the previous one.
        let table: [(Entity<'_>, (&str, &str)); 8] = [
            (&[(client, None)], ("", "app")),
            (&[(client, Some("app"))], ("", "app")),
            (&[(user, None)], ("ada", "")),
            (&[(client, None), (user, None)], ("ada", "app")),
            (&[(client, Some("app")), (user, None)], ("ada", "app")),
            (&[(user, Some("ada"))], ("ada", "")),
            (&[(client, None), (user, Some("ada"))], ("ada", "app")),
            (&[(client, Some("app")), (user, Some("ada"))], ("ada", "app")),
        ];
        let mut image = MetadataImage::default();
        assert_eq!(image.client_quota(KEY, "ada", "app"), None);
        for (value, (entity, (user, client))) in (1..).zip(table) {
            quota(&mut image, entity, f64::from(value));
            let share = QuotaShare { user: user.to_owned(), client: client.to_owned() };
            assert_eq!(image.client_quota(KEY, "ada", "app"), Some((share, f64::from(value))), "{entity:?}");
        }
        assert_eq!(image.client_quota("consumer_byte_rate", "ada", "app"), None);
        let lookup = |user, client| image.client_quota(KEY, user, client).map(|(_, value)| value);
        assert_eq!(
            (lookup("ada", ""), lookup("ben", ""), lookup("ben", "app"), lookup("ben", "x")),
            (Some(6.0), Some(3.0), Some(5.0), Some(4.0))
        );
    }
}
