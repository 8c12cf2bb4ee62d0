//! The page's program in the window: the components, and the engine's worker that serves them.
//!
//! Serves `www/boot.js`, which starts it. Invariant: no engine runs here, and none is needed to read a lesson or to type. What needs a
//! browser exists in the wasm build only; the rest is tested natively.

#[cfg(target_arch = "wasm32")]
pub mod client;
mod compat;
#[cfg(target_arch = "wasm32")]
mod console;
pub mod failures;
pub mod framed;
pub mod last_run;
#[cfg(target_arch = "wasm32")]
mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}
#[cfg(target_arch = "wasm32")]
mod newer;
#[cfg(target_arch = "wasm32")]
pub mod page;
#[cfg(target_arch = "wasm32")]
mod persistence;
#[cfg(target_arch = "wasm32")]
pub mod sight;
#[cfg(target_arch = "wasm32")]
pub mod tab_lock;
