//! The failure of the application's database or of another service, by the commands of `--outage` and `--restore`.

use super::{FAULT_PERCENT, Trigger, missed, outlast_retries};
use crate::{
    app_test::{TestError, history::Incident, hook::Outage, output::Output, run::Run},
    messages::msg,
};
use std::time::Duration;

/// The time in which the output must stop.
const MIN_OUTAGE: Duration = Duration::from_secs(10);

fn output(run: &Run<'_>) -> Vec<Output> {
    run.outputs.iter().filter(|output| run.test.is_output(&output.topic)).cloned().collect()
}

pub(super) fn interrupt_service(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    let options = &run.test.options;
    let Some(commands) = options.outage_commands() else {
        return missed(msg!(test_missed_needs_outage));
    };
    run.try_refresh_output(options.timeout())?;
    let before = output(run);
    run.record(Incident::Outage);
    let outage = Outage::begin(run, commands)?;
    let (crashes, part) = (run.application.crashes.len(), run.send_part(FAULT_PERCENT)?);
    let is_affected = |run: &Run<'_>, record: usize| match () {
        () if run.test.sends() => run.seen.requests(record) > 0 && !run.seen.offsets.is_passed(record),
        () if options.compares_totals() => !run.seen.offsets.is_passed(record),
        () => run.baseline.shortfall(&run.tally, record).is_some(),
    };
    let has_finished = |run: &Run<'_>| {
        run.requests.is_idle() && run.missing().next().is_none() && !part.clone().any(|record| is_affected(run, record))
    };
    // A commit does not end the outage, because the application may still be retrying the committed records.
    run.wait(MIN_OUTAGE / 2, |run| !options.compares_totals() && has_finished(run))?;
    let halfway = output(run);
    run.wait(MIN_OUTAGE / 2, |run| !options.compares_totals() && has_finished(run))?;
    let has_worked = output(run) != halfway || (halfway != before && has_finished(run));
    let has_effect = run.application.crashes.len() > crashes || !has_worked;
    let is_waiting = |run: &Run<'_>| run.missing().any(|record| !run.seen.offsets.is_passed(record));
    // A commit shows that the application has given up, unless it commits first.
    if has_effect
        && (is_waiting(run) || !run.requests.is_idle())
        && let Some(time) = outlast_retries(run, crashes, |_| 0)?
        && is_waiting(run)
    {
        run.note(msg!(test_note_outlasted_outage, seconds = (time + MIN_OUTAGE).as_secs()));
    }
    outage.end(run)?;
    run.record(Incident::Restored);
    if has_effect { Ok(Trigger::Fired) } else { missed(msg!(test_missed_no_effect)) }
}
