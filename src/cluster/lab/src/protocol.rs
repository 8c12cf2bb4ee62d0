//! The inputs that a lab accepts and the views that it returns. The types are defined in a separate crate, so that the
//! page does not depend on the engine.

pub use ottla_view::*;
