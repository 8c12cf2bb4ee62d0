//! `declare`, `local`, `export`, `readonly` and `unset`. For `declare -a x=(1 2)`, the interpreter assigns the array after this
//! module declares the name.

use super::super::{frames::Frame, state::Shell, variables::Attributes};
use crate::lang::function_text;
use ottla_world::{Context, Fd};

/// Whether `text` is a valid variable name or is empty.
fn is_name(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_') && !text.starts_with(|c: char| c.is_ascii_digit())
}

/// The options of `declare`.
#[derive(Default)]
struct DeclareOptions {
    list: bool,
    associative: bool,
    attributes: Attributes,
    exported: bool,
    unexported: bool,
    print: bool,
    global: bool,
    /// `Some(false)` for `-f`, which selects functions, and `Some(true)` for `-F`, which prints only their names.
    functions: Option<bool>,
}

impl DeclareOptions {
    /// The letters of the attributes that were asked for.
    fn letters(&self) -> String {
        let Attributes { readonly, integer, .. } = self.attributes;
        let flags = [('a', self.list), ('A', self.associative), ('i', integer), ('r', readonly), ('x', self.exported)];
        flags.into_iter().filter_map(|(letter, is_set)| is_set.then_some(letter)).collect()
    }

    /// Parses the leading options. The error is the first invalid letter.
    fn parse<'a>(name: &str, args: &'a [String]) -> Result<(DeclareOptions, &'a [String]), char> {
        let attributes = Attributes { readonly: name == "readonly", ..Attributes::default() };
        let mut options = DeclareOptions { attributes, exported: name == "export", ..DeclareOptions::default() };
        let mut rest = args;
        while let Some((first, after)) =
            rest.split_first().filter(|(first, _)| first.len() > 1 && first.starts_with(['-', '+']))
        {
            rest = after;
            if let Some(removed) = first.strip_prefix('+') {
                // `+` removes an attribute.
                match removed {
                    "x" => options.unexported = true,
                    other => return Err(other.chars().next().unwrap_or('+')),
                }
                continue;
            }
            for letter in first[1..].chars().filter(|letter| *letter != '-') {
                match letter {
                    'a' => options.list = true,
                    'A' => options.associative = true,
                    'r' => options.attributes.readonly = true,
                    'i' => options.attributes.integer = true,
                    'l' => options.attributes.uppercase = Some(false),
                    'u' => options.attributes.uppercase = Some(true),
                    'n' if name != "export" => options.attributes.reference = true,
                    'f' => options.functions = Some(false),
                    'F' => options.functions = Some(true),
                    'x' => options.exported = true,
                    'n' => options.unexported = true,
                    'p' => options.print = true,
                    'g' => options.global = true,
                    other => return Err(other),
                }
            }
        }
        Ok((options, rest))
    }
}

impl Shell {
    pub(super) fn declare(&mut self, cx: &mut Context<'_>, name: &str, args: &[String]) -> u8 {
        let (options, names) = match DeclareOptions::parse(name, args) {
            Ok(read) => read,
            Err(letter) => {
                self.print_error(cx, format!("{name}: -{letter}: invalid option"));
                return 2;
            }
        };
        let in_function = self.frames.iter().any(|frame| matches!(frame, Frame::Call(_)));
        if name == "local" && !in_function {
            self.print_error(cx, "local: can only be used in a function");
            return 1;
        }
        if let Some(only_names) = options.functions {
            return self.declare_functions(cx, only_names, options.exported, names);
        }
        if names.is_empty() || options.print {
            return self.print_declared(cx, name, &options.letters(), names);
        }
        let is_local = in_function && !options.global && matches!(name, "local" | "declare" | "typeset");
        let mut code = 0;
        for arg in names {
            let (target, value) = arg.split_once('=').map_or((arg.as_str(), None), |(n, v)| (n, Some(v)));
            let (target, append) = target.strip_suffix('+').map_or((target, false), |target| (target, true));
            if !is_name(target) || target.is_empty() {
                self.print_error(cx, format!("{name}: `{arg}': not a valid identifier"));
                code = 1;
                continue;
            }
            if is_local {
                self.make_local(target);
            }
            if options.attributes.reference && value.is_some_and(|value| value == target) {
                self.print_error(cx, format!("{name}: {target}: nameref variable self references not allowed"));
                code = 1;
                continue;
            }
            if let Err(message) = self.declare_one(target, value, append, &options) {
                self.print_error(cx, format!("{name}: {message}"));
                code = 1;
            }
        }
        code
    }

    fn declare_one(
        &mut self,
        name: &str,
        value: Option<&str>,
        append: bool,
        options: &DeclareOptions,
    ) -> Result<(), String> {
        if options.list || options.associative {
            self.variables.make_array(name, options.associative);
        }
        // Set the nameref attribute last, or the assignment would follow the reference.
        let before = Attributes { readonly: false, reference: false, ..options.attributes };
        self.variables.declare(name, before);
        if let Some(value) = value {
            let before = if append { self.parameter(name).unwrap_or_default() } else { String::new() };
            self.assign(name, before + value)?;
        }
        self.variables.declare(name, options.attributes);
        if options.exported {
            self.variables.export(name);
        }
        if options.unexported {
            self.variables.unexport(name);
        }
        Ok(())
    }

    /// Makes a variable local, saving its outer value until the function returns.
    fn make_local(&mut self, name: &str) {
        let before = self.variables.saved(name);
        let call = self.frames.iter_mut().rev().find_map(|frame| match frame {
            Frame::Call(call) => Some(&mut call.locals),
            _ => None,
        });
        if let Some(locals) = call.filter(|locals| locals.iter().all(|(known, _)| known != name)) {
            locals.push((name.to_owned(), before));
            self.variables.restore(name, None);
        }
    }

    /// Prints the named variables, or else all that have one of the attributes in `letters`.
    fn print_declared(&self, cx: &mut Context<'_>, name: &str, letters: &str, names: &[String]) -> u8 {
        if names.is_empty() {
            let rows = self.variables.format_declarations(None, name == "export").unwrap_or_default();
            // A value may continue on the following lines.
            let mut is_listed = false;
            let lines = rows.split_inclusive('\n').filter(|line| {
                if let Some((attributes, _)) = line.strip_prefix("declare -").and_then(|rest| rest.split_once(' ')) {
                    is_listed = letters.is_empty() || attributes.contains(|letter| letters.contains(letter));
                }
                is_listed
            });
            let rows: String = lines.collect();
            self.print(cx, Fd::Stdout, rows);
        }
        let mut code = 0;
        for variable in names {
            match self.variables.format_declarations(Some(variable), false) {
                Some(row) => self.print(cx, Fd::Stdout, row),
                None => {
                    self.print_error(cx, format!("{name}: {variable}: not found"));
                    code = 1;
                }
            }
        }
        code
    }

    /// Implements `declare -f`, `declare -F` and `export -f`.
    fn declare_functions(&mut self, cx: &mut Context<'_>, only_names: bool, export: bool, names: &[String]) -> u8 {
        let defined: Vec<String> = self.functions.keys().cloned().collect();
        let mut code = 0;
        for name in if names.is_empty() { &defined } else { names } {
            let Some(function) = self.functions.get_mut(name) else {
                if export {
                    self.print_error(cx, format!("export: {name}: not a function"));
                }
                code = 1;
                continue;
            };
            function.exported |= export && !names.is_empty();
            let text = match (export, only_names) {
                (true, _) => continue,
                (false, true) if names.is_empty() => format!("declare -f {name}\n"),
                (false, true) => format!("{name}\n"),
                (false, false) => function_text(name, &function.text) + "\n",
            };
            self.print(cx, Fd::Stdout, text);
        }
        code
    }

    pub(super) fn unset(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let functions = args.first().is_some_and(|arg| arg == "-f");
        if args.first().is_some_and(|arg| arg == "-n") {
            self.print_error(cx, crate::unsupported("unset -n"));
            return 2;
        }
        let mut code = 0;
        for name in args.iter().filter(|arg| !arg.starts_with('-')) {
            let (list, index) = name.split_once('[').map_or((name.as_str(), None), |(list, rest)| (list, Some(rest)));
            if self.variables.is_readonly(list) {
                self.print_error(cx, format!("unset: {list}: cannot unset: readonly variable"));
                code = 1;
            } else if let Some(index) = index.and_then(|rest| rest.strip_suffix(']')) {
                let index = self.index(list, index).unwrap_or_default();
                self.variables.unset_element(list, &index);
            } else if functions || self.variables.saved(name).is_none() {
                self.functions.remove(name);
            } else {
                self.variables.unset(name);
            }
        }
        code
    }
}
