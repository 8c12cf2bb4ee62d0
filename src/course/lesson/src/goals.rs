//! Goals without a condition of their own. Such a *step goal* is reached when its step is complete, so it cannot disagree
//! with the step's tasks.

use crate::{
    Block, Goal, Lesson, Predicate,
    results::{claims, expected_result},
    task::tasks,
};
use serde::Deserialize;

/// A goal as a lesson file has it.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct WrittenGoal {
    id: String,
    text: String,
    when: Option<Predicate>,
    #[serde(default)]
    hints: Vec<String>,
}

/// Completes the step goals. Each gets the effect of its step's last task and the step's result as its condition, which
/// judges a run in which no step is opened. After two hints, the third is that task's command.
pub(crate) fn complete(written: Vec<WrittenGoal>, lesson: &Lesson) -> Vec<Goal> {
    let (tasks, claims) = (tasks(lesson), claims(lesson));
    let complete_goal = |WrittenGoal { id, text, when, mut hints }| {
        if let Some(when) = when {
            return Goal { id, text, when, hints };
        }
        let step = lesson.steps().position(|step| step.goals.contains(&id)).map(|index| index as u32);
        let task = tasks.iter().rfind(|task| Some(task.step) == step);
        let result = step.and_then(|step| expected_result(&claims, step));
        let mut parts = vec![STEP_GOAL];
        parts.extend(task.iter().flat_map(|task| &task.effect).flat_map(|effect| effect.predicates()));
        parts.extend(result.and_then(|(_, claim)| claim.holds.clone()));
        if hints.len() == 2 {
            hints.extend(task.map(|task| task.text.clone()));
        }
        Goal { id, text, when: Predicate::All(parts), hints }
    };
    written.into_iter().map(complete_goal).collect()
}

/// The first part of a step goal's condition. It is always true, and marks the goal, because [`Goal`] cannot gain a field.
const STEP_GOAL: Predicate = Predicate::Any(Vec::new());

impl Goal {
    pub(crate) fn is_step_goal(&self) -> bool {
        matches!(&self.when, Predicate::All(parts) if matches!(parts.first(), Some(Predicate::Any(any)) if any.is_empty()))
    }
}

impl Lesson {
    /// Whether its steps need their results, and rehearsals choose their recovery. Files without a step goal predate that,
    /// and a test of the learner's code takes too long to rehearse.
    pub(crate) fn is_rehearsed(&self) -> bool {
        let has_code = self.blocks.iter().any(|block| matches!(block, Block::Edit { .. } | Block::Test { .. }));
        self.goals.iter().any(Goal::is_step_goal) && !has_code && self.files.is_empty()
    }
}
