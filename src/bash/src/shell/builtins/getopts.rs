//! The `getopts` builtin. `OPTIND` is the next argument to parse; setting it to 1 restarts parsing.

use super::super::state::Shell;
use ottla_world::{Context, Fd};

impl Shell {
    pub(super) fn getopts(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let [known, name, rest @ ..] = args else {
            self.print(cx, Fd::Stderr, "getopts: usage: getopts optstring name [arg ...]\n");
            return 2;
        };
        let words = if rest.is_empty() { self.variables.positional.clone() } else { rest.to_vec() };
        let index = self.variables.get("OPTIND").and_then(|index| index.parse().ok()).unwrap_or(1).max(1);
        // The offset of the next option letter in its word.
        let letter = if self.option_at.0 == index { self.option_at.1.max(1) } else { 1 };
        let word = words.get(index - 1).map(String::as_str).unwrap_or_default();
        if word == "--" || !word.starts_with('-') || word.len() < 2 {
            self.option_at = (0, 0);
            let end = if word == "--" { index + 1 } else { index };
            return self.option_found(name, "?", None, end, 1);
        }
        let silent = known.starts_with(':');
        let option = word[letter..].chars().next().unwrap_or('?');
        let after = letter + option.len_utf8();
        let (next, within) = if after < word.len() { (index, after) } else { (index + 1, 1) };
        self.option_at = (next, within);
        let takes = known.split_once(option).filter(|_| option != ':').map(|(_, rest)| rest.starts_with(':'));
        match takes {
            Some(false) => self.option_found(name, &option.to_string(), None, next, 0),
            Some(true) => {
                let inline = Some(&word[after..]).filter(|value| !value.is_empty());
                let value = inline.map(str::to_owned).or_else(|| words.get(index).cloned());
                let next = index + if inline.is_some() { 1 } else { 2 };
                self.option_at = (next, 1);
                match value {
                    Some(value) => self.option_found(name, &option.to_string(), Some(value), next, 0),
                    None => {
                        self.option_wrong(cx, name, option, ("option requires an argument", silent, ":"), index + 1)
                    }
                }
            }
            None => self.option_wrong(cx, name, option, ("illegal option", silent, "?"), next),
        }
    }

    fn option_found(&mut self, name: &str, option: &str, value: Option<String>, next: usize, code: u8) -> u8 {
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
    fn option_wrong(
        &mut self,
        cx: &mut Context<'_>,
        name: &str,
        option: char,
        (why, silent, sign): (&str, bool, &str),
        next: usize,
    ) -> u8 {
        if silent {
            return self.option_found(name, sign, Some(option.to_string()), next, 0);
        }
        if self.variables.get("OPTERR") != Some("0") {
            self.print(cx, Fd::Stderr, format!("{}: {why} -- {option}\n", self.name));
        }
        self.option_found(name, "?", None, next, 0)
    }
}
