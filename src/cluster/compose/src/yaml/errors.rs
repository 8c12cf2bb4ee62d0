//! Names the cause of a syntax error. No message quotes the text, which may hold passwords.

use super::{Node, Quoting, indentation, is_content, line_number};
use crate::{
    ComposeError,
    limits::{MAX_DEPTH, exceeded},
    messages::msg,
};
use granit_parser::{ErrorKind, ScanError};

/// Whether a character looks like a space, or like nothing, but is ordinary text to YAML.
pub(crate) fn is_special_space(c: char) -> bool {
    !c.is_ascii() && (c.is_whitespace() || matches!(c, '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}'))
}

/// Replaces an error with its likely cause if a line has a special space where YAML needs a space. Such a line can give
/// almost any error, on a later line too.
pub(crate) fn blame_special_space(text: &str, error: ComposeError) -> ComposeError {
    let is_affected = |line: &str| {
        let content = line.trim_start_matches([' ', '\t', '-']);
        let after_key = content.split_once(':').map_or("", |(_, rest)| rest.trim_start_matches(' '));
        content.starts_with(is_special_space) || (!content.starts_with('#') && after_key.starts_with(is_special_space))
    };
    match (&error, text.lines().position(is_affected)) {
        (ComposeError::Invalid { .. }, Some(index)) => {
            ComposeError::invalid(line_number(index), msg!(yaml_special_space))
        }
        _ => error,
    }
}

/// Rejects control characters, as Compose does. The parser would take some of them for the end of the text or of a line.
pub(super) fn check_characters(text: &str) -> Result<(), ComposeError> {
    match text.split('\n').position(|line| line.contains(|c: char| c.is_ascii_control() && c != '\t')) {
        Some(index) => Err(ComposeError::invalid(line_number(index), msg!(yaml_control_character))),
        None => Ok(()),
    }
}

/// Rejects a tab before the first token of a line. The parser allows some that Compose does not.
pub(super) fn check_indentation(text: &str, children: &[Node]) -> Result<(), ComposeError> {
    for child in children.iter().filter(|child| !child.is_null()) {
        let before = text.get(..child.use_span().start).unwrap_or_default();
        let rest = before.trim_end_matches([' ', '\t']);
        if rest.ends_with('\n') && before[rest.len()..].contains('\t') && child.quoting() != Quoting::Block {
            return Err(ComposeError::invalid(child.line, msg!(yaml_tab)));
        }
    }
    Ok(())
}

pub(super) fn explain(text: &str, error: &ScanError, last_line: u32) -> ComposeError {
    let lines: Vec<&str> = text.lines().collect();
    let line = line_number(error.marker().line().saturating_sub(1)).min(last_line);
    let index = line as usize - 1;
    let content = lines.get(index).copied().unwrap_or_default();
    let message = match error.kind() {
        ErrorKind::RecursionLimitExceeded => return exceeded(msg!(limit_depth, limit = MAX_DEPTH)),
        _ if content[..indentation(content)].contains('\t') => msg!(yaml_tab),
        ErrorKind::TabNotAllowed
        | ErrorKind::TabInBlockIndentation
        | ErrorKind::TabInIndentation
        | ErrorKind::TabInPlainScalar
        | ErrorKind::TabAtBlockScalarStart => {
            // The parser may point at the start of the value that the line with the tab would continue.
            let has_tab = |line: &&str| line[..indentation(line)].contains('\t');
            let found = lines.iter().skip(index).position(has_tab).map_or(line, |ahead| line_number(index + ahead));
            return ComposeError::invalid(found, msg!(yaml_tab));
        }
        ErrorKind::UnknownAnchor => msg!(yaml_unknown_anchor),
        ErrorKind::UnclosedQuotedScalar
        | ErrorKind::InvalidQuotedScalarIndent
        | ErrorKind::InvalidTrailingSingleQuotedScalar
        | ErrorKind::InvalidTrailingDoubleQuotedScalar => {
            let open = lines.iter().take(index + 1).rposition(|line| has_open_quote(line));
            let first = lines.iter().take(index).position(|line| has_open_quote(line));
            return ComposeError::invalid(first.or(open).map_or(line, line_number), msg!(yaml_quote));
        }
        ErrorKind::UnknownQuotedScalarEscape | ErrorKind::InvalidQuotedScalarHexEscape => {
            msg!(yaml_escape)
        }
        ErrorKind::UnclosedFlowCollection { .. }
        | ErrorKind::MismatchedFlowCollectionEnd { .. }
        | ErrorKind::MisplacedFlowCollectionEnd
        | ErrorKind::ExpectedFlowMappingSeparator
        | ErrorKind::ExpectedFlowSequenceSeparator
        | ErrorKind::BlockEntryInFlowCollection => msg!(yaml_bracket),
        _ => return explain_layout(&lines, index),
    };
    ComposeError::invalid(line, message)
}

/// Explains an error from the shape of its line and of the lines above it.
fn explain_layout(lines: &[&str], index: usize) -> ComposeError {
    let at = |index: usize, message: &str| ComposeError::invalid(line_number(index), message);
    let line = lines.get(index).copied().unwrap_or_default();
    let mut above = lines.iter().copied().enumerate().take(index).rev().filter(|(_, line)| is_content(line));
    if line.trim_start().starts_with("```") {
        return at(index, msg!(yaml_code_fence));
    }
    let Some((previous_index, previous)) = above.next() else { return at(index, msg!(yaml_syntax)) };
    let parent = above.find(|(_, line)| indentation(line) < indentation(previous));
    let is_first_child =
        parent.is_some_and(|(parent, _)| !lines[parent + 1..previous_index].iter().any(|l| is_content(l)));
    if !is_item(previous) && !is_key(previous) && is_first_child && indentation(previous) == indentation(line) {
        return at(previous_index, msg!(yaml_not_an_entry));
    }
    if is_content(line) && !is_item(line) && !is_key(line) {
        return at(index, msg!(yaml_not_an_entry));
    }
    if indentation(line) == indentation(previous) {
        let is_mixed = is_item(line) != is_item(previous);
        return at(index, if is_mixed { msg!(yaml_list_and_map) } else { msg!(yaml_syntax) });
    }
    at(index, msg!(yaml_indentation))
}

fn is_item(line: &str) -> bool {
    line.trim() == "-" || line.trim_start().starts_with("- ")
}

fn is_key(line: &str) -> bool {
    line.contains(": ") || line.trim_end().ends_with(':')
}

/// Whether the value on a line starts with a quote that the line does not close.
fn has_open_quote(line: &str) -> bool {
    let content = line.trim_start_matches([' ', '-']);
    let value = if content.starts_with(['"', '\'']) { content } else { content.split_once(": ").map_or("", |it| it.1) };
    let mut chars = value.trim_start().chars();
    !content.starts_with('#') && chars.next().is_some_and(|first| "\"'".contains(first) && !chars.any(|c| c == first))
}
