//! The Python interpreter: Monty, a source rewriter and the modules that Ottla adds.
//!
//! Monty implements a subset of Python. To run ordinary programs on it, `rewrite` replaces the constructs that Monty lacks with
//! calls to a runtime written in Python (`python/_ottla.py`), `link` selects the library code that a program uses, and
//! [`Session`] runs the result from one call to the next.

mod convert;
mod exceptions;
pub mod host;
mod intrinsics;
mod limits;
mod link;
mod meter;
mod modules;
mod project;
mod rejection;
mod rewrite;
mod session;
mod start_cache;
mod tokens;

pub use limits::MAX_MEMORY;
pub use session::{LoadError, Session};
