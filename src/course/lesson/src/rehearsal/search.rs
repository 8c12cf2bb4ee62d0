//! Finds the latest moment from which the open step can be completed, and so the recovery that discards the least.

use super::{Moment, Outcome, Rehearsal, RunHistory};
use ottla_view::messages::Recovery;
use std::task::Poll;

/// The time before each command. A failure counts only if it recurs at the slower pace, because a learner can wait.
const PACES_MS: [u64; 2] = [1_000, 10_000];

/// A recovery to offer, and the condition that the present run cannot meet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Offer {
    pub(super) recovery: Recovery,
    pub(super) cause: Option<String>,
}

/// The rehearsals from each possible moment, latest first.
#[derive(Clone, Debug)]
pub(super) struct Search {
    /// The moments that are left, each with the recovery that goes back to it. The present needs none.
    moments: Vec<(Moment, Option<Recovery>)>,
    /// Whether the learner's own run has already failed, so that an unknown outcome is no reason to keep it.
    has_failed: bool,
    /// The index in [`PACES_MS`].
    pace: usize,
    rehearsal: Option<Rehearsal>,
    cause: Option<String>,
}

impl Search {
    pub(super) fn new(earlier: impl Iterator<Item = (Moment, Recovery)>, has_failed: bool) -> Search {
        let mut moments = vec![(Moment::Present, None)];
        moments.extend(earlier.map(|(moment, recovery)| (moment, Some(recovery))));
        Search { moments, has_failed, pace: 0, rehearsal: None, cause: None }
    }

    /// Plays one slice.
    pub(super) fn advance(&mut self, history: &mut dyn RunHistory) -> Poll<Option<Offer>> {
        let Some(&(moment, _)) = self.moments.first() else { return self.offer(Some(Recovery::LessonCluster)) };
        let Some(rehearsal) = &mut self.rehearsal else {
            match history.run_at(moment) {
                Some(run) => self.rehearsal = Some(Rehearsal::of_step(run, PACES_MS[self.pace])),
                None => self.try_earlier(),
            }
            return Poll::Pending;
        };
        let Some(outcome) = rehearsal.advance() else { return Poll::Pending };
        let depends_on_pace = rehearsal.player.has_pressed();
        self.rehearsal = None;
        self.conclude(outcome, depends_on_pace)
    }

    fn conclude(&mut self, outcome: Outcome, depends_on_pace: bool) -> Poll<Option<Offer>> {
        let (moment, recovery) = self.moments[0];
        match outcome {
            Outcome::Unknown if moment == Moment::Present && self.has_failed => self.try_earlier(),
            Outcome::Passes | Outcome::Unknown => return self.offer(recovery),
            Outcome::Fails(_) if depends_on_pace && self.pace + 1 < PACES_MS.len() => self.pace += 1,
            Outcome::Fails(cause) => {
                self.cause.get_or_insert(cause);
                self.try_earlier();
            }
        }
        Poll::Pending
    }

    fn try_earlier(&mut self) {
        self.moments.remove(0);
        self.pace = 0;
    }

    fn offer(&mut self, recovery: Option<Recovery>) -> Poll<Option<Offer>> {
        Poll::Ready(recovery.map(|recovery| Offer { recovery, cause: self.cause.take() }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_world::Time;

    #[test]
    fn the_outcomes_choose_the_recovery() {
        // Each letter is one rehearsal that passes, fails or is unknown. A moment is tried at two paces.
        let table = [
            ("p", false, None),
            ("u", false, None),
            ("fp", false, None),
            ("ffp", false, Some(Recovery::Undo)),
            ("ffu", false, Some(Recovery::Undo)),
            ("fffp", false, Some(Recovery::Undo)),
            ("ffffp", false, Some(Recovery::RestartStep)),
            ("p", true, None),
            ("up", true, Some(Recovery::Undo)),
        ];
        let earlier = [(Moment::TaskStart(Time::ZERO, 0), Recovery::Undo), (Moment::StepStart, Recovery::RestartStep)];
        for (letters, has_failed, expected) in table {
            let mut search = Search::new(earlier.into_iter(), has_failed);
            let mut state = Poll::Pending;
            for letter in letters.chars() {
                assert!(state.is_pending(), "{letters}");
                let outcome = match letter {
                    'p' => Outcome::Passes,
                    'u' => Outcome::Unknown,
                    _ => Outcome::Fails(String::new()),
                };
                state = search.conclude(outcome, true);
            }
            assert_eq!(state.map(|offer| offer.map(|offer| offer.recovery)), Poll::Ready(expected), "{letters}");
        }
    }
}
