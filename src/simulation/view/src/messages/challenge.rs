//! Messages about a challenge and the check of its solution. In their texts, code is between backticks.

use serde::{Deserialize, Serialize};

/// A request about the open challenge. [`super::CodeRequest::CloseTestRun`] closes a run that was opened.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChallengeRequest {
    /// Checks the lab at the newest moment of the learner's run.
    StartCheck,
    /// Stops the check in progress.
    CancelCheck,
    /// Shows a failed run of the last check instead of the learner's own run.
    OpenCheckRun {
        /// The requirement, from 0.
        requirement: u32,
        /// Its run, from 0.
        run: u32,
    },
}

/// An update about the open challenge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChallengeUpdate {
    /// The variant that is open. It is sent once for each lab.
    Variant(Box<ChallengeVariant>),
    /// The state of the check, after each of its runs; `None` if it was cancelled.
    Check(Option<CheckReport>),
    /// A run of the check is shown. This follows [`super::CodeUpdate::TestRun`] and the run's own updates.
    CheckRunOpened {
        /// The first terminal that the check opened. The earlier ones are copies of the learner's.
        first_terminal: u32,
    },
}

/// The texts that depend on a variant's cause. The window decides when to reveal them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChallengeVariant {
    /// Its number, from 1.
    pub number: u32,
    /// The hints, in order.
    pub hints: Vec<String>,
    /// What was wrong, and how to find and fix it.
    pub explanation: String,
    /// The commands of one solution.
    pub solution: Vec<String>,
    /// This lab has passed a check before.
    pub is_solved: bool,
    /// The lab recovered from its disks, which ended the incident. It must be restarted before it can be checked.
    pub is_interrupted: bool,
}

/// The results of a check, finished or not.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckReport {
    /// One for each requirement, in order.
    pub requirements: Vec<RequirementReport>,
}

/// The runs that test one requirement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequirementReport {
    /// The requirement.
    pub text: String,
    /// How it is tested, such as "One broker killed in each run".
    pub method: String,
    /// Its runs.
    pub runs: Vec<CheckOutcome>,
}

/// The outcome of one run of a check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CheckOutcome {
    /// The run has not ended yet.
    Pending,
    /// The requirement held.
    Passed,
    /// The requirement did not hold, and this is what happened.
    Failed(String),
}

impl CheckReport {
    /// The outcomes of all runs.
    pub fn outcomes(&self) -> impl Iterator<Item = &CheckOutcome> {
        self.requirements.iter().flat_map(|requirement| &requirement.runs)
    }

    /// Whether every run has ended.
    pub fn is_finished(&self) -> bool {
        self.outcomes().all(|outcome| *outcome != CheckOutcome::Pending)
    }

    /// Whether every run has passed.
    pub fn is_passed(&self) -> bool {
        self.outcomes().all(|outcome| *outcome == CheckOutcome::Passed)
    }
}
