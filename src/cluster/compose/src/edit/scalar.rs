//! Writes a new value for a scalar, and keeps what it can of the old one: its variables, its quotes and its lines.

use super::splice::replace;
use crate::{
    file::{Scope, token_length},
    yaml::{Node, Quoting},
};

/// Escapes `$`, so that Compose's interpolation gives back `value`. A text before interpolation is called a template here.
pub(super) fn escape(value: &str) -> String {
    value.replace('$', "$$")
}

/// A part of a template: a variable or a character, as it is written and as it expands.
struct Piece<'a> {
    written: &'a str,
    value: String,
}

impl Piece<'_> {
    fn is_variable(&self) -> bool {
        self.written.starts_with('$')
    }
}

/// A template for `value` that keeps the variables of `old` in the parts that do not change.
pub(super) fn reuse_variables(old: &str, value: &str, scope: &mut Scope<'_>) -> String {
    if !old.contains('$') {
        return escape(value);
    }
    let (mut pieces, mut rest) = (Vec::new(), old.trim_end());
    while let Some(first) = rest.chars().next() {
        let (written, after) = rest.split_at(if first == '$' { token_length(rest) } else { first.len_utf8() });
        pieces.push(Piece { written, value: scope.expand(written, 1).unwrap_or_default() });
        rest = after;
    }
    let items: Vec<&[Piece<'_>]> = pieces.split(|piece| piece.written == ",").collect();
    if pieces.iter().any(|piece| piece.is_variable() && piece.value.contains(',')) {
        return keep_ends(&pieces, value);
    }
    let values: Vec<String> =
        items.iter().map(|item| item.iter().map(|piece| piece.value.as_str()).collect()).collect();
    let new_items = value.split(',').enumerate().map(|(index, new)| {
        let same = values.iter().position(|old| old == new).unwrap_or(index);
        keep_ends(items.get(same).copied().unwrap_or_default(), new)
    });
    new_items.collect::<Vec<_>>().join(",")
}

/// A template for `value` that reuses the pieces that match its start and its end. A variable is not reused if it would become
/// part of a longer word, as `10.0.0.1` would in `10.0.0.12`.
fn keep_ends(pieces: &[Piece<'_>], value: &str) -> String {
    let fits = |piece: &Piece<'_>, neighbour: Option<char>, old_neighbour: Option<char>| {
        let is_whole = neighbour == old_neighbour || neighbour.is_none_or(|c| !c.is_alphanumeric());
        !piece.is_variable() || (is_whole && (neighbour == old_neighbour || !piece.value.is_empty()))
    };
    let (mut start, mut end, mut middle) = (0, pieces.len(), value);
    while let Some(piece) = pieces.get(start)
        && let Some(rest) = middle.strip_prefix(&piece.value)
        && fits(piece, rest.chars().next(), pieces.get(start + 1).and_then(|next| next.value.chars().next()))
    {
        (start, middle) = (start + 1, rest);
    }
    while let [.., piece] = &pieces[start..end]
        && let Some(rest) = middle.strip_suffix(&piece.value)
        && !(piece.is_variable() && piece.value.is_empty())
        && fits(piece, rest.chars().next_back(), pieces[..end - 1].last().and_then(|it| it.value.chars().next_back()))
    {
        (end, middle) = (end - 1, rest);
    }
    let written = |pieces: &[Piece<'_>]| pieces.iter().map(|piece| piece.written).collect::<String>();
    written(&pieces[..start]) + &escape(middle) + &written(&pieces[end..])
}

/// Candidate versions of the file with the scalar `node` set to `template`, with the smallest change first.
pub(super) fn rewrite(text: &str, node: &Node, template: &str) -> Vec<String> {
    let written = &text[node.span.clone()];
    let within_lines =
        node.text().filter(|_| written.contains('\n')).and_then(|old| patch(written, node.quoting(), old, template));
    let whole = [quote(template, node.quoting()), quote(template, Quoting::Double)];
    within_lines.into_iter().chain(whole).map(|new| replace(text, node.span.clone(), &new)).collect()
}

/// Replaces only the differing part of a scalar that spans several lines. YAML's line folding changes only white space, so the
/// part is located by counting the other characters.
fn patch(written: &str, quoting: Quoting, old: &str, new: &str) -> Option<String> {
    let (old, new) = (old.trim_end(), new.trim_end());
    let same = |pair: &(char, char)| pair.0 == pair.1;
    let start: usize = old.chars().zip(new.chars()).take_while(same).map(|(c, _)| c.len_utf8()).sum();
    let ends = old[start..].chars().rev().zip(new[start..].chars().rev());
    let end: usize = ends.take_while(same).map(|(c, _)| c.len_utf8()).sum();
    let visible: Vec<(usize, char)> = written.char_indices().filter(|(_, c)| !c.is_whitespace()).collect();
    let quotes = usize::from(matches!(quoting, Quoting::Single | Quoting::Double));
    let locate = |offset: usize| {
        let count = quotes + old[..offset].chars().filter(|c| !c.is_whitespace()).count();
        let after_previous = count.checked_sub(1).and_then(|index| visible.get(index)).map(|(at, c)| at + c.len_utf8());
        let at_next = visible.get(count).map(|(at, _)| *at);
        if old[..offset].ends_with(char::is_whitespace) { at_next } else { after_previous.or(at_next) }
    };
    let (from, to) = (locate(start)?, locate(old.len() - end)?);
    (from <= to).then(|| replace(written, from..to, &new[start..new.len() - end]))
}

/// Writes a value with these quotes, or with double quotes if it needs them.
pub(super) fn quote(value: &str, quoting: Quoting) -> String {
    // Without quotes, older versions of Compose read these as booleans or null.
    let is_keyword =
        ["true", "false", "yes", "no", "on", "off", "null"].iter().any(|it| value.eq_ignore_ascii_case(it));
    let is_fraction = value.contains('.') && value.chars().all(|c| c.is_ascii_digit() || c == '.');
    let is_plain = value.starts_with(|c: char| c.is_ascii_alphanumeric() || "$/._".contains(c))
        && !(is_keyword || is_fraction || value.ends_with([':', ' ']) || value.contains(": ") || value.contains(" #"));
    match quoting {
        _ if value.contains(char::is_control) => {}
        Quoting::Plain if is_plain => return value.to_owned(),
        Quoting::Single => return format!("'{}'", value.replace('\'', "''")),
        Quoting::Block => return value.to_owned(),
        _ => {}
    }
    let escaped = value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").replace('\t', "\\t");
    format!("\"{escaped}\"")
}
