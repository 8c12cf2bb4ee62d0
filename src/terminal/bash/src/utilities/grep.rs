//! `grep`. It exits with 0 on a match, 1 on no match and 2 on error.

use super::{
    args::{self, Args},
    filter::{Failure, Filter, Parsed},
    io::Io,
    regex::{Dialect, Flags, Literals, MatchScope, Regex},
};
use crate::lang::matches_glob;
use ottla_collections::OrderedSet;
use std::{collections::VecDeque, ops::Range};

const USAGE: &str = "Usage: grep [OPTION]... PATTERNS [FILE]...";
/// The number of patterns from which an index is faster than trying each.
const MIN_INDEXED: usize = 8;

/// The options and state of `grep`.
#[derive(Clone, Debug)]
pub(super) struct Grep {
    patterns: Vec<Regex>,
    /// The index of a long list of patterns.
    literals: Option<Literals>,
    /// The indices of the patterns that may match the current line.
    candidates: Vec<usize>,
    /// The source text of the patterns.
    texts: Vec<String>,
    args: Args,
    show_names: bool,
    file: Option<String>,
    number: u64,
    /// The current line's byte offset.
    offset: u64,
    counts: Vec<(Option<String>, u64)>,
    matched: bool,
    before: Context,
    after: usize,
    /// The remaining lines of trailing context.
    after_remaining: usize,
    /// The file operands, excluding files found by recursion.
    file_operands: Vec<String>,
    /// Whether a NUL byte has marked the file as binary.
    binary: bool,
    binary_reported: bool,
}

/// Buffered leading context (`-B`).
#[derive(Clone, Debug, Default)]
struct Context {
    max: usize,
    lines: VecDeque<(u64, u64, Vec<u8>)>,
    /// The number of the last line printed, if any. A gap after that line is marked with `--`.
    printed: Option<i64>,
}

/// Parses the arguments of `egrep`.
pub(super) fn egrep(args: &[String]) -> Parsed<Grep> {
    grep(&[&["-E".to_owned()], args].concat())
}

/// Parses the arguments of `fgrep`.
pub(super) fn fgrep(args: &[String]) -> Parsed<Grep> {
    grep(&[&["-F".to_owned()], args].concat())
}

/// Parses the arguments of `grep`.
pub(super) fn grep(args: &[String]) -> Parsed<Grep> {
    let error = |message: String| Failure::new(2, message);
    let args = super::args::number_option(args, 'C');
    let usage = |message: String| error(message.replacen("\nTry ", &format!("\n{USAGE}\nTry "), 1));
    let mut args = args::parse("grep", &args).map_err(usage)?;
    let mut texts: Vec<String> = args.values('e').map(str::to_owned).collect();
    if texts.is_empty() && !args.has('f') {
        if args.operands.is_empty() {
            return Err(Failure::usage(2, format!("{USAGE}\nTry 'grep --help' for more information.")));
        }
        texts.push(args.operands.remove(0));
    }
    let lines = |letter| match args.value(letter).or(args.value('C')) {
        None => Ok(0),
        Some(text) => text.parse::<usize>().map_err(|_| error(format!("{text}: invalid context length argument"))),
    };
    let (before, after) = (lines('B')?, lines('A')?);
    if args.value('m').is_some_and(|m| m.parse::<i64>().is_err()) {
        return Err(error("invalid max count".to_owned()));
    }
    let files = std::mem::take(&mut args.operands);
    let show_names = (files.len() > 1 || args.has('H')) && !args.has('h');
    let grep = Grep {
        patterns: Vec::new(),
        literals: None,
        candidates: Vec::new(),
        texts,
        args,
        show_names,
        file: None,
        number: 0,
        offset: 0,
        counts: Vec::new(),
        matched: false,
        before: Context { max: before, ..Context::default() },
        after,
        after_remaining: 0,
        file_operands: files.clone(),
        binary: false,
        binary_reported: false,
    };
    Ok((grep, files))
}

impl Grep {
    /// The letter of the syntax option. The last one wins.
    fn syntax(&self) -> Option<char> {
        self.args.letters().filter(|letter| "EFGP".contains(*letter)).last()
    }

    fn ignores_case(&self) -> bool {
        self.args.has('i') || self.args.has('y')
    }

    fn pattern(&self, text: &str) -> Result<Regex, String> {
        let args = &self.args;
        let flags = Flags { ignore_case: self.ignores_case(), ..Flags::default() };
        let scope = match (args.has('x'), args.has('w')) {
            (true, _) => MatchScope::Line,
            (false, true) => MatchScope::Word,
            (false, false) => MatchScope::Part,
        };
        match self.syntax() {
            Some('F') => Regex::literal(text, flags, scope),
            Some('P') => Regex::with_scope(text, Dialect::Perl, flags, scope),
            Some('E') => Regex::with_scope(text, Dialect::Extended, flags, scope),
            _ => Regex::with_scope(text, Dialect::Basic, flags, scope),
        }
    }

    /// The leftmost longest match of any pattern, starting at `from`.
    fn find(&self, line: &[u8], from: usize) -> Result<Option<Range<usize>>, String> {
        let mut best: Option<Range<usize>> = None;
        for index in &self.candidates {
            let Some(found) = self.patterns[*index].find(line, from)? else { continue };
            let range = found.range();
            let better = |best: &Range<usize>| (range.start, best.end) < (best.start, range.end);
            if best.as_ref().is_none_or(better) {
                best = Some(range);
            }
        }
        Ok(best)
    }

    /// A line's prefix. `sign` is `:` for matches and `-` for context.
    fn prefix(&self, number: u64, offset: u64, sign: char) -> String {
        let after = if self.args.has('Z') { '\0' } else { sign };
        let mut text =
            self.file.as_ref().filter(|_| self.show_names).map(|f| format!("{f}{after}")).unwrap_or_default();
        if self.args.has('n') {
            text += &format!("{number}{sign}");
        }
        if self.args.has('b') {
            text += &format!("{offset}{sign}");
        }
        text
    }

    fn line(&self, io: &mut Io<'_, '_>, prefix: &str, line: &[u8]) {
        io.write(&[prefix.as_bytes(), line, &[self.line_end()]].concat());
    }

    fn name(&self, io: &mut Io<'_, '_>, name: Option<&str>) {
        let end = if self.args.has('Z') { "\0" } else { "\n" };
        io.write(format!("{}{end}", name.unwrap_or("(standard input)")).as_bytes());
    }

    fn print(&mut self, io: &mut Io<'_, '_>, line: &[u8]) -> Result<(), String> {
        if !self.args.has('o') {
            let mut before = std::mem::take(&mut self.before.lines);
            let first = before.front().map_or(self.number, |(number, ..)| *number);
            let has_context = self.before.max + self.after > 0;
            if has_context && self.before.printed.is_some_and(|last| first as i64 > last + 1) {
                io.line("--");
            }
            for (number, offset, line) in before.drain(..) {
                self.line(io, &self.prefix(number, offset, '-'), &line);
            }
            self.before.printed = Some(self.number as i64);
            self.after_remaining = self.after;
            self.line(io, &self.prefix(self.number, self.offset, ':'), line);
            return Ok(());
        }
        let mut at = 0;
        while let Some(range) = if self.args.has('v') { None } else { self.find(line, at)? } {
            if !range.is_empty() {
                let prefix = self.prefix(self.number, self.offset + range.start as u64, ':');
                self.line(io, &prefix, &line[range.clone()]);
            }
            at = range.end + usize::from(range.is_empty());
            if at > line.len() {
                break;
            }
        }
        Ok(())
    }

    /// Handles a non-matching line, which may be context.
    fn handle_non_match(&mut self, io: &mut Io<'_, '_>, line: &[u8]) {
        if self.args.has('c') || self.args.has('l') || self.args.has('L') || self.args.has('o') {
            return;
        }
        if self.after_remaining > 0 {
            self.after_remaining -= 1;
            self.before.printed = Some(self.number as i64);
            self.line(io, &self.prefix(self.number, self.offset, '-'), line);
        } else if self.before.max > 0 {
            self.before.lines.push_back((self.number, self.offset, line.to_vec()));
            if self.before.lines.len() > self.before.max {
                self.before.lines.pop_front();
            }
        }
    }

    fn limit(&self) -> Option<u64> {
        self.args.value('m').and_then(|m| m.parse().ok())
    }

    fn process_line(&mut self, io: &mut Io<'_, '_>, line: &[u8]) -> Result<Option<u8>, String> {
        let count = self.counts.last().map_or(0, |(_, count)| *count);
        let limit = self.limit();
        if limit.is_some_and(|limit| count >= limit) {
            // After the `-m` limit, only trailing context is printed for this file.
            self.handle_non_match(io, line);
            return Ok(None);
        }
        if let Some(literals) = &self.literals {
            self.candidates = literals.candidates(line);
        }
        if self.find(line, 0)?.is_some() == self.args.has('v') {
            self.handle_non_match(io, line);
            return Ok(None);
        }
        self.matched = true;
        if self.args.has('q') {
            return Ok(Some(0));
        }
        if let Some((_, count)) = self.counts.last_mut() {
            *count += 1;
        }
        let is_text = self.args.has('a') || self.args.has('z') || !self.binary;
        let lists_files = self.args.has('l') || self.args.has('L');
        if self.args.has('l') {
            if count == 0 {
                self.name(io, self.file.as_deref());
            }
        } else if !is_text && !self.args.has('c') && !lists_files {
            // Report a binary file once instead of printing its lines.
            if !std::mem::replace(&mut self.binary_reported, true) {
                io.error(format!("{}: binary file matches", self.file.as_deref().unwrap_or("(standard input)")));
            }
        } else if !self.args.has('c') && !lists_files {
            self.print(io, line)?;
            let finished = limit.is_some_and(|limit| count + 1 >= limit) && self.after == 0;
            let single_input =
                self.file.is_none() || (self.file_operands.len() == 1 && self.includes_file("").is_none());
            return Ok((finished && single_input).then_some(0));
        }
        Ok(None)
    }
}

impl Filter for Grep {
    fn rewinds_stdin(&self) -> bool {
        !self.args.has('q')
    }

    fn line_end(&self) -> u8 {
        if self.args.has('z') { 0 } else { b'\n' }
    }

    fn preload_files(&self) -> Vec<String> {
        self.args.values('f').map(str::to_owned).collect()
    }

    fn prepare(&mut self, files: Vec<Option<Vec<u8>>>) -> Result<(), Failure> {
        for (data, name) in files.into_iter().zip(self.args.values('f')) {
            let data = data.ok_or_else(|| Failure::new(2, format!("{name}: No such file or directory")))?;
            self.texts.extend(String::from_utf8_lossy(&data).lines().map(str::to_owned));
        }
        let mut seen = OrderedSet::new();
        let texts: Vec<&str> =
            self.texts.iter().flat_map(|text| text.split('\n')).filter(|text| seen.insert(*text)).collect();
        let patterns: Result<Vec<Regex>, String> = texts.iter().map(|text| self.pattern(text)).collect();
        self.patterns = patterns.map_err(|message| Failure::new(2, message))?;
        self.candidates = (0..texts.len()).collect();
        self.literals = (texts.len() >= MIN_INDEXED)
            .then(|| Literals::new(&texts, self.syntax() == Some('F'), self.ignores_case()))
            .flatten();
        Ok(())
    }

    fn includes_file(&self, file: &str) -> Option<bool> {
        let recursive = self.args.has('r') || self.args.has('R');
        let name = file.rsplit('/').next().unwrap_or(file);
        let is_match = |glob: &str| matches_glob(&glob.chars().map(|c| (c, false)).collect::<Vec<_>>(), name);
        let in_directory = |glob: &str| {
            let directories = file.rsplit_once('/').map_or("", |(parent, _)| parent).split('/');
            let glob: Vec<_> = glob.chars().map(|c| (c, false)).collect();
            directories.into_iter().any(|name| matches_glob(&glob, name))
        };
        let included = self.args.value('I').is_none() || self.args.values('I').any(is_match);
        recursive.then(|| included && !self.args.values('X').any(is_match) && !self.args.values('D').any(in_directory))
    }

    fn is_silent(&self) -> bool {
        self.args.has('s')
    }

    fn inspect_chunk(&mut self, data: &[u8]) {
        self.binary |= data.contains(&0);
    }

    fn file(&mut self, _: &mut Io<'_, '_>, name: &str) {
        self.file = Some(name.to_owned());
        (self.binary, self.binary_reported) = (false, false);
        // Files found by `-r` get a name prefix.
        self.show_names |= !self.file_operands.iter().any(|operand| operand == name) && !self.args.has('h');
        (self.number, self.offset, self.after_remaining) = (0, 0, 0);
        self.before.lines.clear();
        // Also print `--` between files.
        self.before.printed = self.before.printed.map(|_| -1);
        self.counts.push((self.file.clone(), 0));
    }

    fn take(&mut self, io: &mut Io<'_, '_>, line: &[u8]) -> Option<u8> {
        self.number += 1;
        if self.counts.is_empty() {
            self.counts.push((None, 0));
        }
        let finished = self.process_line(io, line).unwrap_or_else(|message| {
            io.error(message);
            Some(2)
        });
        self.offset += line.len() as u64 + 1;
        finished
    }

    fn end(&mut self, io: &mut Io<'_, '_>) -> u8 {
        if self.counts.is_empty() {
            self.counts.push((None, 0));
        }
        for (file, count) in &self.counts {
            if self.args.has('L') && *count == 0 {
                self.name(io, file.as_deref());
            } else if self.args.has('c') && !self.args.has('l') && !self.args.has('L') && !self.args.has('q') {
                match file.as_ref().filter(|_| self.show_names) {
                    Some(file) => io.line(format!("{file}:{count}")),
                    None => io.line(count.to_string()),
                }
            }
        }
        u8::from(!self.matched)
    }
}
