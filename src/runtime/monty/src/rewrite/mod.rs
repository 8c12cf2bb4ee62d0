//! Rewrites Python source into the subset that Monty runs.
//!
//! Statements are printed again, one by one; expressions are copied, with edits. Every statement of a program stays on its line:
//! added statements are separated by `\r`, which ends a line for the parser but not for Monty's line numbers.
//!
//! Monty's tracebacks lose their origin in a `finally`, and a suspended call has no stack. The rewritten program therefore keeps
//! its own: before each statement it sets `_ot_state.at = (line, _ot_p)`, where the frame `_ot_p` is `(function name, caller position)`.
//! A frame of an imported file has that file's path as a third element.

mod definitions;
mod expressions;
mod imports;
mod items;
mod layout;
mod parse;
mod statements;
#[cfg(test)]
mod tests;

use crate::{modules::LOW_LEVEL, rejection::Rejection};
pub(crate) use definitions::member_list;
pub(crate) use layout::TAB_ERROR;
use parse::{Lines, Survey};
use ruff_python_ast::Stmt;
use ruff_text_size::Ranged;
use std::{collections::BTreeSet, iter, mem};

/// The prefix of the names that rewritten code adds.
pub(crate) const RESERVED: &str = "_ot_";

/// What a piece of code refers to.
#[derive(Debug, Default)]
pub(crate) struct Uses {
    /// Variables.
    pub(crate) names: BTreeSet<String>,
    /// Attributes, imported names, and string literals that could be either.
    pub(crate) attributes: BTreeSet<String>,
    /// Imported modules that are written in Python.
    pub(crate) modules: BTreeSet<&'static str>,
    /// The parts of the names that it imports from the program's own files.
    pub(crate) own_modules: BTreeSet<String>,
    /// It calls `getattr` or `hasattr` with a computed name.
    pub(crate) computed_attributes: bool,
}

/// A rewritten program, or a top-level statement or class member of a module.
#[derive(Debug, Default)]
pub(crate) struct Item {
    /// The name whose use makes this item necessary. `None` if it is always necessary.
    pub(crate) name: Option<String>,
    /// For a class member, the names that it adds to the class.
    pub(crate) defines: Vec<String>,
    /// For a class, only its header.
    pub(crate) code: String,
    pub(crate) uses: Uses,
    /// For a class, its body.
    pub(crate) members: Option<Vec<Item>>,
    /// For a file of the program, what it defines.
    survey: Survey,
}

/// What the rewriter must know about all of a program's files.
#[derive(Default)]
pub(crate) struct Shared {
    /// The top-level module names that refer to the program's own files.
    pub(crate) own_modules: BTreeSet<String>,
    /// The names that imported files use, and that may therefore be globals of a module.
    pub(crate) globals: BTreeSet<String>,
    pub(crate) properties: BTreeSet<String>,
    pub(crate) bases: BTreeSet<String>,
    /// The program may have mappings that are not dicts, which Monty cannot unpack: the sections of `configparser`.
    pub(crate) has_mappings: bool,
}

impl Shared {
    pub(crate) fn add(&mut self, file: &Item, is_imported: bool) {
        self.properties.extend(file.survey.properties.iter().cloned());
        self.bases.extend(file.survey.bases.iter().cloned());
        self.has_mappings |= file.uses.modules.contains("configparser");
        if is_imported {
            self.globals.extend(file.survey.bound.union(&file.uses.names).cloned());
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Mode {
    /// The user's program: every rewrite applies.
    Program,
    /// A library module: only imports, exceptions, classes and `del` are rewritten.
    Library,
    /// The runtime, which implements exceptions and classes: only imports are rewritten.
    Runtime,
}

/// The innermost function or class body.
#[derive(Default)]
struct Scope {
    is_function: bool,
    is_class_body: bool,
    /// The enclosing class and the first parameter of its method, for `super()`.
    class: Option<String>,
    receiver: Option<String>,
    /// The line of the innermost loop, if it is a `for` loop.
    for_line: Option<u32>,
    /// Inside the body or a handler of a `try` that handles `ImportError`.
    catches_import_error: bool,
}

struct Rewriter<'a> {
    source: &'a str,
    lines: Lines,
    mode: Mode,
    module: &'a str,
    /// The path of the file, if it is one that the program imports.
    imported_path: Option<&'a str>,
    shared: &'a Shared,
    survey: Survey,
    scope: Scope,
    /// The line that `_ot_state.at` holds while the current expression runs. `None` where it is not tracked.
    tracked_line: Option<u32>,
    code: String,
    code_line: u32,
    indent: usize,
    uses: Uses,
    rejection: Option<Rejection>,
}

/// Rewrites a program's main file, or one that it imports. The source has `\n` line endings.
pub(crate) fn file(source: &str, imported_path: Option<&str>, shared: &Shared) -> Result<Item, Rejection> {
    let (mut rewriter, body) = Rewriter::new(source, "__main__", Mode::Program, shared)?;
    rewriter.imported_path = imported_path;
    rewriter.survey.properties.extend(shared.properties.iter().cloned());
    rewriter.survey.bases.extend(shared.bases.iter().cloned());
    rewriter.code =
        imported_path.map_or_else(|| "_ot_p=('<module>',None)".to_owned(), |_| rewriter.new_frame("<module>"));
    rewriter.helper("_ot_state");
    body.iter().for_each(|statement| rewriter.statement(statement));
    rewriter.pad_to(rewriter.lines.count());
    let item = Item { survey: mem::take(&mut rewriter.survey), ..rewriter.take_item() };
    rewriter.rejection.map_or(Ok(item), Err)
}

/// Rewrites a library module into items that can be kept separately.
pub(crate) fn module(name: &str, source: &str) -> Result<Vec<Item>, Rejection> {
    let mode = if LOW_LEVEL.contains(&name) { Mode::Runtime } else { Mode::Library };
    let shared = Shared::default();
    let (mut rewriter, body) = Rewriter::new(source, name, mode, &shared)?;
    let items = body.iter().flat_map(|statement| rewriter.items(statement)).collect();
    rewriter.rejection.map_or(Ok(items), Err)
}

impl<'a> Rewriter<'a> {
    fn new(source: &'a str, module: &'a str, mode: Mode, shared: &'a Shared) -> Result<(Self, Vec<Stmt>), Rejection> {
        let lines = Lines::new(source);
        let (body, survey) = parse::parse(source, &lines, mode == Mode::Program)?;
        let rewriter = Self {
            source,
            lines,
            mode,
            module,
            imported_path: None,
            shared,
            survey,
            scope: Scope::default(),
            tracked_line: None,
            code: String::new(),
            code_line: 1,
            indent: 0,
            uses: Uses::default(),
            rejection: None,
        };
        Ok((rewriter, body))
    }

    fn take_item(&mut self) -> Item {
        Item { code: mem::take(&mut self.code), uses: mem::take(&mut self.uses), ..Item::default() }
    }

    fn is_program(&self) -> bool {
        self.mode == Mode::Program
    }

    fn line(&self, node: impl Ranged) -> u32 {
        self.lines.line(node.start())
    }

    /// Records the first unsupported construct.
    fn refuse(&mut self, node: impl Ranged, what: &str) {
        let line = self.line(node);
        self.rejection.get_or_insert_with(|| Rejection::unsupported(line, what));
    }

    /// Records the use of a name that the runtime defines.
    fn helper<'n>(&mut self, name: &'n str) -> &'n str {
        self.uses.names.insert(name.to_owned());
        name
    }

    /// The expression for a field of the runtime's state.
    fn state(&mut self, field: &str) -> String {
        self.uses.attributes.insert(field.to_owned());
        format!("_ot_state.{field}")
    }

    /// The current frame, as an argument for the runtime. Modules have none.
    fn frame(&self) -> &'static str {
        if self.is_program() { "_ot_p" } else { "None" }
    }

    /// The statement that starts a frame.
    fn new_frame(&self, name: &str) -> String {
        format!("_ot_p=('{name}',_ot_state.at,{})", self.imported_path.map(quote).unwrap_or_default())
    }

    /// Moves the output down to the line on which a node starts.
    fn move_to(&mut self, node: impl Ranged) {
        if self.is_program() {
            self.pad_to(self.line(node));
        }
    }

    fn pad_to(&mut self, line: u32) {
        self.code.extend(iter::repeat_n('\n', line.saturating_sub(self.code_line) as usize));
        self.code_line = self.code_line.max(line);
    }

    /// Prints one simple statement or block header.
    fn emit(&mut self, text: &str) {
        if !self.code.ends_with('\n') {
            self.code.push(if self.is_program() { '\r' } else { '\n' });
        }
        self.code.extend(iter::repeat_n(' ', self.indent));
        self.code += text;
        self.code_line += text.matches('\n').count() as u32;
    }

    /// Prints a header and the block that `body` prints.
    fn block(&mut self, header: &str, body: impl FnOnce(&mut Self)) {
        self.emit(header);
        self.indent += 1;
        let start = self.code.len();
        body(self);
        if self.code[start..].trim_start().is_empty() {
            self.emit("pass");
        }
        self.indent -= 1;
    }

    fn statements(&mut self, body: &[Stmt]) {
        body.iter().for_each(|statement| self.statement(statement));
    }

    /// Prints the statement that records the current line.
    fn mark(&mut self, line: u32) {
        self.tracked_line = (self.is_program() && !self.scope.is_class_body).then_some(line);
        if self.tracked_line.is_some() {
            self.emit(&format!("_ot_state.at=({line},_ot_p)"));
        }
    }
}

/// Quotes text as a Python string literal on one line.
fn quote(text: &str) -> String {
    let escape = |c: char| match c {
        '\\' | '\'' | '"' | '\0'..='\x1f' => format!("\\x{:02x}", c as u32),
        _ => c.to_string(),
    };
    format!("'{}'", text.chars().map(escape).collect::<String>())
}
