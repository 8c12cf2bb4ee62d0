//! The dock of a finished lesson, which leads to the next one on the learner's path.

use super::{Offer, Primary, Purpose};
use crate::{
    course::{self, Stored},
    dom,
    messages::msg,
    model::{path, route::Route},
    state::progress::Progress,
    text,
    view::lesson::progress_link,
};
use ottla_prose::counts_as_challenge;
use yew::prelude::*;

fn go(label: String, lesson: Option<&'static str>) -> Primary {
    Primary::new(Purpose::Leave, label, Callback::from(move |()| dom::go(&Route::hash(lesson))))
}

fn offer(next: &'static str, about: String) -> Offer {
    let body = html! { <p class="dock-task"><small>{ about }</small>{ course::title(next) }</p> };
    Offer::new(body, go(msg!(dock_next_lesson).to_owned(), Some(next)))
}

/// The next lesson. The end of a path offers the paths that build on it, or else the sandbox, and its optional lessons.
pub fn next_lesson(finished: &str, progress: &Progress) -> Option<Offer> {
    let Some(at) = path::position(finished, progress) else {
        let next = path::successor(finished).and_then(Stored::by_id)?;
        return Some(offer(next.id, text::minutes(next.minutes)));
    };
    let next = at.path.next(finished).and_then(Stored::by_id);
    if let Some(next) = next.filter(|_| at.path.ids().last() != Some(finished)) {
        let lessons: Vec<&str> = at.path.ids().filter(|id| !counts_as_challenge(id)).collect();
        let duration = text::minutes(next.minutes);
        let about = match lessons.iter().position(|id| *id == next.id) {
            _ if counts_as_challenge(next.id) => msg!(dock_next_challenge, duration),
            Some(index) => msg!(dock_next_position, number = index + 1, count = lessons.len(), duration),
            None => msg!(dock_next_optional, duration),
        };
        return Some(offer(next.id, about));
    }
    let mut sequels =
        path::sequels(at.path).map(|sequel| (msg!(summary_next_path, path = sequel.title), sequel.ids().next()));
    let (label, lesson) = sequels.next().unwrap_or((msg!(summary_open_sandbox).to_owned(), None));
    let optional = next.map(|next| (msg!(summary_optional, title = course::title(next.id)), Some(next.id)));
    let links = sequels
        .chain(optional)
        .map(|(label, lesson)| html! { <a class="progress-link" href={Route::hash(lesson)}>{ label }</a> });
    let body = html! { <p class="dock-task">{ msg!(summary_path_end, path = at.path.title) }</p> };
    Some(Offer { body, assists: links.chain([progress_link()]).collect(), primary: go(label, lesson) })
}
