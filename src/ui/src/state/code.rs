//! The page's part of the Code view: the lesson's starter code, and whether a run of Test under faults is shown.

use super::{Effect, State, apply::engine, watch::Moments};
use crate::{protocol::CodeRequest, shared::Shared};
use ottla_prose::{Block, CodeFile};
use ottla_view::EventLine;

/// A test run that is shown, and what the page needs to return to the learner's own run.
#[derive(Clone, Debug)]
pub(super) struct TestRun {
    /// `None` while the learner's own run is coming back.
    seed: Option<u32>,
    own_events: Shared<Vec<EventLine>>,
    own_moments: Moments,
}

impl State {
    /// The source files of the open lesson.
    pub(super) fn code_files(&self) -> &[CodeFile] {
        match self.blocks.last() {
            Some(Block::Code(files)) => files,
            _ => &[],
        }
    }

    /// Sends the starter code, which only the lesson's text has.
    pub(super) fn send_starters(&self) -> Option<Effect> {
        let starters: Vec<_> = self.code_files().iter().map(|file| (file.name.clone(), file.starter.clone())).collect();
        (!starters.is_empty()).then(|| engine(CodeRequest::Starters(starters)))
    }

    /// The seed of the test run that is shown.
    pub fn test_run(&self) -> Option<u32> {
        self.test_run.as_ref()?.seed
    }

    /// The engine is about to switch to a test run, or back from one.
    pub(super) fn handle_test_run(&mut self, seed: Option<u32>) {
        let (own_events, own_moments) = (self.events.clone(), self.moments);
        self.test_run.get_or_insert(TestRun { seed, own_events, own_moments }).seed = seed;
    }

    /// The engine has switched to another run. Restores the event log if that is the learner's own again.
    pub(super) fn restore_own_run(&mut self) {
        if let Some(run) = self.test_run.take_if(|run| run.seed.is_none()) {
            (self.events, self.moments) = (run.own_events, run.own_moments);
        }
    }
}
