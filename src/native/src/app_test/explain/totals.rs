//! What was seen of a key whose last value is too low or too high.

use super::Explanation;
use crate::{
    app_test::{
        history::{Incident, WriteOutcome},
        totals::{Change, Difference},
        verdict::Recording,
        words::output_name,
    },
    messages::msg,
};
use ottla_causes::Diagnosis;

pub(crate) fn explain_total(recording: &Recording, difference: &Difference) -> Explanation {
    let (seen, (expected, found)) = (&recording.seen, difference.values());
    let result =
        msg!(test_total_differs, key = &difference.key, output = output_name(&difference.topic), found, expected);
    let repeated = seen.offsets.records.keys().filter(|record| seen.pace.deliveries(**record) > 1).count();
    let has_failover = seen.incidents().any(|incident| matches!(incident, Incident::BrokerKilled(_)));
    let refusal = seen.writes().find_map(|write| match write.outcome {
        WriteOutcome::Refused(error) if !error.is_retriable() => Some(error.name()),
        _ => None,
    });
    let (evidence, diagnosis) = if difference.change == Change::Higher {
        match repeated {
            0 => (None, Diagnosis::Unknown),
            count => (Some(msg!(test_seen_redelivered, count)), Diagnosis::CountedAgain),
        }
    } else if let Some((from, to)) = &difference.fall {
        (Some(msg!(test_seen_fall, from, to)), Diagnosis::StateLost)
    } else if seen.incidents().any(|incident| *incident == Incident::Outage) {
        (Some(msg!(test_seen_outage).to_owned()), Diagnosis::SkippedAfterError)
    } else if let Some(write) = seen.writes().find(|write| write.acks >= 0 && has_failover) {
        let diagnosis = if write.acks == 0 { Diagnosis::AcksZero } else { Diagnosis::AcksOne };
        (Some(msg!(test_seen_failover).to_owned()), diagnosis)
    } else if let Some(error) = refusal {
        (Some(msg!(test_seen_refusals, error)), Diagnosis::IgnoredWriteError)
    } else {
        (None, Diagnosis::Unknown)
    };
    Explanation { evidence: [result].into_iter().chain(evidence).collect(), diagnosis, culprit: None }
}
