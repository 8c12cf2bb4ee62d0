//! The lesson pane in the sandbox: first commands, a guide to the lab's tools, and the form for a new cluster.

use super::{RunCommand, new_cluster::NewClusterForm};
use crate::{
    messages::msg,
    state::{action::Action, files::FileAction, new_cluster::NewCluster, what_if::WhatIfAction},
    text::{self, lesson as words},
    view::kit::Button,
};
use yew::prelude::*;

/// The sandbox's introduction.
pub fn sandbox(new_cluster: &NewCluster, act: &Callback<Action>) -> Html {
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
                <Button label={msg!(sandbox_what_if_open)} on={act.reform(|_| Action::Differ(WhatIfAction::Choose))} />
                { section(msg!(sandbox_start), msg!(sandbox_start_about)) }
                { for words::SANDBOX_COMMANDS.iter().map(|(terminal, command)| html! {
                    <RunCommand terminal={*terminal} command={*command} />
                }) }
                { section(msg!(files_title), msg!(sandbox_files_about)) }
                <Button label={msg!(sandbox_files_open)} on={act.reform(|_| Action::Files(FileAction::Open))} />
            </div>
            <NewClusterForm status={new_cluster.clone()} />
        </>
    }
}
