//! The chapters and learning paths of the course, compiled from `lessons/course.toml` by `build.rs`.

/// A chapter and its lessons.
#[derive(Clone, Debug)]
pub struct Chapter {
    /// Its number and name, such as "3 Brokers".
    pub title: &'static str,
    /// Its name, such as "Brokers".
    pub name: &'static str,
    lessons: &'static [&'static str],
}

/// A selection of lessons in a recommended order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LearningPath {
    /// Its id in `lessons/course.toml`.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// What it teaches.
    pub description: &'static str,
    /// The id of the path to take first.
    pub after: Option<&'static str>,
    lessons: &'static [&'static str],
    optional: &'static [&'static str],
}

include!(concat!(env!("OUT_DIR"), "/course.rs"));

/// The chapters in order.
pub fn course() -> &'static [Chapter] {
    CHAPTERS
}

/// The learning paths in order.
pub fn paths() -> &'static [LearningPath] {
    PATHS
}

/// Whether a lesson has requirements and variants instead of steps.
pub fn is_challenge(id: &str) -> bool {
    id.starts_with("challenge-")
}

/// Whether a lesson's result is recorded as a challenge's. That includes the projects of `lessons/course.toml`.
pub fn counts_as_challenge(id: &str) -> bool {
    is_challenge(id) || PROJECTS.contains(&id)
}

impl Chapter {
    /// The ids of its lessons, in order.
    pub fn ids(&self) -> impl Iterator<Item = &'static str> {
        self.lessons.iter().copied()
    }
}

impl LearningPath {
    /// The ids of its lessons, in order.
    pub fn ids(&self) -> impl Iterator<Item = &'static str> {
        self.lessons.iter().copied()
    }

    /// The ids of the further lessons that it suggests. They do not count towards completing it.
    pub fn optional_ids(&self) -> impl Iterator<Item = &'static str> {
        self.optional.iter().copied()
    }

    /// The ids of its lessons, followed by those of its optional lessons.
    pub fn all_ids(&self) -> impl Iterator<Item = &'static str> {
        self.ids().chain(self.optional_ids())
    }

    /// The lesson before this one in [`Self::all_ids`].
    pub fn previous(&self, id: &str) -> Option<&'static str> {
        self.all_ids().nth(self.all_ids().position(|other| other == id)?.checked_sub(1)?)
    }

    /// The lesson after this one in [`Self::all_ids`].
    pub fn next(&self, id: &str) -> Option<&'static str> {
        self.all_ids().skip_while(|other| *other != id).nth(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_is_on_a_path_or_optional_in_one() {
        for id in course().iter().flat_map(Chapter::ids) {
            let mentions = paths().iter().map(|path| path.all_ids().filter(|other| *other == id).count());
            assert_eq!(mentions.max(), Some(1), "a path in lessons/course.toml must list {id}, and none may repeat it");
        }
    }
}
