//! The program in the browser window. It starts the UI and the engine's worker, and is itself started by `www/boot.js`.
//!
//! The engine never runs here, and reading a lesson or typing does not need it. Modules that require a browser are
//! compiled only for wasm; the rest are tested natively.

#[cfg(target_arch = "wasm32")]
mod automation;
#[cfg(target_arch = "wasm32")]
pub mod client;
pub mod failures;
pub mod framed;
pub mod last_run;
#[cfg(target_arch = "wasm32")]
mod queries;
#[cfg(target_arch = "wasm32")]
mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}
#[cfg(target_arch = "wasm32")]
pub mod page;
#[cfg(target_arch = "wasm32")]
mod page_cache;
#[cfg(target_arch = "wasm32")]
mod update;
#[cfg(target_arch = "wasm32")]
pub mod visibility;
