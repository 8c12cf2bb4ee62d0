//! `sort`. By default, lines are compared bytewise, as in the C locale.

use super::{
    args::{self, Args, marked},
    filter::{Failure, Filter, Parsed},
    float,
    io::Io,
};
use ottla_collections::StableSort;
use ottla_command::files::resolve;
use ottla_text::calendar::MONTHS;
use std::cmp::Ordering;

/// The ordering options.
const ORDER_FLAGS: &str = "nghVMfdbriR";

/// The options and state of `sort`.
#[derive(Clone, Debug)]
pub(super) struct Sort {
    args: Args,
    keys: Vec<Key>,
    lines: Vec<Vec<u8>>,
    separator: Option<u8>,
    cwd: String,
}

/// A 1-based field and character position. Character 0 means the end of the field.
type KeyPosition = (usize, usize);

/// A sort key: a field range and its ordering options.
#[derive(Clone, Debug)]
struct Key {
    from: KeyPosition,
    to: Option<KeyPosition>,
    modifiers: String,
}

/// A line with the text of each key, which is found once and not in every comparison.
struct KeyedLine<'a> {
    /// The start of a first key without options, or zero.
    prefix: u128,
    text: &'a [u8],
    keys: Vec<&'a [u8]>,
}

/// The first bytes as a number. Unequal ones are in the order of their texts, so most comparisons need not read those.
pub(super) fn prefix_of(text: &[u8]) -> u128 {
    u128::from_be_bytes(std::array::from_fn(|index| text.get(index).copied().unwrap_or(0)))
}

impl Key {
    fn read(text: &str, common: &str) -> Result<Key, Failure> {
        let failure = |message: String| Failure::new(2, message);
        let field = |part: &str, first: bool| {
            let count = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
            let digits = count(part);
            let (number, mut rest) = part.split_at(digits);
            let invalid =
                || failure(format!("invalid number at field start: invalid count at start of {}", marked(text)));
            let number = number.parse::<usize>().map_err(|_| invalid())?;
            if number == 0 {
                return Err(failure(format!("field number is zero: invalid field specification {}", marked(text))));
            }
            let mut character = usize::from(first);
            if let Some(after) = rest.strip_prefix('.') {
                let digits = count(after);
                character = after[..digits].parse().map_err(|_| invalid())?;
                if first && character == 0 {
                    let text = marked(text);
                    return Err(failure(format!("character offset is zero: invalid field specification {text}")));
                }
                rest = &after[digits..];
            }
            if let Some(letter) = rest.chars().find(|c| !ORDER_FLAGS.contains(*c)) {
                let _ = letter;
                return Err(failure(format!(
                    "stray character in field spec: invalid field specification {}",
                    marked(text)
                )));
            }
            Ok(((number, character), rest.to_owned()))
        };
        let (first, second) = text.split_once(',').map_or((text, None), |(f, s)| (f, Some(s)));
        let (from, mut modifiers) = field(first, true)?;
        let to = second.map(|second| field(second, false)).transpose()?;
        modifiers.extend(to.iter().map(|(_, modifiers)| modifiers.as_str()));
        if modifiers.is_empty() {
            common.clone_into(&mut modifiers);
        }
        Ok(Key { from, to: to.map(|(to, _)| to), modifiers })
    }
}

/// Parses the arguments of `sort`.
pub(super) fn sort(args: &[String]) -> Parsed<Sort> {
    // Otherwise it would count as an abbreviation of `--version-sort`.
    if args.first().is_some_and(|arg| arg == "--version") {
        return Err(Failure::new(2, args::unsupported("sort", "--version")));
    }
    let mut args = args::parse("sort", args).map_err(|m| Failure::new(2, m))?;
    let files = std::mem::take(&mut args.operands);
    let common: String = ORDER_FLAGS.chars().filter(|letter| args.has(*letter)).collect();
    let mut keys = args.values('k').map(|key| Key::read(key, &common)).collect::<Result<Vec<_>, _>>()?;
    if keys.is_empty() {
        keys.push(Key { from: (0, 0), to: None, modifiers: common });
    }
    let separator = match args.value('t') {
        None => None,
        Some("\\0") => Some(0),
        Some(text) => match text.as_bytes() {
            [one] => Some(*one),
            [] => return Err(Failure::new(2, "empty tab")),
            _ => return Err(Failure::new(2, format!("multi-character tab {}", marked(&text.replace('\\', "\\\\"))))),
        },
    };
    Ok((Sort { args, keys, lines: Vec::new(), separator, cwd: String::new() }, files))
}

/// A decimal of any length, without a plus sign or exponent.
struct Decimal<'a> {
    negative: bool,
    /// The integer digits without leading zeros. `decimals` has no trailing zeros.
    integer: &'a [u8],
    decimals: &'a [u8],
    /// The unit's rank (K = 1, M = 2, …), or 0 without a unit.
    unit: usize,
}

impl<'a> Decimal<'a> {
    fn read(text: &'a [u8]) -> Decimal<'a> {
        let text = &text[text.iter().take_while(|byte| b" \t\n".contains(byte)).count()..];
        let (negative, text) = text.strip_prefix(b"-").map_or((false, text), |rest| (true, rest));
        let digits = |text: &[u8]| text.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let (integer, rest) = text.split_at(digits(text));
        let (decimals, rest) = match rest.strip_prefix(b".") {
            Some(rest) => rest.split_at(digits(rest)),
            None => (&rest[..0], rest),
        };
        let first = integer.iter().take_while(|byte| **byte == b'0').count();
        let last = decimals.iter().rposition(|byte| *byte != b'0').map_or(0, |at| at + 1);
        let (integer, decimals) = (&integer[first..], &decimals[..last]);
        let unit = rest.first().and_then(|unit| "KMGTPEZY".find(char::from(unit.to_ascii_uppercase())));
        let is_zero = integer.is_empty() && decimals.is_empty();
        Decimal { negative: negative && !is_zero, integer, decimals, unit: unit.map_or(0, |unit| unit + 1) }
    }

    /// Compares by value. With `human`, the unit takes precedence over the digits: 1M is greater than 900K.
    fn compare(&self, other: &Decimal<'_>, human: bool) -> Ordering {
        let sign = |digits: &Decimal<'_>| match (digits.negative, digits.integer.len() + digits.decimals.len()) {
            (true, _) => -1,
            (false, 0) => 0,
            (false, _) => 1,
        };
        let units = if human { self.unit.cmp(&other.unit) } else { Ordering::Equal };
        let size = units
            .then(self.integer.len().cmp(&other.integer.len()))
            .then_with(|| self.integer.cmp(other.integer))
            .then_with(|| self.decimals.cmp(other.decimals));
        match sign(self).cmp(&sign(other)) {
            Ordering::Equal if self.negative => size.reverse(),
            Ordering::Equal if sign(self) == 0 => Ordering::Equal,
            Ordering::Equal => size,
            signs => signs,
        }
    }
}

fn compare_floats(a: &[u8], b: &[u8]) -> Ordering {
    let value = |text: &[u8]| float::leading(&String::from_utf8_lossy(text)).map(|(number, _)| number);
    // Non-numbers sort first.
    match (value(a), value(b)) {
        (Some(a), Some(b)) => a.partial_cmp(&b).unwrap_or(Ordering::Equal),
        (a, b) => a.is_some().cmp(&b.is_some()),
    }
}

fn month(text: &[u8]) -> usize {
    let text = String::from_utf8_lossy(text).trim_start().to_lowercase();
    MONTHS.iter().position(|month| text.starts_with(&month[..3].to_lowercase())).map_or(0, |at| at + 1)
}

/// Version order: digit runs compare numerically, letters precede other characters, and `~` precedes even the end.
fn compare_versions(a: &[u8], b: &[u8]) -> Ordering {
    let weight = |byte: Option<&u8>| match byte {
        Some(b'~') => -1,
        None => 0,
        Some(byte) if byte.is_ascii_digit() => 0,
        Some(byte) if byte.is_ascii_alphabetic() => i32::from(*byte),
        Some(byte) => i32::from(*byte) + 256,
    };
    let (mut a, mut b) = (a, b);
    while !a.is_empty() || !b.is_empty() {
        let text = |text: &[u8]| text.iter().take_while(|c| !c.is_ascii_digit()).count();
        let (x, y) = (text(a), text(b));
        for at in 0..x.max(y) {
            let order = weight(a[..x].get(at)).cmp(&weight(b[..y].get(at)));
            if order.is_ne() {
                return order;
            }
        }
        (a, b) = (&a[x..], &b[y..]);
        let digits = |text: &[u8]| text.iter().take_while(|c| c.is_ascii_digit()).count();
        let (x, y) = (digits(a), digits(b));
        let trimmed = |text: &[u8]| text.iter().skip_while(|c| **c == b'0').copied().collect::<Vec<u8>>();
        let (m, n) = (trimmed(&a[..x]), trimmed(&b[..y]));
        let order = m.len().cmp(&n.len()).then_with(|| m.cmp(&n));
        if order.is_ne() {
            return order;
        }
        (a, b) = (&a[x..], &b[y..]);
    }
    Ordering::Equal
}

/// Strips suffixes such as `.tar.gz`, which only break ties.
fn stem(name: &[u8]) -> &[u8] {
    let mut end = name.len();
    while let Some(dot) = name[..end].iter().rposition(|byte| *byte == b'.') {
        let ending = &name[dot + 1..end];
        let begins = ending.first().is_some_and(|byte| byte.is_ascii_alphabetic() || *byte == b'~');
        if dot == 0 || !begins || !ending.iter().all(|byte| byte.is_ascii_alphanumeric() || *byte == b'~') {
            break;
        }
        end = dot;
    }
    &name[..end]
}

impl Sort {
    /// The start offset of each field in a line.
    fn starts(&self, line: &[u8]) -> Vec<usize> {
        let mut starts = vec![0];
        for (at, byte) in line.iter().enumerate() {
            match self.separator {
                Some(separator) if *byte == separator => starts.push(at + 1),
                None if byte.is_ascii_whitespace() && at > 0 && !line[at - 1].is_ascii_whitespace() => starts.push(at),
                _ => {}
            }
        }
        starts
    }

    fn part<'a>(&self, line: &'a [u8], key: &Key) -> &'a [u8] {
        if key.from.0 == 0 {
            return line;
        }
        let starts = self.starts(line);
        let start = |field: usize| starts.get(field - 1).copied().unwrap_or(line.len());
        let after_blanks = |from: usize| {
            let blanks = line[from..].iter().take_while(|byte| byte.is_ascii_whitespace()).count();
            from + if key.modifiers.contains('b') { blanks } else { 0 }
        };
        let from = (after_blanks(start(key.from.0)) + key.from.1 - 1).min(line.len());
        let to = match key.to {
            None => line.len(),
            Some((field, 0)) => match starts.get(field) {
                Some(next) => next - usize::from(self.separator.is_some()),
                None => line.len(),
            },
            Some((field, character)) => (after_blanks(start(field)) + character).min(line.len()),
        };
        &line[from..to.max(from)]
    }

    fn keyed<'a>(&self, text: &'a [u8]) -> KeyedLine<'a> {
        let keys: Vec<_> = self.keys.iter().map(|key| self.part(text, key)).collect();
        let plain = if self.keys[0].modifiers.is_empty() { keys[0] } else { &[] };
        KeyedLine { prefix: prefix_of(plain), text, keys }
    }

    fn compare_by(mut x: &[u8], mut y: &[u8], key: &Key) -> Ordering {
        let has = |letter| key.modifiers.contains(letter);
        if has('b') {
            (x, y) = (x.trim_ascii_start(), y.trim_ascii_start());
        }
        let normalize = |text: &[u8]| -> Vec<u8> {
            let retained =
                text.iter().filter(|byte| !has('d') || byte.is_ascii_alphanumeric() || matches!(byte, b' ' | b'\t'));
            retained.map(|byte| if has('f') { byte.to_ascii_uppercase() } else { *byte }).collect()
        };
        let order = match () {
            () if has('n') || has('h') => Decimal::read(x).compare(&Decimal::read(y), has('h')),
            () if has('g') => compare_floats(x, y),
            () if has('M') => month(x).cmp(&month(y)),
            () if has('V') => compare_versions(stem(x), stem(y)).then_with(|| compare_versions(x, y)),
            () if has('d') || has('f') => normalize(x).cmp(&normalize(y)),
            () => x.cmp(y),
        };
        if has('r') { order.reverse() } else { order }
    }

    fn compare(&self, a: &KeyedLine<'_>, b: &KeyedLine<'_>) -> Ordering {
        if a.prefix != b.prefix {
            return a.prefix.cmp(&b.prefix);
        }
        let pairs = a.keys.iter().zip(&b.keys).zip(&self.keys);
        let by_keys = pairs.map(|((x, y), key)| Sort::compare_by(x, y, key)).find(|order| order.is_ne());
        match by_keys {
            Some(order) => order,
            None if self.args.has('u') || self.args.has('s') => Ordering::Equal,
            None if self.args.has('r') => b.text.cmp(a.text),
            None => a.text.cmp(b.text),
        }
    }

    /// `-c` and `-C`: finds the first line that is out of order.
    fn check(&self, io: &mut Io<'_, '_>, lines: &[KeyedLine<'_>]) -> u8 {
        let disorder = lines.windows(2).position(|pair| {
            let order = self.compare(&pair[0], &pair[1]);
            order.is_gt() || (order.is_eq() && self.args.has('u'))
        });
        match disorder {
            None => 0,
            Some(at) => {
                if self.args.has('c') {
                    io.error(format!("-:{}: disorder: {}", at + 2, String::from_utf8_lossy(lines[at + 1].text)));
                }
                1
            }
        }
    }
}

impl Filter for Sort {
    fn set_cwd(&mut self, cwd: &str) {
        cwd.clone_into(&mut self.cwd);
    }

    fn line_end(&self) -> u8 {
        if self.args.has('z') { 0 } else { b'\n' }
    }

    fn take(&mut self, _: &mut Io<'_, '_>, line: &[u8]) -> Option<u8> {
        self.lines.push(line.to_vec());
        None
    }

    fn end(&mut self, io: &mut Io<'_, '_>) -> u8 {
        let texts = std::mem::take(&mut self.lines);
        let mut lines: Vec<_> = texts.iter().map(|text| self.keyed(text)).collect();
        if self.args.has('c') || self.args.has('C') {
            return self.check(io, &lines);
        }
        if self.args.has('R') {
            // Sort by a random hash, which keeps equal lines together.
            let salt = io.cx.rng().next_u64();
            let hash = |line: &[u8]| {
                line.iter().fold(salt, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3))
            };
            lines.stable_sort_by_key(|line| (hash(line.text), line.text));
        } else {
            // Unlike `stable_sort_by`, this moves the prefixes, and so reads them in order.
            lines.sort_by(|a, b| self.compare(a, b));
        }
        if self.args.has('u') {
            lines.dedup_by(|a, b| self.compare(a, b) == Ordering::Equal);
        }
        let end = [self.line_end()];
        let text: Vec<u8> = lines.iter().flat_map(|line| [line.text, &end]).collect::<Vec<_>>().concat();
        match self.args.value('o') {
            None => io.write(&text),
            Some(file) => {
                if let Err(error) = io.cx.disk().replace(&resolve(&self.cwd, file), &text) {
                    io.error(format!("open failed: {file}: {error}"));
                    return 2;
                }
            }
        }
        0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sorts_by_options_and_keys() {
        let cases = [
            ("", "b B a", "B a b"),
            (
                "",
                "0123456789abcdefz 0123456789abcdef 0123456789abcdefa",
                "0123456789abcdef 0123456789abcdefa 0123456789abcdefz",
            ),
            ("-t: -k2,2", "c:a\0 b:a a:b", "b:a c:a\0 a:b"),
            ("-n", "10 9 -1 x", "-1 x 9 10"),
            ("-h", "2M 1K 900 1G", "900 1K 2M 1G"),
            ("-V", "4.10 4.9 4.2", "4.2 4.9 4.10"),
            ("-t: -k2,2n -k1r", "a:2 b:1 c:2", "b:1 c:2 a:2"),
            ("-rn", "1 3 2", "3 2 1"),
            ("-fu", "b B a", "a b"),
        ];
        for (options, lines, expected) in cases {
            let options: Vec<String> = options.split_whitespace().map(str::to_owned).collect();
            let (sort, _) = sort(&options).unwrap();
            let mut lines: Vec<_> = lines.split(' ').map(|line| sort.keyed(line.as_bytes())).collect();
            lines.sort_by(|a, b| sort.compare(a, b));
            lines.dedup_by(|a, b| sort.args.has('u') && sort.compare(a, b).is_eq());
            let lines: Vec<_> = lines.iter().map(|line| String::from_utf8_lossy(line.text)).collect();
            assert_eq!(lines.join(" "), expected, "{options:?}");
        }
        assert!(sort(&["-k0".to_owned()]).is_err() && sort(&["-kx".to_owned()]).is_err());
    }
}
