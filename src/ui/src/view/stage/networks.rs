//! The scene of a Docker lab: the host and the Docker network, each client's bootstrap and advertised address, and the listeners.

use super::{
    SceneContext,
    kit::{inspect, token},
    lanes,
};
use crate::{messages::msg, state::Inspected};
use ottla_view::{AddressRow, AddressStatus, ClientRoute, ContainerCard, ListenerRow};
use yew::prelude::*;

/// The scene. A lab without containers shows its partitions instead.
pub fn draw(s: &SceneContext<'_>) -> Html {
    let Some(network) = &*s.picture.network else { return lanes::draw(s) };
    let clients = |inside: bool| {
        let routes: Vec<_> = network.clients.iter().filter(|route| route.container.is_some() == inside).collect();
        if routes.is_empty() {
            return html! { <p class="muted">{ msg!(diagram_network_no_client) }</p> };
        }
        html! { { for routes.into_iter().map(|route| client(s, route)) } }
    };
    html! {
        <div class="networks">
            <section class="network" aria-label={msg!(diagram_network_host)}>
                <header><h3>{ msg!(diagram_network_host) }</h3><small>{ msg!(diagram_network_host_about) }</small></header>
                { clients(false) }
            </section>
            <section class="network is-docker" aria-label={msg!(diagram_network_docker)}>
                <header><h3>{ msg!(diagram_network_docker) }</h3><small>{ msg!(diagram_network_docker_about) }</small></header>
                <div class="network-members">
                    <div>{ for network.brokers.iter().map(|card| container(s, card)) }</div>
                    <div>{ clients(true) }</div>
                </div>
            </section>
        </div>
    }
}

fn client(s: &SceneContext<'_>, route: &ClientRoute) -> Html {
    let network = route.container.as_deref().unwrap_or("host");
    let (bootstrap, advertised) = (format!("bootstrap:{network}"), format!("advertised:{network}"));
    html! {
        <div key={route.pid} class="network-card">
            <h4>{ ottla_prose::tool(&route.command) }
                if let Some(name) = &route.container { { " " }<small>{ msg!(diagram_network_in_container, name) }</small> }
            </h4>
            <ol class="route">
                <li data-place={bootstrap}><span>{ msg!(diagram_network_bootstrap) }</span>{ address(&route.bootstrap) }</li>
                if !route.advertised.is_empty() && !s.hides(&advertised) {
                    <li data-place={advertised}><span>{ msg!(diagram_network_advertised) }</span>{ for route.advertised.iter().map(address) }</li>
                }
            </ol>
        </div>
    }
}

fn address(row: &AddressRow) -> Html {
    let (class, status) = match row.status {
        AddressStatus::Untried => ("muted", msg!(diagram_network_untried)),
        AddressStatus::Listening => ("is-reached", msg!(diagram_network_reached)),
        AddressStatus::Refused => ("is-failed", msg!(diagram_network_refused)),
        AddressStatus::UnknownHost => ("is-failed", msg!(diagram_network_unknown_host)),
    };
    html! { <p><code>{ &row.address }</code><strong {class}>{ status }</strong></p> }
}

fn container(s: &SceneContext<'_>, card: &ContainerCard) -> Html {
    let place = format!("listeners:{}", card.broker);
    let row = |listener: &ListenerRow| {
        html! {
            <tr key={listener.name.clone()}>
                <th scope="row">{ &listener.name }</th>
                <td><code>{ &listener.bound }</code></td>
                <td><code>{ listener.advertised.as_deref().unwrap_or("\u{2013}") }</code></td>
            </tr>
        }
    };
    html! {
        <div key={card.broker} class="network-card">
            <h4>
                <button type="button" class="copy-name" onclick={inspect(s, Inspected::Node(card.broker))}>
                    { token(s, card.broker, "") }<span>{ msg!(diagram_network_container, name = &card.name) }</span>
                </button>
                <small>{ msg!(diagram_network_published, port = card.published_port.to_string()) }</small>
            </h4>
            if card.listeners.is_empty() {
                <p class="muted">{ msg!(diagram_network_not_listening) }</p>
            } else if !s.hides(&place) {
                <table class="listeners" data-place={place}>
                    <thead><tr>
                        <th scope="col">{ msg!(diagram_network_listener) }</th>
                        <th scope="col">{ msg!(diagram_network_binds) }</th>
                        <th scope="col">{ msg!(diagram_network_advertises) }</th>
                    </tr></thead>
                    <tbody>{ for card.listeners.iter().map(row) }</tbody>
                </table>
            }
        </div>
    }
}
