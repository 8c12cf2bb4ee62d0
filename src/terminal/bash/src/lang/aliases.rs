//! Alias expansion. An alias is not expanded again inside its own value, so expansion terminates.

use super::lexer::{TokenKind, begins_command, tokens};
use std::collections::BTreeMap;

/// The maximum nesting of aliases.
const MAX_DEPTH: usize = 10;

/// Expands the aliases in `text`. Text that cannot be tokenized is returned unchanged.
pub fn with_aliases(text: &str, aliases: &BTreeMap<String, String>) -> String {
    expand(text, aliases, &mut Vec::new()).unwrap_or_else(|| text.to_owned())
}

fn expand<'a>(text: &str, aliases: &'a BTreeMap<String, String>, active: &mut Vec<&'a str>) -> Option<String> {
    if aliases.is_empty() || active.len() > MAX_DEPTH {
        return None;
    }
    let tokens = tokens(text, 0, 1).ok()?;
    let (mut out, mut end) = (String::new(), 0);
    let mut expand_next = false;
    for (at, token) in tokens.iter().enumerate() {
        let is_command = expand_next || begins_command(at.checked_sub(1).and_then(|before| tokens.get(before)));
        let TokenKind::Word(word) = &token.kind else { continue };
        let alias = word.plain().filter(|_| is_command).and_then(|name| aliases.get_key_value(name));
        expand_next = false;
        let Some((name, value)) = alias.filter(|(name, _)| !active.contains(&name.as_str())) else { continue };
        active.push(name);
        out.push_str(&text[end..token.start]);
        out.push_str(&expand(value, aliases, active).unwrap_or_else(|| value.clone()));
        active.pop();
        end = token.end;
        // `alias sudo='sudo '`: the next word may be an alias, too.
        expand_next = value.ends_with(' ');
    }
    Some(out + &text[end..])
}
