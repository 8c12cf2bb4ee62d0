//! Which step of the lesson is open, and what of it is done. Serves `apply`; invariant: where a learner is stands in the course's progress, so that it is there
//! again after a reload, and it begins anew with a fresh lab.

use super::{Effect, Engine, State, action::Action, apply::engine, progress::Progress};
use crate::{
    host::HostRequest,
    model::steps::{Stand, StepRow},
    protocol::ToEngine,
    shared::Shared,
};
use ottla_prose::Block;
use ottla_view::{LabInput, envelope::decode};

/// The id of the open step's element.
pub const OPEN_STEP: &str = "open-step";

impl State {
    /// Another lesson is open from now on: its text is asked for.
    pub(super) fn read_lesson(&mut self) -> Option<Effect> {
        (self.blocks, self.steps) = (Shared::default(), Shared::default());
        self.missed.clear();
        (self.all_steps, self.has_gone_on, self.has_no_text, self.has_begun) = (false, false, false, None);
        self.lesson.clone().map(|lesson| Effect::Host(HostRequest::Text { lesson }))
    }

    /// The text of a lesson has come, or can't be had.
    pub(super) fn text(&mut self, lesson: &str, text: Option<&str>) -> Vec<Effect> {
        if self.lesson.as_deref() != Some(lesson) {
            return Vec::new();
        }
        let blocks: Vec<Block> = text.and_then(|text| decode(text).ok()).unwrap_or_default();
        self.has_no_text = blocks.is_empty();
        self.steps.renew(StepRow::of(&blocks));
        self.blocks.renew(blocks);
        self.has_begun.take().map(|restored| self.lab_begins(restored)).unwrap_or_default()
    }

    /// The course as it is seen: in the past as it was then.
    pub fn course_seen(&self) -> &Shared<Progress> {
        self.trail.past.as_ref().unwrap_or(self.course_now())
    }

    /// The course as it is in the run that goes on.
    pub(super) fn course_now(&self) -> &Shared<Progress> {
        self.trail.theirs.as_ref().unwrap_or(&self.progress)
    }

    pub(super) fn course_mut(&mut self) -> &mut Progress {
        self.trail.past.as_mut().or(self.trail.theirs.as_mut()).unwrap_or(&mut self.progress).make_mut()
    }

    /// The step that is open; as many as there are, if the lesson is finished.
    pub fn step(&self) -> usize {
        self.step_of(self.course_seen())
    }

    pub(super) fn step_of(&self, progress: &Progress) -> usize {
        let progress = self.lesson.as_ref().and_then(|lesson| progress.lessons.get(lesson));
        progress.map_or(0, |progress| progress.step as usize).min(self.steps.steps.len())
    }

    /// A lab is there: a fresh one has its learner at the beginning.
    pub(super) fn lab_begins(&mut self, restored: bool) -> Vec<Effect> {
        if self.blocks.is_empty() {
            self.has_begun = Some(restored);
        }
        let Some(lesson) = self.lesson.clone().filter(|_| !self.steps.steps.is_empty()) else { return Vec::new() };
        self.missed.clear();
        // Who has gone on while the cluster started is left where they are.
        let has_gone_on = std::mem::take(&mut self.has_gone_on);
        if !restored && !has_gone_on {
            let progress = self.course_mut().of(&lesson);
            (progress.step, progress.deeds) = (0, Default::default());
        }
        vec![begin(self.step()), Effect::KeepProgress]
    }

    pub(super) fn go_step(&mut self, action: &Action) -> Vec<Effect> {
        let Some(lesson) = self.lesson.clone() else { return Vec::new() };
        match action {
            Action::Step(step) => {
                let step = (*step).min(self.steps.steps.len());
                self.course_mut().of(&lesson).step = u32::try_from(step).unwrap_or(0);
                self.all_steps = false;
                self.has_gone_on = self.engine == Engine::Starting;
                if self.line.visit.is_some() {
                    // Who only reads in the past begins nothing.
                    return vec![Effect::Focus(OPEN_STEP)];
                }
                vec![Effect::KeepProgress, begin(step), Effect::Focus(OPEN_STEP)]
            }
            Action::AllSteps(all) => {
                self.all_steps = *all;
                Vec::new()
            }
            Action::TryAgain => {
                self.trail.leave();
                let open = self.steps.steps.get(self.step());
                let deeds: Vec<u32> = open
                    .into_iter()
                    .flat_map(|step| &step.pieces)
                    .filter(|piece| piece.is_deed())
                    .map(|piece| piece.number)
                    .collect();
                self.course_mut().of(&lesson).deeds.retain(|deed| !deeds.contains(deed));
                vec![
                    Effect::Host(HostRequest::Engine(ToEngine::TryAgain)),
                    Effect::KeepProgress,
                    Effect::Focus(OPEN_STEP),
                ]
            }
            _ => Vec::new(),
        }
    }

    /// The lab is as it was when the open step began.
    pub(super) fn back(&mut self, terminals: u32) -> Vec<Effect> {
        self.terminals.close();
        drop(self.terminals.open(terminals));
        self.events = Shared::default();
        self.goals = Shared::default();
        self.missed.clear();
        self.editing.clear();
        self.moments_begin_anew()
    }

    /// Terminals in which nothing runs since the cluster was started again with the page.
    pub fn ended(&self) -> Vec<u32> {
        let idle =
            (0..).zip(&self.terminals.all).filter(|(_, terminal)| terminal.queue.is_idle()).map(|(index, _)| index);
        if self.has_restarted { idle.collect() } else { Vec::new() }
    }

    /// The answers that were given: time waits for none of them.
    pub(super) fn answers(&self) -> Vec<Effect> {
        let lesson = self.lesson.as_ref().and_then(|lesson| self.course_now().lessons.get(lesson));
        let answered = lesson.into_iter().flat_map(|lesson| lesson.answers.keys());
        let answer = |question: &u32| engine(ToEngine::Predict { question: *question, answer: String::new() });
        answered.map(answer).collect()
    }

    /// Looks among what the lab is given for what the open step asks for.
    pub(super) fn note_deeds(&mut self, effects: &[Effect]) -> Vec<Effect> {
        let is_input = |effect: &Effect| matches!(effect, Effect::Host(HostRequest::Engine(ToEngine::Input(_))));
        let mut more = if effects.iter().any(is_input) { self.begin_run() } else { Vec::new() };
        more.extend(self.find_deeds(effects));
        more
    }

    fn find_deeds(&mut self, effects: &[Effect]) -> Option<Effect> {
        let inputs = effects.iter().filter_map(|effect| match effect {
            Effect::Host(HostRequest::Engine(ToEngine::Input(input))) => Some(input),
            _ => None,
        });
        let mut news = false;
        for input in inputs {
            let step = self.steps.steps.get(self.step())?;
            let lesson = self.lesson.clone()?;
            let deeds = &self.course_now().lessons.get(&lesson)?.deeds;
            if let Some(deed) = step.done_by(input, self.reads(input), deeds) {
                news |= self.course_mut().of(&lesson).deeds.insert(deed);
            }
        }
        if news {
            self.did();
        }
        news.then_some(Effect::KeepProgress)
    }

    /// Whether a program gets what is typed, and no shell.
    fn reads(&self, input: &LabInput) -> bool {
        let LabInput::Type { terminal, .. } = input else { return false };
        let terminal = usize::try_from(*terminal).ok().and_then(|terminal| self.terminals.all.get(terminal));
        terminal.is_some_and(|terminal| terminal.queue.running().is_some_and(|running| running.reads))
    }

    /// Whether the open step offers to mend everything at once. Before the lesson's text has come nobody knows whether there is something to be found.
    pub fn mends_everything(&self) -> bool {
        self.lesson.is_none() || (!self.blocks.is_empty() && self.steps.mends_everything(self.step()))
    }

    /// How far the learner is.
    pub fn stand(&self) -> Stand<'_> {
        self.stand_of(self.course_seen())
    }

    pub(super) fn stand_of<'s>(&'s self, progress: &'s Progress) -> Stand<'s> {
        let progress = self.lesson.as_ref().and_then(|lesson| progress.lessons.get(lesson));
        Stand { progress, goals: &self.goals }
    }

    /// Notes how far the learner is, so that the lesson can go back.
    pub(super) fn note_progress(&mut self) {
        if self.line.visit.is_none()
            && let Some(progress) = self.lesson.as_ref().and_then(|lesson| self.course_now().lessons.get(lesson))
        {
            let progress = progress.clone();
            self.trail.note(self.picture.now_us, progress);
        }
    }
}

pub(super) fn begin(step: usize) -> Effect {
    engine(ToEngine::Begin { step: u32::try_from(step).unwrap_or(0) })
}
