//! Pretty-prints functions for `declare -f` and `type`. Words keep their source text; a body that cannot be parsed is left as
//! is.

use super::{
    display::command_text,
    lexer::{Token, TokenKind, tokens},
};

/// The indentation width.
const INDENT: usize = 4;
/// Words that end a list of commands.
const LIST_TERMINATORS: &[&str] = &["then", "elif", "else", "fi", "do", "done", "esac", "}"];

/// Formats a function definition from its name and its body's source.
pub fn function_text(name: &str, body: &str) -> String {
    let formatted = tokens(body, 0, 1).ok().and_then(|tokens| Layout { text: body, tokens: &tokens, at: 0 }.body(0));
    format!("{name} () \n{}", formatted.as_deref().unwrap_or(body))
}

struct Layout<'a> {
    text: &'a str,
    tokens: &'a [Token],
    at: usize,
}

fn pad(indent: usize) -> String {
    " ".repeat(indent)
}

/// Appends `;` unless the list already has a terminator.
fn with_terminator(list: String) -> String {
    if list.ends_with(['&', '\n']) { list } else { list + ";" }
}

impl<'a> Layout<'a> {
    fn word(&self) -> &'a str {
        match self.tokens.get(self.at).map(|token| &token.kind) {
            Some(TokenKind::Word(word)) => word.plain().unwrap_or_default(),
            _ => "",
        }
    }

    fn operator(&self, ahead: usize) -> &'static str {
        match self.tokens.get(self.at + ahead).map(|token| &token.kind) {
            Some(TokenKind::Operator(operator)) => operator,
            _ => "",
        }
    }

    fn take(&mut self, expected: &str) -> bool {
        let found = self.word() == expected || self.operator(0) == expected;
        self.at += usize::from(found);
        found
    }

    fn expect(&mut self, expected: &str) -> Option<()> {
        self.take(expected).then_some(())
    }

    /// Consumes a token and returns its source text.
    fn next(&mut self) -> Option<&'a str> {
        let token = self.tokens.get(self.at)?;
        self.at += 1;
        Some(&self.text[token.start..token.end])
    }

    /// Skips newlines and returns the here-documents that follow them.
    fn skip_newlines(&mut self) -> String {
        let mut documents = String::new();
        while let Some(Token { kind: TokenKind::NewLine, start, end, .. }) = self.tokens.get(self.at) {
            documents += &self.text[start + 1..*end];
            self.at += 1;
        }
        documents
    }

    fn at_list_end(&self) -> bool {
        self.at >= self.tokens.len()
            || [")", ";;", ";&", ";;&"].contains(&self.operator(0))
            || LIST_TERMINATORS.contains(&self.word())
    }

    fn list(&mut self, indent: usize) -> Option<String> {
        self.skip_newlines();
        let mut out = String::new();
        while !self.at_list_end() {
            out += &self.and_or(indent)?;
            let background = self.take("&");
            self.take(";");
            let documents = self.skip_newlines();
            out += if background { " &" } else { "" };
            if !documents.is_empty() {
                out += &format!("\n{documents}");
            }
            match (self.at_list_end(), background, documents.is_empty()) {
                (true, ..) => {}
                (false, true, _) => out.push(' '),
                (false, false, true) => out += &format!(";\n{}", pad(indent)),
                (false, false, false) => out += &format!("\n{}", pad(indent)),
            }
        }
        Some(out)
    }

    fn and_or(&mut self, indent: usize) -> Option<String> {
        let mut out = self.pipeline(indent)?;
        while let symbol @ ("&&" | "||") = self.operator(0) {
            self.at += 1;
            self.skip_newlines();
            out += &format!(" {symbol} {}", self.pipeline(indent)?);
        }
        Some(out)
    }

    fn pipeline(&mut self, indent: usize) -> Option<String> {
        let mut out = String::new();
        while let symbol @ ("!" | "time") = self.word() {
            self.at += 1;
            out += &format!("{symbol} ");
            if symbol == "time" && self.take("-p") {
                out += "-p ";
            }
        }
        out += &self.command(indent)?;
        while let symbol @ ("|" | "|&") = self.operator(0) {
            self.at += 1;
            self.skip_newlines();
            let errors = if symbol == "|&" { " 2>&1" } else { "" };
            out += &format!("{errors} | {}", self.command(indent)?);
        }
        Some(out)
    }

    fn command(&mut self, indent: usize) -> Option<String> {
        let is_arithmetic = matches!(self.tokens.get(self.at)?.kind, TokenKind::Arithmetic(_));
        let command = match (self.word(), self.operator(0)) {
            _ if is_arithmetic => self.next()?.to_owned(),
            ("{", _) => self.group(indent)?,
            ("if", _) => {
                self.at += 1;
                self.if_command(indent)?
            }
            (word @ ("while" | "until"), _) => {
                self.at += 1;
                let condition = with_terminator(self.list(indent)?);
                format!("{word} {condition} {}", self.loop_body(indent)?)
            }
            (word @ ("for" | "select"), _) => {
                self.at += 1;
                let head = self.head()?;
                format!("{word} {head}\n{}{}", pad(indent), self.loop_body(indent)?)
            }
            ("case", _) => self.case_command(indent)?,
            ("[[", _) => {
                let end = self.tokens[self.at..].iter().position(|token| &self.text[token.start..token.end] == "]]")?;
                let words: Vec<&str> = (0..=end).filter_map(|_| self.next()).collect();
                words.join(" ")
            }
            (_, "(") => {
                self.at += 1;
                let list = self.list(indent)?;
                self.expect(")")?;
                format!("( {list} )")
            }
            ("function", _) => {
                self.at += 1;
                return self.function(indent);
            }
            _ if self.operator(1) == "(" && self.operator(2) == ")" => return self.function(indent),
            _ => return self.simple(),
        };
        let rest = self.simple()?;
        Some(if rest.is_empty() { command } else { format!("{command} {rest}") })
    }

    /// Formats the words and redirections up to the end of the command.
    fn simple(&mut self) -> Option<String> {
        let (start, mut in_list) = (self.at, false);
        while let Some(token) = self.tokens.get(self.at) {
            match &token.kind {
                TokenKind::Operator("(") => in_list = true,
                TokenKind::Operator(")") if in_list => in_list = false,
                TokenKind::Operator(";" | "&" | "&&" | "||" | "|" | "|&" | ";;" | ";&" | ";;&" | ")") => break,
                TokenKind::NewLine if !in_list => break,
                _ => {}
            }
            self.at += 1;
        }
        Some(command_text(self.text, &self.tokens[start..self.at]))
    }

    fn group(&mut self, indent: usize) -> Option<String> {
        self.expect("{")?;
        let list = self.list(indent + INDENT)?;
        self.expect("}")?;
        Some(format!("{{ \n{}{list}\n{}}}", pad(indent + INDENT), pad(indent)))
    }

    /// Formats a function body, which bash always prints in braces.
    fn body(&mut self, indent: usize) -> Option<String> {
        if self.word() == "{" {
            return self.command(indent);
        }
        let command = self.command(indent + INDENT)?;
        Some(format!("{{ \n{}{command}\n{}}}", pad(indent + INDENT), pad(indent)))
    }

    fn function(&mut self, indent: usize) -> Option<String> {
        let name = self.next()?;
        if self.take("(") {
            self.expect(")")?;
        }
        self.skip_newlines();
        Some(format!("function {name} () \n{}{}", pad(indent), self.body(indent)?))
    }

    /// Formats `do …; done`.
    fn loop_body(&mut self, indent: usize) -> Option<String> {
        self.expect("do")?;
        let list = with_terminator(self.list(indent + INDENT)?);
        self.expect("done")?;
        Some(format!("do\n{}{list}\n{}done", pad(indent + INDENT), pad(indent)))
    }

    /// Formats the header of a `for` or `select` loop.
    fn head(&mut self) -> Option<String> {
        let name = self.next()?;
        let head = match name.strip_prefix("((").and_then(|clauses| clauses.strip_suffix("))")) {
            Some(clauses) => {
                let clauses: Vec<&str> = clauses
                    .split(';')
                    .map(|clause| if clause.trim().is_empty() { "1" } else { clause.trim() })
                    .collect();
                format!("(({}))", clauses.join("; "))
            }
            None => {
                self.skip_newlines();
                let words = if self.take("in") { self.simple()? } else { "\"$@\"".to_owned() };
                format!("{name} in {words};")
            }
        };
        self.take(";");
        self.skip_newlines();
        Some(head)
    }

    /// Formats an `if` command. The `if` or `elif` keyword has already been consumed.
    fn if_command(&mut self, indent: usize) -> Option<String> {
        let condition = with_terminator(self.list(indent)?);
        self.expect("then")?;
        let (inner, outer) = (pad(indent + INDENT), pad(indent));
        let mut out = format!("if {condition} then\n{inner}{}\n{outer}", with_terminator(self.list(indent + INDENT)?));
        if self.take("elif") {
            return Some(out + &format!("else\n{inner}{};\n{outer}fi", self.if_command(indent + INDENT)?));
        }
        if self.take("else") {
            out += &format!("else\n{inner}{}\n{outer}", with_terminator(self.list(indent + INDENT)?));
        }
        self.expect("fi")?;
        Some(out + "fi")
    }

    fn case_command(&mut self, indent: usize) -> Option<String> {
        self.at += 1;
        let mut out = format!("case {} in ", self.next()?);
        self.skip_newlines();
        self.expect("in")?;
        self.skip_newlines();
        let inner = pad(indent + INDENT);
        while !self.take("esac") {
            self.take("(");
            let mut patterns = vec![self.next()?];
            while self.take("|") {
                patterns.push(self.next()?);
            }
            self.expect(")")?;
            let list = self.list(indent + 2 * INDENT)?;
            let end = match self.operator(0) {
                "" => ";;",
                end => self.next().map(|_| end)?,
            };
            self.skip_newlines();
            let list = if list.is_empty() { list } else { pad(indent + 2 * INDENT) + &list };
            out += &format!("\n{inner}{})\n{list}\n{inner}{end}", patterns.join(" | "));
        }
        Some(out + &format!("\n{}esac", pad(indent)))
    }
}
