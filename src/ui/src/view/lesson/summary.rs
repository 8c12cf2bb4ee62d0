//! The end of a lesson: its summary, its references and the link to the next lesson.

use super::raw;
use crate::{
    course,
    messages::msg,
    model::route::Route,
    protocol::CommandName,
    state::progress::Progress,
    text::{self, lesson as words},
    view::kit::Glyph,
};
use ottla_prose::{Block, Reference};
use yew::prelude::*;

/// One of the blocks that close a lesson; empty for any other block. `commands` are those that the terminals know.
pub fn closing_block(block: &Block, commands: &[CommandName]) -> Html {
    let summary = |body: Html| html! { <div class="summary"><h3>{ msg!(summary_title) }</h3><div class="prose">{ body }</div></div> };
    match block {
        Block::Summary(list) => summary(raw(list)),
        Block::Remember(line) => summary(html! { <p>{ line }</p> }),
        Block::Reference(reference) => reference_lists(reference, commands),
        Block::Production(prose) => html! {
            <details class="production"><summary>{ words::PRODUCTION }</summary><div class="prose">{ raw(prose) }</div></details>
        },
        _ => Html::default(),
    }
}

fn reference_lists(reference: &Reference, commands: &[CommandName]) -> Html {
    let list = |title: &'static str, class: &'static str, items: Vec<Html>| {
        html! {
            if !items.is_empty() {
                <h3>{ title }</h3><ul {class}>{ for items.into_iter().map(|item| html! { <li>{ item }</li> }) }</ul>
            }
        }
    };
    let code = |text: &str| html! { <code>{ text }</code> };
    // `www/search/launch.js` opens the search for the value of `data-search`.
    let setting = |name: &String| html! { <button type="button" data-search={name.clone()} aria-haspopup="dialog">{ code(name) }</button> };
    let command = |line: &String| {
        let name = ottla_prose::tool(line);
        let page = commands.iter().find(|command| command.has_manual && ottla_prose::tool(&command.name) == name);
        page.map_or_else(|| code(line), |_| html! { <a href={Route::tool(name)}>{ code(line) }</a> })
    };
    let docs = reference
        .docs
        .iter()
        .map(|link| html! { <a href={link.url.clone()} target="_blank" rel="noopener noreferrer">{ &link.title }</a> });
    html! {
        <div class="reference">
            { list(msg!(summary_settings), "used", reference.settings.iter().map(setting).collect()) }
            { list(msg!(summary_commands), "used", reference.commands.iter().map(command).collect()) }
            { list(msg!(summary_docs), "doc-links", docs.collect()) }
        </div>
    }
}

/// The link to the lesson that follows on the learner's path, or to the sandbox after the last lesson.
pub fn next_lesson(finished: &str, progress: &Progress) -> Html {
    let next = course::next_on_path(finished, progress);
    let heading = match next.map(|next| next.path) {
        Some(Some(path)) => msg!(summary_next_on_path, path = path.title),
        Some(None) => msg!(summary_next).to_owned(),
        None => msg!(summary_course_end).to_owned(),
    };
    let lesson = next.map(|next| next.lesson);
    html! {
        <div class="onward">
            <p><span>{ heading }</span><span>{ lesson.map(|lesson| text::minutes(lesson.minutes)) }</span></p>
            <a class="button is-main" href={Route::hash(lesson.map(|lesson| lesson.id))}>
                { lesson.map_or(msg!(summary_open_sandbox), |lesson| lesson.title) }{ Glyph::Arrow }
            </a>
        </div>
    }
}
