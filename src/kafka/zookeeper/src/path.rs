//! Validation and manipulation of znode paths (`PathUtils`).

use thiserror::Error;

/// The reason why a path is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum PathError {
    /// The path is empty.
    #[error("Path length must be > 0")]
    Empty,
    /// The path does not start with a slash.
    #[error("Path must start with / character")]
    Relative,
    /// The path ends with a slash.
    #[error("Path must not end with / character")]
    EndsWithSlash,
    /// The path contains an invalid component or character.
    #[error("Invalid path string \"{path}\" caused by {what} @{at}")]
    Inside {
        /// The invalid path.
        path: String,
        /// A description of the problem.
        what: &'static str,
        /// The position, in UTF-16 code units.
        at: usize,
    },
}

/// Validates a znode path.
///
/// # Errors
/// Returns the first problem found.
pub fn check_path(path: &str) -> Result<(), PathError> {
    match path {
        "" => return Err(PathError::Empty),
        "/" => return Ok(()),
        _ if !path.starts_with('/') => return Err(PathError::Relative),
        _ if path.ends_with('/') => return Err(PathError::EndsWithSlash),
        _ => {}
    }
    let invalid = |what, at| Err(PathError::Inside { path: path.to_owned(), what, at });
    let mut at = 1;
    for name in path[1..].split('/') {
        if name.is_empty() {
            return invalid("empty node name specified", at);
        }
        if name == "." || name == ".." {
            return invalid("relative paths not allowed", at + name.len() - 1);
        }
        for character in name.chars() {
            match character {
                '\0' => return invalid("null character not allowed", at),
                '\u{1}'..='\u{1f}' | '\u{7f}'..='\u{9f}' | '\u{e000}'..='\u{f8ff}' | '\u{fff0}'.. => {
                    return invalid("invalid character", at);
                }
                _ => at += character.len_utf16(),
            }
        }
        at += 1;
    }
    Ok(())
}

/// The parent path, or `None` for the root or a string without a slash.
pub fn parent_of(path: &str) -> Option<&str> {
    match path.rfind('/')? {
        0 if path.len() > 1 => Some("/"),
        0 => None,
        slash => Some(&path[..slash]),
    }
}

/// The last component of a path.
pub fn name_of(path: &str) -> &str {
    path.rfind('/').map_or(path, |slash| &path[slash + 1..])
}

/// Joins a parent path and a child name.
pub fn child_of(parent: &str, name: &str) -> String {
    if parent == "/" { format!("/{name}") } else { format!("{parent}/{name}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn validates_paths() {
        let check = |path| check_path(path).map_err(|error| error.to_string());
        let inside = |path, what| Err(format!("Invalid path string \"{path}\" caused by {what}"));
        assert_eq!((check("/"), check("/a/b.c"), check("/...")), (Ok(()), Ok(()), Ok(())));
        assert_eq!(check("a"), Err("Path must start with / character".into()));
        assert_eq!(check("/a/"), Err("Path must not end with / character".into()));
        assert_eq!(check(""), Err("Path length must be > 0".into()));
        assert_eq!(check("/a//b"), inside("/a//b", "empty node name specified @3"));
        assert_eq!(check("/a/./b"), inside("/a/./b", "relative paths not allowed @3"));
        assert_eq!(check("/a/../b"), inside("/a/../b", "relative paths not allowed @4"));
        assert_eq!(check("/a\u{7}"), inside("/a\u{7}", "invalid character @2"));
    }

    #[test]
    fn splits_and_joins_paths() {
        assert_eq!((parent_of("/"), parent_of("/a"), parent_of("/a/b")), (None, Some("/"), Some("/a")));
        assert_eq!((name_of("/a/b"), child_of("/", "a"), child_of("/a", "b")), ("b", "/a".into(), "/a/b".into()));
    }
}
