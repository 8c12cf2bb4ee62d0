//! The scene without Kafka: actors that send their requests directly to a service, and what became of each request.

use super::{
    SceneContext,
    actor::{Player, state},
};
use crate::messages::msg;
use ottla_prose::ActorRole;
use yew::prelude::*;

/// The most requests that are listed per caller.
const MAX_REQUESTS: usize = 4;

fn card(s: &SceneContext<'_>, player: Player<'_>, about: &str) -> Html {
    let is_service = player.actor.role == ActorRole::Consumer;
    let is_down = is_service && player.card.exit.is_some();
    html! {
        <div class={classes!("program", "is-actor", is_down.then_some("is-down"))} data-place={player.actor.place()}>
            <span class="actor-head">
                { player.chip() }
                if is_down {
                    <span class="actor-state is-bad">{ msg!(actor_down) }</span>
                } else if is_service {
                    { state(s, player, !player.card.pids.is_empty()) }
                }
            </span>
            <span class="actor-line">{ about }</span>
        </div>
    }
}

/// A caller above the arrow with its requests.
fn caller(s: &SceneContext<'_>, player: Player<'_>) -> Html {
    let is_success = |status: &Option<u16>| status.is_some_and(|status| status < 400);
    let responses = &player.card.responses;
    let request = |(index, status): (usize, &Option<u16>)| {
        let number = index + 1;
        let text = match status {
            None => msg!(calls_failed, number),
            Some(status) if *status >= 400 => msg!(calls_refused, number, status),
            Some(_) => msg!(calls_answered, number),
        };
        html! { <li class={if is_success(status) { "told" } else { "bad" }}>{ text }</li> }
    };
    let is_broken = responses.last().is_some_and(|last| !is_success(last));
    html! {
        <div class="caller">
            { card(s, player, msg!(calls_caller)) }
            <div class={classes!("call", is_broken.then_some("is-broken"))}>
                <small>{ msg!(calls_direct) }</small>
                <ol>{ for responses.iter().enumerate().skip(responses.len().saturating_sub(MAX_REQUESTS)).map(request) }</ol>
            </div>
        </div>
    }
}

/// The scene.
pub fn draw(s: &SceneContext<'_>) -> Html {
    let (callers, services): (Vec<_>, Vec<_>) =
        s.cast().into_iter().partition(|player| player.actor.role == ActorRole::Producer);
    html! {
        <div class="parts calls">
            <div class="side">{ for callers.into_iter().map(|player| caller(s, player)) }</div>
            <div class="side">{ for services.into_iter().map(|player| card(s, player, msg!(calls_service))) }</div>
        </div>
    }
}
