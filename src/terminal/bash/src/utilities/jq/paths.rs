//! Path expressions in `jq`: `del(.a)`, `.a.b = 1`, `.[] |= …`. A computed value has no path, so using it as one is an error.

use super::{
    budget::Budget,
    cost, functions,
    json::{Json, compare_lists},
    operators,
    run::{Interpreter, Item, Scope, Stop, ValuePath, with_copies},
    shared::{Array, Object, Text},
    tree::Filter,
};
use ottla_collections::OrderedSet;
use std::cmp::Ordering;

type Result<T> = std::result::Result<T, Stop>;

/// The largest index to which an assignment pads an array.
const MAX_LENGTH: usize = 100_000;
/// The size that one step skips in a string, or closes up in a container after a deletion.
const SCANNED_PER_STEP: u64 = 32;

fn error<T>(message: String) -> Result<T> {
    Err(Stop::from(message))
}

/// Resolves the bounds of a `{start, end}` slice.
fn bounds(key: &Object, length: usize) -> Result<(usize, usize)> {
    let bound = |name: &str, default: usize, up: bool| match key.get(name) {
        None | Some(Json::Null) => Ok(default),
        Some(Json::Number(at)) => {
            let at = if *at < 0.0 { at + length as f64 } else { *at };
            Ok((if up { at.ceil() } else { at.floor() }).clamp(0.0, length as f64) as usize)
        }
        Some(_) => Err(Stop::from("Start and end indices of an array slice must be numbers")),
    };
    let start = bound("start", 0, false)?;
    Ok((start, bound("end", length, true)?.max(start)))
}

fn resolve_index(at: f64, length: usize) -> Option<usize> {
    let at = at.floor();
    let at = if at < 0.0 { at + length as f64 } else { at };
    (at >= 0.0).then_some(at as usize)
}

/// Indexes or slices a value, as in `.a`, `.[0]` and `.[1:3]`.
///
/// # Errors
/// Fails if the value cannot be indexed with this key.
pub(super) fn index(budget: &mut Budget, target: &Json, key: &Json) -> Result<Json> {
    if key.size() > 1 {
        budget.charge_copies(key.size())?;
    }
    match (target, key) {
        (Json::Object(object), Json::Text(key)) => Ok(object.get(key).cloned().unwrap_or(Json::Null)),
        (Json::Array(values), Json::Number(at)) => {
            Ok(resolve_index(*at, values.len()).and_then(|at| values.get(at)).cloned().unwrap_or(Json::Null))
        }
        (Json::Array(values), Json::Object(key)) => {
            let (start, end) = bounds(key, values.len())?;
            budget.charge_copies((end - start) as u64)?;
            Ok(Json::from(values[start..end].to_vec()))
        }
        (Json::Text(text), Json::Object(key)) => {
            let (start, end) = bounds(key, text.chars().count())?;
            let part = Json::from(text.chars().skip(start).take(end - start).collect::<String>());
            budget.charge(text.size() / SCANNED_PER_STEP + part.width())?;
            Ok(part)
        }
        (Json::Array(values), Json::Array(part)) => {
            budget.charge_copies(values.size())?;
            Ok(functions::indices_of(values, part))
        }
        (Json::Null, Json::Text(_) | Json::Number(_) | Json::Object(_) | Json::Null) => Ok(Json::Null),
        (target, Json::Text(key)) => error(format!("Cannot index {} with string \"{key}\"", target.kind())),
        (target, key) => error(format!("Cannot index {} with {}", target.kind(), key.kind())),
    }
}

/// Indexes an item and extends its path.
///
/// # Errors
/// Fails if the key is invalid, or a path is required and the item has none.
pub(super) fn index_item(budget: &mut Budget, item: Item, key: &Json) -> Result<Item> {
    let location = match item.location {
        ValuePath::Untracked => ValuePath::Untracked,
        ValuePath::At(mut path) => {
            path.push(key.clone());
            ValuePath::At(path)
        }
        ValuePath::Computed => {
            budget.charge(key.size() + item.value.size())?;
            let (key, value) = (key.line(), item.value.line());
            return error(format!("Invalid path expression near attempt to access element {key} of {value}"));
        }
    };
    Ok(Item { value: index(budget, &item.value, key)?, location })
}

/// The elements of an array or object.
///
/// # Errors
/// Fails if the value is not iterable, or a path is required and the item has none.
pub(super) fn parts<'i>(
    budget: &mut Budget,
    item: &'i Item,
) -> Result<impl DoubleEndedIterator<Item = Item> + use<'i>> {
    if !matches!(item.value, Json::Array(_) | Json::Object(_)) {
        budget.charge(item.value.size())?;
        return error(format!("Cannot iterate over {}", item.value.describe()));
    }
    let entries = (0..item.value.width() as usize).filter_map(|at| match &item.value {
        Json::Array(values) => Some((Json::from(at), values.get(at)?.clone())),
        Json::Object(object) => object.get_index(at).map(|(key, value)| (Json::Text(key.clone()), value.clone())),
        _ => None,
    });
    if item.location == ValuePath::Computed {
        budget.charge(item.value.size())?;
        let value = Json::Array(entries.map(|(_, value)| value).collect()).line();
        return error(format!("Invalid path expression near attempt to iterate through {value}"));
    }
    let location = |key: Json| match &item.location {
        ValuePath::At(path) => ValuePath::At(path.iter().cloned().chain([key]).collect()),
        other => other.clone(),
    };
    Ok(entries.map(move |(key, value)| Item { value, location: location(key) }))
}

/// Evaluates a filter as a path expression and returns the paths.
///
/// # Errors
/// Returns an error if the filter fails or is not a path expression.
pub(super) fn paths<'p>(
    run: &mut Interpreter<'p>,
    filter: &'p Filter,
    bindings: &Scope<'p>,
    input: &Json,
) -> Result<Vec<Vec<Json>>> {
    let mut results = Vec::new();
    run.run(filter, bindings, Item { value: input.clone(), location: ValuePath::At(Vec::new()) }, &mut |run, item| {
        match item.location {
            ValuePath::At(path) => {
                run.budget.charge(path.len() as u64)?;
                results.push(path);
                Ok(())
            }
            _ => {
                run.budget.charge(item.value.size())?;
                error(format!("Invalid path expression with result {}", item.value.line()))
            }
        }
    })?;
    Ok(results)
}

/// The value at a path, or null if it is missing.
///
/// # Errors
/// Fails if a value along the path cannot be indexed.
pub(super) fn get(budget: &mut Budget, value: &Json, path: &[Json]) -> Result<Json> {
    budget.charge_copies(path.len() as u64)?;
    let step = |value, key| if value == Json::Null { Ok(Json::Null) } else { index(budget, &value, key) };
    path.iter().try_fold(value.clone(), step)
}

/// Whether `part`, which was read at `keys`, is stored there and could change in place once its container lets go of it.
fn is_worth_releasing(part: &Json, keys: &[Json]) -> bool {
    part.width() > 0 && keys.iter().all(|key| matches!(key, Json::Text(_) | Json::Number(_)))
}

/// Splits off the value at a path, so that it can change in place. The caller has to set or delete that path in the rest.
fn take(budget: &mut Budget, value: Json, path: &[Json]) -> Result<(Json, Json)> {
    let part = get(budget, &value, path)?;
    let rest = if is_worth_releasing(&part, path) { set(budget, value, path, Json::Null)? } else { value };
    Ok((rest, part))
}

/// Sets the value at a path.
///
/// # Errors
/// Fails if the path is invalid for this value.
pub(super) fn set(budget: &mut Budget, mut value: Json, path: &[Json], new: Json) -> Result<Json> {
    budget.check(new.size(), path.len() + new.depth())?;
    let mut parents = Vec::new();
    for key in path {
        let part = index(budget, &value, key)?;
        if is_worth_releasing(&part, std::slice::from_ref(key)) {
            value = set_in(budget, value, key, Json::Null)?;
        }
        parents.push(std::mem::replace(&mut value, part));
    }
    parents.into_iter().zip(path).try_rfold(new, |part, (parent, key)| set_in(budget, parent, key, part))
}

fn set_in(budget: &mut Budget, value: Json, key: &Json, new: Json) -> Result<Json> {
    budget.charge_change(&value)?;
    let value = match (value, key) {
        (Json::Null, Json::Text(_)) => Json::Object(Object::default()),
        (Json::Null, _) => Json::Array(Array::default()),
        (value, _) => value,
    };
    match (value, key) {
        (Json::Object(mut object), Json::Text(key)) => {
            budget.charge(0)?;
            object.insert(key.clone(), new);
            Ok(Json::Object(object))
        }
        (Json::Array(mut values), Json::Number(at)) => {
            let at = resolve_index(*at, values.len()).ok_or("Out of bounds negative array index")?;
            if at > MAX_LENGTH.max(values.len()) {
                return error("Array index too large".to_owned());
            }
            budget.charge_copies(at.saturating_sub(values.len()) as u64)?;
            values.set(at, new);
            Ok(Json::Array(values))
        }
        (Json::Array(values), Json::Object(key)) => {
            let (start, end) = bounds(key, values.len())?;
            let Json::Array(new) = new else {
                return error("A slice of an array can only be assigned another array".to_owned());
            };
            budget.charge_copies((values.len() + new.len()) as u64)?;
            Ok(Json::from([&values[..start], &new[..], &values[end..]].concat()))
        }
        (value, key) => error(format!("Cannot update field at {} index of {}", key.kind(), value.kind())),
    }
}

/// Whether deleting `first` and then `second` is the same as deleting both from their container in one pass.
fn are_siblings(first: &[Json], second: &[Json]) -> bool {
    match (first.split_last(), second.split_last()) {
        (Some((Json::Text(_), a)), Some((Json::Text(_), b))) => a == b,
        (Some((Json::Number(i), a)), Some((Json::Number(j), b))) => a == b && *j >= 0.0 && i.floor() > j.floor(),
        _ => false,
    }
}

/// Deletes the given paths.
///
/// # Errors
/// Fails if a path is invalid.
pub(super) fn delete_paths(budget: &mut Budget, mut value: Json, mut paths: Vec<Vec<Json>>) -> Result<Json> {
    // Delete from the end, so that earlier indices stay valid.
    paths.sort_by(|a, b| compare_lists(b, a, Ordering::Equal));
    for siblings in paths.chunk_by(|a, b| are_siblings(a, b)) {
        let Some((first, parent)) = siblings[0].split_last() else { return Ok(Json::Null) };
        let keys = siblings.iter().filter_map(|path| path.last());
        let container;
        (value, container) = take(budget, value, parent)?;
        budget.charge_change(&container)?;
        budget.charge(container.width() / SCANNED_PER_STEP)?;
        let rest = match (container, first) {
            (Json::Null, _) => continue,
            (Json::Object(object), Json::Text(_)) => {
                let keys: OrderedSet<&Text> =
                    keys.filter_map(|key| if let Json::Text(key) = key { Some(key) } else { None }).collect();
                let mut entries = object.into_inner();
                entries.retain(|key, _| !keys.contains(&key));
                Json::Object(entries.into())
            }
            (Json::Array(values), Json::Number(_)) => {
                let length = values.len();
                let resolve = |key: &Json| if let Json::Number(at) = key { resolve_index(*at, length) } else { None };
                let mut deleted = keys.rev().filter_map(resolve).peekable();
                let values = values.into_inner().into_iter().enumerate();
                Json::Array(values.filter(|(at, _)| deleted.next_if_eq(at).is_none()).map(|(_, value)| value).collect())
            }
            (values @ Json::Array(_), Json::Object(_)) => set_in(budget, values, first, Json::Array(Array::default()))?,
            (Json::Object(_), key) => return error(format!("Cannot delete field at object index of {}", key.kind())),
            (other, key) => return error(format!("Cannot delete field at {} index of {}", key.kind(), other.kind())),
        };
        value = set(budget, value, parent, rest)?;
    }
    Ok(value)
}

/// Applies an assignment operator such as `=`, `|=` or `+=`.
///
/// # Errors
/// Fails if the target is not a path, or the operands are invalid.
pub(super) fn update<'p>(
    run: &mut Interpreter<'p>,
    operator: &str,
    target: &'p Filter,
    new: &'p Filter,
    bindings: &Scope<'p>,
    input: Json,
) -> Result<Vec<Json>> {
    if operator == "|=" {
        return Ok(vec![modify(run, target, new, bindings, input)?]);
    }
    let sign = operator.strip_suffix('=').unwrap_or_default();
    let mut results = Vec::new();
    for (right, mut value) in with_copies(run.eval_all(new, bindings, &input)?, input) {
        for path in paths(run, target, bindings, &value)? {
            let budget = &mut run.budget;
            let (rest, old) = take(budget, value, &path)?;
            budget.meter(|| cost::binary(sign, &old, &right).saturating_add(rest.size()))?;
            let new = match sign {
                "//" if old.is_true() => old,
                "" | "//" => right.clone(),
                sign => operators::binary(budget, sign, old, &right)?,
            };
            value = set(budget, rest, &path, new)?;
        }
        results.push(value);
    }
    Ok(results)
}

/// Applies `|=`. A path for which `new` has no result is deleted.
fn modify<'p>(
    run: &mut Interpreter<'p>,
    target: &'p Filter,
    new: &'p Filter,
    bindings: &Scope<'p>,
    mut value: Json,
) -> Result<Json> {
    // `.[]` visits each key of an object once, so all deletions can wait for one pass at the end.
    let defers = matches!((&value, target), (Json::Object(_), Filter::Iterate(inner)) if **inner == Filter::Identity);
    let mut deleted = Vec::new();
    for path in paths(run, target, bindings, &value)? {
        run.budget.meter(|| value.size())?;
        let (rest, old) = take(&mut run.budget, value, &path)?;
        value = match run.eval_owned(new, bindings, old)?.into_iter().next() {
            Some(new) => set(&mut run.budget, rest, &path, new)?,
            None if defers => {
                deleted.push(path);
                rest
            }
            None => delete_paths(&mut run.budget, rest, vec![path])?,
        };
    }
    delete_paths(&mut run.budget, value, deleted)
}
