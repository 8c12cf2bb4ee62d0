//! Writes a tree as a document in block style, with its aliases expanded.

use super::{Node, Quoting, Value};

/// The text of a mapping, which parses to the same values.
pub(crate) fn write(root: &Node) -> String {
    let mut text = String::new();
    write_children(root, 0, &mut text);
    text
}

fn write_children(node: &Node, depth: usize, text: &mut String) {
    let entries = node.entries().iter().map(|entry| {
        let quoting =
            if entry.key.starts_with(|c: char| c.is_ascii_digit()) { Quoting::Double } else { Quoting::Plain };
        (format!("{}:", scalar(&entry.key, quoting)), &entry.node)
    });
    for (label, child) in entries.chain(node.items().iter().map(|item| ("-".to_owned(), item))) {
        let value = match &*child.value {
            Value::Scalar(value, quoting) => format!(" {}", scalar(value, *quoting)),
            Value::List(items) if items.is_empty() => " []".to_owned(),
            Value::Map(entries) if entries.is_empty() => " {}".to_owned(),
            _ => String::new(),
        };
        text.extend([&"  ".repeat(depth), &label, &value, "\n"]);
        write_children(child, depth + 1, text);
    }
}

/// A plain scalar stays plain if Compose reads it as exactly this text. Anything else gets double quotes.
fn scalar(text: &str, quoting: Quoting) -> String {
    let node = Node::new(1, Value::Scalar(text.to_owned(), quoting));
    let is_plain = quoting == Quoting::Plain
        && text.starts_with(|c: char| c.is_ascii_alphanumeric() || "$/.".contains(c))
        && text.chars().all(|c| c.is_ascii_graphic())
        && !text.ends_with(':')
        && !text.eq_ignore_ascii_case("null")
        && node.scalar().is_some_and(|value| value.to_variable() == text);
    let escape = |c: char| match c {
        '"' | '\\' => format!("\\{c}"),
        '\n' => "\\n".to_owned(),
        _ if c == ' ' || c.is_ascii_graphic() || c.is_alphanumeric() => c.to_string(),
        _ => format!("\\U{:08x}", u32::from(c)),
    };
    if is_plain { text.to_owned() } else { format!("\"{}\"", text.chars().map(escape).collect::<String>()) }
}
