//! Finds the moments of a run that matter for one record, in the calls that the programs made and the faults that hit them.

use super::{StopSignal, TestSpec, injector::Injection, run::Run, schedule::FaultAction, setup::Checkpoint};
use crate::{
    messages::msg,
    protocol::{CodePlace, LineNote},
};
use ottla_shell::python::{CallRecord, Outcome, Position};
use ottla_world::Time;

/// A call takes effect this long after it is made.
const CALL_DELAY_US: u64 = 20;

/// What kind of thing happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MomentKind {
    Receipt,
    Commit,
    Effect,
    Fault,
    Other,
}

/// Something that happened in a run.
#[derive(Clone, Debug)]
pub(super) struct Moment {
    pub(super) kind: MomentKind,
    pub(super) at: Time,
    pub(super) sentence: String,
    /// The line that a program was on, and a time at which it was blocked there.
    pub(super) place: Option<(CodePlace, Time)>,
}

impl Moment {
    /// The annotation of its line.
    pub(super) fn note(&self) -> Option<LineNote> {
        let (place, _) = self.place.as_ref()?;
        Some(LineNote { file: place.file.clone(), line: place.line, text: self.sentence.clone() })
    }
}

/// A finished run to explain.
#[derive(Clone, Copy, Debug)]
pub(super) struct Story<'a> {
    pub(super) run: &'a Run,
    pub(super) checkpoint: &'a Checkpoint,
    pub(super) spec: &'a TestSpec,
}

impl<'a> Story<'a> {
    /// A call as the program wrote it: `poll()` for `consumer.poll`. Both client libraries make the same calls.
    pub(super) fn call_name(self, execution: usize, name: &str) -> String {
        let status = self.run.supervisor.executions[execution].status.as_ref();
        let uses = |class: &str| status.is_some_and(|status| status.source.contains(class));
        let function = match name {
            "consumer.new" if uses("KafkaConsumer(") => "KafkaConsumer",
            "producer.new" if uses("KafkaProducer(") => "KafkaProducer",
            "producer.produce" if uses("KafkaProducer(") => "send",
            "consumer.new" => "Consumer",
            "producer.new" => "Producer",
            _ => name.rsplit('.').next().unwrap_or(name),
        };
        format!("{function}()")
    }

    fn file(self, execution: usize) -> &'a str {
        let execution = &self.run.supervisor.executions[execution];
        execution.status.as_ref().map_or(&self.spec.programs[execution.program].run, |status| &status.file)
    }

    /// The name of an execution, at the start of a sentence.
    pub(super) fn execution_name(self, execution: usize) -> String {
        let all = &self.run.supervisor.executions;
        let (own, file) = (&all[execution], self.file(execution));
        let has_siblings = all.iter().any(|other| other.program == own.program && other.terminal != own.terminal);
        let name = if has_siblings { msg!(test_instance, file, terminal = own.terminal + 1) } else { file.to_owned() };
        if all[..execution].iter().any(|earlier| earlier.terminal == own.terminal) {
            msg!(test_restarted, name)
        } else {
            name
        }
    }

    pub(super) fn place(self, execution: usize, line: u32) -> CodePlace {
        let execution = &self.run.supervisor.executions[execution];
        let file = execution.status.as_ref().map(|status| status.path.clone()).unwrap_or_default();
        CodePlace { file, line, pid: execution.pid.0, terminal: execution.terminal }
    }

    pub(super) fn calls(self, execution: usize) -> impl Iterator<Item = &'a CallRecord> {
        self.run.supervisor.executions[execution].status.iter().flat_map(|status| &status.trace)
    }

    /// Where a record is in the topics between the programs' input and their output.
    pub(super) fn positions(self, record: usize) -> Vec<Position> {
        let all = self.run.positions(self.checkpoint, self.spec).into_iter();
        all.filter(|(other, _)| *other == record).map(|(_, position)| position).collect()
    }

    /// What the programs did with a record, in no particular order.
    pub(super) fn record_moments(self, record: usize) -> Vec<Moment> {
        let positions = self.positions(record);
        let executions = 0..self.run.supervisor.executions.len();
        let mut moments: Vec<Moment> =
            executions.flat_map(|execution| self.execution_moments(execution, record, &positions)).collect();
        if moments.iter().all(|moment| moment.kind != MomentKind::Commit) {
            moments.extend(self.background_commit(&positions));
        }
        moments
    }

    fn execution_moments(self, execution: usize, record: usize, positions: &[Position]) -> Vec<Moment> {
        let (who, id) = (self.execution_name(execution), &self.checkpoint.records[record].id);
        let is_output =
            |name: &str| self.run.effects.output.iter().any(|effect| effect.record == record && effect.name == name);
        let mut moments = Vec::new();
        // The record's position once it was received, whether it was the last one received, and whether it is committed.
        let (mut held, mut is_current, mut is_committed) = (None::<&Position>, false, false);
        let mut produced = self.spec.input.generate().into_iter().filter(|_| self.reads_file(execution));
        for call in self.calls(execution) {
            let (line, who, name) = (call.line, &who, self.call_name(execution, &call.name));
            let in_partition = |other: &&Position| {
                held.is_some_and(|own| (&own.topic, own.partition) == (&other.topic, other.partition))
            };
            let (kind, sentence) = match &call.outcome {
                Outcome::Received(all) => {
                    let found = all.iter().find(|position| positions.contains(position));
                    is_current = found.is_some() && all.len() == 1;
                    let Some(Position { topic, partition, offset }) = found else { continue };
                    (held, is_committed) = (found, false);
                    (MomentKind::Receipt, msg!(test_receives, who, id, topic, partition, offset, line))
                }
                Outcome::Committed(all) if !is_committed => {
                    let Some(commit) = all
                        .iter()
                        .find(in_partition)
                        .filter(|commit| held.is_some_and(|own| commit.offset > own.offset))
                    else {
                        continue;
                    };
                    is_committed = true;
                    (MomentKind::Commit, msg!(test_commits, who, offset = commit.offset, line))
                }
                Outcome::Revoked(all)
                    if !is_committed
                        && call.name != "consumer.close"
                        && all.iter().any(|position| in_partition(&position)) =>
                {
                    held = None;
                    (MomentKind::Other, msg!(test_revoked, who))
                }
                Outcome::Charged { order, is_new: true } if is_output(order) => {
                    (MomentKind::Effect, msg!(test_charges, who, id, line))
                }
                Outcome::Charged { is_new: false, .. } if is_current => {
                    (MomentKind::Other, msg!(test_charge_ignored, id, line))
                }
                Outcome::Indexed { id: document, .. } if is_current || is_output(document) => {
                    (MomentKind::Effect, msg!(test_indexes, who, id, document, line))
                }
                Outcome::Queued { topic, .. } if is_current || produced.next().is_some_and(|next| next.id == *id) => {
                    (MomentKind::Effect, msg!(test_produces, who, id, topic, line))
                }
                Outcome::Raised(error) if is_current => (MomentKind::Other, msg!(test_raises, name, error, line)),
                _ => continue,
            };
            moments.push(Moment {
                kind,
                at: call.ended,
                sentence,
                place: Some((self.place(execution, line), call.started)),
            });
        }
        if !moments.is_empty() {
            moments.extend(self.bad_ending(execution).or_else(|| self.acknowledgement(execution)));
            moments.extend(self.failed_delivery(execution));
        }
        moments
    }

    /// Whether an execution produces the records of the input file in their order, as far as their keys tell.
    fn reads_file(self, execution: usize) -> bool {
        let input = self.spec.input.generate();
        let mut queued = self
            .calls(execution)
            .filter_map(|call| match &call.outcome {
                Outcome::Queued { key, .. } => Some(Ok(key)),
                Outcome::Received(_) => Some(Err(())),
                _ => None,
            })
            .enumerate();
        self.spec.input.file.is_some()
            && queued.all(|(index, key)| {
                let (Ok(key), Some(record)) = (key, input.get(index)) else { return false };
                key.as_ref().zip(record.key.as_ref()).is_none_or(|(key, expected)| key == expected.as_bytes())
            })
    }

    /// The exit of an execution that left records unsent, or raised an exception.
    fn bad_ending(self, execution: usize) -> Option<Moment> {
        let process = &self.run.supervisor.executions[execution];
        let (ending, (at, _), who) =
            (process.status.as_ref()?.ending.as_ref()?, process.exit?, self.execution_name(execution));
        let sentence = match (&ending.error, ending.line) {
            (Some(error), Some(line)) if !process.was_signalled => msg!(test_ends_with_exception, who, line, error),
            _ if ending.unsent > 0 => msg!(test_exits_unsent, who, count = ending.unsent),
            _ => return None,
        };
        Some(Moment { kind: MomentKind::Other, at, sentence, place: None })
    }

    /// The first delivery report of an execution that has an error.
    pub(super) fn failed_delivery(self, execution: usize) -> Option<Moment> {
        let call = self.calls(execution).find(|call| matches!(call.outcome, Outcome::Reported { failed: 1.., .. }))?;
        let (who, line) = (self.execution_name(execution), call.line);
        let sentence = msg!(test_delivery_fails, who, line, name = self.call_name(execution, &call.name));
        Some(Moment { kind: MomentKind::Other, at: call.ended, sentence, place: None })
    }

    /// The delivery report with which a producer of the input file learned that all its records were acknowledged.
    fn acknowledgement(self, execution: usize) -> Option<Moment> {
        let mut pending = self.calls(execution).filter(|call| matches!(call.outcome, Outcome::Queued { .. })).count();
        let last = self.calls(execution).find(|call| {
            let Outcome::Reported { delivered, .. } = &call.outcome else { return false };
            pending = pending.saturating_sub(delivered.len());
            pending == 0
        });
        let at = last.filter(|_| self.reads_file(execution))?.ended;
        Some(Moment {
            kind: MomentKind::Other,
            at,
            sentence: msg!(test_all_acknowledged, who = self.execution_name(execution)),
            place: None,
        })
    }

    /// The first commit past a record that no call accounts for: an automatic one, or that of a transaction.
    fn background_commit(self, positions: &[Position]) -> Option<Moment> {
        self.run.commits.iter().find_map(|(at, offsets)| {
            let offset = positions.iter().find_map(|own| {
                offsets.get(&(own.topic.clone(), own.partition)).filter(|offset| **offset > own.offset)
            })?;
            Some(Moment { kind: MomentKind::Commit, at: *at, sentence: msg!(test_group_commits, offset), place: None })
        })
    }

    pub(super) fn faults(self) -> impl Iterator<Item = Moment> {
        self.run.injector.injected.iter().map(move |fault| {
            let call = fault
                .blocked
                .as_ref()
                .filter(|_| matches!(fault.plan.action, FaultAction::KillProgram | FaultAction::StopProgram));
            let before = Time::from_micros(fault.at.as_micros() - 1);
            let place = call.map(|call| (self.place(fault.execution, call.line), before));
            Moment { kind: MomentKind::Fault, at: fault.at, sentence: self.describe(fault), place }
        })
    }

    /// What the run's scenario did.
    pub(super) fn scenario(self) -> impl Iterator<Item = Moment> {
        let (director, kind) = (&self.run.director, MomentKind::Fault);
        let kills = director.kills.iter().map(move |(at, execution, call)| {
            let (who, line) = (self.execution_name(*execution), call.line);
            let sentence = msg!(test_killed_processing, who, line, name = self.call_name(*execution, &call.name));
            let before = Time::from_micros(at.as_micros() - 1);
            Moment { kind, at: *at, sentence, place: Some((self.place(*execution, line), before)) }
        });
        director.log.iter().cloned().map(move |(at, sentence)| Moment { kind, at, sentence, place: None }).chain(kills)
    }

    fn describe(self, fault: &Injection) -> String {
        let (who, broker, seconds) =
            (self.execution_name(fault.execution), fault.target, fault.plan.duration_ms / 1000);
        let (line, name) = fault
            .blocked
            .as_ref()
            .map_or((0, String::new()), |call| (call.line, self.call_name(fault.execution, &call.name)));
        let request = fault.request.map(|request| ottla_wire::api::api_name(request.api_key));
        match fault.plan.action {
            FaultAction::KillProgram
                if fault.blocked.as_ref().is_some_and(|call| fault.at.since(call.since) < CALL_DELAY_US) =>
            {
                msg!(test_killed_before, who, line, name)
            }
            FaultAction::KillProgram => msg!(test_killed_during, who, line, name),
            FaultAction::StopProgram => match self.spec.programs[fault.plan.trigger.program].stop {
                StopSignal::CtrlC => msg!(test_signalled, who, line, signal = "Ctrl-C"),
                StopSignal::Sigterm => msg!(test_signalled, who, line, signal = "SIGTERM"),
            },
            FaultAction::AddInstance => {
                msg!(test_instance_joins, file = self.file(fault.execution), terminal = fault.target + 1)
            }
            FaultAction::KillBroker => msg!(test_broker_killed, broker),
            FaultAction::CutPower => msg!(test_broker_loses_power, broker),
            FaultAction::IsolateBroker => msg!(test_broker_isolated, broker, seconds),
            FaultAction::HoldResponses => msg!(test_responses_lost, broker),
            FaultAction::LoseAcknowledgement if let Some(request) = request => {
                msg!(test_acknowledgement_lost, broker, request)
            }
            FaultAction::StopBroker | FaultAction::LoseAcknowledgement => msg!(test_broker_stops, broker),
            FaultAction::Outage => msg!(test_outage, seconds),
            FaultAction::FreezeLedger => msg!(test_ledger_frozen, seconds),
        }
    }
}
