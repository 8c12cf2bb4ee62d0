//! Deprecated names, for code that was written against earlier releases.
#![allow(deprecated)]

use crate::last_run::LastRun;
use ottla_view::messages::FromEngine;

impl LastRun {
    /// Like [`LastRun::record`], with an ungrouped message.
    #[deprecated(note = "use `LastRun::record`")]
    pub fn hear(&mut self, message: &FromEngine) {
        self.record(&message.into());
    }
}

#[cfg(target_arch = "wasm32")]
/// The former name of [`WorkerFailure`](crate::client::WorkerFailure).
#[deprecated(note = "renamed to `WorkerFailure`")]
pub type Death = crate::client::WorkerFailure;

#[cfg(target_arch = "wasm32")]
/// The former name of [`visibility`](crate::visibility).
#[deprecated(note = "renamed to `visibility`")]
pub mod sight {
    pub use crate::visibility::*;
}

#[cfg(target_arch = "wasm32")]
impl<In: serde::Serialize> crate::client::Client<In> {
    /// The former name of [`Self::send_when_resolved`].
    #[deprecated(note = "renamed to `send_when_resolved`")]
    pub fn hand(&self, start: js_sys::Promise) {
        self.send_when_resolved(start);
    }
}

#[cfg(target_arch = "wasm32")]
/// The former name of [`post_to_parent`](crate::framed::post_to_parent).
#[deprecated(note = "renamed to `post_to_parent`")]
pub fn tell(message: &serde_json::Value) {
    crate::framed::post_to_parent(message);
}
