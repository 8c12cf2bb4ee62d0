//! A lesson as a row of steps, and what of the open one can be seen. Serves the lesson's pane, the stage and the state; invariant: nothing behind a thing to do
//! or an open question is seen, for it would tell what comes.

use crate::{protocol::GoalRow, state::progress::LessonProgress};
use ottla_prose::{Block, Place, Scene, StepHead, does};
use ottla_view::{LabInput, LinkAction, NodeAction};
use std::collections::BTreeSet;

/// A lesson's text, by steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepRow {
    /// The steps; none in a lesson that is read as a whole.
    pub steps: Vec<Step>,
    /// What stands behind them: the line to remember, and what differs in production.
    pub end: Vec<Block>,
}

/// A step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// Its name, scene and goals.
    pub head: StepHead,
    /// Its pieces, each with its number in the lesson.
    pub pieces: Vec<Piece>,
}

/// A piece of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// Its number among the things to do, or among the questions; 0 for everything else.
    pub number: u32,
    /// What it is.
    pub block: Block,
}

impl Piece {
    /// It is something to do.
    pub fn is_deed(&self) -> bool {
        matches!(self.block, Block::Run { .. } | Block::Type { .. } | Block::Find { .. })
    }

    /// It is a question.
    pub fn is_question(&self) -> bool {
        matches!(self.block, Block::Predict { .. })
    }
}

/// How far a learner is in a step.
#[derive(Clone, Copy, Debug)]
pub struct Stand<'a> {
    /// What was done and answered in the lesson, if anything was.
    pub progress: Option<&'a LessonProgress>,
    /// The goals as they stand.
    pub goals: &'a [GoalRow],
}

impl Stand<'_> {
    /// Whether a thing is done or a question answered; everything else needs nothing.
    fn is_done(self, piece: &Piece) -> bool {
        let has = |test: &dyn Fn(&LessonProgress) -> bool| self.progress.is_some_and(test);
        (!piece.is_deed() || has(&|progress| progress.deeds.contains(&piece.number)))
            && (!piece.is_question() || has(&|progress| progress.answers.contains_key(&piece.number)))
    }

    fn is_reached(self, goal: &str) -> bool {
        self.goals.iter().any(|row| row.id == goal && row.done)
    }
}

impl StepRow {
    /// A lesson's pieces by steps.
    pub fn of(blocks: &[Block]) -> StepRow {
        let mut row = StepRow::default();
        let (mut deeds, mut questions) = (0, 0);
        for block in blocks {
            match block {
                Block::Step(head) => row.steps.push(Step { head: head.clone(), pieces: Vec::new() }),
                Block::Remember(_) | Block::Summary(_) | Block::Reference(_) | Block::Production(_) => {
                    row.end.push(block.clone())
                }
                _ => {
                    let Some(step) = row.steps.last_mut() else { continue };
                    let mut piece = Piece { number: 0, block: block.clone() };
                    if piece.is_deed() {
                        (piece.number, deeds) = (deeds, deeds + 1);
                    } else if piece.is_question() {
                        (piece.number, questions) = (questions, questions + 1);
                    }
                    step.pieces.push(piece);
                }
            }
        }
        row
    }

    /// The last command that was run in a terminal as the lesson asked for it.
    pub fn last_command(&self, terminal: u32, deeds: &BTreeSet<u32>) -> Option<Block> {
        let done = self
            .steps
            .iter()
            .flat_map(|step| &step.pieces)
            .filter(|piece| piece.is_deed() && deeds.contains(&piece.number));
        let mut commands = done.filter_map(|piece| match &piece.block {
            Block::Run { terminal: own, command } | Block::Find { terminal: own, command, .. } if *own == terminal => {
                Some(Block::Run { terminal, command: command.clone() })
            }
            _ => None,
        });
        commands.next_back()
    }

    /// The step to which somebody has come who did all that, each with whether a program got it. Steps without anything to do are passed by.
    pub fn reached_by(&self, deeds: &[(&LabInput, bool)]) -> usize {
        /// So many steps in a row may have nothing to do.
        const NEAR: usize = 3;
        let mut at = 0;
        for (input, reads) in deeds {
            let asks_for_it = |step: &Step| step.done_by(input, *reads, &BTreeSet::new()).is_some();
            at += self.steps[at..].iter().take(NEAR).position(asks_for_it).unwrap_or(0);
        }
        at
    }

    /// The scene of a step: its own, or that of the last one before it that has one.
    pub fn scene(&self, step: usize) -> Option<&Scene> {
        self.steps.iter().take(step + 1).rev().find_map(|step| step.head.scene.as_ref())
    }

    /// Whether a step offers to mend everything at once: as it says itself, or the last one before it that says something. Behind the last step there is
    /// nothing left to be found.
    pub fn mends_everything(&self, step: usize) -> bool {
        step >= self.steps.len()
            || self.steps.iter().take(step + 1).rev().find_map(|step| step.head.mend_everything).unwrap_or(true)
    }

    /// Whether a question comes next: what there is to do before it is done, and the text tells nothing more of what came of that.
    pub fn asks_next(&self, at: usize, stand: Stand<'_>) -> bool {
        let Some(open) = self.steps.get(at) else { return false };
        if let Some(next) = open.pieces.iter().find(|piece| !stand.is_done(piece)) {
            return next.is_question();
        }
        let behind =
            open.pieces.iter().rposition(|piece| piece.is_deed() || piece.is_question()).map_or(0, |last| last + 1);
        let later = self.steps[at + 1..].iter().flat_map(|step| &step.pieces);
        let tells =
            |piece: &&Piece| piece.is_deed() || piece.is_question() || matches!(piece.block, Block::Look { .. });
        open.pieces[behind..].iter().chain(later).find(tells).is_some_and(Piece::is_question)
    }
}

impl Step {
    /// What of it can be seen: everything up to the first thing that is not done, or to the first question without an answer.
    pub fn seen(&self, stand: Stand<'_>) -> &[Piece] {
        let open = self.pieces.iter().position(|piece| !stand.is_done(piece));
        let end = open.map_or(self.pieces.len(), |open| open + 1);
        &self.pieces[..end]
    }

    /// Whether everything that it asks for is done, and its goals are reached.
    pub fn is_done(&self, stand: Stand<'_>) -> bool {
        self.pieces.iter().all(|piece| stand.is_done(piece))
            && self.head.goals.iter().all(|goal| stand.is_reached(goal))
    }

    /// Whether its goals are reached by another way than the one that it describes: who wants to may go on.
    pub fn can_be_left(&self, stand: Stand<'_>) -> bool {
        let goals = &self.head.goals;
        !goals.is_empty() && goals.iter().all(|goal| stand.is_reached(goal)) && !self.asks(stand)
    }

    /// What the picture hides: something only while the question is open that it would answer.
    pub fn hidden(&self, stand: Stand<'_>) -> &[Place] {
        if self.asks(stand) { &self.head.hides } else { &[] }
    }

    /// Whether it has a question without an answer.
    fn asks(&self, stand: Stand<'_>) -> bool {
        self.pieces.iter().any(|piece| piece.is_question() && !stand.is_done(piece))
    }

    /// The thing to do that an input does, if it does one that is not done yet. `reads`: a program reads what is typed there.
    pub fn done_by(&self, input: &LabInput, reads: bool, deeds: &BTreeSet<u32>) -> Option<u32> {
        let open = || self.pieces.iter().filter(|piece| piece.is_deed() && !deeds.contains(&piece.number));
        let typed = match input {
            LabInput::Type { terminal, text } => {
                let first = open().next()?;
                let Block::Type { terminal: wanted, line } = &first.block else {
                    return open().find(|piece| is_command(piece, text)).map(|piece| piece.number);
                };
                let said = terminal == wanted && (line == text || (reads && !text.trim().is_empty()));
                return said.then_some(first.number);
            }
            other => as_typed(other)?,
        };
        open().find(|piece| is_command(piece, typed)).map(|piece| piece.number)
    }
}

fn is_command(piece: &Piece, typed: &str) -> bool {
    match &piece.block {
        Block::Run { command, .. } | Block::Find { command, .. } => does(typed, command),
        _ => false,
    }
}

/// The command that does what was chosen from a menu.
fn as_typed(input: &LabInput) -> Option<&'static str> {
    Some(match input {
        LabInput::Node { action, .. } => match action {
            NodeAction::Kill => "fault kill",
            NodeAction::Stop => "fault stop",
            NodeAction::Pause => "fault pause",
            NodeAction::Resume => "fault resume",
            NodeAction::Start => "fault start",
            NodeAction::PowerCut => "fault power-cut",
            NodeAction::SkewClock(_) => "fault clock",
            _ => "fault disk",
        },
        LabInput::Link { action: LinkAction::Heal, .. } | LabInput::HealAll => "fault heal",
        LabInput::Link { .. } => "fault link",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row() -> StepRow {
        let deed = |line: &str| Block::Run { terminal: 0, command: line.into() };
        let ask = Block::Predict {
            question: "Q".into(),
            answers: vec!["a".into()],
            correct: 0,
            because: "b".into(),
            after: 15,
        };
        let head = |name: &str, goals: &[&str]| {
            Block::Step(StepHead {
                name: name.into(),
                goals: goals.iter().map(|goal| (*goal).to_owned()).collect(),
                ..StepHead::default()
            })
        };
        StepRow::of(&[
            head("one", &["made"]),
            Block::Prose("a".into()),
            deed("kafka-topics.sh --create --topic a"),
            Block::Prose("b".into()),
            Block::Type { terminal: 0, line: "hello".into() },
            head("two", &[]),
            ask,
            Block::Prose("c".into()),
            deed("fault kill 1"),
            Block::Remember("r".into()),
        ])
    }

    #[test]
    fn nothing_is_told_ahead() {
        let row = row();
        assert_eq!((row.steps.len(), row.end.len()), (2, 1));
        let progress = |deeds: &BTreeSet<u32>, answered: bool| LessonProgress {
            deeds: deeds.clone(),
            answers: answered.then_some((0, 0)).into_iter().collect(),
            ..LessonProgress::default()
        };
        let goals = |done: bool| {
            let (id, text, missing) = ("made".to_owned(), String::new(), String::new());
            [GoalRow { id, text, done, missing, hints: Vec::new(), more_hints: 0 }]
        };
        let stand = |deeds: &BTreeSet<u32>, answered: bool, reached: bool| {
            let (progress, goals) = (progress(deeds, answered), goals(reached));
            let stand = Stand { progress: Some(&progress), goals: &goals };
            let seen = row.steps.iter().map(|step| step.seen(stand).len());
            (seen.collect::<Vec<_>>(), row.steps.iter().map(|step| step.is_done(stand)).collect::<Vec<_>>())
        };
        assert_eq!(stand(&BTreeSet::new(), false, false), (vec![2, 1], vec![false, false]));
        assert_eq!(stand(&BTreeSet::from([0]), true, false), (vec![4, 3], vec![false, false]));
        assert_eq!(stand(&BTreeSet::from([0, 1, 2]), true, true), (vec![4, 3], vec![true, true]));
        assert_eq!(stand(&BTreeSet::from([0, 1, 2]), false, true).1, [true, false], "a question wants its answer");
        let (progress, goals) = (progress(&BTreeSet::new(), true), goals(true));
        let own_way = Stand { progress: Some(&progress), goals: &goals };
        assert!(
            row.steps[0].can_be_left(own_way) && !row.steps[0].is_done(own_way) && !row.steps[1].can_be_left(own_way)
        );
    }

    #[test]
    fn a_question_is_next_as_soon_as_nothing_else_is_told() {
        let deed = |line: &str| Block::Run { terminal: 0, command: line.into() };
        let ask = || Block::Predict {
            question: "Q".into(),
            answers: vec!["a".into()],
            correct: 0,
            because: "b".into(),
            after: 15,
        };
        let look = Block::Look { place: Place::parse("mark:down").unwrap(), text: "l".into() };
        let step = || Block::Step(StepHead::default());
        let prose = || Block::Prose("p".into());
        let done = |deeds: &[u32], answers: &[u32]| LessonProgress {
            deeds: deeds.iter().copied().collect(),
            answers: answers.iter().map(|question| (*question, 0)).collect(),
            ..LessonProgress::default()
        };
        let silent = [step(), deed("ls"), prose(), step(), ask(), deed("ls"), step(), prose()];
        let told = [step(), deed("ls"), look, step(), prose(), ask()];
        let cases: [(&str, &[Block], usize, LessonProgress, bool); 7] = [
            ("something is to be done", &silent, 0, done(&[], &[]), false),
            ("it is done, and the next step asks", &silent, 0, done(&[0], &[]), true),
            ("the question is open", &silent, 1, done(&[0], &[]), true),
            ("it has its answer", &silent, 1, done(&[0], &[0]), false),
            ("the lesson is over", &silent, 3, done(&[0, 1], &[0]), false),
            ("the text tells what came of it", &told, 0, done(&[0], &[]), false),
            ("and asks for something else", &told, 1, done(&[0], &[]), true),
        ];
        for (when, blocks, at, progress, expected) in cases {
            let stand = Stand { progress: Some(&progress), goals: &[] };
            assert_eq!(StepRow::of(blocks).asks_next(at, stand), expected, "{when}");
        }
    }

    #[test]
    fn who_looks_for_a_fault_is_not_offered_to_mend_it() {
        let said = [None, Some(false), None];
        let steps = said.map(|mend_everything| Block::Step(StepHead { mend_everything, ..StepHead::default() }));
        let row = StepRow::of(&steps);
        let offered: Vec<bool> = (0..4).map(|step| row.mends_everything(step)).collect();
        assert_eq!(offered, [true, false, false, true]);
        assert!(StepRow::default().mends_everything(0));
    }

    #[test]
    fn what_was_typed_or_chosen_is_done() {
        let row = row();
        let line = |text: &str| LabInput::Type { terminal: 0, text: text.into() };
        let none = BTreeSet::new();
        assert_eq!(row.steps[0].done_by(&line("kafka-topics.sh --create --topic a"), false, &none), Some(0));
        assert_eq!(row.steps[0].done_by(&line("hello"), false, &none), None);
        let first = BTreeSet::from([0]);
        assert_eq!(row.steps[0].done_by(&line("good day"), true, &first), Some(1), "the learner's own words");
        assert_eq!(row.steps[0].done_by(&line("ls"), false, &first), None);
        assert_eq!(row.steps[1].done_by(&LabInput::Node { node: 2, action: NodeAction::Kill }, false, &none), Some(2));
        assert_eq!(row.steps[1].done_by(&LabInput::OpenTerminal, false, &none), None);
        let (made, kill) = (line("kafka-topics.sh --create --topic a"), line("fault kill 1"));
        let reached = [&[][..], &[(&made, false)], &[(&made, false), (&kill, false)]].map(|done| row.reached_by(done));
        assert_eq!(reached, [0, 0, 1]);
        let mend = Block::Run { terminal: 2, command: "fault link 1 3 heal".into() };
        let mend = StepRow::of(&[Block::Step(StepHead::default()), mend]);
        let heal = LabInput::Link { from: 1, to: 3, action: LinkAction::Heal };
        assert_eq!(mend.steps[0].done_by(&heal, false, &none), Some(0));
    }
}
