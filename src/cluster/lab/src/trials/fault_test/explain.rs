//! Explains a failing run in a few sentences, and chooses the time and the line at which to open it.

use super::{
    Conclusion, RecordKind, TestOutput, TestSpec, cause,
    checker::Breach,
    effects::Part,
    run::{End, Run},
    setup::Checkpoint,
    timeline::{RunEvent, RunEventKind, Timeline},
};
use crate::messages::msg;
use ottla_causes::Diagnosis;
use ottla_shell::python::{Outcome, Position};
use ottla_view::{CodePlace, FailingRun, LineNote, Violation};
use ottla_world::Time;

/// The maximum number of program events in an explanation. Faults are always included.
const MAX_EVENTS: usize = 7;
/// The maximum number of characters quoted from an effect.
const MAX_QUOTE_CHARS: usize = 80;

/// The parts of a [`FailingRun`] that depend on the violation.
#[derive(Debug, Default)]
struct Explanation {
    events: Vec<RunEvent>,
    conclusion: Vec<String>,
    /// The cause, if the programs' calls show it.
    diagnosis: Option<Diagnosis>,
    /// The line to open, and a time at which the program is there.
    focus: Option<(CodePlace, Time)>,
    output: String,
    /// When the violation was found, if that was before the end of the run.
    until: Option<Time>,
}

/// Explains a finished run; `None` if it passed.
pub(super) fn explain(run: &Run, checkpoint: &Checkpoint, spec: &TestSpec) -> Option<FailingRun> {
    let breach = run.verdict(checkpoint, spec).into_iter().next()?;
    let timeline = Timeline { run, checkpoint, spec };
    let mut explanation = match (run.end, breach.violation, breach.records.first()) {
        (Some(End::Crashed(execution)), ..) => crash(timeline, execution),
        (_, _, Some(record)) => about_record(timeline, breach.violation, *record),
        (_, Violation::Stuck, _) => hang(timeline),
        (_, Violation::Uncommitted, _) => uncommitted(timeline),
        (_, Violation::Unavailable | Violation::NotShared, _) => unmet_requirement(run),
        _ => no_output(timeline),
    };
    explanation.events.extend(
        timeline
            .faults()
            .chain(timeline.scenario())
            .filter(|event| explanation.until.is_none_or(|until| event.at < until)),
    );
    explanation.events.sort_by_key(|event| event.at);
    if let Some(diagnosis) = explanation.diagnosis {
        explanation.conclusion.push(format!("{} {}", diagnosis.sentence(), diagnosis.advice(timeline.client())));
    }
    let last =
        |kind| explanation.events.iter().rev().filter(|event| event.kind == kind).find_map(|event| event.place.clone());
    let kinds = [RunEventKind::Fault, RunEventKind::Effect, RunEventKind::Commit, RunEventKind::Receipt];
    let focus = explanation.focus.clone().or_else(|| kinds.into_iter().find_map(last));
    let mut notes: Vec<LineNote> = Vec::new();
    for note in explanation.events.iter().filter_map(RunEvent::note) {
        match notes.iter_mut().find(|other| (&other.file, other.line) == (&note.file, note.line)) {
            Some(other) => other.text = format!("{} {}", other.text, note.text),
            None => notes.push(note),
        }
    }
    Some(FailingRun {
        seed: run.seed,
        violation: breach.violation,
        summary: summary(run, &breach),
        explanation: explanation.events.into_iter().map(|event| event.sentence).chain(explanation.conclusion).collect(),
        output: explanation.output,
        at_us: focus
            .as_ref()
            .map_or(explanation.until.map_or(run.lab.now().as_micros(), |at| at.as_micros() - 1), |(_, at)| {
                at.as_micros()
            }),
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

fn about_record(timeline: Timeline<'_>, violation: Violation, record: usize) -> Explanation {
    let (checker, records) = (timeline.run.checker(timeline.checkpoint), &timeline.checkpoint.records);
    let (id, output) = (&records[record].id, output_name(timeline.spec));
    let topic = timeline.spec.dead_letters.as_deref().unwrap_or_default();
    let mut events = timeline.events_for_record(record);
    let mut diagnosis = None;
    let conclusion = match violation {
        Violation::Duplicated => {
            // What is committed after the last effect explains nothing.
            let last = events.iter().filter(|event| event.kind == RunEventKind::Effect).map(|event| event.at).max();
            events.retain(|event| last.is_none_or(|last| event.at <= last));
            if events.is_empty() {
                events.extend(timeline.first_failed_delivery());
            }
            diagnosis = cause::of_duplicate(timeline, record, &events);
            duplicate(timeline, record, &events)
        }
        Violation::Reordered => {
            let other = checker.overtaken_by(record).unwrap_or(record);
            events.extend(timeline.events_for_record(other));
            events.retain(|event| event.kind == RunEventKind::Effect);
            events.extend(timeline.first_failed_delivery());
            diagnosis = cause::of_reordering(timeline, record, other);
            reordering(timeline, record, other)
        }
        Violation::NotDeadLettered => vec![msg!(test_not_dead_lettered, id, topic)],
        Violation::Unexpected if records[record].kind == RecordKind::Valid => {
            vec![msg!(test_valid_dead_lettered, id, topic)]
        }
        Violation::Unexpected => vec![msg!(test_unexpected_output, id, output)],
        Violation::Altered => vec![match checker.altered_part(record) {
            Some(Part::Amount) => msg!(test_altered_amount, id, value = &records[record].value),
            Some(Part::Key) => msg!(test_altered_key, id, key = records[record].key.as_deref().unwrap_or_default()),
            Some(Part::Headers) => msg!(test_no_header, id),
            Some(Part::Value) | None => msg!(test_altered_value, id, value = &records[record].value),
        }],
        _ => {
            diagnosis = cause::of_loss(timeline, record, &events);
            loss(timeline, record, &events)
        }
    };
    events.sort_by_key(|event| event.at);
    events.truncate(MAX_EVENTS);
    Explanation { events, conclusion, diagnosis, ..Explanation::default() }
}

fn loss(timeline: Timeline<'_>, record: usize, events: &[RunEvent]) -> Vec<String> {
    let (id, output) = (&timeline.checkpoint.records[record].id, output_name(timeline.spec));
    let has = |kind| events.iter().any(|event| event.kind == kind);
    let positions = timeline.positions(record);
    let is_reported = timeline.run.effects.reported.contains(&record);
    let mut all = vec![match positions.first() {
        Some(Position { topic, partition, offset }) if !has(RunEventKind::Receipt) => {
            msg!(test_never_received, id, topic, partition, offset)
        }
        None if has(RunEventKind::Effect) && !matches!(timeline.spec.output, TestOutput::Topic(_)) => {
            msg!(test_lost_before_consumer, id, output)
        }
        _ => Conclusion::Lost { id, output: &output }.to_string(),
    }];
    all.extend(timeline.spec.failure_file.as_ref().map(|file| match is_reported {
        true => msg!(test_reported_without_fault, file),
        false => msg!(test_not_reported, file),
    }));
    all
}

fn duplicate(timeline: Timeline<'_>, record: usize, events: &[RunEvent]) -> Vec<String> {
    let (id, output) = (&timeline.checkpoint.records[record].id, output_name(timeline.spec));
    let count = timeline.run.checker(timeline.checkpoint).outputs(record).count();
    let number = |kind| events.iter().filter(|event| event.kind == kind).count();
    let repetition = if timeline.positions(record).len() > 1 {
        Some(msg!(test_twice_in_topic, id))
    } else {
        (number(RunEventKind::Receipt) > 1).then(|| msg!(test_redelivered).to_owned())
    };
    let is_unanswered = timeline.spec.output == TestOutput::Ledger && number(RunEventKind::Effect) < count;
    let unanswered = is_unanswered.then(|| msg!(test_unanswered_charge).to_owned());
    unanswered
        .into_iter()
        .chain(repetition)
        .chain([Conclusion::Duplicated { id, output: &output, count }.to_string()])
        .collect()
}

fn reordering(timeline: Timeline<'_>, record: usize, other: usize) -> Vec<String> {
    let (checker, records) = (timeline.run.checker(timeline.checkpoint), &timeline.checkpoint.records);
    let (id, later, key) =
        (&records[record].id, &records[other].id, records[record].key.as_deref().unwrap_or_default());
    let in_output = |record| checker.outputs(record).next().map(|effect| effect.partition);
    let in_source = |record| timeline.positions(record).first().map(|position| position.partition);
    let is_split = in_output(record) != in_output(other);
    let mut all = Vec::new();
    all.extend((is_split || in_source(record) != in_source(other)).then(|| msg!(test_key_split, id, later, key)));
    all.extend((!is_split).then(|| msg!(test_reordered, id, later, key, output = output_name(timeline.spec))));
    all.extend(timeline.is_swapped(record, other).then(|| msg!(test_overtaken_in_log).to_owned()));
    all
}

fn stderr(timeline: Timeline<'_>, execution: usize) -> String {
    String::from_utf8_lossy(&timeline.run.supervisor.executions[execution].stderr).into_owned()
}

fn crash(timeline: Timeline<'_>, execution: usize) -> Explanation {
    let (process, program) = (&timeline.run.supervisor.executions[execution], timeline.execution_name(execution));
    let ending = process.status.as_ref().and_then(|status| status.ending.as_ref());
    let (at, code) = process.exit.unwrap_or((timeline.run.lab.now(), 1));
    let line = ending.and_then(|ending| ending.line);
    let sentence = match (ending.and_then(|ending| ending.error.as_ref()), line) {
        (Some(error), Some(line)) => msg!(test_ends_with_exception, who = program, line, error),
        _ => msg!(test_exits, who = program, code),
    };
    let remark = if timeline.run.supervisor.failures.len() > 1 {
        Some(msg!(test_keeps_failing))
    } else {
        (code == 0).then_some(msg!(test_must_keep_running))
    };
    let focus = line.map(|line| (timeline.place(execution, line), at));
    Explanation {
        events: vec![RunEvent { kind: RunEventKind::Other, at, sentence, place: focus.clone() }],
        conclusion: remark.map(str::to_owned).into_iter().collect(),
        focus,
        output: stderr(timeline, execution),
        ..Explanation::default()
    }
}

fn hang(timeline: Timeline<'_>) -> Explanation {
    let (run, now) = (timeline.run, timeline.run.lab.now());
    let seconds = now.millis_since(timeline.checkpoint.lab.now()) / 1000;
    let mut explanation = Explanation::default();
    if let Some(execution) = run.supervisor.hanging(timeline.spec, now).or_else(|| run.supervisor.running().next())
        && let Some(call) =
            run.supervisor.executions[execution].status.as_ref().and_then(|status| status.blocked.as_ref())
    {
        let sentence = msg!(
            test_still_blocked,
            who = timeline.execution_name(execution),
            seconds,
            line = call.line,
            name = timeline.call_name(execution, &call.name)
        );
        explanation.focus = Some((timeline.place(execution, call.line), now));
        explanation.events.push(RunEvent {
            kind: RunEventKind::Other,
            at: now,
            sentence,
            place: explanation.focus.clone(),
        });
        explanation.output = stderr(timeline, execution);
    }
    explanation.conclusion.push(match run.checker(timeline.checkpoint).outstanding() {
        0 => msg!(test_must_exit).to_owned(),
        count => msg!(test_outstanding, count, total = timeline.checkpoint.records.len()),
    });
    if let Some((record, Position { topic, partition, offset })) =
        run.waiting(timeline.checkpoint, timeline.spec).pop_first()
    {
        let events = timeline.events_for_record(record);
        let is_received = events.iter().any(|event| event.kind == RunEventKind::Receipt);
        let id = &timeline.checkpoint.records[record].id;
        explanation.conclusion.push(Conclusion::StillWaiting { id, topic: &topic, partition, offset }.to_string());
        match run.supervisor.hanging(timeline.spec, now) {
            Some(_) => {}
            None if is_received => explanation.diagnosis = Some(Diagnosis::NotRedelivered),
            None => explanation.conclusion.push(msg!(test_check_subscription).to_owned()),
        }
        explanation.events.extend(events.into_iter().take(MAX_EVENTS));
    }
    explanation
}

fn unmet_requirement(run: &Run) -> Explanation {
    let Some((_, at, reason)) = &run.director.finding else { return Explanation::default() };
    Explanation { conclusion: vec![reason.clone()], until: Some(*at), ..Explanation::default() }
}

fn no_output(timeline: Timeline<'_>) -> Explanation {
    let executions = 0..timeline.run.supervisor.executions.len();
    let has_received = executions
        .clone()
        .flat_map(|execution| timeline.calls(execution))
        .any(|call| matches!(call.outcome, Outcome::Received(_)));
    let output = output_name(timeline.spec);
    let waiting = timeline.run.waiting(timeline.checkpoint, timeline.spec).pop_first();
    let mut conclusion = vec![match (
        &timeline.run.effects.unknown,
        waiting.map(|(_, at)| at.topic).or(timeline.spec.input.topic.clone()),
    ) {
        (Some(text), _) => {
            msg!(test_unknown_effect, output, text = text.chars().take(MAX_QUOTE_CHARS).collect::<String>())
        }
        (None, Some(topic)) if !has_received => msg!(test_nothing_received, topic),
        (None, _) => msg!(test_nothing_written, output),
    }];
    conclusion.extend(timeline.checkpoint.records.first().map(|record| msg!(test_first_record, value = &record.value)));
    Explanation {
        conclusion,
        output: executions.map(|execution| stderr(timeline, execution)).collect(),
        ..Explanation::default()
    }
}

fn uncommitted(timeline: Timeline<'_>) -> Explanation {
    let group = timeline.spec.group.as_deref().unwrap_or_default();
    let first = timeline.run.uncommitted(timeline.spec).into_iter();
    let first = first.map(|(Position { topic, partition, offset: end }, committed)| match committed {
        Some(offset) => msg!(test_committed_behind, group, topic, partition, offset, end),
        None => msg!(test_never_committed, group, topic, partition, end),
    });
    Explanation { conclusion: first.collect(), diagnosis: Some(Diagnosis::NotCommitted), ..Explanation::default() }
}
