//! Messages that control virtual time and report the state of the cluster.

use crate::{EventLine, LabView};
use serde::{Deserialize, Serialize};

/// A request that controls virtual time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClockRequest {
    /// Let time run.
    Play,
    /// Let time stand.
    Pause,
    /// Virtual seconds a real second, in thousandths: 1000 is real time.
    Speed(u32),
    /// Let one event happen, or (while paused) go to the next interesting event.
    Step {
        /// To the next interesting event rather than the next event of any kind.
        interesting: bool,
    },
    /// The tab went out of sight (true; also when the page is left) or is seen again. Time rests while it is out of sight, and
    /// nothing is drawn.
    Hidden(bool),
}

/// An update about the cluster and its clock.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClusterUpdate {
    /// The picture.
    View(Box<LabView>),
    /// Time runs (or stands) at this speed, in thousandths of real time.
    Clock {
        /// Whether time runs.
        playing: bool,
        /// Virtual seconds a real second, in thousandths.
        speed: u32,
        /// It is told to run, and waits for whoever reads the lesson.
        #[serde(default)]
        waits: Option<WaitsFor>,
    },
    /// New lines of the event log.
    Events(Vec<EventLine>),
}

/// For what a lesson's time waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WaitsFor {
    /// The answer to a question of the lesson, counted from 0.
    Answer(u32),
    /// Whatever the learner does next.
    Step,
}
