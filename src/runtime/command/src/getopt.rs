//! Option parsing in the style of `getopt`, for the non-Java programs. Unknown options are rejected.

/// One option that a program takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flag {
    /// The short option letter, which is also the lookup key.
    pub letter: char,
    /// The long option name, or an empty string if there is none.
    pub long: &'static str,
    /// The placeholder for the value, or an empty string if there is none. Brackets make the value of the long option optional,
    /// in which case it must follow `=`.
    pub value: &'static str,
    /// The help text.
    pub about: &'static str,
    /// Whether the letter is only a lookup key and is not accepted on the command line.
    pub long_only: bool,
}

impl Flag {
    /// Formats the option for help: `-n, --lines=N`.
    pub fn shown(&self) -> String {
        let long = match (self.long, self.value) {
            ("", value) => return format!("-{} {value}", self.letter).trim_end().to_owned(),
            (long, "") => format!("--{long}"),
            (long, value) => match value.strip_prefix('[') {
                Some(inner) => format!("--{long}[={inner}"),
                None => format!("--{long}={value}"),
            },
        };
        if self.long_only { format!("    {long}") } else { format!("-{}, {long}", self.letter) }
    }
}

/// Options and operands of a command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Args {
    flags: Vec<(char, Option<String>)>,
    /// The positional arguments.
    pub operands: Vec<String>,
}

impl Args {
    /// Parses `args` against the options in `table`.
    ///
    /// # Errors
    /// Returns getopt's message for an invalid option or a missing value.
    pub fn parse(tool: &str, table: &[Flag], args: &[String]) -> Result<Args, String> {
        Args::parse_with(tool, table, args, false, &Args::table_lookup(table))
    }

    /// Like [`Args::parse`], but stops at the first operand, which starts a command with its own options.
    ///
    /// # Errors
    /// Returns getopt's message for an invalid option or a missing value.
    pub fn before_command(tool: &str, table: &[Flag], args: &[String]) -> Result<Args, String> {
        Args::parse_with(tool, table, args, true, &Args::table_lookup(table))
    }

    /// Parses the arguments of a tool that has only short options. `flags` lists the letters that take no value, and `valued`
    /// lists those that require one.
    ///
    /// # Errors
    /// Returns getopt's message for an invalid option or a missing value.
    pub fn parse_short_options(tool: &str, args: &[String], flags: &str, valued: &str) -> Result<Args, String> {
        let takes_value =
            |letter| if flags.contains(letter) { Some(false) } else { valued.contains(letter).then_some(true) };
        Args::parse_with(tool, &[], args, false, &takes_value)
    }

    fn table_lookup(table: &[Flag]) -> impl Fn(char) -> Option<bool> {
        move |letter| table.iter().find(|f| f.letter == letter && !f.long_only).map(|f| !f.value.is_empty())
    }

    /// Parses `args`. `takes_value` returns whether an option takes a value, or `None` if it is unknown.
    fn parse_with(
        tool: &str,
        table: &[Flag],
        args: &[String],
        stop_at_operand: bool,
        takes_value: &dyn Fn(char) -> Option<bool>,
    ) -> Result<Args, String> {
        let mut result = Args::default();
        let mut rest = args.iter();
        while let Some(arg) = rest.next() {
            if arg == "--" || (stop_at_operand && (!arg.starts_with('-') || arg == "-")) {
                result.operands.extend((arg != "--").then(|| arg.clone()));
                result.operands.extend(rest.cloned());
                break;
            }
            if let Some(name) = arg.strip_prefix("--") {
                result.flags.push(parse_long(table, name, &mut rest, tool)?);
                continue;
            }
            let Some(letters) = arg.strip_prefix('-').filter(|l| !l.is_empty()) else {
                result.operands.push(arg.clone());
                continue;
            };
            let mut chars = letters.chars();
            while let Some(letter) = chars.next() {
                let invalid = || try_help(format!("invalid option -- '{letter}'"), tool);
                if !takes_value(letter).ok_or_else(invalid)? {
                    result.flags.push((letter, None));
                    continue;
                }
                let inline = Some(chars.as_str().to_owned()).filter(|text| !text.is_empty());
                let value = inline.or_else(|| rest.next().cloned());
                let missing = || try_help(format!("option requires an argument -- '{letter}'"), tool);
                result.flags.push((letter, Some(value.ok_or_else(missing)?)));
                break;
            }
        }
        Ok(result)
    }

    /// Whether the flag was given.
    pub fn has(&self, flag: char) -> bool {
        self.flags.iter().any(|(f, _)| *f == flag)
    }

    /// Returns the number of times that the flag was given.
    pub fn count(&self, flag: char) -> usize {
        self.flags.iter().filter(|(f, _)| *f == flag).count()
    }

    /// The options' letters, in order.
    pub fn letters(&self) -> impl Iterator<Item = char> {
        self.flags.iter().map(|(flag, _)| *flag)
    }

    /// The options and their values, in order. An option without a value has an empty string.
    pub fn given(&self) -> impl Iterator<Item = (char, &str)> {
        self.flags.iter().map(|(flag, value)| (*flag, value.as_deref().unwrap_or_default()))
    }

    /// The last value of an option.
    pub fn value(&self, flag: char) -> Option<&str> {
        self.flags.iter().rev().find(|(f, _)| *f == flag)?.1.as_deref()
    }

    /// All values of an option, in order.
    pub fn values(&self, flag: char) -> impl Iterator<Item = &str> {
        self.flags.iter().filter(move |(f, _)| *f == flag).filter_map(|(_, v)| v.as_deref())
    }
}

/// Wraps text in the curly quotes that GNU tools use in messages.
pub fn marked(text: &str) -> String {
    format!("\u{2018}{text}\u{2019}")
}

/// Appends the `Try 'TOOL --help'` line to a usage error.
pub fn try_help(message: impl Into<String>, tool: &str) -> String {
    format!("{}\nTry '{tool} --help' for more information.", message.into())
}

/// Parses a long option, which may be abbreviated to an unambiguous prefix.
fn parse_long<'a>(
    table: &[Flag],
    text: &str,
    rest: &mut impl Iterator<Item = &'a String>,
    tool: &str,
) -> Result<(char, Option<String>), String> {
    let (name, inline) = text.split_once('=').map_or((text, None), |(n, v)| (n, Some(v.to_owned())));
    let exact = table.iter().find(|f| f.long == name);
    let mut prefix_matches = table.iter().filter(|f| !name.is_empty() && f.long.starts_with(name));
    let flag = match (exact, prefix_matches.next(), prefix_matches.next()) {
        (Some(flag), ..) | (None, Some(flag), None) => flag,
        (None, Some(_), Some(_)) => return Err(try_help(format!("option '--{name}' is ambiguous"), tool)),
        (None, None, _) => return Err(try_help(format!("unrecognized option '--{text}'"), tool)),
    };
    let value = match (flag.value, inline) {
        ("", Some(_)) => return Err(try_help(format!("option '--{}' doesn't allow an argument", flag.long), tool)),
        ("", None) => None,
        (optional, inline) if optional.starts_with('[') => Some(inline.unwrap_or_default()),
        (_, Some(value)) => Some(value),
        (_, None) => {
            let missing = || try_help(format!("option '--{}' requires an argument", flag.long), tool);
            Some(rest.next().cloned().ok_or_else(missing)?)
        }
    };
    Ok((flag.letter, value))
}
