//! `awk`'s built-in functions. String positions are 1-based, as in POSIX.

use super::{
    io::{IoRequest, IoResult},
    run::{Machine, Result},
    tree::{Expression, Lvalue},
    value::Value,
};
use crate::{
    messages::msg,
    utilities::{
        float,
        format::{Directive, MAX_PRINTED},
    },
};
use ottla_text::calendar::DateTime;

/// Each function's minimum and maximum argument count.
const FUNCTIONS: &[(&str, usize, usize)] = &[
    ("atan2", 2, 2),
    ("close", 1, 1),
    ("cos", 1, 1),
    ("exp", 1, 1),
    ("fflush", 0, 1),
    ("gsub", 2, 3),
    ("index", 2, 2),
    ("int", 1, 1),
    ("length", 0, 1),
    ("log", 1, 1),
    ("match", 2, 2),
    ("mktime", 1, 1),
    ("rand", 0, 0),
    ("sin", 1, 1),
    ("split", 2, 3),
    ("sprintf", 1, 99),
    ("sqrt", 1, 1),
    ("srand", 0, 1),
    ("strftime", 0, 3),
    ("sub", 2, 3),
    ("substr", 2, 3),
    ("system", 1, 1),
    ("systime", 0, 0),
    ("tolower", 1, 1),
    ("toupper", 1, 1),
];

/// Whether `name` is a built-in function.
pub(super) fn exists(name: &str) -> bool {
    FUNCTIONS.iter().any(|(n, ..)| *n == name)
}

/// Checks a call's argument count.
///
/// # Errors
/// Fails if the count is out of range or the function is unknown.
pub(super) fn check(name: &str, count: usize) -> std::result::Result<(), String> {
    match FUNCTIONS.iter().find(|(n, ..)| *n == name) {
        Some((_, min, max)) if (*min..=*max).contains(&count) => Ok(()),
        _ if (name, count) == ("match", 3) => Err(msg!(unsupported_gawk, name = "match(TEXT, REGEX, ARRAY)")),
        _ => Err(format!("wrong number of arguments in call to {name}")),
    }
}

/// The message for a problem that [`format()`] found in a call. An `[ottla]` message is complete already.
pub(super) fn format_problem(what: &str, call: &str) -> String {
    if what.starts_with("[ottla]") { what.to_owned() } else { format!("{what} passed to {call}") }
}

fn integer_value(number: usize) -> Value {
    Value::Number(number as f64)
}

/// Formats a number with `OFMT` or `CONVFMT`.
pub(super) fn number(format: &str, number: f64) -> String {
    let directive = format.split_once('%').and_then(|(before, rest)| {
        Directive::read(rest, &mut || 0).map(|(directive, after)| (before, directive, after))
    });
    match directive {
        Some((before, directive, after)) if directive.is_number() => {
            let text = if directive.is_integer() {
                directive.format_integer(number as i128)
            } else {
                directive.format_float(number)
            };
            format!("{before}{text}{after}")
        }
        _ => float::special(number).map_or_else(|| float::general(number, 6, false), str::to_owned),
    }
}

/// Calls a built-in function that needs its arguments unevaluated. Returns `None` for any other call.
fn call_with_expressions(machine: &mut Machine, name: &str, arguments: &[Expression]) -> Result<Option<Value>> {
    Ok(Some(match (name, arguments) {
        ("sub" | "gsub", [pattern, new, rest @ ..]) => replace(machine, name == "gsub", pattern, new, rest.first())?,
        ("split", [text, Expression::Get(Lvalue::Variable(array)), rest @ ..]) => {
            let text = machine.value(text)?;
            let text = machine.text(&text);
            let separator = match rest.first() {
                // Parenthesize the regex, because a single-character separator would be taken literally.
                Some(Expression::Regex(regex)) => format!("({})", regex.as_str()),
                Some(other) => {
                    let value = machine.value(other)?;
                    machine.text(&value)
                }
                None => machine.get("FS").to_text(""),
            };
            machine.charge(text.len() * 4)?;
            let fields = machine.split(&text, &separator)?;
            let count = fields.len();
            let array = machine.array(array);
            array.clear();
            for (at, field) in fields.into_iter().enumerate() {
                *array.at((at + 1).to_string(), Some(at as i64 + 1)) = Value::Input(field);
            }
            integer_value(count)
        }
        ("split", _) => return Err("split needs an array".into()),
        ("length", []) => integer_value(machine.record.chars().count()),
        ("length", [Expression::Get(Lvalue::Variable(name))]) if matches!(machine.get(name), Value::Unset) => {
            integer_value(machine.array(name).len())
        }
        ("match", [text, pattern]) => {
            let text = machine.value(text)?;
            let text = machine.text(&text);
            let found = machine.eval_regex(pattern)?.find(text.as_bytes(), 0)?.map(|found| found.range());
            let count = |range: std::ops::Range<usize>| text[range].chars().count() as f64;
            let (start, length) = found.map_or((0.0, -1.0), |r| (count(0..r.start) + 1.0, count(r)));
            for (name, number) in [("RSTART", start), ("RLENGTH", length)] {
                machine.store(&Lvalue::Variable(name.to_owned()), Value::Number(number))?;
            }
            Value::Number(start)
        }
        _ => return Ok(None),
    }))
}

/// Calls a built-in function.
///
/// # Errors
/// Fails on a runtime error, such as an invalid regex or format, and when the call has to wait for I/O.
pub(super) fn call(machine: &mut Machine, name: &str, arguments: &[Expression]) -> Result<Value> {
    if let Some(value) = call_with_expressions(machine, name, arguments)? {
        return Ok(value);
    }
    let values = arguments.iter().map(|a| machine.value(a)).collect::<Result<Vec<_>>>()?;
    if let ("length", [Value::Growing(text)]) = (name, values.as_slice()) {
        return Ok(integer_value(text.length()));
    }
    let text = values.first().map(|value| machine.text(value)).unwrap_or_default();
    let first = values.first().map_or(0.0, Value::number);
    machine.charge(text.len())?;
    Ok(match name {
        "int" => Value::Number(first.trunc()),
        "sqrt" => Value::Number(first.sqrt()),
        "exp" => Value::Number(libm::exp(first)),
        "log" => Value::Number(libm::log(first)),
        "sin" => Value::Number(libm::sin(first)),
        "cos" => Value::Number(libm::cos(first)),
        "atan2" => Value::Number(libm::atan2(first, values.get(1).map_or(0.0, Value::number))),
        "length" => integer_value(text.chars().count()),
        "tolower" => Value::Text(text.to_ascii_lowercase()),
        "toupper" => Value::Text(text.to_ascii_uppercase()),
        "index" => {
            let needle = values.get(1).map(|value| machine.text(value)).unwrap_or_default();
            integer_value(
                text.find(&needle).filter(|_| !needle.is_empty()).map_or(0, |at| text[..at].chars().count() + 1),
            )
        }
        "substr" => Value::Text(substr(&text, &values[1..])),
        "system" => match machine.request(IoRequest::System(text))? {
            IoResult::Code(code) => Value::Number(f64::from(code)),
            IoResult::Data(_) => Value::Number(0.0),
        },
        "close" => Value::Number(machine.close(&text)?),
        "fflush" => Value::Number(0.0),
        "systime" => Value::Number((machine.now_ms / 1000) as f64),
        "strftime" => {
            let ms = values.get(1).map_or(machine.now_ms, |seconds| seconds.to_integer().saturating_mul(1000));
            let format = if values.is_empty() { "%c".to_owned() } else { text };
            Value::Text(crate::utilities::format::format_date(ms, &format).map_err(|text| machine.runtime_error(text))?)
        }
        "mktime" => {
            let parts: Vec<i64> = text.split_whitespace().filter_map(|part| part.parse().ok()).collect();
            let [year, month, day, hour, minute, second, ..] = parts[..] else { return Ok(Value::Number(-1.0)) };
            Value::Number(DateTime::seconds_of([year, month, day, hour, minute, second]) as f64)
        }
        "srand" => {
            let old = machine.random;
            machine.random = if values.is_empty() { machine.now_ms as u64 } else { first as i64 as u64 };
            Value::Number(old as f64)
        }
        "rand" => {
            machine.random =
                machine.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            Value::Number((machine.random >> 11) as f64 / (1u64 << 53) as f64)
        }
        _ => {
            let (text, invalid) = format(machine, &text, &values[1..]);
            machine.charge(text.len())?;
            match invalid {
                Some(what) => return Err(machine.runtime_error(format_problem(what, "sprintf"))),
                None => Value::Text(text),
            }
        }
    })
}

fn substr(text: &str, bounds: &[Value]) -> String {
    let number = |at: usize| bounds.get(at).map(Value::to_integer);
    let (mut start, mut length) = (number(0).unwrap_or(1), number(1).unwrap_or(i64::MAX));
    if start < 1 {
        // Like `mawk`, adjust the length when the start is below 1.
        length = length.saturating_sub(start);
        start = 1;
    }
    text.chars().skip(start as usize - 1).take(length.max(0) as usize).collect()
}

fn replace(
    machine: &mut Machine,
    global: bool,
    pattern: &Expression,
    new: &Expression,
    target: Option<&Expression>,
) -> Result<Value> {
    let line = Expression::Get(Lvalue::Field(Box::new(Expression::Number(0.0))));
    let Expression::Get(place) = target.unwrap_or(&line) else { return Err("sub needs a variable or a field".into()) };
    let pattern = machine.eval_regex(pattern)?;
    let new = machine.value(new)?;
    let place = &machine.resolve_place(place)?;
    let old = machine.read(place)?;
    let (new, old) = (machine.text(&new), machine.text(&old));
    let found = match global {
        true => pattern.find_all(old.as_bytes())?,
        false => pattern.find(old.as_bytes(), 0)?.into_iter().collect(),
    };
    let (mut out, mut copied) = (String::new(), 0);
    for range in found.iter().map(|found| found.range()) {
        out.push_str(&old[copied..range.start]);
        machine.charge(new.len() + range.len())?;
        push_replacement(&mut out, &new, &old[range.clone()]);
        copied = range.end;
    }
    out.push_str(&old[copied..]);
    if !found.is_empty() {
        machine.store(place, Value::Text(out))?;
    }
    Ok(integer_value(found.len()))
}

/// Appends the replacement text, in which `&` expands to the match and `\&` is a literal ampersand.
fn push_replacement(out: &mut String, new: &str, found: &str) {
    let mut rest = new.chars().peekable();
    while let Some(c) = rest.next() {
        match c {
            '&' => out.push_str(found),
            '\\' if matches!(rest.peek(), Some('&' | '\\')) => out.extend(rest.next()),
            other => out.push(other),
        }
    }
}

/// Formats values as `printf` does. Returns the output and any error.
pub(super) fn format(machine: &Machine, format: &str, values: &[Value]) -> (String, Option<&'static str>) {
    let mut remaining = values.iter();
    let mut out = String::new();
    let mut rest = format;
    while let Some(at) = rest.find('%') {
        out.push_str(&rest[..at]);
        rest = &rest[at + 1..];
        if let Some(after) = rest.strip_prefix('%') {
            out.push('%');
            rest = after;
            continue;
        }
        let mut star = || remaining.next().map_or(0, Value::to_integer);
        let Some((directive, after)) = Directive::read_up_to(MAX_PRINTED, rest, &mut star) else {
            out.push('%');
            return (out + rest, None);
        };
        rest = after;
        if directive.limit_error().is_some() || out.len() > MAX_PRINTED {
            return (out, Some(msg!(unsupported_awk_width)));
        }
        let Some(value) = remaining.next() else { return (out, Some("not enough arguments")) };
        match (directive.letter, value) {
            ('c', Value::Number(number)) => {
                out.push_str(&directive.text(&char::from(*number as i64 as u8).to_string()));
            }
            ('c', _) => out.push_str(&directive.text(&machine.text(value).chars().next().unwrap_or('\0').to_string())),
            ('s', _) => out.push_str(&directive.text(&machine.text(value))),
            _ if directive.is_integer() => {
                // `mawk` clamps integers to 32 bits.
                let number = value.number() as i64;
                let max = if "di".contains(directive.letter) { i64::from(i32::MAX) } else { i64::from(u32::MAX) };
                out.push_str(&directive.format_integer(i128::from(number.clamp(-i64::from(i32::MAX) - 1, max))));
            }
            _ if directive.is_number() => out.push_str(&directive.format_float(value.number())),
            ('\'', _) => return (out, Some(msg!(unsupported_awk_grouping))),
            _ => return (out, Some("bad conversion")),
        }
    }
    (out + rest, None)
}
