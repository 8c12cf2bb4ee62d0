//! Tests that run both in a window and in a worker.

mod locks;
mod store;
