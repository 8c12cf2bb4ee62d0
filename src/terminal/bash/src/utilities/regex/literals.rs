//! Narrows a long list of patterns down to those that can match a line, so that `grep -f` does not try each one.

use ottla_collections::{OrderedMap, OrderedSet};

/// The characters that can make other text in a regex optional, or change its meaning.
const OPERATORS: [char; 11] = ['\\', '[', ']', '*', '+', '?', '{', '}', '(', ')', '|'];

/// A node of the trie. Links are indices, and 0 means none, because nothing links to the root.
#[derive(Clone, Copy, Debug, Default)]
struct Node {
    byte: u8,
    /// Whether a literal ends here.
    is_end: bool,
    first_child: usize,
    next_sibling: usize,
}

/// A trie with one literal for each pattern, which every match of that pattern contains.
#[derive(Clone, Debug)]
pub(crate) struct Literals {
    nodes: Vec<Node>,
    /// The patterns whose literal ends at each node. Those without a literal are at the root.
    patterns: OrderedMap<usize, Vec<usize>>,
    ignore_case: bool,
}

impl Literals {
    /// Indexes patterns, which are regexes unless `are_fixed`.
    pub(crate) fn new(patterns: &[&str], are_fixed: bool, ignore_case: bool) -> Literals {
        let mut literals = Literals { nodes: vec![Node::default()], patterns: OrderedMap::new(), ignore_case };
        let ends_literal = |c: char| (!are_fixed && ".^$".contains(c)) || (ignore_case && !c.is_ascii());
        for (index, pattern) in patterns.iter().enumerate() {
            let plain = if are_fixed || !pattern.contains(OPERATORS) { pattern } else { "" };
            let literal = plain.split(ends_literal).max_by_key(|part| part.len()).unwrap_or_default();
            literals.insert(literal, index);
        }
        literals
    }

    fn insert(&mut self, literal: &str, pattern: usize) {
        let mut at = 0;
        for byte in literal.bytes() {
            let byte = if self.ignore_case { byte.to_ascii_lowercase() } else { byte };
            at = self.child(at, byte).unwrap_or_else(|| {
                let new = self.nodes.len();
                let next_sibling = std::mem::replace(&mut self.nodes[at].first_child, new);
                self.nodes.push(Node { byte, next_sibling, ..Node::default() });
                new
            });
        }
        self.nodes[at].is_end = true;
        self.patterns.entry(at).or_default().push(pattern);
    }

    fn child(&self, parent: usize, byte: u8) -> Option<usize> {
        let mut at = self.nodes[parent].first_child;
        while at != 0 && self.nodes[at].byte != byte {
            at = self.nodes[at].next_sibling;
        }
        (at != 0).then_some(at)
    }

    /// The indices of the patterns whose literal is in `line`.
    pub(crate) fn candidates(&self, line: &[u8]) -> Vec<usize> {
        let folded = self.ignore_case.then(|| fold_case(line));
        let line = folded.as_deref().unwrap_or(line);
        let mut ends = OrderedSet::new();
        ends.insert(0);
        for start in 0..line.len() {
            let mut at = 0;
            for byte in &line[start..] {
                let Some(child) = self.child(at, *byte) else { break };
                at = child;
                if self.nodes[at].is_end {
                    ends.insert(at);
                }
            }
        }
        ends.iter().filter_map(|end| self.patterns.get(end)).flatten().copied().collect()
    }
}

/// Converts each character that has an ASCII letter as one of its cases, such as the Kelvin sign, to that letter in lowercase.
fn fold_case(line: &[u8]) -> Vec<u8> {
    let fold = |c: char| c.to_lowercase().chain(c.to_uppercase()).find(char::is_ascii).unwrap_or(c);
    let text: String = String::from_utf8_lossy(line).chars().map(fold).collect();
    text.to_ascii_lowercase().into_bytes()
}
