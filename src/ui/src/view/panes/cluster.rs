//! The cluster pane of a challenge, with its view switch and the results of a check.

use super::PaneFrame;
use crate::{
    messages::msg,
    state::{State, action::Action, console::ConsoleAction, layout::Pane},
    text::{cluster as words, faults as fault_words},
    view::{
        cluster::{ClusterView, ClusterViewProps, is_broken, view_props},
        kit::Button,
        lazy_view::LazyView,
        lesson::CheckResults,
    },
};
use ottla_view::LabInput;
use yew::prelude::*;

/// The buttons that choose between the diagram, the console, the Code view, the details and the tables.
fn view_switch(state: &State, props: &ClusterViewProps, act: &Callback<Action>) -> Html {
    let (is_console, is_code) = (state.console_moment().is_some(), state.shows_code());
    let is_cluster = !is_console && !is_code;
    let (has_tables, has_everything) = (state.layout.tables, state.layout.everything);
    let switch_to = |tables: bool, everything: bool| {
        let act = act.clone();
        Callback::from(move |_: MouseEvent| {
            let actions = [
                (!is_cluster).then_some(Action::Console(ConsoleAction::Show(false))),
                (tables != has_tables).then_some(Action::Tables),
                (everything != has_everything).then_some(Action::Everything),
            ];
            actions.into_iter().flatten().for_each(|action| act.emit(action));
        })
    };
    let (is_tables, is_everything) = (props.tables && is_cluster, props.everything && !props.tables && is_cluster);
    html! {
        <div class="view-switch" role="group" aria-label={msg!(diagram_views)}>
            <Button label={msg!(diagram_view)} pressed={is_cluster && !is_tables && !is_everything} on={switch_to(false, false)} />
            <Button label={msg!(console_view)} pressed={is_console} on={act.reform(|_| Action::Console(ConsoleAction::Show(true)))} />
            <Button label={msg!(code_view)} pressed={is_code} on={act.reform(|_| Action::Console(ConsoleAction::ShowCode))} />
            if !props.is_concealed {
                <Button label={words::EVERYTHING} pressed={is_everything} on={switch_to(false, !is_everything)} />
                <Button label={words::TABLE} key_name="t" pressed={is_tables} on={switch_to(!is_tables, has_everything)} />
            }
        </div>
    }
}

/// The cluster pane.
pub fn cluster_pane(state: &State, act: &Callback<Action>) -> Html {
    let (props, console, ledger) = (view_props(state), state.console_moment(), &state.picture.ledger);
    let head = html! {
        <div class="cluster-head">
            { view_switch(state, &props, act) }
            if (props.tables || props.everything) && console.is_none() {
                <span class={classes!("ledger", (ledger.lost > 0).then_some("is-bad"))} title={words::LEDGER}>{ words::ledger(ledger) }</span>
                if props.mends {
                    <Button label={fault_words::HEAL_ALL} disabled={!is_broken(&state.picture)} on={act.reform(|_| Action::Lab(LabInput::HealAll))} />
                }
                <Button label={words::INTERNAL} pressed={props.internal} on={act.reform(|_| Action::Internal)} />
            }
        </div>
    };
    let cluster = html! { <ClusterView ..props /> };
    html! {
        <PaneFrame pane={Pane::Cluster} full={state.layout.full == Some(Pane::Cluster)} {head}>
            if console.is_some() {
                <LazyView {console} />
            } else if state.shows_code() {
                <div class="code-split"><LazyView />{ cluster }</div>
            } else if let Some(report) = state.shown_report() {
                <div class="check-split">{ cluster }<CheckResults report={report.clone()} is_stale={state.challenge.is_stale}
                    is_restored={state.challenge.is_restored} /></div>
            } else {
                { cluster }
            }
        </PaneFrame>
    }
}
