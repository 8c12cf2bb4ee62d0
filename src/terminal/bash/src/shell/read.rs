//! Input for `read`, `select` and `mapfile`. They consume only what they need and leave the rest for the next reader.

use super::{
    state::{Shell, Waiting},
    streams::Stdin,
};
use bytes::Bytes;
use ottla_world::{Context, Time};

/// A pending read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ReadRequest {
    pub(super) from: Stdin,
    /// The delimiter, or `None` to read up to the character limit or EOF.
    pub(super) end: Option<u8>,
    /// The maximum number of characters.
    pub(super) max: Option<usize>,
    /// Whether backslashes are literal (`-r`).
    pub(super) raw: bool,
    /// The field separators.
    pub(super) ifs: String,
    pub(super) target: Target,
}

/// The destination of the input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Target {
    /// `REPLY`, without splitting.
    #[default]
    Reply,
    /// One word per variable; the last one gets the remainder.
    Names(Vec<String>),
    /// An array of words.
    Words(String),
    /// An array of lines.
    Mapfile(Mapfile),
    /// A file that receives everything up to EOF.
    File(String),
}

/// The options of `mapfile`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Mapfile {
    pub(super) name: String,
    /// `-t`: strips delimiters.
    pub(super) strip_delimiter: bool,
    /// `-s`: the number of lines to skip.
    pub(super) skip: usize,
    /// `-n`: the maximum number of lines.
    pub(super) max: Option<usize>,
    /// `-O`: the first index. Without it, the array is cleared first.
    pub(super) origin: Option<i64>,
}

/// Bytes, each with a flag for whether it was escaped.
type EscapedBytes = Vec<(u8, bool)>;

/// One input record.
struct Record {
    text: EscapedBytes,
    /// The number of input bytes consumed.
    length: usize,
    /// Whether the delimiter or the character limit was reached.
    complete: bool,
}

fn is_first_byte(byte: u8) -> bool {
    byte & 0xC0 != 0x80
}

/// The first record in `data`; `None` if more input is needed.
fn record(data: &[u8], ended: bool, request: &ReadRequest) -> Option<Record> {
    // Fast path, because a long line is rescanned for every chunk.
    if !ended && request.max.is_none() && request.end.is_some_and(|end| !data.contains(&end)) {
        return None;
    }
    let (mut text, mut chars, mut at) = (EscapedBytes::new(), 0, 0);
    while let Some(byte) = data.get(at).copied() {
        if is_first_byte(byte) {
            if request.max == Some(chars) {
                return Some(Record { text, length: at, complete: true });
            }
            chars += 1;
        }
        at += 1;
        match byte {
            _ if request.end == Some(byte) => return Some(Record { text, length: at, complete: true }),
            b'\\' if !request.raw => {
                let Some(next) = data.get(at).copied() else { break };
                at += 1;
                if next == b'\n' {
                    chars -= 1;
                } else {
                    text.push((next, true));
                }
            }
            0 => {}
            _ => text.push((byte, false)),
        }
    }
    let full = request.max == Some(chars);
    (ended || full).then_some(Record { text, length: data.len(), complete: full })
}

/// Decodes UTF-8, keeping the escape flags.
fn chars(text: &[(u8, bool)]) -> Vec<(char, bool)> {
    let bytes: Vec<u8> = text.iter().map(|(byte, _)| *byte).collect();
    let (mut out, mut at) = (Vec::new(), 0);
    for chunk in bytes.utf8_chunks() {
        out.extend(chunk.valid().char_indices().map(|(from, c)| (c, text[at + from].1)));
        at += chunk.valid().len();
        if !chunk.invalid().is_empty() {
            out.push((char::REPLACEMENT_CHARACTER, false));
            at += chunk.invalid().len();
        }
    }
    out
}

/// Splits text on `IFS`.
struct Words<'a> {
    rest: &'a [(char, bool)],
    ifs: &'a str,
}

impl<'a> Words<'a> {
    fn new(text: &'a [(char, bool)], ifs: &'a str) -> Words<'a> {
        let mut words = Words { rest: text, ifs };
        words.skip_blanks();
        while words.rest.last().is_some_and(|part| words.is_blank(part)) {
            words.rest = &words.rest[..words.rest.len() - 1];
        }
        words
    }

    fn is_separator(&self, (c, escaped): &(char, bool)) -> bool {
        !escaped && self.ifs.contains(*c)
    }

    fn is_blank(&self, part: &(char, bool)) -> bool {
        self.is_separator(part) && part.0.is_whitespace()
    }

    fn skip_blanks(&mut self) {
        let blanks = self.rest.iter().take_while(|part| self.is_blank(part)).count();
        self.rest = &self.rest[blanks..];
    }

    /// Returns the next word and consumes its delimiter.
    fn next(&mut self) -> String {
        let end = self.rest.iter().position(|part| self.is_separator(part)).unwrap_or(self.rest.len());
        let (word, rest) = self.rest.split_at(end);
        self.rest = rest;
        self.skip_blanks();
        if self.rest.first().is_some_and(|part| self.is_separator(part)) {
            self.rest = &self.rest[1..];
            self.skip_blanks();
        }
        text_of(word)
    }

    /// The remainder, for the last variable. A single word loses its trailing delimiter.
    fn last(mut self) -> String {
        let remainder = text_of(self.rest);
        let word = self.next();
        if self.rest.is_empty() { word } else { remainder }
    }
}

fn text_of(text: &[(char, bool)]) -> String {
    text.iter().map(|(c, _)| *c).collect()
}

impl Shell {
    /// Starts a read, blocking if necessary. At `deadline`, it times out with partial input.
    pub(super) fn start_read(&mut self, cx: &mut Context<'_>, request: ReadRequest, deadline: Option<Time>) {
        if self.try_read(cx, &request, false) {
            return;
        }
        self.claim(cx, &request.from);
        self.waiting = Waiting::Read(Box::new(request));
        self.wake = deadline;
    }

    /// Implements `read -t 0`: claims the input and returns whether data or EOF is available without blocking.
    pub(super) fn can_read(&mut self, cx: &mut Context<'_>, from: &Stdin) -> bool {
        self.claim(cx, from);
        let (data, ended) = self.inputs.peek(from);
        match from {
            Stdin::Terminal(_) => !self.type_ahead.is_empty(),
            _ => ended || !data.is_empty(),
        }
    }

    /// Makes this shell the reader of an input.
    fn claim(&mut self, cx: &mut Context<'_>, from: &Stdin) {
        match (from, self.inputs.pipe_of(from)) {
            (_, Some(pipe)) => {
                self.register_pipes(cx);
                if self.inputs.claim(pipe) {
                    cx.claim_pipe(pipe);
                }
            }
            (Stdin::Terminal(_), None) => cx.read_stdin(),
            _ => {}
        }
    }

    /// Resumes a blocked `read` if enough input has arrived.
    pub(super) fn feed_read(&mut self, cx: &mut Context<'_>, ended: bool) {
        let Waiting::Read(request) = &self.waiting else { return };
        let request = request.clone();
        if self.try_read(cx, &request, ended) {
            (self.waiting, self.wake) = (Waiting::Idle, None);
            self.run(cx);
        }
    }

    /// Handles a `read` timeout.
    pub(super) fn read_timed_out(&mut self, cx: &mut Context<'_>) {
        let Waiting::Read(request) = std::mem::replace(&mut self.waiting, Waiting::Idle) else { return };
        self.try_read(cx, &request, true);
        self.status = 142;
        self.run(cx);
    }

    /// Completes a read if there is enough input or the input has ended.
    fn try_read(&mut self, cx: &mut Context<'_>, request: &ReadRequest, force_eof: bool) -> bool {
        if let Stdin::Terminal(_) = request.from {
            return self.read_terminal(cx, request, force_eof);
        }
        let (data, ended) = self.inputs.peek(&request.from);
        let Some((length, read_result)) = read_result(data, ended || force_eof, request) else { return false };
        self.inputs.take(&request.from, length);
        self.has_read = true;
        self.status = self.store_input(cx, request, read_result);
        true
    }

    /// Like `try_read`, for terminal input.
    fn read_terminal(&mut self, cx: &mut Context<'_>, request: &ReadRequest, force_eof: bool) -> bool {
        let type_ahead = self.type_ahead.iter().flatten().copied().collect::<Vec<u8>>();
        let Some((length, read_result)) = read_result(&type_ahead, force_eof, request) else { return false };
        // Terminals send whole lines, so drop the newline that submitted the input of `read -n`.
        let rest = if request.max.is_some() && &type_ahead[length..] == b"\n" { &[] } else { &type_ahead[length..] };
        self.type_ahead = rest.split_inclusive(|byte| *byte == b'\n').map(Bytes::copy_from_slice).collect();
        self.status = self.store_input(cx, request, read_result);
        true
    }

    /// Stores the input in its target and returns the exit status.
    fn store_input(&mut self, cx: &mut Context<'_>, request: &ReadRequest, read_result: ReadResult) -> u8 {
        let record = match (read_result, &request.target) {
            (ReadResult::Record(record), _) => record,
            (ReadResult::All(data), Target::File(name)) => return u8::from(cx.disk().replace(name, &data).is_err()),
            (ReadResult::Mapfile(texts), Target::Mapfile(lines)) => {
                match lines.origin {
                    None => self.variables.set_array(&lines.name, texts),
                    Some(origin) => {
                        for (at, text) in (origin..).zip(texts) {
                            self.variables.set_element(&lines.name, &at.to_string(), text);
                        }
                    }
                }
                return 0;
            }
            _ => return 1,
        };
        let text = chars(&record.text);
        let mut words = Words::new(&text, &request.ifs);
        let mut values = Vec::new();
        match &request.target {
            Target::Names(names) => {
                let Some((last, first)) = names.split_last() else { return 1 };
                values.extend(first.iter().map(|name| (name.as_str(), words.next())));
                values.push((last, words.last()));
            }
            Target::Words(list) => {
                let members = std::iter::from_fn(|| (!words.rest.is_empty()).then(|| words.next()));
                self.variables.set_array(list, members.collect::<Vec<_>>());
            }
            _ => values.push(("REPLY", text_of(&text))),
        }
        for (name, value) in values {
            if let Err(message) = self.assign(name, value) {
                self.print_error(cx, message);
                return 1;
            }
        }
        u8::from(!record.complete)
    }
}

/// The result of a read.
enum ReadResult {
    Record(Record),
    Mapfile(Vec<String>),
    All(Vec<u8>),
}

/// The bytes consumed and the result; `None` if more input is needed.
fn read_result(data: &[u8], ended: bool, request: &ReadRequest) -> Option<(usize, ReadResult)> {
    match &request.target {
        Target::File(_) => ended.then(|| (data.len(), ReadResult::All(data.to_vec()))),
        Target::Mapfile(lines) => split_lines(data, ended, lines, request.end.unwrap_or(b'\n')),
        _ => record(data, ended, request).map(|record| (record.length, ReadResult::Record(record))),
    }
}

fn split_lines(data: &[u8], ended: bool, lines: &Mapfile, end: u8) -> Option<(usize, ReadResult)> {
    let limit = lines.max.map(|max| max.saturating_add(lines.skip));
    if !ended && limit.is_none() {
        return None;
    }
    let all_lines = data.split_inclusive(|byte| *byte == end);
    let taken: Vec<&[u8]> = all_lines.take(limit.unwrap_or(usize::MAX)).collect();
    let full = limit == Some(taken.len()) && taken.last().is_some_and(|line| line.ends_with(&[end]));
    let text = |line: &&[u8]| {
        let line = if lines.strip_delimiter { line.strip_suffix(&[end]).unwrap_or(line) } else { line };
        String::from_utf8_lossy(line).replace('\0', "")
    };
    let texts = || taken.iter().skip(lines.skip).map(text).collect();
    (ended || full).then(|| (taken.iter().map(|line| line.len()).sum(), ReadResult::Mapfile(texts())))
}
