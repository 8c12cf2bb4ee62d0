//! What a run shows: the lab's counts, and the causes that Why? names for them.

use crate::{
    description::Values,
    failures::{FAILURES, Failure},
    remedies,
    run::Stage,
};
use ottla_lab::Link;
use ottla_view::{CountKind, Diagnosis, Finding, Symptom};
use ottla_world::Time;
use serde::Serialize;

/// How often Why? is asked about a backlog, and from how many seconds' records on.
const BACKLOG_EVERY_S: usize = 5;
const BACKLOG_S: u64 = 2;
/// The causes of a backlog that nothing blocks.
const PACES: [Diagnosis; 5] =
    [Diagnosis::Working, Diagnosis::CatchingUp, Diagnosis::AfterOutage, Diagnosis::TooSlow, Diagnosis::HotPartition];

/// How a run ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", content = "reason", rename_all = "snake_case")]
pub enum Ending {
    /// The group has got to every record.
    CaughtUp,
    /// It did so only because the producer was stopped.
    TooSlow,
    /// It had not, ten minutes after the producer was stopped. The counts are those until then.
    Stuck,
    /// The failure cannot happen to this system, for this reason.
    Impossible(String),
    /// The run could not be carried out, for this reason.
    Failed(String),
}

/// What a finding explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "these are the fields of `Outcome`")]
pub enum Column {
    Lost,
    Gone,
    Refused,
    Twice,
    Delay,
    Idle,
}

/// A finding of Why?.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Reason {
    /// The number that it explains.
    pub column: Column,
    /// Which cause it is.
    #[serde(skip)]
    pub diagnosis: Diagnosis,
    /// How many records it explains.
    pub records: u32,
    /// What happened.
    pub text: String,
    /// What helps.
    pub advice: String,
    /// The ID of the lesson about it.
    pub lesson: Option<&'static str>,
    /// Changes that may remove this cause. They have not been run.
    pub remedy: Values,
}

/// The result of one run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Outcome {
    /// How it ended. Without a run, all numbers are 0 and mean nothing.
    pub ending: Ending,
    /// The records that were given to the producer.
    pub sent: u32,
    /// The records that were neither refused nor processed.
    pub lost: u32,
    /// The records that were processed, and that the topic no longer has.
    pub gone: u32,
    /// The records that were processed more than once.
    pub twice: u32,
    /// The records for which the producer reported an error.
    pub refused: u32,
    /// The longest time from a record's timestamp to its first processing, in seconds, rounded up.
    pub delay: u32,
    /// The consumers without a partition. Only the run without a failure counts them.
    pub idle: u32,
    /// The records that were first processed in each second.
    pub per_second: Vec<u32>,
    /// The second in which the failure begins.
    pub failure_s: u32,
    /// The causes, in the order of [`Column`].
    pub reasons: Vec<Reason>,
    /// What follows `#/run/` in the address of the run, which opens at the failure.
    pub link: Option<String>,
}

/// What has to be noted while a run lasts.
#[derive(Debug)]
pub(crate) struct Observations {
    failure_at: Time,
    failure_s: usize,
    /// The main cause of the backlog at each time that it was asked for.
    backlogs: Vec<Finding>,
    /// The cause of the backlog that remained.
    last_backlog: Option<Finding>,
}

impl Observations {
    pub(crate) fn new(stage: &Stage) -> Observations {
        Observations {
            failure_at: stage.lab.now(),
            failure_s: stage.per_second.len(),
            backlogs: Vec::new(),
            last_backlog: None,
        }
    }

    pub(crate) fn sample(&mut self, stage: &Stage) {
        let is_due = stage.per_second.len().is_multiple_of(BACKLOG_EVERY_S);
        if is_due && stage.counts().counts[CountKind::Waiting] > stage.system.simulated_rate() * BACKLOG_S {
            // A failure changes the group's pace, which is therefore not the cause.
            self.backlogs.extend(backlog(stage).find(|finding| !PACES.contains(&finding.diagnosis)));
        }
    }

    /// Notes why records are waiting now.
    pub(crate) fn note_backlog(&mut self, stage: &Stage) -> Option<Diagnosis> {
        self.last_backlog = backlog(stage).next();
        self.last_backlog.as_ref().map(|finding| finding.diagnosis)
    }

    /// The cause that held records back most often.
    fn main_backlog(&self) -> Option<&Finding> {
        let times =
            |finding: &&Finding| self.backlogs.iter().filter(|other| other.diagnosis == finding.diagnosis).count();
        self.backlogs.iter().rev().max_by_key(times)
    }
}

fn backlog(stage: &Stage) -> impl Iterator<Item = Finding> {
    let findings = stage.why(Some(stage.reader()), CountKind::Waiting).findings;
    findings.into_iter().filter(|it| !matches!(it.diagnosis, Diagnosis::Normal | Diagnosis::Unknown))
}

fn small(number: impl TryInto<u32>) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}

impl Outcome {
    pub(crate) fn without_counts(ending: Ending) -> Outcome {
        let (sent, lost, gone, twice, refused, delay, idle, failure_s) = Default::default();
        let (per_second, reasons, link) = Default::default();
        Outcome { ending, sent, lost, gone, twice, refused, delay, idle, per_second, failure_s, reasons, link }
    }

    pub(crate) fn read(stage: &Stage, failure: &Failure, seen: &Observations, ending: Ending) -> Outcome {
        let (lab, system, reader, counts) = (&stage.lab, &stage.system, stage.reader(), stage.counts().counts);
        let topic = system.get("topic.name");
        let gone = lab.processed_but_gone(topic, &reader);
        let idle = stage.consumers().filter(|(_, has_partitions)| !has_partitions && failure.id == FAILURES[0].id);
        let idle = Vec::from_iter(idle.map(|(pid, _)| pid.0));
        let about = |kind| if counts[kind] > 0 { stage.why(Some(reader.clone()), kind).findings } else { Vec::new() };
        let backlog = seen.last_backlog.as_ref().filter(|_| ending != Ending::CaughtUp).or(seen.main_backlog());
        let about_gone = (gone > 0).then(|| stage.why(None, CountKind::Lost).findings.into_iter().next()).flatten();
        let findings = [
            (Column::Lost, about(CountKind::Lost)),
            (Column::Gone, Vec::from_iter(about_gone.map(|finding| Finding { records: gone, ..finding }))),
            (Column::Refused, about(CountKind::Refused)),
            (Column::Twice, about(CountKind::Twice)),
            (Column::Delay, Vec::from_iter(backlog.cloned())),
            (Column::Idle, idle.first().and_then(|pid| lab.why(&Symptom::Idle(*pid))).unwrap_or_default().findings),
        ];
        let reason = |column, Finding { diagnosis, records, text, advice }| {
            let (lesson, remedy) = (Diagnosis::lesson(diagnosis), remedies::find(system, column, diagnosis));
            Reason { column, diagnosis, records: small(records), text, advice, lesson, remedy }
        };
        let says = format!("{}.", failure.title);
        let link = Link {
            journal: lab.journal(),
            at_us: seen.failure_at.as_micros(),
            lesson: None,
            says,
            moments: failure.moments.to_vec(),
        };
        Outcome {
            ending,
            sent: small(counts[CountKind::Sent]),
            lost: small(counts[CountKind::Lost]),
            gone: small(gone),
            twice: small(counts[CountKind::Twice]),
            refused: small(counts[CountKind::Refused]),
            delay: small(lab.longest_delay_ms(topic, &reader).div_ceil(1000)),
            idle: small(idle.len()),
            per_second: stage.per_second.iter().copied().map(small).collect(),
            failure_s: small(seen.failure_s),
            reasons: findings
                .into_iter()
                .flat_map(|(column, all)| all.into_iter().map(move |it| reason(column, it)))
                .collect(),
            link: link.to_text().ok(),
        }
    }
}
