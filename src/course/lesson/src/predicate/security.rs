//! Predicates about ACLs, SCRAM users and the security protocols of listeners.

use super::Verdict;
use crate::{
    Facts,
    messages::msg,
    security::{access, password},
};
use serde::Deserialize;

/// A predicate about the current state of a secured cluster.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum SecurityPredicate {
    /// The authorizer would allow the user everything in `access`. An entry has the form `Read,Write Topic orders`, and
    /// a name that ends with `*` stands for future names with that prefix. A Deny ACL for a longer prefix makes the
    /// predicate false, unless that prefix is the name of an existing topic.
    Allowed {
        /// The user's name, without `User:`.
        user: String,
        /// The operations and resources.
        access: Vec<String>,
    },
    /// The authorizer would deny the user everything in `access`, from any host.
    Denied {
        /// The user's name, without `User:`.
        user: String,
        /// The operations and resources.
        access: Vec<String>,
    },
    /// The authorizer would deny the user every operation on every name, except those in `access` and the ones they imply.
    AllowedOnly {
        /// The user's name, without `User:`.
        user: String,
        /// The operations and resources.
        access: Vec<String>,
    },
    /// The user has a SCRAM credential with this password, for `mechanism` if it is given.
    ScramUser {
        /// The user's name.
        user: String,
        /// The password.
        password: String,
        /// `SCRAM-SHA-256` or `SCRAM-SHA-512`.
        #[serde(default)]
        mechanism: Option<String>,
    },
    /// Every broker is unfenced and has a listener with this security protocol. With `inter_broker`, the brokers use it
    /// for each other. With `only`, they have no other protocol. With `port`, the first broker has that port, and the
    /// others have consecutive ports after it.
    BrokersListen {
        /// The security protocol.
        protocol: String,
        /// Whether it must be the inter-broker listener.
        #[serde(default)]
        inter_broker: bool,
        /// Whether all listeners must have it.
        #[serde(default)]
        only: bool,
        /// The first broker's advertised port.
        #[serde(default)]
        port: Option<u16>,
    },
    /// No client is connected to a listener with this security protocol.
    ListenerUnused {
        /// The security protocol.
        protocol: String,
    },
}

impl SecurityPredicate {
    /// Describes the state in which it holds.
    pub(super) fn describe(&self) -> String {
        match self {
            Self::Allowed { user, .. } | Self::Denied { user, .. } | Self::AllowedOnly { user, .. } => {
                msg!(goal_holds_access, user)
            }
            Self::ScramUser { user, .. } => msg!(goal_holds_scram_user, user),
            Self::BrokersListen { protocol, .. } => msg!(goal_holds_brokers_listen, protocol),
            Self::ListenerUnused { protocol } => msg!(goal_holds_listener_unused, protocol),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        let result = match self {
            Self::Allowed { user, access } => access::require_allowed(facts, user, access),
            Self::Denied { user, access } => access::require_denied(facts, user, access),
            Self::AllowedOnly { user, access } => access::require_only(facts, user, access),
            Self::ScramUser { user, password, mechanism } => require_user(facts, user, password, mechanism.as_deref()),
            Self::BrokersListen { protocol, inter_broker, only, port } => {
                require_listeners(facts, protocol, *inter_broker, *only, *port)
            }
            Self::ListenerUnused { protocol } => {
                let mut listeners =
                    facts.view.brokers.iter().flat_map(|broker| facts.lab.security().listeners(broker.id));
                let is_used = listeners.any(|listener| listener.protocol == *protocol && !listener.clients.is_empty());
                if is_used { Err(msg!(goal_listener_used, protocol)) } else { Ok(()) }
            }
        };
        result.map_or_else(Verdict::Missing, |()| Verdict::Done)
    }
}

fn require_user(facts: &Facts<'_>, user: &str, password: &str, wanted: Option<&str>) -> Result<(), String> {
    let security = facts.lab.security();
    let mut problem = msg!(goal_no_scram_user, user);
    for (_, mechanism) in security.scram_users().into_iter().filter(|(name, _)| name == user) {
        let credential = security.scram_credential(user, mechanism);
        if wanted.is_some_and(|wanted| wanted != mechanism.name()) {
            continue;
        } else if credential.is_some_and(|credential| password::matches(credential, mechanism, password)) {
            return Ok(());
        }
        problem = msg!(goal_other_password, user, mechanism = mechanism.name());
    }
    Err(problem)
}

fn require_listeners(
    facts: &Facts<'_>,
    protocol: &str,
    is_inter_broker: bool,
    is_only: bool,
    first_port: Option<u16>,
) -> Result<(), String> {
    for (broker, index) in facts.view.brokers.iter().zip(0..) {
        let port = first_port.map(|first| (u32::from(first) + index).to_string());
        let listeners = facts.lab.security().listeners(broker.id);
        let (matching, others): (Vec<_>, Vec<_>) = listeners.iter().partition(|listener| listener.protocol == protocol);
        let has_port = |port: &str| matching.iter().any(|listener| listener.address.rsplit(':').next() == Some(port));
        let problem = match () {
            () if listeners.is_empty() || !broker.unfenced => "down",
            () if matching.is_empty() => "missing",
            () if !port.as_deref().is_none_or(has_port) => "port",
            () if is_inter_broker && !matching.iter().any(|listener| listener.is_inter_broker) => "unused",
            () if is_only && !others.is_empty() => "others",
            () => continue,
        };
        return Err(msg!(
            goal_listener_differs,
            problem,
            broker = broker.id,
            protocol,
            port = port.unwrap_or_default()
        ));
    }
    Ok(())
}
