//! The expanded timeline: rows for each terminal, for faults, for the cluster and for the lab's other runs. All rows
//! share one scale.

use super::timeline::{TimelineLayout, at, dot, folds, go, sign, track};
use crate::{
    model::{
        decimal::Decimal,
        timeline::{Mark, Row},
    },
    state::{action::Action, timeline::TimelineAction, what_if::WhatIfAction},
    text::{terminal, timeline as words, what_if},
};
use ottla_view::{Branch, TimelineEvent};
use yew::prelude::*;

/// The rows of the expanded timeline.
pub fn rows(line: &TimelineLayout<'_>, act: &Callback<Action>) -> Html {
    let state = line.state;
    let terminals = (0..state.terminals.all.len()).map(|at| (u32::try_from(at).unwrap_or(0), terminal::name(at)));
    let has = |row: Row| state.line.marks.iter().any(|mark| mark.row == row);
    let rows = terminals.map(|(at, name)| (Row::Terminal(at), name)).filter(|(row, _)| has(*row));
    let rows = rows.chain([(Row::Faults, words::FAULTS.to_owned()), (Row::Cluster, words::CLUSTER.to_owned())]);
    let rows: Vec<(Row, String)> = rows.collect();
    let others = &state.line.others;
    let name = |run: &Branch| words::run(run, &state.line.marks);
    let content = html! {
        <>
            { for rows.iter().map(|(row, _)| html! { <span class="time-row">{ moments(line, *row) }</span> }) }
            <span class="time-row is-this">{ folds(&line.scale) }</span>
            { for others.iter().enumerate().map(|(nth, run)| branch(line, nth, run)) }
        </>
    };
    html! {
        <section class="runs" aria-label={words::RUNS}>
            <div class="run-names">
                { for rows.iter().map(|(_, name)| html! { <span>{ name }</span> }) }
                <b>{ words::THIS_RUN }</b>
                { for others.iter().map(|run| html! { <span title={name(run)}>{ name(run) }</span> }) }
            </div>
            { track(line, act, content) }
            <div class="run-does">
                { for rows.iter().map(|_| html! { <span></span> }) }
                <span>
                    if !state.is_concealed { { lost_records(state.picture.ledger.lost) } }
                    if state.offers_what_if() {
                        <button type="button" class="button is-quiet" title={what_if::CHANGE_KEY} onclick={act.reform(|_| Action::Differ(WhatIfAction::Choose))}>{ what_if::CHANGE }</button>
                    }
                </span>
                { for others.iter().map(|run| does(run, &name(run), state.is_concealed, act)) }
            </div>
        </section>
    }
}

/// A row's markers, each with as much of its description as fits.
fn moments(line: &TimelineLayout<'_>, row: Row) -> Html {
    let marks = line.scale.thin(&line.state.line.marks, Some(row), line.apart);
    let ends = marks.iter().skip(1).map(|(place, _)| *place).chain([1.0]);
    let moment = |((place, mark), end): (&(f64, &Mark), f64)| {
        let style = format!("{}; inline-size: {}%", at(*place), Decimal((end - place) * 100.0));
        html! { <span class="moment" ~style={style} data-at={mark.at_us.to_string()} title={mark.words.clone()}>{ sign(mark) }<span>{ &mark.words }</span></span> }
    };
    marks.iter().zip(ends).map(moment).collect()
}

/// Another run, drawn as a line that branches off where it differs.
fn branch(line: &TimelineLayout<'_>, nth: usize, run: &Branch) -> Html {
    let (from, to) = (line.scale.place(run.from_us), line.scale.place(run.to_us));
    let style = format!("{}; inline-size: {}%; --up: {}", at(from), Decimal((to - from) * 100.0), nth + 1);
    let marks = words::marks(&run.moments, &|moment| {
        !line.state.is_concealed || matches!(moment.what, TimelineEvent::Did { .. })
    });
    let dots = line.scale.thin(&marks, None, line.apart);
    html! {
        <span class="time-row is-other">
            <span class="branch" ~style={style}></span>
            { for dots.into_iter().filter(|(place, _)| *place < 1.0).map(|(place, mark)| dot(line, place, mark)) }
        </span>
    }
}

/// The number of acknowledged records that a run lost.
fn lost_records(lost: u64) -> Html {
    let class = if lost > 0 { "is-bad" } else { "is-good" };
    html! { <small {class}>{ words::lost(lost) }</small> }
}

fn does(run: &Branch, name: &str, is_concealed: bool, act: &Callback<Action>) -> Html {
    let id = run.id;
    html! {
        <span>
            if !is_concealed {
                { lost_records(run.lost) }
                <button type="button" class="button is-quiet" onclick={act.reform(move |_| Action::Differ(WhatIfAction::Compare(id)))}>{ what_if::COMPARE }</button>
            }
            <button type="button" class="button is-quiet" aria-label={words::open(name)} onclick={go(act, TimelineAction::Run(run.id))}>{ words::GO_ON }</button>
            <button type="button" class="button is-quiet" aria-label={words::drop(name)} title={words::DROP} onclick={go(act, TimelineAction::Drop(run.id))}>{ "\u{2715}" }</button>
        </span>
    }
}
