//! The pieces that a lesson's text consists of. Serves page and lesson check; invariant: what is HTML here was written from markdown.

use crate::{Place, Scene, TaskCheck};
use serde::{Deserialize, Serialize};

/// A piece of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Block {
    /// Prose, as HTML.
    Prose(String),
    /// A command to run with a click.
    Run {
        /// Which terminal, from 0.
        terminal: u32,
        /// The command.
        command: String,
    },
    /// A question the learner answers before seeing.
    Predict {
        /// The question.
        question: String,
        /// What can be answered.
        answers: Vec<String>,
        /// Which answer is right, from 0.
        correct: u32,
        /// Why.
        because: String,
        /// So many virtual seconds after the learner's last step time waits for the answer.
        after: u64,
    },
    /// The one line to remember.
    Remember(String),
    /// What differs in production, as HTML.
    Production(String),
    /// From here on the text belongs to this step.
    Step(StepHead),
    /// A line for a program that runs.
    Type {
        /// Which terminal, from 0.
        terminal: u32,
        /// The line.
        line: String,
    },
    /// A command that the learner finds.
    Find {
        /// Which terminal, from 0.
        terminal: u32,
        /// The whole command.
        command: String,
        /// What is told of it.
        given: Given,
    },
    /// A sentence about a place in the picture, as HTML: it is said while that place is there.
    Look {
        /// The place.
        place: Place,
        /// The sentence.
        text: String,
    },
    /// What the learner will be able to do after the lesson, as HTML.
    Objective(String),
    /// The closing list of what was learned, as HTML.
    Summary(String),
    /// The settings, commands and documentation that the lesson refers to.
    Reference(Reference),
    /// How the task before it is judged.
    Check(TaskCheck),
}

/// The settings, commands and documentation that a lesson refers to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Reference {
    /// Kafka configuration keys, such as `linger.ms`.
    pub settings: Vec<String>,
    /// Command names, such as `kafka-topics.sh`.
    pub commands: Vec<String>,
    /// Sections of Kafka's documentation.
    pub docs: Vec<DocLink>,
}

/// A link to a section of Kafka's documentation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DocLink {
    /// The link text.
    pub title: String,
    /// An `https` address.
    pub url: String,
}

/// What is told of a command that the learner finds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Given {
    /// All but one part: what stands before and behind it.
    AllBut(String, String),
    /// What it has to do, in words.
    Words(String),
    /// A command with a blank to fill in, and an instruction that says what is wanted.
    Blank {
        /// The instruction.
        instruction: String,
        /// The command up to the blank.
        before: String,
        /// The command after the blank.
        after: String,
    },
}

/// How a step is introduced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepHead {
    /// Its name.
    pub name: String,
    /// What stands for its name before it is open, where that would tell too much.
    pub later: Option<String>,
    /// What the picture shows from here on; as before, if there is none.
    pub scene: Option<Scene>,
    /// The goals that have to be reached before the next step.
    pub goals: Vec<String>,
    /// What the picture does not show until the question has its answer.
    pub hides: Vec<Place>,
    /// Whether the picture offers to mend everything at once from here on; as before, if that is not said. Where the learner is to look for a fault it should not.
    pub mend_everything: Option<bool>,
}
