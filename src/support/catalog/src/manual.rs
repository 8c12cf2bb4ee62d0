//! Moves the text of a catalogue's `manual.ftl` out of the compiled code, so that the site can download it later.
//!
//! Each message compiles to a key, which `ottla_command::manual_text` resolves.

use crate::{CatalogError, File, code};
use fluent_syntax::{
    ast::{Expression, InlineExpression, Pattern, PatternElement},
    unicode::unescape_unicode_to_string,
};
use std::path::Path;

/// Replaces the manual's messages with the keys `\0CATALOGUE:INDEX`. Returns their texts in that order, translated if possible.
pub(crate) fn extract(
    catalogue: &str,
    english: &mut Vec<File>,
    translated: &mut Vec<File>,
) -> Result<Vec<String>, CatalogError> {
    let take = |files: &mut Vec<File>| {
        Vec::from_iter(files.extract_if(.., |(path, _)| Path::new(path).ends_with("manual.ftl")))
    };
    let (originals, translations) = (take(english), take(translated));
    let translations = code::parse(&translations, str::to_owned)?;
    let (mut keys, mut texts) = (String::new(), Vec::new());
    for (id, original) in code::parse(&originals, str::to_owned)? {
        keys += &format!("{id} = {{\"\\u0000\"}}{catalogue}:{}\n", texts.len());
        let text = plain_text(translations.get(&id).unwrap_or(&original));
        texts.push(text.ok_or_else(|| CatalogError::Message(id, "manual.ftl takes no placeholders".to_owned()))?);
    }
    english.push(("manual.ftl".to_owned(), keys));
    Ok(texts)
}

fn plain_text(pattern: &Pattern<&str>) -> Option<String> {
    let parts = pattern.elements.iter().map(|element| match element {
        PatternElement::TextElement { value } => Some((*value).into()),
        PatternElement::Placeable { expression: Expression::Inline(InlineExpression::StringLiteral { value }) } => {
            Some(unescape_unicode_to_string(value))
        }
        PatternElement::Placeable { .. } => None,
    });
    parts.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(path: &str, text: &str) -> File {
        (path.to_owned(), text.to_owned())
    }

    #[test]
    fn only_the_manual_is_replaced_with_keys() {
        let mut english = vec![file("en/help.ftl", "c = Help\n"), file("en/manual.ftl", "a = One {\"{\"}\nb = Two\n")];
        let mut polish = vec![file("pl/manual.ftl", "b = Dwa\n")];
        assert_eq!(extract("bash", &mut english, &mut polish).unwrap(), ["One {", "Dwa"]);
        let code = code::module(&english, "pl", &polish).unwrap();
        assert!(code.contains(r#"r#b: &str = "\0bash:1";"#) && code.contains(r#"r#c: &str = "Help";"#), "{code}");
    }

    #[test]
    fn a_placeholder_is_an_error() {
        let error = extract("bash", &mut vec![file("manual.ftl", "a = { $x }\n")], &mut Vec::new()).unwrap_err();
        assert_eq!(error.to_string(), "message a: manual.ftl takes no placeholders");
    }
}
