//! Parameter expansion: `$NAME` and `${NAME…}`. The size of an expanded word is limited.

use super::{
    state::{Origin, Shell},
    substitutions::{Results, Stop},
    transform::{Transform, slice},
    variables::double_quote,
};
use crate::lang::{Evaluation, Index, Parameter, Part, VariableUse, Word, evaluate};

/// Expanded text. Each character has a flag that is set if it was quoted.
pub(super) type Field = Vec<(char, bool)>;

/// The maximum size of an expanded word. It holds 100,000 short lines.
pub(super) const MAX_TEXT: usize = 4 << 20;

/// An expanded parameter.
pub(super) enum Param {
    /// A scalar.
    Scalar(String),
    /// `$@`, `${NAME[@]}`: separate words, even when quoted.
    Separate(Vec<String>),
    /// `$*`, `${NAME[*]}`: joined into one word when quoted.
    Joined(Vec<String>),
    /// `${NAME:-"a b"}`: text that has its own quoting.
    Field(Field),
}

/// The error for a `${…}` that the parser does not accept. Bash does accept `${NAME@P}`.
fn bad_substitution(text: &str) -> String {
    if text.ends_with("@P}") { crate::unsupported(text) } else { format!("{text}: bad substitution") }
}

/// Splits `a[1]` into the variable's name and the subscript, if any.
pub(super) fn split_subscript(name: &str) -> (&str, Option<&str>) {
    name.split_once('[').map_or((name, None), |(list, rest)| (list, rest.strip_suffix(']')))
}

impl Shell {
    /// The value of a variable, array element (`a[1]`) or special parameter; `None` if unset. Reading `RANDOM` advances the
    /// generator.
    pub(super) fn parameter(&self, name: &str) -> Option<String> {
        match name {
            "?" => Some(self.status.to_string()),
            "$" => self.shell_pid.map(|p| p.0.to_string()),
            "!" => self.last_background.map(|p| p.0.to_string()),
            "#" => Some(self.variables.positional.len().to_string()),
            "@" | "*" => {
                let elements = self.variables.positional.join(" ");
                (!self.variables.positional.is_empty()).then_some(elements)
            }
            "0" => Some(self.name.clone()),
            "-" => Some(self.options.letters(self.interactive, self.origin == Origin::Input)),
            "_" => Some(self.last_word.clone()),
            "RANDOM" => Some(self.random.next().to_string()),
            "SECONDS" => Some((self.now.millis_since(self.seconds_since) / 1000 + self.seconds).to_string()),
            "LINENO" => Some(self.line.to_string()),
            "FUNCNAME" | "BASH_SOURCE" | "BASH_LINENO" => self.call_stack_array(name)?.into_iter().next(),
            "BASHPID" | "EPOCHSECONDS" | "EPOCHREALTIME" | "BASH_SUBSHELL" => Some(self.dynamic_variable(name)),
            _ => match (name.parse::<usize>(), name.split_once('[')) {
                (Ok(number), _) => self.variables.positional.get(number.checked_sub(1)?).cloned(),
                (_, Some((list, index))) => {
                    let index = self.index(list, index.strip_suffix(']')?).ok()?;
                    if let Some(stack) = self.call_stack_array(list) {
                        return stack.into_iter().nth(index.parse().ok()?);
                    }
                    self.variables.member(list, &index).map(str::to_owned)
                }
                _ => self.variables.get(name).map(str::to_owned),
            },
        }
    }

    /// The value of a dynamic variable.
    fn dynamic_variable(&self, name: &str) -> String {
        match name {
            "BASHPID" => self.own_pid.to_string(),
            "EPOCHSECONDS" => (self.wall_ms / 1000).to_string(),
            "EPOCHREALTIME" => format!("{}.{:03}000", self.wall_ms / 1000, self.wall_ms % 1000),
            _ => self.depth.to_string(),
        }
    }

    /// Resolves a subscript. For an indexed array, it is an arithmetic expression.
    pub(super) fn index(&self, name: &str, text: &str) -> Result<String, String> {
        match self.variables.is_associative(name) {
            true => Ok(text.to_owned()),
            false => Ok(evaluate(text, &|name| self.parameter(name).unwrap_or_default())?.value.to_string()),
        }
    }

    /// Assigns a variable or array element (`a[1]`).
    pub(super) fn assign(&mut self, name: &str, value: String) -> Result<(), String> {
        let (list, index) = split_subscript(name);
        if self.variables.is_readonly(list) {
            return Err(format!("{list}: readonly variable"));
        }
        let value = if self.variables.is_integer(list) { self.arithmetic(&value)?.to_string() } else { value };
        match index {
            Some(index) => {
                let index = self.index(list, index)?;
                self.variables.set_element(list, &index, value);
            }
            None if list == "RANDOM" => self.random.seed(value.trim().parse().unwrap_or(0)),
            None if list == "SECONDS" => {
                self.seconds_since = self.now;
                self.seconds = value.trim().parse().unwrap_or(0);
            }
            None => self.variables.set(list, value),
        }
        if self.options.export_all {
            self.variables.export(list);
        }
        Ok(())
    }

    /// Evaluates an arithmetic expression and applies its assignments.
    pub(super) fn arithmetic(&mut self, text: &str) -> Result<i64, String> {
        let Evaluation { value, assigned } = evaluate(text, &|name| self.parameter(name).unwrap_or_default())?;
        for (name, value) in assigned {
            let (list, _) = name.split_once('[').unwrap_or((&name, ""));
            if self.variables.is_readonly(list) {
                return Err(format!("{list}: readonly variable"));
            }
            match name.split_once('[').and_then(|(_, index)| index.strip_suffix(']')) {
                Some(index) => {
                    let index = self.index(list, index)?;
                    self.variables.set_element(list, &index, value.to_string());
                }
                None => self.assign(&name, value.to_string())?,
            }
        }
        Ok(value)
    }

    /// Expands a word and evaluates it as arithmetic.
    pub(super) fn evaluate_arithmetic(&mut self, word: &Word, results: &mut Results<'_>) -> Result<i64, Stop> {
        let text = self.expand_operand(word, results)?;
        self.arithmetic(&text).map_err(Stop::Line)
    }

    /// Expands a word inside `${…}` or an arithmetic expression.
    pub(super) fn expand_operand(&mut self, word: &Word, results: &mut Results<'_>) -> Result<String, Stop> {
        Ok(self.pattern(word, results)?.into_iter().map(|(c, _)| c).collect())
    }

    /// Expands a word into a pattern, in which quoted characters are literal.
    pub(super) fn pattern(&mut self, word: &Word, results: &mut Results<'_>) -> Result<Field, Stop> {
        let mut pattern = Field::new();
        for (at, part) in word.parts.iter().enumerate() {
            let (text, quoted) = match part {
                Part::Literal { text, quoted: false } if at == 0 => (self.tilde(text), false),
                Part::Literal { quoted, .. } | Part::Variable { quoted, .. } | Part::Substitution { quoted, .. } => {
                    (self.part(part, results)?, *quoted)
                }
                Part::Arithmetic { .. } | Part::FileOf { .. } | Part::FileFor { .. } => {
                    (self.part(part, results)?, true)
                }
            };
            pattern.extend(text.chars().map(|c| (c, quoted)));
            if pattern.len() > MAX_TEXT {
                return Err(Stop::from("a word is too long"));
            }
        }
        Ok(pattern)
    }

    /// Expands a parameter.
    pub(super) fn expand_parameter(&mut self, parameter: &Parameter, results: &mut Results<'_>) -> Result<Param, Stop> {
        let Parameter { name, index, usage } = parameter;
        if let VariableUse::Bad(text) = usage {
            return Err(Stop::Line(bad_substitution(text)));
        }
        let joined = name == "*" || matches!(index, Some(Index::Joined));
        if *usage == VariableUse::Names {
            let names = self.variables.names(name);
            return Ok(if joined { Param::Joined(names) } else { Param::Separate(names) });
        }
        if *usage == VariableUse::Named
            && let Some(list) = self.parameter(name).as_deref().and_then(|target| target.strip_suffix("[@]"))
        {
            return Ok(Param::Separate(self.variables.members(list).into_iter().map(|(_, text)| text).collect()));
        }
        if !joined && name != "@" && !matches!(index, Some(Index::Each)) {
            let name = match index {
                Some(Index::At(word)) => format!("{name}[{}]", self.expand_operand(word, results)?),
                _ => name.clone(),
            };
            if let VariableUse::Otherwise { sign: sign @ ('-' | '+'), empty, text } = usage {
                let is_set = self.parameter(&name).is_some_and(|value| !(*empty && value.is_empty()));
                if is_set == (*sign == '+') {
                    return Ok(Param::Field(self.pattern(text, results)?));
                }
            }
            return Ok(Param::Scalar(self.expand_scalar(&name, usage, results)?));
        }
        let arguments = matches!(name.as_str(), "@" | "*");
        let members = match (arguments, self.call_stack_array(name)) {
            (true, _) => self.variables.positional.iter().map(|text| (String::new(), text.clone())).collect(),
            (false, Some(stack)) => stack.into_iter().enumerate().map(|(at, text)| (at.to_string(), text)).collect(),
            (false, None) if *usage == VariableUse::Length => {
                return Ok(Param::Scalar(self.variables.member_count(name).to_string()));
            }
            (false, None) => self.variables.members(name),
        };
        let (keys, mut texts): (Vec<String>, Vec<String>) = members.into_iter().unzip();
        match usage {
            VariableUse::Length => return Ok(Param::Scalar(texts.len().to_string())),
            VariableUse::Keys => texts = keys,
            VariableUse::Otherwise { sign: '?', text, .. } if texts.is_empty() => {
                let text = self.expand_operand(text, results)?;
                return Err(Stop::Script(format!("{name}[@]: {text}")));
            }
            VariableUse::Otherwise { sign, text, .. } if (*sign == '+') != texts.is_empty() => {
                return Ok(Param::Scalar(self.expand_operand(text, results)?));
            }
            VariableUse::Otherwise { sign: '+', .. } => texts.clear(),
            VariableUse::Form('K' | 'k') => {
                texts = keys.into_iter().zip(texts).flat_map(|(key, text)| [key, double_quote(&text)]).collect();
            }
            VariableUse::Slice(from, length) => {
                let from = self.evaluate_arithmetic(from, results)?;
                let length = length.as_ref().map(|length| self.evaluate_arithmetic(length, results)).transpose()?;
                let max = length.map_or(usize::MAX, |length| usize::try_from(length).unwrap_or(0));
                // `$0` precedes the arguments, and arrays may be sparse.
                let name = arguments.then(|| self.name.clone());
                let indexes =
                    keys.iter().enumerate().map(|(at, key)| key.parse().unwrap_or(at as i64 + i64::from(arguments)));
                let indexes: Vec<i64> = name.iter().map(|_| 0).chain(indexes).collect();
                let end = indexes.last().map_or(0, |last| last + 1);
                let start = if from < 0 { end + from } else { from };
                let elements = indexes.into_iter().zip(name.into_iter().chain(texts));
                texts = elements.filter(|(index, _)| *index >= start).map(|(_, text)| text).take(max).collect();
            }
            other => {
                let transformation = self.transformation(name, other, results)?;
                texts = texts.iter().map(|text| transformation.apply(text)).collect::<Result<_, _>>()?;
            }
        }
        Ok(if joined { Param::Joined(texts) } else { Param::Separate(texts) })
    }

    /// Expands a scalar or a single array element.
    fn expand_scalar(&mut self, name: &str, usage: &VariableUse, results: &mut Results<'_>) -> Result<String, Stop> {
        let found = self.parameter(name);
        if let VariableUse::Otherwise { sign, empty, text } = usage {
            let is_set = found.as_ref().is_some_and(|value| !(*empty && value.is_empty()));
            return Ok(match (sign, is_set) {
                ('+', true) => self.expand_operand(text, results)?,
                ('+', false) => String::new(),
                (_, true) => found.unwrap_or_default(),
                ('=', false) => {
                    let text = self.expand_operand(text, results)?;
                    self.assign(name, text.clone()).map_err(Stop::Line)?;
                    text
                }
                ('?', false) => {
                    let text = self.expand_operand(text, results)?;
                    let text = if text.is_empty() { "parameter null or not set" } else { &text };
                    return Err(Stop::Script(format!("{name}: {text}")));
                }
                _ => self.expand_operand(text, results)?,
            });
        }
        let Some(value) = found else {
            if self.options.unset_is_error {
                let sign = if name.starts_with(|c: char| c.is_ascii_digit()) { "$" } else { "" };
                return Err(Stop::Script(format!("{sign}{name}: unbound variable")));
            }
            return Ok(if *usage == VariableUse::Length { "0".to_owned() } else { String::new() });
        };
        Ok(match usage {
            VariableUse::Length => value.chars().count().to_string(),
            VariableUse::Named => self.parameter(&value).unwrap_or_default(),
            VariableUse::Slice(from, length) => {
                let from = self.evaluate_arithmetic(from, results)?;
                let length = length.as_ref().map(|length| self.evaluate_arithmetic(length, results)).transpose()?;
                slice(&value, from, length).ok_or("substring expression < 0")?
            }
            other => self.transformation(name, other, results)?.apply(&value)?,
        })
    }

    /// Expands the operands of an operator that changes a value, such as the pattern of `${NAME%pattern}`.
    fn transformation(
        &mut self,
        name: &str,
        usage: &VariableUse,
        results: &mut Results<'_>,
    ) -> Result<Transform, Stop> {
        Ok(match usage {
            // `${NAME%glob}` and `${NAME#glob}`
            VariableUse::Without { pattern, end, longest } => {
                Transform::Trim { pattern: self.pattern(pattern, results)?, end: *end, longest: *longest }
            }
            // `${NAME/glob/new}`
            VariableUse::Replace { pattern, new, place, quoted } => {
                let (pattern, mut new) = (self.pattern(pattern, results)?, self.pattern(new, results)?);
                if *quoted {
                    new = unescaped(&new);
                }
                Transform::Replace { pattern, new, place: *place }
            }
            // `${NAME^^}` and `${NAME,,}`
            VariableUse::Letters { sign, all, which } => {
                let which = which.as_ref().map(|which| self.pattern(which, results)).transpose()?;
                Transform::ConvertCase { sign: *sign, all: *all, which }
            }
            // `${NAME@Q}` and the like
            VariableUse::Form(letter) => Transform::AtOperator {
                letter: *letter,
                name: name.to_owned(),
                attributes: self.variables.attributes(name),
            },
            _ => Transform::Identity,
        })
    }
}

/// Unescapes a double-quoted replacement, where an unescaped `&` expands to the match.
fn unescaped(new: &[(char, bool)]) -> Field {
    let (mut out, mut chars) = (Field::new(), new.iter().peekable());
    while let Some((c, _)) = chars.next() {
        match (c, chars.peek()) {
            ('\\', Some((next @ ('&' | '\\'), _))) => {
                out.push((*next, true));
                chars.next();
            }
            _ => out.push((*c, false)),
        }
    }
    out
}
