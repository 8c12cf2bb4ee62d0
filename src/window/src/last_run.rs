//! The run of the engine as far as it told, for a report if it dies. Serves the page; invariant: an input stands here before the engine
//! does it, so that the one it died of is there as well.

use ottla_view::{
    LabInput,
    envelope::decode,
    messages::{ClusterUpdate, HistoryUpdate, LessonUpdate, SessionUpdate, Update},
};
use ottla_world::{JournalEntry, Time};
use serde::de::IgnoredAny;

/// How far the file goes beyond what was last seen, at least, in microseconds: a step may have gone on so long.
const BEYOND_US: u64 = 600_000_000;
/// Real time between two pictures at most, in milliseconds, with some for a busy machine.
const UNSEEN_MS: u64 = 5_000;

/// What a run started from, and what was done to it.
#[derive(Debug, Default)]
pub struct LastRun {
    /// The journal's header and its entries.
    lines: Vec<String>,
    /// Virtual time when it was last told, in microseconds.
    now_us: u64,
    /// Virtual seconds a real second, in thousandths.
    speed: u32,
}

impl LastRun {
    /// Takes note of what the engine says.
    pub fn record(&mut self, message: &Update) {
        match message {
            Update::Session(SessionUpdate::Opened { .. })
            | Update::Lesson(LessonUpdate::Again { .. })
            | Update::History(HistoryUpdate::Begun)
            | Update::History(HistoryUpdate::GoesOnWith { .. }) => *self = Self::default(),
            Update::Session(SessionUpdate::Run(lines)) => self.lines.extend_from_slice(lines),
            Update::Cluster(ClusterUpdate::View(view)) => self.now_us = view.now_us,
            Update::Cluster(ClusterUpdate::Clock { speed, .. }) => self.speed = *speed,
            _ => {}
        }
    }

    /// The run as a journal that goes on to where the engine died with these last words; `None` if it told of no run.
    pub fn file(&self, last_words: &str) -> Option<String> {
        let last = self.lines.last()?;
        let last_us = decode::<JournalEntry<IgnoredAny>>(last).map_or(0, |entry| entry.at.as_micros());
        let beyond = BEYOND_US.max(u64::from(self.speed) * UNSEEN_MS);
        let end = Time::from_micros(self.now_us.max(last_us).saturating_add(beyond));
        let end = JournalEntry { at: end, input: LabInput::Died { words: last_words.to_owned() } };
        let end = serde_json::to_string(&end).ok()?;
        Some(format!("{}\n{end}\n", self.lines.join("\n")))
    }
}
