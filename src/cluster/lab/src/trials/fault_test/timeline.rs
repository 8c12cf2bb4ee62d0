//! Builds the timeline of a record in a run, from the calls that the programs made and the faults that hit them.

use super::{StopSignal, TestSpec, injector::Injection, run::Run, schedule::FaultAction, setup::Checkpoint};
use crate::messages::msg;
use ottla_causes::Client;
use ottla_shell::python::{CallRecord, Outcome, Position};
use ottla_view::{CodePlace, LineNote};
use ottla_world::Time;

/// A call takes effect this long after it is made.
const CALL_DELAY_US: u64 = 20;

/// The kind of a [`RunEvent`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunEventKind {
    Receipt,
    Commit,
    Effect,
    Fault,
    Other,
}

/// An event in a run, with the sentence that describes it.
#[derive(Clone, Debug)]
pub(super) struct RunEvent {
    pub(super) kind: RunEventKind,
    pub(super) at: Time,
    pub(super) sentence: String,
    /// The line that a program was on, and a time at which it was blocked there.
    pub(super) place: Option<(CodePlace, Time)>,
}

impl RunEvent {
    /// The annotation of its line.
    pub(super) fn note(&self) -> Option<LineNote> {
        let (place, _) = self.place.as_ref()?;
        Some(LineNote { file: place.file.clone(), line: place.line, text: self.sentence.clone() })
    }
}

/// An asynchronous commit can cover a record that the program received after the call.
fn commit_sentence(who: &str, offset: i64, call: &CallRecord, previous: Option<&RunEvent>) -> String {
    match previous.is_some_and(|event| call.started < event.at) {
        true => msg!(test_commits_late, offset, line = call.line),
        false => msg!(test_commits, who, offset, line = call.line),
    }
}

/// A finished run to explain.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timeline<'a> {
    pub(super) run: &'a Run,
    pub(super) checkpoint: &'a Checkpoint,
    pub(super) spec: &'a TestSpec,
}

impl<'a> Timeline<'a> {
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

    /// The library that advice is for.
    pub(super) fn client(self) -> Client {
        let mut statuses = self.run.supervisor.executions.iter().filter_map(|execution| execution.status.as_ref());
        let is_kafka_python =
            statuses.any(|it| it.source.contains("KafkaConsumer(") || it.source.contains("KafkaProducer("));
        if is_kafka_python { Client::KafkaPython } else { Client::Librdkafka }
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

    /// The positions of a record in the input topic and any intermediate topics.
    pub(super) fn positions(self, record: usize) -> Vec<Position> {
        let all = self.run.positions(self.checkpoint, self.spec).into_iter();
        all.filter(|(other, _)| *other == record).map(|(_, position)| position).collect()
    }

    /// Whether a partition has `other` before `record`.
    pub(super) fn is_swapped(self, record: usize, other: usize) -> bool {
        let [first, second] = [record, other].map(|it| self.positions(it).into_iter().next());
        first
            .zip(second)
            .is_some_and(|(first, second)| first.partition == second.partition && second.offset < first.offset)
    }

    /// What the programs did with a record, in no particular order.
    pub(super) fn events_for_record(self, record: usize) -> Vec<RunEvent> {
        let positions = self.positions(record);
        let executions = 0..self.run.supervisor.executions.len();
        let mut events: Vec<RunEvent> =
            executions.flat_map(|execution| self.events_in_execution(execution, record, &positions)).collect();
        if events.iter().all(|event| event.kind != RunEventKind::Commit) {
            events.extend(self.background_commit(&positions));
        }
        events
    }

    fn events_in_execution(self, execution: usize, record: usize, positions: &[Position]) -> Vec<RunEvent> {
        let (program, id) = (self.execution_name(execution), &self.checkpoint.records[record].id);
        let is_output =
            |name: &str| self.run.effects.output.iter().any(|effect| effect.record == record && effect.name == name);
        let mut events = Vec::new();
        // The record's position once it was received, whether it was the last one received, and whether it is committed.
        let (mut received, mut is_current, mut is_committed) = (None::<&Position>, false, false);
        let mut produced = self.spec.input.generate().into_iter().filter(|_| self.reads_file(execution));
        for call in self.calls(execution) {
            let (line, program, name) = (call.line, &program, self.call_name(execution, &call.name));
            let in_partition = |other: &&Position| {
                received.is_some_and(|own| (&own.topic, own.partition) == (&other.topic, other.partition))
            };
            let (kind, sentence) = match &call.outcome {
                Outcome::Received(all) => {
                    let found = all.iter().find(|position| positions.contains(position));
                    is_current = found.is_some() && all.len() == 1;
                    let Some(Position { topic, partition, offset }) = found else { continue };
                    (received, is_committed) = (found, false);
                    (RunEventKind::Receipt, msg!(test_receives, who = program, id, topic, partition, offset, line))
                }
                Outcome::Committed(all) if !is_committed => {
                    let Some(commit) = all
                        .iter()
                        .find(in_partition)
                        .filter(|commit| received.is_some_and(|own| commit.offset > own.offset))
                    else {
                        continue;
                    };
                    is_committed = true;
                    (RunEventKind::Commit, commit_sentence(program, commit.offset, call, events.last()))
                }
                Outcome::Revoked(all)
                    if !is_committed
                        && call.name != "consumer.close"
                        && all.iter().any(|position| in_partition(&position)) =>
                {
                    received = None;
                    (RunEventKind::Other, msg!(test_revoked, who = program))
                }
                Outcome::Charged { order, is_new: true } if is_output(order) => {
                    (RunEventKind::Effect, msg!(test_charges, who = program, id, line))
                }
                Outcome::Charged { is_new: false, .. } if is_current => {
                    (RunEventKind::Other, msg!(test_charge_ignored, id, line))
                }
                Outcome::Indexed { id: document, .. } if is_current || is_output(document) => {
                    (RunEventKind::Effect, msg!(test_indexes, who = program, id, document, line))
                }
                Outcome::Queued { topic, .. } if is_current || produced.next().is_some_and(|next| next.id == *id) => {
                    (RunEventKind::Effect, msg!(test_produces, who = program, id, topic, line))
                }
                Outcome::Raised(error) if is_current => (RunEventKind::Other, msg!(test_raises, name, error, line)),
                _ => continue,
            };
            events.push(RunEvent {
                kind,
                at: call.ended,
                sentence,
                place: Some((self.place(execution, line), call.started)),
            });
        }
        if !events.is_empty() {
            events.extend(self.unclean_exit(execution).or_else(|| self.acknowledgement(execution)));
            events.extend(self.failed_delivery(execution));
        }
        events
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
    fn unclean_exit(self, execution: usize) -> Option<RunEvent> {
        let process = &self.run.supervisor.executions[execution];
        let (ending, (at, _), program) =
            (process.status.as_ref()?.ending.as_ref()?, process.exit?, self.execution_name(execution));
        let sentence = match (&ending.error, ending.line) {
            (Some(error), Some(line)) if !process.was_signalled => {
                msg!(test_ends_with_exception, who = program, line, error)
            }
            _ if ending.unsent > 0 => msg!(test_exits_unsent, who = program, count = ending.unsent),
            _ => return None,
        };
        Some(RunEvent { kind: RunEventKind::Other, at, sentence, place: None })
    }

    pub(super) fn first_failed_delivery(self) -> Option<RunEvent> {
        (0..self.run.supervisor.executions.len()).find_map(|execution| self.failed_delivery(execution))
    }

    /// The first delivery report of an execution that has an error.
    fn failed_delivery(self, execution: usize) -> Option<RunEvent> {
        let call = self.calls(execution).find(|call| matches!(call.outcome, Outcome::Reported { failed: 1.., .. }))?;
        let (program, line) = (self.execution_name(execution), call.line);
        let sentence = msg!(test_delivery_fails, who = program, line, name = self.call_name(execution, &call.name));
        Some(RunEvent { kind: RunEventKind::Other, at: call.ended, sentence, place: None })
    }

    /// The delivery report with which a producer of the input file learned that all its records were acknowledged.
    fn acknowledgement(self, execution: usize) -> Option<RunEvent> {
        let mut pending = self.calls(execution).filter(|call| matches!(call.outcome, Outcome::Queued { .. })).count();
        let last = self.calls(execution).find(|call| {
            let Outcome::Reported { delivered, .. } = &call.outcome else { return false };
            pending = pending.saturating_sub(delivered.len());
            pending == 0
        });
        let at = last.filter(|_| self.reads_file(execution))?.ended;
        Some(RunEvent {
            kind: RunEventKind::Other,
            at,
            sentence: msg!(test_all_acknowledged, who = self.execution_name(execution)),
            place: None,
        })
    }

    /// The first commit past a record that no call accounts for: an automatic one, or that of a transaction.
    fn background_commit(self, positions: &[Position]) -> Option<RunEvent> {
        self.run.commits.iter().find_map(|(at, offsets)| {
            let offset = positions.iter().find_map(|own| {
                offsets.get(&(own.topic.clone(), own.partition)).filter(|offset| **offset > own.offset)
            })?;
            Some(RunEvent {
                kind: RunEventKind::Commit,
                at: *at,
                sentence: msg!(test_group_commits, offset),
                place: None,
            })
        })
    }

    pub(super) fn faults(self) -> impl Iterator<Item = RunEvent> {
        self.run.injector.injected.iter().map(move |fault| {
            let call = fault
                .blocked
                .as_ref()
                .filter(|_| matches!(fault.plan.action, FaultAction::KillProgram | FaultAction::StopProgram));
            let before = Time::from_micros(fault.at.as_micros() - 1);
            let place = call.map(|call| (self.place(fault.execution, call.line), before));
            RunEvent { kind: RunEventKind::Fault, at: fault.at, sentence: self.describe(fault), place }
        })
    }

    /// What the run's scenario did.
    pub(super) fn scenario(self) -> impl Iterator<Item = RunEvent> {
        let (director, kind) = (&self.run.director, RunEventKind::Fault);
        let kills = director.kills.iter().map(move |(at, execution, call)| {
            let (program, line) = (self.execution_name(*execution), call.line);
            let sentence =
                msg!(test_killed_processing, who = program, line, name = self.call_name(*execution, &call.name));
            let before = Time::from_micros(at.as_micros() - 1);
            RunEvent { kind, at: *at, sentence, place: Some((self.place(*execution, line), before)) }
        });
        director
            .log
            .iter()
            .cloned()
            .map(move |(at, sentence)| RunEvent { kind, at, sentence, place: None })
            .chain(kills)
    }

    fn describe(self, fault: &Injection) -> String {
        let (program, broker, seconds) =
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
                msg!(test_killed_before, who = program, line, name)
            }
            FaultAction::KillProgram => msg!(test_killed_during, who = program, line, name),
            FaultAction::StopProgram => match self.spec.programs[fault.plan.trigger.program].stop {
                StopSignal::CtrlC => msg!(test_signalled, who = program, line, signal = "Ctrl-C"),
                StopSignal::Sigterm => msg!(test_signalled, who = program, line, signal = "SIGTERM"),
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
