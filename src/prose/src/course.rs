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
}
