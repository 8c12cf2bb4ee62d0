//! Tries commands other than a task's own: the hints, and the `accepts` and `refuses` of its `:::check` block.

use crate::{
    Finding, Step,
    check::STEP_DELAY_MS,
    check_code::Tester,
    hints,
    scripted_learner::{Blocked, ScriptedLearner},
    task::Task,
};
use ottla_lab::Lab;

/// Tries each command on a clone of the run. After an accepted one, it must still be possible to complete the lesson,
/// or only the step if `is_quick`.
pub(crate) fn check_alternatives<'l>(tester: &'l Tester<'l>, lab: Lab, is_quick: bool) -> Vec<Finding> {
    let mut learner = ScriptedLearner::quick(tester, lab);
    let hints = hints::commands(tester.lesson, learner.session.tasks());
    let has_examples = |task: &Task| !task.check.accepts.is_empty() || !task.check.refuses.is_empty();
    let last_example = learner.session.tasks().iter().rposition(has_examples).map(|number| number as u32);
    let Some(last) = last_example.max(hints.last().map(|(number, _)| *number)) else { return Vec::new() };
    let (mut findings, mut previous) = (Vec::new(), None);
    while let Ok(Some((_, task))) = learner.next_task() {
        // The lines of a `:::type` block share their check.
        let is_repeat = task.is_input() && previous.as_ref() == Some(&task.check);
        let own_hints = hints.iter().filter(|(number, _)| *number == learner.task_number());
        let accepts = task.check.accepts.iter().filter(|_| !is_repeat).map(|command| ("the alternative", command));
        for (kind, command) in own_hints.map(|(_, hint)| ("the hint", hint)).chain(accepts) {
            let problem = must_accept(learner.clone(), &task, command, is_quick).err();
            findings.extend(problem.map(|problem| Finding(format!("{kind} {command:?}: {problem}"))));
        }
        for command in task.check.refuses.iter().filter(|_| !is_repeat) {
            let mut trial = learner.clone();
            run(&mut trial, &task, command);
            findings.extend(
                trial.expect_refusal().err().map(|problem| Finding(format!("the mistake {command:?} {problem}"))),
            );
        }
        if learner.task_number() == last || learner.complete(&task).is_err() {
            break;
        }
        previous = Some(task.check);
    }
    findings
}

fn must_accept(mut trial: ScriptedLearner<'_>, task: &Task, command: &str, is_quick: bool) -> Result<(), String> {
    trial.lab.take_chunks();
    run(&mut trial, task, command);
    let reason = |blocked: Blocked| Finding::from(blocked).0;
    if let Err(blocked) = trial.await_acceptance(task, "it") {
        let chunks =
            trial.lab.take_chunks().into_iter().filter(|chunk| chunk.terminal == task.terminal && chunk.line.is_none());
        let output: String = chunks.map(|chunk| chunk.text).collect::<String>().chars().take(300).collect();
        return Err(format!("{}; it printed {output:?}", reason(blocked)));
    }
    let rest = trial.play_through(if is_quick { task.step } else { u32::MAX });
    rest.map_err(|blocked| format!("it is accepted, but {}", reason(blocked)))
}

/// Runs a command in the task's terminal. A line of `^C` or `^D` presses that key.
fn run(learner: &mut ScriptedLearner<'_>, task: &Task, command: &str) {
    learner.run(task.terminal, "", 0);
    for line in command.lines() {
        learner.perform(&match line {
            "^C" => Step::Interrupt(task.terminal),
            "^D" => Step::EndOfInput(task.terminal),
            _ => Step::Type(task.terminal, line.to_owned()),
        });
        // The lines of a here-document are pasted at once.
        learner.wait_ms(if command.contains("<<") { STEP_DELAY_MS / 8 } else { STEP_DELAY_MS });
        learner.status();
    }
}
