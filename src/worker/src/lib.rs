//! The engine's program in the page's dedicated worker: a lab, its clock, and what is kept of it.
//!
//! Serves `www/worker.js`, which starts it. Invariant: it decides nothing about Kafka. What needs a browser exists in the wasm build only;
//! the rest is tested natively.

mod compat;
pub mod engine;
#[cfg(target_arch = "wasm32")]
pub mod host;
#[cfg(target_arch = "wasm32")]
pub mod port;
pub mod store;

#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "some messages are used only in the browser"))]
mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}
