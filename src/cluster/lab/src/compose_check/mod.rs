//! Checks a Compose file: runs it in a lab of its own, connects test clients, traces a failure to its line, and tries a fix on a
//! copy.
//!
//! The verdict comes from what the servers and clients did, and the file's text is used to explain it. A few failures
//! that the lab cannot reproduce are found in the text alone (`diagnosis/static_checks.rs`).

mod clients;
mod diagnosis;
mod fix;
mod listeners;
mod notes;
mod probe;
mod repair;
mod report;
mod spelling;
mod summary;
mod trial;

pub(crate) use notes::version_note;
pub use report::{
    AttemptStep, ChangedLine, CheckedContainer, CheckedListener, ClientAttempt, ComposeFix, ComposeNote,
    ComposeProblem, ComposeReport, ComposeVerdict, ListenerPlace, SkippedService,
};

use ottla_compose::Inputs;
use trial::Trial;

/// Runs a Compose file in a new lab and reports what works. The same input gives the same report.
pub fn check_compose(file: &[u8], inputs: &Inputs) -> ComposeReport {
    let trial = match Trial::run(file, inputs) {
        Ok(trial) => trial,
        Err(error) => return summary::refused(&error),
    };
    let finding = diagnosis::diagnose(&trial).map(|it| spelling::refine(file, inputs, &trial, &it).unwrap_or(it));
    let (fix, others) = finding.as_ref().and_then(|finding| fix::search(file, inputs, &trial, finding)).unzip();
    let mut report = summary::report(&trial, finding, fix);
    report.notes.splice(..0, others.into_iter().flatten());
    report
}

#[cfg(test)]
#[test]
fn typescript_declarations_are_current() {
    ottla_typescript::assert_current("www/types/compose.d.ts", &ottla_typescript::declarations::<ComposeReport>());
}
