//! `diff`: compares two files line by line.

use super::{
    args,
    filter::{Failure, Filter, Parsed},
    io::Io,
};
use ottla_text::calendar::DateTime;
use similar::{Algorithm, DiffOp, capture_diff_slices, group_diff_ops};

/// An input file, split into lines.
#[derive(Clone, Debug)]
struct File {
    name: String,
    lines: Vec<Vec<u8>>,
}

/// The options and state of `diff`.
#[derive(Clone, Debug)]
pub(super) struct Diff {
    /// The number of context lines for `-u`.
    context: Option<usize>,
    brief: bool,
    report_identical: bool,
    ignore_case: bool,
    ignore_blanks: bool,
    /// `-b`: ignores changes in the amount of whitespace.
    ignore_space_change: bool,
    files: Vec<File>,
}

/// Parses the arguments of `diff`.
pub(super) fn diff(args: &[String]) -> Parsed<Diff> {
    let usage = |message: String| Failure::new(2, format!("{message}\ndiff: Try 'diff --help' for more information."));
    let args = args::parse("diff", args).map_err(|message| Failure::new(2, message))?;
    match args.operands.as_slice() {
        [] => return Err(usage("missing operand after 'diff'".to_owned())),
        [only] => return Err(usage(format!("missing operand after '{only}'"))),
        [_, _] => {}
        [_, _, extra, ..] => return Err(usage(format!("extra operand '{extra}'"))),
    }
    let context = match args.value('U') {
        Some("") => Some(3),
        Some(text) => Some(text.parse().map_err(|_| usage(format!("invalid context length '{text}'")))?),
        None => args.has('u').then_some(3),
    };
    let diff = Diff {
        context,
        brief: args.has('q'),
        report_identical: args.has('s'),
        ignore_case: args.has('i'),
        ignore_blanks: args.has('w'),
        ignore_space_change: args.has('b'),
        files: Vec::new(),
    };
    Ok((diff, args.operands))
}

impl Diff {
    /// Normalizes a line for comparison.
    fn key(&self, line: &[u8]) -> Vec<u8> {
        let line = if self.ignore_blanks || self.ignore_space_change { line.trim_ascii_end() } else { line };
        let blank = |at: usize| line[at].is_ascii_whitespace();
        let retained = line.iter().enumerate().filter(|(at, _)| match blank(*at) {
            true => !(self.ignore_blanks || (self.ignore_space_change && *at > 0 && blank(at - 1))),
            false => true,
        });
        retained
            .map(|(_, byte)| byte)
            .map(|byte| if self.ignore_case { byte.to_ascii_lowercase() } else { *byte })
            .collect()
    }

    fn print(&self, io: &mut Io<'_, '_>, old: &File, new: &File, ops: Vec<DiffOp>) {
        let Some(context) = self.context else {
            return ops.iter().for_each(|op| normal(io, op, (&old.lines, &new.lines)));
        };
        let now = DateTime::from_millis(io.cx.wall_ms()).format("%Y-%m-%d %H:%M:%S.000000000 +0000");
        io.line(format!("--- {}\t{now}", old.name));
        io.line(format!("+++ {}\t{now}", new.name));
        for group in group_diff_ops(ops, context) {
            unified(io, &group, (&old.lines, &new.lines));
        }
    }
}

fn print_prefixed(io: &mut Io<'_, '_>, mark: &str, lines: &[Vec<u8>]) {
    for line in lines {
        io.write(&[mark.as_bytes(), line].concat());
        if !line.ends_with(b"\n") {
            io.line("\n\\ No newline at end of file");
        }
    }
}

/// Prints one change in normal format: a header such as `2,3c4`, followed by the lines.
fn normal(io: &mut Io<'_, '_>, op: &DiffOp, (old, new): (&[Vec<u8>], &[Vec<u8>])) {
    let (before, after) = (op.old_range(), op.new_range());
    let range = |range: &std::ops::Range<usize>| match range.len() {
        0 => range.start.to_string(),
        1 => range.end.to_string(),
        _ => format!("{},{}", range.start + 1, range.end),
    };
    let kind = match op {
        DiffOp::Equal { .. } => return,
        DiffOp::Delete { .. } => 'd',
        DiffOp::Insert { .. } => 'a',
        DiffOp::Replace { .. } => 'c',
    };
    io.line(format!("{}{kind}{}", range(&before), range(&after)));
    print_prefixed(io, "< ", &old[before]);
    if kind == 'c' {
        io.line("---");
    }
    print_prefixed(io, "> ", &new[after]);
}

/// Prints one hunk in unified format.
fn unified(io: &mut Io<'_, '_>, group: &[DiffOp], (old, new): (&[Vec<u8>], &[Vec<u8>])) {
    let (Some(first), Some(last)) = (group.first(), group.last()) else { return };
    let range = |start: usize, end: usize| match end - start {
        0 => format!("{start},0"),
        1 => end.to_string(),
        lines => format!("{},{lines}", start + 1),
    };
    let before = range(first.old_range().start, last.old_range().end);
    io.line(format!("@@ -{before} +{} @@", range(first.new_range().start, last.new_range().end)));
    for op in group {
        match op {
            DiffOp::Equal { .. } => print_prefixed(io, " ", &old[op.old_range()]),
            _ => {
                print_prefixed(io, "-", &old[op.old_range()]);
                print_prefixed(io, "+", &new[op.new_range()]);
            }
        }
    }
}

impl Filter for Diff {
    const KEEP_TERMINATORS: bool = true;

    fn file(&mut self, _: &mut Io<'_, '_>, name: &str) {
        self.files.push(File { name: name.to_owned(), lines: Vec::new() });
    }

    fn standard_input(&mut self) {
        self.files.push(File { name: "-".to_owned(), lines: Vec::new() });
    }

    fn take(&mut self, _: &mut Io<'_, '_>, line: &[u8]) -> Option<u8> {
        self.files.last_mut()?.lines.push(line.to_vec());
        None
    }

    fn end(&mut self, io: &mut Io<'_, '_>) -> u8 {
        let files = std::mem::take(&mut self.files);
        let [old, new] = files.as_slice() else { return 2 };
        let keys = |file: &File| file.lines.iter().map(|line| self.key(line)).collect::<Vec<_>>();
        // On difficult input, this algorithm bounds its work by accepting a longer edit script.
        let ops = capture_diff_slices(Algorithm::Myers, &keys(old), &keys(new));
        if ops.iter().all(|op| matches!(op, DiffOp::Equal { .. })) {
            if self.report_identical {
                io.line(format!("Files {} and {} are identical", old.name, new.name));
            }
            return 0;
        }
        match self.brief {
            true => io.line(format!("Files {} and {} differ", old.name, new.name)),
            false => self.print(io, old, new, ops),
        }
        1
    }
}
