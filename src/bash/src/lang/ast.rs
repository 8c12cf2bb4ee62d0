//! The tree of a command line. Serves parser and interpreter; invariant: words keep their quoting, for expansion happens
//! when a command runs and not before.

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
    /// The others, each with what stands before it.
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
    /// Whether `!` stands before it.
    pub negated: bool,
    /// Whether `time` stands before it, and whether with `-p`.
    pub timed: Option<bool>,
    /// The commands, at least one.
    pub commands: Vec<Arc<Command>>,
    /// Each command as bash writes it when it tells of its end.
    pub texts: Vec<String>,
    /// The line it stands in.
    pub line: u32,
}

/// One command of a pipeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// A word and its arguments.
    Simple(Simple),
    /// A construct with commands inside.
    Compound {
        /// The construct.
        compound: Compound,
        /// Redirections of the whole.
        redirects: Vec<Redirect>,
    },
    /// `NAME() { …; }`
    Function {
        /// How it is called.
        name: String,
        /// What it does: a construct.
        body: Arc<Command>,
        /// The construct as it was typed.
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
    /// `declare NAME=(…)`: the lists among the arguments, whose names stand in `words`.
    pub lists: Vec<Assignment>,
    /// In the order they stand.
    pub redirects: Vec<Redirect>,
}

/// `NAME=value`, `NAME[index]+=value`, `NAME=(…)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The variable.
    pub name: String,
    /// Which member of a list.
    pub index: Option<Word>,
    /// `+=`: behind what is there.
    pub append: bool,
    /// What it gets.
    pub value: Assigned,
}

/// What a variable gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assigned {
    /// A text.
    Text(Word),
    /// `(a b [5]=c)`: members, each with its index if that is given.
    List(Vec<(Option<Word>, Word)>),
}

/// A construct with commands inside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Compound {
    /// `for NAME in WORDS; do BODY; done`
    For {
        /// The variable.
        name: String,
        /// What it goes through.
        words: Vec<Word>,
        /// Run for each.
        body: Arc<List>,
    },
    /// `select NAME in WORDS; do BODY; done`
    Select {
        /// The variable.
        name: String,
        /// What there is to choose from.
        words: Vec<Word>,
        /// Run for each choice.
        body: Arc<List>,
    },
    /// `while CONDITION; do BODY; done`, or `until`.
    While {
        /// Ends the loop once it fails (or, with `until`, succeeds).
        condition: Arc<List>,
        /// Run as long.
        body: Arc<List>,
        /// Whether it is an `until`.
        until: bool,
    },
    /// `if A; then B; elif C; then D; else E; fi`
    If {
        /// Conditions with what follows them.
        arms: Vec<(Arc<List>, Arc<List>)>,
        /// The `else` part.
        otherwise: Option<Arc<List>>,
    },
    /// `for ((FIRST; CONDITION; STEP)); do BODY; done`
    Count {
        /// Evaluated once, before every round, after every round.
        sums: [Word; 3],
        /// Run as long as the condition is not zero.
        body: Arc<List>,
    },
    /// `case WORD in PATTERN) …;; esac`
    Case {
        /// What is compared.
        word: Word,
        /// Patterns with what follows them.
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
    /// What the word may match.
    pub patterns: Vec<Word>,
    /// Run then.
    pub body: Arc<List>,
    /// What ends it.
    pub after: CaseTerminator,
}

/// What comes after an arm of a `case`.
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
    /// Which descriptor.
    pub fd: Descriptor,
    /// Where to.
    pub kind: RedirectKind,
}

/// What stands before a redirection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Descriptor {
    /// `3>`, or what the sign means by itself.
    Number(u32),
    /// `{NAME}>`: a free one, whose number the variable gets.
    Named(String),
}

/// Where a stream is led.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RedirectKind {
    /// `< file`
    Read(Word),
    /// `> file`
    Write(Word),
    /// `>| file`: also where files are not to be written over.
    Clobber(Word),
    /// `<> file`
    ReadWrite(Word),
    /// `>> file`
    Append(Word),
    /// `&> file`: both output streams; the flag tells `&>>`.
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
    /// Text as it stands.
    Literal {
        /// The text.
        text: String,
        /// Whether quotes keep it from globbing.
        quoted: bool,
    },
    /// `$NAME`, `${NAME…}`.
    Variable {
        /// Which, and what is done with it.
        parameter: Parameter,
        /// Whether quotes keep it in one piece.
        quoted: bool,
    },
    /// `$(…)` or backquotes: what the commands print.
    Substitution {
        /// The commands.
        list: Arc<List>,
        /// Whether quotes keep it in one piece.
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

/// `NAME`, `NAME[INDEX]`, and what is done with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parameter {
    /// The variable, or one sign such as `?`.
    pub name: String,
    /// Which member of a list.
    pub index: Option<Index>,
    /// What is done with its value.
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

/// What stands in the brackets behind a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Index {
    /// One member.
    At(Word),
    /// `@`: all members, each a word of its own.
    Each,
    /// `*`: all members as one text.
    Joined,
}

/// What `${NAME…}` does with a variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VariableUse {
    /// Its value.
    Value,
    /// `${#NAME}`: its length in characters.
    Length,
    /// `${NAME:-text}`, `${NAME:+text}`, `${NAME:=text}`, `${NAME:?text}`; without the colon an empty value counts as one.
    Otherwise {
        /// The sign: `-`, `+`, `=`, `?`.
        sign: char,
        /// Whether an empty value counts as none.
        empty: bool,
        /// The text.
        text: Word,
    },
    /// `${NAME%text}`, `${NAME#text}`: without this end or beginning, which may be a glob.
    Without {
        /// What is left out.
        pattern: Word,
        /// The end rather than the beginning.
        end: bool,
        /// As much as possible: the sign stands twice.
        longest: bool,
    },
    /// `${NAME/text/new}`, `${NAME//text/new}`
    Replace {
        /// What is replaced; it may be a glob.
        pattern: Word,
        /// By what.
        new: Word,
        /// Whether it stands in double quotes, where a backslash keeps `&` from meaning what was found.
        quoted: bool,
        /// Where.
        place: ReplaceMode,
    },
    /// `${NAME:from:length}`: both are sums.
    Slice(Word, Option<Word>),
    /// `${!NAME[@]}`: the indexes of a list.
    Keys,
    /// `${!NAME}`: the variable that this one names.
    Named,
    /// `${!BEGINNING*}`: the names of variables that begin so.
    Names,
    /// `${NAME@Q}`: its value in another form, by the letter.
    Form(char),
    /// What bash has no meaning for, as it was typed: an error once the command runs.
    Bad(String),
    /// `${NAME^^}`, `${NAME,,}`, `${NAME^}`, `${NAME,}`, `${NAME~}`: in capital, small or the other letters, all or the first.
    Letters {
        /// The sign.
        sign: char,
        /// All of them.
        all: bool,
        /// Only letters that match this.
        which: Option<Word>,
    },
}

/// Where a text is replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplaceMode {
    /// `/`: where it stands first.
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
