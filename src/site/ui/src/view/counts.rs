//! The counts of records for each topic and reader, and the records behind one of them.

use super::kit::verbatim;
use crate::{
    messages::msg,
    state::{Inspected, action::Action, cluster::ClusterSnapshot},
    text::{counts as strings, units::number},
};
use ottla_view::{CountKind, CountRow, CountedRecord, Symptom};
use yew::prelude::*;

/// All rows. Each number opens its records and their causes.
pub(super) fn strip(snapshot: &ClusterSnapshot, dispatch: &Callback<Action>) -> Html {
    let line = |row: &CountRow| {
        let gone = snapshot.gone_beside_lost(&row.topic).map(|count| html! {
            <button type="button" class="count is-bad" title={msg!(counts_about_gone)} onclick={dispatch.reform(|_| Action::Inspect(Some(Inspected::Ledger)))}>
                <b>{ number(count) }</b>{ " " }{ msg!(counts_gone) }
            </button>
        });
        html! { <div class="count-row">{ numbers(row, Some(dispatch)) }{ gone }</div> }
    };
    html! { <div class="counts" role="group" aria-label={msg!(counts_title)}>{ for snapshot.counts.iter().map(line) }</div> }
}

/// Rows from another time than the one that is shown, which therefore open nothing.
pub(super) fn plain(rows: &[CountRow]) -> Html {
    html! { <div class="counts">{ for rows.iter().map(|row| html! { <div class="count-row">{ numbers(row, None) }</div> }) }</div> }
}

fn numbers(row: &CountRow, dispatch: Option<&Callback<Action>>) -> Html {
    let count = |kind: CountKind| {
        let ([label, about], count) = (strings::words(row, kind), row.counts[kind]);
        let is_harm = count > 0 && strings::DAMAGE.contains(&kind);
        let class = classes!("count", is_harm.then_some(if kind == CountKind::Lost { "is-bad" } else { "is-warn" }));
        let content = html! { <><b>{ number(count) }</b>{ " " }{ label }</> };
        let Some(dispatch) = dispatch else { return html! { <span {class} title={about}>{ content }</span> } };
        let question = Inspected::Why(Symptom::Count(row.topic.clone(), row.reader.clone(), kind), None);
        let has_question =
            is_harm || row.warnings.contains(&kind) || kind == CountKind::Waiting && row.reader.is_some();
        html! {
            <button type="button" key={kind as usize} {class} data-count={format!("{kind:?}")} title={about} onclick={dispatch.reform(move |_| Action::Inspect(Some(question.clone())))}>
                { content }if has_question { <span class={classes!("count-why", (count == 0).then_some("is-unused"))}>{ " \u{b7} " }{ msg!(why_button) }</span> }
            </button>
        }
    };
    html! { <><strong>{ verbatim(&strings::name(row)) }</strong>{ for strings::kinds(row).map(count) }</> }
}

/// The first of `count` records, with their keys and values.
pub(super) fn records(records: &[CountedRecord], count: u64) -> Html {
    let text =
        |text: &Option<String>| html! { <td translate="no">{ text.as_deref().unwrap_or(msg!(details_null)) }</td> };
    let row = |record: &CountedRecord| {
        let place = record.place.map_or_else(
            || msg!(counts_not_stored).to_owned(),
            |(partition, offset)| format!("{partition} @ {offset}"),
        );
        html! { <tr><td>{ place }</td>{ text(&record.key) }{ text(&record.value) }</tr> }
    };
    let shown = records.len() as u64;
    html! {
        if shown > 0 {
            <div class="counted" tabindex="0" role="group" aria-label={msg!(counts_records)}><table>
                <caption>if shown < count { { msg!(counts_some_records, shown, count = number(count)) } } else { { msg!(counts_records) } }</caption>
                <thead><tr>{ for [msg!(counts_place), msg!(details_key), msg!(details_value)].map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                <tbody>{ for records.iter().map(row) }</tbody>
            </table></div>
        }
    }
}
