//! Shell variables, arrays and their attributes. Children inherit the exported scalars.

use crate::lang::escaped;
use ottla_collections::OrderedMap;
use ottla_command::{catalogue::Catalogue, program::Environment};
use std::{fmt, rc::Rc};

/// The value of a variable. Copies share their contents, because every subshell copies all variables.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Value {
    /// Declared but not assigned.
    #[default]
    None,
    /// A scalar.
    Text(Rc<String>),
    /// An indexed array.
    Indexed(Rc<OrderedMap<i64, String>>),
    /// An associative array, in bash's hash order.
    Associative(Rc<OrderedMap<(u32, String), String>>),
}

/// A variable's value and attributes.
#[derive(Clone, Debug, Default)]
pub(super) struct Variable {
    value: Value,
    exported: bool,
    readonly: bool,
    /// `declare -i`: assigned values are evaluated as arithmetic.
    pub(super) integer: bool,
    /// Converts assigned values to uppercase (`true`) or lowercase (`false`).
    uppercase: Option<bool>,
    /// `declare -n`: a nameref.
    reference: bool,
}

/// The attributes that `declare` sets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Attributes {
    pub(super) readonly: bool,
    pub(super) integer: bool,
    pub(super) uppercase: Option<bool>,
    pub(super) reference: bool,
}

/// The maximum length of a nameref chain.
const MAX_REFERENCES: usize = 8;

/// The shell's variables.
#[derive(Clone, Default)]
pub(super) struct Variables {
    map: OrderedMap<String, Variable>,
    /// The positional parameters `$1`, `$2`, …
    pub(super) positional: Vec<String>,
    /// The command catalogue, which children inherit with the environment.
    pub(super) catalogue: Catalogue,
    /// Whether any nameref has been declared.
    has_references: bool,
}

/// Omits the catalogue, which is not state; see [`Environment`].
impl fmt::Debug for Variables {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Variables").field("map", &self.map).field("positional", &self.positional).finish()
    }
}

/// A key's bucket in bash's 1024-bucket hash table, which determines iteration order.
fn bucket(name: &str) -> u32 {
    let hash = name.bytes().fold(2_166_136_261u32, |hash, byte| hash.wrapping_mul(16_777_619) ^ u32::from(byte));
    hash % 1024
}

impl Variables {
    pub(super) fn new(env: Environment) -> Variables {
        let exported = |(name, value)| {
            (name, Variable { value: Value::Text(Rc::new(value)), exported: true, ..Variable::default() })
        };
        let map = env.variables.into_iter().map(exported).collect();
        Variables { map, positional: Vec::new(), catalogue: env.catalogue, has_references: false }
    }

    /// Follows namerefs to the target variable's name.
    pub(super) fn resolve_nameref(&self, name: &str) -> String {
        let mut name = name.to_owned();
        if !self.has_references {
            return name;
        }
        for _ in 0..MAX_REFERENCES {
            match self.map.get(&name) {
                Some(Variable { reference: true, value: Value::Text(target), .. }) => name.clone_from(target),
                _ => break,
            }
        }
        name
    }

    /// A variable's value, or element 0 of an array.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.member(name, "0")
    }

    /// An array element. A scalar acts as element 0.
    pub(super) fn member(&self, name: &str, index: &str) -> Option<&str> {
        match &self.map.get(&self.resolve_nameref(name))?.value {
            Value::None => None,
            Value::Text(text) => (index == "0").then_some(text.as_str()),
            Value::Associative(members) => members.get(&(bucket(index), index.to_owned())).map(String::as_str),
            Value::Indexed(members) => {
                let index = index.parse::<i64>().ok()?;
                let from_end = members.last_key_value().map_or(0, |(last, _)| last + 1);
                members.get(&if index < 0 { from_end + index } else { index }).map(String::as_str)
            }
        }
    }

    /// An array's keys and values. A scalar acts as a one-element array.
    pub(super) fn members(&self, name: &str) -> Vec<(String, String)> {
        match self.map.get(&self.resolve_nameref(name)).map(|variable| &variable.value) {
            None | Some(Value::None) => Vec::new(),
            Some(Value::Text(text)) => vec![("0".to_owned(), text.to_string())],
            Some(Value::Indexed(members)) => members.iter().map(|(at, text)| (at.to_string(), text.clone())).collect(),
            Some(Value::Associative(members)) => {
                members.iter().map(|((_, name), text)| (name.clone(), text.clone())).collect()
            }
        }
    }

    /// The number of elements. A scalar acts as a one-element array.
    pub(super) fn member_count(&self, name: &str) -> usize {
        match self.map.get(&self.resolve_nameref(name)).map(|variable| &variable.value) {
            None | Some(Value::None) => 0,
            Some(Value::Text(_)) => 1,
            Some(Value::Indexed(members)) => members.len(),
            Some(Value::Associative(members)) => members.len(),
        }
    }

    /// The index at which `+=(…)` appends.
    pub(super) fn next_index(&self, name: &str) -> i64 {
        let last = match self.map.get(&self.resolve_nameref(name)).map(|variable| &variable.value) {
            None | Some(Value::None) => None,
            Some(Value::Text(_)) => Some(0),
            Some(Value::Indexed(members)) => members.last_key_value().map(|(last, _)| *last),
            Some(Value::Associative(members)) => members.last_key_value().and_then(|((_, last), _)| last.parse().ok()),
        };
        last.map_or(0, |last| last.saturating_add(1))
    }

    /// The text of a scalar, or of the element `key` of an associative array, for appending in place. `None` if it is unset,
    /// or if an attribute restricts or converts assignments.
    pub(super) fn text_mut(&mut self, name: &str, key: Option<&str>) -> Option<&mut String> {
        let variable = self.map.get_mut(&self.resolve_nameref(name))?;
        if variable.readonly || variable.integer || variable.uppercase.is_some() {
            return None;
        }
        match (&mut variable.value, key) {
            (Value::Text(text), None) => Some(Rc::make_mut(text)),
            (Value::Associative(members), Some(key)) => Rc::make_mut(members).get_mut(&(bucket(key), key.to_owned())),
            _ => None,
        }
    }

    /// Whether the variable is an associative array.
    pub(super) fn is_associative(&self, name: &str) -> bool {
        matches!(self.map.get(&self.resolve_nameref(name)), Some(Variable { value: Value::Associative(_), .. }))
    }

    pub(super) fn is_readonly(&self, name: &str) -> bool {
        self.map.get(&self.resolve_nameref(name)).is_some_and(|variable| variable.readonly)
    }

    pub(super) fn is_integer(&self, name: &str) -> bool {
        self.map.get(&self.resolve_nameref(name)).is_some_and(|variable| variable.integer)
    }

    /// Sets a variable, or element 0 of an array.
    pub(super) fn set(&mut self, name: &str, value: impl Into<String>) {
        let name = self.resolve_nameref(name);
        let variable = self.map.entry(name.clone()).or_default();
        let value = variable.apply_case(value.into());
        match variable.value {
            Value::None | Value::Text(_) => variable.value = Value::Text(Rc::new(value)),
            Value::Indexed(_) | Value::Associative(_) => self.set_element(&name, "0", value),
        }
    }

    /// Sets an element, converting a scalar to an array.
    pub(super) fn set_element(&mut self, name: &str, index: &str, text: String) {
        let variable = self.map.entry(self.resolve_nameref(name)).or_default();
        let text = variable.apply_case(text);
        if let Value::None | Value::Text(_) = variable.value {
            let first = match std::mem::take(&mut variable.value) {
                Value::Text(text) => Some((0, Rc::unwrap_or_clone(text))),
                _ => None,
            };
            variable.value = Value::Indexed(Rc::new(first.into_iter().collect()));
        }
        match &mut variable.value {
            Value::Associative(members) => drop(Rc::make_mut(members).insert((bucket(index), index.to_owned()), text)),
            Value::Indexed(members) => {
                let index = index.parse::<i64>().unwrap_or(0);
                let from_end = members.last_key_value().map_or(0, |(last, _)| last + 1);
                Rc::make_mut(members).insert(if index < 0 { (from_end + index).max(0) } else { index }, text);
            }
            Value::None | Value::Text(_) => {}
        }
    }

    /// Assigns an indexed array.
    pub(super) fn set_array(&mut self, name: &str, members: impl IntoIterator<Item = String>) {
        let members = Rc::new((0..).zip(members).collect());
        self.map.entry(self.resolve_nameref(name)).or_default().value = Value::Indexed(members);
    }

    /// Removes all elements.
    pub(super) fn clear(&mut self, name: &str) {
        if let Some(variable) = self.map.get_mut(&self.resolve_nameref(name)) {
            variable.value = match variable.value {
                Value::Associative(_) => Value::Associative(Rc::default()),
                _ => Value::None,
            };
        }
    }

    /// Makes the variable an associative or indexed array, unless it already has that type. A scalar becomes element 0.
    pub(super) fn make_array(&mut self, name: &str, associative: bool) {
        let variable = self.map.entry(self.resolve_nameref(name)).or_default();
        match (&variable.value, associative) {
            (Value::Associative(_), true) | (Value::Indexed(_), false) => {}
            (Value::Text(text), true) => {
                let first = ((bucket("0"), "0".to_owned()), text.to_string());
                variable.value = Value::Associative(Rc::new(std::iter::once(first).collect()));
            }
            (Value::Text(text), false) => {
                variable.value = Value::Indexed(Rc::new(std::iter::once((0, text.to_string())).collect()))
            }
            (_, true) => variable.value = Value::Associative(Rc::default()),
            (_, false) => variable.value = Value::Indexed(Rc::default()),
        }
    }

    /// Creates the variable if necessary and adds attributes.
    pub(super) fn declare(&mut self, name: &str, attributes: Attributes) {
        self.has_references |= attributes.reference;
        let variable = self.map.entry(name.to_owned()).or_default();
        variable.readonly |= attributes.readonly;
        variable.integer |= attributes.integer;
        variable.reference |= attributes.reference;
        variable.uppercase = attributes.uppercase.or(variable.uppercase);
    }

    /// Sets the read-only flag and returns its previous value.
    pub(super) fn set_readonly(&mut self, name: &str, readonly: bool) -> bool {
        let name = self.resolve_nameref(name);
        self.map.get_mut(&name).is_some_and(|variable| std::mem::replace(&mut variable.readonly, readonly))
    }

    /// The variable names with this prefix.
    pub(super) fn names(&self, prefix: &str) -> Vec<String> {
        self.map.keys().filter(|name| name.starts_with(prefix)).cloned().collect()
    }

    pub(super) fn export(&mut self, name: &str) {
        self.map.entry(self.resolve_nameref(name)).or_default().exported = true;
    }

    /// Removes the export attribute (`export -n`).
    pub(super) fn unexport(&mut self, name: &str) {
        if let Some(variable) = self.map.get_mut(name) {
            variable.exported = false;
        }
    }

    pub(super) fn unset(&mut self, name: &str) {
        self.map.remove(&self.resolve_nameref(name));
    }

    pub(super) fn unset_element(&mut self, name: &str, index: &str) {
        match self.map.get_mut(&self.resolve_nameref(name)).map(|variable| &mut variable.value) {
            Some(Value::Associative(members)) => drop(Rc::make_mut(members).remove(&(bucket(index), index.to_owned()))),
            Some(Value::Indexed(members)) => {
                drop(index.parse().ok().and_then(|index: i64| Rc::make_mut(members).remove(&index)))
            }
            _ => {}
        }
    }

    /// A copy of a variable, for restoring later.
    pub(super) fn saved(&self, name: &str) -> Option<Variable> {
        self.map.get(name).cloned()
    }

    pub(super) fn restore(&mut self, name: &str, variable: Option<Variable>) {
        match variable {
            Some(variable) => drop(self.map.insert(name.to_owned(), variable)),
            None => drop(self.map.remove(name)),
        }
    }

    /// The environment for a child process.
    pub(super) fn exported(&self) -> Environment {
        let text = |(name, variable): (&String, &Variable)| match &variable.value {
            Value::Text(text) if variable.exported => Some((name.clone(), text.to_string())),
            _ => None,
        };
        Environment { variables: self.map.iter().filter_map(text).collect(), catalogue: self.catalogue }
    }

    /// All variables as `set` prints them.
    pub(super) fn rows(&self) -> String {
        let row = |(name, variable): (&String, &Variable)| {
            let text = match &variable.value {
                Value::None => return String::new(),
                Value::Text(text) => quote_if_needed(text),
                _ => variable.members(),
            };
            format!("{name}={text}\n")
        };
        self.map.iter().map(row).collect()
    }

    /// Formats one variable as `declare -p` does. Without a name, formats all variables, or only the exported ones if
    /// `exported`.
    pub(super) fn format_declarations(&self, name: Option<&str>, exported: bool) -> Option<String> {
        let row = |(name, variable): (&String, &Variable)| {
            let value = match &variable.value {
                Value::None => String::new(),
                Value::Text(text) => format!("={}", double_quote(text)),
                _ => format!("={}", variable.members()),
            };
            format!("declare -{} {name}{value}\n", variable.letters())
        };
        match name {
            Some(name) => self.map.get_key_value(name).map(row),
            None => Some(self.map.iter().filter(|(_, variable)| !exported || variable.exported).map(row).collect()),
        }
    }

    /// A variable's attributes, as `declare` option letters.
    pub(super) fn attributes(&self, name: &str) -> String {
        let letters = self.map.get(&self.resolve_nameref(name)).map(Variable::letters).unwrap_or_default();
        letters.replace('-', "")
    }
}

impl Variable {
    /// Applies the case attribute to a value.
    fn apply_case(&self, value: String) -> String {
        match self.uppercase {
            None => value,
            Some(true) => value.to_uppercase(),
            Some(false) => value.to_lowercase(),
        }
    }

    fn letters(&self) -> String {
        let letters = [
            ('a', matches!(self.value, Value::Indexed(_))),
            ('A', matches!(self.value, Value::Associative(_))),
            ('i', self.integer),
            ('n', self.reference),
            ('r', self.readonly),
            ('x', self.exported),
            ('l', self.uppercase == Some(false)),
            ('u', self.uppercase == Some(true)),
        ];
        let set: String = letters.into_iter().filter(|(_, is)| *is).map(|(letter, _)| letter).collect();
        if set.is_empty() { "-".to_owned() } else { set }
    }

    /// Formats an array as a shell literal.
    fn members(&self) -> String {
        match &self.value {
            Value::Indexed(members) => {
                let members: Vec<String> =
                    members.iter().map(|(at, text)| format!("[{at}]={}", double_quote(text))).collect();
                format!("({})", members.join(" "))
            }
            Value::Associative(members) => {
                let member = |((_, name), text): (&(u32, String), &String)| {
                    let plain = name.chars().all(|c| c.is_alphanumeric() || "_-./:@%+,".contains(c));
                    format!("[{}]={} ", if plain { name.clone() } else { double_quote(name) }, double_quote(text))
                };
                format!("({})", members.iter().map(member).collect::<String>())
            }
            Value::None | Value::Text(_) => String::new(),
        }
    }
}

/// Quotes a value as `declare -p` does: in double quotes, or as `$'…'` if it has control characters.
pub(super) fn double_quote(text: &str) -> String {
    if text.contains(char::is_control) {
        return escaped(text);
    }
    let escape = |c: char| ['"', '$', '`', '\\'].contains(&c).then_some('\\').into_iter().chain([c]);
    format!("\"{}\"", text.chars().flat_map(escape).collect::<String>())
}

/// Quotes a value as `set` does, only where necessary.
fn quote_if_needed(text: &str) -> String {
    let plain = |c: char| c.is_alphanumeric() || "_-./:=@%+,#~^{}[]".contains(c);
    match text {
        _ if text.contains(char::is_control) => escaped(text),
        _ if text.chars().all(plain) => text.to_owned(),
        _ => format!("'{}'", text.replace('\'', r"'\''")),
    }
}
