//! What of the run is told, and when time slows to let it be seen. Serves `apply`; invariant: an open question is not answered by the line of time, faults that a lesson
//! began with are the learner's to find, and a speed that a person chose is never changed.

use super::{Effect, State, apply::engine};
use crate::{model::watch::is_about, protocol::ClockRequest, shared::Shared};
use ottla_view::{EventLine, Happened};

/// The speeds of time, in thousandths of real time: as it is, and while something is to be seen.
const REAL_TIME: u32 = 1000;
const SLOW: u32 = 250;
/// So much of the run passes slowly, in microseconds.
const LASTS_US: u64 = 750_000;

/// Moments of the lab, in microseconds of virtual time.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Moments {
    /// The first picture: before that the lesson was set up.
    begun_us: Option<u64>,
    /// The learner did the last thing that the lesson asks for.
    did_us: u64,
    /// What comes of it has not been watched yet.
    is_news: bool,
    /// Time runs slowly until then.
    slow_until_us: Option<u64>,
}

/// What the line of time keeps back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Untold {
    /// The lesson goes on: what was broken until then is to be found.
    begun_us: Option<u64>,
    /// A question comes next: it is about what happened since then.
    did_us: Option<u64>,
}

impl Untold {
    /// Whether something of this time is told. What people do is no answer.
    pub(super) fn tells(&self, at_us: u64, is_done: bool) -> bool {
        match self.begun_us {
            Some(begun_us) if is_done => at_us > begun_us,
            _ => is_done || self.did_us.is_none_or(|did_us| at_us <= did_us),
        }
    }
}

impl State {
    /// What is kept back now. Where the learner really is decides, not the step that stood when the lab was as it is seen.
    pub(super) fn untold(&self) -> Untold {
        let course = self.course_now();
        let step = self.step_of(course);
        let has_text = self.lesson.is_none() || !self.blocks.is_empty();
        let is_open = !has_text || step < self.steps.steps.len();
        let asks = self.steps.asks_next(step, self.stand_of(course));
        if self.is_theirs() {
            return Untold { begun_us: None, did_us: None };
        }
        let Moments { begun_us, did_us, .. } = self.moments;
        Untold { begun_us: begun_us.filter(|_| is_open), did_us: asks.then_some(did_us) }
    }

    /// The run goes on from an earlier moment.
    pub(super) fn moments_begin_at(&mut self, now_us: u64) {
        self.moments.did_us = self.moments.did_us.min(now_us);
    }

    /// The run was resumed after a reload: its learner arrived long before the first picture.
    pub(super) fn moments_resume(&mut self, began_us: u64, last_input_us: u64) {
        (self.moments.begun_us, self.moments.did_us) = (Some(began_us), last_input_us);
    }

    /// When the learner came.
    pub(super) fn begun_us(&self) -> u64 {
        self.moments.begun_us.unwrap_or(0)
    }

    /// The events that the line of time tells, oldest first; of the past that is looked at those until then.
    pub fn told(&self) -> Shared<Vec<EventLine>> {
        let untold = self.untold();
        let until_us = if self.line.visit.is_some() { self.picture.now_us } else { u64::MAX };
        let is_told = |event: &&EventLine| {
            event.at_us <= until_us && untold.tells(event.at_us, matches!(event.what, Happened::Fault(_)))
        };
        if self.events.iter().all(|event| is_told(&event)) {
            return self.events.clone();
        }
        Shared::new(self.events.iter().filter(is_told).cloned().collect())
    }

    /// The learner did something that the lesson asks for.
    pub(super) fn did(&mut self) {
        (self.moments.did_us, self.moments.is_news) = (self.picture.now_us, true);
    }

    /// A picture came: the first of a lab is where its learner begins, and at some later one there was enough time to watch.
    pub(super) fn moment(&mut self) -> Vec<Effect> {
        let now_us = self.picture.now_us;
        if self.moments.begun_us.is_none() {
            (self.moments.begun_us, self.moments.did_us) = (Some(now_us), now_us);
        }
        if self.moments.slow_until_us.is_none_or(|until_us| now_us < until_us) {
            return Vec::new();
        }
        self.moments.slow_until_us = None;
        vec![engine(ClockRequest::Speed(REAL_TIME))]
    }

    /// Something happened: the first thing that the open step is about, after the learner has done something, is to be seen.
    pub(super) fn watch(&mut self, lines: &[EventLine]) -> Vec<Effect> {
        if self.line.visit.is_some() {
            return Vec::new();
        }
        let scene = self.steps.scene(self.step()).filter(|_| self.step() < self.steps.steps.len());
        let is_calm = self.moments.is_news && !self.steps.asks_next(self.step(), self.stand());
        let (Some(scene), true) = (scene, is_calm) else { return Vec::new() };
        let is_due = |line: &&EventLine| line.at_us > self.moments.did_us && is_about(&line.what, scene);
        let Some(line) = lines.iter().find(is_due).filter(|_| self.clock.runs() && self.clock.speed == REAL_TIME)
        else {
            return Vec::new();
        };
        self.moments.slow_until_us = Some(line.at_us.max(self.picture.now_us) + LASTS_US);
        self.moments.is_news = false;
        vec![engine(ClockRequest::Speed(SLOW))]
    }

    /// Whether time runs slowly to let something be seen.
    pub(super) fn watches(&self) -> bool {
        self.moments.slow_until_us.is_some()
    }

    /// A person has chosen a speed: time does as it is told.
    pub(super) fn watch_no_more(&mut self) {
        (self.moments.slow_until_us, self.moments.is_news) = (None, false);
    }

    /// Nothing is to be watched where the lab is seen now.
    pub(super) fn watch_ends(&mut self) -> Vec<Effect> {
        let was_slow = self.watches();
        self.watch_no_more();
        if was_slow { vec![engine(ClockRequest::Speed(REAL_TIME))] } else { Vec::new() }
    }

    /// Another lab comes, or this one goes back.
    pub(super) fn moments_begin_anew(&mut self) -> Vec<Effect> {
        let effects = self.watch_ends();
        self.asked = None;
        self.moments = Moments::default();
        effects
    }
}
