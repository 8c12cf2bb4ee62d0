//! Word expansion: variables, substitutions, word splitting and pathnames. Quoted text is neither split nor globbed.

use super::{
    parameter::{Field, MAX_TEXT, Param},
    pathname_expansion::file_names,
    state::Shell,
    substitutions::{ProcessSubstitution, Results, Stop},
};
use crate::{
    lang::{Part, Redirect, RedirectKind, Word, has_glob},
    messages::msg,
};
use ottla_command::{devices::name_pipe, files::Files};
use ottla_world::Context;

/// The maximum number of fields that a word may split into.
const MAX_ARGUMENTS: usize = 100_000;

/// Returns the target word of a redirection. The result is always `Some`.
pub(super) fn redirect_word(redirect: &Redirect) -> Option<&Word> {
    match &redirect.kind {
        RedirectKind::Read(word)
        | RedirectKind::Write(word)
        | RedirectKind::Clobber(word)
        | RedirectKind::ReadWrite(word)
        | RedirectKind::Duplicate(word)
        | RedirectKind::Append(word)
        | RedirectKind::Both(word, _)
        | RedirectKind::Text(word) => Some(word),
    }
}

/// A word's approximate source text, for error messages.
pub(super) fn source_text(word: &Word) -> String {
    let text = |part: &Part| match part {
        Part::Literal { text, .. } => text.clone(),
        Part::Variable { parameter, .. } => format!("${}", parameter.name),
        Part::Substitution { .. } | Part::FileOf { .. } | Part::FileFor { .. } => "$(...)".to_owned(),
        Part::Arithmetic { .. } => "$((...))".to_owned(),
    };
    word.parts.iter().map(text).collect()
}

/// Collects the fields of a word during expansion.
#[derive(Default)]
struct Fields {
    done: Vec<Field>,
    current: Option<Field>,
    /// Whether `IFS` whitespace ended the last field. If so, the next delimiter does not create an empty field.
    ended: bool,
}

impl Fields {
    fn push(&mut self, text: &str, quoted: bool) {
        self.current.get_or_insert_default().extend(text.chars().map(|c| (c, quoted)));
    }

    /// Appends `texts`, starting a new field for each one after the first.
    fn push_each(&mut self, texts: &[String], push: impl Fn(&mut Fields, &str)) {
        for (at, text) in texts.iter().enumerate() {
            if at > 0 {
                self.done.extend(self.current.take());
            }
            push(self, text);
        }
    }

    /// Splits text on `IFS`. Runs of whitespace collapse; other delimiters do not.
    fn push_split(&mut self, text: &str, ifs: &str) {
        self.push_partly_quoted(text.chars().map(|c| (c, false)), ifs);
    }

    /// Like `push_split`, for partly quoted text.
    fn push_partly_quoted(&mut self, text: impl IntoIterator<Item = (char, bool)>, ifs: &str) {
        for (c, quoted) in text {
            match !quoted && ifs.contains(c) {
                true if c.is_whitespace() => {
                    self.ended |= self.current.is_some();
                    self.done.extend(self.current.take());
                }
                true => {
                    let ended = std::mem::take(&mut self.ended);
                    match self.current.take() {
                        Some(field) => self.done.push(field),
                        None if !ended => self.done.push(Field::new()),
                        None => {}
                    }
                }
                false => {
                    self.ended = false;
                    self.current.get_or_insert_default().push((c, quoted));
                }
            }
        }
    }
}

impl Shell {
    /// The value of `IFS`, or its default.
    pub(super) fn separators(&self) -> String {
        self.variables.get("IFS").unwrap_or(" \t\n").to_owned()
    }

    fn join_with_ifs(&self, texts: &[String]) -> String {
        texts.join(self.separators().get(..1).unwrap_or_default())
    }

    /// Expands one part of a word to a string. A command substitution also sets `$?`.
    pub(super) fn part(&mut self, part: &Part, results: &mut Results<'_>) -> Result<String, Stop> {
        Ok(match part {
            Part::Literal { text, .. } => text.clone(),
            Part::Variable { parameter, .. } => match self.expand_parameter(parameter, results)? {
                Param::Scalar(text) => text,
                Param::Field(text) => text.into_iter().map(|(c, _)| c).collect(),
                Param::Separate(texts) => texts.join(" "),
                Param::Joined(texts) => self.join_with_ifs(&texts),
            },
            Part::Substitution { list, .. } | Part::FileOf { list } => {
                let output = results.next(list)?;
                self.status = output.status;
                output.text.clone()
            }
            Part::FileFor { .. } => return Err(Stop::from(msg!(unsupported_process_substitution))),
            Part::Arithmetic { text } => self.evaluate_arithmetic(text, results)?.to_string(),
        })
    }

    /// Expands an assignment's value, including `~` after each colon.
    pub(super) fn expand_value(&mut self, word: &Word, results: &mut Results<'_>) -> Result<String, Stop> {
        let expand_tildes = |text: &str| text.split(':').map(|piece| self.tilde(piece)).collect::<Vec<_>>().join(":");
        let parts = word.parts.iter().map(|part| match part {
            Part::Literal { text, quoted: false } if text.contains(":~") => {
                Part::Literal { text: expand_tildes(text), quoted: false }
            }
            other => other.clone(),
        });
        let word = Word { parts: parts.collect() };
        self.expand_text(&word, results)
    }

    /// Expands a word without splitting it, for assignments and here-documents.
    pub(super) fn expand_text(&mut self, word: &Word, results: &mut Results<'_>) -> Result<String, Stop> {
        let mut text = String::new();
        for (at, part) in word.parts.iter().enumerate() {
            let piece = self.part(part, results)?;
            match (at, part) {
                (0, Part::Literal { quoted: false, .. }) => text.push_str(&self.tilde(&piece)),
                _ => text.push_str(&piece),
            }
            if text.len() > MAX_TEXT {
                return Err(Stop::from("a word is too long"));
            }
        }
        Ok(text)
    }

    pub(super) fn tilde(&self, text: &str) -> String {
        match text.strip_prefix('~') {
            Some(rest) if rest.is_empty() || rest.starts_with('/') => {
                format!("{}{rest}", self.variables.get("HOME").unwrap_or("/"))
            }
            _ => text.to_owned(),
        }
    }

    /// Expands a word into arguments.
    pub(super) fn expand_word(
        &mut self,
        cx: &mut Context<'_>,
        word: &Word,
        results: &mut Results<'_>,
    ) -> Result<Vec<String>, Stop> {
        if let Some(message) = crate::lang::too_many_words(word) {
            return Err(Stop::from(message.as_str()));
        }
        let mut fields = Fields::default();
        let ifs = self.separators();
        // A lone "$@" expands to no words if there are no arguments.
        let mut drop_if_empty = false;
        for (at, part) in word.parts.iter().enumerate() {
            match part {
                Part::Literal { text, quoted: false } if at == 0 => fields.push(&self.tilde(text), false),
                Part::Literal { text, quoted } => fields.push(text, *quoted),
                Part::FileOf { list } if results.concurrent => {
                    let pipe = results.pipe(list, false)?;
                    fields.push(&pipe_name(cx, ProcessSubstitution::From(pipe), results), true);
                }
                Part::FileOf { .. } => {
                    let text = self.part(part, results)?;
                    fields.push(&write_fd_file(cx, &text, results)?, true);
                }
                Part::FileFor { list } => {
                    let pipe = results.pipe(list, true)?;
                    fields.push(&pipe_name(cx, ProcessSubstitution::To(pipe), results), true);
                }
                Part::Variable { parameter, quoted } => match (self.expand_parameter(parameter, results)?, quoted) {
                    (Param::Scalar(text), true) => fields.push(&text, true),
                    (Param::Scalar(text), false) => fields.push_split(&text, &ifs),
                    (Param::Field(text), true) => fields.push(&text.iter().map(|(c, _)| *c).collect::<String>(), true),
                    (Param::Field(text), false) => fields.push_partly_quoted(text, &ifs),
                    (Param::Joined(texts), true) => fields.push(&self.join_with_ifs(&texts), true),
                    (Param::Separate(texts), true) => {
                        drop_if_empty |= texts.is_empty();
                        fields.push_each(&texts, |fields, text| fields.push(text, true));
                    }
                    (Param::Separate(texts) | Param::Joined(texts), false) => {
                        fields.push_each(&texts, |fields, text| fields.push_split(text, &ifs));
                    }
                },
                Part::Substitution { quoted: true, .. } => fields.push(&self.part(part, results)?, true),
                _ => fields.push_split(&self.part(part, results)?, &ifs),
            }
            if fields.current.as_ref().map_or(0, Vec::len) > MAX_TEXT || fields.done.len() > MAX_ARGUMENTS {
                return Err(Stop::from("Argument list too long"));
            }
        }
        if drop_if_empty && fields.done.is_empty() && fields.current.as_ref().is_none_or(Vec::is_empty) {
            return Ok(Vec::new());
        }
        self.expand_pathnames(cx, fields)
    }

    fn expand_pathnames(&self, cx: &Context<'_>, mut fields: Fields) -> Result<Vec<String>, Stop> {
        fields.done.extend(fields.current);
        let mut words = Vec::new();
        for field in fields.done {
            let globs = !self.options.no_glob && has_glob(&field);
            let found = if globs { file_names(Files::new(cx), &self.cwd, &field, &self.options) } else { Vec::new() };
            let text = || field.iter().map(|(c, _)| *c).collect::<String>();
            match found.is_empty() {
                true if globs && self.options.has("failglob") => {
                    return Err(Stop::Line(format!("no match: {}", text())));
                }
                true if globs && self.options.has("nullglob") => {}
                true => words.push(text()),
                false => words.extend(found),
            }
        }
        Ok(words)
    }
}

/// Writes the output of `<(…)` to `/dev/fd/N`. As in bash, N counts down from 63.
fn write_fd_file(cx: &mut Context<'_>, text: &str, results: &mut Results<'_>) -> Result<String, Stop> {
    let name = descriptor_name(results);
    let content = if text.is_empty() { String::new() } else { format!("{text}\n") };
    let written = cx.disk().replace(&name[1..], content.as_bytes());
    written.map_err(|_| format!("{name}: No space left on device"))?;
    Ok(name)
}

/// Exposes a pipe to the command as `/dev/fd/N`.
fn pipe_name(cx: &mut Context<'_>, substitution: ProcessSubstitution, results: &mut Results<'_>) -> String {
    results.named.push(substitution);
    let name = descriptor_name(results);
    name_pipe(cx.disk(), &name, substitution.pipe());
    name
}

fn descriptor_name(results: &mut Results<'_>) -> String {
    results.files += 1;
    format!("/dev/fd/{}", 64usize.saturating_sub(results.files))
}
