//! Option parsing for `read` and `mapfile`. An invalid option consumes no input.

use super::super::{
    read::{Mapfile, ReadRequest, Target},
    state::Shell,
    streams::Stdin,
};
use crate::lang::is_variable_name;
use ottla_world::{Context, Fd, Time};

const READ_USAGE: &str = "read: usage: read [-ers] [-a array] [-d delim] [-i text] [-n nchars] [-N nchars] [-p prompt] [-t timeout] [-u fd] [name ...]\n";

/// Parses fractional seconds into microseconds, truncating further decimals.
fn parse_timeout_us(text: &str) -> Option<u64> {
    let (integer, decimals) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|b| b.is_ascii_digit());
    if !digits(integer) || !digits(decimals) || (integer.is_empty() && decimals.is_empty()) {
        return None;
    }
    let integer: u64 = if integer.is_empty() { 0 } else { integer.parse().ok()? };
    let micros: u64 = format!("{decimals:0<6}").get(..6)?.parse().ok()?;
    integer.checked_mul(1_000_000)?.checked_add(micros)
}

/// The options of `read`.
struct Options {
    request: ReadRequest,
    timeout_us: Option<u64>,
    prompt: Option<String>,
}

/// An error message and exit code.
type UsageError = (String, u8);

impl Shell {
    pub(super) fn read(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let Options { request, timeout_us, prompt } = match self.read_options(args) {
            Ok(options) => options,
            Err((message, code)) => {
                self.print_error(cx, format!("read: {message}"));
                if code == 2 && !message.contains("[ottla]") {
                    self.print(cx, Fd::Stderr, READ_USAGE);
                }
                return code;
            }
        };
        if let (Stdin::Terminal(_), Some(prompt)) = (&request.from, prompt) {
            self.print(cx, Fd::Stderr, prompt);
        }
        if timeout_us == Some(0) {
            return u8::from(!self.can_read(cx, &request.from));
        }
        let deadline = timeout_us.map(|us| cx.now() + us);
        self.start_read(cx, request, deadline);
        self.status
    }

    fn read_options(&self, args: &[String]) -> Result<Options, UsageError> {
        let ifs = self.separators();
        let request = ReadRequest { from: self.streams.stdin.clone(), end: Some(b'\n'), ifs, ..ReadRequest::default() };
        let mut options = Options { request, timeout_us: None, prompt: None };
        let (mut names, mut list) = (args, None);
        while let Some((option, rest)) =
            names.split_first().filter(|(option, _)| option.len() > 1 && option.starts_with('-'))
        {
            names = rest;
            if option == "--" {
                break;
            }
            let mut letters = option[1..].chars();
            while let Some(letter) = letters.next() {
                if "ers".contains(letter) {
                    // `-e` and `-s` have no effect: terminal input is always echoed and editable.
                    options.request.raw |= letter == 'r';
                    continue;
                }
                if !"adinNptu".contains(letter) {
                    return Err((format!("-{letter}: invalid option"), 2));
                }
                let inline = Some(letters.as_str().to_owned()).filter(|text| !text.is_empty());
                let next = inline.is_none().then(|| names.split_first()).flatten();
                let value = inline.or_else(|| next.map(|(value, _)| value.clone()));
                names = next.map_or(names, |(_, rest)| rest);
                let value = value.ok_or((format!("-{letter}: option requires an argument"), 2))?;
                match letter {
                    'a' => list = Some(value),
                    letter => self.read_option(&mut options, letter, &value)?,
                }
                break;
            }
        }
        if let Some(invalid) = names.iter().find(|name| !is_variable_name(name.split('[').next().unwrap_or_default())) {
            return Err((format!("`{invalid}': not a valid identifier"), 1));
        }
        options.request.target = match (list, names) {
            (Some(list), _) => Target::Words(list),
            (None, []) => Target::Reply,
            (None, names) => Target::Names(names.to_vec()),
        };
        Ok(options)
    }

    /// Applies a `read` option that takes a value.
    fn read_option(&self, options: &mut Options, letter: char, value: &str) -> Result<(), UsageError> {
        match letter {
            'd' => options.request.end = Some(value.bytes().next().unwrap_or(0)),
            'n' | 'N' => {
                let max = value.parse::<usize>().map_err(|_| (format!("{value}: invalid number"), 1))?;
                options.request.max = Some(max);
                if letter == 'N' {
                    options.request.end = None;
                }
            }
            'p' => options.prompt = Some(value.to_owned()),
            't' => {
                let us = parse_timeout_us(value).ok_or((format!("{value}: invalid timeout specification"), 1))?;
                options.timeout_us = Some(us);
            }
            'u' => options.request.from = self.descriptor(value)?,
            // `-i` cannot prefill the line, because terminals send whole lines.
            _ if matches!(options.request.from, Stdin::Terminal(_)) => {
                return Err((crate::unsupported("-i"), 2));
            }
            _ => {}
        }
        Ok(())
    }

    fn descriptor(&self, text: &str) -> Result<Stdin, UsageError> {
        let number = text.parse().map_err(|_| (format!("{text}: invalid file descriptor specification"), 1))?;
        let end = self.streams.get(number);
        end.map(|end| end.input).ok_or((format!("{text}: invalid file descriptor: Bad file descriptor"), 1))
    }

    /// `mapfile` and `readarray`: read input lines into an array.
    pub(super) fn read_lines(&mut self, cx: &mut Context<'_>, name: &str, args: &[String]) -> u8 {
        let (from, end) = (self.streams.stdin.clone(), Some(b'\n'));
        let mut request = ReadRequest { from, end, ..ReadRequest::default() };
        let mut lines = Mapfile { name: "MAPFILE".to_owned(), ..Mapfile::default() };
        let mut rest = args.iter();
        while let Some(arg) = rest.next() {
            let Some(letter) = arg.strip_prefix('-') else {
                lines.name.clone_from(arg);
                continue;
            };
            if letter == "t" {
                lines.strip_delimiter = true;
                continue;
            }
            let (letter, inline) = letter.split_at(letter.chars().next().map_or(0, char::len_utf8));
            let value = if inline.is_empty() { rest.next().cloned().unwrap_or_default() } else { inline.to_owned() };
            let number = value.parse::<usize>();
            match (letter, number) {
                ("n", Ok(0)) => {}
                ("n", Ok(max)) => lines.max = Some(max),
                ("s", Ok(skip)) => lines.skip = skip,
                ("O", Ok(origin)) => lines.origin = Some(origin as i64),
                ("d", _) => request.end = Some(value.bytes().next().unwrap_or(0)),
                ("u", _) => match self.descriptor(&value) {
                    Ok(from) => request.from = from,
                    Err((message, code)) => {
                        self.print_error(cx, format!("{name}: {message}"));
                        return code;
                    }
                },
                ("C" | "c", _) => {
                    self.print_error(cx, crate::unsupported(&format!("{name} -{letter}")));
                    return 2;
                }
                _ => {
                    self.print_error(cx, format!("{name}: {arg}: invalid option"));
                    return 2;
                }
            }
        }
        request.target = Target::Mapfile(lines);
        self.start_read(cx, request, None::<Time>);
        self.status
    }
}
