//! The shell's syntax tree. Words keep their quoting, because they are expanded only when the command runs.

use std::sync::Arc;

/// Commands in sequence.
pub type List = Vec<Item>;

/// One entry of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// The pipelines to run.
    pub and_or: Arc<AndOr>,
    /// Whether the entry ends with `&`.
    pub background: bool,
    /// The source text, which `jobs` prints.
    pub text: String,
}

/// Pipelines joined by `&&` and `||`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AndOr {
    /// The first pipeline.
    pub first: Arc<Pipeline>,
    /// The remaining pipelines, each with its preceding operator.
    pub rest: Vec<(Connector, Arc<Pipeline>)>,
}

/// The operator between two pipelines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Connector {
    /// `&&`
    And,
    /// `||`
    Or,
}

/// Commands joined by `|`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pipeline {
    /// Whether the pipeline's exit status is negated with `!`.
    pub negated: bool,
    /// `Some` if the pipeline is prefixed with `time`; `Some(true)` for `time -p`.
    pub timed: Option<bool>,
    /// The commands, at least one.
    pub commands: Vec<Arc<Command>>,
    /// Each command as bash prints it in termination messages.
    pub texts: Vec<String>,
    /// The line number.
    pub line: u32,
}

/// One command of a pipeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// A simple command.
    Simple(Simple),
    /// A compound command.
    Compound {
        /// The construct.
        compound: Compound,
        /// Redirections that apply to the whole command.
        redirects: Vec<Redirect>,
    },
    /// `NAME() { …; }`
    Function {
        /// The function name.
        name: String,
        /// The body, a compound command.
        body: Arc<Command>,
        /// The body's source text.
        text: Arc<str>,
    },
}

/// A simple command: assignments, words, redirections.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Simple {
    /// `NAME=value` before the command.
    pub assignments: Vec<Assignment>,
    /// The command and its arguments.
    pub words: Vec<Word>,
    /// Array arguments, as in `declare NAME=(…)`. Their names are also in `words`.
    pub lists: Vec<Assignment>,
    /// Redirections, in source order.
    pub redirects: Vec<Redirect>,
}

/// `NAME=value`, `NAME[index]+=value`, `NAME=(…)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The variable.
    pub name: String,
    /// The array subscript.
    pub index: Option<Word>,
    /// Whether the operator is `+=`.
    pub append: bool,
    /// The assigned value.
    pub value: Assigned,
}

/// The right-hand side of an assignment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assigned {
    /// A scalar.
    Text(Word),
    /// `(a b [5]=c)`: array elements with optional subscripts.
    List(Vec<(Option<Word>, Word)>),
}

/// A compound command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Compound {
    /// `for NAME in WORDS; do BODY; done`
    For {
        /// The variable.
        name: String,
        /// The words to iterate over.
        words: Vec<Word>,
        /// The loop body.
        body: Arc<List>,
    },
    /// `select NAME in WORDS; do BODY; done`
    Select {
        /// The variable.
        name: String,
        /// The menu items.
        words: Vec<Word>,
        /// The loop body, which runs once for each choice.
        body: Arc<List>,
    },
    /// `while CONDITION; do BODY; done`, or `until`.
    While {
        /// The loop condition. The loop ends when it fails or, with `until`, when it succeeds.
        condition: Arc<List>,
        /// The loop body.
        body: Arc<List>,
        /// Whether this is an `until` loop.
        until: bool,
    },
    /// `if A; then B; elif C; then D; else E; fi`
    If {
        /// Conditions and their bodies.
        arms: Vec<(Arc<List>, Arc<List>)>,
        /// The `else` part.
        otherwise: Option<Arc<List>>,
    },
    /// `for ((FIRST; CONDITION; STEP)); do BODY; done`
    Count {
        /// The initializer, condition and step expressions.
        sums: [Word; 3],
        /// The loop body, which runs while the condition is nonzero.
        body: Arc<List>,
    },
    /// `case WORD in PATTERN) …;; esac`
    Case {
        /// The word to match.
        word: Word,
        /// The clauses.
        arms: Arc<Vec<Arm>>,
    },
    /// `((…))`: succeeds if the value is not zero.
    Arithmetic(Word),
    /// `[[ … ]]`
    Condition(Vec<Term>),
    /// `{ LIST; }`
    Group(Arc<List>),
    /// `( LIST )`
    Subshell(Arc<List>),
}

/// A clause of a `case` command: `PATTERN | PATTERN) LIST ;;`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arm {
    /// The alternative patterns.
    pub patterns: Vec<Word>,
    /// The commands to run on a match.
    pub body: Arc<List>,
    /// The terminator.
    pub after: CaseTerminator,
}

/// The operator that ends a `case` clause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaseTerminator {
    /// `;;`: ends the `case` command.
    End,
    /// `;&`: falls through to the next clause without testing its patterns.
    Next,
    /// `;;&`: continues with the next clause that matches.
    Test,
}

/// A part of `[[ … ]]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Term {
    /// An operator token, such as `&&`, `(` or `<`.
    Operator(&'static str),
    /// A word, which may be an operator such as `==` or `-f`.
    Word(Word),
}

/// A redirection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Redirect {
    /// The descriptor to redirect.
    pub fd: Descriptor,
    /// The operator and its target.
    pub kind: RedirectKind,
}

/// The file descriptor of a redirection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Descriptor {
    /// An explicit number, as in `3>`, or the operator's default.
    Number(u32),
    /// `{NAME}>`: allocates a descriptor and stores its number in the variable.
    Named(String),
}

/// A redirection operator and its target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RedirectKind {
    /// `< file`
    Read(Word),
    /// `> file`
    Write(Word),
    /// `>| file`: overrides `noclobber`.
    Clobber(Word),
    /// `<> file`
    ReadWrite(Word),
    /// `>> file`
    Append(Word),
    /// `&> file`: both output streams. The flag is set for `&>>`.
    Both(Word, bool),
    /// `>&2` duplicates another descriptor, and `>&-` closes this one.
    Duplicate(Word),
    /// A here-document (`<< END`) or here-string (`<<< word`).
    Text(Word),
}

/// A word before expansion.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Word {
    /// The parts of the word, in order.
    pub parts: Vec<Part>,
}

/// A part of a word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// Literal text.
    Literal {
        /// The text.
        text: String,
        /// Whether the text is quoted, which disables globbing.
        quoted: bool,
    },
    /// `$NAME`, `${NAME…}`.
    Variable {
        /// The parameter and its operator.
        parameter: Parameter,
        /// Whether quotes prevent word splitting.
        quoted: bool,
    },
    /// Command substitution: `$(…)` or backquotes.
    Substitution {
        /// The commands.
        list: Arc<List>,
        /// Whether quotes prevent word splitting.
        quoted: bool,
    },
    /// Process substitution with `<(…)`. It expands to a path from which the commands' output can be read.
    FileOf {
        /// The commands.
        list: Arc<List>,
    },
    /// Process substitution with `>(…)`. It expands to a path for writing to the commands' stdin.
    FileFor {
        /// The commands.
        list: Arc<List>,
    },
    /// `$((…))`.
    Arithmetic {
        /// The expression.
        text: Word,
    },
}

/// A parameter expansion: `NAME` or `NAME[INDEX]`, with an operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parameter {
    /// A variable name, or a special parameter such as `?`.
    pub name: String,
    /// The array subscript.
    pub index: Option<Index>,
    /// The expansion operator.
    pub usage: VariableUse,
}

impl Parameter {
    /// Returns the words inside the braces: the operands and the subscript.
    fn words(&self) -> Vec<&Word> {
        let mut words = match &self.usage {
            VariableUse::Otherwise { text, .. } => vec![text],
            VariableUse::Without { pattern, .. } => vec![pattern],
            VariableUse::Replace { pattern, new, .. } => vec![pattern, new],
            VariableUse::Letters { which: Some(which), .. } => vec![which],
            VariableUse::Slice(from, length) => std::iter::once(from).chain(length).collect(),
            _ => Vec::new(),
        };
        if let Some(Index::At(word)) = &self.index {
            words.push(word);
        }
        words
    }
}

/// An array subscript.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Index {
    /// One element.
    At(Word),
    /// `@`: all elements as separate words.
    Each,
    /// `*`: all elements joined into one word.
    Joined,
}

/// The operator of a `${NAME…}` expansion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VariableUse {
    /// `$NAME`: the variable's value.
    Value,
    /// `${#NAME}`: the length in characters, or the number of elements for `${#NAME[@]}`.
    Length,
    /// `${NAME:-text}`, `${NAME:+text}`, `${NAME:=text}`, `${NAME:?text}`. Without the colon, an empty value counts as set.
    Otherwise {
        /// The operator: `-`, `+`, `=` or `?`.
        sign: char,
        /// Whether an empty value counts as unset.
        empty: bool,
        /// The word after the operator.
        text: Word,
    },
    /// `${NAME%glob}`, `${NAME#glob}`: removes a suffix or prefix.
    Without {
        /// The pattern to remove.
        pattern: Word,
        /// Whether to remove a suffix.
        end: bool,
        /// Whether to remove the longest match (`%%`, `##`).
        longest: bool,
    },
    /// `${NAME/text/new}`, `${NAME//text/new}`
    Replace {
        /// The glob pattern to replace.
        pattern: Word,
        /// The replacement.
        new: Word,
        /// Whether the expansion is double-quoted. There, a backslash stops `&` from expanding to the match.
        quoted: bool,
        /// Which matches to replace.
        place: ReplaceMode,
    },
    /// `${NAME:offset:length}`: both are arithmetic expressions.
    Slice(Word, Option<Word>),
    /// `${!NAME[@]}`: an array's keys.
    Keys,
    /// `${!NAME}`: indirect expansion.
    Named,
    /// `${!PREFIX*}`: the variable names with this prefix.
    Names,
    /// `${NAME@Q}`: the transformation that the letter selects.
    Form(char),
    /// The source text of a bad substitution, reported when the command runs.
    Bad(String),
    /// `${NAME^^}`, `${NAME,,}`, `${NAME^}`, `${NAME,}`, `${NAME~}`: case conversion.
    Letters {
        /// The operator.
        sign: char,
        /// Whether to convert all characters or only the first.
        all: bool,
        /// An optional pattern that selects the characters to convert.
        which: Option<Word>,
    },
}

/// Which matches a pattern substitution replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplaceMode {
    /// `/`: the first match.
    First,
    /// `//`: all matches.
    Everywhere,
    /// `/#`: at the beginning only.
    Start,
    /// `/%`: at the end only.
    End,
}

impl Word {
    /// Whether commands have to run before the word's text is known.
    pub fn runs_commands(&self) -> bool {
        self.parts.iter().any(|part| match part {
            Part::Literal { .. } => false,
            Part::Substitution { .. } | Part::FileOf { .. } | Part::FileFor { .. } => true,
            Part::Arithmetic { text } => text.runs_commands(),
            Part::Variable { parameter, .. } => parameter.words().into_iter().any(Word::runs_commands),
        })
    }

    /// The text, if the word is one unquoted literal: only such words can be keywords.
    pub fn plain(&self) -> Option<&str> {
        match self.parts.as_slice() {
            [Part::Literal { text, quoted: false }] => Some(text),
            _ => None,
        }
    }

    /// Creates a word that consists of one literal.
    pub fn literal(text: impl Into<String>, quoted: bool) -> Word {
        Word { parts: vec![Part::Literal { text: text.into(), quoted }] }
    }
}
