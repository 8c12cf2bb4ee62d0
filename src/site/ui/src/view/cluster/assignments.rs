//! The chart of a group's partition assignments over time.
//!
//! Members are identified by a letter and a pattern as well as a colour. A table has the same data, including how long
//! each partition was unassigned.

use crate::model::decimal::Decimal;
use crate::{
    model::{
        assignments::{Bar, Lane, Lanes, partition, pause_before},
        plot::Frame,
        time::elapsed,
    },
    shared::Shared,
    text::{assignments as words, cluster as cluster_words, plot as plot_words},
    view::kit::{FIRST_SPAN, span_select},
};
use ottla_view::GroupRow;
use web_sys::HtmlDetailsElement;
use yew::prelude::*;

/// The maximum number of partitions in the chart. The table lists all of them.
const MAX_LANES: usize = 12;

/// The properties of the assignment chart.
#[derive(Properties, PartialEq)]
pub struct AssignmentChartProps {
    /// The group.
    pub group: Shared<GroupRow>,
    /// Virtual time, in microseconds.
    pub now_us: u64,
}

/// The chart of a group's assignments.
#[component]
pub fn AssignmentChart(props: &AssignmentChartProps) -> Html {
    let span = use_state(|| FIRST_SPAN);
    let open = use_state(|| false);
    let group = &*props.group;
    let first = group.holds.iter().map(|hold| hold.from_us).min().unwrap_or(0);
    let frame = Frame::of_time(first, props.now_us, span.map(|ms| ms * 1000));
    let lanes = Lanes::for_group(group, &frame);
    let on = {
        let span = span.clone();
        Callback::from(move |chosen| span.set(chosen))
    };
    let ontoggle = {
        let open = open.clone();
        Callback::from(move |event: Event| {
            open.set(event.target_dyn_into::<HtmlDetailsElement>().is_some_and(|details| details.open()));
        })
    };
    html! {
        <figure class="plot holds">
            <figcaption class="plot-head">
                <span class="plot-title">{ words::TITLE }</span>
                <span class="muted">{ words::about(group) }</span>
                { span_select(words::TITLE, *span, &on) }
            </figcaption>
            <div class="holds-body" role="img" aria-label={words::spoken(group)}>
                <div class="holds-generations" aria-hidden="true">
                    { for lanes.generations.iter().map(|(x, number)| html! {
                        <span ~style={format!("left: {}%", Decimal(*x))}>{ *number }</span>
                    }) }
                </div>
                { for lanes.lanes.iter().take(MAX_LANES).map(lane_html) }
                <div class="plot-times" aria-hidden="true">
                    <span>{ plot_words::before(frame.span_ms()) }</span><span>{ plot_words::NOW }</span>
                </div>
            </div>
            <ul class="plot-names">
                { for lanes.members.iter().enumerate().map(|(index, pid)| html! {
                    <li><b class={format!("hold member-{}", index % 8)}>{ plot_words::mark(index) }</b>{ cluster_words::process_id(*pid) }</li>
                }) }
                if lanes.lanes.len() > MAX_LANES { <li class="muted">{ plot_words::more(lanes.lanes.len() - MAX_LANES) }</li> }
            </ul>
            <details class="plot-table" {ontoggle}>
                <summary>{ plot_words::AS_TABLE }</summary>
                if *open { { table(group) } }
            </details>
        </figure>
    }
}

fn lane_html(lane: &Lane) -> Html {
    let bar = |bar: &Bar| {
        let style = format!("left: {}%; width: {}%", Decimal(bar.left), Decimal(bar.width));
        let class = classes!("hold", format!("member-{}", bar.member % 8), bar.is_open.then_some("is-open"));
        html! { <span {class} ~style={style}>{ plot_words::mark(bar.member) }</span> }
    };
    html! {
        <>
            <span class="lane-name mono">{ &lane.name }</span>
            <div class="lane">{ for lane.bars.iter().map(bar) }</div>
        </>
    }
}

fn table(group: &GroupRow) -> Html {
    let row = |at: usize| {
        let hold = &group.holds[at];
        html! {
            <tr>
                <th scope="row">{ partition(hold) }</th>
                <td>{ cluster_words::process_id(hold.pid) }</td>
                <td>{ elapsed(hold.from_us) }</td>
                <td>{ hold.to_us.map_or_else(|| plot_words::NOW.to_owned(), elapsed) }</td>
                <td>{ words::pause(pause_before(&group.holds, at)) }</td>
            </tr>
        }
    };
    html! {
        <div class="tables">
            <table>
                <caption>{ words::TITLE }</caption>
                <thead><tr>{ for words::HEAD.iter().map(|head| html! { <th scope="col">{ *head }</th> }) }</tr></thead>
                <tbody>{ for (0..group.holds.len()).rev().map(row) }</tbody>
            </table>
        </div>
    }
}
