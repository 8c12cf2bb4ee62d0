//! The `jq` syntax tree. The parser has checked that its functions, variables and labels are defined.

use super::json::Json;
use std::{collections::BTreeMap, sync::Arc};

/// A filter.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "named after jq's constructs")]
pub(super) enum Filter {
    Identity,
    /// `..`
    Recurse,
    Literal(Json),
    /// An interpolated string such as `"a \(…) b"`, and the format (such as `@csv`) for the interpolated values.
    Text(Vec<StringPart>, String),
    /// A format used as a filter, such as `@csv`.
    Format(String),
    /// `.a`, `.[0]`, `.["a"]`
    Index(Box<Filter>, Box<Filter>),
    Slice(Box<Filter>, Option<Box<Filter>>, Option<Box<Filter>>),
    Iterate(Box<Filter>),
    /// `try a catch b`. Without a handler, as in `a?`, errors are suppressed.
    Try(Box<Filter>, Option<Box<Filter>>),
    Array(Option<Box<Filter>>),
    Object(Vec<(Filter, Filter)>),
    Pipe(Box<Filter>, Box<Filter>),
    Comma(Box<Filter>, Box<Filter>),
    Binary(&'static str, Box<Filter>, Box<Filter>),
    Negative(Box<Filter>),
    If(Box<Filter>, Box<Filter>, Option<Box<Filter>>),
    Call(String, Vec<Filter>),
    /// `$name`
    Variable(String),
    /// `a as $name | b`
    Bind(Box<Filter>, Vec<Pattern>, Box<Filter>),
    /// `reduce a as $name (init; update)`
    Reduce(Box<Filter>, Pattern, Box<Filter>, Box<Filter>),
    /// `foreach a as $name (init; update; extract)`
    Foreach(Box<Filter>, Pattern, Box<Filter>, Box<Filter>, Option<Box<Filter>>),
    /// `a = b`, `a |= b`, `a += b`
    Update(&'static str, Box<Filter>, Box<Filter>),
    /// `def f: …; a`
    Define(Arc<Function>, Box<Filter>),
    /// `label $name | a`
    Label(String, Box<Filter>),
    Break(String),
}

/// A part of a string literal.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum StringPart {
    /// Literal text.
    Plain(String),
    /// An interpolated filter.
    Interpolated(Filter),
}

/// A destructuring pattern after `as`.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Pattern {
    /// `$name`
    Name(String),
    /// `[$a, $b]`
    Array(Vec<Pattern>),
    /// `{a: $x, $b}`. In `$b: pattern`, `$b` is bound too.
    Object(Vec<(Option<String>, Filter, Option<Pattern>)>),
}

/// A function definition. A `$name` parameter takes a value, and a `name` parameter takes a filter.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Function {
    /// The function name.
    pub name: String,
    /// The parameter names.
    pub arguments: Vec<String>,
    /// The function body.
    pub body: Filter,
}

/// A compiled filter and the prelude functions that it uses.
#[derive(Clone, Debug)]
pub(super) struct Program {
    /// The filter to apply to each input.
    pub main: Filter,
    /// Prelude functions by name and arity.
    pub functions: BTreeMap<(String, usize), Arc<Function>>,
    /// Whether the program calls `input` or `inputs`.
    pub reads: bool,
}

impl Filter {
    /// Whether the filter certainly has a result, unless it fails.
    pub(super) fn always_yields(&self) -> bool {
        match self {
            Filter::Identity
            | Filter::Literal(_)
            | Filter::Variable(_)
            | Filter::Array(_)
            | Filter::Update("|=", ..) => true,
            Filter::Update(_, _, new) => new.always_yields(),
            Filter::Index(a, b) | Filter::Pipe(a, b) | Filter::Binary(_, a, b) | Filter::Bind(a, _, b) => {
                a.always_yields() && b.always_yields()
            }
            Filter::If(condition, yes, no) => [condition, yes].into_iter().chain(no).all(|part| part.always_yields()),
            Filter::Object(entries) => entries.iter().all(|(key, value)| key.always_yields() && value.always_yields()),
            _ => false,
        }
    }
}

impl Pattern {
    /// The variables that the pattern binds.
    pub(super) fn names(&self) -> Vec<String> {
        match self {
            Pattern::Name(name) => vec![name.clone()],
            Pattern::Array(patterns) => patterns.iter().flat_map(Pattern::names).collect(),
            Pattern::Object(entries) => {
                let entry_names = |(name, _, pattern): &(Option<String>, Filter, Option<Pattern>)| {
                    name.iter().cloned().chain(pattern.iter().flat_map(Pattern::names)).collect::<Vec<_>>()
                };
                entries.iter().flat_map(entry_names).collect()
            }
        }
    }
}
