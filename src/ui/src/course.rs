//! The course as the page needs it: titles, chapters, learning paths and routes. All of it is compiled in.

use crate::{model::route::Route, state::progress::Progress};
use ottla_prose::{LearningPath, course, paths};

/// A lesson of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stored {
    /// Its id.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// Its estimated duration, in minutes.
    pub minutes: u32,
}

/// The name of the lab without a lesson.
pub const SANDBOX: &str = "sandbox";

const LESSONS: &[Stored] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// A chapter in the picker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// Its number and title.
    pub title: &'static str,
    /// Its lessons.
    pub lessons: Vec<&'static Stored>,
}

impl Stored {
    /// Looks up a lesson by id.
    pub fn by_id(id: &str) -> Option<&'static Stored> {
        LESSONS.iter().find(|lesson| lesson.id == id)
    }

    /// The lesson's JSON, as served by the site.
    #[cfg(test)]
    pub fn text(&self) -> String {
        let file = std::fs::read_to_string(format!("{}/lessons/{}.json", env!("OTTLA_TEXTS"), self.id)).unwrap();
        serde_json::from_str::<(String, String)>(&file).unwrap().0
    }
}

/// The chapters in order.
pub fn chapters() -> Vec<Chapter> {
    let lessons = |chapter: &ottla_prose::Chapter| chapter.ids().filter_map(Stored::by_id).collect();
    course().iter().map(|chapter| Chapter { title: chapter.title, lessons: lessons(chapter) }).collect()
}

/// The ids of all lessons in order.
pub fn ids() -> Vec<&'static str> {
    course().iter().flat_map(ottla_prose::Chapter::ids).collect()
}

/// The title of a lesson or of the sandbox. An unknown id is returned unchanged.
pub fn title(id: &str) -> String {
    let found = Stored::by_id(id).map(|lesson| lesson.title);
    found.unwrap_or(if id == SANDBOX { crate::text::SANDBOX } else { id }).to_owned()
}

/// The lesson after this one in course order.
pub fn after(id: &str) -> Option<&'static str> {
    let ids = ids();
    let index = ids.iter().position(|other| *other == id)?;
    ids.get(index + 1).copied()
}

/// The lesson before this one in course order.
pub fn before(id: &str) -> Option<&'static str> {
    let ids = ids();
    let index = ids.iter().position(|other| *other == id)?;
    ids.get(index.checked_sub(1)?).copied()
}

/// Where a lesson is in its chapter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// The chapter's title, without its number.
    pub chapter: &'static str,
    /// The lesson's number in the chapter, from 1.
    pub number: usize,
    /// The number of lessons in the chapter.
    pub count: usize,
}

/// The position of a lesson in its chapter.
pub fn position(id: &str) -> Option<Position> {
    course().iter().find_map(|chapter| {
        let index = chapter.ids().position(|other| other == id)?;
        Some(Position { chapter: chapter.name, number: index + 1, count: chapter.ids().count() })
    })
}

/// The lesson to recommend when another one is finished.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextLesson {
    /// The recommended lesson.
    pub lesson: &'static Stored,
    /// The learning path that leads to it, or `None` if it is only the next one in course order.
    pub path: Option<&'static LearningPath>,
}

/// The next lesson on the learner's path, or in course order if the lesson is on no path or ends one.
///
/// Of the paths that include the lesson, the learner's is the one with the most completed lessons.
/// `www/home/progress.js` uses the same rule.
pub fn next_on_path(id: &str, progress: &Progress) -> Option<NextLesson> {
    // `max_by_key` returns the last of equal elements, and the first path should win.
    let candidates = paths().iter().rev().filter(|path| path.ids().any(|other| other == id));
    let path = candidates.max_by_key(|path| progress.done_of(path.ids()));
    let on_path = path.and_then(|path| path.ids().skip_while(|other| *other != id).nth(1));
    let lesson = Stored::by_id(on_path.or_else(|| after(id))?)?;
    Some(NextLesson { lesson, path: on_path.and(path) })
}

/// Resolves a route to the lesson to open (`None` for the sandbox). Also returns the requested id if no such lesson
/// exists.
pub fn lesson_of(route: &Route, last: Option<&str>) -> (Option<String>, Option<String>) {
    let ids = ids();
    let first = || ids.first().map(|id| (*id).to_owned());
    match route {
        Route::Sandbox => (None, None),
        Route::Console => (last.filter(|last| ids.contains(last)).map(str::to_owned), None),
        Route::Lesson(id) if ids.contains(&id.as_str()) => (Some(id.clone()), None),
        Route::Lesson(id) => (first(), Some(id.clone())),
        Route::Start | Route::Tool(_) | Route::Run(_) => {
            (last.filter(|last| ids.contains(last)).map(str::to_owned).or_else(first), None)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_course_has_an_order() {
        let ids = ids();
        assert_eq!(ids[0], "first-records");
        assert_eq!(after(ids[0]), ids.get(1).copied());
        assert_eq!(after(ids[ids.len() - 1]), None);
        assert_eq!(chapters().iter().map(|chapter| chapter.lessons.len()).sum::<usize>(), ids.len());
    }

    #[test]
    fn a_lesson_has_a_position_and_neighbours() {
        assert_eq!(position("acks"), Some(Position { chapter: "Producers", number: 3, count: 9 }));
        assert_eq!((before("acks"), after("acks")), (Some("more-partitions"), Some("retries")));
        assert_eq!((before("first-records"), position("nope")), (None, None));
    }

    #[test]
    fn the_next_lesson_follows_the_learners_path() {
        let next = |id: &str, done: &[&str]| {
            let mut progress = Progress::default();
            done.iter().for_each(|lesson| progress.lesson_mut(lesson).done = true);
            next_on_path(id, &progress).map(|next| (next.lesson.id, next.path.map(|path| path.id)))
        };
        assert_eq!(next("acks", &[]), Some(("groups", Some("basics"))));
        assert_eq!(next("heartbeats", &[]), Some(("slow-poll", Some("developer"))));
        assert_eq!(next("heartbeats", &["segments"]), Some(("replay", Some("operator"))));
        assert_eq!(next("at-least-once", &[]), Some(("idempotent-consumer", None)));
        assert_eq!(next("immutable", &[]), Some(("segments", None)));
        assert_eq!(next("old-tutorials", &[]), None);
    }

    #[test]
    fn addresses_find_lessons() {
        let first = Some("first-records".to_owned());
        assert_eq!(lesson_of(&Route::Start, None), (first.clone(), None));
        assert_eq!(lesson_of(&Route::Start, Some("gone")), (first.clone(), None));
        assert_eq!(lesson_of(&Route::Sandbox, None), (None, None));
        assert_eq!(lesson_of(&Route::Lesson("nope".into()), None), (first, Some("nope".into())));
    }
}
