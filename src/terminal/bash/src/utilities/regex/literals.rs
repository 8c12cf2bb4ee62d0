//! Narrows a long list of patterns down to those that can match a line, so that `grep -f` does not try each one.

use aho_corasick::{Input, automaton::Automaton, nfa::noncontiguous::NFA};
use ottla_collections::{OrderedMap, OrderedSet};

/// The characters that can make other text in a regex optional, or change its meaning.
const OPERATORS: [char; 11] = ['\\', '[', ']', '*', '+', '?', '{', '}', '(', ')', '|'];

/// One literal for each pattern, which every match of that pattern contains.
#[derive(Clone, Debug)]
pub(crate) struct Literals {
    automaton: NFA,
    /// The patterns of each of the automaton's literals.
    patterns: Vec<Vec<usize>>,
    /// The patterns without a literal.
    others: Vec<usize>,
    ignore_case: bool,
}

impl Literals {
    /// Indexes patterns, which are regexes unless `are_fixed`. Returns `None` if they are too large for an automaton.
    pub(crate) fn new(patterns: &[&str], are_fixed: bool, ignore_case: bool) -> Option<Literals> {
        let mut by_literal = OrderedMap::<String, Vec<usize>>::new();
        let ends_literal = |c: char| (!are_fixed && ".^$".contains(c)) || (ignore_case && !c.is_ascii());
        for (index, pattern) in patterns.iter().enumerate() {
            let plain = if are_fixed || !pattern.contains(OPERATORS) { pattern } else { "" };
            let literal = plain.split(ends_literal).max_by_key(|part| part.len()).unwrap_or_default();
            let literal = if ignore_case { literal.to_ascii_lowercase() } else { literal.to_owned() };
            by_literal.entry(literal).or_default().push(index);
        }
        let others = by_literal.remove("").unwrap_or_default();
        let automaton = NFA::new(by_literal.keys()).ok()?;
        Some(Literals { automaton, patterns: by_literal.values().cloned().collect(), others, ignore_case })
    }

    /// The indices of the patterns whose literal is in `line`.
    pub(crate) fn candidates(&self, line: &[u8]) -> Vec<usize> {
        let folded = self.ignore_case.then(|| fold_case(line));
        let matches = self.automaton.try_find_overlapping_iter(Input::new(folded.as_deref().unwrap_or(line)));
        let matches = matches.expect("the default automaton finds overlapping matches");
        let found: OrderedSet<usize> = matches.map(|found| found.pattern().as_usize()).collect();
        self.others.iter().chain(found.iter().flat_map(|literal| &self.patterns[*literal])).copied().collect()
    }
}

/// Converts each character that has an ASCII letter as one of its cases, such as the Kelvin sign, to that letter in lowercase.
fn fold_case(line: &[u8]) -> Vec<u8> {
    let fold = |c: char| c.to_lowercase().chain(c.to_uppercase()).find(char::is_ascii).unwrap_or(c);
    let text: String = String::from_utf8_lossy(line).chars().map(fold).collect();
    text.to_ascii_lowercase().into_bytes()
}
