//! The program in the page's dedicated worker: a lab, its clock and its storage.
//!
//! `www/worker.js` starts it. It contains no Kafka logic. Code that needs a browser exists only in the wasm build; the
//! rest is tested natively.

pub mod engine;
#[cfg(target_arch = "wasm32")]
pub mod host;
#[cfg(target_arch = "wasm32")]
pub mod port;
pub mod store;
#[cfg(target_arch = "wasm32")]
pub mod tab_lock;

#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "some messages are used only in the browser"))]
mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}
