//! Messages about a lesson's steps, predictions and goals.

use crate::LessonStatus;
use serde::{Deserialize, Serialize};

/// A request about the open lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LessonRequest {
    /// The learner commits to an answer.
    Predict {
        /// Which question, from 0.
        question: u32,
        /// The answer.
        answer: String,
    },
    /// The learner has opened a step of the lesson.
    Begin {
        /// Which, from 0.
        step: u32,
    },
    /// Goes back to where the open step began: the lab, its programs and its terminals.
    TryAgain,
    /// Goes back to where an earlier step of the lesson began.
    GoBackTo {
        /// The step, from 0.
        step: u32,
    },
    /// Passes on progress that an earlier release stored in the window. It is ignored if the engine has its own.
    ImportProgress {
        /// The open step, from 0.
        step: u32,
        /// The completed tasks.
        tasks: Vec<u32>,
    },
    /// Asks for one more hint for a goal.
    Hint {
        /// The goal's id.
        goal: String,
    },
}

/// An update about the open lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LessonUpdate {
    /// The goals of the lesson as they stand.
    Goals(Vec<GoalRow>),
    /// The learner's progress in the lesson, whenever it changes.
    Progress(Box<LessonStatus>),
    /// The lab is as it was when the open step began; its terminals start empty, and their text follows.
    Again {
        /// How many terminals there are.
        terminals: u32,
    },
    /// The steps of the lesson whose moment has passed, from 0, and why.
    Missed(Vec<(u32, String)>),
    /// A foreseen mistake's own words.
    Say(String),
}

/// A line of the checklist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalRow {
    /// The goal's id.
    pub id: String,
    /// Its sentence.
    pub text: String,
    /// Whether it was reached.
    pub done: bool,
    /// What is still missing, while it is not.
    pub missing: String,
    /// The hints asked for so far.
    pub hints: Vec<String>,
    /// How many more there are.
    pub more_hints: u32,
}
