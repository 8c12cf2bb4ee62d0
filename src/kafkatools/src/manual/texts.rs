//! What the reference says of each tool beyond its options: a sentence or two, examples, kin. Serves the reference; invariant: each example
//! runs on a cluster with a topic `orders` and a group `billing`.

/// A command line and what it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// What it does.
    pub does: &'static str,
    /// The command line.
    pub line: &'static str,
}

/// What there is to say of a tool.
#[derive(Clone, Copy, Debug)]
pub struct Text {
    /// A sentence or two.
    pub about: &'static str,
    /// Examples.
    pub examples: &'static [Example],
    /// Tools that belong near it.
    pub see: &'static [&'static str],
}

/// An example: a command line and what it does.
pub const fn run(line: &'static str, does: &'static str) -> Example {
    Example { does, line }
}
