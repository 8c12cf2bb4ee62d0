//! The text of a lesson, and the order of the course.
//!
//! Serves the page, which shows lessons, and the crate `ottla-lesson`, which proves them. Invariant: nothing here knows an engine: a
//! page that is read needs none.

mod block;
mod body;
mod check;
mod course;
mod deed;
mod definitions;
mod prose;
mod scene;

pub use block::{Block, DocLink, Given, Reference, StepHead};
pub use body::blocks;
pub use check::{Outcome, TaskCheck};
pub use course::{Chapter, LearningPath, course, paths};
#[allow(deprecated)]
pub use deed::does;
pub use deed::tool;
pub use definitions::Definitions;
pub use prose::{Prose, halves};
pub use scene::{MARKS, Mark, PLACES, Place, PlaceError, Scene, Show};
