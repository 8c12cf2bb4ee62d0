//! `od` and `hexdump`, for inspecting delimiters, line endings and log segments. Repeated rows are shown as `*` unless `-v` is
//! given.

use super::{
    args::{self, Args, marked},
    filter::{Failure, Filter, Parsed},
    format::{Directive, format_limit_error},
    io::Io,
};
use ottla_command::pad;

/// An output type, as given to `-t`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct OutputType {
    /// The type letter: `a`, `c`, `d`, `o`, `u` or `x`.
    letter: char,
    /// The bytes per value.
    size: usize,
    /// The column width, including leading spaces.
    width: usize,
    /// Whether to append the row's printable characters.
    text: bool,
}

/// The format of the offset column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Address {
    /// The radix: `o`, `d` or `x`, or `n` to omit the offset.
    radix: char,
    width: usize,
}

/// The options and state of `od` or `hexdump`.
#[derive(Clone, Debug)]
pub(super) struct Dump {
    kinds: Vec<OutputType>,
    address: Address,
    /// The number of bytes per row.
    row: usize,
    skip: usize,
    remaining: usize,
    /// `-v`: shows repeated rows.
    all: bool,
    /// Whether the tool is `hexdump`, which pads short rows and prints nothing for empty input.
    hexdump: bool,
    canonical: bool,
    formats: Vec<Format>,
    at: usize,
    data: Vec<u8>,
    last: Option<Vec<u8>>,
    starred: bool,
    /// Whether any input was opened.
    started: bool,
}

/// A format unit of `hexdump -e`: iteration count, byte count and format.
#[derive(Clone, Debug)]
struct Format {
    iterations: usize,
    size: usize,
    text: String,
}

/// The maximum iteration count in `-e`.
const MAX_ITERATIONS: usize = 4096;

const NAMES: [&str; 33] = [
    "nul", "soh", "stx", "etx", "eot", "enq", "ack", "bel", "bs", "ht", "nl", "vt", "ff", "cr", "so", "si", "dle",
    "dc1", "dc2", "dc3", "dc4", "nak", "syn", "etb", "can", "em", "sub", "esc", "fs", "gs", "rs", "us", "sp",
];

fn width(letter: char, size: usize) -> usize {
    match letter {
        'o' => [3, 6, 11, 22][size.ilog2() as usize],
        'd' => [4, 6, 11, 20][size.ilog2() as usize],
        'u' => [3, 5, 10, 20][size.ilog2() as usize],
        'x' => size * 2,
        _ => 3,
    }
}

/// Parses a `-t` value such as `x1`, `d4z` or `x1c`.
fn kinds(text: &str) -> Result<Vec<OutputType>, String> {
    let (mut result, mut rest) = (Vec::new(), text);
    while let Some(letter) = rest.chars().next() {
        if letter == 'f' {
            return Err(args::unsupported("od", "-t f"));
        }
        if !"acdoux".contains(letter) {
            return Err(format!("invalid character '{letter}' in type string {}", marked(text)));
        }
        rest = &rest[1..];
        let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
        let size = match (&rest[..digits], rest.chars().next()) {
            _ if "ac".contains(letter) => 1,
            ("", Some(c @ ('C' | 'S' | 'I' | 'L'))) => {
                rest = &rest[1..];
                1 << "CSIL".find(c).unwrap_or(0)
            }
            ("", _) => 4,
            (digits, _) => digits.parse().unwrap_or(0),
        };
        if ![1, 2, 4, 8].contains(&size) {
            return Err(format!(
                "invalid type string {};\nthis system doesn't provide a {size}-byte integral type",
                marked(text)
            ));
        }
        rest = if "ac".contains(letter) { rest } else { &rest[digits..] };
        let show_text = rest.starts_with('z');
        rest = &rest[usize::from(show_text)..];
        result.push(OutputType { letter, size, width: width(letter, size) + 1, text: show_text });
    }
    Ok(result)
}

fn number(args: &Args, letter: char, default: usize) -> Result<usize, String> {
    let Some(text) = args.value(letter) else { return Ok(default) };
    let (digits, unit) = match text.char_indices().last() {
        Some((at, 'k' | 'K')) => (&text[..at], 1024),
        Some((at, 'm' | 'M')) => (&text[..at], 1024 * 1024),
        Some((at, 'b')) if !text.starts_with("0x") => (&text[..at], 512),
        _ => (text, 1),
    };
    let number = match digits.strip_prefix("0x") {
        Some(digits) => usize::from_str_radix(digits, 16),
        None => digits.parse(),
    };
    number.map(|n| n.saturating_mul(unit)).map_err(|_| format!("invalid -{letter} argument {}", marked(text)))
}

/// The maximum bytes per row.
const MAX_ROW: usize = 1 << 20;

impl Dump {
    fn new(args: &Args, kinds: Vec<OutputType>, address: Address) -> Result<Dump, String> {
        // Align the columns of all output types.
        let byte_width = kinds.iter().map(|kind| kind.width.div_ceil(kind.size)).max().unwrap_or(0);
        let several = kinds.len() > 1;
        let wide =
            |kind: OutputType| OutputType { width: if several { byte_width * kind.size } else { kind.width }, ..kind };
        let skip = number(args, if args.value('s').is_some() { 's' } else { 'j' }, 0)?;
        let row = number(args, 'w', 16)?.max(1);
        if row > MAX_ROW {
            return Err(super::limit_message(MAX_ROW, super::Limit::RowBytes));
        }
        Ok(Dump {
            kinds: kinds.into_iter().map(wide).collect(),
            address,
            row,
            skip,
            remaining: number(args, if args.value('n').is_some() { 'n' } else { 'N' }, usize::MAX)?,
            all: args.has('v'),
            hexdump: false,
            canonical: false,
            formats: Vec::new(),
            at: skip,
            data: Vec::new(),
            last: None,
            starred: false,
            started: false,
        })
    }
}

/// Parses the arguments of `od`.
pub(super) fn od(args: &[String]) -> Parsed<Dump> {
    let invalid = |message: String| Failure::new(1, message);
    // The value of `-w` is optional.
    let args: Vec<String> = args.iter().map(|a| if a == "-w" { "-w32".to_owned() } else { a.clone() }).collect();
    let mut args = args::parse("od", &args).map_err(invalid)?;
    let files = std::mem::take(&mut args.operands);
    let mut result = Vec::new();
    let mut type_args = args.values('t');
    for letter in args.letters() {
        let short = match letter {
            'a' => "a",
            'b' => "o1",
            'c' => "c",
            'd' => "u2",
            'i' => "d4",
            'l' => "d8",
            'o' => "o2",
            's' => "d2",
            'x' => "x2",
            't' => type_args.next().unwrap_or_default(),
            _ => continue,
        };
        result.extend(kinds(short).map_err(invalid)?);
    }
    if result.is_empty() {
        result.extend(kinds("o2").map_err(invalid)?);
    }
    let address = match args.value('A').unwrap_or("o") {
        "x" => Address { radix: 'x', width: 6 },
        "d" => Address { radix: 'd', width: 7 },
        "o" => Address { radix: 'o', width: 7 },
        "n" => Address { radix: 'n', width: 0 },
        other => {
            let what = "it must be one character from [doxn]";
            return Err(invalid(format!("invalid output address radix '{other}'; {what}")));
        }
    };
    Ok((Dump::new(&args, result, address).map_err(invalid)?, files))
}

/// Parses the arguments of `hd`.
pub(super) fn hd(args: &[String]) -> Parsed<Dump> {
    hexdump(&[&["-C".to_owned()], args].concat())
}

/// Parses the arguments of `hexdump`.
pub(super) fn hexdump(args: &[String]) -> Parsed<Dump> {
    let invalid = |message: String| Failure::new(1, message);
    let args = args::parse("hexdump", args).map_err(invalid)?;
    let kind = |letter, size, width| OutputType { letter, size, width, text: false };
    let output_type = match args.letters().filter(|letter| "bcdox".contains(*letter)).last() {
        Some('b') => kind('o', 1, 4),
        Some('c') => kind('c', 1, 4),
        Some('d') => kind('u', 2, 8),
        Some('o') => kind('o', 2, 8),
        Some('x') => kind('x', 2, 8),
        _ => kind('x', 2, 5),
    };
    let canonical = args.has('C');
    let address = Address { radix: 'x', width: if canonical { 8 } else { 7 } };
    let mut dump = Dump::new(&args, vec![output_type], address).map_err(invalid)?;
    let formats = args.values('e').map(formats).collect::<Result<Vec<_>, _>>().map_err(invalid)?;
    (dump.hexdump, dump.canonical, dump.formats) = (true, canonical, formats.concat());
    Ok((dump, args.operands))
}

/// Parses the format units of `hexdump -e`, such as `16/1 "%02x " "\n"`.
fn formats(text: &str) -> Result<Vec<Format>, String> {
    let bad = || format!("bad format {{{text}}}");
    let (mut result, mut rest) = (Vec::new(), text.trim());
    while !rest.is_empty() {
        let (counts, quoted) = rest.split_once('"').ok_or_else(bad)?;
        let (inner, after) = quoted.split_once('"').ok_or_else(bad)?;
        let directive = inner.split_once('%').and_then(|(_, rest)| Directive::read(rest, &mut || 0));
        let default_size = if directive.is_some_and(|(directive, _)| directive.is_integer()) { "4" } else { "1" };
        let (iterations, size) = counts.trim().split_once('/').unwrap_or((counts.trim(), default_size));
        let number = |text: &str| if text.is_empty() { Ok(1) } else { text.parse().map_err(|_| bad()) };
        let text = String::from_utf8_lossy(&super::escape::decode(inner, super::escape::TR)).into_owned();
        let (iterations, size): (usize, usize) = (number(iterations)?, number(size)?);
        if let Some(limit_error) = format_limit_error(&text)
            .or((iterations > MAX_ITERATIONS).then(|| super::limit_message(MAX_ITERATIONS, super::Limit::Repetitions)))
        {
            return Err(limit_error);
        }
        if !(1..=8).contains(&size) {
            return Err(bad());
        }
        if !is_supported_unit(&text) {
            return Err(args::unsupported("hexdump", &format!("\"{inner}\"")));
        }
        result.push(Format { iterations, size, text });
        rest = after.trim_start();
    }
    Ok(result)
}

/// Whether the text of a format unit has at most one directive: `%_p`, `%c` or that of an integer.
fn is_supported_unit(text: &str) -> bool {
    let Some((_, format)) = text.split_once('%') else { return true };
    let is_supported = |(directive, _): (Directive, &str)| directive.is_integer() || directive.letter == 'c';
    !format.contains('%') && (format.starts_with("_p") || Directive::read(format, &mut || 0).is_some_and(is_supported))
}

impl OutputType {
    fn format_value(&self, bytes: &[u8]) -> String {
        let value = bytes.iter().rev().fold(0u64, |value, byte| value << 8 | u64::from(*byte));
        let digits = width(self.letter, self.size);
        let text = match self.letter {
            'x' => format!("{value:0digits$x}"),
            'o' => format!("{value:0digits$o}"),
            'u' => value.to_string(),
            'd' => {
                let unused = 64 - self.size * 8;
                (((value << unused) as i64) >> unused).to_string()
            }
            'a' => match value as usize & 127 {
                127 => "del".to_owned(),
                code if code < NAMES.len() => NAMES[code].to_owned(),
                code => char::from(code as u8).to_string(),
            },
            _ => match value as u8 {
                0 => "\\0".to_owned(),
                byte @ 7..=13 => format!("\\{}", char::from(b"abtnvfr"[usize::from(byte) - 7])),
                byte @ b' '..=b'~' => char::from(byte).to_string(),
                byte => format!("{byte:03o}"),
            },
        };
        format!("{text:>width$}", width = self.width)
    }
}

/// The bytes as ASCII, with `.` for unprintable ones.
fn letters(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| if (b' '..=b'~').contains(byte) { char::from(*byte) } else { '.' }).collect()
}

impl Dump {
    fn address(&self) -> String {
        let (at, width) = (self.at, self.address.width);
        match self.address.radix {
            'x' => format!("{at:0width$x}"),
            'd' => format!("{at:0width$}"),
            'o' => format!("{at:0width$o}"),
            _ => String::new(),
        }
    }

    fn print(&mut self, io: &mut Io<'_, '_>, row: Vec<u8>) {
        let same = !self.all && row.len() == self.row && self.last.as_ref() == Some(&row);
        if same {
            if !std::mem::replace(&mut self.starred, true) {
                io.line("*");
            }
        } else {
            self.starred = false;
            self.print_row(io, &row);
        }
        self.at += row.len();
        self.last = Some(row);
    }

    fn print_row(&self, io: &mut Io<'_, '_>, row: &[u8]) {
        if self.canonical {
            let half = |from: usize| {
                let bytes = row.iter().skip(from).take(8).map(|byte| format!("{byte:02x} "));
                format!("{:<24}", bytes.collect::<String>())
            };
            return io.line(format!("{}  {} {} |{}|", self.address(), half(0), half(8), letters(row)));
        }
        let mut before = self.address();
        for kind in &self.kinds {
            let cells: String = row.chunks(kind.size).map(|bytes| kind.format_value(bytes)).collect();
            let full = self.row.div_ceil(kind.size) * kind.width;
            let padded = if kind.text || self.hexdump { pad::left(&cells, full) } else { cells };
            let text = if kind.text { format!("  >{}<", letters(row)) } else { String::new() };
            io.line(format!("{before}{padded}{text}"));
            before = " ".repeat(before.len());
        }
    }

    /// Prints the buffered input in the formats given to `hexdump -e`.
    fn print_formats(&self, io: &mut Io<'_, '_>) -> u8 {
        let mut rest = self.data.as_slice();
        // Formats without a directive read nothing.
        let reads = self.formats.iter().any(|format| format.iterations > 0 && format.text.contains('%'));
        while reads && !rest.is_empty() {
            for format in &self.formats {
                for iteration in 1..=format.iterations {
                    let is_last = iteration == format.iterations && iteration > 1;
                    let text =
                        format.text.strip_suffix(char::is_whitespace).filter(|_| is_last).unwrap_or(&format.text);
                    let Some((before, after)) = text.split_once('%') else {
                        io.write(text.as_bytes());
                        continue;
                    };
                    let (bytes, left) = rest.split_at(format.size.min(rest.len()));
                    rest = left;
                    io.write(format!("{before}{}", format_bytes(bytes, after)).as_bytes());
                }
                if io.is_full() {
                    return 1;
                }
            }
        }
        0
    }
}

/// Formats bytes with the directive after a `%`. Pads with spaces past the end of the input.
fn format_bytes(bytes: &[u8], format: &str) -> String {
    if let Some(after) = format.strip_prefix("_p") {
        return format!("{}{after}", letters(bytes));
    }
    let Some((directive, after)) = Directive::read(format, &mut || 0) else { return String::new() };
    let value = bytes.iter().rev().fold(0u64, |value, byte| value << 8 | u64::from(*byte));
    let text = match bytes {
        [] => directive.text(""),
        _ if directive.is_integer() => directive.format_integer(value.into()),
        _ => directive.text(&char::from(value as u8).to_string()),
    };
    text + after
}

impl Filter for Dump {
    const RAW: bool = true;

    fn standard_input(&mut self) {
        self.started = true;
    }

    fn file(&mut self, _: &mut Io<'_, '_>, _: &str) {
        self.started = true;
    }

    fn take(&mut self, io: &mut Io<'_, '_>, data: &[u8]) -> Option<u8> {
        let skipped = data.len().min(self.skip);
        self.skip -= skipped;
        let chunk = &data[skipped..];
        let chunk = &chunk[..chunk.len().min(self.remaining)];
        self.remaining -= chunk.len();
        self.data.extend_from_slice(chunk);
        if self.formats.is_empty() {
            let rest = self.data.split_off(self.data.len() / self.row * self.row);
            for row in std::mem::replace(&mut self.data, rest).chunks(self.row) {
                self.print(io, row.to_vec());
            }
        }
        (self.remaining == 0).then(|| self.end(io))
    }

    fn end(&mut self, io: &mut Io<'_, '_>) -> u8 {
        if !self.formats.is_empty() {
            return self.print_formats(io);
        }
        let row = std::mem::take(&mut self.data);
        if !row.is_empty() {
            self.print(io, row);
        }
        if self.started && self.address.radix != 'n' && !(self.hexdump && self.last.is_none()) {
            io.line(self.address());
        }
        0
    }
}
