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
