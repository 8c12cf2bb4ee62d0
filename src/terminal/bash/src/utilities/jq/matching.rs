//! `jq`'s regex functions. Offsets and lengths are in characters.

use super::{
    json::Json,
    run::{Interpreter, Scope, Stop, with_copies},
    shared::{Text, VALUE_BYTES},
    tree::Filter,
};
use crate::{
    messages::msg,
    utilities::regex::{Dialect, Flags, Match, Regex},
};

type Result<T> = std::result::Result<T, Stop>;

/// Compiles a regex. Also returns whether the `g` flag is set.
fn compile(pattern: &Json, flags: &Json) -> Result<(Regex, bool)> {
    // `test(["a", "i"])` passes pattern and flags in one array.
    let (pattern, flags) = match pattern {
        Json::Array(both) => (both.first().unwrap_or(&Json::Null), both.get(1).unwrap_or(flags)),
        other => (other, flags),
    };
    let Json::Text(pattern) = pattern else {
        return Err(format!("{} not a string or array", pattern.kind()).into());
    };
    let letters: &str = match flags {
        Json::Null => "",
        Json::Text(letters) => letters,
        other => return Err(format!("{} is not a string", other.describe()).into()),
    };
    let mut options = Flags::default();
    for letter in letters.chars() {
        match letter {
            'i' => options.ignore_case = true,
            'x' => options.verbose = true,
            's' => options.dot_all = true,
            'g' | 'n' => {}
            'p' => options.dot_all = true,
            'l' => return Err(msg!(unsupported_jq_flag).into()),
            _ => return Err(format!("{letters} is not a valid modifier string").into()),
        }
    }
    let regex = Regex::new(pattern, Dialect::Perl, options).map_err(|reason| {
        let reason = match reason.as_str() {
            "missing closing parenthesis" => "end pattern with unmatched parenthesis",
            "unmatched closing parenthesis" => "unmatched close parenthesis",
            "missing terminating ] for character class" => "premature end of char-class",
            "quantifier does not follow a repeatable item" => "target of repeat operator is not specified",
            other => other,
        };
        Stop::from(format!("Regex failure: {reason}"))
    })?;
    Ok((regex, letters.contains('g')))
}

fn text_of(input: &Json) -> Result<&str> {
    match input {
        Json::Text(text) => Ok(text),
        other => Err(format!("{} cannot be matched, as it is not a string", other.describe()).into()),
    }
}

fn search(input: &Json, pattern: &Json, flags: &Json) -> Result<(Regex, Vec<Match>)> {
    let text = text_of(input)?.as_bytes();
    let (regex, global) = compile(pattern, flags)?;
    let found = if global { regex.find_all(text)? } else { regex.find(text, 0)?.into_iter().collect() };
    Ok((regex, found))
}

/// Implements `test`: returns whether the regex matches the input.
///
/// # Errors
/// Fails if the input is not a string, the pattern or flags are invalid, or the search exceeds its limit.
pub(super) fn test(input: &Json, pattern: &Json, flags: &Json) -> Result<bool> {
    search(input, pattern, flags).map(|(_, found)| !found.is_empty())
}

fn object(entries: Vec<(&str, Json)>) -> Json {
    Json::Object(entries.into_iter().collect())
}

/// Implements `match`: returns one object per match.
///
/// # Errors
/// Fails if the input is not a string, the pattern or flags are invalid, or the search exceeds its limit.
pub(super) fn matches(input: &Json, pattern: &Json, flags: &Json) -> Result<Vec<Json>> {
    let (regex, results) = search(input, pattern, flags)?;
    let text = text_of(input)?;
    // Each offset is counted from the previous one, which is nearby.
    let previous = std::cell::Cell::new((0, 0));
    let offset = |at: usize| {
        let (from, offset) = previous.get();
        let offset =
            if at >= from { offset + text[from..at].chars().count() } else { offset - text[at..from].chars().count() };
        previous.set((at, offset));
        offset
    };
    let span = |range: Option<std::ops::Range<usize>>| match range {
        Some(range) => {
            (Json::from(offset(range.start)), Json::from(text[range.clone()].chars().count()), Json::from(&text[range]))
        }
        None => (Json::Number(-1.0), Json::Number(0.0), Json::Null),
    };
    let capture = |(found, at): (&Match, usize)| {
        let (offset, length, string) = span(found.group(at));
        let name = regex.names()[at - 1].clone().map_or(Json::Null, Json::from);
        // As in jq, an unmatched group lists `string` before `length`.
        match string {
            Json::Null => object(vec![("offset", offset), ("string", string), ("length", length), ("name", name)]),
            _ => object(vec![("offset", offset), ("length", length), ("string", string), ("name", name)]),
        }
    };
    let to_object = |found: &Match| {
        let (offset, length, string) = span(Some(found.range()));
        let captures = (1..=regex.names().len()).map(|at| capture((found, at))).collect();
        object(vec![("offset", offset), ("length", length), ("string", string), ("captures", Json::Array(captures))])
    };
    Ok(results.iter().map(to_object).collect())
}

/// Implements `sub` and `gsub`. Returns one string for each combination of replacement values.
///
/// # Errors
/// Fails if the search or the replacement filter fails, or if a replacement is not a string.
pub(super) fn substitute<'p>(
    run: &mut Interpreter<'p>,
    input: &Json,
    (pattern, flags): (&Json, &Json),
    new: &'p Filter,
    bindings: &Scope<'p>,
) -> Result<Vec<Json>> {
    let (regex, results) = search(input, pattern, flags)?;
    let text = text_of(input)?;
    let (mut texts, mut copied) = (vec![Text::from("")], 0);
    for found in &results {
        let range = found.range();
        let groups = regex.names().iter().enumerate().filter_map(|(at, name)| {
            let value = found.group(at + 1).map_or(Json::Null, |range| Json::from(&text[range]));
            name.clone().map(|name| (name, value))
        });
        let mut next = Vec::new();
        for (value, texts) in with_copies(run.eval_all(new, bindings, &Json::Object(groups.collect()))?, texts) {
            for mut before in texts {
                let copy = if before.is_shared() { before.size() } else { 0 };
                run.budget.charge(copy + (range.start - copied) as u64 / VALUE_BYTES + value.size())?;
                before.push_str(&text[copied..range.start]);
                let Json::Text(value) = &value else {
                    return Err(
                        format!("{} and {} cannot be added", Json::Text(before).describe(), value.describe()).into()
                    );
                };
                before.push_str(value);
                next.push(before);
            }
        }
        (texts, copied) = (next, range.end);
    }
    run.budget.charge(texts.len() as u64 * ((text.len() - copied) as u64 / VALUE_BYTES))?;
    texts.iter_mut().for_each(|before| before.push_str(&text[copied..]));
    Ok(texts.into_iter().map(Json::Text).collect())
}
