//! `jq`, compatible with version 1.6. The filter is compiled before any input is read, and results are streamed.

mod budget;
mod cost;
mod dates;
mod formats;
mod functions;
mod json;
mod matching;
mod operators;
mod options;
mod parse;
mod paths;
mod predicate;
mod prelude;
mod reader;
mod run;
mod shared;
#[cfg(test)]
mod tests;
mod tree;

pub use predicate::JqPredicate;

use super::{
    filter::{self, Failure, Filter, Parsed},
    io::Io,
};
use json::Json;
use options::Options;
use ottla_command::program::{Invocation, Program as ToolProgram};
use reader::Reader;
use run::{Interpreter, Item, Scope, Stop, ValuePath};
use std::sync::Arc;
use tree::Program;

/// The options and state of `jq`.
#[derive(Clone, Debug)]
pub(super) struct Jq {
    options: Options,
    program: Option<Arc<Program>>,
    env: Json,
    reader: Reader,
    /// Values buffered for `-s` or `input`.
    buffered: Vec<Json>,
    text: String,
    file: Option<String>,
    line: u64,
    /// The exit code for the last input value.
    code: u8,
    last: Option<Json>,
}

/// Creates the `jq` process.
pub(super) fn start(invocation: &Invocation) -> ToolProgram {
    filter::start_with("jq", jq(&invocation.args, options::environment(&invocation.env.variables)), invocation)
}

fn jq(args: &[String], env: Json) -> Parsed<Jq> {
    let mut options = Options::read(args)?;
    let at = usize::from(!options.operands.is_empty());
    let files = options.operands.split_off(at);
    let jq = Jq {
        options,
        program: None,
        env,
        reader: Reader::default(),
        buffered: Vec::new(),
        text: String::new(),
        file: None,
        line: 0,
        code: 0,
        last: None,
    };
    Ok((jq, files))
}

impl Jq {
    /// Runs the filter on `value`, if given, and then on the buffered values. With `-n`, it runs only once. Returns the exit
    /// code if the filter halts.
    fn apply(&mut self, io: &mut Io<'_, '_>, value: Option<Json>) -> Option<u8> {
        let program = self.program.clone()?;
        let (options, variables) = (self.options.clone(), self.options.variables.clone());
        let mut run = Interpreter::new(&program, self.env.clone(), io.cx.wall_ms());
        run.inputs = std::mem::take(&mut self.buffered).into();
        (run.file, run.line) = (self.file.clone(), self.line);
        let scope = variables.iter().fold(Scope::default(), |scope, (name, value)| scope.set(name, value.clone()));
        let arguments = options.args_object();
        let arguments_size = arguments.size();
        let scope = scope.set("ARGS", arguments);
        let mut next = value.or_else(|| run.input());
        let mut halted = None;
        while let Some(value) = next {
            run.budget.begin(value.size() + arguments_size);
            let item = Item { value, location: ValuePath::Untracked };
            let last = &mut self.last;
            let outcome = run.run(&program.main, &scope, item, &mut |run, item| {
                run.budget.charge(item.value.size())?;
                print(io, &options, &item.value);
                *last = Some(item.value);
                Ok(())
            });
            io.write_stderr(std::mem::take(&mut run.stderr));
            self.code = 0;
            match outcome {
                Ok(()) => {}
                Err(Stop::Halt(code, text)) => {
                    io.write_stderr(text.unwrap_or_default());
                    halted = Some(code);
                    break;
                }
                Err(stop) => self.fail(io, stop),
            }
            next = if options.has('n') { None } else { run.input() };
        }
        halted
    }

    fn fail(&mut self, io: &mut Io<'_, '_>, stop: Stop) {
        let location =
            match (&self.file, self.options.has('n') && self.program.as_ref().is_some_and(|program| !program.reads)) {
                (_, true) => "<unknown>".to_owned(),
                (Some(file), _) => format!("{file}:{}", self.line),
                (None, _) => format!("<stdin>:{}", self.line),
            };
        let message = match stop {
            Stop::Error(Json::Null) => return,
            Stop::Error(Json::Text(message)) => format!("error (at {location}): {message}"),
            Stop::Error(other) => format!("error (at {location}) (not a string): {}", other.line()),
            Stop::Fatal(message) => format!("error (at {location}): {message}"),
            _ => format!("error (at {location}): break"),
        };
        io.error(message);
        self.code = 5;
    }

    /// Handles an input value.
    fn handle_value(&mut self, io: &mut Io<'_, '_>, value: Json) -> Option<u8> {
        let waits = self.options.has('s') || self.options.has('n');
        if waits || self.program.as_ref().is_some_and(|program| program.reads) {
            self.buffered.push(value);
            return None;
        }
        self.apply(io, Some(value))
    }

    fn values(&mut self, io: &mut Io<'_, '_>, values: Vec<Json>) -> Option<u8> {
        let streams = self.options.has('E');
        let parts = |value: Json| if streams { functions::stream(&value) } else { vec![value] };
        values.into_iter().flat_map(parts).find_map(|value| self.handle_value(io, value))
    }
}

fn print(io: &mut Io<'_, '_>, options: &Options, value: &Json) {
    if options.has('Q') {
        io.write(b"\x1e");
    }
    match value {
        Json::Text(text) if options.has('r') || options.has('j') => io.write(text.as_bytes()),
        other => io.write(other.render(options.style()).as_bytes()),
    }
    if !options.has('j') {
        io.write(b"\n");
    }
}

impl Filter for Jq {
    const KEEP_TERMINATORS: bool = true;

    fn preload_files(&self) -> Vec<String> {
        let program = self.options.operands.first().filter(|_| self.options.has('f'));
        program.into_iter().chain(self.options.files.iter().map(|(_, file, _)| file)).cloned().collect()
    }

    fn prepare(&mut self, files: Vec<Option<Vec<u8>>>) -> Result<(), Failure> {
        let mut texts = Vec::new();
        for (data, name) in files.into_iter().zip(self.preload_files()) {
            let missing = || Failure::new(2, format!("error: Could not open {name}: No such file or directory"));
            texts.push(String::from_utf8_lossy(&data.ok_or_else(missing)?).into_owned());
        }
        let mut texts = texts.into_iter();
        let text = match self.options.has('f') {
            true => texts.next(),
            false => self.options.operands.first().cloned(),
        };
        for ((name, _, is_json), text) in std::mem::take(&mut self.options.files).into_iter().zip(texts) {
            let json_error = |reason| Failure::new(2, format!("Bad JSON in --slurpfile {name}: {reason}"));
            let value =
                if is_json { Json::from(Reader::parse_all(&text).map_err(json_error)?) } else { Json::from(text) };
            self.options.variables.push((name, value));
        }
        let names: Vec<String> = self.options.variables.iter().map(|(name, _)| name.clone()).collect();
        let program =
            parse::program(&text.unwrap_or_else(|| ".".to_owned()), &[names, vec!["ARGS".to_owned()]].concat());
        self.program = Some(Arc::new(program.map_err(|message| Failure::new(3, message))?));
        Ok(())
    }

    fn start(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        if self.options.has('V') {
            io.line("jq-1.6");
            return Some(0);
        }
        let reads = self.program.as_ref().is_some_and(|program| program.reads);
        if !self.options.has('n') || reads {
            return None;
        }
        Some(self.apply(io, Some(Json::Null)).unwrap_or_else(|| self.exit_code()))
    }

    fn file(&mut self, _: &mut Io<'_, '_>, name: &str) {
        (self.file, self.line) = (Some(name.to_owned()), 0);
    }

    fn take(&mut self, io: &mut Io<'_, '_>, line: &[u8]) -> Option<u8> {
        self.line += u64::from(line.ends_with(b"\n"));
        let line = String::from_utf8_lossy(line);
        if self.options.has('R') {
            if self.options.has('s') {
                self.text += &line;
                return None;
            }
            return self.handle_value(io, Json::from(line.strip_suffix('\n').unwrap_or(&line)));
        }
        let mut values = Vec::new();
        let read = self.reader.read(&line, &mut |value| values.push(value));
        let code = self.values(io, values);
        code.or_else(|| read.err().map(|reason| json_error(io, &reason)))
    }

    fn end(&mut self, io: &mut Io<'_, '_>) -> u8 {
        match self.reader.end() {
            Ok(last) => {
                if let Some(code) = self.values(io, last.into_iter().collect()) {
                    return code;
                }
            }
            Err(reason) => return json_error(io, &reason),
        }
        let code = match (self.options.has('s'), self.options.has('n')) {
            (_, true) => self.apply(io, Some(Json::Null)),
            (true, _) if self.options.has('R') => {
                let text = std::mem::take(&mut self.text);
                self.apply(io, Some(Json::from(text)))
            }
            (true, _) => {
                let slurped = Json::from(std::mem::take(&mut self.buffered));
                self.apply(io, Some(slurped))
            }
            _ if self.buffered.is_empty() => None,
            _ => self.apply(io, None),
        };
        code.unwrap_or_else(|| self.exit_code())
    }
}

/// Reports invalid JSON and returns the exit code.
fn json_error(io: &mut Io<'_, '_>, reason: &str) -> u8 {
    io.write_stderr(format!("parse error: {reason}\n"));
    4
}

impl Jq {
    fn exit_code(&self) -> u8 {
        match (self.code, self.options.has('e'), &self.last) {
            (0, true, None) => 4,
            (0, true, Some(last)) => u8::from(!last.is_true()),
            (code, ..) => code,
        }
    }
}
