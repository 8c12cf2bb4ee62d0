//! Counts the requirements that a check has found to be met.

use crate::protocol::{CheckOutcome, CheckReport, RequirementReport};

/// Whether all runs of a requirement have passed.
pub fn is_met(requirement: &RequirementReport) -> bool {
    requirement.runs.iter().all(|outcome| *outcome == CheckOutcome::Passed)
}

/// The number of requirements that are met.
pub fn count_met(report: &CheckReport) -> usize {
    report.requirements.iter().filter(|requirement| is_met(requirement)).count()
}
