//! The dialogs for a command's trace (X-ray) and for the session as a script. They use only tables and text, so screen
//! readers get the full content.

mod fields;
mod script;

pub use script::script_dialog;

use self::fields::fields;
use super::kit::{Button, Dialog, Glyph, use_act};
use crate::{
    model::time::elapsed,
    shared::Shared,
    state::{action::Action, xray::OpenXray},
    text::xray as words,
};
use ottla_view::{ChangeRow, ExchangeRow, XrayView};
use std::collections::BTreeSet;
use yew::prelude::*;

/// The dialog with a command's trace.
pub fn xray_dialog(looked: &Shared<OpenXray>, act: &Callback<Action>) -> Html {
    let content = match &looked.view {
        Some(view) => content(looked, view, act),
        None => html! { <p role="status">{ if looked.gone { words::GONE } else { words::WAIT } }</p> },
    };
    html! { <Dialog title={words::TITLE} wide={true}>{ content }</Dialog> }
}

fn content(looked: &Shared<OpenXray>, view: &XrayView, act: &Callback<Action>) -> Html {
    let took = words::took(&elapsed(view.at_us), view.ended_us.map(|end| end.saturating_sub(view.at_us)));
    let other = view.other_tool.as_ref().map(|(tool, command)| {
        let (terminal, command) = (usize::try_from(view.terminal).unwrap_or(0), command.clone());
        let on = {
            let command = command.clone();
            act.reform(move |_: MouseEvent| Action::Run { terminal, command: command.clone() })
        };
        html! {
            <>
                <h3>{ words::OTHER_TOOL }</h3>
                <div class="command">
                    <Button label={words::type_it(tool, view.terminal)} glyph={Glyph::Play} {on} />
                    <pre><code>{ command }</code></pre>
                </div>
            </>
        }
    });
    html! {
        <div class="xray">
            <pre tabindex="0" role="group" aria-label={words::COMMAND}><code>{ &view.text }</code></pre>
            <p class="muted">{ took }</p>
            if view.forgotten {
                <p>{ words::FORGOTTEN }</p>
            } else {
                { changes(words::CHANGES, &view.changes) }
                if !view.later.is_empty() { { changes(words::LATER, &view.later) } }
                <h3>{ words::EXCHANGES }</h3>
                if view.exchanges.iter().any(ExchangeRow::is_tls_handshake) { <p>{ words::NOT_ENCRYPTED }</p> }
                if view.exchanges.is_empty() { <p>{ words::NO_EXCHANGES }</p> } else { <Exchanges looked={looked.clone()} /> }
            }
            { for other }
        </div>
    }
}

fn head(names: &[&'static str]) -> Html {
    html! { <thead><tr>{ for names.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }</tr></thead> }
}

fn changes(title: &'static str, rows: &[ChangeRow]) -> Html {
    let value = |value: &Option<String>| value.clone().unwrap_or_else(|| words::ABSENT.to_owned());
    let row = |row: &ChangeRow| {
        html! {
            <tr>
                <td>{ words::changed(row.what) }</td><th scope="row">{ &row.name }</th>
                <td>{ value(&row.before) }</td><td>{ value(&row.after) }</td>
            </tr>
        }
    };
    html! {
        <>
            <h3>{ title }</h3>
            if rows.is_empty() { <p>{ words::NO_CHANGES }</p> } else {
                <table class="xray-table" aria-label={title}>{ head(words::CHANGE_HEAD) }<tbody>{ for rows.iter().map(row) }</tbody></table>
            }
        </>
    }
}

/// The name of an error or API, with line break opportunities after underscores and before capitals.
fn breakable(name: &str) -> Html {
    let (mut parts, mut last) = (vec![String::new()], ' ');
    for letter in name.chars() {
        if last == '_' || (last.is_ascii_lowercase() && letter.is_ascii_uppercase()) {
            parts.push(String::new());
        }
        if let Some(part) = parts.last_mut() {
            part.push(letter);
        }
        last = letter;
    }
    parts.into_iter().map(|part| html! { <>{ part }<wbr /></> }).collect()
}

#[derive(Properties, PartialEq)]
struct ExchangesProps {
    looked: Shared<OpenXray>,
}

/// The table of requests. Each row expands to show its decoded frames.
#[component]
fn Exchanges(props: &ExchangesProps) -> Html {
    let act = use_act();
    let open = use_state(BTreeSet::<u32>::new);
    let Some(view) = &props.looked.view else { return Html::default() };
    let gap = view.exchanges.windows(2).position(|pair| pair[1].number != pair[0].number + 1);
    let row = |(index, row): (usize, &ExchangeRow)| {
        let number = row.number;
        let is_open = open.contains(&number);
        let onclick = {
            let (act, open) = (act.clone(), open.clone());
            Callback::from(move |_: MouseEvent| {
                let mut now = (*open).clone();
                if !now.remove(&number) {
                    now.insert(number);
                    act.emit(Action::OpenExchange(number));
                }
                open.set(now);
            })
        };
        let answer = match row.answer {
            Some((at, size)) => words::answer(at.saturating_sub(row.at_us), size),
            None => words::NO_ANSWER.to_owned(),
        };
        html! {
            <>
                <tr key={number}>
                    <td>{ words::after(row.at_us.saturating_sub(view.at_us)) }</td>
                    <th scope="row">
                        <button type="button" class="xray-open" {onclick} aria-expanded={is_open.to_string()}
                            aria-label={words::open(row)} title={words::open(row)}>
                            { Glyph::Down }<span>{ breakable(&words::api(row)) }</span>
                        </button>
                        <span class="muted">{ words::bytes(row.request_bytes) }</span>
                    </th>
                    <td>{ words::node(row.node) }</td>
                    <td>{ answer }{ for row.errors.iter().map(|error| html! { <strong class="xray-error">{ breakable(error) }</strong> }) }</td>
                </tr>
                if is_open {
                    <tr class="xray-opened"><td colspan="4">{ fields(&props.looked.opened.get(&number).cloned()) }</td></tr>
                }
                if gap == Some(index) { <tr><td colspan="4">{ words::left_out(view.left_out) }</td></tr> }
            </>
        }
    };
    html! {
        <table class="xray-table" aria-label={words::EXCHANGES}>
            { head(words::EXCHANGE_HEAD) }
            <tbody>{ for view.exchanges.iter().enumerate().map(row) }</tbody>
        </table>
    }
}
