//! The rules for names, with the messages of Avro for Java.

use super::Node;
use crate::Error;

/// Checks the name of a field or an enum symbol, or a type's name without its namespace.
pub(super) fn name(name: &str) -> Result<(), Error> {
    problem(name).map_or(Ok(()), |problem| Err(Error::schema(problem)))
}

/// Checks the aliases and the namespace of a named type. Java does not check the namespace of an alias.
pub(super) fn aliases_and_namespace(node: &Node) -> Result<(), Error> {
    node.aliases.iter().try_for_each(|alias| name(alias.simple()))?;
    let Some(namespace) = node.name.as_ref().and_then(|name| name.namespace()) else { return Ok(()) };
    match namespace.split('.').find_map(|part| Some((part, problem(part)?))) {
        Some((part, problem)) => Err(Error::schema(format!("Namespace part \"{part}\" is invalid: {problem}"))),
        None => Ok(()),
    }
}

fn problem(name: &str) -> Option<String> {
    let mut rest = name.chars();
    match rest.next() {
        None => Some("Empty name".to_owned()),
        Some(first) if class(first) != Class::Letter => Some(format!("Illegal initial character: {name}")),
        Some(_) => rest.any(|c| class(c) == Class::Other).then(|| format!("Illegal character in: {name}")),
    }
}

#[derive(PartialEq, Eq)]
enum Class {
    /// A letter or an underscore.
    Letter,
    Digit,
    Other,
}

/// This accepts a few characters that Java refuses, such as `²`. A stored schema may have them, and must still load.
fn class(c: char) -> Class {
    match c {
        'a'..='z' | 'A'..='Z' | '_' => Class::Letter,
        '0'..='9' => Class::Digit,
        // Java tests UTF-16 code units, so no character above U+FFFF passes.
        '\u{80}'..='\u{ffff}' if c.is_alphabetic() => Class::Letter,
        '\u{80}'..='\u{ffff}' if c.is_numeric() => Class::Digit,
        _ => Class::Other,
    }
}
