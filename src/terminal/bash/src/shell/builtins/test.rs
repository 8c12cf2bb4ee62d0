//! `test` and `[`. A malformed expression exits with 2, and a false one with 1.

use super::super::{state::Shell, streams::Stdin};
use crate::{lang::evaluate as evaluate_arithmetic, messages::msg};
use ottla_command::{
    catalogue::Catalogue,
    files::{Files, resolve},
};
use ottla_world::{Context, Sink};

/// The shell state that a condition can query.
pub(in super::super) struct TestContext<'a> {
    files: Files<'a>,
    catalogue: Catalogue,
    cwd: &'a str,
    /// Evaluates an arithmetic expression.
    pub(in super::super) arithmetic: &'a dyn Fn(&str) -> Result<i64, String>,
    is_set: &'a dyn Fn(&str) -> bool,
    /// Tests whether a file descriptor is a terminal.
    is_terminal: &'a dyn Fn(&str) -> bool,
    is_pipe: &'a dyn Fn(&str) -> bool,
}

/// Device files that always exist.
const DEVICES: &[&str] = &["dev/null", "dev/zero", "dev/random", "dev/urandom", "dev/tty"];
const STREAMS: &[&str] = &["dev/stdin", "dev/stdout", "dev/stderr"];

impl Shell {
    pub(super) fn test(&mut self, cx: &mut Context<'_>, name: &str, args: &[String]) -> u8 {
        let words = match (name, args.split_last()) {
            ("[", Some((last, rest))) if last == "]" => rest,
            ("[", _) => {
                self.print_error(cx, "[: missing `]'");
                return 2;
            }
            _ => args,
        };
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        match self.with_test_context(cx, |context| evaluate(context, &words)) {
            Ok(true) => 0,
            Ok(false) => 1,
            Err(message) => {
                self.print_error(cx, format!("{name}: {message}"));
                2
            }
        }
    }

    /// Calls `query` with the current files, variables and streams.
    pub(in super::super) fn with_test_context<T>(
        &self,
        cx: &Context<'_>,
        query: impl FnOnce(&TestContext<'_>) -> T,
    ) -> T {
        let descriptor = |fd: &str| self.streams.get(fd.trim().parse().ok()?);
        let is_terminal = |fd: &str| {
            descriptor(fd).is_some_and(|descriptor| {
                matches!(descriptor.input, Stdin::Terminal(_)) || matches!(descriptor.output, Some(Sink::Terminal(_)))
            })
        };
        let is_pipe = |fd: &str| {
            descriptor(fd).is_some_and(|descriptor| {
                self.inputs.pipe_of(&descriptor.input).is_some() || matches!(descriptor.output, Some(Sink::Pipe(_)))
            })
        };
        query(&TestContext {
            files: Files::new(cx),
            catalogue: self.catalogue(),
            cwd: &self.cwd,
            arithmetic: &|text| Ok(evaluate_arithmetic(text, &|name| self.parameter(name).unwrap_or_default())?.value),
            is_set: &|name| self.parameter(name).is_some() || self.variables.member_count(name) > 0,
            is_terminal: &is_terminal,
            is_pipe: &is_pipe,
        })
    }
}

/// The maximum number of words in an expression.
const MAX_WORDS: usize = 100;
const UNARY: &[&str] = &[
    "-a", "-b", "-c", "-d", "-e", "-f", "-g", "-h", "-k", "-n", "-p", "-r", "-s", "-t", "-u", "-v", "-w", "-x", "-z",
    "-G", "-L", "-N", "-O", "-R", "-S",
];
const BINARY: &[&str] =
    &["=", "==", "!=", "<", ">", "-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot", "-ef", "=~"];

/// Evaluates an expression. The argument count determines how it is parsed.
pub(in super::super) fn evaluate(context: &TestContext<'_>, words: &[&str]) -> Result<bool, String> {
    match words {
        [] => Ok(false),
        [text] => Ok(!text.is_empty()),
        ["!", text] => Ok(text.is_empty()),
        [operator, text] if UNARY.contains(operator) => unary(context, operator, text),
        ["-o", _] => Err(crate::unsupported("-o OPTION")),
        [operator, _] => Err(format!("{operator}: unary operator expected")),
        [left, operator, right] if BINARY.contains(operator) => binary(context, left, operator, right),
        [left, "-a", right] => Ok(!left.is_empty() && !right.is_empty()),
        [left, "-o", right] => Ok(!left.is_empty() || !right.is_empty()),
        ["!", rest @ ..] if rest.len() < 4 => Ok(!evaluate(context, rest)?),
        ["(", text, ")"] => Ok(!text.is_empty()),
        [_, operator, _] => Err(format!("{operator}: binary operator expected")),
        _ if words.len() > MAX_WORDS => Err("too many arguments".to_owned()),
        _ => {
            let mut rest = words;
            let value = or_expression(context, &mut rest)?;
            if rest.is_empty() { Ok(value) } else { Err("too many arguments".to_owned()) }
        }
    }
}

fn or_expression(context: &TestContext<'_>, rest: &mut &[&str]) -> Result<bool, String> {
    let mut value = and_expression(context, rest)?;
    while let ["-o", after @ ..] = rest {
        *rest = after;
        value |= and_expression(context, rest)?;
    }
    Ok(value)
}

fn and_expression(context: &TestContext<'_>, rest: &mut &[&str]) -> Result<bool, String> {
    let mut value = primary(context, rest)?;
    while let ["-a", after @ ..] = rest {
        *rest = after;
        value &= primary(context, rest)?;
    }
    Ok(value)
}

fn primary(context: &TestContext<'_>, rest: &mut &[&str]) -> Result<bool, String> {
    let words = *rest;
    match words {
        ["!", after @ ..] => {
            *rest = after;
            Ok(!primary(context, rest)?)
        }
        [left, operator, right, after @ ..] if BINARY.contains(operator) => {
            *rest = after;
            binary(context, left, operator, right)
        }
        ["(", after @ ..] => {
            *rest = after;
            let value = or_expression(context, rest)?;
            match *rest {
                [")", after @ ..] => *rest = after,
                _ => return Err("`)' expected".to_owned()),
            }
            Ok(value)
        }
        [operator, text, after @ ..] if UNARY.contains(operator) => {
            *rest = after;
            unary(context, operator, text)
        }
        [text, after @ ..] => {
            *rest = after;
            Ok(!text.is_empty())
        }
        [] => Err("argument expected".to_owned()),
    }
}

fn unary(context: &TestContext<'_>, operator: &str, text: &str) -> Result<bool, String> {
    let (files, path) = (context.files, resolve(context.cwd, text));
    let is_device = DEVICES.contains(&path.as_str());
    let is_stream = STREAMS.contains(&path.as_str()) || path.starts_with("dev/fd/");
    // An absolute path to a program in the catalogue counts as an existing file.
    let is_program = !files.exists(&path) && text.starts_with('/') && context.catalogue.has(text);
    let exists = files.exists(&path) || files.is_directory(&path) || is_device || is_stream || is_program;
    Ok(match operator {
        "-z" => text.is_empty(),
        "-n" => !text.is_empty(),
        "-R" => return Err(crate::unsupported(operator)),
        _ if text.is_empty() => false,
        "-v" => (context.is_set)(text),
        "-t" => (context.is_terminal)(text),
        "-e" | "-a" | "-r" | "-w" | "-O" | "-G" => exists,
        "-f" => (files.exists(&path) || is_program) && !is_device && !is_stream,
        "-x" => files.is_directory(&path) || is_program || (files.exists(&path) && files.mode(&path) & 0o111 != 0),
        "-d" => files.is_directory(&path),
        "-s" => files.len(&path).unwrap_or(0) > 0 || files.is_directory(&path),
        "-c" => is_device,
        "-p" if is_stream => {
            let number = ["0", "1", "2"].into_iter().zip(STREAMS).find(|(_, name)| **name == path).map(|(fd, _)| fd);
            (context.is_pipe)(number.unwrap_or_else(|| path.trim_start_matches("dev/fd/")))
        }
        // Symlinks, sockets, block devices and named pipes are not simulated.
        _ => false,
    })
}

fn binary(context: &TestContext<'_>, left: &str, operator: &str, right: &str) -> Result<bool, String> {
    match operator {
        "=" | "==" => return Ok(left == right),
        "!=" => return Ok(left != right),
        "<" => return Ok(left < right),
        ">" => return Ok(left > right),
        "-ef" => return Ok(resolve(context.cwd, left) == resolve(context.cwd, right)),
        "-nt" | "-ot" => return Err(msg!(unsupported_file_times, operator)),
        _ => {}
    }
    let number = |text: &str| {
        text.trim_matches([' ', '\t']).parse::<i64>().map_err(|_| format!("{text}: integer expression expected"))
    };
    let compare = |predicate: fn(std::cmp::Ordering) -> bool| Ok(predicate(number(left)?.cmp(&number(right)?)));
    match operator {
        "-eq" => compare(|o| o.is_eq()),
        "-ne" => compare(|o| o.is_ne()),
        "-lt" => compare(|o| o.is_lt()),
        "-le" => compare(|o| o.is_le()),
        "-gt" => compare(|o| o.is_gt()),
        "-ge" => compare(|o| o.is_ge()),
        other => Err(format!("{other}: binary operator expected")),
    }
}
