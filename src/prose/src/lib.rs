//! The text of a lesson and the order of the course.
//!
//! The site displays them, and `ottla-lesson` checks them. This crate does not depend on the engine, so a lesson can be
//! read without loading it.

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
