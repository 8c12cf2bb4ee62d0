//! The rows of the sequence diagram "What happened".

use super::ExampleRecord;
use crate::{
    app_test::{
        history::{CommitKind, Event, Incident, Write, WriteOutcome},
        words,
    },
    messages::msg,
};
use serde::Serialize;
use std::collections::BTreeSet;

const MAX_STEPS: usize = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum StepKind {
    Request,
    FailedRequest,
    Response,
    /// The application exits, is killed or is paused.
    Stop,
    /// The application starts, joins its group or resumes.
    Start,
    /// A fault in the cluster starts.
    Fault,
    /// A fault in the cluster ends.
    Heal,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Step {
    pub kind: StepKind,
    pub name: String,
    pub text: String,
    pub times: usize,
    pub is_culprit: bool,
}

fn step(kind: StepKind, name: impl Into<String>, text: impl Into<String>) -> Step {
    Step { kind, name: name.into(), text: text.into(), times: 1, is_culprit: false }
}

pub(crate) fn incident_step(incident: &Incident, input: &str) -> Step {
    use StepKind::{Fault, Heal, Start, Stop};
    match incident {
        Incident::Restarted => step(Start, msg!(test_step_restarted), ""),
        Incident::SecondStarted => step(Start, msg!(test_step_second), msg!(test_step_second_starts)),
        Incident::SecondJoined => step(Start, msg!(test_step_second), msg!(test_step_second_joins)),
        Incident::Exited(status) => step(Stop, msg!(test_step_exited), format!("({status})")),
        Incident::Killed => step(Stop, msg!(test_step_killed), msg!(test_step_sigkill)),
        Incident::KilledBeforeCommit => step(Stop, msg!(test_step_killed), msg!(test_step_before_commit)),
        Incident::KilledBeforeWrite => step(Stop, msg!(test_step_killed), msg!(test_step_before_write)),
        Incident::KilledAfterWrite => step(Stop, msg!(test_step_killed), msg!(test_step_after_write)),
        Incident::TimedDelivery { .. } => step(Fault, msg!(test_step_input), msg!(test_step_before_timer)),
        Incident::Outage => step(Fault, msg!(test_step_outage), msg!(test_step_begins)),
        Incident::Restored => step(Heal, msg!(test_step_outage), msg!(test_step_ends)),
        Incident::Terminated => step(Stop, "SIGTERM", msg!(test_step_sigterm)),
        Incident::LastChance => step(Stop, "SIGTERM", msg!(test_step_last_chance)),
        Incident::Paused => step(Stop, msg!(test_step_paused), msg!(test_step_expired)),
        Incident::Continued => step(Start, msg!(test_step_first), msg!(test_step_continues)),
        Incident::WritesRefused(None) => step(Fault, msg!(test_writes_refused), msg!(test_step_all_topics)),
        Incident::WritesRefused(Some(topic)) => {
            step(Fault, msg!(test_writes_refused), msg!(test_step_one_topic, topic))
        }
        Incident::WritesAccepted => step(Heal, msg!(test_step_accepted), ""),
        Incident::BadRecord { partition, offset } => {
            step(Fault, msg!(test_bad_record), msg!(test_step_no_value, input, partition, offset))
        }
        Incident::AcknowledgementLost => step(Fault, msg!(test_ack_lost), msg!(test_step_closed)),
        Incident::BrokerCutOff(id) => step(Fault, msg!(test_step_broker, id), msg!(test_step_cut_off)),
        Incident::BrokerKilled(id) => step(Fault, msg!(test_step_broker, id), msg!(test_step_broker_killed)),
    }
}

impl ExampleRecord<'_> {
    /// The faults, and the requests that concern the record.
    pub(crate) fn steps(self, culprit: Option<usize>) -> Vec<Step> {
        let mut chosen: BTreeSet<usize> =
            self.fetches().chain(self.writes().map(|(at, _)| at)).chain(culprit).collect();
        chosen.extend(self.commits().next().into_iter().chain(self.resumption()).map(|(at, _)| at));
        chosen.extend(self.incidents().map(|(at, _)| at));
        let is_answer = |event: &Event| matches!(event, Event::Answered { record, .. } if *record == self.record);
        chosen.extend(self.events().filter(|(_, event)| is_answer(event)).map(|(at, _)| at));
        let (mut steps, mut since_incident) = (Vec::<Step>::new(), 0);
        for at in chosen {
            let event = &self.recording.seen.history[at];
            let new = Step { is_culprit: Some(at) == culprit, ..self.step(event) };
            if matches!(event, Event::Incident(_)) {
                since_incident = steps.len();
            }
            // Equal steps since the last incident are merged and counted, so that a retry loop appears once.
            match steps[since_incident..].iter_mut().find(|old| (&old.name, &old.text) == (&new.name, &new.text)) {
                Some(old) => (old.times, old.is_culprit) = (old.times + 1, old.is_culprit || new.is_culprit),
                None => steps.push(new),
            }
        }
        let end = steps.iter().position(|step| step.is_culprit).map_or(0, |at| at + 3).max(MAX_STEPS);
        steps.into_iter().take(end).skip(end - MAX_STEPS).collect()
    }

    fn step(self, event: &Event) -> Step {
        let partition = self.partition_name();
        match event {
            Event::Fetched { offsets, .. } => step(
                StepKind::Response,
                "Fetch",
                msg!(test_step_fetched, partition, offsets = words::offsets(offsets.clone())),
            ),
            Event::Produced(write) => self.write_step(write),
            Event::Committed { offset, kind: CommitKind::Plain, .. } => {
                step(StepKind::Request, "OffsetCommit", msg!(test_step_commit, partition, offset))
            }
            Event::Committed { offset, .. } => {
                step(StepKind::Request, "EndTxn", msg!(test_step_end_txn, partition, offset))
            }
            Event::Resumed { offset, .. } => {
                step(StepKind::Request, "Fetch", msg!(test_step_resumed, partition, offset))
            }
            Event::Answered { is_accepted: true, .. } => {
                step(StepKind::Start, self.key(), msg!(test_step_request_accepted))
            }
            Event::Answered { .. } => step(StepKind::Stop, self.key(), msg!(test_step_request_failed)),
            Event::Incident(incident) => incident_step(incident, self.test.options.input()),
        }
    }

    fn write_step(self, write: &Write) -> Step {
        let (kind, outcome) = match write.outcome {
            _ if write.acks == 0 => (StepKind::Request, "acks=0"),
            WriteOutcome::Acknowledged if write.acks == 1 => (StepKind::Request, msg!(test_step_acks_1)),
            WriteOutcome::Acknowledged => (StepKind::Request, msg!(test_step_acknowledged)),
            WriteOutcome::AcknowledgementLost => (StepKind::Request, msg!(test_step_written)),
            WriteOutcome::Unanswered => (StepKind::FailedRequest, msg!(test_step_unanswered)),
            WriteOutcome::Refused(_) => (StepKind::FailedRequest, msg!(test_step_refused)),
            WriteOutcome::Aborted => (StepKind::FailedRequest, msg!(test_step_aborted)),
        };
        let text = match self.test.sends() {
            true => msg!(test_step_produced_key, topic = &write.topic, key = self.key(), outcome),
            false => msg!(test_step_produced, topic = &write.topic, offset = self.offset, outcome),
        };
        step(kind, "Produce", text)
    }
}
