//! Tests of `Session`, on a minimal engine.

mod calls;
mod cpython;
mod engine;
mod imports;
mod refusals;
