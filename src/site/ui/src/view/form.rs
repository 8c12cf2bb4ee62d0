//! The dialog with a form. It shows the command that it will run.

use super::kit::{Dialog, use_dispatch};
use crate::{
    messages::msg,
    model::form::{Control, Field, Form, FormKind, Slot},
    state::{State, action::Action, build::Build},
};
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

pub(super) fn form_dialog(state: &State) -> Html {
    let Some((build, form)) = &state.form else { return Html::default() };
    let client = || Some(form.value("client.id")).filter(|id| !id.is_empty()).unwrap_or(msg!(why_a_program));
    let (title, submit) = match build {
        Build::Topic => (msg!(form_new_topic).to_owned(), msg!(form_create)),
        Build::Producer(_) => (msg!(form_new_producer).to_owned(), msg!(form_start)),
        Build::Group(_) | Build::Consumer(_) => (msg!(form_new_consumer).to_owned(), msg!(form_start)),
        Build::Partitions(name) => (msg!(form_title_partitions, name), msg!(form_apply)),
        Build::TopicSettings(name) => (msg!(form_title_settings, name), msg!(form_apply)),
        Build::Deletion(name) => (msg!(form_title_deletion, name), msg!(build_delete)),
        Build::ClientSettings(_) => (msg!(form_title_settings, name = client()), msg!(form_restart)),
        Build::Offsets(name) => (msg!(form_title_offsets, name), msg!(form_apply)),
        Build::Lag => (msg!(form_title_lag).to_owned(), msg!(form_apply)),
        Build::Change(..) => (msg!(form_title_change).to_owned(), msg!(form_keep)),
    };
    let is_change = matches!(build, Build::Change(..));
    let about = match form.kind {
        FormKind::Consumer | FormKind::ConsoleConsumer if is_change => msg!(form_about_group),
        FormKind::Producer => msg!(form_about_producer),
        FormKind::Consumer => msg!(form_about_consumer),
        FormKind::Partitions => msg!(form_about_partitions),
        FormKind::Deletion => msg!(form_about_deletion),
        FormKind::Offsets => msg!(form_about_offsets),
        FormKind::Lag => msg!(form_about_lag),
        _ => "",
    };
    let topics = Vec::from_iter(state.snapshot.topics.iter().filter(|it| !it.internal).map(|it| it.name.clone()));
    let has_terminal = is_change || state.free_terminal(None).is_some();
    html! { <Dialog {title}><FormView initial={form.clone()} {topics} brokers={state.snapshot.brokers.len()} {about} {submit} {has_terminal} /></Dialog> }
}

#[derive(Properties, PartialEq)]
struct FormViewProps {
    initial: Form,
    topics: Vec<String>,
    brokers: usize,
    about: &'static str,
    submit: &'static str,
    has_terminal: bool,
}

#[component]
fn FormView(props: &FormViewProps) -> Html {
    let (dispatch, form) = (use_dispatch(), use_state(|| props.initial.clone()));
    let edit = |index: Option<usize>| {
        let form = form.clone();
        Callback::from(move |text: String| {
            let mut edited = (*form).clone();
            *index.map_or(&mut edited.other, |index| &mut edited.values[index]) = text;
            form.set(edited);
        })
    };
    let onsubmit = {
        let form = (*form).clone();
        dispatch.reform(move |event: SubmitEvent| {
            event.prevent_default();
            Action::SubmitForm(Box::new(form.clone()))
        })
    };
    let field = |(index, field): (usize, &Field)| {
        let (value, on) = (&form.values[index], edit(Some(index)));
        html! {
            <label class={(form.kind == FormKind::Text).then_some("is-wide")}>
                <span>{ field.label }if let Slot::Setting(name) = field.slot { { " " }<code>{ name }</code> }</span>
                if form.kind == FormKind::Text { { text_area(value, &on) } } else { { control(field, value, props, index == 0, &on) } }
            </label>
        }
    };
    let command = form.command();
    html! {
        <form class="build-form" {onsubmit}>
            if !props.about.is_empty() { <p class="muted">{ props.about }</p> }
            { for form.kind.fields().iter().enumerate().map(field) }
            if form.takes_settings() { <label class="is-wide"><span>{ msg!(form_other) }</span>{ text_area(&form.other, &edit(None)) }</label> }
            { match &command {
                Ok(_) if form.kind == FormKind::Text => Html::default(),
                Ok(command) => html! { <p class="muted">{ msg!(form_runs) }<code class="form-command" translate="no">{ command }</code></p> },
                Err(line) => html! { <p class="bad" role="alert">{ msg!(form_bad_setting, line) }</p> },
            } }
            if !props.has_terminal { <p class="bad">{ msg!(selection_no_terminal) }</p> }
            <button type="submit" class={classes!("button", if form.kind == FormKind::Deletion { "is-danger" } else { "is-main" })} disabled={command.is_err() || !props.has_terminal}>{ props.submit }</button>
        </form>
    }
}

fn text_area(value: &str, on: &Callback<String>) -> Html {
    let oninput = on.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    html! { <textarea rows="2" value={value.to_owned()} {oninput} autocapitalize="off" spellcheck="false" /> }
}

fn control(field: &Field, value: &str, props: &FormViewProps, autofocus: bool, on: &Callback<String>) -> Html {
    let mut choices: Vec<(&str, &str)> = match field.control {
        Control::Choice(choices) => choices.to_vec(),
        Control::Topic => props.topics.iter().map(|name| (name.as_str(), name.as_str())).collect(),
        control => {
            let oninput = on.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
            let min = if let Control::Number(min) = control { Some(min.to_string()) } else { None };
            let max = (field.slot == Slot::Option("--replication-factor")).then(|| props.brokers.to_string());
            let is_topic = field.slot == Slot::Option("--topic");
            let (pattern, title) = is_topic.then_some((r"[a-zA-Z0-9._\-]+", msg!(form_topic_pattern))).unzip();
            return html! {
                <input {autofocus} {max} {pattern} {title} type={if min.is_some() { "number" } else { "text" }} {min} required={control == Control::Name} value={value.to_owned()} {oninput}
                    autocapitalize="off" spellcheck="false" />
            };
        }
    };
    // A typed command can have a value that the form does not offer.
    if choices.iter().all(|(choice, _)| *choice != value) {
        choices.insert(0, (value, if value.is_empty() { msg!(form_default) } else { value }));
    }
    let onchange = on.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    let choice = |(choice, label): (&str, &str)| html! { <option key={choice} value={choice.to_owned()} selected={choice == value}>{ label }</option> };
    html! { <select {autofocus} {onchange}>{ for choices.into_iter().map(choice) }</select> }
}
