//! Judges a task in which the learner produces a record. The verdict depends on the result of processing it, such as a count
//! in a Kafka Streams application, so the learner may choose the producer and the record.

use super::{
    Attempts, Judgement, Met, Requirement, Task, differs,
    input::{is_buffered_by_kcat, records},
    not_done,
    program::{failure, unreachable},
    property::{Program, Role},
    requirement::line_mistake,
    running,
};
use crate::{Predicate, Verdict};
use ottla_lab::{Action, ActionId};
use ottla_view::{Mistake, TaskStatus, streams::InstanceState};

/// How long a record takes from the console producer, which lingers for a second, to an application's output.
const PROCESSING_MS: u64 = 3_000;

impl Task {
    /// The state that the learner's records must lead to, if the task sends records and has no other effect.
    pub(crate) fn result_of_records(&self) -> Option<&Predicate> {
        let effect = self.effect.as_ref().filter(|effect| effect.client.is_none() && effect.information.is_none())?;
        effect.state.as_ref().filter(|_| self.is_input() || self.text.contains("| kcat "))
    }

    pub(super) fn judge_result(&self, result: &Predicate, attempts: Attempts<'_>) -> Judgement {
        let lab = attempts.lab;
        let programs = lab.actions_after(ActionId::default()).filter_map(|(id, action)| match action {
            Action::Program(run) => Some((id, Program::new(lab, run, Role::Producer))),
            _ => None,
        });
        let producers: Vec<_> =
            programs.filter(|(_, program)| program.has_role() || program.name() == "kafka-console-producer").collect();
        judge(result, &producers, attempts).map_err(|status| match &self.requirements[..] {
            [Requirement::Input(input)] => {
                input.with_terminal(lab, producers.iter().map(|(_, producer)| producer), status)
            }
            _ if status.is_running => status,
            _ => TaskStatus { mistake: line_mistake(attempts, "kcat", status.mistake), ..status },
        })
    }
}

fn judge(result: &Predicate, producers: &[(ActionId, Program<'_>)], attempts: Attempts<'_>) -> Judgement {
    let lab = attempts.lab;
    let all = producers
        .iter()
        .flat_map(|(id, producer)| records(lab, producer).into_iter().map(|record| (record, *id, producer.run)));
    let last = all.filter(|(record, ..)| attempts.is_new(record.id)).max_by_key(|(record, ..)| record.id);
    let Verdict::Missing(difference) = result.verdict(attempts.facts) else {
        let without_record = Met { action: attempts.after, text: Some(String::new()), ..Met::default() };
        return Ok(last.map_or(without_record, |(record, ..)| record.met()));
    };
    if producers.iter().any(|(_, program)| is_buffered_by_kcat(attempts, program)) {
        return not_done(Some(Mistake::InputNotSent));
    }
    let Some((record, started, run)) = last else { return not_done(None) };
    let is_rebalancing =
        attempts.facts.view.streams.iter().any(|instance| instance.state == InstanceState::Rebalancing);
    match failure(lab, run).or_else(|| unreachable(lab, started, run)) {
        Some(mistake) => not_done(Some(mistake)),
        None if is_rebalancing || lab.now() < record.id.at().plus_millis(PROCESSING_MS) => running(),
        None => differs(difference),
    }
}
