//! Judges a scenario by the last value of each output key.

use super::{Outcome, Status, table::Table};
use crate::{
    app_test::{
        Test, TestError,
        baseline::Baseline,
        explain::explain_total,
        output::RESULTS,
        totals::{Change, Difference, Totals},
        verdict::{Recording, Verdict},
    },
    messages::msg,
};

fn differences(test: &Test, baseline: &Baseline, recording: &Recording, change: Change) -> Vec<Difference> {
    let all = baseline.totals.iter().flat_map(|expected| expected.differences(&recording.totals(test)));
    all.filter(|difference| difference.change == change).collect()
}

impl Outcome {
    /// The verdict with `--compare final`. `missed` is why the fault did not happen.
    pub(super) fn judge_totals(
        &mut self,
        test: &Test,
        baseline: &Baseline,
        recording: &Recording,
        missed: Option<String>,
    ) -> Result<(), TestError> {
        let [lower, mut higher, mut other] =
            [Change::Lower, Change::Higher, Change::Other].map(|change| differences(test, baseline, recording, change));
        let seen = &recording.seen;
        let is_unfinished = |record: &usize| match baseline.behavior.commits {
            true => !seen.offsets.is_passed(*record) || recording.in_transit.contains(record),
            false => seen.pace.deliveries(*record) == 0,
        };
        let count = (0..test.input.records.len()).filter(is_unfinished).count();
        if recording.bad_record.is_some() {
            // The application may count the additional record.
            (higher, other) = Default::default();
        }
        if count > 0 && !lower.is_empty() {
            if recording.bad_record.is_some() {
                self.note_blocked(count);
                self.status = Status::Passed;
            } else {
                self.is_stuck |= missed.is_none();
                self.explanation = missed.unwrap_or_else(|| msg!(test_totals_unfinished, count));
            }
        } else if let Some(difference) = other.first() {
            let (key, (expected, found)) = (&difference.key, difference.values());
            let hint = if difference.topic == RESULTS { msg!(test_totals_line) } else { "" };
            let reason = format!("{} {hint}", msg!(test_totals_other, key, found, expected));
            return Err(TestError::Incomparable(reason.trim_end().to_owned()));
        } else if !lower.is_empty() {
            self.show_totals(baseline, recording, &lower);
        } else if let Some(reason) = missed {
            self.explanation = reason;
        } else if !higher.is_empty() {
            self.show_totals(baseline, recording, &higher);
            self.allow_duplicates(test);
        } else {
            (self.status, self.headline) = (Status::Passed, msg!(test_headline_totals_equal, total = keys(baseline)));
        }
        Ok(())
    }

    /// Fails if every record has its output, but a running total in it is too low. Returns whether it is.
    pub(super) fn has_lower_totals(
        &mut self,
        test: &Test,
        baseline: &Baseline,
        recording: &Recording,
        verdict: &Verdict,
    ) -> bool {
        let is_complete =
            recording.bad_record.is_none() && verdict.waiting.is_empty() && verdict.dead_letters.is_empty();
        let lower = if is_complete { differences(test, baseline, recording, Change::Lower) } else { Vec::new() };
        self.show_totals(baseline, recording, &lower);
        if !lower.is_empty() {
            self.fix = format!("{} {}", self.fix, msg!(test_fix_not_a_total));
        }
        !lower.is_empty()
    }

    fn show_totals(&mut self, baseline: &Baseline, recording: &Recording, differences: &[Difference]) {
        let Some(example) = differences.iter().find(|it| it.fall.is_some()).or(differences.first()) else { return };
        let (count, total, is_loss) = (differences.len(), keys(baseline), example.change == Change::Lower);
        (self.count, self.headline) = match is_loss {
            true => (msg!(test_count_lower, count), msg!(test_headline_lower, count, total)),
            false => (msg!(test_count_higher, count), msg!(test_headline_higher, count, total)),
        };
        self.fail(is_loss, explain_total(recording, example), recording);
        self.table = Some(Table::of_totals(differences));
    }
}

fn keys(baseline: &Baseline) -> usize {
    baseline.totals.as_ref().map_or(0, Totals::keys)
}
