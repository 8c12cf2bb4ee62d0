//! Timers, as rings that empty, and the cards of the servers that own them.

use super::SceneContext;
use crate::{messages::msg, view::lesson::with_code};
use ottla_view::moments::{Endpoint, MomentsView, Timer, TimerCard};
use yew::prelude::*;

impl<'a> SceneContext<'a> {
    /// The step's moments.
    pub fn moments(&self) -> Option<&'a MomentsView> {
        self.snapshot.moments.as_ref().filter(|_| !self.staging.moments.is_empty())
    }

    fn timer_cards(&self) -> impl Iterator<Item = &'a TimerCard> + use<'a> {
        self.moments().into_iter().flat_map(|moments| &moments.cards)
    }
}

/// The cards of the controller, the leader and the coordinator, if the step is about them.
pub fn servers(cx: &SceneContext<'_>) -> Html {
    let cards = Vec::from_iter(cx.timer_cards().filter_map(|card| server(cx, card)));
    html! { if !cards.is_empty() { <div class="servers">{ for cards }</div> } }
}

fn server(cx: &SceneContext<'_>, card: &TimerCard) -> Option<Html> {
    let (role, title) = match card.owner {
        Endpoint::Controller => ("controller", msg!(timers_controller).to_owned()),
        Endpoint::Coordinator => ("coordinator", msg!(timers_coordinator).to_owned()),
        Endpoint::Broker(id) => ("leader", msg!(timers_leader, id)),
        _ => return None,
    };
    Some(html! {
        <div class="server-card" key={role} data-server={role}>
            <p class="server-name"><strong>{ title }</strong>if !card.setting.is_empty() { <code>{ &card.setting }</code> }</p>
            <div class="timers">{ for card.timers.iter().map(|it| timer(cx, it, it.label.clone().into())) }</div>
            { for card.notes.iter().map(|note| html! { <p class="server-note">{ with_code(note) }</p> }) }
        </div>
    })
}

/// The timers inside a client's card.
pub fn of_client(cx: &SceneContext<'_>, pid: Option<u32>) -> Html {
    let cards = cx.timer_cards().filter(|card| Some(card.owner) == pid.map(Endpoint::Program));
    cards
        .flat_map(|card| card.timers.iter().map(|it| timer(cx, it, html! { <code>{ &card.setting }</code> })))
        .collect()
}

fn timer(cx: &SceneContext<'_>, timer: &Timer, label: Html) -> Html {
    let left_us = timer.deadline_us.map(|deadline_us| deadline_us.saturating_sub(cx.snapshot.now_us));
    let (class, status) = match left_us.map(|left_us| left_us.div_ceil(100_000)) {
        None => ("is-idle", msg!(timers_idle).to_owned()),
        Some(0) => ("is-expired", msg!(timers_expired).to_owned()),
        Some(tenths) => {
            let seconds = format!("{}.{}", tenths / 10, tenths % 10);
            (if timer.is_stalled { "is-stalled" } else { "" }, msg!(timers_left, seconds))
        }
    };
    let percent = left_us.unwrap_or(0) / (timer.timeout_ms.max(1) * 10);
    html! {
        <span class={classes!("timer", class)}>
            <i ~style={format!("--left: {percent}%")}></i><b>{ status }</b><small>{ label }</small>
        </span>
    }
}
