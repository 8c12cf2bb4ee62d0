//! The tree of an `awk` program. Serves its parser and its machine; invariant: names are resolved when it runs, not before.

use crate::utilities::regex::Regex;
use std::{collections::BTreeMap, sync::Arc};

/// A whole program.
#[derive(Clone, Debug, Default)]
pub struct Program {
    /// In the order they stand.
    pub rules: Vec<Rule>,
    /// Functions of its own, by name.
    pub functions: BTreeMap<String, Arc<Function>>,
    /// Whether it may have to wait for a command or a line.
    pub waits: bool,
    /// Whether it reads input with `getline`.
    pub reads: bool,
}

/// A function: the names of its arguments, and what it does.
#[derive(Clone, Debug)]
pub struct Function {
    /// The first of them get what it is called with; the others are its own.
    pub names: Vec<String>,
    /// What it does.
    pub body: Statement,
}

/// A pattern and what is done for it.
#[derive(Clone, Debug)]
pub struct Rule {
    /// When.
    pub when: When,
    /// What.
    pub body: Statement,
}

/// When a rule applies.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names are awk's")]
pub enum When {
    Begin,
    End,
    Always,
    If(Expression),
    Range(Expression, Expression),
}

/// Where `print` writes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A file, which is emptied when it is first written to.
    File,
    /// A file that is added to.
    Append,
    /// A command.
    Command,
}

/// Something to do.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names are awk's")]
pub enum Statement {
    Block(Vec<Statement>),
    Print { values: Vec<Expression>, format: bool, to: Option<(Target, Expression)> },
    If(Expression, Box<Statement>, Option<Box<Statement>>),
    While { condition: Expression, body: Box<Statement>, body_first: bool },
    For { first: Option<Expression>, condition: Option<Expression>, step: Option<Expression>, body: Box<Statement> },
    ForIn { variable: String, array: String, body: Box<Statement> },
    Delete(String, Option<Vec<Expression>>),
    Run(Expression),
    Next,
    NextFile,
    Exit(Option<Expression>),
    Return(Option<Expression>),
    Break,
    Continue,
}

/// Something that can be assigned to.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names are awk's")]
pub enum Place {
    Variable(String),
    Field(Box<Expression>),
    Element(String, Vec<Expression>),
}

/// What `getline` reads.
#[derive(Clone, Debug)]
pub enum Source {
    /// The input.
    Input,
    /// A file.
    File(Box<Expression>),
    /// What a command prints.
    Command(Box<Expression>),
}

/// Something with a value.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names are awk's")]
pub enum Expression {
    Text(String),
    Number(f64),
    /// A regular expression by itself: whether the line matches.
    Regex(Regex),
    Get(Place),
    Assign(Place, Option<&'static str>, Box<Expression>),
    /// `++` and `--`, before or after.
    Count {
        place: Place,
        up: bool,
        before: bool,
    },
    Not(Box<Expression>),
    Negative(Box<Expression>),
    Binary(&'static str, Box<Expression>, Box<Expression>),
    Choice(Box<Expression>, Box<Expression>, Box<Expression>),
    Match {
        text: Box<Expression>,
        pattern: Box<Expression>,
        negated: bool,
    },
    In(Box<Expression>, String),
    Call(String, Vec<Expression>),
    Getline(Option<Place>, Source),
    /// In parentheses: no place to assign to.
    Group(Box<Expression>),
    /// `(a, b) in c`
    List(Vec<Expression>),
}
