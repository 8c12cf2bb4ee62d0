//! `awk`'s runtime state and expression evaluation. A step limit per record bounds time and memory.

use super::{
    array::Array,
    functions,
    growing::GrowingText,
    io::{IoRequest, IoResult, Stop, Streams},
    tree::{Expression, Lvalue, Program},
    value::Value,
};
use crate::{
    messages::msg,
    utilities::{
        format::format_limit_error,
        regex::{Dialect, Flags, Regex},
    },
};
use ottla_collections::OrderedMap;
use std::sync::Arc;

/// The step limit for one record, or for the `BEGIN` or `END` rules. Processing 16 bytes of text costs one step.
const BASE_STEPS: u64 = 5_000_000;
/// The steps that each record read so far adds to the limit, because `END` often loops over all of them.
const STEPS_PER_RECORD: u64 = 50;
/// The longest string that concatenation builds, in bytes.
const MAX_TEXT: usize = 64 << 20;
/// The length from which a concatenation's result is a [`Value::Growing`].
const MIN_GROWING: usize = 256;
/// The highest field number that a program may use, unless the record has more fields.
const MAX_FIELDS: i64 = 10_000;
/// The maximum call depth.
const MAX_CALLS: usize = 100;

/// The result of an evaluation.
pub(super) type Result<T> = std::result::Result<T, Stop>;

/// A local variable: its scalar value, and the array it refers to when subscripted.
#[derive(Clone, Debug)]
struct Local {
    value: Value,
    array: String,
}

/// A program's state.
#[derive(Clone, Debug, Default)]
pub(super) struct Machine {
    pub(super) program: Arc<Program>,
    variables: OrderedMap<String, Value>,
    pub(super) arrays: OrderedMap<String, Array>,
    calls: Vec<OrderedMap<String, Local>>,
    /// The current function's return value.
    pub(super) return_value: Value,
    pub(super) record: String,
    pub(super) fields: Vec<String>,
    steps: u64,
    /// The number of records read from the main input. Unlike `NR`, the program cannot change it.
    pub(super) records: u64,
    /// The error for a `CONVFMT` that is too wide. A conversion cannot fail, so the next step does.
    format_error: Option<String>,
    pub(super) streams: Streams,
    patterns: OrderedMap<String, Regex>,
    /// The time, in milliseconds since 1970.
    pub now_ms: i64,
    /// The state of `rand`.
    pub(super) random: u64,
}

impl Machine {
    /// Creates a machine with the default variables.
    pub(super) fn new(program: Arc<Program>) -> Machine {
        let mut machine = Machine { program, ..Machine::default() };
        let settings = [("FS", " "), ("OFS", " "), ("ORS", "\n"), ("RS", "\n"), ("SUBSEP", "\u{1c}")];
        for (name, value) in settings.into_iter().chain([("OFMT", "%.6g"), ("CONVFMT", "%.6g"), ("FILENAME", "")]) {
            machine.variables.insert(name.to_owned(), Value::Text(value.to_owned()));
        }
        for name in ["NR", "FNR", "RSTART"] {
            machine.variables.insert(name.to_owned(), Value::Number(0.0));
        }
        machine.variables.insert("RLENGTH".to_owned(), Value::Number(-1.0));
        machine
    }

    /// Sets a global variable to an input string, as for `-v NAME=VALUE`.
    pub(super) fn set(&mut self, name: &str, value: &str) {
        if name == "CONVFMT" {
            self.format_error = format_limit_error(value);
        }
        self.variables.insert(name.to_owned(), Value::Input(value.to_owned()));
    }

    /// Sets an element of an array such as `ARGV`.
    pub(super) fn set_element(&mut self, array: &str, key: &str, value: &str) {
        *self.arrays.entry(array.to_owned()).or_default().at(key.to_owned(), key.parse().ok()) =
            Value::Input(value.to_owned());
    }

    /// Updates `FILENAME` and `FNR` for a new file.
    pub(super) fn begin_file(&mut self, name: &str) {
        self.set("FILENAME", name);
        self.variables.insert("FNR".to_owned(), Value::Number(0.0));
    }

    /// Increments `NR` and `FNR`.
    pub(super) fn count_line(&mut self) {
        for counter in ["NR", "FNR"] {
            let next = self.get(counter).number() + 1.0;
            self.variables.insert(counter.to_owned(), Value::Number(next));
        }
    }

    /// Saves the state for [`Machine::roll_back`]. The arrays can be large, so they record their changes instead.
    pub(super) fn checkpoint(&mut self) -> Machine {
        let mut arrays = std::mem::take(&mut self.arrays);
        arrays.values_mut().for_each(Array::set_checkpoint);
        let saved = self.clone();
        self.arrays = arrays;
        saved
    }

    /// Restores the latest checkpoint.
    pub(super) fn roll_back(&mut self, saved: Machine) {
        self.arrays = std::mem::replace(self, saved).arrays;
        self.arrays.values_mut().for_each(Array::roll_back);
    }

    /// Starts or replays a record with the I/O results so far, and the input records that follow them.
    pub(super) fn begin(&mut self, results: Vec<IoResult>, lines_ahead: Vec<IoResult>) {
        (self.steps, self.calls) = (0, Vec::new());
        self.streams.begin(results, lines_ahead);
    }

    /// Makes an I/O request.
    pub(super) fn request(&mut self, request: IoRequest) -> Result<IoResult> {
        self.streams.request(request)
    }

    /// A runtime error with the current input position.
    pub(super) fn runtime_error(&self, message: impl std::fmt::Display) -> Stop {
        let number = |name| self.get(name).to_text("%.6g");
        let place =
            format!("FILENAME=\"{}\" FNR={} NR={}", self.global_string("FILENAME"), number("FNR"), number("NR"));
        Stop::Error(format!("run time error: {message}\n\t{place}"))
    }

    /// Charges work against the step limit.
    pub(super) fn charge(&mut self, bytes: usize) -> Result<()> {
        if let Some(text) = self.format_error.take() {
            return Err(self.runtime_error(text));
        }
        self.steps += 1 + bytes as u64 / 16;
        match self.steps > BASE_STEPS + STEPS_PER_RECORD * self.records {
            true => Err(msg!(unsupported_awk_work).into()),
            false => Ok(()),
        }
    }

    /// A variable's value.
    pub(super) fn get(&self, name: &str) -> Value {
        if name == "NF" {
            return Value::Number(self.fields.len() as f64);
        }
        let local = self.calls.last().and_then(|call| call.get(name)).map(|local| &local.value);
        local.or_else(|| self.variables.get(name)).cloned().unwrap_or_default()
    }

    /// A global variable as a string.
    pub(super) fn global_string(&self, name: &str) -> String {
        self.variables.get(name).map_or_else(String::new, |value| value.to_text("%.6g"))
    }

    /// Converts a value to a string with `CONVFMT`.
    pub(super) fn text(&self, value: &Value) -> String {
        match value {
            Value::Number(_) => value.to_text(&self.global_string("CONVFMT")),
            other => other.to_text(""),
        }
    }

    /// Resolves an array name in the current scope.
    pub(super) fn array_name(&self, name: &str) -> String {
        let local = self.calls.last().and_then(|call| call.get(name));
        local.map_or_else(|| name.to_owned(), |local| local.array.clone())
    }

    /// Gets or creates an array.
    pub(super) fn array(&mut self, name: &str) -> &mut Array {
        let name = self.array_name(name);
        self.arrays.entry(name).or_default()
    }

    /// Splits text into fields by the rules for `FS`.
    pub(super) fn split(&mut self, text: &str, separator: &str) -> Result<Vec<String>> {
        if text.is_empty() {
            return Ok(Vec::new());
        }
        let blank = |c: char| matches!(c, ' ' | '\t' | '\n');
        let mut chars = separator.chars();
        Ok(match (chars.next(), chars.next()) {
            (None, _) => text.chars().map(String::from).collect(),
            (Some(' '), None) => text.split(blank).filter(|part| !part.is_empty()).map(str::to_owned).collect(),
            (Some(one), None) => text.split(one).map(str::to_owned).collect(),
            _ => {
                let pattern = self.pattern(separator)?;
                split_by(&pattern, text)?
            }
        })
    }

    /// Compiles a regex, or returns it from the cache.
    pub(super) fn pattern(&mut self, text: &str) -> Result<Regex> {
        if let Some(pattern) = self.patterns.get(text) {
            return Ok(pattern.clone());
        }
        let pattern = Regex::new(text, Dialect::Awk, Flags::default())?;
        self.charge(10_000)?;
        if self.patterns.len() < 100 {
            self.patterns.insert(text.to_owned(), pattern.clone());
        }
        Ok(pattern)
    }

    /// Sets `$0` and splits it. In paragraph mode, newlines also separate fields.
    pub(super) fn set_record(&mut self, record: String) -> Result<()> {
        let separator = self.global_string("FS");
        self.fields = match self.global_string("RS").is_empty() && separator != " " && separator != "\n" {
            false => self.split(&record, &separator)?,
            true => {
                let lines: Result<Vec<_>> = record.split('\n').map(|line| self.split(line, &separator)).collect();
                lines?.concat()
            }
        };
        self.record = record;
        Ok(())
    }

    fn join_record(&mut self) {
        self.record = self.fields.join(&self.global_string("OFS"));
    }

    /// Evaluates a subscript to a string key and, if it is an integer, to its number.
    pub(super) fn key(&mut self, keys: &[Expression]) -> Result<(String, Option<i64>)> {
        if let [key] = keys {
            let value = self.value(key)?;
            let number = match value {
                Value::Number(number) if number.trunc() == number => Some(number as i64),
                _ => None,
            };
            return Ok((self.text(&value), number));
        }
        let values = keys.iter().map(|key| self.value(key)).collect::<Result<Vec<_>>>()?;
        let texts: Vec<String> = values.iter().map(|value| self.text(value)).collect();
        Ok((texts.join(&self.global_string("SUBSEP")), None))
    }

    fn field_index(&mut self, index: &Expression) -> Result<usize> {
        let number = self.value(index)?.to_integer();
        match number {
            ..0 => Err(self.runtime_error(format!("negative field index ${number}"))),
            _ if number <= MAX_FIELDS.max(self.fields.len() as i64) => Ok(number as usize),
            _ => Err(self.runtime_error(format!("field ${number} is too far"))),
        }
    }

    /// Replaces subscripts and field indexes with their values, so that a read and a store evaluate them only once.
    pub(super) fn resolve_place(&mut self, place: &Lvalue) -> Result<Lvalue> {
        Ok(match place {
            Lvalue::Variable(_) => place.clone(),
            Lvalue::Field(index) => Lvalue::Field(Box::new(Expression::Number(self.field_index(index)? as f64))),
            Lvalue::Element(array, keys) => {
                let mut literals = Vec::new();
                for key in keys {
                    literals.push(match self.value(key)? {
                        Value::Number(number) => Expression::Number(number),
                        other => Expression::Text(self.text(&other)),
                    });
                }
                Lvalue::Element(array.clone(), literals)
            }
        })
    }

    pub(super) fn read(&mut self, place: &Lvalue) -> Result<Value> {
        Ok(match place {
            Lvalue::Variable(name) => self.get(name),
            Lvalue::Field(index) => match self.field_index(index)? {
                0 => Value::Input(self.record.clone()),
                index => self.fields.get(index - 1).map_or(Value::Unset, |field| Value::Input(field.clone())),
            },
            Lvalue::Element(array, keys) => {
                let (key, number) = self.key(keys)?;
                self.array(array).at(key, number).clone()
            }
        })
    }

    /// Assigns a value.
    pub(super) fn store(&mut self, place: &Lvalue, value: Value) -> Result<()> {
        if matches!(place, Lvalue::Variable(name) if name == "CONVFMT") {
            self.format_error = format_limit_error(&value.to_text(""));
        }
        if let Value::Text(text) | Value::Input(text) = &value {
            self.charge(text.len())?;
        }
        match place {
            Lvalue::Variable(name) if name == "NF" => {
                let count = value.to_integer().clamp(0, MAX_FIELDS) as usize;
                self.fields.resize(count, String::new());
                self.join_record();
            }
            Lvalue::Variable(name) => match self.calls.last_mut().and_then(|call| call.get_mut(name)) {
                Some(local) => local.value = value,
                None => drop(self.variables.insert(name.clone(), value)),
            },
            Lvalue::Field(index) => match self.field_index(index)? {
                0 => self.set_record(self.text(&value))?,
                index => {
                    if self.fields.len() < index {
                        self.fields.resize(index, String::new());
                    }
                    self.fields[index - 1] = self.text(&value);
                    self.charge(self.record.len())?;
                    self.join_record();
                }
            },
            Lvalue::Element(array, keys) => {
                let (key, number) = self.key(keys)?;
                *self.array(array).at(key, number) = value;
            }
        }
        Ok(())
    }

    /// Evaluates an expression as a condition.
    pub(super) fn is_true(&mut self, expression: &Expression) -> Result<bool> {
        self.value(expression).map(|value| value.is_true())
    }

    /// Evaluates an expression.
    pub(super) fn value(&mut self, expression: &Expression) -> Result<Value> {
        self.charge(0)?;
        Ok(match expression {
            Expression::Text(text) => Value::Text(text.clone()),
            Expression::Number(number) => Value::Number(*number),
            Expression::Regex(regex) => Value::from_bool(regex.is_match(self.record.as_bytes())?),
            Expression::Get(place) => self.read(place)?,
            Expression::Group(inner) => self.value(inner)?,
            Expression::List(list) => Value::Text(self.key(list)?.0),
            Expression::Not(inner) => Value::from_bool(!self.is_true(inner)?),
            Expression::Negative(inner) => Value::Number(-self.value(inner)?.number()),
            Expression::Assign(place, operator, value) => {
                let mut value = self.value(value)?;
                let resolved = if operator.is_some() { Some(self.resolve_place(place)?) } else { None };
                let place = resolved.as_ref().unwrap_or(place);
                if let Some(operator) = operator {
                    let old = self.read(place)?;
                    value = arithmetic(operator, old.number(), value.number())?;
                }
                self.store(place, value.clone())?;
                value
            }
            Expression::Increment { place, up, before } => {
                let place = &self.resolve_place(place)?;
                let old = self.read(place)?.number();
                let new = old + if *up { 1.0 } else { -1.0 };
                self.store(place, Value::Number(new))?;
                Value::Number(if *before { new } else { old })
            }
            Expression::Binary(operator, left, right) => self.binary(operator, left, right)?,
            Expression::Ternary(condition, yes, no) => {
                let chosen = if self.is_true(condition)? { yes } else { no };
                self.value(chosen)?
            }
            Expression::Match { text, pattern, negated } => {
                let value = self.value(text)?;
                let (text, pattern) = (self.text(&value), self.eval_regex(pattern)?);
                self.charge(text.len())?;
                Value::from_bool(pattern.is_match(text.as_bytes())? != *negated)
            }
            Expression::In(key, array) => {
                let key = match &**key {
                    Expression::List(keys) => self.key(keys)?.0,
                    key => self.key(std::slice::from_ref(key))?.0,
                };
                Value::from_bool(self.array(array).has(&key))
            }
            Expression::Getline(place, source) => self.getline(place.as_ref(), source)?,
            Expression::Call(name, arguments) => match self.program.functions.contains_key(name) {
                true => self.call(name, arguments)?,
                false => functions::call(self, name, arguments)?,
            },
        })
    }

    /// Calls a user-defined function.
    fn call(&mut self, name: &str, arguments: &[Expression]) -> Result<Value> {
        let function = self.program.functions[name].clone();
        if self.calls.len() >= MAX_CALLS {
            return Err(msg!(unsupported_recursion).into());
        }
        let depth = self.calls.len();
        let mut locals = OrderedMap::new();
        for (at, name) in function.names.iter().enumerate() {
            // Local arrays are named by call depth and dropped on return.
            let local_array = format!("{depth} {name}");
            let local = match arguments.get(at) {
                Some(Expression::Get(Lvalue::Variable(outer))) => {
                    Local { value: self.get(outer), array: self.array_name(outer) }
                }
                Some(argument) => Local { value: self.value(argument)?, array: local_array },
                None => Local { value: Value::Unset, array: local_array },
            };
            locals.insert(name.clone(), local);
        }
        self.calls.push(locals);
        let outcome = self.run(&function.body);
        self.calls.pop();
        self.arrays.retain(|name, _| !name.starts_with(&format!("{depth} ")));
        outcome?;
        Ok(std::mem::take(&mut self.return_value))
    }

    /// A regex literal, or an expression's value compiled as a regex.
    pub(super) fn eval_regex(&mut self, expression: &Expression) -> Result<Regex> {
        match expression {
            Expression::Regex(regex) => Ok(regex.clone()),
            other => {
                let value = self.value(other)?;
                let text = self.text(&value);
                self.pattern(&text)
            }
        }
    }

    fn binary(&mut self, operator: &str, left: &Expression, right: &Expression) -> Result<Value> {
        match operator {
            "||" => return Ok(Value::from_bool(self.is_true(left)? || self.is_true(right)?)),
            "&&" => return Ok(Value::from_bool(self.is_true(left)? && self.is_true(right)?)),
            _ => {}
        }
        let (left, right) = (self.value(left)?, self.value(right)?);
        match operator {
            " " => return self.concatenate(left, &right),
            "==" | "!=" | "<" | "<=" | ">" | ">=" => {}
            _ => return arithmetic(operator, left.number(), right.number()),
        }
        let order = left.compare(&right, &self.global_string("CONVFMT"));
        let test = |test: fn(std::cmp::Ordering) -> bool| Ok(Value::from_bool(order.is_some_and(test)));
        match operator {
            "==" => test(|o| o.is_eq()),
            "!=" => Ok(Value::from_bool(!order.is_some_and(|o| o.is_eq()))),
            "<" => test(|o| o.is_lt()),
            "<=" => test(|o| o.is_le()),
            ">" => test(|o| o.is_gt()),
            _ => test(|o| o.is_ge()),
        }
    }

    fn concatenate(&mut self, left: Value, right: &Value) -> Result<Value> {
        let (growing, added) = match left {
            Value::Growing(growing) if growing.ends_buffer() => (Some(growing), self.text(right)),
            other => (None, self.text(&other) + &self.text(right)),
        };
        self.charge(added.len())?;
        if growing.is_none() && added.len() < MIN_GROWING {
            return Ok(Value::Text(added));
        }
        let mut growing: GrowingText = growing.unwrap_or_default();
        if growing.length() + added.len() > MAX_TEXT {
            return Err(msg!(unsupported_awk_work).into());
        }
        growing.push_str(&added);
        Ok(Value::Growing(growing))
    }
}

fn split_by(pattern: &Regex, text: &str) -> Result<Vec<String>> {
    let mut fields = Vec::new();
    let mut from = 0;
    for found in pattern.find_all(text.as_bytes())?.iter().map(|found| found.range()).filter(|r| !r.is_empty()) {
        fields.push(text[from..found.start].to_owned());
        from = found.end;
    }
    fields.push(text[from..].to_owned());
    Ok(fields)
}

fn arithmetic(operator: &str, left: f64, right: f64) -> Result<Value> {
    Ok(Value::Number(match operator {
        "+" => left + right,
        "-" => left - right,
        "*" => left * right,
        "^" => libm::pow(left, right),
        "/" => left / right,
        _ => left % right,
    }))
}
