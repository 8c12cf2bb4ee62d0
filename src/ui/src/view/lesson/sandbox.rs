//! The lesson pane in the sandbox: first commands, a guide to the lab's tools, and the form for a new cluster.

use super::RunCommand;
use crate::{
    messages::msg,
    state::{action::Action, twin::Differ},
    text::{self, lesson as words},
    view::kit::{Button, use_act},
};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The sandbox's introduction.
pub fn sandbox(act: &Callback<Action>) -> Html {
    let section = |title: &'static str, about: &'static str| html! { <><h3>{ title }</h3><p>{ about }</p></> };
    html! {
        <>
            <h2>{ text::SANDBOX }</h2>
            <p class="objective">{ msg!(sandbox_intro) }</p>
            <div class="sandbox-guide">
                { section(msg!(sandbox_faults), msg!(sandbox_faults_about)) }
                { section(msg!(sandbox_rewind), msg!(sandbox_rewind_about)) }
                { section(msg!(sandbox_why), msg!(sandbox_why_about)) }
                { section(msg!(sandbox_what_if), msg!(sandbox_what_if_about)) }
                <Button label={msg!(sandbox_what_if_open)} on={act.reform(|_| Action::Differ(Differ::Choose))} />
                { section(msg!(sandbox_start), msg!(sandbox_start_about)) }
                { for words::SANDBOX_COMMANDS.iter().map(|(terminal, command)| html! {
                    <RunCommand terminal={*terminal} command={*command} />
                }) }
            </div>
            <Make />
        </>
    }
}

/// The form that replaces the cluster with a new one.
#[component]
fn Make() -> Html {
    let act = use_act();
    let (brokers, controllers, seed) = (use_node_ref(), use_node_ref(), use_node_ref());
    let version = use_state_eq(|| words::VERSIONS[0].0.to_owned());
    let onchange = {
        let version = version.clone();
        Callback::from(move |event: Event| version.set(event.target_unchecked_into::<HtmlSelectElement>().value()))
    };
    let deciders = if *version == words::VERSIONS[0].0 { words::CONTROLLERS } else { text::stage::ZOOKEEPER };
    let onsubmit = {
        let version = version.clone();
        let (brokers, controllers, seed) = (brokers.clone(), controllers.clone(), seed.clone());
        act.reform(move |event: SubmitEvent| {
            event.prevent_default();
            let value = |field: &NodeRef| {
                field.cast::<HtmlInputElement>().and_then(|input| input.value().trim().parse::<u64>().ok())
            };
            let count = |field: &NodeRef| value(field).and_then(|count| u32::try_from(count).ok()).unwrap_or(3);
            Action::Make((*version).clone(), count(&brokers), count(&controllers), value(&seed).unwrap_or(1))
        })
    };
    let field = |label: &'static str, field: NodeRef, value: &'static str, most: &'static str| {
        html! { <label>{ label }<input ref={field} type="number" required={true} min="1" max={most} value={value} /></label> }
    };
    html! {
        <form class="make" {onsubmit}>
            <h3>{ words::MAKE }</h3>
            <div class="row">
                <label>{ words::VERSION }<select {onchange}>{ for words::VERSIONS.iter().map(|(offered, name)| html! { <option value={*offered} selected={*offered == *version}>{ *name }</option> }) }</select></label>
                { field(words::BROKERS, brokers, "3", "9") }{ field(deciders, controllers, "3", "5") }
                { field(words::SEED, seed, "1", "9007199254740991") }
                <button type="submit" class="button">{ words::MAKE_IT }</button>
            </div>
            <p class="muted">{ words::MAKE_ABOUT }</p>
        </form>
    }
}
