//! `set`, `shopt`, `alias`, `let` and `source`. Unsupported options are rejected, and a failed `set` changes nothing.

use super::super::{
    options::{Options, SetOutcome},
    state::Shell,
};
use ottla_command::files::{Files, resolve};
use ottla_world::{Context, Fd};

const SET_USAGE: &str = "set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]\n";

impl Shell {
    pub(super) fn set(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        if args.is_empty() {
            let rows = self.variables.rows();
            self.print(cx, Fd::Stdout, rows);
            return 0;
        }
        let before = self.options.clone();
        let mut rest = args.iter();
        while let Some(arg) = rest.next() {
            let on = arg.starts_with('-');
            let letters = arg.strip_prefix(['-', '+']).filter(|letters| !letters.is_empty());
            let Some(letters) = letters.filter(|letters| *letters != "-") else {
                // The first non-option, or the word after `--` or `-`, starts the positional parameters.
                let first = (!matches!(arg.as_str(), "--" | "-")).then(|| arg.clone());
                let positional: Vec<String> = first.into_iter().chain(rest.cloned()).collect();
                if arg != "-" || !positional.is_empty() {
                    self.variables.positional = positional;
                }
                return 0;
            };
            for letter in letters.chars() {
                let name = if letter == 'o' { rest.next() } else { None };
                let outcome = match (letter, name) {
                    ('o', Some(name)) => self.options.set_name(name, on),
                    ('o', None) => {
                        let rows = self.options.rows();
                        self.print(cx, Fd::Stdout, rows);
                        SetOutcome::Done
                    }
                    _ => self.options.set_letter(letter, on),
                };
                if outcome != SetOutcome::Done {
                    self.options = before;
                    return self.option_error(cx, outcome, &arg[..1], letter, name);
                }
            }
        }
        0
    }

    fn option_error(
        &mut self,
        cx: &mut Context<'_>,
        reason: SetOutcome,
        sign: &str,
        letter: char,
        name: Option<&String>,
    ) -> u8 {
        match (reason, name) {
            (SetOutcome::Unsupported, Some(name)) => {
                self.print_error(cx, crate::unsupported(&format!("set {sign}o {name}")))
            }
            (SetOutcome::Unsupported, None) => self.print_error(cx, crate::unsupported(&format!("set {sign}{letter}"))),
            (_, Some(name)) => self.print_error(cx, format!("set: {name}: invalid option name")),
            (_, None) => {
                self.print_error(cx, format!("set: {sign}{letter}: invalid option"));
                self.print(cx, Fd::Stderr, SET_USAGE);
            }
        }
        2
    }

    /// Implements `shopt`.
    pub(super) fn shopt(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let (mut change, mut quiet, mut names) = (None, false, Vec::new());
        for arg in args {
            match arg.as_str() {
                "-s" => change = Some(true),
                "-u" => change = Some(false),
                "-q" => quiet = true,
                "-p" => {}
                option if option.starts_with('-') => {
                    self.print_error(cx, crate::unsupported(&format!("shopt {option}")));
                    return 2;
                }
                name => names.push(name),
            }
        }
        let row =
            |options: &Options, name: &str| format!("{name:<15}\t{}\n", if options.has(name) { "on" } else { "off" });
        if names.is_empty() {
            let selected = Options::shopt_names().filter(|name| change.is_none_or(|on| self.options.has(name) == on));
            let rows: String = selected.map(|name| row(&self.options, name)).collect();
            self.print(cx, Fd::Stdout, rows);
            return 0;
        }
        let mut code = 0;
        for name in names {
            let on = change.unwrap_or_else(|| self.options.has(name));
            match self.options.set_shopt(name, on) {
                SetOutcome::Done if change.is_some() => {}
                SetOutcome::Done => {
                    code |= u8::from(!on);
                    let text = if quiet { String::new() } else { row(&self.options, name) };
                    self.print(cx, Fd::Stdout, text);
                }
                SetOutcome::Unknown => {
                    self.print_error(cx, format!("shopt: {name}: invalid shell option name"));
                    code = 1;
                }
                SetOutcome::Unsupported => {
                    self.print_error(cx, crate::unsupported(&format!("shopt {name}")));
                    code = 1;
                }
            }
        }
        code
    }

    pub(super) fn alias(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let row = |name: &str, text: &str| format!("alias {name}='{}'\n", text.replace('\'', r"'\''"));
        if args.is_empty() || args == ["-p"] {
            let rows: String = self.aliases.iter().map(|(name, text)| row(name, text)).collect();
            self.print(cx, Fd::Stdout, rows);
            return 0;
        }
        let mut code = 0;
        for arg in args {
            match (arg.split_once('='), self.aliases.get(arg)) {
                (Some((name, text)), _) => drop(self.aliases.insert(name.to_owned(), text.to_owned())),
                (None, Some(text)) => self.print(cx, Fd::Stdout, row(arg, text)),
                (None, None) => {
                    self.print_error(cx, format!("alias: {arg}: not found"));
                    code = 1;
                }
            }
        }
        code
    }

    pub(super) fn unalias(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let mut code = 0;
        for name in args {
            if name == "-a" {
                self.aliases.clear();
            } else if self.aliases.remove(name).is_none() {
                self.print_error(cx, format!("unalias: {name}: not found"));
                code = 1;
            }
        }
        code
    }

    pub(super) fn let_builtin(&mut self, cx: &mut Context<'_>, expressions: &[String]) -> u8 {
        if expressions.is_empty() {
            self.print_error(cx, "let: expression expected");
        }
        let mut code = 1;
        for expression in expressions {
            match self.arithmetic(expression) {
                Ok(value) => code = u8::from(value == 0),
                Err(message) => {
                    self.print_error(cx, format!("let: {message}"));
                    return 1;
                }
            }
        }
        code
    }

    pub(super) fn source(&mut self, cx: &mut Context<'_>, name: &str, args: &[String]) -> u8 {
        let args = args.strip_prefix(&["--".to_owned()][..]).unwrap_or(args);
        let Some((file, args)) = args.split_first() else {
            self.print_error(cx, format!("{name}: filename argument required"));
            self.print(cx, Fd::Stderr, format!("{name}: usage: {name} filename [arguments]\n"));
            return 2;
        };
        // Paths under `/dev`, as in `. <(…)`, are read like regular files.
        let data = Files::new(cx).read_all(&resolve(&self.cwd, file));
        match data {
            Some(data) => self.begin_source(cx, file, &String::from_utf8_lossy(&data), args),
            None => {
                let directory = Files::new(cx).is_directory(&resolve(&self.cwd, file));
                let reason = if directory { "is a directory" } else { "No such file or directory" };
                let name = if directory { format!("{name}: {file}") } else { file.clone() };
                self.print_error(cx, format!("{name}: {reason}"));
                1
            }
        }
    }
}
