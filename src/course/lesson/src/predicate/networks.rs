//! Predicates about listeners and the two networks of a Docker lab.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_view::ClientRoute;
use serde::Deserialize;

/// A predicate about a Docker lab. Without `container`, the client runs on the host.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum NetworkPredicate {
    /// A client received metadata and could not connect to an advertised address. It ran in `container` if that is
    /// given, and otherwise on the host.
    AdvertisedUnreachable {
        /// The container's name.
        #[serde(default)]
        container: Option<String>,
    },
    /// A client produced or consumed a record of the topic. It ran in `container` if that is given, and otherwise on the host.
    ClientServed {
        /// The topic's name.
        topic: String,
        /// The container's name.
        #[serde(default)]
        container: Option<String>,
    },
    /// A running, unfenced broker in a container advertises this `HOST:PORT`.
    Advertises {
        /// The address.
        address: String,
    },
}

impl NetworkPredicate {
    /// Describes the state in which it holds.
    pub(super) fn describe(&self) -> String {
        match self {
            Self::AdvertisedUnreachable { container } => {
                msg!(goal_holds_advertised_unreachable, place = describe_location(container.as_deref()))
            }
            Self::ClientServed { topic, container } => {
                msg!(goal_holds_client_served, topic, place = describe_location(container.as_deref()))
            }
            Self::Advertises { address } => msg!(goal_holds_advertises, address),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        let routes = facts.activity.routes().iter();
        match self {
            Self::AdvertisedUnreachable { container } => {
                let mut addresses =
                    routes.filter(|route| route.container == *container).flat_map(|route| &route.advertised);
                done_if(addresses.any(|row| row.status.is_failure()), || {
                    msg!(goal_advertised_untried, place = describe_location(container.as_deref()))
                })
            }
            Self::ClientServed { topic, container } => {
                let served =
                    routes.filter(|route| route.container == *container).any(|route| was_served(facts, route, topic));
                done_if(served, || msg!(goal_client_not_served, topic, place = describe_location(container.as_deref())))
            }
            Self::Advertises { address } => {
                let is_unfenced = |id| facts.view.brokers.iter().any(|broker| broker.id == id && broker.unfenced);
                let containers = facts.view.network.iter().flat_map(|network| &network.brokers);
                let mut listeners = containers.filter(|card| is_unfenced(card.broker)).flat_map(|card| &card.listeners);
                done_if(listeners.any(|listener| listener.advertised.as_ref() == Some(address)), || {
                    msg!(goal_not_advertised, address)
                })
            }
        }
    }
}

fn was_served(facts: &Facts<'_>, route: &ClientRoute, topic: &str) -> bool {
    facts.ledger.acknowledged(topic).any(|batch| batch.pid.0 == route.pid)
        || facts.activity.reads().iter().any(|record| record.pid.0 == route.pid && record.topic == topic)
}

fn describe_location(container: Option<&str>) -> String {
    container.map_or_else(|| msg!(goal_on_host).to_owned(), |container| msg!(goal_in_container, container))
}
