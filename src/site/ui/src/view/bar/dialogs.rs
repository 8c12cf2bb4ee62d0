//! Renders the open dialog. At most one is open at a time.

use super::{
    help::help,
    picker::{Picker, picker},
    settings::settings_dialog,
    tool::tool_page,
};
use crate::{
    state::{Dialog, State, action::Action},
    view::{
        challenge::solution_dialog,
        files::files_dialog,
        lesson::{again_dialog, compose_dialog, new_cluster_dialog},
        share::share,
        xray::{script_dialog, xray_dialog},
    },
};
use yew::prelude::*;

/// The open dialog, if any.
pub fn dialogs(state: &State, act: &Callback<Action>) -> Html {
    match state.dialog {
        None => Html::default(),
        Some(Dialog::Help) => help(&state.commands),
        Some(Dialog::Share) => share(state, act),
        Some(Dialog::Files) => files_dialog(&state.files, act),
        Some(Dialog::Again) => again_dialog(state.lesson.as_deref(), act),
        Some(Dialog::Solution) => solution_dialog(act),
        Some(Dialog::NewCluster) => new_cluster_dialog(&state.new_cluster),
        Some(Dialog::Compose) => compose_dialog(act),
        Some(Dialog::Tool) => tool_page(&state.manual),
        Some(Dialog::Settings) => settings_dialog(&state.settings, &state.labs, act),
        Some(Dialog::Xray) => xray_dialog(&state.looked, act),
        Some(Dialog::Script) => script_dialog(&state.script, state.terminals.all.len(), act),
        Some(Dialog::Lessons) => picker(&Picker {
            lesson: state.lesson.clone(),
            progress: state.progress.clone(),
            chosen: act.reform(|_| Action::Dialog(None)),
        }),
    }
}
