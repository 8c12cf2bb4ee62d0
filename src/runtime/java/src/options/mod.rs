//! A table-driven version of jopt-simple. Abbreviations are not allowed, a required argument always consumes the next word, and
//! values are converted lazily.

mod checks;
mod help;
pub mod wrap;

pub use checks::{invalid_with, not_both, one_of, required};
pub use help::help;

use crate::hash::hash_set_order;
use ottla_client::JavaError;
use ottla_wire::java::string_hash;
use std::collections::BTreeMap;

/// Whether an option takes a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Argument {
    /// No value.
    None,
    /// A required value.
    Required,
    /// An optional value.
    Optional,
    /// One value or more, up to the next option.
    OneOrMore,
}

/// The type of an option's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Any text.
    String,
    /// A 32-bit number.
    Integer,
    /// A 64-bit number.
    Long,
    /// A 16-bit number.
    Short,
    /// A floating-point number.
    Double,
    /// A leader election type.
    Election,
    /// An ACL resource pattern type.
    Pattern,
    /// `true` or `false`.
    Boolean,
}

impl Kind {
    /// The type name shown in the help.
    pub const fn shown(self) -> &'static str {
        match self {
            Kind::String => "String",
            Kind::Integer => "Integer",
            Kind::Long => "Long",
            Kind::Short => "Short",
            Kind::Double => "Double",
            Kind::Boolean => "Boolean",
            Kind::Election => "[PREFERRED,UNCLEAN]",
            Kind::Pattern => "ANY|MATCH|LITERAL|PREFIXED",
        }
    }
}

/// One option of a tool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OptionSpec {
    /// The option's name, without leading dashes.
    pub name: &'static str,
    /// Whether the option takes a value.
    pub argument: Argument,
    /// The value's type.
    pub kind: Kind,
    /// The value's placeholder in the help.
    pub shown: &'static str,
    /// The help text.
    pub description: &'static str,
    /// The default value; empty for none.
    pub default: &'static str,
    /// The short name; empty for none.
    pub letter: &'static str,
    /// Whether the option is required.
    pub required: bool,
    /// The allowed values. An empty list allows any value.
    pub choices: &'static [&'static str],
    /// If not empty, the option is valid only together with one of these.
    pub with: &'static [&'static str],
}

/// The defaults for the constructors below.
const DEFAULTS: OptionSpec = OptionSpec {
    name: "",
    argument: Argument::None,
    kind: Kind::String,
    shown: "",
    description: "",
    default: "",
    letter: "",
    required: false,
    choices: &[],
    with: &[],
};

/// An option without a value.
pub const fn flag(name: &'static str, description: &'static str) -> OptionSpec {
    OptionSpec { name, description, ..DEFAULTS }
}

/// An option with a value.
pub const fn required_arg(
    name: &'static str,
    kind: Kind,
    shown: &'static str,
    description: &'static str,
) -> OptionSpec {
    OptionSpec { name, argument: Argument::Required, kind, shown, description, ..DEFAULTS }
}

/// An option whose value may be left out.
pub const fn optional(name: &'static str, shown: &'static str, description: &'static str) -> OptionSpec {
    OptionSpec { name, argument: Argument::Optional, shown, description, ..DEFAULTS }
}

impl OptionSpec {
    /// Whether `word` can be this option's optional value. Numeric options take any number, even a negative one; others take
    /// anything that does not look like an option.
    fn accepts_value(&self, word: &str) -> bool {
        match self.kind {
            Kind::Integer | Kind::Long | Kind::Short | Kind::Double => word.parse::<f64>().is_ok(),
            Kind::String | Kind::Boolean | Kind::Election | Kind::Pattern => !looks_like_option(word),
        }
    }

    /// Sets the default value.
    pub const fn or(self, default: &'static str) -> OptionSpec {
        OptionSpec { default, ..self }
    }

    /// Sets the short name.
    pub const fn letter(self, letter: &'static str) -> OptionSpec {
        OptionSpec { letter, ..self }
    }

    /// Makes the option required.
    pub const fn required(self) -> OptionSpec {
        OptionSpec { required: true, ..self }
    }

    /// Restricts the allowed values.
    pub const fn one_of(self, choices: &'static [&'static str]) -> OptionSpec {
        OptionSpec { choices, ..self }
    }

    /// Accepts one or more values.
    pub const fn one_or_more(self) -> OptionSpec {
        OptionSpec { argument: Argument::OneOrMore, ..self }
    }

    /// Allows the option only together with one of these.
    pub const fn with(self, with: &'static [&'static str]) -> OptionSpec {
        OptionSpec { with, ..self }
    }

    /// Returns the option's flags, with dashes. The long form comes first, except for `--help` and `--version`.
    pub fn flags(&self) -> Vec<String> {
        let long = format!("--{}", self.name);
        let letter = format!("-{}", self.letter);
        match (self.letter, self.name) {
            (_, "") => vec![letter],
            ("", _) => vec![long],
            (_, "help" | "version") => vec![letter, long],
            _ => vec![long, letter],
        }
    }
}

fn jopt(class: &str, message: String) -> JavaError {
    JavaError::new(format!("joptsimple.{class}"), message)
}

fn looks_like_option(word: &str) -> bool {
    word.starts_with('-') && word != "-" && word != "--"
}

/// A parsed command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parsed {
    found: BTreeMap<&'static str, Vec<String>>,
    defaults: BTreeMap<&'static str, &'static str>,
    /// The options in command-line order, including repeats.
    pub order: Vec<&'static str>,
    /// The positional arguments.
    pub operands: Vec<String>,
    /// Whether the command line was empty.
    pub is_empty: bool,
}

impl Parsed {
    /// Parses a command line against an option table.
    ///
    /// # Errors
    /// An option is unknown, lacks its argument, is required but missing, or depends on an absent option.
    pub fn parse(table: &'static [OptionSpec], args: &[String]) -> Result<Parsed, JavaError> {
        let defaults = table.iter().filter(|o| !o.default.is_empty()).map(|o| (o.name, o.default)).collect();
        let (found, operands) = (BTreeMap::new(), Vec::new());
        let mut parsed = Parsed { found, defaults, operands, order: Vec::new(), is_empty: args.is_empty() };
        let mut rest = args.iter().peekable();
        while let Some(word) = rest.next() {
            if word == "--" {
                parsed.operands.extend(rest.cloned());
                break;
            }
            let Some(text) = word.strip_prefix("--").or(word.strip_prefix('-')).filter(|t| !t.is_empty()) else {
                parsed.operands.push(word.clone());
                continue;
            };
            let (name, inline) = text.split_once('=').map_or((text, None), |(n, v)| (n, Some(v.to_owned())));
            let Some(spec) = table.iter().find(|o| o.name == name) else {
                // A single dash starts a group of short options, so the first letter is reported.
                let shown = match word.starts_with("--") {
                    true => name.to_owned(),
                    false => name.chars().take(1).collect(),
                };
                return Err(jopt("UnrecognizedOptionException", format!("{shown} is not a recognized option")));
            };
            parsed.order.push(spec.name);
            let values = parsed.found.entry(spec.name).or_default();
            match (spec.argument, inline) {
                // A value attached to a flag is ignored.
                (Argument::None, _) => {}
                (_, Some(value)) => values.push(value),
                (Argument::Required | Argument::OneOrMore, None) => match rest.next() {
                    Some(value) => values.push(value.clone()),
                    None => {
                        let message = format!("Option {name} requires an argument");
                        return Err(jopt("OptionMissingRequiredArgumentException", message));
                    }
                },
                (Argument::Optional, None) => values.extend(rest.next_if(|word| spec.accepts_value(word)).cloned()),
            }
        }
        if !parsed.has("help") {
            parsed.check_presence(table)?;
        }
        Ok(parsed)
    }

    /// Checks required options and dependencies between options.
    fn check_presence(&self, table: &[OptionSpec]) -> Result<(), JavaError> {
        let names = |predicate: &dyn Fn(&OptionSpec) -> bool| {
            let names: Vec<&str> = table.iter().filter(|option| predicate(option)).map(|option| option.name).collect();
            // jopt-simple iterates over a hash map keyed by lists of names.
            let names = hash_set_order(names, |name| string_hash(name).wrapping_add(31));
            (!names.is_empty()).then(|| names.join(", "))
        };
        if let Some(names) = names(&|option| option.required && !self.has(option.name)) {
            return Err(jopt("MissingRequiredOptionsException", format!("Missing required option(s) [{names}]")));
        }
        let lacks_dependency = |option: &OptionSpec| {
            !option.with.is_empty() && self.has(option.name) && !option.with.iter().any(|other| self.has(other))
        };
        match names(&lacks_dependency) {
            Some(names) => {
                let text = format!("Option(s) [{names}] are unavailable given other options on the command line");
                Err(jopt("UnavailableOptionException", text))
            }
            None => Ok(()),
        }
    }

    /// Overrides an option's default value.
    pub(crate) fn set_default(&mut self, name: &'static str, value: &'static str) {
        self.defaults.insert(name, value);
    }

    /// Whether the option was given.
    pub fn has(&self, name: &str) -> bool {
        self.found.contains_key(name)
    }

    /// All values of an option, in order.
    pub fn values(&self, name: &str) -> &[String] {
        self.found.get(name).map(Vec::as_slice).unwrap_or_default()
    }

    /// The value of an option, or its default.
    ///
    /// # Errors
    /// `MultipleArgumentsForOptionException` if the option has more than one value.
    pub fn value(&self, name: &str) -> Result<Option<&str>, JavaError> {
        match self.values(name) {
            [] => Ok(self.defaults.get(name).copied()),
            [value] => Ok(Some(value)),
            _ => {
                let message = format!("Found multiple arguments for option {name}, but you asked for only one");
                Err(jopt("MultipleArgumentsForOptionException", message))
            }
        }
    }

    /// Parses an option's value as a number.
    fn number<T: std::str::FromStr>(&self, name: &str) -> Result<Option<T>, JavaError> {
        let Some(text) = self.value(name)? else { return Ok(None) };
        text.parse().map(Some).map_err(|_| {
            let number = JavaError::new("java.lang.NumberFormatException", format!("For input string: \"{text}\""));
            let reflection = jopt("internal.ReflectionException", number.to_string()).caused_by(number);
            cannot_parse(text, name).caused_by(reflection)
        })
    }

    /// The value of an option as an `Integer`.
    ///
    /// # Errors
    /// The option has more than one value, or the number is invalid (`OptionArgumentConversionException`).
    pub fn integer(&self, name: &str) -> Result<Option<i32>, JavaError> {
        self.number(name)
    }

    /// The value of an option as a `Long`.
    ///
    /// # Errors
    /// The same errors as [`Parsed::integer`].
    pub fn long(&self, name: &str) -> Result<Option<i64>, JavaError> {
        self.number(name)
    }

    /// Matches an option's value against `words`, ignoring case.
    ///
    /// # Errors
    /// The option has more than one value, or the value is not in `words` (`OptionArgumentConversionException`).
    pub fn one_of(&self, name: &str, words: &[&'static str]) -> Result<Option<&'static str>, JavaError> {
        let Some(text) = self.value(name)? else { return Ok(None) };
        match words.iter().find(|w| w.eq_ignore_ascii_case(text)) {
            Some(word) => Ok(Some(word)),
            None => {
                let message = format!("Value [{text}] is not one of [[{}]]", words.join(","));
                Err(cannot_parse(text, name).caused_by(jopt("ValueConversionException", message)))
            }
        }
    }
}

fn cannot_parse(text: &str, name: &str) -> JavaError {
    jopt("OptionArgumentConversionException", format!("Cannot parse argument '{text}' of option {name}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &[OptionSpec] = &[
        flag("list", ""),
        required_arg("topic", Kind::String, "", ""),
        required_arg("n", Kind::Integer, "", "").or("7"),
        optional("codec", "", ""),
        OptionSpec { kind: Kind::Integer, ..optional("size", "", "") },
    ];

    fn parse(text: &str) -> Result<Parsed, String> {
        let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
        Parsed::parse(TABLE, &words).map_err(|e| e.to_string())
    }

    #[test]
    fn parses_like_jopt_simple() {
        let options = parse("--topic --list -list --codec --n=3 extra").unwrap();
        assert_eq!(options.value("topic").unwrap(), Some("--list"));
        assert!(options.has("list") && options.has("codec") && options.value("codec").unwrap().is_none());
        assert_eq!(options.integer("n").unwrap(), Some(3));
        let numbers = parse("--size -1 --list --size x").unwrap();
        assert_eq!((numbers.values("size"), numbers.operands.len()), (&["-1".to_owned()][..], 1));
        assert_eq!(parse("").unwrap().integer("n").unwrap(), Some(7));
        let unknown = "joptsimple.UnrecognizedOptionException: tpic is not a recognized option";
        assert_eq!(parse("--tpic x").unwrap_err(), unknown);
        let missing = "joptsimple.OptionMissingRequiredArgumentException: Option topic requires an argument";
        assert_eq!(parse("--topic").unwrap_err(), missing);
        let twice = parse("--topic a --topic b").unwrap().value("topic").unwrap_err();
        assert_eq!(twice.text(), "Found multiple arguments for option topic, but you asked for only one");
        let number = parse("--n three").unwrap().integer("n").unwrap_err();
        let expected = "joptsimple.OptionArgumentConversionException: Cannot parse argument 'three' of option n\n\
            Caused by: joptsimple.internal.ReflectionException: java.lang.NumberFormatException: For input string: \
            \"three\"\nCaused by: java.lang.NumberFormatException: For input string: \"three\"\n";
        assert_eq!(crate::stack_trace(&number), expected);
    }
}
