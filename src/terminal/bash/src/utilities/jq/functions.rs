//! `jq`'s native functions. Error messages are modelled on jq's, including how values are truncated.

use super::{
    budget::Budget,
    cost, dates,
    json::{Json, compare_lists},
    matching, operators, paths,
    reader::Reader,
    run::{Emit, EvalResult, Interpreter, Item, Scope, Stop, ValuePath, with_copies},
    shared::{Array, Text},
    tree::Filter,
};
use crate::utilities::sort::prefix_of;
use std::cmp::Ordering;

/// Functions that evaluate their own arguments or control their own output, with their arities.
const FILTER_FUNCTIONS: &[(&str, usize)] = &[
    ("empty", 0),
    ("error", 1),
    ("getpath", 1),
    ("group_by", 1),
    ("input", 0),
    ("inputs", 0),
    ("limit", 2),
    ("max_by", 1),
    ("min_by", 1),
    ("path", 1),
    ("range", 2),
    ("range", 3),
    ("recurse", 1),
    ("sort_by", 1),
    ("sub", 3),
    ("unique_by", 1),
    ("until", 2),
    ("while", 2),
];
/// Functions that take values, with their arities.
const VALUE_FUNCTIONS: &[(&str, usize)] = &[
    ("ascii_downcase", 0),
    ("ascii_upcase", 0),
    ("atan", 0),
    ("atan2", 2),
    ("ceil", 0),
    ("contains", 1),
    ("cos", 0),
    ("debug", 0),
    ("delpaths", 1),
    ("endswith", 1),
    ("exp", 0),
    ("exp10", 0),
    ("exp2", 0),
    ("explode", 0),
    ("fabs", 0),
    ("flatten", 1),
    ("floor", 0),
    ("fromjson", 0),
    ("gmtime", 0),
    ("halt", 0),
    ("halt_error", 1),
    ("has", 1),
    ("implode", 0),
    ("indices", 1),
    ("infinite", 0),
    ("input_filename", 0),
    ("input_line_number", 0),
    ("isinfinite", 0),
    ("isnan", 0),
    ("isnormal", 0),
    ("join", 1),
    ("keys", 0),
    ("keys_unsorted", 0),
    ("length", 0),
    ("log", 0),
    ("log10", 0),
    ("log2", 0),
    ("localtime", 0),
    ("ltrim", 0),
    ("ltrimstr", 1),
    ("match", 2),
    ("mktime", 0),
    ("nan", 0),
    ("not", 0),
    ("now", 0),
    ("pow", 2),
    ("reverse", 0),
    ("round", 0),
    ("rtrim", 0),
    ("rtrimstr", 1),
    ("setpath", 2),
    ("sin", 0),
    ("split", 1),
    ("sqrt", 0),
    ("startswith", 1),
    ("stderr", 0),
    ("strflocaltime", 1),
    ("strftime", 1),
    ("strptime", 1),
    ("test", 2),
    ("tojson", 0),
    ("tonumber", 0),
    ("tostream", 0),
    ("tostring", 0),
    ("trim", 0),
    ("trunc", 0),
    ("type", 0),
    ("utf8bytelength", 0),
];

type Result<T> = std::result::Result<T, Stop>;

/// Whether a native function with this name and arity exists.
pub(super) fn exists(name: &str, arguments: usize) -> bool {
    FILTER_FUNCTIONS.contains(&(name, arguments)) || VALUE_FUNCTIONS.contains(&(name, arguments))
}

fn error<T>(message: String) -> Result<T> {
    Err(Stop::from(message))
}

/// The indices at which `part` occurs in `values`, or null if `part` is empty.
pub(super) fn indices_of(values: &[Json], part: &[Json]) -> Json {
    if part.is_empty() {
        return Json::Null;
    }
    let same = |window: &[Json]| window.iter().zip(part).all(|(a, b)| a.compare(b).is_eq());
    let positions = values.windows(part.len()).enumerate().filter(|(_, window)| same(window));
    Json::Array(positions.map(|(at, _)| Json::from(at)).collect())
}

/// Calls a native function.
///
/// # Errors
/// Fails if the function raises an error or halts, a limit is exceeded, or `out` stops early.
pub(super) fn call<'p>(
    run: &mut Interpreter<'p>,
    name: &str,
    arguments: &'p [Filter],
    bindings: &Scope<'p>,
    input: Item,
    out: Emit<'_, 'p>,
) -> EvalResult {
    match (name, arguments) {
        ("empty", _) => Ok(()),
        ("error", [message]) => match run.eval_all(message, bindings, &input.value)?.into_iter().next() {
            Some(message) => Err(Stop::Error(message)),
            None => Ok(()),
        },
        ("path", [filter]) => {
            let paths = paths::paths(run, filter, bindings, &input.value)?;
            paths.into_iter().try_for_each(|path| out(run, input.location.derived(Json::from(path))))
        }
        ("getpath", [path]) => getpath(run, path, bindings, input, out),
        ("limit", [count, filter]) => limit(run, (count, filter), bindings, input, out),
        ("recurse" | "while" | "until", _) => iterate(run, name, arguments, bindings, input, out),
        ("range", [from, to, step @ ..]) => range(run, (from, to, step.first()), bindings, input, out),
        ("input", _) => match run.input() {
            Some(value) => out(run, input.location.derived(value)),
            None => Err("break".into()),
        },
        ("inputs", _) => {
            while let Some(value) = run.input() {
                out(run, input.location.derived(value))?;
            }
            Ok(())
        }
        ("sub", [pattern, new, flags]) => {
            let (patterns, flags) =
                (run.eval_all(pattern, bindings, &input.value)?, run.eval_all(flags, bindings, &input.value)?);
            for (pattern, flags) in patterns.iter().flat_map(|p| flags.iter().map(move |f| (p, f))) {
                run.budget.meter(|| cost::regex(&input.value, pattern))?;
                run.budget.charge(input.value.size() + pattern.size())?;
                for text in matching::substitute(run, &input.value, (pattern, flags), new, bindings)? {
                    out(run, input.location.derived(text))?;
                }
            }
            Ok(())
        }
        ("sort_by" | "group_by" | "unique_by" | "min_by" | "max_by", [key]) => {
            let value = by_key(run, name, key, bindings, &input.value)?;
            out(run, input.location.derived(value))
        }
        _ => with_values(run, name, arguments, bindings, input, out),
    }
}

/// Calls a function for every combination of argument values. The last argument varies slowest.
fn with_values<'p>(
    run: &mut Interpreter<'p>,
    name: &str,
    arguments: &'p [Filter],
    bindings: &Scope<'p>,
    input: Item,
    out: Emit<'_, 'p>,
) -> EvalResult {
    let mut rows: Vec<Vec<Json>> = vec![Vec::new()];
    for argument in arguments.iter().rev() {
        let values = run.eval_all(argument, bindings, &input.value)?;
        run.budget.charge(rows.len() as u64 * values.len() as u64)?;
        let extend_row =
            |row: &Vec<Json>| values.iter().map(|v| [std::slice::from_ref(v), row].concat()).collect::<Vec<_>>();
        rows = rows.iter().flat_map(extend_row).collect();
    }
    for (row, value) in with_copies(rows, input.value) {
        run.budget.meter(|| cost::function(name, &value, &row))?;
        run.budget.charge(values_read(name, &value, &row))?;
        match (name, call_native(run, name, value, &row)?) {
            // These produce multiple outputs.
            ("match" | "tostream", Json::Array(results)) => {
                run.budget.charge(results.size())?;
                results.iter().try_for_each(|value| out(run, input.location.derived(value.clone())))?;
            }
            ("setpath" | "delpaths", value) => out(run, input.location.derived(value))?,
            (_, value) => {
                run.budget.charge_copies(value.width())?;
                out(run, input.location.derived(value))?;
            }
        }
    }
    Ok(())
}

/// The size of what a native function reads.
fn values_read(name: &str, input: &Json, arguments: &[Json]) -> u64 {
    match (name, input, arguments) {
        ("type" | "not" | "setpath", ..) | ("length", Json::Array(_) | Json::Object(_), _) => 0,
        ("has" | "delpaths", _, [argument]) => argument.size(),
        ("length" | "keys_unsorted" | "reverse", ..) => input.width(),
        _ => input.size() + arguments.iter().map(Json::size).sum::<u64>(),
    }
}

fn getpath<'p>(
    run: &mut Interpreter<'p>,
    path: &'p Filter,
    bindings: &Scope<'p>,
    input: Item,
    out: Emit<'_, 'p>,
) -> EvalResult {
    for path in run.eval_all(path, bindings, &input.value)? {
        let Json::Array(path) = path else { return Err("Path must be specified as an array".into()) };
        let value = paths::get(&mut run.budget, &input.value, &path)?;
        let location = match &input.location {
            ValuePath::At(parent) => ValuePath::At([parent.as_slice(), path.as_slice()].concat()),
            other => other.clone(),
        };
        out(run, Item { value, location })?;
    }
    Ok(())
}

fn limit<'p>(
    run: &mut Interpreter<'p>,
    (count, filter): (&'p Filter, &'p Filter),
    bindings: &Scope<'p>,
    input: Item,
    out: Emit<'_, 'p>,
) -> EvalResult {
    for count in run.eval_all(count, bindings, &input.value)? {
        let Json::Number(mut remaining) = count else { return Err("Invalid arguments".into()) };
        if remaining < 1.0 {
            continue;
        }
        let label = run.label();
        let outcome = run.run(filter, bindings, input.clone(), &mut |run, item| {
            remaining -= 1.0;
            out(run, item)?;
            if remaining < 1.0 { Err(Stop::Break(label)) } else { Ok(()) }
        });
        match outcome {
            Err(Stop::Break(id)) if id == label => {}
            outcome => outcome?,
        }
    }
    Ok(())
}

fn range<'p>(
    run: &mut Interpreter<'p>,
    (from, to, step): (&'p Filter, &'p Filter, Option<&'p Filter>),
    bindings: &Scope<'p>,
    input: Item,
    out: Emit<'_, 'p>,
) -> EvalResult {
    let numbers = |run: &mut Interpreter<'p>, filter| {
        let values = run.eval_all(filter, bindings, &input.value)?.into_iter();
        let number = |value| match value {
            Json::Number(number) => Ok(number),
            _ => Err(Stop::from("Range bounds must be numeric")),
        };
        values.map(number).collect::<Result<Vec<f64>>>()
    };
    let (from, to) = (numbers(run, from)?, numbers(run, to)?);
    let step = step.map_or(Ok(vec![1.0]), |step| numbers(run, step))?;
    for (from, to) in from.iter().flat_map(|from| to.iter().map(move |to| (*from, *to))) {
        run.budget.charge(step.len() as u64)?;
        for step in &step {
            let mut at = from;
            while (*step > 0.0 && at < to) || (*step < 0.0 && at > to) {
                run.budget.charge(0)?;
                out(run, input.location.derived(Json::Number(at)))?;
                at += step;
            }
        }
    }
    Ok(())
}

/// The looping functions: `recurse(f)`, `while(c; f)` and `until(c; f)`.
fn iterate<'p>(
    run: &mut Interpreter<'p>,
    name: &str,
    arguments: &'p [Filter],
    bindings: &Scope<'p>,
    input: Item,
    out: Emit<'_, 'p>,
) -> EvalResult {
    let mut stack = vec![input];
    while let Some(item) = stack.pop() {
        run.budget.charge(0)?;
        let (condition, next) = match arguments {
            [condition, next] => {
                (run.eval_all(condition, bindings, &item.value)?.pop().is_some_and(|v| v.is_true()), next)
            }
            [next, ..] => (true, next),
            [] => return Ok(()),
        };
        match (name, condition) {
            ("until", true) => {
                out(run, item)?;
                continue;
            }
            ("while", false) => continue,
            ("until", false) => {}
            _ => out(run, item.clone())?,
        }
        let (mut found, mut size) = (Vec::new(), 0);
        run.run(next, bindings, item, &mut |run, item| {
            size += item.value.size();
            run.budget.check(size, item.value.depth())?;
            found.push(item);
            Ok(())
        })?;
        stack.extend(found.into_iter().rev());
    }
    Ok(())
}

fn by_key<'p>(
    run: &mut Interpreter<'p>,
    name: &str,
    key: &'p Filter,
    bindings: &Scope<'p>,
    input: &Json,
) -> Result<Json> {
    let what = if name == "group_by" { "grouped" } else { "sorted" };
    let Json::Array(values) = input else {
        run.budget.charge(input.size())?;
        return error(format!("{} cannot be {what}, as it is not an array", input.describe()));
    };
    let mut keyed = Vec::new();
    for value in values.iter() {
        let key = run.eval_all(key, bindings, value)?;
        run.budget.charge(key.iter().map(Json::size).sum())?;
        let prefix = if let Some(Json::Text(text)) = key.first() { Some(prefix_of(text.as_bytes())) } else { None };
        keyed.push((prefix, key, value.clone()));
    }
    keyed.sort_by(|(a_prefix, a, _), (b_prefix, b, _)| match (a_prefix, b_prefix) {
        (Some(a), Some(b)) if a != b => a.cmp(b),
        _ => compare_lists(a, b, Ordering::Equal),
    });
    let mut groups: Vec<(Vec<Json>, Vec<Json>)> = Vec::new();
    for (_, key, value) in keyed {
        match groups.last_mut() {
            Some((last, group)) if compare_lists(last, &key, Ordering::Less).is_eq() => group.push(value),
            _ => groups.push((key, vec![value])),
        }
    }
    let groups = groups.into_iter().map(|(_, group)| group);
    Ok(match name {
        "group_by" => Json::Array(groups.map(Json::from).collect()),
        "unique_by" => Json::Array(groups.filter_map(|group| group.into_iter().next()).collect()),
        "sort_by" => Json::Array(groups.flatten().collect()),
        "min_by" => groups.flatten().next().unwrap_or(Json::Null),
        _ => groups.flatten().last().unwrap_or(Json::Null),
    })
}

fn contains(value: &Json, part: &Json) -> Result<bool> {
    Ok(match (value, part) {
        (Json::Text(text), Json::Text(part)) => text.contains(&**part),
        (Json::Array(values), Json::Array(parts)) => {
            parts.iter().all(|part| values.iter().any(|value| contains(value, part).unwrap_or(false)))
        }
        (Json::Object(object), Json::Object(parts)) => {
            parts.iter().all(|(key, part)| object.get(key).is_some_and(|value| contains(value, part).unwrap_or(false)))
        }
        (a, b) if a.kind() == b.kind() => a.compare(b).is_eq(),
        (a, b) => return error(format!("{} and {} cannot have their containment checked", a.describe(), b.describe())),
    })
}

fn flatten_values(values: &[Json], depth: f64) -> Vec<Json> {
    let part = |value: &Json| match value {
        Json::Array(inner) if depth > 0.0 => flatten_values(inner, depth - 1.0),
        other => vec![other.clone()],
    };
    values.iter().flat_map(part).collect()
}

/// Collects the `tostream` events: each leaf with its path, and the end of each container.
fn events(value: &Json, path: &[Json], results: &mut Vec<Json>) {
    let parts: Vec<(Json, &Json)> = match value {
        Json::Array(values) => values.iter().enumerate().map(|(at, value)| (Json::from(at), value)).collect(),
        Json::Object(object) => object.iter().map(|(key, value)| (Json::Text(key.clone()), value)).collect(),
        _ => Vec::new(),
    };
    if parts.is_empty() {
        return results.push(Json::from(vec![Json::from(path.to_vec()), value.clone()]));
    }
    for (key, part) in &parts {
        events(part, &[path, std::slice::from_ref(key)].concat(), results);
    }
    let last = parts.last().map(|(key, _)| key.clone());
    results.push(Json::from(vec![Json::Array(path.iter().cloned().chain(last).collect())]));
}

/// Converts a value to its `tostream` events.
pub(super) fn stream(value: &Json) -> Vec<Json> {
    let mut results = Vec::new();
    events(value, &[], &mut results);
    results
}

fn round(number: f64) -> f64 {
    number.trunc() + if number.fract().abs() >= 0.5 { number.signum() } else { 0.0 }
}

fn parse_json(text: &str) -> Result<Json> {
    let values = Reader::parse_all(text).map_err(|reason| Stop::from(format!("{reason} (while parsing '{text}')")))?;
    Ok(values.into_iter().next().unwrap_or(Json::Null))
}

/// Calls a native function whose input is a number.
fn call_on_number(name: &str, number: f64, arguments: &[Json]) -> Result<Json> {
    Ok(Json::Number(match (name, arguments) {
        ("floor", _) => number.floor(),
        ("ceil", _) => number.ceil(),
        ("round", _) => round(number),
        ("trunc", _) => number.trunc(),
        ("fabs" | "length", _) => number.abs(),
        ("sqrt", _) => number.sqrt(),
        ("exp", _) => libm::exp(number),
        ("exp2", _) => libm::exp2(number),
        ("exp10", _) => libm::pow(10.0, number),
        ("log", _) => libm::log(number),
        ("log2", _) => libm::log2(number),
        ("log10", _) => libm::log10(number),
        ("sin", _) => libm::sin(number),
        ("cos", _) => libm::cos(number),
        ("atan", _) => libm::atan(number),
        ("isnan", _) => return Ok(Json::Bool(number.is_nan())),
        ("isinfinite", _) => return Ok(Json::Bool(number.is_infinite())),
        ("isnormal", _) => return Ok(Json::Bool(number.is_normal())),
        _ => number,
    }))
}

/// Calls a native function whose input is a string.
fn call_on_string(name: &str, text: &str, arguments: &[Json]) -> Result<Json> {
    Ok(match (name, arguments) {
        ("length", _) => Json::from(text.chars().count()),
        ("utf8bytelength", _) => Json::from(text.len()),
        ("ascii_downcase", _) => Json::from(text.to_ascii_lowercase()),
        ("ascii_upcase", _) => Json::from(text.to_ascii_uppercase()),
        ("explode", _) => Json::Array(text.chars().map(|c| Json::from(c as usize)).collect()),
        ("reverse", _) => Json::from(text.chars().rev().collect::<String>()),
        ("trim", _) => Json::from(text.trim()),
        ("ltrim", _) => Json::from(text.trim_start()),
        ("rtrim", _) => Json::from(text.trim_end()),
        ("fromjson", _) => parse_json(text)?,
        ("tonumber", _) => match parse_json(text)? {
            number @ Json::Number(_) => number,
            _ => return error(format!("{} cannot be parsed as a number", Json::from(text).describe())),
        },
        ("startswith", [Json::Text(part)]) => Json::Bool(text.starts_with(&**part)),
        ("endswith", [Json::Text(part)]) => Json::Bool(text.ends_with(&**part)),
        ("ltrimstr", [Json::Text(part)]) => Json::from(text.strip_prefix(&**part).unwrap_or(text)),
        ("rtrimstr", [Json::Text(part)]) => Json::from(text.strip_suffix(&**part).unwrap_or(text)),
        ("ltrimstr" | "rtrimstr", _) => Json::from(text),
        ("split", [Json::Text(separator)]) => operators::split(text, separator),
        ("indices", [Json::Text(part)]) if !part.is_empty() => {
            let starts = text.char_indices().enumerate().filter(|(_, (at, _))| text[*at..].starts_with(&**part));
            Json::Array(starts.map(|(index, _)| Json::from(index)).collect())
        }
        _ => return call_on_any(name, &Json::from(text), arguments),
    })
}

/// Calls a native function whose input is an array.
fn call_on_array(budget: &mut Budget, name: &str, values: &Array, arguments: &[Json]) -> Result<Json> {
    Ok(match (name, arguments) {
        ("length", _) => Json::from(values.len()),
        ("keys" | "keys_unsorted", _) => Json::Array((0..values.len()).map(Json::from).collect()),
        ("reverse", _) => Json::Array(values.iter().rev().cloned().collect()),
        ("has", [Json::Number(at)]) => Json::Bool(*at >= 0.0 && *at < values.len() as f64),
        ("flatten", [Json::Number(depth)]) if *depth < 0.0 => {
            return Err("flatten depth must not be negative".into());
        }
        ("flatten", [Json::Number(depth)]) => Json::from(flatten_values(values, *depth)),
        ("implode", _) => {
            let to_char = |value: &Json| match value {
                Json::Number(code) => char::from_u32(*code as u32).ok_or("Invalid codepoint literal"),
                _ => Err("Unicode codepoint must be numeric"),
            };
            Json::from(values.iter().map(to_char).collect::<std::result::Result<String, _>>()?)
        }
        ("indices", [Json::Array(part)]) => indices_of(values, part),
        ("indices", [value]) => indices_of(values, std::slice::from_ref(value)),
        ("join", [separator]) => {
            let mut joined = Json::Null;
            for value in values.iter() {
                let text = match value {
                    Json::Null => Json::from(""),
                    Json::Number(_) | Json::Bool(_) => Json::from(value.line()),
                    other => other.clone(),
                };
                let before =
                    if joined == Json::Null { Json::from("") } else { operators::add(budget, joined, separator)? };
                joined = operators::add(budget, before, &text)?;
            }
            if joined == Json::Null { Json::from("") } else { joined }
        }
        _ => return call_on_any(name, &Json::Array(values.clone()), arguments),
    })
}

/// Calls a native function that has no type-specific handler, or returns the error for a wrong input type.
fn call_on_any(name: &str, input: &Json, arguments: &[Json]) -> Result<Json> {
    Ok(match (name, input, arguments) {
        ("not", ..) => Json::Bool(!input.is_true()),
        ("type", ..) => Json::from(input.kind()),
        ("tojson", ..) => Json::from(input.line()),
        ("tostring", Json::Text(_), _) | ("tonumber", Json::Number(_), _) => input.clone(),
        ("tostring", ..) => Json::from(input.line()),
        ("ltrimstr" | "rtrimstr", ..) => input.clone(),
        ("length", Json::Null, _) => Json::Number(0.0),
        ("length", Json::Object(object), _) => Json::from(object.len()),
        ("length", ..) => return error(format!("{} has no length", input.describe())),
        ("keys" | "keys_unsorted", Json::Object(object), _) => {
            let mut keys: Vec<Text> = object.keys().cloned().collect();
            if name == "keys" {
                keys.sort();
            }
            Json::Array(keys.into_iter().map(Json::Text).collect())
        }
        ("keys" | "keys_unsorted", ..) => return error(format!("{} has no keys", input.describe())),
        ("has", Json::Object(object), [Json::Text(key)]) => Json::Bool(object.contains_key(key)),
        ("has", _, [key]) => {
            return error(format!("Cannot check whether {} has a {} key", input.kind(), key.kind()));
        }
        ("contains", _, [part]) => Json::Bool(contains(input, part)?),
        ("reverse", Json::Null, _) => Json::from(Vec::new()),
        ("indices", Json::Null, _) => Json::Null,
        ("tostream", ..) => Json::from(stream(input)),
        ("mktime", ..) => Json::Number(dates::seconds(input)? as f64),
        ("gmtime" | "localtime", ..) => dates::broken_down(input)?,
        ("strftime" | "strflocaltime", _, [format]) => dates::strftime(input, format, name)?,
        ("strptime", _, [format]) => dates::strptime(input, format)?,
        ("match", _, [pattern, flags]) => Json::from(matching::matches(input, pattern, flags)?),
        ("test", _, [pattern, flags]) => Json::Bool(matching::test(input, pattern, flags)?),
        ("pow", _, [Json::Number(base), Json::Number(exponent)]) => Json::Number(libm::pow(*base, *exponent)),
        ("atan2", _, [Json::Number(y), Json::Number(x)]) => Json::Number(libm::atan2(*y, *x)),
        ("infinite", ..) => Json::Number(f64::INFINITY),
        ("nan", ..) => Json::Number(f64::NAN),
        ("startswith" | "endswith", ..) => return error(format!("{name}() requires string inputs")),
        ("split", ..) => return Err("split input and separator must be strings".into()),
        ("ascii_downcase" | "ascii_upcase" | "explode", ..) => return Err("explode input must be a string".into()),
        ("implode", ..) => return Err("implode input must be an array".into()),
        ("tonumber", ..) => return error(format!("{} cannot be parsed as a number", input.describe())),
        ("fromjson", ..) => return error(format!("{} cannot be parsed, as it is not a string", input.describe())),
        ("trim" | "ltrim" | "rtrim", ..) => return error(format!("{} cannot be trimmed", input.describe())),
        ("utf8bytelength", ..) => return error(format!("{} only strings have UTF-8 byte length", input.describe())),
        ("flatten" | "join", ..) => return error(format!("Cannot iterate over {}", input.describe())),
        _ => return error(format!("{} number required", input.describe())),
    })
}

fn call_native(run: &mut Interpreter<'_>, name: &str, input: Json, arguments: &[Json]) -> Result<Json> {
    match (name, arguments) {
        ("setpath", [Json::Array(path), value]) => return paths::set(&mut run.budget, input, path, value.clone()),
        ("setpath", _) => return Err("Path must be specified as an array".into()),
        ("delpaths", [Json::Array(path_list)]) => {
            let path = |path: &Json| match path {
                Json::Array(path) => Ok(path.to_vec()),
                _ => Err(Stop::from("Path must be specified as an array")),
            };
            return paths::delete_paths(&mut run.budget, input, path_list.iter().map(path).collect::<Result<_>>()?);
        }
        ("delpaths", _) => return Err("Paths must be specified as an array".into()),
        ("now", _) => return Ok(Json::Number(run.now_ms as f64 / 1000.0)),
        ("input_line_number", _) => return Ok(Json::Number(run.line as f64)),
        ("input_filename", _) => return Ok(run.file.clone().map_or(Json::Null, Json::from)),
        ("debug", _) => {
            run.stderr += &format!("[\"DEBUG:\",{}]\n", input.line());
            return Ok(input);
        }
        ("stderr", _) => {
            run.stderr += &input.line();
            return Ok(input);
        }
        ("halt", _) => return Err(Stop::Halt(0, None)),
        ("halt_error", [Json::Number(code)]) => {
            let text = match input {
                Json::Null => None,
                Json::Text(text) => Some(text.to_string()),
                other => Some(format!("{}\n", other.line())),
            };
            return Err(Stop::Halt(*code as u8, text));
        }
        _ => {}
    }
    match &input {
        Json::Number(number) if NUMBER_FUNCTIONS.contains(&name) => call_on_number(name, *number, arguments),
        Json::Text(text) => call_on_string(name, text, arguments),
        Json::Array(values) => call_on_array(&mut run.budget, name, values, arguments),
        other => call_on_any(name, other, arguments),
    }
}

const NUMBER_FUNCTIONS: &[&str] = &[
    "atan",
    "ceil",
    "cos",
    "exp",
    "exp10",
    "exp2",
    "fabs",
    "floor",
    "isinfinite",
    "isnan",
    "isnormal",
    "length",
    "log",
    "log10",
    "log2",
    "round",
    "sin",
    "sqrt",
    "trunc",
];
