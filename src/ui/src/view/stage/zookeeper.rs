//! The ZooKeeper scene: the controller, the registered brokers, and the znodes that are about to expire.
//!
//! The topics are shown separately below, because records do not pass through ZooKeeper.

use super::{SceneContext, lanes};
use crate::{messages::msg, text::stage as words};
use ottla_view::{NodeState, ZnodeRow};
use yew::prelude::*;

/// The ZooKeeper scene.
pub fn draw(s: &SceneContext<'_>, znodes: &[ZnodeRow]) -> Html {
    let servers = &s.picture.controllers;
    let alive = servers.iter().filter(|server| server.state == NodeState::Running).count();
    let decides = alive > servers.len() / 2;
    let row = |znode: &ZnodeRow| {
        html! {
            <li key={znode.path.clone()} data-place={format!("znode:{}", znode.path)}>
                <code>{ &znode.path }</code>
                <span>{ words::znode(znode) }{ for znode.ends_s.map(|seconds| html! { <strong class="waits">{ msg!(diagram_znode_expiring, seconds) }</strong> }) }</span>
            </li>
        }
    };
    html! {
        <div class="quorum-scene">
            <section class="topic quorum" aria-label={words::ZOOKEEPER}>
                <header><h3>{ words::ZOOKEEPER }</h3>
                    <strong class={if decides { "told" } else { "bad" }} data-place="mark:votes">{ words::ensemble(alive, servers.len(), decides) }</strong>
                </header>
                <ul class="quorum-rows znodes">{ for znodes.iter().map(row) }</ul>
                <p class="muted">{ if decides { msg!(diagram_znodes_about) } else { msg!(diagram_quorum_lost_about) } }</p>
            </section>
            { lanes::draw(s) }
        </div>
    }
}
