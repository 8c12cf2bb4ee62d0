//! Why a request of `--send` lacks its event or its result.

use super::{ExampleRecord, Explanation};
use crate::{
    app_test::{
        history::{Incident, WriteOutcome},
        output::RESULTS,
    },
    messages::msg,
};
use ottla_causes::Diagnosis;

impl ExampleRecord<'_> {
    pub(super) fn explain_request_loss(self) -> Explanation {
        let (id, output) = (self.key(), self.topic());
        let last = self.writes().filter(|(_, write)| write.topic == output || output == RESULTS).last();
        let is_accepted = self.recording.seen.offsets.is_passed(self.record);
        let has_results = self.test.options.results.is_some();
        let is_ended = self.incidents().any(|(_, incident)| {
            matches!(incident, Incident::KilledBeforeWrite | Incident::KilledAfterWrite | Incident::Exited(_))
        });
        let is_killed = self.incidents().any(|(_, incident)| *incident == Incident::KilledBeforeWrite);
        let gap = match (output, is_accepted) {
            (RESULTS, true) => msg!(test_request_not_stored, id),
            (RESULTS, false) => msg!(test_request_event_only, id),
            (_, true) => msg!(test_request_no_event, id, output),
            (_, false) => msg!(test_request_result_only, id, output),
        };
        let seen = match last.map(|(_, write)| write.outcome) {
            _ if output == RESULTS && is_ended => msg!(test_request_ended_after).to_owned(),
            _ if output == RESULTS => msg!(test_request_write_stored).to_owned(),
            Some(WriteOutcome::Refused(error)) => msg!(test_request_refused, error = error.name()),
            Some(WriteOutcome::Unanswered) if is_killed => msg!(test_request_killed).to_owned(),
            Some(WriteOutcome::Unanswered) => msg!(test_request_unanswered).to_owned(),
            Some(WriteOutcome::Aborted) => msg!(test_request_aborted).to_owned(),
            None => msg!(test_request_never_sent).to_owned(),
            Some(_) => return self.unexplained(),
        };
        let diagnosis = if has_results { Diagnosis::DualWrite } else { Diagnosis::AnsweredEarly };
        Explanation { evidence: vec![gap, seen], diagnosis, culprit: last.map(|(at, _)| at) }
    }
}
