//! Parses `jq`'s command line. It does not use getopt, because some options take two values. Options missing from the manual
//! page are rejected.

use super::{
    json::{Json, Style},
    reader::Reader,
};
use crate::utilities::{
    args::unsupported,
    filter::Failure,
    pages::{flags_of, may_exist},
};
use std::collections::BTreeMap;

/// The parsed options.
#[derive(Clone, Debug, Default)]
pub(super) struct Options {
    /// The flags, by their letters in the manual page.
    letters: Vec<char>,
    /// The `$name` bindings, in order.
    pub variables: Vec<(String, Json)>,
    /// `--slurpfile` and `--rawfile`: the name, the file, and whether it is JSON.
    pub files: Vec<(String, String, bool)>,
    /// The positional arguments after `--args` or `--jsonargs`.
    pub positional: Vec<Json>,
    /// The filter or its file, followed by the input files.
    pub operands: Vec<String>,
    indent: Option<usize>,
}

/// The footer of usage errors.
const USAGE_FOOTER: &str = "Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at \
                      https://stedolan.github.io/jq";

fn failure(what: &str) -> Failure {
    Failure::new(2, format!("{what}\n{USAGE_FOOTER}"))
}

/// The error for an option in the argument `arg` that is not on the manual page.
fn unknown_option(arg: &str, option: &str) -> Failure {
    match may_exist("jq", option) {
        true => Failure::new(2, unsupported("jq", option)),
        false => failure(&format!("Unknown option {arg}")),
    }
}

/// Parses a JSON value given to `--argjson` or `--jsonargs`.
fn json(text: &str, option: &str) -> Result<Json, Failure> {
    let values = Reader::parse_all(text).ok().filter(|values| values.len() == 1);
    let value = values.and_then(|mut values| values.pop());
    value.ok_or_else(|| failure(&format!("invalid JSON text passed to --{option}")))
}

impl Options {
    /// Parses the command line.
    ///
    /// # Errors
    /// Fails if an option is unknown or has missing or invalid values.
    pub(super) fn read(args: &[String]) -> Result<Options, Failure> {
        let mut options = Options::default();
        let (mut rest, mut json_args) = (args.iter(), None);
        while let Some(arg) = rest.next() {
            if let Some(name) = arg.strip_prefix("--").filter(|name| !name.is_empty()) {
                let unknown = || unknown_option(arg, arg);
                let flag = flags_of("jq").iter().find(|flag| flag.long == name).ok_or_else(unknown)?;
                let count = flag.value.split_whitespace().count();
                let values: Vec<&String> = rest.by_ref().take(count).collect();
                if values.len() < count {
                    return Err(failure(&match count {
                        1 => format!("--{name} takes one parameter"),
                        _ => format!("--{name} takes two parameters (e.g. --{name} varname value)"),
                    }));
                }
                match name {
                    "args" | "jsonargs" => json_args = Some(name == "jsonargs"),
                    _ => options.take(name, flag.letter, &values)?,
                }
                continue;
            }
            match arg.strip_prefix('-').filter(|letters| !letters.is_empty() && *letters != "-") {
                Some(letters) => {
                    for letter in letters.chars() {
                        let known = flags_of("jq").iter().any(|flag| flag.letter == letter && !flag.long_only);
                        if !known {
                            return Err(unknown_option(arg, &format!("-{letter}")));
                        }
                        options.letters.push(letter);
                    }
                }
                None if arg == "--" => {}
                None => match json_args.filter(|_| !options.operands.is_empty()) {
                    Some(true) => options.positional.push(json(arg, "jsonargs")?),
                    Some(false) => options.positional.push(Json::from(arg.as_str())),
                    None => options.operands.push(arg.clone()),
                },
            }
        }
        Ok(options)
    }

    fn take(&mut self, name: &str, letter: char, values: &[&String]) -> Result<(), Failure> {
        match (name, values) {
            ("arg", [name, text]) => self.variables.push(((*name).clone(), Json::from(text.as_str()))),
            ("argjson", [name, text]) => self.variables.push(((*name).clone(), json(text, "argjson")?)),
            ("slurpfile" | "rawfile", [variable, file]) => {
                self.files.push(((*variable).clone(), (*file).clone(), name == "slurpfile"));
            }
            ("indent", [text]) => {
                let number = text.parse().ok().filter(|n| *n <= 7);
                let invalid = || failure("Cannot indent more than 7 characters");
                self.indent = Some(number.ok_or_else(invalid)?);
            }
            _ => self.letters.push(letter),
        }
        Ok(())
    }

    /// Whether an option was given.
    pub(super) fn has(&self, letter: char) -> bool {
        self.letters.contains(&letter)
    }

    /// The output style that the options select.
    pub(super) fn style(&self) -> Style {
        let indent = match (self.has('T'), self.indent) {
            _ if self.has('c') => None,
            (true, _) => Some(('\t', 1)),
            (false, Some(0)) => None,
            (false, count) => Some((' ', count.unwrap_or(2))),
        };
        Style { indent, sorted: self.has('S'), ascii: self.has('a') }
    }

    /// The value of `$ARGS`.
    pub(super) fn args_object(&self) -> Json {
        let named = Json::Object(self.variables.iter().cloned().collect());
        let entries = [("positional", Json::from(self.positional.clone())), ("named", named)];
        Json::Object(entries.into_iter().collect())
    }
}

/// The environment as an object.
pub(super) fn environment(variables: &BTreeMap<String, String>) -> Json {
    Json::Object(variables.iter().map(|(name, value)| (name.clone(), Json::from(value.as_str()))).collect())
}
