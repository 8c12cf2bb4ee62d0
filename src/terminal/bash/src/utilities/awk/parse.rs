//! The `awk` parser. Nesting is bounded, and a call to an undefined function is a parse error.

use super::{
    functions,
    tree::{Expression, Function, Lvalue, Pattern, Program, Rule, Source, Statement, Target},
    value::text_of,
};
use crate::utilities::{
    escape, float,
    regex::{Dialect, Flags, Regex},
};
use std::sync::Arc;

/// The maximum nesting of statements and expressions.
const MAX_DEPTH: u32 = 60;
const KEYWORDS: &[&str] = &[
    "BEGIN", "END", "if", "else", "while", "for", "do", "in", "print", "printf", "next", "exit", "break", "continue",
    "delete", "function", "func", "getline", "return", "nextfile",
];
const COMPARISONS: &[&str] = &["==", "!=", "<=", ">=", "<", ">"];
const ASSIGNMENTS: &[(&str, Option<&str>)] = &[
    ("=", None),
    ("+=", Some("+")),
    ("-=", Some("-")),
    ("*=", Some("*")),
    ("/=", Some("/")),
    ("%=", Some("%")),
    ("^=", Some("^")),
];

type Result<T> = std::result::Result<T, String>;

/// Parses a program.
///
/// # Errors
/// Returns the error message if the program is invalid.
pub(super) fn program(text: &str) -> Result<Program> {
    let text = &text_of(text.as_bytes());
    let mut parser =
        Parser { text, rest: text, depth: 0, in_print: false, called: Vec::new(), may_block: false, reads: false };
    let mut program = Program::default();
    loop {
        parser.skip_lines();
        if parser.rest.is_empty() {
            break;
        }
        if parser.keyword("function") || parser.keyword("func") {
            let (name, function) = parser.function()?;
            program.functions.insert(name, Arc::new(function));
            continue;
        }
        let pattern_kind = match () {
            () if parser.keyword("BEGIN") => Pattern::Begin,
            () if parser.keyword("END") => Pattern::End,
            () if parser.at("{") => Pattern::Always,
            () => {
                let from = parser.expression()?;
                match parser.take(",") {
                    true => Pattern::Range(from, parser.expression()?),
                    false => Pattern::If(from),
                }
            }
        };
        let body = match parser.at("{") {
            true => parser.statement()?,
            false if matches!(pattern_kind, Pattern::Begin | Pattern::End) => return Err(parser.error()),
            false => Statement::Print { values: Vec::new(), format: false, to: None },
        };
        program.rules.push(Rule { pattern_kind, body });
    }
    (program.may_block, program.reads) = (parser.may_block, parser.reads);
    match parser.called.iter().find(|name| !program.functions.contains_key(*name)) {
        Some(name) => Err(format!("line {}: function {name} never defined", text.lines().count() + 1)),
        None => Ok(program),
    }
}

struct Parser<'a> {
    text: &'a str,
    rest: &'a str,
    depth: u32,
    /// In a `print` statement, `>` outside parentheses is a redirection.
    in_print: bool,
    /// The user-defined functions that are called.
    called: Vec<String>,
    may_block: bool,
    reads: bool,
}

const SYNTAX_ERROR: &str = "syntax error at or near ";

/// Whether an error of [`program`] is about a token that starts with this character.
pub(super) fn is_error_at(error: &str, first: char) -> bool {
    error.split_once(SYNTAX_ERROR).is_some_and(|(_, token)| token.starts_with(first))
}

impl<'a> Parser<'a> {
    fn error(&self) -> String {
        let line = self.text[..self.text.len() - self.rest.len()].matches('\n').count() + 1;
        let open = self.text.matches('{').count() > self.text.matches('}').count();
        match self.rest.split_whitespace().next() {
            Some(word) if word.starts_with(')') => format!("line {line}: extra ')'"),
            None if open => format!("line {}: missing }} near end of file", line + 1),
            Some(word) => format!("line {line}: {SYNTAX_ERROR}{}", word.chars().take(20).collect::<String>()),
            None => format!("line {line}: {SYNTAX_ERROR}end of line"),
        }
    }

    fn skip(&mut self) {
        loop {
            self.rest = self.rest.trim_start_matches([' ', '\t', '\r']);
            match self.rest.strip_prefix("\\\n") {
                Some(rest) => self.rest = rest,
                None => break,
            }
        }
        if self.rest.starts_with('#') {
            self.rest = &self.rest[self.rest.find('\n').unwrap_or(self.rest.len())..];
        }
    }

    fn skip_lines(&mut self) {
        self.skip();
        while self.rest.starts_with(['\n', ';']) {
            self.rest = &self.rest[1..];
            self.skip();
        }
    }

    fn skip_newlines(&mut self) {
        self.skip();
        while self.rest.starts_with('\n') {
            self.rest = &self.rest[1..];
            self.skip();
        }
    }

    fn at(&mut self, token: &str) -> bool {
        self.skip();
        self.rest.starts_with(token)
    }

    fn take(&mut self, token: &str) -> bool {
        let found = self.at(token);
        if found {
            self.rest = &self.rest[token.len()..];
        }
        found
    }

    fn expect(&mut self, token: &str) -> Result<()> {
        if self.take(token) { Ok(()) } else { Err(self.error()) }
    }

    fn word(&mut self) -> &'a str {
        self.skip();
        let end = self.rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(self.rest.len());
        &self.rest[..end]
    }

    fn keyword(&mut self, expected: &str) -> bool {
        let found = self.word() == expected;
        if found {
            self.rest = &self.rest[expected.len()..];
        }
        found
    }

    fn name(&mut self) -> Result<String> {
        let word = self.word();
        if word.is_empty() || word.starts_with(|c: char| c.is_ascii_digit()) || KEYWORDS.contains(&word) {
            return Err(self.error());
        }
        self.rest = &self.rest[word.len()..];
        Ok(word.to_owned())
    }

    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err("the program is nested too deeply".into());
        }
        let result = parse(self);
        self.depth -= 1;
        result
    }

    /// Parses a definition after the `function` keyword.
    fn function(&mut self) -> Result<(String, Function)> {
        let name = self.name()?;
        self.expect("(")?;
        let mut names = Vec::new();
        while !self.take(")") {
            if !names.is_empty() {
                self.expect(",")?;
            }
            self.skip_newlines();
            names.push(self.name()?);
        }
        self.skip_newlines();
        if !self.at("{") {
            return Err(self.error());
        }
        Ok((name, Function { names, body: self.statement()? }))
    }

    fn statement(&mut self) -> Result<Statement> {
        self.nested(Self::statement_body)
    }

    fn statement_body(&mut self) -> Result<Statement> {
        if self.take("{") {
            let mut block = Vec::new();
            loop {
                self.skip_lines();
                if self.take("}") {
                    return Ok(Statement::Block(block));
                }
                block.push(self.statement()?);
            }
        }
        if self.take(";") {
            return Ok(Statement::Block(Vec::new()));
        }
        match () {
            () if self.keyword("if") => self.if_statement(),
            () if self.keyword("while") => {
                let condition = self.condition()?;
                let body = self.body()?;
                Ok(Statement::While { condition, body, body_first: false })
            }
            () if self.keyword("do") => {
                let body = self.body()?;
                self.skip_lines();
                if !self.keyword("while") {
                    return Err(self.error());
                }
                let condition = self.condition()?;
                self.end_statement()?;
                Ok(Statement::While { condition, body, body_first: true })
            }
            () if self.keyword("for") => self.for_statement(),
            () => {
                let simple = self.simple()?;
                self.end_statement()?;
                Ok(simple)
            }
        }
    }

    fn end_statement(&mut self) -> Result<()> {
        self.skip();
        match self.rest.chars().next() {
            Some(';' | '\n') => {
                self.rest = &self.rest[1..];
                Ok(())
            }
            Some('}') | None => Ok(()),
            Some(_) => Err(self.error()),
        }
    }

    fn body(&mut self) -> Result<Box<Statement>> {
        self.skip_newlines();
        self.statement().map(Box::new)
    }

    fn condition(&mut self) -> Result<Expression> {
        self.expect("(")?;
        let condition = self.in_parentheses(Self::expression)?;
        self.expect(")")?;
        Ok(condition)
    }

    fn if_statement(&mut self) -> Result<Statement> {
        let condition = self.condition()?;
        let then = self.body()?;
        let before = self.rest;
        self.skip_lines();
        if self.keyword("else") {
            return Ok(Statement::If(condition, then, Some(self.body()?)));
        }
        self.rest = before;
        Ok(Statement::If(condition, then, None))
    }

    fn for_statement(&mut self) -> Result<Statement> {
        self.expect("(")?;
        let before = self.rest;
        if let Ok(variable) = self.name()
            && self.keyword("in")
            && let Ok(array) = self.name()
            && self.take(")")
        {
            return Ok(Statement::ForIn { variable, array, body: self.body()? });
        }
        self.rest = before;
        let first = self.optional_expression(";")?;
        self.expect(";")?;
        let condition = self.optional_expression(";")?;
        self.expect(";")?;
        let step = self.optional_expression(")")?;
        self.expect(")")?;
        Ok(Statement::For { first, condition, step, body: self.body()? })
    }

    fn optional_expression(&mut self, end: &str) -> Result<Option<Expression>> {
        if self.at(end) { Ok(None) } else { self.expression().map(Some) }
    }

    fn simple(&mut self) -> Result<Statement> {
        match () {
            () if self.keyword("print") => self.print(false),
            () if self.keyword("printf") => self.print(true),
            () if self.keyword("nextfile") => Ok(Statement::NextFile),
            () if self.keyword("next") => Ok(Statement::Next),
            () if self.keyword("break") => Ok(Statement::Break),
            () if self.keyword("continue") => Ok(Statement::Continue),
            () if self.keyword("exit") => self.optional_value().map(Statement::Exit),
            () if self.keyword("return") => self.optional_value().map(Statement::Return),
            () if self.keyword("delete") => {
                let name = self.name()?;
                let keys = if self.take("[") { Some(self.list("]")?) } else { None };
                Ok(Statement::Delete(name, keys))
            }
            () => self.expression().map(Statement::Run),
        }
    }

    /// Parses an expression, unless the statement ends here.
    fn optional_value(&mut self) -> Result<Option<Expression>> {
        self.skip();
        let ends = self.rest.is_empty() || self.rest.starts_with([';', '\n', '}']);
        if ends { Ok(None) } else { self.expression().map(Some) }
    }

    fn print(&mut self, format: bool) -> Result<Statement> {
        self.skip();
        let mut values = Vec::new();
        if !(self.rest.is_empty() || self.rest.starts_with([';', '\n', '}', '>', '|'])) {
            let outer = std::mem::replace(&mut self.in_print, true);
            loop {
                values.push(self.expression()?);
                if !self.take(",") {
                    break;
                }
                self.skip_newlines();
            }
            self.in_print = outer;
        }
        // `print (a, b)` prints two values.
        if let [Expression::List(list)] = values.as_slice() {
            values = list.clone();
        }
        if format && values.is_empty() {
            return Err(self.error());
        }
        let target = match () {
            () if self.take(">>") => Some(Target::Append),
            () if self.take(">") => Some(Target::File),
            () if self.take("|") => Some(Target::Command),
            () => None,
        };
        let outer = std::mem::replace(&mut self.in_print, true);
        let to = target.map(|target| self.expression().map(|to| (target, to))).transpose()?;
        self.in_print = outer;
        Ok(Statement::Print { values, format, to })
    }

    /// Parses inside parentheses, where `>` is a comparison.
    fn in_parentheses<T>(&mut self, parse: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let outer = std::mem::replace(&mut self.in_print, false);
        let result = parse(self);
        self.in_print = outer;
        result
    }

    fn list(&mut self, end: &str) -> Result<Vec<Expression>> {
        let mut list = Vec::new();
        if self.take(end) {
            return Ok(list);
        }
        loop {
            self.skip_newlines();
            list.push(self.in_parentheses(Self::expression)?);
            self.skip_newlines();
            if self.take(end) {
                return Ok(list);
            }
            self.expect(",")?;
        }
    }

    fn expression(&mut self) -> Result<Expression> {
        self.nested(Self::ternary)
    }

    fn ternary(&mut self) -> Result<Expression> {
        let left = self.or()?;
        if let Expression::Get(place) = &left {
            let before = self.rest;
            for (sign, operator) in ASSIGNMENTS {
                if self.take(sign) {
                    if *sign == "=" && self.rest.starts_with('=') {
                        self.rest = before;
                        break;
                    }
                    self.skip_newlines();
                    let value = Box::new(self.expression()?);
                    return Ok(Expression::Assign(place.clone(), *operator, value));
                }
            }
        }
        if !self.take("?") {
            return Ok(left);
        }
        self.skip_newlines();
        let yes = self.expression()?;
        self.skip_newlines();
        self.expect(":")?;
        self.skip_newlines();
        let no = self.expression()?;
        Ok(Expression::Ternary(Box::new(left), Box::new(yes), Box::new(no)))
    }

    fn or(&mut self) -> Result<Expression> {
        let mut left = self.and()?;
        while self.take("||") {
            self.skip_newlines();
            left = Expression::Binary("||", Box::new(left), Box::new(self.and()?));
        }
        Ok(left)
    }

    fn and(&mut self) -> Result<Expression> {
        let mut left = self.membership()?;
        while self.take("&&") {
            self.skip_newlines();
            left = Expression::Binary("&&", Box::new(left), Box::new(self.membership()?));
        }
        Ok(left)
    }

    fn membership(&mut self) -> Result<Expression> {
        let mut left = self.matching()?;
        while self.keyword("in") {
            left = Expression::In(Box::new(left), self.name()?);
        }
        Ok(left)
    }

    fn matching(&mut self) -> Result<Expression> {
        let mut left = self.comparison()?;
        loop {
            let negated = self.take("!~");
            if !negated && !self.take("~") {
                return Ok(left);
            }
            let pattern = Box::new(self.comparison()?);
            left = Expression::Match { text: Box::new(left), pattern, negated };
        }
    }

    fn comparison(&mut self) -> Result<Expression> {
        let mut left = self.concatenation()?;
        while self.at("|") && self.rest[1..].trim_start().starts_with("getline") {
            self.expect("|")?;
            self.keyword("getline");
            self.may_block = true;
            left = Expression::Getline(self.optional_lvalue()?, Source::Command(Box::new(left)));
        }
        let to_file = self.in_print && self.at(">") && !self.at(">=");
        match COMPARISONS.iter().find(|operator| !to_file && self.take(operator)) {
            Some(operator) => Ok(Expression::Binary(operator, Box::new(left), Box::new(self.concatenation()?))),
            None => Ok(left),
        }
    }

    fn concatenation(&mut self) -> Result<Expression> {
        let mut left = self.sum()?;
        loop {
            self.skip();
            let next = self.rest.chars().next();
            let begins = next.is_some_and(|c| "$\"(._".contains(c) || c.is_ascii_alphanumeric());
            let is_increment = self.rest.starts_with("++") || self.rest.starts_with("--");
            let ends = KEYWORDS.contains(&self.word()) && self.word() != "getline";
            if !(begins || is_increment) || ends {
                return Ok(left);
            }
            left = Expression::Binary(" ", Box::new(left), Box::new(self.sum()?));
        }
    }

    /// Consumes one of `operators`, unless it starts an assignment or increment.
    fn operator(&mut self, operators: &[&'static str]) -> Option<&'static str> {
        self.skip();
        let found = operators.iter().copied().find(|op| self.rest.starts_with(op))?;
        if self.rest[found.len()..].starts_with('=') || self.rest.starts_with("++") || self.rest.starts_with("--") {
            return None;
        }
        self.rest = &self.rest[found.len()..];
        Some(found)
    }

    fn sum(&mut self) -> Result<Expression> {
        let mut left = self.product()?;
        while let Some(operator) = self.operator(&["+", "-"]) {
            left = Expression::Binary(operator, Box::new(left), Box::new(self.product()?));
        }
        Ok(left)
    }

    fn product(&mut self) -> Result<Expression> {
        let mut left = self.unary()?;
        while let Some(operator) = self.operator(&["*", "/", "%"]) {
            left = Expression::Binary(operator, Box::new(left), Box::new(self.unary()?));
        }
        Ok(left)
    }

    fn unary(&mut self) -> Result<Expression> {
        self.nested(|parser| {
            parser.skip();
            let is_increment = parser.rest.starts_with("++") || parser.rest.starts_with("--");
            match () {
                () if !is_increment && parser.take("!") => Ok(Expression::Not(Box::new(parser.unary()?))),
                () if !is_increment && parser.take("-") => Ok(Expression::Negative(Box::new(parser.unary()?))),
                () if !is_increment && parser.take("+") => {
                    let zero = Box::new(Expression::Number(0.0));
                    Ok(Expression::Binary("+", zero, Box::new(parser.unary()?)))
                }
                () => parser.power(),
            }
        })
    }

    fn power(&mut self) -> Result<Expression> {
        let base = self.increment()?;
        match self.operator(&["^", "**"]) {
            Some(_) => Ok(Expression::Binary("^", Box::new(base), Box::new(self.unary()?))),
            None => Ok(base),
        }
    }

    fn increment(&mut self) -> Result<Expression> {
        for (sign, up) in [("++", true), ("--", false)] {
            if self.take(sign) {
                return match self.operand()? {
                    Expression::Get(place) => Ok(Expression::Increment { place, up, before: true }),
                    _ => Err(self.error()),
                };
            }
        }
        let operand = self.operand()?;
        let Expression::Get(place) = operand else { return Ok(operand) };
        match () {
            () if self.take("++") => Ok(Expression::Increment { place, up: true, before: false }),
            () if self.take("--") => Ok(Expression::Increment { place, up: false, before: false }),
            () => Ok(Expression::Get(place)),
        }
    }

    fn operand(&mut self) -> Result<Expression> {
        self.skip();
        match self.rest.chars().next() {
            Some('/') => self.regex().map(Expression::Regex),
            Some('"') => self.text().map(Expression::Text),
            Some('$') => {
                self.rest = &self.rest[1..];
                let index = self.nested(Self::field_index)?;
                Ok(Expression::Get(Lvalue::Field(Box::new(index))))
            }
            Some('(') => {
                self.rest = &self.rest[1..];
                let mut list = self.nested(|parser| parser.list(")"))?;
                match list.len() {
                    0 => Err(self.error()),
                    1 => Ok(Expression::Group(Box::new(list.remove(0)))),
                    _ => Ok(Expression::List(list)),
                }
            }
            Some(c) if c.is_ascii_digit() || c == '.' => {
                let (number, end) = float::leading(self.rest).ok_or_else(|| self.error())?;
                self.rest = &self.rest[end..];
                Ok(Expression::Number(number))
            }
            _ => self.identifier(),
        }
    }

    /// Parses the index after `$`. In `$i++`, the increment applies to the field.
    fn field_index(&mut self) -> Result<Expression> {
        if self.take("-") {
            return Ok(Expression::Negative(Box::new(self.operand()?)));
        }
        for (sign, up) in [("++", true), ("--", false)] {
            if self.take(sign) {
                let Expression::Get(place) = self.operand()? else { return Err(self.error()) };
                return Ok(Expression::Increment { place, up, before: true });
            }
        }
        self.operand()
    }

    /// Parses the optional target of `getline`.
    fn optional_lvalue(&mut self) -> Result<Option<Lvalue>> {
        self.skip();
        let named = self.rest.starts_with(|c: char| c == '$' || c == '_' || c.is_ascii_alphabetic());
        if !named || KEYWORDS.contains(&self.word()) {
            return Ok(None);
        }
        match self.operand()? {
            Expression::Get(place) => Ok(Some(place)),
            _ => Err(self.error()),
        }
    }

    fn getline(&mut self) -> Result<Expression> {
        (self.may_block, self.reads) = (true, true);
        let place = self.optional_lvalue()?;
        let source = match self.take("<") {
            true => Source::File(Box::new(self.operand()?)),
            false => Source::Input,
        };
        Ok(Expression::Getline(place, source))
    }

    fn identifier(&mut self) -> Result<Expression> {
        if self.keyword("getline") {
            return self.getline();
        }
        let name = self.name()?;
        let is_builtin = functions::exists(&name);
        if self.rest.starts_with('(') || (is_builtin && self.at("(")) {
            self.rest = &self.rest[1..];
            let arguments = self.nested(|parser| parser.list(")"))?;
            if is_builtin {
                let line = self.text[..self.text.len() - self.rest.len()].matches('\n').count() + 1;
                functions::check(&name, arguments.len()).map_err(|message| format!("line {line}: {message}"))?;
                self.may_block |= matches!(name.as_str(), "system" | "close");
            } else {
                self.called.push(name.clone());
            }
            return Ok(Expression::Call(name, arguments));
        }
        if name == "length" {
            return Ok(Expression::Call(name, Vec::new()));
        }
        if self.rest.starts_with('[') {
            self.rest = &self.rest[1..];
            let keys = self.nested(|parser| parser.list("]"))?;
            return Ok(Expression::Get(Lvalue::Element(name, keys)));
        }
        Ok(Expression::Get(Lvalue::Variable(name)))
    }

    fn regex(&mut self) -> Result<Regex> {
        let line = self.text[..self.text.len() - self.rest.len()].matches('\n').count() + 1;
        let (mut pattern, mut bracket) = (String::new(), None);
        let mut chars = self.rest[1..].char_indices();
        while let Some((at, c)) = chars.next() {
            match c {
                '/' if bracket.is_none() => {
                    self.rest = &self.rest[at + 2..];
                    let regex = Regex::new(&pattern, Dialect::Awk, Flags::default());
                    return regex.map_err(|message| format!("line {line}: {message}"));
                }
                '\\' => match chars.next() {
                    Some((_, '/')) => pattern.push('/'),
                    Some((_, other)) => pattern.extend(['\\', other]),
                    None => break,
                },
                '\n' => break,
                c => {
                    match c {
                        '[' if bracket.is_none() => bracket = Some(pattern.len()),
                        // A `]` directly after `[` or `[^` is literal.
                        ']' if bracket.is_some_and(|from| !matches!(&pattern[from..], "[" | "[^")) => bracket = None,
                        _ => {}
                    }
                    pattern.push(c);
                }
            }
        }
        Err(format!("line {line}: runaway regular expression /{} ...", pattern.trim_end()))
    }

    fn text(&mut self) -> Result<String> {
        let mut raw = String::new();
        let mut chars = self.rest[1..].char_indices();
        while let Some((at, c)) = chars.next() {
            match c {
                '"' => {
                    self.rest = &self.rest[at + 2..];
                    return Ok(unescaped(&raw));
                }
                '\\' => raw.extend(std::iter::once('\\').chain(chars.next().map(|(_, c)| c))),
                '\n' => break,
                c => raw.push(c),
            }
        }
        Err(format!("runaway string constant \"{raw} ..."))
    }
}

/// Decodes escape sequences. Unknown escapes keep their backslash.
pub(super) fn unescaped(raw: &str) -> String {
    // Each `char` represents one byte.
    let chars: Vec<char> = raw.chars().collect();
    let (mut out, mut at) = (String::new(), 0);
    while let Some(c) = chars.get(at) {
        at += 1;
        match (c, escape::escape(&chars[at..], escape::AWK)) {
            ('\\', Some((code, _, consumed))) => {
                out.push(char::from(code as u8));
                at += consumed;
            }
            ('\\', None) => {
                match chars.get(at) {
                    Some(c @ ('\\' | '"')) => out.push(*c),
                    Some('\n') => {}
                    Some(c) => out.extend(['\\', *c]),
                    None => out.push('\\'),
                }
                at += 1;
            }
            (c, _) => out.push(*c),
        }
    }
    out
}
