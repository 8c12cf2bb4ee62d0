//! The shell's parser. Recursion is bounded, and errors name the same token as bash's do.

use super::{
    SyntaxError,
    ast::{
        AndOr, Arm, Assigned, Assignment, CaseTerminator, Command, Compound, Connector, Descriptor, Item, List, Part,
        Pipeline, Redirect, RedirectKind, Simple, Term, Word,
    },
    display::{command_text, escaped},
    lexer::{Token, TokenKind, tokens},
    scan::{Scanner, assignment, member},
};
use std::sync::Arc;

/// The maximum nesting of compound commands.
const MAX_DEPTH: u32 = 40;
const KEYWORDS: &[&str] = &[
    "if", "then", "elif", "else", "fi", "for", "do", "done", "while", "until", "in", "{", "}", "!", "case", "esac",
    "function", "[[", "time", "select",
];
const UNSUPPORTED: &[&str] = &["coproc"];
/// Commands whose arguments are assignments.
const DECLARE: &[&str] = &["declare", "typeset", "local", "export", "readonly"];

/// Parses one or more lines.
///
/// # Errors
/// Returns a [`SyntaxError`] for invalid input. If [`SyntaxError::wants_more`] is true, further lines may complete the command.
pub fn parse(text: &str) -> Result<List, SyntaxError> {
    parse_nested(text, 0, 1)
}

/// Like [`parse`], with line numbers starting at `line`.
///
/// # Errors
/// Returns the same errors as [`parse`].
pub fn parse_at(text: &str, line: u32) -> Result<List, SyntaxError> {
    parse_nested(text, 0, line)
}

pub(super) fn parse_nested(text: &str, nested: u32, line: u32) -> Result<List, SyntaxError> {
    let tokens = tokens(text, nested, line)?;
    let mut parser = Parser { text, tokens: &tokens, at: 0, depth: 0, nested };
    let list = parser.list(&[])?;
    match parser.peek() {
        None => Ok(list),
        Some(_) => Err(parser.unexpected()),
    }
}

struct Parser<'a> {
    text: &'a str,
    tokens: &'a [Token],
    at: usize,
    depth: u32,
    /// The number of enclosing substitutions.
    nested: u32,
}

impl Parser<'_> {
    fn peek(&self) -> Option<&TokenKind> {
        self.tokens.get(self.at).map(|t| &t.kind)
    }

    fn unexpected(&self) -> SyntaxError {
        match self.tokens.get(self.at) {
            None => SyntaxError::Incomplete,
            Some(Token { kind: TokenKind::NewLine, .. }) => SyntaxError::Unexpected("newline".into()),
            Some(token) => {
                let text = &self.text[token.start..token.end];
                let controls = text.contains(|c: char| c.is_control() && c != '\n');
                SyntaxError::Unexpected(if controls { escaped(text) } else { text.to_owned() })
            }
        }
    }

    fn operator(&mut self, expected: &str) -> bool {
        let found = matches!(self.peek(), Some(TokenKind::Operator(op)) if *op == expected);
        self.at += usize::from(found);
        found
    }

    fn keyword(&self) -> Option<&'static str> {
        match self.peek() {
            Some(TokenKind::Word(word)) => KEYWORDS.iter().copied().find(|k| word.plain() == Some(k)),
            _ => None,
        }
    }

    fn take_keyword(&mut self, expected: &str) -> bool {
        let found = self.keyword() == Some(expected);
        self.at += usize::from(found);
        found
    }

    fn expect_keyword(&mut self, expected: &str) -> Result<(), SyntaxError> {
        match self.take_keyword(expected) {
            true => Ok(()),
            false => Err(self.unexpected()),
        }
    }

    fn skip_newlines(&mut self) {
        while self.peek() == Some(&TokenKind::NewLine) {
            self.at += 1;
        }
    }

    /// Parses commands up to the end of the text or one of `ends` (keywords or operators), which is not consumed.
    fn list(&mut self, ends: &[&str]) -> Result<List, SyntaxError> {
        let list = self.optional_list(ends)?;
        match list.is_empty() && !ends.is_empty() {
            true => Err(self.unexpected()),
            false => Ok(list),
        }
    }

    fn optional_list(&mut self, ends: &[&str]) -> Result<List, SyntaxError> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(SyntaxError::TooDeep);
        }
        let mut list = List::new();
        loop {
            self.skip_newlines();
            if self.at_end_of_list(ends) {
                break;
            }
            let start = self.tokens[self.at].start;
            let and_or = Arc::new(self.and_or()?);
            let end = self.tokens[self.at - 1].end;
            let background = self.operator("&");
            let ended = background || self.operator(";") || self.peek() == Some(&TokenKind::NewLine);
            list.push(Item { and_or, background, text: self.text[start..end].to_owned() });
            if !ended {
                break;
            }
        }
        self.depth -= 1;
        Ok(list)
    }

    fn at_end_of_list(&self, ends: &[&str]) -> bool {
        match self.peek() {
            None => true,
            Some(TokenKind::Operator(op)) => ends.contains(op),
            _ => self.keyword().is_some_and(|k| ends.contains(&k)),
        }
    }

    fn and_or(&mut self) -> Result<AndOr, SyntaxError> {
        let first = Arc::new(self.pipeline()?);
        let mut rest = Vec::new();
        loop {
            let connector = match () {
                () if self.operator("&&") => Connector::And,
                () if self.operator("||") => Connector::Or,
                () => return Ok(AndOr { first, rest }),
            };
            self.skip_newlines();
            rest.push((connector, Arc::new(self.pipeline()?)));
        }
    }

    fn pipeline(&mut self) -> Result<Pipeline, SyntaxError> {
        let (mut negated, mut timed) = (false, None);
        loop {
            match () {
                () if self.take_keyword("!") => negated = !negated,
                () if self.take_keyword("time") => {
                    let posix = matches!(self.peek(), Some(TokenKind::Word(word)) if word.plain() == Some("-p"));
                    self.at += usize::from(posix);
                    timed = Some(posix);
                }
                () => break,
            }
        }
        if (negated || timed.is_some()) && self.at_end_of_command() {
            let commands = vec![Arc::new(Command::Simple(Simple::default()))];
            return Ok(Pipeline { negated, timed, commands, ..Pipeline::default() });
        }
        let (mut commands, mut texts) = (Vec::new(), Vec::new());
        let line = self.tokens.get(self.at).map_or(0, |token| token.line);
        loop {
            let start = self.at;
            commands.push(self.command()?);
            texts.push(command_text(self.text, &self.tokens[start..self.at]));
            let with_errors = self.operator("|&");
            if !with_errors && !self.operator("|") {
                break;
            }
            if with_errors && let Some(command) = commands.last_mut() {
                let kind = RedirectKind::Duplicate(Word::literal("1", false));
                redirects(command, &mut Vec::new()).push(Redirect { fd: Descriptor::Number(2), kind });
            }
            self.skip_newlines();
        }
        Ok(Pipeline { negated, timed, commands: commands.into_iter().map(Arc::new).collect(), texts, line })
    }

    fn at_end_of_command(&self) -> bool {
        matches!(self.peek(), None | Some(TokenKind::NewLine | TokenKind::Operator(";" | "&" | "&&" | "||" | ")")))
    }

    fn command(&mut self) -> Result<Command, SyntaxError> {
        let compound = match self.keyword() {
            Some("for") => self.for_loop()?,
            Some("select") => self.select()?,
            Some("while") => self.while_loop(false)?,
            Some("until") => self.while_loop(true)?,
            Some("if") => self.if_command()?,
            Some("case") => self.case_command()?,
            Some("[[") => self.condition()?,
            Some("function") => {
                self.at += 1;
                return self.function();
            }
            Some("{") => {
                self.at += 1;
                let list = self.list(&["}"])?;
                self.expect_keyword("}")?;
                Compound::Group(Arc::new(list))
            }
            Some(_) => return Err(self.unexpected()),
            None if self.operator("(") => {
                let list = self.list(&[")"])?;
                if !self.operator(")") {
                    return Err(self.unexpected());
                }
                Compound::Subshell(Arc::new(list))
            }
            None if self.begins_function() => return self.function(),
            None => match self.peek() {
                Some(TokenKind::Arithmetic(text)) => {
                    let text = text.clone();
                    self.at += 1;
                    Compound::Arithmetic(text)
                }
                _ => return self.simple().map(Command::Simple),
            },
        };
        let mut redirects = Vec::new();
        while let Some(redirect) = self.redirect()? {
            redirects.push(redirect);
        }
        Ok(Command::Compound { compound, redirects })
    }

    /// Whether `NAME ( )` is next.
    fn begins_function(&self) -> bool {
        let next = |ahead: usize| self.tokens.get(self.at + ahead).map(|token| &token.kind);
        matches!(
            (next(0), next(1), next(2)),
            (Some(TokenKind::Word(word)), Some(TokenKind::Operator("(")), Some(TokenKind::Operator(")")))
                if !word.plain().is_some_and(|name| name.ends_with('='))
        )
    }

    fn function(&mut self) -> Result<Command, SyntaxError> {
        let name = match self.peek() {
            Some(TokenKind::Word(word)) => word.plain().map(str::to_owned),
            _ => None,
        };
        let name = name.ok_or_else(|| self.unexpected())?;
        self.at += 1;
        if self.operator("(") && !self.operator(")") {
            return Err(self.unexpected());
        }
        self.skip_newlines();
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(SyntaxError::TooDeep);
        }
        let start = self.at;
        let body = self.command()?;
        self.depth -= 1;
        match body {
            Command::Compound { .. } => {
                let text = self.text[self.tokens[start].start..self.tokens[self.at - 1].end].into();
                Ok(Command::Function { name, body: Arc::new(body), text })
            }
            _ => {
                self.at = start;
                Err(self.unexpected())
            }
        }
    }

    fn case_command(&mut self) -> Result<Compound, SyntaxError> {
        self.at += 1;
        let word = self.next_word()?;
        self.skip_newlines();
        self.expect_keyword("in")?;
        let mut arms = Vec::new();
        loop {
            self.skip_newlines();
            if self.take_keyword("esac") {
                return Ok(Compound::Case { word, arms: Arc::new(arms) });
            }
            self.operator("(");
            let mut patterns = vec![self.next_word()?];
            while self.operator("|") {
                patterns.push(self.next_word()?);
            }
            if !self.operator(")") {
                return Err(self.unexpected());
            }
            let body = Arc::new(self.optional_list(&[";;", ";&", ";;&", "esac"])?);
            self.skip_newlines();
            let after = match () {
                () if self.operator(";&") => CaseTerminator::Next,
                () if self.operator(";;&") => CaseTerminator::Test,
                () if self.operator(";;") || self.keyword() == Some("esac") => CaseTerminator::End,
                () => return Err(self.unexpected()),
            };
            arms.push(Arm { patterns, body, after });
        }
    }

    fn next_word(&mut self) -> Result<Word, SyntaxError> {
        let Some(TokenKind::Word(word)) = self.peek().cloned() else { return Err(self.unexpected()) };
        self.at += 1;
        Ok(word)
    }

    /// Parses `[[ … ]]`.
    fn condition(&mut self) -> Result<Compound, SyntaxError> {
        self.at += 1;
        let mut terms = Vec::new();
        loop {
            let term = match self.peek() {
                Some(TokenKind::Word(word)) if word.plain() == Some("]]") => {
                    self.at += 1;
                    return Ok(Compound::Condition(terms));
                }
                Some(TokenKind::Word(word)) => Term::Word(word.clone()),
                Some(TokenKind::Operator(operator)) => Term::Operator(operator),
                Some(TokenKind::NewLine) => {
                    self.at += 1;
                    continue;
                }
                None => return Err(SyntaxError::Condition),
                _ => return Err(self.unexpected()),
            };
            terms.push(term);
            self.at += 1;
        }
    }

    fn simple(&mut self) -> Result<Simple, SyntaxError> {
        let mut simple = Simple::default();
        let start = self.at;
        loop {
            if let Some(redirect) = self.redirect()? {
                simple.redirects.push(redirect);
                continue;
            }
            let Some(TokenKind::Word(word)) = self.peek() else { break };
            let word = word.clone();
            let command = simple.words.first().map(|word| word.plain().unwrap_or_default());
            if let Some(unsupported) = word.plain().filter(|w| command.is_none() && UNSUPPORTED.contains(w)) {
                return Err(SyntaxError::Unsupported(unsupported.to_owned()));
            }
            let may_assign = command.is_none_or(|command| DECLARE.contains(&command));
            if let Some(mut assignment) = assignment(&word).filter(|_| may_assign) {
                let declares = command.is_some();
                self.at += 1;
                let is_list = self.array_literal(&mut assignment)?;
                match (declares, is_list) {
                    (true, true) => {
                        simple.words.push(Word::literal(assignment.name.clone(), true));
                        simple.lists.push(assignment);
                    }
                    (true, false) => simple.words.push(mark_quoted(word)),
                    (false, _) => simple.assignments.push(assignment),
                }
                continue;
            }
            self.at += 1;
            simple.words.push(word);
        }
        if self.at == start + 1 && simple.words.len() == 1 && self.operator("(") {
            // `NAME (` starts a function definition, so the error names the token after the parenthesis.
            return Err(match self.peek() {
                None => SyntaxError::Unexpected("newline".into()),
                Some(_) => self.unexpected(),
            });
        }
        match self.at == start {
            true => Err(self.unexpected()),
            false => Ok(simple),
        }
    }

    /// Parses the `(…)` after `NAME=`, if present.
    fn array_literal(&mut self, assignment: &mut Assignment) -> Result<bool, SyntaxError> {
        let Assigned::Text(word) = &assignment.value else { return Ok(false) };
        let is_blank = |part: &Part| matches!(part, Part::Literal { text, quoted: false } if text.is_empty());
        let adjacent = self.tokens.get(self.at).is_some_and(|next| next.start == self.tokens[self.at - 1].end);
        if !(word.parts.iter().all(is_blank) && adjacent && self.operator("(")) {
            return Ok(false);
        }
        let mut members = Vec::new();
        loop {
            self.skip_newlines();
            match self.peek() {
                Some(TokenKind::Word(word)) => members.push(member(word.clone())),
                Some(TokenKind::Operator(")")) => break,
                _ => return Err(self.unexpected()),
            }
            self.at += 1;
        }
        self.at += 1;
        assignment.value = Assigned::List(members);
        Ok(true)
    }

    fn redirect(&mut self) -> Result<Option<Redirect>, SyntaxError> {
        let mut fd = None;
        if let Some(TokenKind::Descriptor(descriptor)) = self.peek() {
            fd = Some(descriptor.clone());
            self.at += 1;
        }
        let Some(TokenKind::Operator(operator)) = self.peek().cloned() else { return Ok(None) };
        let default = Descriptor::Number(u32::from(operator.starts_with(['>', '&'])));
        if !matches!(operator, "<" | ">" | ">|" | ">>" | "<>" | "<<" | "<<<" | ">&" | "<&" | "&>" | "&>>") {
            return Ok(None);
        }
        self.at += 1;
        let word = match self.peek() {
            Some(TokenKind::Word(word) | TokenKind::HereDocument(word)) => word.clone(),
            // The target must be on the same line, so more input cannot complete the command.
            None => return Err(SyntaxError::Unexpected("newline".into())),
            _ => return Err(self.unexpected()),
        };
        self.at += 1;
        let kind = match operator {
            "<" => RedirectKind::Read(word),
            ">>" => RedirectKind::Append(word),
            "<<" => RedirectKind::Text(word),
            "<<<" => RedirectKind::Text(with_newline(word)),
            "&>" | "&>>" => RedirectKind::Both(word, operator == "&>>"),
            ">|" => RedirectKind::Clobber(word),
            "<>" => RedirectKind::ReadWrite(word),
            // `>& file`: a non-numeric target is a file for both output streams.
            ">&" if fd.is_none() && word.plain().is_some_and(|w| w != "-" && w.parse::<u32>().is_err()) => {
                RedirectKind::Both(word, false)
            }
            ">&" | "<&" => RedirectKind::Duplicate(word),
            _ => RedirectKind::Write(word),
        };
        Ok(Some(Redirect { fd: fd.unwrap_or(default), kind }))
    }

    fn for_loop(&mut self) -> Result<Compound, SyntaxError> {
        self.at += 1;
        if let Some(TokenKind::Arithmetic(text)) = self.peek() {
            let sums = split_for_clauses(text).ok_or_else(|| self.unexpected())?;
            self.at += 1;
            self.operator(";");
            self.skip_newlines();
            return Ok(Compound::Count { sums, body: self.loop_body()? });
        }
        let (name, words) = self.name_in_words()?;
        Ok(Compound::For { name, words, body: self.loop_body()? })
    }

    fn select(&mut self) -> Result<Compound, SyntaxError> {
        self.at += 1;
        let (name, words) = self.name_in_words()?;
        Ok(Compound::Select { name, words, body: self.loop_body()? })
    }

    /// Parses `NAME in WORDS;`. Without `in`, the words default to `"$@"`.
    fn name_in_words(&mut self) -> Result<(String, Vec<Word>), SyntaxError> {
        let name = match self.peek() {
            Some(TokenKind::Word(word)) => word.plain().map(str::to_owned),
            None => return Err(SyntaxError::Unexpected("newline".into())),
            _ => None,
        };
        let name = name.ok_or_else(|| self.unexpected())?;
        self.at += 1;
        self.skip_newlines();
        let mut words = Vec::new();
        if !self.take_keyword("in") {
            words.extend(Scanner::new("\"$@\"", self.nested, 1)?.word());
        } else {
            while let Some(TokenKind::Word(word)) = self.peek() {
                words.push(word.clone());
                self.at += 1;
            }
        }
        self.operator(";");
        self.skip_newlines();
        Ok((name, words))
    }

    fn loop_body(&mut self) -> Result<Arc<List>, SyntaxError> {
        if self.take_keyword("{") {
            // Legacy syntax: braces in place of `do` and `done`.
            let body = self.list(&["}"])?;
            self.expect_keyword("}")?;
            return Ok(Arc::new(body));
        }
        self.expect_keyword("do")?;
        let body = self.list(&["done"])?;
        self.expect_keyword("done")?;
        Ok(Arc::new(body))
    }

    fn while_loop(&mut self, until: bool) -> Result<Compound, SyntaxError> {
        self.at += 1;
        let condition = Arc::new(self.list(&["do"])?);
        let body = self.loop_body()?;
        Ok(Compound::While { condition, body, until })
    }

    fn if_command(&mut self) -> Result<Compound, SyntaxError> {
        let mut arms = Vec::new();
        let mut otherwise = None;
        while self.take_keyword("if") || self.take_keyword("elif") {
            let condition = self.list(&["then"])?;
            self.expect_keyword("then")?;
            let body = self.list(&["elif", "else", "fi"])?;
            arms.push((Arc::new(condition), Arc::new(body)));
            if self.keyword() != Some("elif") {
                break;
            }
        }
        if self.take_keyword("else") {
            otherwise = Some(Arc::new(self.list(&["fi"])?));
        }
        self.expect_keyword("fi")?;
        Ok(Compound::If { arms, otherwise })
    }
}

/// Marks a word as quoted to disable word splitting and globbing, as needed for `export A=$B`.
fn mark_quoted(mut word: Word) -> Word {
    for part in &mut word.parts {
        if let Part::Literal { quoted, .. } | Part::Variable { quoted, .. } | Part::Substitution { quoted, .. } = part {
            *quoted = true;
        }
    }
    word
}

/// Splits the three expressions of `for ((…))`.
fn split_for_clauses(text: &Word) -> Option<[Word; 3]> {
    let mut clauses = vec![Word::default()];
    for part in &text.parts {
        let Part::Literal { text, quoted } = part else {
            clauses.last_mut()?.parts.push(part.clone());
            continue;
        };
        for (at, piece) in text.split(';').enumerate() {
            if at > 0 {
                clauses.push(Word::default());
            }
            clauses.last_mut()?.parts.push(Part::Literal { text: piece.to_owned(), quoted: *quoted });
        }
    }
    clauses.try_into().ok()
}

fn redirects<'a>(command: &'a mut Command, fallback: &'a mut Vec<Redirect>) -> &'a mut Vec<Redirect> {
    match command {
        Command::Simple(simple) => &mut simple.redirects,
        Command::Compound { redirects, .. } => redirects,
        // The parser gives a function no redirections of its own.
        Command::Function { .. } => fallback,
    }
}

fn with_newline(mut word: Word) -> Word {
    word.parts.push(super::ast::Part::Literal { text: "\n".into(), quoted: true });
    word
}

/// Parses text as if it were double-quoted.
///
/// # Errors
/// Returns the same errors as [`parse`].
pub fn text_word(text: &str) -> Result<Word, SyntaxError> {
    Scanner::new(text, 0, 1)?.document()
}
