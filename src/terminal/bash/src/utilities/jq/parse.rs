//! The `jq` parser. Nesting is bounded, and undefined names are compile errors.

use super::{
    functions, prelude, reader,
    tree::{Filter, Function, Pattern, Program, StringPart},
};
use crate::{
    messages::msg,
    utilities::{float, jq::json::Json},
};
use std::{collections::BTreeMap, sync::Arc};

/// The maximum nesting depth.
const MAX_DEPTH: u32 = 100;
const KEYWORDS: &[&str] = &[
    "def", "if", "then", "elif", "else", "end", "as", "reduce", "foreach", "try", "catch", "label", "import",
    "include", "and", "or", "__loc__",
];
const UPDATES: &[&str] = &["|=", "//=", "+=", "-=", "*=", "/=", "%=", "="];
/// Binary operators by increasing precedence.
const LEVELS: &[&[&str]] =
    &[&["//"], UPDATES, &["or"], &["and"], &["==", "!=", "<=", ">=", "<", ">"], &["+", "-"], &["*", "/", "%"]];

/// A parse result. An error holds a message and a source offset.
type Result<T> = std::result::Result<T, (String, usize)>;

/// Compiles a filter. `variables` are the names bound on the command line.
///
/// # Errors
/// Returns jq's error message if the filter does not compile.
pub(super) fn program(text: &str, variables: &[String]) -> std::result::Result<Program, String> {
    let mut parser = Parser::new(text, variables);
    let read = parser.parse_program();
    read.map(|main| Program { main, functions: parser.loaded, reads: parser.reads }).map_err(|(message, at)| {
        let before = &text[..text.floor_char_boundary(at)];
        let start = before.rfind('\n').map_or(0, |at| at + 1);
        let line = text[start..].lines().next().unwrap_or_default();
        let pad = " ".repeat(before.len() - start);
        let number = before.matches('\n').count() + 1;
        format!("error: {message} at <top-level>, line {number}:\n{line}{pad}\njq: 1 compile error")
    })
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
    depth: u32,
    variables: Vec<String>,
    labels: Vec<String>,
    /// The user-defined functions in scope.
    scope: Vec<(String, usize)>,
    /// The prelude functions parsed so far. `loading` lists those still being parsed.
    loaded: BTreeMap<(String, usize), Arc<Function>>,
    loading: Vec<(String, usize)>,
    reads: bool,
}

impl<'a> Parser<'a> {
    fn new(text: &'a str, variables: &[String]) -> Parser<'a> {
        let variables = variables.to_vec();
        let (labels, scope, loaded, loading) = (Vec::new(), Vec::new(), BTreeMap::new(), Vec::new());
        Parser { text, at: 0, depth: 0, variables, labels, scope, loaded, loading, reads: false }
    }

    fn parse_program(&mut self) -> Result<Filter> {
        self.skip();
        if self.rest().is_empty() {
            return Ok(Filter::Identity);
        }
        let filter = self.pipe()?;
        self.skip();
        if self.rest().is_empty() { Ok(filter) } else { Err(self.error(", expecting $end")) }
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn error(&self, expecting: &str) -> (String, usize) {
        let word = self.word();
        let (what, at) = match self.rest().chars().next() {
            None => ("$end".to_owned(), self.text.trim_end().len().saturating_sub(1)),
            Some(_) if KEYWORDS.contains(&word) => (word.to_owned(), self.at),
            Some(_) if !word.is_empty() => ("IDENT".to_owned(), self.at),
            Some('|' | ',' | ';' | ':' | '=' | '+' | '-' | '*' | '/' | '%' | '<' | '>') => {
                (format!("'{}'", &self.rest()[..1]), self.at)
            }
            Some(_) => ("INVALID_CHARACTER".to_owned(), self.at),
        };
        (format!("syntax error, unexpected {what}{expecting} (Unix shell quoting issues?)"), at)
    }

    fn skip(&mut self) {
        loop {
            self.at = self.text.len() - self.rest().trim_start().len();
            if !self.rest().starts_with('#') {
                return;
            }
            self.at += self.rest().find('\n').unwrap_or(self.rest().len());
        }
    }

    fn take(&mut self, what: &str) -> bool {
        self.skip();
        let word = what.starts_with(|c: char| c.is_ascii_alphabetic());
        let found = if word { self.word() == what } else { self.rest().starts_with(what) };
        self.at += if found { what.len() } else { 0 };
        found
    }

    fn expect(&mut self, what: &str) -> Result<()> {
        if self.take(what) { Ok(()) } else { Err(self.error("")) }
    }

    fn word(&self) -> &'a str {
        let rest = self.rest();
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        if rest.starts_with(|c: char| c.is_ascii_digit()) { "" } else { &rest[..end] }
    }

    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(("the filter is nested too deeply".into(), self.at));
        }
        let result = parse(self);
        self.depth -= 1;
        result
    }

    /// Parses with additional variables in scope.
    fn with_variables<T>(&mut self, names: &[String], parse: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let before = self.variables.len();
        self.variables.extend_from_slice(names);
        let result = parse(self);
        self.variables.truncate(before);
        result
    }

    fn pipe(&mut self) -> Result<Filter> {
        self.nested(|parser| {
            if parser.take("def") {
                let function = Arc::new(parser.function()?);
                parser.scope.push((function.name.clone(), function.arguments.len()));
                let rest = parser.pipe();
                parser.scope.pop();
                return Ok(Filter::Define(function, Box::new(rest?)));
            }
            if parser.take("label") {
                let name = parser.variable()?;
                parser.expect("|")?;
                parser.labels.push(name.clone());
                let rest = parser.pipe();
                parser.labels.pop();
                return Ok(Filter::Label(name, Box::new(rest?)));
            }
            let left = parser.comma()?;
            match parser.take("|") {
                true => Ok(Filter::Pipe(Box::new(left), Box::new(parser.pipe()?))),
                false => Ok(left),
            }
        })
    }

    /// Parses a definition after `def`.
    fn function(&mut self) -> Result<Function> {
        self.skip();
        let name = self.word().to_owned();
        if name.is_empty() {
            return Err(self.error(""));
        }
        self.at += name.len();
        let mut arguments = Vec::new();
        if self.take("(") {
            loop {
                let value = self.take("$");
                self.skip();
                let word = self.word();
                self.at += word.len();
                arguments.push(format!("{}{word}", if value { "$" } else { "" }));
                if self.take(")") {
                    break;
                }
                self.expect(";")?;
            }
        }
        self.expect(":")?;
        let body = self.body(&name, &arguments)?;
        self.expect(";")?;
        Ok(Function { name, arguments, body })
    }

    /// Parses a function body, with the function and its parameters in scope.
    fn body(&mut self, name: &str, arguments: &[String]) -> Result<Filter> {
        let before = self.scope.len();
        self.scope.push((name.to_owned(), arguments.len()));
        self.scope.extend(arguments.iter().map(|name| (name.trim_start_matches('$').to_owned(), 0)));
        let values: Vec<String> =
            arguments.iter().filter_map(|name| name.strip_prefix('$')).map(str::to_owned).collect();
        let body = self.with_variables(&values, Self::pipe);
        self.scope.truncate(before);
        body
    }

    fn comma(&mut self) -> Result<Filter> {
        let mut left = self.binary(0)?;
        while self.take(",") {
            left = Filter::Comma(Box::new(left), Box::new(self.binary(0)?));
        }
        Ok(left)
    }

    /// Consumes an operator with precedence `min` or higher. Returns it and its precedence.
    fn operator(&mut self, min: usize) -> Option<(&'static str, usize)> {
        self.skip();
        let rest = self.rest();
        let candidates =
            LEVELS.iter().enumerate().flat_map(|(level, operators)| operators.iter().map(move |o| (*o, level)));
        let word = self.word();
        let is_next = |operator: &str| match operator {
            "or" | "and" => word == operator,
            _ => rest.starts_with(operator),
        };
        // The longest match wins: `//` over `/`, and `+=` over `+`.
        let found = candidates.filter(|(operator, _)| is_next(operator)).max_by_key(|(operator, _)| operator.len())?;
        if found.1 < min || rest.starts_with("?//") {
            return None;
        }
        self.at += found.0.len();
        Some(found)
    }

    /// Parses binary operators with precedence `min` or higher.
    fn binary(&mut self, min: usize) -> Result<Filter> {
        let start = self.at;
        let mut left = self.postfix()?;
        while let Some((operator, level)) = self.operator(min) {
            // `//` is right-associative: a // b // c is a // (b // c).
            let next = if operator == "//" { level } else { level + 1 };
            let right = self.nested(|parser| parser.binary(next))?;
            if let ("/" | "%", Filter::Literal(Json::Number(_)), Filter::Literal(Json::Number(0.0))) =
                (operator, &left, &right)
            {
                return Err(("Division by zero?".to_owned(), start));
            }
            left = match UPDATES.contains(&operator) {
                true => Filter::Update(operator, Box::new(left), Box::new(right)),
                false => Filter::Binary(operator, Box::new(left), Box::new(right)),
            };
        }
        Ok(left)
    }

    /// Parses a term and an optional `as` binding.
    fn postfix(&mut self) -> Result<Filter> {
        let source = self.plain_postfix()?;
        if !self.take("as") {
            return Ok(source);
        }
        let mut patterns = vec![self.pattern()?];
        while self.take("?//") {
            patterns.push(self.pattern()?);
        }
        self.expect("|")?;
        let names: Vec<String> = patterns.iter().flat_map(Pattern::names).collect();
        let body = self.with_variables(&names, Self::pipe)?;
        Ok(Filter::Bind(Box::new(source), patterns, Box::new(body)))
    }

    /// Parses `$name` and returns the name.
    fn variable(&mut self) -> Result<String> {
        self.expect("$")?;
        let name = self.word().to_owned();
        self.at += name.len();
        if name.is_empty() { Err(self.error("")) } else { Ok(name) }
    }

    fn pattern(&mut self) -> Result<Pattern> {
        self.nested(|parser| {
            if parser.take("[") {
                let mut parts = vec![parser.pattern()?];
                while !parser.take("]") {
                    parser.expect(",")?;
                    parts.push(parser.pattern()?);
                }
                return Ok(Pattern::Array(parts));
            }
            if !parser.take("{") {
                return parser.variable().map(Pattern::Name);
            }
            let mut entries = Vec::new();
            loop {
                parser.skip();
                let name = if parser.rest().starts_with('$') { Some(parser.variable()?) } else { None };
                let key = match &name {
                    Some(name) => Filter::Literal(Json::from(name.as_str())),
                    None => parser.key()?,
                };
                let inner = if parser.take(":") { Some(parser.pattern()?) } else { None };
                entries.push((name, key, inner));
                if parser.take("}") {
                    return Ok(Pattern::Object(entries));
                }
                parser.expect(",")?;
            }
        })
    }

    /// Parses `reduce` or `foreach` after the keyword.
    fn fold(&mut self, is_foreach: bool) -> Result<Filter> {
        let source = Box::new(self.plain_postfix()?);
        self.expect("as")?;
        let pattern = self.pattern()?;
        self.expect("(")?;
        let init = Box::new(self.pipe()?);
        self.expect(";")?;
        let names = pattern.names();
        let update = Box::new(self.with_variables(&names, Self::pipe)?);
        let extract = match is_foreach && self.take(";") {
            true => Some(Box::new(self.with_variables(&names, Self::pipe)?)),
            false => None,
        };
        self.expect(")")?;
        Ok(match is_foreach {
            true => Filter::Foreach(source, pattern, init, update, extract),
            false => Filter::Reduce(source, pattern, init, update),
        })
    }

    fn plain_postfix(&mut self) -> Result<Filter> {
        let mut filter = self.term()?;
        loop {
            if self.take("[") {
                filter = self.bracket(filter)?;
            } else if !self.rest().starts_with("?//") && self.take("?") {
                filter = Filter::Try(Box::new(filter), None);
            } else if self.rest().starts_with('.') && !self.rest().starts_with("..") {
                self.at += 1;
                filter = match self.take("[") {
                    true => self.bracket(filter)?,
                    false => self.field(filter)?,
                };
            } else {
                return Ok(filter);
            }
        }
    }

    /// Parses the name or string after a dot.
    fn field(&mut self, target: Filter) -> Result<Filter> {
        self.skip();
        let name = match self.rest().starts_with('"') {
            true => self.text("@text")?,
            false => {
                let word = self.word();
                if word.is_empty() {
                    return Err(self.error(", expecting FORMAT or QQSTRING_START"));
                }
                self.at += word.len();
                Filter::Literal(Json::from(word))
            }
        };
        Ok(Filter::Index(Box::new(target), Box::new(name)))
    }

    fn bracket(&mut self, target: Filter) -> Result<Filter> {
        let target = Box::new(target);
        if self.take("]") {
            return Ok(Filter::Iterate(target));
        }
        let from = match self.take(":") {
            true => None,
            false => {
                let index = Box::new(self.pipe()?);
                if self.take("]") {
                    return Ok(Filter::Index(target, index));
                }
                self.expect(":")?;
                Some(index)
            }
        };
        if from.is_some() && self.take("]") {
            return Ok(Filter::Slice(target, from, None));
        }
        let to = Some(Box::new(self.pipe()?));
        self.expect("]")?;
        Ok(Filter::Slice(target, from, to))
    }

    fn term(&mut self) -> Result<Filter> {
        self.skip();
        let Some(first) = self.rest().chars().next() else { return Err(self.error("")) };
        match first {
            '.' if self.take("..") => Ok(Filter::Recurse),
            '.' if self.rest()[1..].starts_with(|c: char| c.is_ascii_digit()) => self.number(),
            '.' => {
                self.at += 1;
                let named = self.rest().starts_with(|c: char| c == '"' || c == '_' || c.is_ascii_alphabetic());
                if named { self.field(Filter::Identity) } else { Ok(Filter::Identity) }
            }
            '(' => {
                self.at += 1;
                let inner = self.pipe()?;
                self.expect(")")?;
                Ok(inner)
            }
            '[' => {
                self.at += 1;
                if self.take("]") {
                    return Ok(Filter::Array(None));
                }
                let inner = self.pipe()?;
                self.expect("]")?;
                Ok(Filter::Array(Some(Box::new(inner))))
            }
            '{' => self.object(),
            '"' => self.text("@text"),
            '@' => {
                self.at += 1;
                let format = format!("@{}", self.word());
                self.at += format.len() - 1;
                self.skip();
                if self.rest().starts_with('"') { self.text(&format) } else { Ok(Filter::Format(format)) }
            }
            '-' => {
                self.at += 1;
                let inner = self.nested(Self::postfix)?;
                Ok(Filter::Negative(Box::new(inner)))
            }
            '$' => {
                let start = self.at;
                let name = self.variable()?;
                if name == "__loc__" {
                    let line = self.text[..start].matches('\n').count() + 1;
                    let location =
                        [("file".to_owned(), Json::from("<top-level>")), ("line".to_owned(), Json::from(line))];
                    return Ok(Filter::Literal(Json::Object(location.into_iter().collect())));
                }
                match name == "ENV" || self.variables.contains(&name) {
                    true => Ok(Filter::Variable(name)),
                    false => Err((format!("${name} is not defined"), start)),
                }
            }
            c if c.is_ascii_digit() => self.number(),
            _ => self.keyword_or_call(),
        }
    }

    fn number(&mut self) -> Result<Filter> {
        let (number, end) = float::leading(self.rest()).ok_or_else(|| self.error(""))?;
        self.at += end;
        Ok(Filter::Literal(Json::Number(number)))
    }

    fn keyword_or_call(&mut self) -> Result<Filter> {
        let (word, start) = (self.word(), self.at);
        if word.is_empty() {
            return Err(self.error(""));
        }
        self.at += word.len();
        match word {
            "reduce" | "foreach" => return self.nested(|parser| parser.fold(word == "foreach")),
            "null" => return Ok(Filter::Literal(Json::Null)),
            "true" => return Ok(Filter::Literal(Json::Bool(true))),
            "false" => return Ok(Filter::Literal(Json::Bool(false))),
            "if" => return self.condition(),
            "try" => {
                let body = Box::new(self.nested(Self::plain_postfix)?);
                let handler = match self.take("catch") {
                    true => Some(Box::new(self.nested(Self::plain_postfix)?)),
                    false => None,
                };
                return Ok(Filter::Try(body, handler));
            }
            "break" => {
                let name = self.variable()?;
                return match self.labels.contains(&name) {
                    true => Ok(Filter::Break(name)),
                    false => Err((format!("$*label-{name} is not defined"), start)),
                };
            }
            "import" | "include" => return Err((msg!(unsupported_in_tool, feature = word, tool = "jq"), start)),
            word if KEYWORDS.contains(&word) => {
                self.at = start;
                return Err(self.error(""));
            }
            _ => {}
        }
        let mut arguments = Vec::new();
        if self.rest().starts_with('(') {
            self.at += 1;
            loop {
                arguments.push(self.pipe()?);
                if self.take(")") {
                    break;
                }
                self.expect(";")?;
            }
        }
        self.call(word, arguments, start)
    }

    fn call(&mut self, name: &str, arguments: Vec<Filter>, start: usize) -> Result<Filter> {
        let key = (name.to_owned(), arguments.len());
        let call = Filter::Call(name.to_owned(), arguments);
        self.reads |= matches!(name, "input" | "inputs");
        let is_defined = self.scope.contains(&key) || self.loading.contains(&key) || self.loaded.contains_key(&key);
        if is_defined || functions::exists(name, key.1) {
            return Ok(call);
        }
        let Some((arguments, text)) = prelude::find(name, key.1) else {
            if prelude::UNSUPPORTED.split(' ').any(|unsupported| unsupported == name) {
                return Err((msg!(unsupported_in_tool, feature = name, tool = "jq"), start));
            }
            return Err((format!("{name}/{} is not defined", key.1), start));
        };
        // Prelude functions are parsed on first use, in their own scope.
        self.loading.push(key.clone());
        let mut inner = Parser::new(text, &[]);
        inner.loaded = std::mem::take(&mut self.loaded);
        inner.loading = std::mem::take(&mut self.loading);
        let body = inner.body(name, &arguments);
        (self.loaded, self.loading) = (inner.loaded, inner.loading);
        self.loading.pop();
        let body = body.map_err(|(message, _)| (message, start))?;
        self.loaded.insert(key, Arc::new(Function { name: name.to_owned(), arguments, body }));
        Ok(call)
    }

    fn condition(&mut self) -> Result<Filter> {
        let condition = Box::new(self.pipe()?);
        self.expect("then")?;
        let yes = Box::new(self.pipe()?);
        if self.take("elif") {
            let no = self.nested(Self::condition)?;
            return Ok(Filter::If(condition, yes, Some(Box::new(no))));
        }
        let no = if self.take("else") { Some(Box::new(self.pipe()?)) } else { None };
        self.expect("end")?;
        Ok(Filter::If(condition, yes, no))
    }

    /// Parses an object key, such as a name, a string or a parenthesized filter.
    fn key(&mut self) -> Result<Filter> {
        self.skip();
        let word = self.word();
        match self.rest().chars().next() {
            Some('"') => self.text("@text"),
            Some('@') => self.term(),
            Some('(') => {
                self.at += 1;
                let key = self.pipe()?;
                self.expect(")")?;
                Ok(key)
            }
            Some(c) if c.is_ascii_digit() => self.number(),
            _ if word.is_empty() => Err(self.error("")),
            _ => {
                self.at += word.len();
                Ok(Filter::Literal(Json::from(word)))
            }
        }
    }

    fn object(&mut self) -> Result<Filter> {
        self.at += 1;
        let mut entries = Vec::new();
        while !self.take("}") {
            if !entries.is_empty() {
                if !self.take(",") {
                    return Err(self.error(", expecting '}'"));
                }
                self.skip();
            }
            if self.rest().starts_with('$') {
                // `{$name}` is `{name: $name}`.
                let value = self.term()?;
                let name = match &value {
                    Filter::Variable(name) => name.as_str(),
                    _ => "__loc__",
                };
                entries.push((Filter::Literal(Json::from(name)), value));
                continue;
            }
            let key = self.key()?;
            let value = match self.take(":") {
                // A comma ends the entry: `{a: 1, b: 2}`.
                true => self.nested(|parser| {
                    let mut value = parser.binary(0)?;
                    while parser.take("|") {
                        value = Filter::Pipe(Box::new(value), Box::new(parser.binary(0)?));
                    }
                    Ok(value)
                })?,
                false => Filter::Index(Box::new(Filter::Identity), Box::new(key.clone())),
            };
            entries.push((key, value));
        }
        Ok(Filter::Object(entries))
    }

    /// Parses a string literal, which may contain `\(…)` interpolation.
    fn text(&mut self, format: &str) -> Result<Filter> {
        self.at += 1;
        let (mut pieces, mut raw, start) = (Vec::new(), String::new(), self.at);
        let unterminated = |at: usize| {
            let expecting = "expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END";
            (format!("syntax error, unexpected $end, {expecting} (Unix shell quoting issues?)"), at)
        };
        let plain =
            |raw: &mut String| reader::unescaped(&std::mem::take(raw)).map_err(|reason| (reason.to_owned(), start));
        loop {
            let end = self.text.trim_end().len().saturating_sub(1);
            let c = self.rest().chars().next().ok_or_else(|| unterminated(end))?;
            self.at += c.len_utf8();
            match c {
                '"' => break,
                '\\' if self.rest().starts_with('(') => {
                    self.at += 1;
                    pieces.push(StringPart::Plain(plain(&mut raw)?));
                    pieces.push(StringPart::Interpolated(self.pipe()?));
                    self.expect(")")?;
                }
                '\\' => {
                    raw.push('\\');
                    let escaped = self.rest().chars().next().ok_or_else(|| unterminated(end))?;
                    self.at += escaped.len_utf8();
                    raw.push(escaped);
                }
                c => raw.push(c),
            }
        }
        let last = plain(&mut raw)?;
        if pieces.is_empty() {
            return Ok(Filter::Literal(Json::from(last)));
        }
        pieces.push(StringPart::Plain(last));
        Ok(Filter::Text(pieces, format.to_owned()))
    }
}
