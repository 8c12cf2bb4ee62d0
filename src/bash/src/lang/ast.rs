//! The shell's syntax tree. Words keep their quoting, because they are expanded only when the command runs.

use std::sync::Arc;

/// Commands in sequence.
pub type List = Vec<Item>;

/// One entry of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// What to run.
    pub and_or: Arc<AndOr>,
    /// Whether `&` ends it.
    pub background: bool,
    /// The text it was typed as, for `jobs`.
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

/// What joins two pipelines.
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
    /// Whether it is prefixed with `!`.
    pub negated: bool,
    /// `Some` if it is prefixed with `time`; `Some(true)` for `time -p`.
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
    /// A word and its arguments.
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
        /// Run for each choice.
        body: Arc<List>,
    },
    /// `while CONDITION; do BODY; done`, or `until`.
    While {
        /// Ends the loop once it fails (or, with `until`, succeeds).
        condition: Arc<List>,
        /// The loop body.
        body: Arc<List>,
        /// Whether it is an `until`.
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
        /// Run as long as the condition is not zero.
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

/// `PATTERN | PATTERN) LIST ;;`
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
    /// `;;`: the end.
    End,
    /// `;&`: the next arm, whatever its patterns are.
    Next,
    /// `;;&`: the next arm that matches.
    Test,
}

/// A part of `[[ … ]]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Term {
    /// `&&`, `(`, `<`, …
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
    /// `>&2`: the same as another stream; `>&-`: closed.
    Duplicate(Word),
    /// `<< END` or `<<< word`: this text.
    Text(Word),
}

/// A word before expansion.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Word {
    /// Its parts, in order.
    pub parts: Vec<Part>,
}

/// A part of a word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// Literal text.
    Literal {
        /// The text.
        text: String,
        /// Whether quotes keep it from globbing.
        quoted: bool,
    },
    /// `$NAME`, `${NAME…}`.
    Variable {
        /// The parameter and its operator.
        parameter: Parameter,
        /// Whether quotes prevent word splitting.
        quoted: bool,
    },
    /// `$(…)` or backquotes: what the commands print.
    Substitution {
        /// The commands.
        list: Arc<List>,
        /// Whether quotes prevent word splitting.
        quoted: bool,
    },
    /// `<(…)`: the name of a file that holds what the commands print.
    FileOf {
        /// The commands.
        list: Arc<List>,
    },
    /// `>(…)`: the name of a file whose content the commands read.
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
    /// The words inside its braces.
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

/// What `${NAME…}` does with a variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VariableUse {
    /// Its value.
    Value,
    /// `${#NAME}`: its length in characters.
    Length,
    /// `${NAME:-text}`, `${NAME:+text}`, `${NAME:=text}`, `${NAME:?text}`. Without the colon, an empty value counts as set.
    Otherwise {
        /// The operator: `-`, `+`, `=` or `?`.
        sign: char,
        /// Whether an empty value counts as unset.
        empty: bool,
        /// The text.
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
        /// What is replaced; it may be a glob.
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
    /// `${!NAME}`: the variable that this one names.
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
        /// Only letters that match this.
        which: Option<Word>,
    },
}

/// Which matches a pattern substitution replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplaceMode {
    /// `/`: the first match.
    First,
    /// `//`: everywhere.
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

    /// A word of one literal.
    pub fn literal(text: impl Into<String>, quoted: bool) -> Word {
        Word { parts: vec![Part::Literal { text: text.into(), quoted }] }
    }
}
