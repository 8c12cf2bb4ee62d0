//! Rehearsals: playing the open step on a copy of the run, to find out whether the lesson's commands can still complete it.
//!
//! A rehearsal only ever adds an offer of recovery. It cannot adapt as a learner can, so it never refuses an attempt.

mod play;
mod player;
mod reference;
mod retry;
mod run;
mod search;

pub use play::{Outcome, Rehearsal};
pub use player::{Move, POLL_MS, Player};
pub use reference::{REFERENCE_PACE_MS, ReferenceRun, play_reference};
pub use retry::Retry;
pub use run::LessonRun;

use crate::{AutoPause, Session, recovery::Moment};
use ottla_lab::Lab;
use ottla_view::{
    LabInput,
    messages::{Leftovers, Recovery, StepPhase, StepVerdict},
};
use retry::Candidate;
use search::{Offer, Search};
use std::task::Poll;

/// How long after an input its first effects have happened.
const SETTLE_MS: u64 = 1_000;
/// Waiting can spoil a step too. It is rehearsed again after this long without an input, and whenever that time has doubled.
const IDLE_MS: u64 = 15_000;

/// The run that is rehearsed, as its host stores it.
pub trait RunHistory {
    /// The present state.
    fn present(&self) -> Option<(&Lab, &Session, &AutoPause)>;
    /// A copy of the run at a moment of the open step; `None` if that moment is lost.
    fn run_at(&mut self, moment: Moment) -> Option<LessonRun>;
}

/// What a call of [`Rehearser::advance`] did.
#[derive(Debug)]
pub enum Rehearsed {
    /// Nothing needs rehearsing.
    Nothing,
    /// It played a slice, and there are more.
    Slice,
    /// It has decided which recovery to offer, if any.
    Step,
    /// The learner's last command is a corrected attempt.
    Retry(Box<Retry>),
}

/// The state of a run whose change calls for a new rehearsal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Situation {
    step: u32,
    task: u32,
    inputs: usize,
    phase: StepPhase,
    /// How often the time without an input has doubled.
    idle: Option<u32>,
}

/// The last recovery in a step, for as long as only the lesson's own commands follow it.
#[derive(Clone, Copy, Debug)]
struct Taken {
    step: u32,
    recovery: Recovery,
    is_followed: bool,
}

/// Decides when to rehearse, and which recovery to offer. It outlives the branches of a run.
#[derive(Clone, Debug, Default)]
pub struct Rehearser {
    /// The situation of the last search.
    situation: Option<Situation>,
    search: Option<Search>,
    offer: Option<Offer>,
    candidate: Option<Candidate>,
    taken: Option<Taken>,
}

impl Rehearser {
    /// Records a learner's input that is about to be applied.
    pub fn record_input(&mut self, lab: &Lab, session: &Session, input: &LabInput) {
        self.candidate.take_if(|candidate| !candidate.extend(input));
        let is_own = |text: &str| session.tasks().iter().any(|task| task.text.lines().any(|line| line == text));
        match input {
            LabInput::Type { terminal, text } => {
                if self.candidate.is_none() && self.leftovers(session) == Leftovers::Undoable {
                    self.candidate.insert(Candidate::new(lab, session, *terminal)).extend(input);
                }
                self.taken = self.taken.filter(|_| is_own(text)).map(|taken| Taken { is_followed: true, ..taken });
            }
            LabInput::Interrupt { .. } | LabInput::OpenTerminal => {}
            _ => self.taken = None,
        }
    }

    /// Records that the host has carried out a recovery. `session` is that of the new run.
    pub fn record_recovery(&mut self, session: &Session, recovery: Recovery) {
        self.forget_run();
        let taken = Taken { step: session.step(), recovery, is_followed: false };
        self.taken = session.verdict().is_rehearsed.then_some(taken);
    }

    /// Discards what was rehearsed, because the host shows another run or moment.
    pub fn forget_run(&mut self) {
        *self = Rehearser { taken: self.taken, ..Rehearser::default() };
    }

    /// A recovery after which the lesson's own commands have run. If they failed, offering it again would lead in a circle.
    fn exhausted(&self, session: &Session) -> Option<Recovery> {
        self.taken.filter(|taken| taken.step == session.step() && taken.is_followed).map(|taken| taken.recovery)
    }

    /// [`Session::leftovers`], except that an undo which did not help is not offered again.
    pub fn leftovers(&self, session: &Session) -> Leftovers {
        match session.leftovers() {
            Leftovers::Undoable if self.exhausted(session).is_some() => Leftovers::Remaining,
            other => other,
        }
    }

    /// [`Session::verdict`], with the recovery that the rehearsals have chosen.
    pub fn verdict(&self, session: &Session) -> StepVerdict {
        let mut verdict = session.verdict().clone();
        if let Some(offer) =
            self.offer.as_ref().filter(|offer| self.still_applies(offer, session) && needs_rehearsal(session))
        {
            verdict.recovery = Some(offer.recovery);
            verdict.cause = verdict.cause.or_else(|| offer.cause.clone());
        }
        // A hasty learner can fail again before a rehearsal has finished.
        if verdict.recovery.is_some() && self.exhausted(session) >= Some(Recovery::RestartStep) {
            verdict.recovery = Some(Recovery::LessonCluster);
        }
        verdict
    }

    /// Whether an offer is worth showing until the next search has finished. A step that fails from its start is
    /// unlikely to be repaired by its own tasks.
    fn still_applies(&self, offer: &Offer, session: &Session) -> bool {
        let is_same_task = |last: Situation| last.task == session.next_task() && needs_rehearsal(session);
        self.situation.is_some_and(|last| {
            last.step == session.step() && (offer.recovery == Recovery::LessonCluster || is_same_task(last))
        })
    }

    /// Does a small part of the work that is due.
    pub fn advance(&mut self, history: &mut dyn RunHistory) -> Rehearsed {
        let Some((lab, session, auto_pause)) = history.present() else { return Rehearsed::Nothing };
        self.candidate.take_if(|candidate| candidate.step != session.step());
        self.start_search_if_due(lab, session, auto_pause);
        let is_outdated = self.situation.is_some_and(|last| last.inputs != lab.entries().len());
        let (is_edited, has_failed) = (is_file_edited(lab, session), session.phase() != StepPhase::Task);
        if let Some(candidate) = self.candidate.as_mut().filter(|candidate| !candidate.is_unfinished) {
            let Poll::Ready(retry) = candidate.advance(history) else { return Rehearsed::Slice };
            self.candidate = None;
            return retry.map_or(Rehearsed::Slice, |retry| Rehearsed::Retry(Box::new(retry)));
        }
        let Some(search) = &mut self.search else { return Rehearsed::Nothing };
        let Poll::Ready(offer) = search.advance(history) else { return Rehearsed::Slice };
        self.search = None;
        self.offer = offer.filter(|offer| match offer.recovery {
            Recovery::LessonCluster => !is_edited,
            _ => !is_outdated && (has_failed || !is_edited),
        });
        Rehearsed::Step
    }

    fn start_search_if_due(&mut self, lab: &Lab, session: &Session, auto_pause: &AutoPause) {
        let (inputs, phase) = (lab.entries().len(), session.phase());
        self.offer = self.offer.take().filter(|offer| self.still_applies(offer, session));
        // Otherwise a search continues despite new inputs, so that frequent ones cannot prevent an offer.
        if phase.is_done() || self.situation.is_some_and(|last| last.step != session.step()) {
            (self.situation, self.search, self.offer) = (None, None, None);
        } else if phase == StepPhase::Running {
            // The attempt may end in the phase in which it began.
            self.situation = self.situation.map(|last| Situation { phase, ..last });
        }
        let idle_ms = lab.entries().last().map_or(0, |last| lab.now().millis_since(last.at));
        let is_settled = idle_ms >= SETTLE_MS || auto_pause.reason().is_some() || phase == StepPhase::Refused;
        // A rehearsal that only waited has already covered the time that passes now.
        let idle = (idle_ms / IDLE_MS).checked_ilog2().filter(|_| phase != StepPhase::Waiting);
        let now = Situation { step: session.step(), task: session.next_task(), inputs, phase, idle };
        if !needs_rehearsal(session) || !is_settled || self.search.is_some() || self.situation == Some(now) {
            return;
        }
        let undo = match Moment::before_attempts(session) {
            moment @ Moment::TaskStart(_, inputs_before) => (inputs > inputs_before).then_some(moment),
            moment => (phase == StepPhase::Refused).then_some(moment),
        };
        let mut earlier = Vec::from_iter(undo.map(|moment| (moment, Recovery::Undo)));
        if !session.has_just_opened(lab) {
            earlier.push((Moment::StepStart, Recovery::RestartStep));
        }
        earlier.retain(|(_, recovery)| Some(*recovery) > self.exhausted(session));
        earlier.dedup_by_key(|(moment, _)| *moment);
        let has_failed = matches!(phase, StepPhase::Refused | StepPhase::Stuck);
        (self.situation, self.search) = (Some(now), Some(Search::new(earlier.into_iter(), has_failed)));
    }
}

/// Whether the learner has saved the open step's file by hand. The lesson's own command edits that file by its layout, so
/// its failure then shows nothing about the cluster.
fn is_file_edited(lab: &Lab, session: &Session) -> bool {
    let step = session.lesson().steps().nth(session.step() as usize);
    let Some(file) = step.and_then(|step| step.staging.edit.as_deref()) else { return false };
    lab.saved_paths().any(|path| path.ends_with(file))
}

/// Whether the open step is incomplete, has no attempt in progress, and is not a puzzle, whose route is the learner's own.
fn needs_rehearsal(session: &Session) -> bool {
    session.verdict().is_rehearsed
        && !session.is_at_puzzle()
        && !matches!(session.phase(), StepPhase::Running | StepPhase::Done(_))
}
