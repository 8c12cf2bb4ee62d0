//! Errors that are found before a program runs.

use crate::rewrite::TAB_ERROR;
use monty_types::{ExcType, MontyException};

/// Why a source file is not run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Rejection {
    /// It is not valid Python. `column` counts characters from 0.
    Syntax { line: u32, column: Option<usize>, message: String },
    /// It is valid Python, but outside the subset or the limits. `message` is a sentence.
    Refused { line: u32, message: String },
}

impl Rejection {
    pub(crate) fn unsupported(line: u32, what: &str) -> Self {
        Self::Refused { line, message: format!("{what} is not supported.") }
    }

    /// Recognizes the errors of Monty's compiler. A running program cannot raise them, since it has no `eval`.
    pub(crate) fn from_compiler(error: &MontyException) -> Option<Self> {
        let line = error.traceback().last()?.start.line;
        let message = error.message()?;
        if let Some(what) = message.strip_prefix("The monty syntax parser does not yet support ") {
            return Some(Self::Refused { line, message: format!("this syntax is not supported: {what}.") });
        }
        if message.starts_with("cannot reassign read-only module attribute") {
            return Some(Self::Refused { line, message: format!("{message}.") });
        }
        (error.exc_type() == ExcType::SyntaxError).then(|| {
            if ["too deeply", "too large", "too many"].iter().any(|limit| message.contains(limit)) {
                Self::Refused { line, message: format!("this code exceeds a limit of the interpreter: {message}.") }
            } else {
                Self::Syntax { line, column: None, message: message.to_owned() }
            }
        })
    }

    pub(crate) fn line(&self) -> u32 {
        match self {
            Self::Syntax { line, .. } | Self::Refused { line, .. } => *line,
        }
    }

    /// The text for standard error. A syntax error has CPython's layout.
    pub(crate) fn report(&self, path: &str, source: &str) -> String {
        match self {
            Self::Refused { line, message } => format!("[ottla] {path}, line {line}: {message} See docs/python.md.\n"),
            Self::Syntax { line, column, message } => {
                let text = source.lines().nth((*line as usize).saturating_sub(1)).unwrap_or_default();
                let indent = text.len() - text.trim_start_matches([' ', '\t', '\x0c']).len();
                let caret = column.map(|column| format!("    {}^\n", " ".repeat(column.saturating_sub(indent))));
                let class = syntax_error_class(message);
                let (text, caret) = (&text[indent..], caret.unwrap_or_default());
                format!("  File \"{path}\", line {line}\n    {text}\n{caret}{class}: {message}\n")
            }
        }
    }
}

pub(crate) fn syntax_error_class(message: &str) -> &'static str {
    match message {
        TAB_ERROR => "TabError",
        _ if message.contains("indent") => "IndentationError",
        _ => "SyntaxError",
    }
}
