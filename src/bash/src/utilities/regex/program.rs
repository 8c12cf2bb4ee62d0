//! What an expression is compiled to. Serves its search; invariant: a program has so many steps and no more, whatever repeats say.

use super::{
    Dialect, MatchScope,
    parse::{Assert, Node, ParseError, Parsed},
    set::Set,
};

/// Steps of a program, at most.
const MAX_STEPS: usize = 50_000;

/// A step.
#[derive(Clone, Debug)]
pub enum Step {
    /// This character; also the other of its two forms.
    Char(char, bool),
    /// Any character; also a line end.
    Any(bool),
    /// One of these.
    Set(Box<Set>),
    /// Goes on at the first, and if that fails at the second.
    Split(usize, usize),
    /// Goes on there.
    Jump(usize),
    /// Remembers the place.
    Save(usize),
    /// Fails if nothing was read since the place was remembered.
    Moved(usize),
    /// A place of this kind.
    Assert(Assert),
    /// What a group has found.
    Back(usize, bool),
    /// What follows up to `end` must match here, or must not, before or behind this place.
    Look { behind: bool, negative: bool, end: usize },
    /// What follows up to there matches in its first way only.
    Atomic(usize),
    /// The end of the expression, or of a part that stands for itself.
    End,
}

/// A compiled expression.
#[derive(Clone, Debug)]
pub struct Program {
    /// The steps; it begins with the first.
    pub steps: Vec<Step>,
    /// Places that are remembered: two for each group, then those of repeats.
    pub slots: usize,
    /// The names of the groups.
    pub names: Vec<Option<String>>,
    /// Of all matches that begin at a place the longest counts.
    pub longest: bool,
    /// What was tried once at a place needs no second try.
    pub plain: bool,
    /// It only matches at the beginning of the text.
    pub anchored: bool,
    /// Bytes that a match can begin with; `None` if it may be any, or empty.
    pub first: Option<[bool; 256]>,
}

impl Program {
    /// Compiles what was read.
    ///
    /// # Errors
    /// It is too large.
    pub fn new(parsed: Parsed, dialect: Dialect, whole: MatchScope) -> Result<Program, ParseError> {
        let groups = parsed.names.len();
        let mut program = Program {
            steps: Vec::new(),
            slots: groups * 2 + 2,
            names: parsed.names,
            longest: false,
            plain: true,
            anchored: false,
            first: None,
        };
        let (before, behind) = match whole {
            MatchScope::Part => (None, None),
            MatchScope::Word => (Some(Assert::NoWordBefore), Some(Assert::NoWordBehind)),
            MatchScope::Line => (Some(Assert::Start), Some(Assert::End)),
        };
        program.steps.extend(before.map(Step::Assert));
        program.add(&parsed.node)?;
        program.steps.extend(behind.map(Step::Assert));
        program.steps.push(Step::End);
        program.longest &= dialect != Dialect::Perl;
        let begins = program.steps.iter().find(|step| !matches!(step, Step::Save(_)));
        program.anchored = matches!(begins, Some(Step::Assert(Assert::Start)));
        let mut first = [false; 256];
        program.first = program.begins(0, &mut first, &mut vec![false; program.steps.len()]).then_some(first);
        Ok(program)
    }

    fn push(&mut self, step: Step) -> Result<usize, ParseError> {
        self.steps.push(step);
        if self.steps.len() > MAX_STEPS { Err(ParseError::Big) } else { Ok(self.steps.len() - 1) }
    }

    fn add(&mut self, node: &Node) -> Result<(), ParseError> {
        match node {
            Node::Char(c, fold) => drop(self.push(Step::Char(*c, *fold))?),
            Node::Any(all) => drop(self.push(Step::Any(*all))?),
            Node::Set(set) => drop(self.push(Step::Set(set.clone()))?),
            Node::Assert(assert) => drop(self.push(Step::Assert(*assert))?),
            Node::Keep => drop(self.push(Step::Save(0))?),
            Node::Back(group, fold) => {
                self.plain = false;
                self.push(Step::Back(*group, *fold))?;
            }
            Node::Group(number, inner) => {
                self.push(Step::Save(number * 2))?;
                self.add(inner)?;
                self.push(Step::Save(number * 2 + 1))?;
            }
            Node::Row(nodes) => nodes.iter().try_for_each(|node| self.add(node))?,
            Node::Either(nodes) => self.either(nodes)?,
            Node::Repeat { node, min, max, lazy } => self.repeat(node, *min, *max, *lazy)?,
            Node::Atomic(inner) => {
                self.plain = false;
                let start = self.push(Step::Atomic(0))?;
                self.add(inner)?;
                let end = self.push(Step::End)?;
                self.steps[start] = Step::Atomic(end + 1);
            }
            Node::Look { node, behind, negative } => {
                self.plain = false;
                let start = self.push(Step::End)?;
                self.add(node)?;
                let end = self.push(Step::End)? + 1;
                self.steps[start] = Step::Look { behind: *behind, negative: *negative, end };
            }
        }
        Ok(())
    }

    fn either(&mut self, nodes: &[Node]) -> Result<(), ParseError> {
        self.longest = true;
        let mut ends = Vec::new();
        for (at, node) in nodes.iter().enumerate() {
            if at + 1 == nodes.len() {
                self.add(node)?;
                break;
            }
            let split = self.push(Step::End)?;
            self.add(node)?;
            ends.push(self.push(Step::End)?);
            self.steps[split] = Step::Split(split + 1, self.steps.len());
        }
        let end = self.steps.len();
        ends.into_iter().for_each(|at| self.steps[at] = Step::Jump(end));
        Ok(())
    }

    fn repeat(&mut self, node: &Node, min: u32, max: Option<u32>, lazy: bool) -> Result<(), ParseError> {
        self.longest |= !matches!(node, Node::Char(..) | Node::Any(_) | Node::Set(_));
        for _ in 0..min {
            self.add(node)?;
        }
        let split = |once: usize, on: usize| if lazy { Step::Split(on, once) } else { Step::Split(once, on) };
        let Some(max) = max else {
            let start = self.push(Step::End)?;
            let empty = node.may_be_empty().then_some(self.slots);
            self.slots += usize::from(empty.is_some());
            if let Some(slot) = empty {
                self.push(Step::Save(slot))?;
            }
            self.add(node)?;
            if let Some(slot) = empty {
                self.push(Step::Moved(slot))?;
            }
            let end = self.push(Step::Jump(start))? + 1;
            self.steps[start] = split(start + 1, end);
            return Ok(());
        };
        let mut splits = Vec::new();
        for _ in min..max {
            splits.push(self.push(Step::End)?);
            self.add(node)?;
        }
        let end = self.steps.len();
        splits.into_iter().for_each(|at| self.steps[at] = split(at + 1, end));
        Ok(())
    }

    /// Marks the bytes that a match from a step on can begin with; false if that can't be told.
    fn begins(&self, from: usize, first: &mut [bool; 256], seen: &mut [bool]) -> bool {
        if std::mem::replace(&mut seen[from], true) {
            return true;
        }
        let mut mark = |holds: &dyn Fn(char) -> bool, all: bool| {
            for byte in 0..=255u8 {
                first[usize::from(byte)] |= if byte < 128 { holds(char::from(byte)) } else { all };
            }
            true
        };
        match &self.steps[from] {
            Step::Char(c, fold) => mark(&|other| same(*c, other, *fold), !c.is_ascii() || *fold),
            Step::Any(_) => false,
            Step::Set(set) => mark(&|c| set.has(c), true),
            Step::Split(one, other) => self.begins(*one, first, seen) && self.begins(*other, first, seen),
            Step::Jump(to) => self.begins(*to, first, seen),
            Step::Save(_) | Step::Moved(_) | Step::Assert(_) => self.begins(from + 1, first, seen),
            Step::Look { end, .. } => self.begins(*end, first, seen),
            Step::Atomic(_) | Step::Back(..) | Step::End => false,
        }
    }
}

/// Whether two characters are the same, or the two forms of one letter.
pub fn same(one: char, other: char, fold: bool) -> bool {
    one == other || (fold && super::set::lower(one) == super::set::lower(other))
}
