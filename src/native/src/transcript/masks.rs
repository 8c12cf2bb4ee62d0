//! The masks of `masks.toml`, which hide output that varies between runs. They are applied in file order, to both expected and
//! actual output.

use fancy_regex::Regex;
use serde::Deserialize;
use thiserror::Error;

/// An error in `masks.toml`.
#[derive(Debug, Error)]
pub enum MaskError {
    /// The TOML is invalid or has the wrong structure.
    #[error("{0}")]
    Toml(#[from] toml::de::Error),
    /// A regular expression is invalid.
    #[error("{regex}: {reason}")]
    Regex {
        /// The expression.
        regex: String,
        /// The parser's error message.
        reason: String,
    },
}

#[derive(Deserialize)]
struct File {
    mask: Vec<Entry>,
}

#[derive(Deserialize)]
struct Entry {
    regex: String,
    replace: String,
    #[serde(default)]
    drop_line_if_empty: bool,
}

struct Mask {
    regex: Regex,
    replace: String,
    drop_line_if_empty: bool,
}

/// The compiled masks, in file order.
pub struct Masks(Vec<Mask>);

impl Masks {
    /// Parses `masks.toml`.
    ///
    /// # Errors
    /// The TOML or a regular expression is invalid.
    pub fn parse(text: &str) -> Result<Masks, MaskError> {
        let file: File = toml::from_str(text)?;
        let mask = |entry: Entry| {
            let regex = Regex::new(&entry.regex)
                .map_err(|e| MaskError::Regex { regex: entry.regex.clone(), reason: e.to_string() })?;
            // `$1T` would refer to a group named `1T`, so rewrite it as `${1}T`.
            let replace = braced(&entry.replace);
            Ok(Mask { regex, replace, drop_line_if_empty: entry.drop_line_if_empty })
        };
        file.mask.into_iter().map(mask).collect::<Result<_, _>>().map(Masks)
    }

    /// Applies the masks to a line. Returns `None` if a mask drops it.
    pub fn apply(&self, line: &str) -> Option<String> {
        let mut text = line.to_owned();
        for mask in &self.0 {
            if !mask.regex.is_match(&text).unwrap_or(false) {
                continue;
            }
            text = mask.regex.replace_all(&text, mask.replace.as_str()).into_owned();
            if mask.drop_line_if_empty && text.is_empty() {
                return None;
            }
        }
        Some(text)
    }
}

fn braced(replace: &str) -> String {
    let mut out = String::new();
    let mut chars = replace.chars().peekable();
    while let Some(c) = chars.next() {
        out.push(c);
        if c == '$' && chars.peek().is_some_and(char::is_ascii_digit) {
            let digit = chars.next().unwrap_or('0');
            out.push_str(&format!("{{{digit}}}"));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_id_mask_hides_ids_but_not_names_of_the_same_length() {
        let masks = Masks::parse(include_str!("../../../../tests/transcripts/masks.toml")).unwrap();
        for id in ["Lqk59iCVQROhcK_HkxOqkg", "AAAAAAAAAAAAAAAAAAAAAA", "-3fZ0aHxT1u9bQ_7mWc2Lw"] {
            assert_eq!(masks.apply(&format!("TopicId: {id}")).as_deref(), Some("TopicId: ID22"));
        }
        let names =
            ["ClassNotFoundException", "describeResourceConfig", "--reassignment-missing", "OFFSET_COMMIT_METADATA"];
        for name in names {
            assert_eq!((name.len(), masks.apply(name).as_deref()), (22, Some(name)));
        }
    }

    #[test]
    fn masks_apply_in_order_and_drop_lines() {
        let text = r#"
            [[mask]]
            regex = '\d+ms'
            replace = "MS"
            [[mask]]
            regex = '^(a)MS$'
            replace = "$1b"
            [[mask]]
            regex = '^\s+at .*$'
            replace = ""
            drop_line_if_empty = true
        "#;
        let masks = Masks::parse(text).unwrap();
        assert_eq!(masks.apply("a12ms").as_deref(), Some("ab"));
        assert_eq!(masks.apply("  at x.y(Z)"), None);
        assert_eq!(masks.apply("").as_deref(), Some(""));
    }
}
