//! Predicates about the result of Test under faults. They consider only the test of the lab's current files.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_view::Violation;
use serde::Deserialize;

/// A predicate about the test of the learner's code.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum TestPredicate {
    /// The current code passed every run of the test. An edit resets the goal, unless its step is finished.
    TestPassed {},
    /// The test of the current code found `violation`, or any violation if none is given.
    TestFound {
        /// The violation, such as `lost`.
        #[serde(default)]
        violation: Option<Violation>,
    },
    /// The learner opened the failing run of the current code.
    FailingRunOpened {},
}

impl TestPredicate {
    pub(super) fn describe(&self) -> String {
        match self {
            TestPredicate::TestPassed {} => msg!(goal_holds_test_passed),
            TestPredicate::TestFound { .. } => msg!(goal_holds_test_found),
            TestPredicate::FailingRunOpened {} => msg!(goal_holds_failing_run_opened),
        }
        .to_owned()
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        let Some(result) = &facts.test else { return Verdict::Missing(msg!(goal_code_not_tested).to_owned()) };
        let (is_met, missing) = match self {
            TestPredicate::TestPassed {} => (result.passed, msg!(goal_test_failed)),
            _ if result.passed => (false, msg!(goal_test_has_no_failure)),
            TestPredicate::TestFound { violation } => (result.has_found(*violation), msg!(goal_test_found_other)),
            TestPredicate::FailingRunOpened {} => (result.opened, msg!(goal_failing_run_not_opened)),
        };
        done_if(is_met, || missing.to_owned())
    }
}
