//! Explains a failing run in a few sentences, and chooses the time and the line at which to open it.

use super::{
    Conclusion, RecordKind, TestOutput, TestSpec,
    checker::Breach,
    effects::Part,
    run::{End, Run},
    setup::Checkpoint,
    story::{Moment, MomentKind, Story},
};
use crate::{
    messages::msg,
    protocol::{CodePlace, FailingRun, LineNote, Violation},
};
use ottla_shell::python::{Outcome, Position};
use ottla_world::Time;

/// The maximum number of program events in an explanation. Faults are always included.
const MAX_MOMENTS: usize = 7;
/// The most characters that are quoted from an effect.
const MAX_QUOTE_CHARS: usize = 80;

/// The parts of a [`FailingRun`] that depend on the violation.
#[derive(Debug, Default)]
struct Account {
    moments: Vec<Moment>,
    conclusion: Vec<String>,
    /// The line to open, and a time at which the program is there.
    focus: Option<(CodePlace, Time)>,
    output: String,
    /// When the violation was found, if that was before the end of the run.
    until: Option<Time>,
}

/// Explains a finished run; `None` if it passed.
pub(super) fn explain(run: &Run, checkpoint: &Checkpoint, spec: &TestSpec) -> Option<FailingRun> {
    let breach = run.verdict(checkpoint, spec).into_iter().next()?;
    let story = Story { run, checkpoint, spec };
    let mut account = match (run.end, breach.violation, breach.records.first()) {
        (Some(End::Crashed(execution)), ..) => crash(story, execution),
        (_, _, Some(record)) => about_record(story, breach.violation, *record),
        (_, Violation::Stuck, _) => hang(story),
        (_, Violation::Uncommitted, _) => Account { conclusion: uncommitted(story), ..Account::default() },
        (_, Violation::Unavailable | Violation::NotShared, _) => unmet_requirement(run),
        _ => no_output(story),
    };
    account.moments.extend(
        story.faults().chain(story.scenario()).filter(|moment| account.until.is_none_or(|until| moment.at < until)),
    );
    account.moments.sort_by_key(|moment| moment.at);
    let last = |kind| {
        account.moments.iter().rev().filter(|moment| moment.kind == kind).find_map(|moment| moment.place.clone())
    };
    let kinds = [MomentKind::Fault, MomentKind::Effect, MomentKind::Commit, MomentKind::Receipt];
    let focus = account.focus.clone().or_else(|| kinds.into_iter().find_map(last));
    let mut notes: Vec<LineNote> = Vec::new();
    for note in account.moments.iter().filter_map(Moment::note) {
        match notes.iter_mut().find(|other| (&other.file, other.line) == (&note.file, note.line)) {
            Some(other) => other.text = format!("{} {}", other.text, note.text),
            None => notes.push(note),
        }
    }
    Some(FailingRun {
        seed: run.seed,
        violation: breach.violation,
        summary: summary(run, &breach),
        explanation: account.moments.into_iter().map(|moment| moment.sentence).chain(account.conclusion).collect(),
        output: account.output,
        at_us: focus
            .as_ref()
            .map_or(account.until.map_or(run.lab.now().as_micros(), |at| at.as_micros() - 1), |(_, at)| at.as_micros()),
        place: focus.map(|(place, _)| place),
        notes,
        journal: run.lab.journal().to_text(),
    })
}

fn summary(run: &Run, breach: &Breach) -> String {
    let count = breach.records.len();
    let outcome = match breach.violation {
        Violation::Lost => msg!(test_summary_lost, count),
        Violation::Duplicated => msg!(test_summary_duplicated, count),
        Violation::Reordered => msg!(test_summary_reordered, count),
        Violation::NotDeadLettered | Violation::Unexpected => msg!(test_summary_misplaced, count),
        Violation::SetupFailed | Violation::Crashed => msg!(test_runs_crashed).to_owned(),
        Violation::Stuck => msg!(test_runs_stuck).to_owned(),
        Violation::NoOutput => msg!(test_runs_no_output).to_owned(),
        Violation::Uncommitted => msg!(test_runs_uncommitted).to_owned(),
        Violation::Altered => msg!(test_runs_altered).to_owned(),
        Violation::Unavailable => msg!(test_runs_unavailable).to_owned(),
        Violation::NotShared => msg!(test_runs_not_shared).to_owned(),
    };
    msg!(test_summary, seed = run.seed, faults = run.faults(), outcome)
}

/// Where the effects belong, as the object of a sentence.
fn output_name(spec: &TestSpec) -> String {
    match &spec.output {
        TestOutput::Ledger => msg!(test_output_ledger).to_owned(),
        TestOutput::Index(name) => msg!(test_output_index, name),
        TestOutput::Topic(name) => msg!(test_output_topic, name),
    }
}

fn about_record(story: Story<'_>, violation: Violation, record: usize) -> Account {
    let (checker, records) = (story.run.checker(story.checkpoint), &story.checkpoint.records);
    let (id, output) = (&records[record].id, output_name(story.spec));
    let topic = story.spec.dead_letters.as_deref().unwrap_or_default();
    let mut moments = story.record_moments(record);
    let conclusion = match violation {
        Violation::Duplicated => {
            // What is committed after the last effect explains nothing.
            let last = moments.iter().filter(|moment| moment.kind == MomentKind::Effect).map(|moment| moment.at).max();
            moments.retain(|moment| last.is_none_or(|last| moment.at <= last));
            if moments.is_empty() {
                moments.extend(first_failed_delivery(story));
            }
            duplicate(story, record, &moments)
        }
        Violation::Reordered => {
            let other = checker.overtaken_by(record).unwrap_or(record);
            moments.extend(story.record_moments(other));
            moments.retain(|moment| moment.kind == MomentKind::Effect);
            moments.extend(first_failed_delivery(story));
            reordering(story, record, other)
        }
        Violation::NotDeadLettered => vec![msg!(test_not_dead_lettered, id, topic)],
        Violation::Unexpected if records[record].kind == RecordKind::Valid => {
            vec![msg!(test_valid_dead_lettered, id, topic)]
        }
        Violation::Unexpected => vec![msg!(test_unexpected_output, id, output)],
        Violation::Altered => vec![match checker.altered(record) {
            Some(Part::Amount) => msg!(test_altered_amount, id, value = &records[record].value),
            Some(Part::Key) => msg!(test_altered_key, id, key = records[record].key.as_deref().unwrap_or_default()),
            Some(Part::Headers) => msg!(test_no_header, id),
            Some(Part::Value) | None => msg!(test_altered_value, id, value = &records[record].value),
        }],
        _ => loss(story, record, &moments),
    };
    moments.sort_by_key(|moment| moment.at);
    moments.truncate(MAX_MOMENTS);
    Account { moments, conclusion, ..Account::default() }
}

fn first_failed_delivery(story: Story<'_>) -> Option<Moment> {
    (0..story.run.supervisor.executions.len()).find_map(|execution| story.failed_delivery(execution))
}

fn loss(story: Story<'_>, record: usize, moments: &[Moment]) -> Vec<String> {
    let (id, output) = (&story.checkpoint.records[record].id, output_name(story.spec));
    let has = |kind| moments.iter().any(|moment| moment.kind == kind);
    let positions = story.positions(record);
    let is_reported = story.run.effects.reported.contains(&record);
    let mut all = vec![match positions.first() {
        Some(Position { topic, partition, offset }) if !has(MomentKind::Receipt) => {
            msg!(test_never_received, id, topic, partition, offset)
        }
        Some(_) if has(MomentKind::Commit) => Conclusion::LostAfterCommit { id, output: &output }.to_string(),
        None if has(MomentKind::Effect) && !matches!(story.spec.output, TestOutput::Topic(_)) => {
            msg!(test_lost_before_consumer, id, output)
        }
        _ => Conclusion::Lost { id, output: &output }.to_string(),
    }];
    all.extend(story.spec.failure_file.as_ref().map(|file| match is_reported {
        true => msg!(test_reported_without_fault, file),
        false => msg!(test_not_reported, file),
    }));
    all
}

fn duplicate(story: Story<'_>, record: usize, moments: &[Moment]) -> Vec<String> {
    let (id, output) = (&story.checkpoint.records[record].id, output_name(story.spec));
    let count = story.run.checker(story.checkpoint).outputs(record).count();
    let number = |kind| moments.iter().filter(|moment| moment.kind == kind).count();
    let is_topic = matches!(story.spec.output, TestOutput::Topic(_));
    let cause = if story.positions(record).len() > 1 {
        Some(msg!(test_twice_in_topic, id))
    } else if number(MomentKind::Receipt) > 1 {
        Some(Conclusion::Redelivered.to_string())
    } else if is_topic && number(MomentKind::Effect) != 1 && first_failed_delivery(story).is_some() {
        Some(msg!(test_failed_but_written).to_owned())
    } else {
        (is_topic && number(MomentKind::Effect) == 1).then(|| Conclusion::Retried.to_string())
    };
    let is_unanswered = story.spec.output == TestOutput::Ledger && number(MomentKind::Effect) < count;
    let unanswered = is_unanswered.then(|| msg!(test_unanswered_charge).to_owned());
    unanswered
        .into_iter()
        .chain(cause)
        .chain([Conclusion::Duplicated { id, output: &output, count }.to_string()])
        .collect()
}

fn reordering(story: Story<'_>, record: usize, other: usize) -> Vec<String> {
    let (checker, records) = (story.run.checker(story.checkpoint), &story.checkpoint.records);
    let (id, later, key) =
        (&records[record].id, &records[other].id, records[record].key.as_deref().unwrap_or_default());
    let in_output = |record| checker.outputs(record).next().map(|effect| effect.partition);
    let in_source = |record| story.positions(record).first().map(|position| position.partition);
    let is_split = in_output(record) != in_output(other);
    let mut all = Vec::new();
    all.extend((is_split || in_source(record) != in_source(other)).then(|| msg!(test_key_split, id, later, key)));
    all.extend((!is_split).then(|| msg!(test_reordered, id, later, key, output = output_name(story.spec))));
    let is_swapped = story
        .positions(record)
        .first()
        .zip(story.positions(other).first())
        .is_some_and(|(first, second)| first.partition == second.partition && second.offset < first.offset);
    all.extend(is_swapped.then(|| msg!(test_overtaken_in_log).to_owned()));
    all
}

fn stderr(story: Story<'_>, execution: usize) -> String {
    String::from_utf8_lossy(&story.run.supervisor.executions[execution].stderr).into_owned()
}

fn crash(story: Story<'_>, execution: usize) -> Account {
    let (process, who) = (&story.run.supervisor.executions[execution], story.execution_name(execution));
    let ending = process.status.as_ref().and_then(|status| status.ending.as_ref());
    let (at, code) = process.exit.unwrap_or((story.run.lab.now(), 1));
    let line = ending.and_then(|ending| ending.line);
    let sentence = match (ending.and_then(|ending| ending.error.as_ref()), line) {
        (Some(error), Some(line)) => msg!(test_ends_with_exception, who, line, error),
        _ => msg!(test_exits, who, code),
    };
    let remark = if story.run.supervisor.failures.len() > 1 {
        Some(msg!(test_keeps_failing))
    } else {
        (code == 0).then_some(msg!(test_must_keep_running))
    };
    let focus = line.map(|line| (story.place(execution, line), at));
    Account {
        moments: vec![Moment { kind: MomentKind::Other, at, sentence, place: focus.clone() }],
        conclusion: remark.map(str::to_owned).into_iter().collect(),
        focus,
        output: stderr(story, execution),
        until: None,
    }
}

fn hang(story: Story<'_>) -> Account {
    let (run, now) = (story.run, story.run.lab.now());
    let seconds = now.millis_since(story.checkpoint.lab.now()) / 1000;
    let mut account = Account::default();
    if let Some(execution) = run.supervisor.hanging(story.spec, now).or_else(|| run.supervisor.running().next())
        && let Some(call) =
            run.supervisor.executions[execution].status.as_ref().and_then(|status| status.blocked.as_ref())
    {
        let sentence = msg!(
            test_still_blocked,
            who = story.execution_name(execution),
            seconds,
            line = call.line,
            name = story.call_name(execution, &call.name)
        );
        account.focus = Some((story.place(execution, call.line), now));
        account.moments.push(Moment { kind: MomentKind::Other, at: now, sentence, place: account.focus.clone() });
        account.output = stderr(story, execution);
    }
    account.conclusion.push(match run.checker(story.checkpoint).outstanding() {
        0 => msg!(test_must_exit).to_owned(),
        count => msg!(test_outstanding, count, total = story.checkpoint.records.len()),
    });
    if let Some((record, Position { topic, partition, offset })) = run.waiting(story.checkpoint, story.spec).pop_first()
    {
        let moments = story.record_moments(record);
        let is_received = moments.iter().any(|moment| moment.kind == MomentKind::Receipt);
        let advice = if is_received { msg!(test_not_redelivered) } else { msg!(test_check_subscription) };
        let id = &story.checkpoint.records[record].id;
        account.conclusion.push(Conclusion::StillWaiting { id, topic: &topic, partition, offset }.to_string());
        account.conclusion.extend(run.supervisor.hanging(story.spec, now).is_none().then(|| advice.to_owned()));
        account.moments.extend(moments.into_iter().take(MAX_MOMENTS));
    }
    account
}

fn unmet_requirement(run: &Run) -> Account {
    let Some((_, at, why)) = &run.director.finding else { return Account::default() };
    Account { conclusion: vec![why.clone()], until: Some(*at), ..Account::default() }
}

fn no_output(story: Story<'_>) -> Account {
    let executions = 0..story.run.supervisor.executions.len();
    let has_received = executions
        .clone()
        .flat_map(|execution| story.calls(execution))
        .any(|call| matches!(call.outcome, Outcome::Received(_)));
    let output = output_name(story.spec);
    let waiting = story.run.waiting(story.checkpoint, story.spec).pop_first();
    let mut conclusion =
        vec![match (&story.run.effects.unknown, waiting.map(|(_, at)| at.topic).or(story.spec.input.topic.clone())) {
            (Some(text), _) => {
                msg!(test_unknown_effect, output, text = text.chars().take(MAX_QUOTE_CHARS).collect::<String>())
            }
            (None, Some(topic)) if !has_received => msg!(test_nothing_received, topic),
            (None, _) => msg!(test_nothing_written, output),
        }];
    conclusion.extend(story.checkpoint.records.first().map(|record| msg!(test_first_record, value = &record.value)));
    Account { conclusion, output: executions.map(|execution| stderr(story, execution)).collect(), ..Account::default() }
}

fn uncommitted(story: Story<'_>) -> Vec<String> {
    let group = story.spec.group.as_deref().unwrap_or_default();
    let first = story.run.uncommitted(story.spec).into_iter();
    let first = first.map(|(Position { topic, partition, offset: end }, committed)| match committed {
        Some(offset) => msg!(test_committed_behind, group, topic, partition, offset, end),
        None => msg!(test_never_committed, group, topic, partition, end),
    });
    first.chain([msg!(test_would_be_redelivered).to_owned()]).collect()
}
