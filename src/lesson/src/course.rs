//! The lesson files, embedded at build time. Every lesson in the course is included.

use crate::{Lesson, LessonError};

/// The id and text of each lesson.
const TEXTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/texts.rs"));

/// The id, front matter and steps of each lesson, which is what its lab needs.
const PLAYED: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/played.rs"));

/// The text of a lesson file.
pub fn lesson_text(id: &str) -> Option<&'static str> {
    TEXTS.iter().find(|(name, _)| *name == id).map(|(_, text)| *text)
}

impl Lesson {
    /// Parses the lesson with this id.
    ///
    /// # Errors
    /// Fails if there is no such lesson or its file is invalid.
    pub fn by_id(id: &str) -> Result<Lesson, LessonError> {
        let text = lesson_text(id).ok_or_else(|| LessonError::Missing(format!("there is no lesson {id}")))?;
        Lesson::parse(text)
    }

    /// Loads the part of a lesson that a lab needs: everything except its prose, solution and wrong solutions.
    ///
    /// # Errors
    /// Fails if there is no such lesson.
    pub fn played(id: &str) -> Result<Lesson, LessonError> {
        let (_, head, steps) = PLAYED
            .iter()
            .find(|(name, ..)| *name == id)
            .ok_or_else(|| LessonError::Missing(format!("there is no lesson {id}")))?;
        let unreadable = |error: serde_json::Error| LessonError::Missing(format!("lesson {id}: {error}"));
        Lesson::from_parts(
            serde_json::from_str(head).map_err(unreadable)?,
            serde_json::from_str(steps).map_err(unreadable)?,
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_reads_and_is_named_as_its_file() {
        for (id, _) in TEXTS {
            let lesson = Lesson::by_id(id).unwrap_or_else(|e| panic!("{id}: {e}"));
            assert_eq!(lesson.id, *id);
            let played = Lesson::played(id).unwrap_or_else(|e| panic!("{id}: {e}"));
            let of = |lesson: &Lesson| {
                let Lesson { lab, setup, goals, answers, waits, .. } = lesson.clone();
                format!("{lab:?}{setup:?}{goals:?}{answers:?}{waits:?}")
            };
            assert_eq!(of(&played), of(&lesson), "{id}");
            assert!(lesson.needs.iter().all(|n| lesson_text(n).is_some()), "{id} needs a lesson that is not there");
        }
    }

    #[test]
    fn a_path_has_each_lesson_after_the_lessons_it_needs() {
        let paths = ottla_prose::paths();
        for path in paths {
            let earlier = paths.iter().filter(|other| Some(other.id) == path.after);
            let mut taken: Vec<&str> = earlier.flat_map(ottla_prose::LearningPath::ids).collect();
            for id in path.ids() {
                for needed in Lesson::by_id(id).unwrap().needs {
                    assert!(taken.contains(&needed.as_str()), "path {}: {id} needs {needed}", path.id);
                }
                taken.push(id);
            }
        }
    }
}
