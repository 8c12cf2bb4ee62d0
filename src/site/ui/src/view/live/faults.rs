//! The live page's faults. Each button sends a line of the `fault` command.

use super::Message;
use crate::{
    dom,
    messages::msg,
    state::live::LiveModel,
    text::units::capitalized,
    view::kit::{Button, Glyph},
};
use ottla_text::shell;
use ottla_view::{BrokerCard, NodeState, live::ArmedFault};
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

const INPUT_ID: &str = "fault-line";

pub(super) fn inject(send: &Callback<Message>, line: String) -> Callback<MouseEvent> {
    send.reform(move |_| Message::Inject(line.clone()))
}

pub(super) fn faults(model: &LiveModel, send: &Callback<Message>) -> Html {
    let topic = model.written_topic().map(|topic| &topic.name);
    let armed = model.faults.iter().find(|fault| topic.is_some() && fault.loses_acknowledgement_of.as_ref() == topic);
    let (lose, line) = match armed {
        Some(fault) => (msg!(live_lose_armed), format!("cancel {}", fault.id)),
        None => (msg!(live_lose), format!("request Produce lose-response --topic={}", topic.map_or("", |name| name))),
    };
    let group = model.group().filter(|group| !group.members.is_empty()).map(|group| group.id.as_str());
    let other = |fault: &ArmedFault| {
        html! {
            <li key={fault.id}>
                <span>{ capitalized(&fault.text) }<small>{ " · " }{ msg!(live_hits, count = fault.hits) }</small></span>
                <Button label={msg!(live_cancel)} on={inject(send, format!("cancel {}", fault.id))} />
            </li>
        }
    };
    html! {
        <section class="live-faults" aria-label={msg!(live_faults)}>
            <header><h2>{ msg!(live_faults) }</h2>if model.has_faults { <Button label={msg!(fault_heal_all)} on={inject(send, "heal".into())} /> }</header>
            <div class="live-brokers">{ for model.snapshot.brokers.iter().map(|broker| broker_button(broker, send)) }</div>
            <button type="button" class={classes!("button", armed.map(|_| "is-armed"))} disabled={topic.is_none()} onclick={inject(send, line)}>
                { Glyph::Bolt }{ lose }
            </button>
            <small>{ topic.map_or_else(|| msg!(live_lose_no_topic).to_owned(), |topic| msg!(live_lose_about, topic)) }</small>
            <button type="button" class="button" disabled={group.is_none()} onclick={inject(send, shell::line(&["rebalance", group.unwrap_or_default()]))}>
                { Glyph::Replay }{ msg!(live_rebalance) }
            </button>
            <small>{ group.map_or_else(|| msg!(live_rebalance_no_group).to_owned(), |group| msg!(live_rebalance_about, group)) }</small>
            { custom_fault_form(model, send) }
            <div role="status">
                if let Some(reply @ (Ok(text) | Err(text))) = &model.reply {
                    <p class={classes!("live-reply", reply.is_err().then_some("is-error"))} tabindex="0">{ capitalized(text.trim_end()) }</p>
                }
            </div>
            <ul class="live-armed">{ for model.faults.iter().filter(|fault| Some(*fault) != armed).map(other) }</ul>
        </section>
    }
}

fn broker_button(broker: &BrokerCard, send: &Callback<Message>) -> Html {
    let id = broker.id;
    let (action, label) = match broker.state {
        NodeState::Down | NodeState::NoPower => ("start", msg!(live_start, id)),
        NodeState::Paused => ("resume", msg!(live_resume, id)),
        NodeState::Running | NodeState::Stopping => ("kill", msg!(live_kill, id)),
    };
    html! { <Button key={id} {label} class={classes!((action != "kill").then_some("is-armed"))} on={inject(send, format!("{action} {id}"))} /> }
}

fn input() -> Option<HtmlInputElement> {
    dom::element(INPUT_ID)?.dyn_into().ok()
}

/// Example `fault` commands for the displayed topic and group, each with its label.
fn examples(model: &LiveModel) -> Vec<(&'static str, String)> {
    let mut all = Vec::new();
    if let Some(topic) = model.written_topic().map(|topic| &topic.name) {
        all.extend([
            (msg!(live_example_reject), format!("request Produce error NOT_ENOUGH_REPLICAS --count 3 --topic={topic}")),
            (msg!(live_example_too_large), format!("request Produce error MESSAGE_TOO_LARGE --topic={topic}")),
            (msg!(live_example_delay), format!("request Produce delay-response 10s --topic={topic}")),
            (msg!(live_example_cut), format!("link clients leader {topic} 0 cut")),
        ]);
    }
    if let Some(group) = model.group().map(|group| shell::line(&[&group.id])) {
        all.extend([
            (msg!(live_example_commit), format!("request OffsetCommit error UNKNOWN_MEMBER_ID --group={group}")),
            (msg!(live_example_coordinator), format!("kill coordinator {group}")),
        ]);
    }
    all.push((msg!(live_example_help), "help".to_owned()));
    all
}

fn custom_fault_form(model: &LiveModel, send: &Callback<Message>) -> Html {
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        Message::Typed(input().map(|input| input.value()).unwrap_or_default())
    });
    let onchange = |event: Event| {
        if let Some((select, input)) = event.target_dyn_into::<HtmlSelectElement>().zip(input()) {
            input.set_value(&select.value());
        }
    };
    html! {
        <details ontoggle={send.reform(|_| Message::Replied(None))}>
            <summary>{ msg!(live_more) }</summary>
            <form {onsubmit}>
                <select aria-label={msg!(live_examples)} {onchange}>
                    <option value="" selected={true}>{ msg!(live_examples) }</option>
                    { for examples(model).into_iter().map(|(name, value)| html! { <option key={name} {value}>{ name }</option> }) }
                </select>
                <input id={INPUT_ID} aria-label={msg!(live_line)} placeholder={msg!(live_line)} autocomplete="off" autocapitalize="off" spellcheck="false" />
                <button class="button">{ msg!(live_inject) }</button>
            </form>
        </details>
    }
}
