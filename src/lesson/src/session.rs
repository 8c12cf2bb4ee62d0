//! One learner's progress in a lesson: the open step, tasks, goals and hints. A goal that was reached stays reached.

use crate::{
    Facts, Lesson, Verdict,
    messages::msg,
    progress::Progress,
    task::{Task, tasks},
};
use ottla_lab::Lab;
use ottla_view::LessonStatus;
use serde::{Deserialize, Serialize};
use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

/// The current state of a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalState {
    /// Its id.
    pub id: String,
    /// The text shown in the checklist.
    pub text: String,
    /// Whether it was reached.
    pub done: bool,
    /// What is missing, if it is not reached.
    pub missing: String,
    /// The hints revealed so far.
    pub hints: Vec<String>,
    /// The number of hints remaining.
    pub more_hints: u32,
}

/// The part of a [`Session`] that is stored with a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SavedSession {
    goals: BTreeSet<String>,
    hints: BTreeMap<String, usize>,
    feedback_given: BTreeSet<usize>,
    progress: Progress,
}

/// Progress in one lesson.
#[derive(Clone, Debug)]
pub struct Session {
    lesson: Arc<Lesson>,
    tasks: Arc<[Task]>,
    progress: Progress,
    done: BTreeSet<String>,
    hints: BTreeMap<String, usize>,
    said: BTreeSet<usize>,
    missed: Vec<(u32, String)>,
}

impl Session {
    /// Creates a session in which these goals are already reached.
    pub fn new(lesson: Lesson, done: BTreeSet<String>) -> Session {
        let (tasks, lesson) = (tasks(&lesson).into(), Arc::new(lesson));
        Session {
            lesson,
            tasks,
            progress: Progress::default(),
            done,
            hints: BTreeMap::new(),
            said: BTreeSet::new(),
            missed: Vec::new(),
        }
    }

    /// The progress, to be stored.
    pub fn save(&self) -> SavedSession {
        SavedSession {
            goals: self.done.clone(),
            hints: self.hints.clone(),
            feedback_given: self.said.clone(),
            progress: self.progress.clone(),
        }
    }

    /// Continues from stored progress.
    pub fn restore(&mut self, saved: SavedSession) {
        (self.done, self.hints, self.said) = (saved.goals, saved.hints, saved.feedback_given);
        self.progress = saved.progress;
    }

    /// The lesson.
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// The goals reached, by id.
    pub fn done(&self) -> &BTreeSet<String> {
        &self.done
    }

    /// Whether all goals are reached.
    pub fn is_won(&self) -> bool {
        self.lesson.goals.iter().all(|g| self.done.contains(&g.id))
    }

    /// The steps that it was too late to complete at the last evaluation, each with its index and explanation.
    pub fn missed(&self) -> &[(u32, String)] {
        &self.missed
    }

    /// The open step, from 0; the number of steps once the lesson is finished.
    pub fn step(&self) -> u32 {
        self.progress.step()
    }

    /// Opens a step, or finishes the lesson if `step` is the number of steps.
    pub fn open_step(&mut self, step: u32, lab: &Lab) {
        self.progress.open(step.min(self.lesson.steps().count() as u32), lab);
    }

    /// Whether a step has been opened. A session that an earlier release stored has only goals.
    pub fn has_progress(&self) -> bool {
        !self.progress.is_empty()
    }

    /// Takes over progress that was stored outside the engine, unless the session has its own.
    pub fn import(&mut self, step: u32, tasks: &[u32], lab: &Lab) {
        if self.progress.is_empty() {
            self.progress.assume(tasks, lab);
            self.open_step(step, lab);
        }
    }

    /// Sets the steps and tasks to what they were in `newest` at the earlier moment that `lab` shows.
    pub fn rewind(&mut self, newest: &Session, lab: &Lab) {
        self.progress = newest.progress.until(lab);
        self.hints.clone_from(&newest.hints);
    }

    /// Derives the steps and tasks from the lab's history, for a run that was recorded without them.
    pub fn infer_progress(&mut self, lab: &Lab) {
        self.progress = Progress::infer(&self.tasks, lab);
    }

    /// Judges the open step's tasks. `is_held` says that time is paused until the learner does something.
    pub fn status(&mut self, lab: &Lab, is_held: bool) -> LessonStatus {
        let task = self.progress.advance(&self.tasks, lab);
        let steps = self.lesson.steps().count() as u32;
        let is_completed = if steps == 0 { self.is_won() } else { self.step() == steps };
        LessonStatus { is_completed, ..self.progress.status(task, lab, !self.has_reached_step_goals(), is_held) }
    }

    pub(crate) fn has_reached_step_goals(&self) -> bool {
        let step = self.lesson.steps().nth(self.step() as usize);
        step.is_none_or(|step| step.goals.iter().all(|goal| self.done.contains(goal)))
    }

    pub(crate) fn tasks(&self) -> &[Task] {
        &self.tasks
    }

    /// The number of the first task, from the open step on, that is not done.
    pub(crate) fn next_task(&self) -> u32 {
        self.progress.next_task(&self.tasks)
    }

    /// Reveals the next hint for a goal.
    pub fn hint(&mut self, goal: &str) {
        *self.hints.entry(goal.to_owned()).or_default() += 1;
    }

    /// Evaluates the goals. Returns their states and the feedback for newly detected mistakes.
    pub fn look(&mut self, lab: &Lab) -> (Vec<GoalState>, Vec<String>) {
        let facts = Facts::from_lab(lab);
        let mut said = Vec::new();
        for (n, answer) in self.lesson.answers.iter().enumerate() {
            if !self.said.contains(&n) && answer.when.verdict(&facts).is_done() {
                self.said.insert(n);
                said.push(counted(&answer.say, lab));
            }
        }
        let passed = self.lesson.missed.iter().filter(|missed| missed.when.verdict(&facts).is_done());
        let place = |name: &str| self.lesson.steps().position(|step| step.name == name);
        self.missed = passed.filter_map(|missed| Some((place(&missed.step)? as u32, missed.say.clone()))).collect();
        let mut states = Vec::new();
        for goal in &self.lesson.goals {
            let missing = match goal.when.verdict(&facts) {
                _ if self.done.contains(&goal.id) => String::new(),
                Verdict::Done => {
                    self.done.insert(goal.id.clone());
                    String::new()
                }
                Verdict::Missing(text) => text,
            };
            let shown = self.hints.get(&goal.id).copied().unwrap_or(0).min(goal.hints.len());
            states.push(GoalState {
                id: goal.id.clone(),
                text: goal.text.clone(),
                done: self.done.contains(&goal.id),
                missing,
                hints: goal.hints[..shown].to_vec(),
                more_hints: (goal.hints.len() - shown) as u32,
            });
        }
        (states, said)
    }
}

/// Fills in a feedback text's placeholders: `{time}` is the elapsed virtual time and `{lost}` the number of lost
/// acknowledged records.
fn counted(say: &str, lab: &Lab) -> String {
    let seconds = lab.now().as_millis() / 1000;
    let time = msg!(elapsed_time, minutes = seconds / 60, seconds = seconds % 60);
    let lost = if say.contains("{lost}") { lab.view().ledger.lost } else { 0 };
    say.replace("{time}", &time).replace("{lost}", &lost.to_string())
}
