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
