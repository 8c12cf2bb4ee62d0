//! Function calls, `source`, `eval` and the call stack. Popping a call's frame restores the caller's state.

use super::{
    frames::Frame,
    script::Script,
    state::{Origin, Shell},
    streams::Streams,
    variables::Variable,
};
use crate::lang::{Command, Item, parse};
use ottla_world::Context;
use std::sync::Arc;

/// The maximum call depth.
const MAX_CALLS: usize = 100;
/// The prefix and suffix of an exported function's environment variable.
const EXPORTED: (&str, &str) = ("BASH_FUNC_", "%%");

/// A shell function.
#[derive(Clone, Debug)]
pub(super) struct Function {
    body: Arc<Command>,
    /// The source text of the body.
    pub(super) text: Arc<str>,
    /// The file that defines the function.
    source: String,
    pub(super) exported: bool,
}

/// An active function call.
#[derive(Clone, Debug)]
pub(super) struct Call {
    /// The function name.
    name: String,
    /// The caller's positional parameters.
    positional: Vec<String>,
    /// The saved values of the variables that the function made local.
    pub(super) locals: Vec<(String, Option<Variable>)>,
    /// The caller's source file.
    source: String,
    line: u32,
    /// The caller's `RETURN` trap.
    trap: Option<String>,
}

/// A script being sourced.
#[derive(Clone, Debug)]
pub(super) struct Sourced {
    /// The caller's positional parameters, if the script was given its own arguments.
    positional: Option<Vec<String>>,
    source: String,
    line: u32,
}

impl Shell {
    pub(super) fn define(&mut self, name: &str, body: &Arc<Command>, text: &Arc<str>) {
        let source = match (self.source.is_empty(), self.origin) {
            (false, _) => self.source.clone(),
            (true, Origin::Text) => "environment".to_owned(),
            (true, _) => "main".to_owned(),
        };
        let function = Function { body: body.clone(), text: text.clone(), source, exported: false };
        self.functions.insert(name.to_owned(), function);
        self.status = 0;
    }

    /// The exported functions, as environment variables.
    pub(super) fn exported_functions(&self) -> impl Iterator<Item = (String, String)> {
        let exported = self.functions.iter().filter(|(_, function)| function.exported);
        exported
            .map(|(name, function)| (format!("{}{name}{}", EXPORTED.0, EXPORTED.1), format!("() {}", function.text)))
    }

    /// Imports functions from the environment.
    pub(super) fn import_functions(&mut self) {
        let environment = self.variables.exported().variables;
        for (variable, text) in environment {
            let Some(name) = variable.strip_prefix(EXPORTED.0).and_then(|rest| rest.strip_suffix(EXPORTED.1)) else {
                continue;
            };
            self.variables.unset(&variable);
            let list = parse(&format!("{name} {text}")).unwrap_or_default();
            let [Item { and_or, .. }] = list.as_slice() else { continue };
            if let [command] = and_or.first.commands.as_slice()
                && let Command::Function { name, body, text } = command.as_ref()
            {
                self.define(name, body, text);
                self.functions.entry(name.clone()).and_modify(|function| function.exported = true);
            }
        }
    }

    /// Calls a function.
    pub(super) fn call(
        &mut self,
        cx: &mut Context<'_>,
        name: &str,
        args: Vec<String>,
        function: &Function,
        streams: Streams,
    ) {
        if self.calls() >= MAX_CALLS {
            self.print_error(cx, format!("{name}: maximum function nesting level exceeded ({MAX_CALLS})"));
            return self.unwind_all(1);
        }
        let positional = std::mem::replace(&mut self.variables.positional, args);
        let source = std::mem::replace(&mut self.source, function.source.clone());
        let (line, trap) = (self.line, self.traps.take("RETURN"));
        let call = Call { name: name.to_owned(), positional, locals: Vec::new(), source, line, trap };
        self.frames.push(Frame::Call(Box::new(call)));
        if streams != self.streams {
            self.frames.push(Frame::Restore(Box::new(std::mem::replace(&mut self.streams, streams))));
        }
        self.frames.push(Frame::command(&function.body));
    }

    /// Starts sourcing a file.
    pub(super) fn begin_source(&mut self, cx: &mut Context<'_>, file: &str, text: &str, args: &[String]) -> u8 {
        if self.calls() >= MAX_CALLS {
            self.print_error(cx, format!("{file}: maximum nesting level exceeded ({MAX_CALLS})"));
            return 1;
        }
        let new_args = (!args.is_empty()).then(|| args.to_vec());
        let positional = new_args.map(|new_args| std::mem::replace(&mut self.variables.positional, new_args));
        let source = std::mem::replace(&mut self.source, file.to_owned());
        self.frames.push(Frame::Sourced(Box::new(Sourced { positional, source, line: self.line })));
        self.frames.push(Frame::Script(Script::inner(text, 1, file, "")));
        0
    }

    /// Starts an `eval`.
    pub(super) fn begin_eval(&mut self, cx: &mut Context<'_>, text: &str) -> u8 {
        if self.calls() >= MAX_CALLS {
            self.print_error(cx, format!("eval: maximum eval nesting level exceeded ({MAX_CALLS})"));
            return 1;
        }
        let name = if self.source.is_empty() { self.name.clone() } else { self.source.clone() };
        self.frames.push(Frame::Eval);
        self.frames.push(Frame::Script(Script::inner(text, self.line, &name, "eval: ")));
        0
    }

    fn calls(&self) -> usize {
        self.frames.iter().filter(|frame| matches!(frame, Frame::Call(_) | Frame::Sourced(_) | Frame::Eval)).count()
    }

    /// Returns from a function or sourced script. A function's `RETURN` trap runs in its scope.
    pub(super) fn step_return(&mut self, frame: Frame) {
        let Some(command) = self.traps.take("RETURN") else { return self.undo(frame) };
        match frame {
            Frame::Call(call) => self.frames.push(Frame::AfterReturnTrap(call, command.clone())),
            other => {
                self.traps.put("RETURN", command.clone());
                self.undo(other);
            }
        }
        self.frames.push(Frame::Status(self.status));
        self.frames.extend(parse(&command).ok().map(|list| Frame::list(&Arc::new(list))));
    }

    /// Restores the caller's state.
    pub(super) fn end_call(&mut self, call: Call) {
        self.variables.positional = call.positional;
        call.locals.into_iter().rev().for_each(|(name, variable)| self.variables.restore(&name, variable));
        self.source = call.source;
        if let Some(command) = call.trap {
            self.traps.put("RETURN", command);
        }
    }

    pub(super) fn end_source(&mut self, sourced: Sourced) {
        if let Some(positional) = sourced.positional {
            self.variables.positional = positional;
        }
        self.source = sourced.source;
    }

    /// The call stack as `FUNCNAME`, `BASH_SOURCE` or `BASH_LINENO`, innermost first.
    pub(super) fn call_stack_array(&self, name: &str) -> Option<Vec<String>> {
        if !matches!(name, "FUNCNAME" | "BASH_SOURCE" | "BASH_LINENO") {
            return None;
        }
        let (mut functions, mut sources, mut lines) = (Vec::new(), vec![self.source.clone()], Vec::new());
        for frame in self.frames.iter().rev() {
            let (function, source, line) = match frame {
                Frame::Call(call) => (call.name.clone(), &call.source, call.line),
                Frame::Sourced(sourced) => ("source".to_owned(), &sourced.source, sourced.line),
                _ => continue,
            };
            functions.push(function);
            sources.push(source.clone());
            lines.push(line.to_string());
        }
        // A script file adds an outermost `main` entry.
        if self.origin == Origin::File {
            functions.extend((!functions.is_empty()).then(|| "main".to_owned()));
            lines.push("0".to_owned());
        } else {
            sources.pop();
        }
        Some(match name {
            "FUNCNAME" => functions,
            "BASH_SOURCE" => sources,
            _ => lines,
        })
    }
}
