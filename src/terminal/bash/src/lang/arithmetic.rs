//! Integer arithmetic for `$((…))`. Overflow wraps as in bash, division by zero is an error, and nesting is bounded.

use std::collections::BTreeMap;

/// The result of evaluating an expression.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evaluation {
    /// The value of the expression.
    pub value: i64,
    /// The variables that the expression assigned.
    pub assigned: BTreeMap<String, i64>,
}

/// Evaluates an expression, looking up variables with `variable`.
///
/// # Errors
/// Returns bash's error message if the expression cannot be evaluated.
pub fn evaluate(text: &str, variable: &dyn Fn(&str) -> String) -> Result<Evaluation, String> {
    evaluate_at_depth(text, variable, 0)
}

/// Evaluates at `depth`. A variable's value may itself be an expression.
fn evaluate_at_depth(text: &str, variable: &dyn Fn(&str) -> String, depth: u32) -> Result<Evaluation, String> {
    let mut parser = Parser { text, rest: text, last: text, depth, variable, assigned: BTreeMap::new(), skipping: 0 };
    if text.trim().is_empty() {
        return Ok(Evaluation::default());
    }
    let mut value = parser.ternary()?;
    while parser.take(",") {
        value = parser.ternary()?;
    }
    parser.rest = parser.rest.trim_start();
    match parser.rest.is_empty() {
        true => Ok(Evaluation { value, assigned: parser.assigned }),
        false => {
            parser.last = parser.rest;
            let is_valid = |c: char| c.is_ascii_alphanumeric() || "_+-*/%<>=!&|^~?:,()".contains(c);
            Err(parser.error(match parser.rest.starts_with(is_valid) {
                true => "syntax error in expression",
                false => "syntax error: invalid arithmetic operator",
            }))
        }
    }
}

/// Binary operators by increasing precedence, longest first within a level.
const LEVELS: &[&[&str]] = &[
    &["||"],
    &["&&"],
    &["|"],
    &["^"],
    &["&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["<<", ">>"],
    &["+", "-"],
    &["*", "/", "%"],
    &["**"],
];
/// Operators whose prefix is an operator of another precedence.
const LONG_OPERATORS: &[&str] = &["||", "&&", "<<", ">>", "**"];
const ASSIGNMENTS: &[&str] = &["=", "+=", "-=", "*=", "/=", "%=", "<<=", ">>=", "&=", "|=", "^="];
const MAX_DEPTH: u32 = 50;

struct Parser<'a> {
    text: &'a str,
    rest: &'a str,
    /// The text from the last token on, quoted in errors.
    last: &'a str,
    depth: u32,
    variable: &'a dyn Fn(&str) -> String,
    assigned: BTreeMap<String, i64>,
    /// How many enclosing operators have short-circuited, as in `0 && 1/0`.
    skipping: u32,
}

impl<'a> Parser<'a> {
    fn error(&self, what: &str) -> String {
        format!("{}: {what} (error token is \"{}\")", self.text.trim_start(), self.last.trim_start())
    }

    fn take(&mut self, what: &str) -> bool {
        self.rest = self.rest.trim_start();
        match self.rest.strip_prefix(what) {
            Some(rest) => {
                self.last = self.rest;
                self.rest = rest;
                true
            }
            None => false,
        }
    }

    fn skip_if<T>(&mut self, skipping: bool, parse: impl FnOnce(&mut Self) -> Result<T, String>) -> Result<T, String> {
        self.skipping += u32::from(skipping);
        let result = parse(self);
        self.skipping -= u32::from(skipping);
        result
    }

    fn ternary(&mut self) -> Result<i64, String> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(self.error("expression recursion level exceeded"));
        }
        let mut value = self.binary(0)?;
        if self.take("?") {
            let yes = self.skip_if(value == 0, Self::ternary)?;
            if !self.take(":") {
                return Err(self.error("`:' expected for conditional expression"));
            }
            let no = self.skip_if(value != 0, Self::ternary)?;
            value = if value != 0 { yes } else { no };
        }
        self.depth -= 1;
        Ok(value)
    }

    fn operator(&mut self, operators: &[&'static str]) -> Option<&'static str> {
        self.rest = self.rest.trim_start();
        let found = operators.iter().copied().find(|operator| self.rest.starts_with(operator))?;
        let longer = LONG_OPERATORS.iter().any(|longer| longer.len() > found.len() && self.rest.starts_with(longer));
        let assigns = self.rest[found.len()..].starts_with('=') && !matches!(found, "==" | "!=" | "<=" | ">=");
        if longer || assigns {
            return None;
        }
        self.last = self.rest;
        self.rest = &self.rest[found.len()..];
        Some(found)
    }

    fn binary(&mut self, level: usize) -> Result<i64, String> {
        let Some(operators) = LEVELS.get(level) else { return self.unary() };
        let mut left = self.binary(level + 1)?;
        while let Some(operator) = self.operator(operators) {
            let skipping = (operator == "||" && left != 0) || (operator == "&&" && left == 0);
            // `**` is right-associative: 2**3**2 is 2**9.
            let next = if operator == "**" { level } else { level + 1 };
            let start = self.rest;
            let right = self.skip_if(skipping, |parser| parser.nested(|parser| parser.binary(next)))?;
            if right == 0 && matches!(operator, "/" | "%") {
                self.last = start;
            }
            left = self.apply(operator, left, right)?;
        }
        Ok(left)
    }

    fn nested(&mut self, parse: impl FnOnce(&mut Self) -> Result<i64, String>) -> Result<i64, String> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(self.error("expression recursion level exceeded"));
        }
        let result = parse(self);
        self.depth -= 1;
        result
    }

    fn apply(&self, operator: &str, left: i64, right: i64) -> Result<i64, String> {
        Ok(match operator {
            "||" => i64::from(left != 0 || right != 0),
            "&&" => i64::from(left != 0 && right != 0),
            "|" => left | right,
            "^" => left ^ right,
            "&" => left & right,
            "==" => i64::from(left == right),
            "!=" => i64::from(left != right),
            "<=" => i64::from(left <= right),
            ">=" => i64::from(left >= right),
            "<" => i64::from(left < right),
            ">" => i64::from(left > right),
            "<<" => left.wrapping_shl(right as u32),
            ">>" => left.wrapping_shr(right as u32),
            "+" => left.wrapping_add(right),
            "-" => left.wrapping_sub(right),
            "*" => left.wrapping_mul(right),
            "**" if right < 0 => return Err(self.error("exponent less than 0")),
            "**" => left.wrapping_pow(u32::try_from(right).unwrap_or(u32::MAX)),
            _ if right == 0 && self.skipping > 0 => 0,
            _ if right == 0 => return Err(self.error("division by 0")),
            "/" => left.wrapping_div(right),
            _ => left.wrapping_rem(right),
        })
    }

    fn unary(&mut self) -> Result<i64, String> {
        self.nested(|parser| {
            for (symbol, delta) in [("++", 1), ("--", -1)] {
                let before = parser.rest;
                if parser.take(symbol)
                    && let Some(name) = parser.name()
                {
                    let value = parser.value_of(name)?.wrapping_add(delta);
                    parser.assign(name, value);
                    return Ok(value);
                }
                parser.rest = before;
            }
            match () {
                () if parser.take("-") => Ok(parser.unary()?.wrapping_neg()),
                () if parser.take("+") => parser.unary(),
                () if parser.take("!") => Ok(i64::from(parser.unary()? == 0)),
                () if parser.take("~") => Ok(!parser.unary()?),
                () if parser.take("(") => {
                    let value = parser.ternary()?;
                    match parser.take(")") {
                        true => Ok(value),
                        false => Err(parser.error("missing `)'")),
                    }
                }
                () => parser.operand(),
            }
        })
    }

    /// Consumes a variable name, if one is next.
    fn name(&mut self) -> Option<&'a str> {
        self.rest = self.rest.trim_start();
        let rest = self.rest.strip_prefix('$').unwrap_or(self.rest);
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        let (name, after) = rest.split_at(end);
        let special = rest.starts_with(['?', '#', '!', '$']) && self.rest.starts_with('$');
        if special {
            self.rest = &rest[1..];
            return Some(&rest[..1]);
        }
        let digits = name.starts_with(|c: char| c.is_ascii_digit()) && !self.rest.starts_with('$');
        if name.is_empty() || digits {
            return None;
        }
        // An array element's name includes its subscript.
        let length = name.len() + subscript_length(after);
        self.last = self.rest;
        self.rest = &rest[length..];
        Some(&rest[..length])
    }

    fn value_of(&self, name: &str) -> Result<i64, String> {
        if let Some(value) = self.assigned.get(name) {
            return Ok(*value);
        }
        let text = (self.variable)(name);
        match text.trim().parse() {
            Ok(value) if value == 0 || !text.trim().starts_with('0') => Ok(value),
            _ if self.skipping > 0 || text.trim().is_empty() => Ok(0),
            _ if self.depth > MAX_DEPTH => Err(self.error("expression recursion level exceeded")),
            _ => Ok(evaluate_at_depth(&text, self.variable, self.depth + 10)?.value),
        }
    }

    fn assign(&mut self, name: &str, value: i64) {
        if self.skipping == 0 {
            self.assigned.insert(name.to_owned(), value);
        }
    }

    fn operand(&mut self) -> Result<i64, String> {
        if let Some(name) = self.name() {
            return self.variable(name);
        }
        let end =
            self.rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '#').unwrap_or(self.rest.len());
        let (token, rest) = self.rest.split_at(end);
        if token.is_empty() {
            self.last = if self.rest.is_empty() { self.last } else { self.rest };
            return Err(self.error("syntax error: operand expected"));
        }
        self.last = self.rest;
        let value = match (token.strip_prefix("0x").or(token.strip_prefix("0X")), token.split_once('#')) {
            (Some(digits), _) => i64::from_str_radix(digits, 16),
            (None, Some((base, digits))) => match base.parse() {
                Ok(base @ 2..=36) => i64::from_str_radix(digits, base),
                _ => return Err(self.error("invalid arithmetic base")),
            },
            (None, None) if token.len() > 1 && token.starts_with('0') => i64::from_str_radix(token, 8),
            (None, None) => token.parse(),
        };
        let value = value.map_err(|_| self.error("value too great for base"))?;
        self.rest = rest;
        Ok(value)
    }

    fn variable(&mut self, name: &str) -> Result<i64, String> {
        for (symbol, delta) in [("++", 1), ("--", -1)] {
            if self.take(symbol) {
                let value = self.value_of(name)?;
                self.assign(name, value.wrapping_add(delta));
                return Ok(value);
            }
        }
        self.rest = self.rest.trim_start();
        let symbol =
            ASSIGNMENTS.iter().find(|symbol| self.rest.starts_with(*symbol)).filter(|_| !self.rest.starts_with("=="));
        let Some(symbol) = symbol else { return self.value_of(name) };
        self.rest = &self.rest[symbol.len()..];
        let mut value = self.ternary()?;
        if let Some(operator) = symbol.strip_suffix('=').filter(|operator| !operator.is_empty()) {
            value = self.apply(operator, self.value_of(name)?, value)?;
        }
        self.assign(name, value);
        Ok(value)
    }
}

/// The length of the leading `[…]`, or 0.
pub(super) fn subscript_length(text: &str) -> usize {
    let mut open = 0;
    let close = text.find(|c| {
        open += i32::from(c == '[') - i32::from(c == ']');
        open == 0
    });
    close.filter(|_| text.starts_with('[')).map_or(0, |close| close + 1)
}
