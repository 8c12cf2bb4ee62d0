//! What `read`, `select` and `mapfile` take from an input. Serves builtins; invariant: nothing behind the end of what was asked for is
//! taken, whoever reads next gets it.

use super::{
    state::{Shell, Waiting},
    streams::Stdin,
};
use bytes::Bytes;
use ottla_world::{Context, Time};

/// What is wanted of an input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ReadRequest {
    pub(super) from: Stdin,
    /// The sign that ends it; `None` if only the number of letters does.
    pub(super) end: Option<u8>,
    /// So many letters, at most.
    pub(super) max: Option<usize>,
    /// Whether a backslash is a letter like others.
    pub(super) raw: bool,
    /// What stands between words.
    pub(super) ifs: String,
    pub(super) target: Target,
}

/// Who gets it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Target {
    /// `REPLY`, as it stands.
    #[default]
    Reply,
    /// Each variable a word, the last one the rest.
    Names(Vec<String>),
    /// A list, each member a word.
    Words(String),
    /// A list, each member a line.
    Lines(Lines),
    /// All up to the end: a file of this name.
    File(String),
}

/// What `mapfile` was asked for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Lines {
    pub(super) name: String,
    /// Without what ends them.
    pub(super) bare: bool,
    /// As many as are passed over.
    pub(super) skip: usize,
    /// So many, at most.
    pub(super) max: Option<usize>,
    /// Where in the list they begin; from 0 on in an emptied one.
    pub(super) origin: Option<i64>,
}

/// Bytes, each with whether a backslash stood before it.
type Marked = Vec<(u8, bool)>;

/// What was found.
struct Record {
    text: Marked,
    /// How much of the input it is.
    length: usize,
    /// Whether it came to its end.
    complete: bool,
}

fn is_first_byte(byte: u8) -> bool {
    byte & 0xC0 != 0x80
}

/// The record at the beginning of what can be read; `None` if more must come.
fn record(data: &[u8], ended: bool, wanted: &ReadRequest) -> Option<Record> {
    // A long line is looked at again with each piece that comes.
    if !ended && wanted.max.is_none() && wanted.end.is_some_and(|end| !data.contains(&end)) {
        return None;
    }
    let (mut text, mut letters, mut at) = (Marked::new(), 0, 0);
    while let Some(byte) = data.get(at).copied() {
        if is_first_byte(byte) {
            if wanted.max == Some(letters) {
                return Some(Record { text, length: at, complete: true });
            }
            letters += 1;
        }
        at += 1;
        match byte {
            _ if wanted.end == Some(byte) => return Some(Record { text, length: at, complete: true }),
            b'\\' if !wanted.raw => {
                let Some(next) = data.get(at).copied() else { break };
                at += 1;
                if next == b'\n' {
                    letters -= 1;
                } else {
                    text.push((next, true));
                }
            }
            0 => {}
            _ => text.push((byte, false)),
        }
    }
    let full = wanted.max == Some(letters);
    (ended || full).then_some(Record { text, length: data.len(), complete: full })
}

/// Letters, each with whether it was marked.
fn letters(text: &[(u8, bool)]) -> Vec<(char, bool)> {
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

/// A text that is taken apart at the signs of `IFS`.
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

    fn parts(&self, (c, marked): &(char, bool)) -> bool {
        !marked && self.ifs.contains(*c)
    }

    fn is_blank(&self, part: &(char, bool)) -> bool {
        self.parts(part) && part.0.is_whitespace()
    }

    fn skip_blanks(&mut self) {
        let blanks = self.rest.iter().take_while(|part| self.is_blank(part)).count();
        self.rest = &self.rest[blanks..];
    }

    /// The next word, with what parts it from the one behind.
    fn next(&mut self) -> String {
        let end = self.rest.iter().position(|part| self.parts(part)).unwrap_or(self.rest.len());
        let (word, rest) = self.rest.split_at(end);
        self.rest = rest;
        self.skip_blanks();
        if self.rest.first().is_some_and(|part| self.parts(part)) {
            self.rest = &self.rest[1..];
            self.skip_blanks();
        }
        text_of(word)
    }

    /// All that is left, for the last variable: a single word without what follows it.
    fn last(mut self) -> String {
        let all = text_of(self.rest);
        let word = self.next();
        if self.rest.is_empty() { word } else { all }
    }
}

fn text_of(text: &[(char, bool)]) -> String {
    text.iter().map(|(c, _)| *c).collect()
}

impl Shell {
    /// Takes what is wanted, or waits for it; after that time it takes what there is.
    pub(super) fn start_read(&mut self, cx: &mut Context<'_>, wanted: ReadRequest, until: Option<Time>) {
        if self.try_read(cx, &wanted, false) {
            return;
        }
        self.claim(cx, &wanted.from);
        self.waiting = Waiting::Line(Box::new(wanted));
        self.wake = until;
    }

    /// Whether something can be read at once: `read -t 0`.
    pub(super) fn can_read(&mut self, cx: &mut Context<'_>, from: &Stdin) -> bool {
        self.claim(cx, from);
        let (data, ended) = self.inputs.look(from);
        match from {
            Stdin::Terminal(_) => !self.typed.is_empty(),
            _ => ended || !data.is_empty(),
        }
    }

    /// Makes this shell the reader of an input.
    fn claim(&mut self, cx: &mut Context<'_>, from: &Stdin) {
        match (from, self.inputs.pipe_of(from)) {
            (_, Some(pipe)) => {
                self.hold_ends(cx);
                if self.inputs.claim(pipe) {
                    cx.claim_pipe(pipe);
                }
            }
            (Stdin::Terminal(_), None) => cx.read_stdin(),
            _ => {}
        }
    }

    /// Goes on with a `read` if what it waits for has come.
    pub(super) fn feed_read(&mut self, cx: &mut Context<'_>, ended: bool) {
        let Waiting::Line(wanted) = &self.waiting else { return };
        let wanted = wanted.clone();
        if self.try_read(cx, &wanted, ended) {
            (self.waiting, self.wake) = (Waiting::No, None);
            self.run(cx);
        }
    }

    /// The time of a `read` is over.
    pub(super) fn late(&mut self, cx: &mut Context<'_>) {
        let Waiting::Line(wanted) = std::mem::replace(&mut self.waiting, Waiting::No) else { return };
        self.try_read(cx, &wanted, true);
        self.status = 142;
        self.run(cx);
    }

    /// Takes what is wanted, if it is there or nothing more will come.
    fn try_read(&mut self, cx: &mut Context<'_>, wanted: &ReadRequest, over: bool) -> bool {
        if let Stdin::Terminal(_) = wanted.from {
            return self.read_typed(cx, wanted, over);
        }
        let (data, ended) = self.inputs.look(&wanted.from);
        let Some((length, found)) = found(data, ended || over, wanted) else { return false };
        self.inputs.take(&wanted.from, length);
        self.has_read = true;
        self.status = self.give(cx, wanted, found);
        true
    }

    /// The same for lines that were typed.
    fn read_typed(&mut self, cx: &mut Context<'_>, wanted: &ReadRequest, over: bool) -> bool {
        let typed = self.typed.iter().flatten().copied().collect::<Vec<u8>>();
        let Some((length, found)) = found(&typed, over, wanted) else { return false };
        // A line was sent by its end: behind the one letter that was asked for it means nothing.
        let rest = if wanted.max.is_some() && &typed[length..] == b"\n" { &[] } else { &typed[length..] };
        self.typed = rest.split_inclusive(|byte| *byte == b'\n').map(Bytes::copy_from_slice).collect();
        self.status = self.give(cx, wanted, found);
        true
    }

    /// Gives the target what was found; the status.
    fn give(&mut self, cx: &mut Context<'_>, wanted: &ReadRequest, found: Found) -> u8 {
        let record = match (found, &wanted.target) {
            (Found::Record(record), _) => record,
            (Found::All(data), Target::File(name)) => return u8::from(cx.disk().replace(name, &data).is_err()),
            (Found::Lines(texts), Target::Lines(lines)) => {
                match lines.origin {
                    None => self.variables.set_list(&lines.name, texts),
                    Some(origin) => {
                        for (at, text) in (origin..).zip(texts) {
                            self.variables.set_member(&lines.name, &at.to_string(), text);
                        }
                    }
                }
                return 0;
            }
            _ => return 1,
        };
        let text = letters(&record.text);
        let mut words = Words::new(&text, &wanted.ifs);
        let mut values = Vec::new();
        match &wanted.target {
            Target::Names(names) => {
                let Some((last, first)) = names.split_last() else { return 1 };
                values.extend(first.iter().map(|name| (name.as_str(), words.next())));
                values.push((last, words.last()));
            }
            Target::Words(list) => {
                let members = std::iter::from_fn(|| (!words.rest.is_empty()).then(|| words.next()));
                self.variables.set_list(list, members.collect::<Vec<_>>());
            }
            _ => values.push(("REPLY", text_of(&text))),
        }
        for (name, value) in values {
            if let Err(message) = self.assign(name, value) {
                self.complain(cx, message);
                return 1;
            }
        }
        u8::from(!record.complete)
    }
}

/// What an input has for who asked.
enum Found {
    Record(Record),
    Lines(Vec<String>),
    All(Vec<u8>),
}

/// What is wanted and how much of the input it is; `None` if more must come.
fn found(data: &[u8], ended: bool, wanted: &ReadRequest) -> Option<(usize, Found)> {
    match &wanted.target {
        Target::File(_) => ended.then(|| (data.len(), Found::All(data.to_vec()))),
        Target::Lines(lines) => lines_of(data, ended, lines, wanted.end.unwrap_or(b'\n')),
        _ => record(data, ended, wanted).map(|record| (record.length, Found::Record(record))),
    }
}

fn lines_of(data: &[u8], ended: bool, lines: &Lines, end: u8) -> Option<(usize, Found)> {
    let wanted = lines.max.map(|max| max.saturating_add(lines.skip));
    let all = data.split_inclusive(|byte| *byte == end);
    let taken: Vec<&[u8]> = all.take(wanted.unwrap_or(usize::MAX)).collect();
    let full = wanted == Some(taken.len()) && taken.last().is_some_and(|line| line.ends_with(&[end]));
    let text = |line: &&[u8]| {
        let line = if lines.bare { line.strip_suffix(&[end]).unwrap_or(line) } else { line };
        String::from_utf8_lossy(line).replace('\0', "")
    };
    let texts = || taken.iter().skip(lines.skip).map(text).collect();
    (ended || full).then(|| (taken.iter().map(|line| line.len()).sum(), Found::Lines(texts())))
}
