//! The `getopts` builtin. `OPTIND` is the next argument to parse; setting it to 1 restarts parsing.

use super::super::state::Shell;
use ottla_world::{Context, Fd};

impl Shell {
    pub(super) fn getopts(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let [optstring, name, rest @ ..] = args else {
            self.print(cx, Fd::Stderr, "getopts: usage: getopts optstring name [arg ...]\n");
            return 2;
        };
        let words = if rest.is_empty() { self.variables.positional.clone() } else { rest.to_vec() };
        let index = self.variables.get("OPTIND").and_then(|index| index.parse().ok()).unwrap_or(1).max(1);
        // The offset of the next option letter in its word.
        let offset = if self.getopts_position.0 == index { self.getopts_position.1.max(1) } else { 1 };
        let word = words.get(index - 1).map(String::as_str).unwrap_or_default();
        if word == "--" || !word.starts_with('-') || word.len() < 2 {
            self.getopts_position = (0, 0);
            let end = if word == "--" { index + 1 } else { index };
            return self.store_option(name, "?", None, end, 1);
        }
        let silent = optstring.starts_with(':');
        // The saved offset may not fit if the arguments have changed since the last call.
        let offset = if offset < word.len() && word.is_char_boundary(offset) { offset } else { 1 };
        let option = word[offset..].chars().next().unwrap_or('?');
        let after = offset + option.len_utf8();
        let (next, next_offset) = if after < word.len() { (index, after) } else { (index + 1, 1) };
        self.getopts_position = (next, next_offset);
        let takes_value = optstring.split_once(option).filter(|_| option != ':').map(|(_, rest)| rest.starts_with(':'));
        match takes_value {
            Some(false) => self.store_option(name, &option.to_string(), None, next, 0),
            Some(true) => {
                let inline = Some(&word[after..]).filter(|value| !value.is_empty());
                let value = inline.map(str::to_owned).or_else(|| words.get(index).cloned());
                let next = index + if inline.is_some() { 1 } else { 2 };
                self.getopts_position = (next, 1);
                match value {
                    Some(value) => self.store_option(name, &option.to_string(), Some(value), next, 0),
                    None => {
                        self.invalid_option(cx, name, option, ("option requires an argument", silent, ":"), index + 1)
                    }
                }
            }
            None => self.invalid_option(cx, name, option, ("illegal option", silent, "?"), next),
        }
    }

    fn store_option(&mut self, name: &str, option: &str, value: Option<String>, next: usize, code: u8) -> u8 {
        self.variables.set("OPTIND", next.to_string());
        match value {
            Some(value) => self.variables.set("OPTARG", value),
            None => self.variables.unset("OPTARG"),
        }
        match self.assign(name, option.to_owned()) {
            Ok(()) => code,
            Err(_) => 1,
        }
    }

    /// Handles an unknown option or a missing argument. Prints nothing if the option string starts with `:`.
    fn invalid_option(
        &mut self,
        cx: &mut Context<'_>,
        name: &str,
        option: char,
        (reason, silent, sign): (&str, bool, &str),
        next: usize,
    ) -> u8 {
        if silent {
            return self.store_option(name, sign, Some(option.to_string()), next, 0);
        }
        if self.variables.get("OPTERR") != Some("0") {
            self.print(cx, Fd::Stderr, format!("{}: {reason} -- {option}\n", self.name));
        }
        self.store_option(name, "?", None, next, 0)
    }
}
