//! A learner in a lesson: goals reached, hints asked for. Serves the page; invariant: a goal that was reached stays
//! reached.

use crate::{Facts, Lesson, Verdict, messages::msg};
use ottla_lab::Lab;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A goal as it stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalState {
    /// Its id.
    pub id: String,
    /// Its sentence.
    pub text: String,
    /// Whether it was reached.
    pub done: bool,
    /// What is missing, while it is not.
    pub missing: String,
    /// The hints asked for.
    pub hints: Vec<String>,
    /// How many more there are.
    pub more_hints: u32,
}

/// The part of a [`Session`] that is stored with a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SavedSession {
    goals: BTreeSet<String>,
    hints: BTreeMap<String, usize>,
    feedback_given: BTreeSet<usize>,
}

/// Progress in one lesson.
#[derive(Clone, Debug)]
pub struct Session {
    lesson: Lesson,
    done: BTreeSet<String>,
    hints: BTreeMap<String, usize>,
    said: BTreeSet<usize>,
    missed: Vec<(u32, String)>,
}

impl Session {
    /// A learner who has reached these goals already.
    pub fn new(lesson: Lesson, done: BTreeSet<String>) -> Session {
        Session { lesson, done, hints: BTreeMap::new(), said: BTreeSet::new(), missed: Vec::new() }
    }

    /// The progress, to be stored.
    pub fn save(&self) -> SavedSession {
        SavedSession { goals: self.done.clone(), hints: self.hints.clone(), feedback_given: self.said.clone() }
    }

    /// Continues from stored progress.
    pub fn restore(&mut self, saved: SavedSession) {
        (self.done, self.hints, self.said) = (saved.goals, saved.hints, saved.feedback_given);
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

    /// The steps whose moment had passed at the last look, by their place in the lesson, and why.
    pub fn missed(&self) -> &[(u32, String)] {
        &self.missed
    }

    /// Gives one more hint for a goal.
    pub fn hint(&mut self, goal: &str) {
        *self.hints.entry(goal.to_owned()).or_default() += 1;
    }

    /// Looks at the lab: the goals as they stand, and the words for mistakes seen for the first time.
    pub fn look(&mut self, lab: &Lab) -> (Vec<GoalState>, Vec<String>) {
        let facts = Facts::of(lab);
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

/// Words with what the lab has counted: `{time}`, virtual time since it began, and `{lost}`, acknowledged records that are gone.
fn counted(say: &str, lab: &Lab) -> String {
    let seconds = lab.now().as_millis() / 1000;
    let time = msg!(elapsed_time, minutes = seconds / 60, seconds = seconds % 60);
    let lost = if say.contains("{lost}") { lab.view().ledger.lost } else { 0 };
    say.replace("{time}", &time).replace("{lost}", &lost.to_string())
}
