//! Compiles a regex to instructions for the backtracking matcher. Program size is bounded, even with large repetition counts.

use super::{
    Dialect, MatchScope,
    parse::{Assert, Node, ParseError, Parsed},
    set::Set,
};

/// The maximum number of instructions.
const MAX_STEPS: usize = 50_000;

/// An instruction.
#[derive(Clone, Debug)]
pub enum Step {
    /// Matches a character, optionally ignoring case.
    Char(char, bool),
    /// Matches any character. The flag includes newlines.
    Any(bool),
    /// Matches a character in the set.
    Set(Box<Set>),
    /// Tries the first target, then backtracks to the second.
    Split(usize, usize),
    /// Jumps to the target.
    Jump(usize),
    /// Saves the position in a slot.
    Save(usize),
    /// Fails if no input was consumed since the slot was saved.
    Moved(usize),
    /// A zero-width assertion.
    Assert(Assert),
    /// A backreference, optionally ignoring case.
    Backreference(usize, bool),
    /// A look-ahead or look-behind whose body extends to `end`.
    Look { behind: bool, negative: bool, end: usize },
    /// An atomic group whose body extends to this index.
    Atomic(usize),
    /// The end of the regex, a look-around or an atomic group.
    End,
}

/// A compiled expression.
#[derive(Clone, Debug)]
pub struct Program {
    /// The instructions. Execution starts at index 0.
    pub steps: Vec<Step>,
    /// The number of slots: two per group, plus those for empty-loop checks.
    pub slots: usize,
    /// The names of the groups.
    pub names: Vec<Option<String>>,
    /// Whether to search for the longest match at each start position.
    pub longest: bool,
    /// Whether each (instruction, position) pair needs only one attempt.
    pub memoize: bool,
    /// It only matches at the beginning of the text.
    pub anchored: bool,
    /// The bytes that can start a match; `None` if unknown or if the match may be empty.
    pub first: Option<[bool; 256]>,
}

impl Program {
    /// Compiles a parsed regex.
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
            memoize: true,
            anchored: false,
            first: None,
        };
        let (before, behind) = match whole {
            MatchScope::Part => (None, None),
            MatchScope::Word => (Some(Assert::NoWordBefore), Some(Assert::NoWordAfter)),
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
            Node::Backreference(group, fold) => {
                self.memoize = false;
                self.push(Step::Backreference(*group, *fold))?;
            }
            Node::Group(number, inner) => {
                self.push(Step::Save(number * 2))?;
                self.add(inner)?;
                self.push(Step::Save(number * 2 + 1))?;
            }
            Node::Concat(nodes) => nodes.iter().try_for_each(|node| self.add(node))?,
            Node::Alternation(nodes) => self.alternation(nodes)?,
            Node::Repeat { node, min, max, lazy } => self.repeat(node, *min, *max, *lazy)?,
            Node::Atomic(inner) => {
                self.memoize = false;
                let start = self.push(Step::Atomic(0))?;
                self.add(inner)?;
                let end = self.push(Step::End)?;
                self.steps[start] = Step::Atomic(end + 1);
            }
            Node::Look { node, behind, negative } => {
                self.memoize = false;
                let start = self.push(Step::End)?;
                self.add(node)?;
                let end = self.push(Step::End)? + 1;
                self.steps[start] = Step::Look { behind: *behind, negative: *negative, end };
            }
        }
        Ok(())
    }

    fn alternation(&mut self, nodes: &[Node]) -> Result<(), ParseError> {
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

    /// Marks the possible first bytes from instruction `from`. Returns false if they cannot be determined.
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
            Step::Atomic(_) | Step::Backreference(..) | Step::End => false,
        }
    }
}

/// Compares two characters, ignoring case if `fold`.
pub fn same(one: char, other: char, fold: bool) -> bool {
    one == other || (fold && super::set::lower(one) == super::set::lower(other))
}
