//! The `jq` interpreter. It streams results to a callback and bounds the work per input value.

use super::{
    budget::Budget,
    cost, formats, functions,
    json::Json,
    operators, paths,
    shared::{Object, VALUE_BYTES},
    tree::{Filter, Function, Pattern, Program, StringPart},
};
use crate::messages::msg;
use std::{collections::VecDeque, rc::Rc};

/// The maximum evaluation depth.
const MAX_DEPTH: u32 = if cfg!(debug_assertions) { 120 } else { 500 };

/// A value's path within the filter's input.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum ValuePath {
    /// Paths are not being tracked.
    Untracked,
    /// Keys and indices from the root.
    At(Vec<Json>),
    /// A computed value, which has no path.
    Computed,
}

/// A value and its path.
#[derive(Clone, Debug)]
pub(super) struct Item {
    /// The value.
    pub value: Json,
    /// The path of the value.
    pub location: ValuePath,
}

impl ValuePath {
    /// Creates an item for a value computed from the one at this path. The new item has no path.
    pub(super) fn derived(&self, value: Json) -> Item {
        let location = if *self == ValuePath::Untracked { ValuePath::Untracked } else { ValuePath::Computed };
        Item { value, location }
    }
}

/// Pairs each value with a copy of `input`. The last gets the original, which can then change in place.
pub(super) fn with_copies<T, I: Clone>(values: Vec<T>, input: I) -> impl Iterator<Item = (T, I)> {
    let copies = std::iter::repeat_n(input, values.len());
    values.into_iter().zip(copies)
}

/// The reason that evaluation stopped.
#[derive(Clone, Debug)]
pub(super) enum Stop {
    /// An error, which `try` catches.
    Error(Json),
    /// A downstream error, which `try` must not catch.
    Downstream(Box<Stop>),
    /// A `break` to the label with this ID.
    Break(u64),
    /// `halt` or `halt_error`, with the exit code and any text for stderr.
    Halt(u8, Option<String>),
    /// An uncatchable error, such as an exceeded limit.
    Fatal(&'static str),
}

impl From<String> for Stop {
    fn from(message: String) -> Stop {
        Stop::Error(Json::from(message))
    }
}

impl From<&str> for Stop {
    fn from(message: &str) -> Stop {
        Stop::Error(Json::from(message))
    }
}

/// `Ok` if evaluation should continue.
pub(super) type EvalResult = Result<(), Stop>;
/// The callback that receives results.
pub(super) type Emit<'o, 'p> = &'o mut dyn FnMut(&mut Interpreter<'p>, Item) -> EvalResult;

/// The target that a name is bound to.
#[derive(Clone)]
enum Binding<'p> {
    Value(Json),
    /// A filter argument and its captured scope.
    Filter(&'p Filter, Scope<'p>),
    Function(&'p Function),
    Label(u64),
}

/// A scope, as a linked list with the innermost binding first.
#[derive(Clone, Default)]
pub(super) struct Scope<'p>(Option<Rc<Name<'p>>>);

struct Name<'p> {
    name: &'p str,
    binding: Binding<'p>,
    rest: Scope<'p>,
}

impl<'p> Scope<'p> {
    fn with(&self, name: &'p str, binding: Binding<'p>) -> Scope<'p> {
        Scope(Some(Rc::new(Name { name, binding, rest: self.clone() })))
    }

    /// Returns a scope with one more variable.
    pub(super) fn set(&self, name: &'p str, value: Json) -> Scope<'p> {
        self.with(name, Binding::Value(value))
    }

    fn find(&self, is_match: impl Fn(&Name<'p>) -> bool) -> Option<&Name<'p>> {
        let mut at = self;
        while let Some(name) = at.0.as_deref() {
            if is_match(name) {
                return Some(name);
            }
            at = &name.rest;
        }
        None
    }

    fn value(&self, variable: &str) -> Option<&Json> {
        let found = self.find(|name| name.name == variable && matches!(name.binding, Binding::Value(_)));
        found.and_then(|name| if let Binding::Value(value) = &name.binding { Some(value) } else { None })
    }
}

/// The interpreter's work counters, inputs and environment.
pub(super) struct Interpreter<'p> {
    program: &'p Program,
    pub budget: Budget,
    depth: u32,
    labels: u64,
    /// The values available to `input`.
    pub inputs: VecDeque<Json>,
    /// The environment variables.
    pub env: Json,
    /// The time, in milliseconds since 1970.
    pub now_ms: i64,
    /// The current input file.
    pub file: Option<String>,
    /// The number of lines read.
    pub line: u64,
    /// The output of `debug` and `stderr`.
    pub stderr: String,
}

impl<'p> Interpreter<'p> {
    /// Creates an interpreter for a program, with metering off.
    pub(super) fn new(program: &'p Program, env: Json, now_ms: i64) -> Interpreter<'p> {
        let (inputs, stderr) = (VecDeque::new(), String::new());
        Interpreter {
            program,
            budget: Budget::default(),
            depth: 0,
            labels: 0,
            inputs,
            env,
            now_ms,
            file: None,
            line: 0,
            stderr,
        }
    }

    /// Allocates a unique label for `break`.
    pub(super) fn label(&mut self) -> u64 {
        self.labels += 1;
        self.labels
    }

    /// Takes the next input value and resets the step count.
    pub(super) fn input(&mut self) -> Option<Json> {
        self.inputs.pop_front().inspect(|value| self.budget.add_input(value))
    }

    /// Runs a filter and collects all its results.
    ///
    /// # Errors
    /// Returns an error if the filter fails.
    pub(super) fn eval_all(
        &mut self,
        filter: &'p Filter,
        bindings: &Scope<'p>,
        input: &Json,
    ) -> Result<Vec<Json>, Stop> {
        self.eval_owned(filter, bindings, input.clone())
    }

    /// Like [`Interpreter::eval_all`], but the filter can change its input in place.
    ///
    /// # Errors
    /// Returns an error if the filter fails.
    pub(super) fn eval_owned(
        &mut self,
        filter: &'p Filter,
        bindings: &Scope<'p>,
        input: Json,
    ) -> Result<Vec<Json>, Stop> {
        let (mut results, mut size) = (Vec::new(), 0);
        let item = Item { value: input, location: ValuePath::Untracked };
        self.run(filter, bindings, item, &mut |run, item| {
            size += item.value.size();
            run.budget.check(size, item.value.depth())?;
            results.push(item.value);
            Ok(())
        })?;
        Ok(results)
    }

    /// Runs a filter and passes each result to `out`.
    ///
    /// # Errors
    /// Returns an error if the filter fails, or `out` stops early.
    pub(super) fn run(
        &mut self,
        filter: &'p Filter,
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        self.budget.charge(0)?;
        self.budget.meter(|| input.value.size())?;
        self.budget.check(input.value.size(), input.value.depth())?;
        self.depth += 1;
        let outcome = match self.depth > MAX_DEPTH {
            true => Err(Stop::Fatal(msg!(unsupported_recursion))),
            false => self.step(filter, bindings, input, out),
        };
        self.depth -= 1;
        // Reaching the regex backtracking limit is expensive. Make it fatal, so that `try` or the next input cannot repeat the
        // search.
        if self.budget.work.is_some()
            && matches!(&outcome, Err(Stop::Error(Json::Text(reason))) if &**reason == msg!(unsupported_regex_work))
        {
            return Err(Stop::Fatal(msg!(unsupported_jq_work)));
        }
        outcome
    }

    /// Dispatches to one function per filter kind, to keep stack frames small.
    fn step(&mut self, filter: &'p Filter, bindings: &Scope<'p>, input: Item, out: Emit<'_, 'p>) -> EvalResult {
        match filter {
            Filter::Identity => out(self, input),
            Filter::Pipe(left, right) => {
                self.run(left, bindings, input, &mut |run, item| run.run(right, bindings, item, out))
            }
            Filter::Comma(left, right) => {
                self.run(left, bindings, input.clone(), out)?;
                self.run(right, bindings, input, out)
            }
            Filter::Index(target, key) => self.index(target, key, bindings, input, out),
            Filter::Slice(target, from, to) => self.slice(target, (from, to), bindings, input, out),
            Filter::Iterate(target) => self.iterate(target, bindings, input, out),
            Filter::Recurse => self.recurse(input, out),
            Filter::Call(name, arguments) => self.call(name, arguments, bindings, input, out),
            Filter::Try(inner, handler) => self.try_catch(inner, handler.as_deref(), bindings, input, out),
            Filter::Binary("//", left, right) => self.alternative(left, right, bindings, input, out),
            Filter::If(condition, yes, no) => self.if_then_else(condition, (yes, no.as_deref()), bindings, input, out),
            Filter::Bind(source, patterns, body) => self.bind(source, patterns, body, bindings, input, out),
            Filter::Reduce(source, pattern, init, update) => {
                self.reduce((source, pattern), (init, update), bindings, input, out)
            }
            Filter::Foreach(source, pattern, init, update, output) => {
                self.foreach((source, pattern), (init, update, output.as_deref()), bindings, input, out)
            }
            Filter::Define(function, rest) => {
                self.run(rest, &bindings.with(&function.name, Binding::Function(function)), input, out)
            }
            Filter::Label(name, rest) => self.labelled(name, rest, bindings, input, out),
            Filter::Break(name) => self.break_to(name, bindings),
            _ => self.compute(filter, bindings, input, out),
        }
    }

    fn compute(&mut self, filter: &'p Filter, bindings: &Scope<'p>, input: Item, out: Emit<'_, 'p>) -> EvalResult {
        for value in self.construct_values(filter, bindings, input.value)? {
            self.budget.charge(0)?;
            out(self, input.location.derived(value))?;
        }
        Ok(())
    }

    fn index(
        &mut self,
        target: &'p Filter,
        key: &'p Filter,
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        for (key, input) in with_copies(self.eval_all(key, bindings, &input.value)?, input) {
            self.run(target, bindings, input, &mut |run, item| {
                run.budget.meter(|| cost::binary("[]", &item.value, &key))?;
                let item = paths::index_item(&mut run.budget, item, &key)?;
                out(run, item)
            })?;
        }
        Ok(())
    }

    fn slice(
        &mut self,
        target: &'p Filter,
        (from, to): (&'p Option<Box<Filter>>, &'p Option<Box<Filter>>),
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let mut bound = |filter: &'p Option<Box<Filter>>| match filter {
            Some(filter) => Ok::<_, Stop>(self.eval_all(filter, bindings, &input.value)?.pop().unwrap_or(Json::Null)),
            None => Ok(Json::Null),
        };
        let key = [("start", bound(from)?), ("end", bound(to)?)];
        let key = Json::Object(key.into_iter().collect());
        self.run(target, bindings, input, &mut |run, item| {
            let item = paths::index_item(&mut run.budget, item, &key)?;
            out(run, item)
        })
    }

    fn iterate(&mut self, target: &'p Filter, bindings: &Scope<'p>, input: Item, out: Emit<'_, 'p>) -> EvalResult {
        self.run(target, bindings, input, &mut |run, item| {
            for part in paths::parts(&mut run.budget, &item)? {
                run.budget.charge(0)?;
                out(run, part)?;
            }
            Ok(())
        })
    }

    fn recurse(&mut self, input: Item, out: Emit<'_, 'p>) -> EvalResult {
        let mut stack = vec![input];
        while let Some(item) = stack.pop() {
            self.budget.charge(0)?;
            if matches!(item.value, Json::Array(_) | Json::Object(_)) {
                self.budget.charge_copies(item.value.width())?;
                stack.extend(paths::parts(&mut self.budget, &item)?.rev());
            }
            out(self, item)?;
        }
        Ok(())
    }

    fn if_then_else(
        &mut self,
        condition: &'p Filter,
        (yes, no): (&'p Filter, Option<&'p Filter>),
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        for (value, input) in with_copies(self.eval_all(condition, bindings, &input.value)?, input) {
            match (value.is_true(), no) {
                (true, _) => self.run(yes, bindings, input, out)?,
                (false, Some(no)) => self.run(no, bindings, input, out)?,
                (false, None) => out(self, input)?,
            }
        }
        Ok(())
    }

    fn reduce(
        &mut self,
        (source, pattern): (&'p Filter, &'p Pattern),
        (init, update): (&'p Filter, &'p Filter),
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let mut state = input.location.derived(Json::Null);
        self.run(init, bindings, input.clone(), &mut |_, item| {
            state = item;
            Ok(())
        })?;
        for value in self.eval_owned(source, bindings, input.value)? {
            let bindings = self.destructure(pattern, value, bindings)?;
            let last = std::mem::replace(&mut state, input.location.derived(Json::Null));
            self.run(update, &bindings, last, &mut |_, item| {
                state = item;
                Ok(())
            })?;
        }
        out(self, state)
    }

    fn labelled(
        &mut self,
        name: &'p str,
        rest: &'p Filter,
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let label = self.label();
        match self.run(rest, &bindings.with(name, Binding::Label(label)), input, out) {
            Err(Stop::Break(id)) if id == label => Ok(()),
            outcome => outcome,
        }
    }

    fn break_to(&mut self, name: &str, bindings: &Scope<'p>) -> EvalResult {
        let label = bindings.find(|n| n.name == name && matches!(n.binding, Binding::Label(_)));
        match label.map(|label| &label.binding) {
            Some(Binding::Label(id)) => Err(Stop::Break(*id)),
            _ => Err(Stop::Fatal("no label")),
        }
    }

    /// Evaluates filters that construct new values, which have no path.
    fn construct_values(&mut self, filter: &'p Filter, bindings: &Scope<'p>, owned: Json) -> Result<Vec<Json>, Stop> {
        let input = &owned;
        Ok(match filter {
            Filter::Literal(value) => vec![value.clone()],
            Filter::Array(None) => vec![Json::from(Vec::new())],
            Filter::Array(Some(inner)) => vec![Json::from(self.eval_all(inner, bindings, input)?)],
            Filter::Object(entries) => self.object(entries, bindings, input)?,
            Filter::Text(pieces, format) => self.text(pieces, format, bindings, input)?,
            Filter::Format(format) => vec![Json::from(self.format(format, input)?)],
            Filter::Variable(name) if name == "ENV" => vec![self.env.clone()],
            Filter::Variable(name) => {
                vec![bindings.value(name).cloned().ok_or_else(|| format!("${name} is not defined"))?]
            }
            Filter::Negative(inner) => {
                let values = self.eval_all(inner, bindings, input)?;
                self.budget.charge(values.iter().map(Json::size).sum())?;
                let negative = |value: Json| match value {
                    Json::Number(number) => Ok(Json::Number(-number)),
                    other => Err(Stop::from(format!("{} cannot be negated", other.describe()))),
                };
                values.into_iter().map(negative).collect::<Result<_, _>>()?
            }
            Filter::Binary(operator @ ("and" | "or"), left, right) => {
                let mut results = Vec::new();
                for value in self.eval_all(left, bindings, input)? {
                    match value.is_true() == (*operator == "or") {
                        true => results.push(Json::Bool(value.is_true())),
                        false => results
                            .extend(self.eval_all(right, bindings, input)?.iter().map(|v| Json::Bool(v.is_true()))),
                    }
                }
                results
            }
            Filter::Binary(operator, left, right) => {
                let rights = self.eval_all(right, bindings, input)?;
                let lefts = self.eval_owned(left, bindings, owned)?;
                self.budget.charge(lefts.len() as u64 * rights.len() as u64)?;
                let mut results = Vec::new();
                for (right, lefts) in with_copies(rights, lefts) {
                    for left in lefts {
                        self.budget.meter(|| cost::binary(operator, &left, &right))?;
                        results.push(operators::binary(&mut self.budget, operator, left, &right)?);
                    }
                }
                results
            }
            Filter::Update(operator, target, new) => paths::update(self, operator, target, new, bindings, owned)?,
            _ => return Err(Stop::Fatal("unknown filter")),
        })
    }

    /// `try a catch b`: catches errors from `a`, but not from downstream filters.
    fn try_catch(
        &mut self,
        inner: &'p Filter,
        handler: Option<&'p Filter>,
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let origin = input.location.derived(Json::Null);
        let outcome = self.run(inner, bindings, input, &mut |run, item| {
            out(run, item).map_err(|stop| Stop::Downstream(Box::new(stop)))
        });
        match outcome {
            Err(Stop::Downstream(stop)) => Err(*stop),
            Err(Stop::Error(error)) => match handler {
                Some(handler) => self.run(handler, bindings, origin.location.derived(error), out),
                None => Ok(()),
            },
            outcome => outcome,
        }
    }

    /// `a // b`: the truthy results of `a`, or `b` if there are none.
    fn alternative(
        &mut self,
        left: &'p Filter,
        right: &'p Filter,
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let mut any = false;
        let outcome = self.run(left, bindings, input.clone(), &mut |run, item| {
            if !item.value.is_true() {
                return Ok(());
            }
            any = true;
            out(run, item).map_err(|stop| Stop::Downstream(Box::new(stop)))
        });
        match outcome {
            Err(Stop::Downstream(stop)) => return Err(*stop),
            Err(Stop::Error(_)) => {}
            outcome => outcome?,
        }
        if any { Ok(()) } else { self.run(right, bindings, input, out) }
    }

    fn bind(
        &mut self,
        source: &'p Filter,
        patterns: &'p [Pattern],
        body: &'p Filter,
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        for (value, input) in with_copies(self.eval_all(source, bindings, &input.value)?, input) {
            for ((at, pattern), input) in patterns.iter().enumerate().zip(std::iter::repeat_n(input, patterns.len())) {
                // The variables of all alternative patterns default to null.
                let others = patterns.iter().filter(|_| patterns.len() > 1);
                let empty = others.fold(bindings.clone(), |bindings, pattern| bind_null(pattern, bindings));
                let outcome = self
                    .destructure(pattern, value.clone(), &empty)
                    .and_then(|bindings| self.run(body, &bindings, input, out));
                match outcome {
                    Err(Stop::Error(_)) if at + 1 < patterns.len() => {}
                    Err(stop) => return Err(stop),
                    Ok(()) => break,
                }
            }
        }
        Ok(())
    }

    /// Destructures a value into a pattern's variables.
    fn destructure(&mut self, pattern: &'p Pattern, value: Json, bindings: &Scope<'p>) -> Result<Scope<'p>, Stop> {
        Ok(match pattern {
            Pattern::Name(name) => bindings.set(name, value),
            Pattern::Array(parts) => {
                let mut bindings = bindings.clone();
                for (at, part) in parts.iter().enumerate() {
                    let element = paths::index(&mut self.budget, &value, &Json::from(at))?;
                    bindings = self.destructure(part, element, &bindings)?;
                }
                bindings
            }
            Pattern::Object(entries) => {
                let mut bindings = bindings.clone();
                for (name, key, inner) in entries {
                    let key = self.eval_all(key, &bindings, &value)?.pop().unwrap_or(Json::Null);
                    let part = paths::index(&mut self.budget, &value, &key)?;
                    if let Some(name) = name {
                        bindings = bindings.set(name, part.clone());
                    }
                    if let Some(inner) = inner {
                        bindings = self.destructure(inner, part, &bindings)?;
                    }
                }
                bindings
            }
        })
    }

    fn foreach(
        &mut self,
        (source, pattern): (&'p Filter, &'p Pattern),
        (init, update, output): (&'p Filter, &'p Filter, Option<&'p Filter>),
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let mut states = Vec::new();
        self.run(init, bindings, input.clone(), &mut |_, item| {
            states.push(item);
            Ok(())
        })?;
        let replaces_state = update.always_yields();
        for mut state in states {
            let item = Item { value: input.value.clone(), location: ValuePath::Untracked };
            self.run(source, bindings, item, &mut |run, value| {
                let bindings = run.destructure(pattern, value.value, bindings)?;
                // An update without a result leaves the state as it was, which takes a copy.
                let last = if replaces_state {
                    std::mem::replace(&mut state, input.location.derived(Json::Null))
                } else {
                    state.clone()
                };
                run.run(update, &bindings, last, &mut |run, item| {
                    state = item.clone();
                    match output {
                        Some(output) => run.run(output, &bindings, item, out),
                        None => out(run, item),
                    }
                })
            })?;
        }
        Ok(())
    }

    fn call(
        &mut self,
        name: &'p str,
        arguments: &'p [Filter],
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let found = bindings.find(|entry| {
            entry.name == name
                && match &entry.binding {
                    Binding::Function(function) => function.arguments.len() == arguments.len(),
                    Binding::Filter(..) => arguments.is_empty(),
                    _ => false,
                }
        });
        let (function, scope) = match found {
            Some(Name { binding: Binding::Filter(filter, scope), .. }) => {
                let (filter, scope) = (*filter, scope.clone());
                return self.run(filter, &scope, input, out);
            }
            Some(entry) => match entry.binding {
                // A function's scope is its definition site plus the function itself.
                Binding::Function(function) => (function, entry.rest.with(name, Binding::Function(function))),
                _ => return Err(Stop::Fatal("unknown function")),
            },
            None => match self.program.functions.get(&(name.to_owned(), arguments.len())) {
                Some(function) => (&**function, Scope::default()),
                None => return functions::call(self, name, arguments, bindings, input, out),
            },
        };
        self.enter(function, arguments, scope, bindings, input, out)
    }

    /// Binds the arguments and runs the function.
    fn enter(
        &mut self,
        function: &'p Function,
        arguments: &'p [Filter],
        mut scope: Scope<'p>,
        bindings: &Scope<'p>,
        input: Item,
        out: Emit<'_, 'p>,
    ) -> EvalResult {
        let bound = function.arguments.len() - arguments.len();
        for (at, argument) in arguments.iter().enumerate() {
            let name = &function.arguments[bound + at];
            let Some(value_name) = name.strip_prefix('$') else {
                scope = scope.with(name, Binding::Filter(argument, bindings.clone()));
                continue;
            };
            // `$name` binds both a variable and a filter. The function runs once per value.
            for (value, input) in with_copies(self.eval_all(argument, bindings, &input.value)?, input) {
                let scope = scope.with(value_name, Binding::Filter(argument, bindings.clone())).set(value_name, value);
                self.enter(function, &arguments[at + 1..], scope, bindings, input, out)?;
            }
            return Ok(());
        }
        self.run(&function.body, &scope, input, out)
    }

    fn object(
        &mut self,
        entries: &'p [(Filter, Filter)],
        bindings: &Scope<'p>,
        input: &Json,
    ) -> Result<Vec<Json>, Stop> {
        let mut objects = vec![Object::default()];
        for (key, value) in entries {
            let (keys, values) = (self.eval_all(key, bindings, input)?, self.eval_all(value, bindings, input)?);
            let mut next = Vec::new();
            self.budget.charge(objects.len() as u64 * keys.iter().map(Json::size).sum::<u64>())?;
            for object in objects {
                let mut copies = std::iter::repeat_n(object, keys.len().saturating_mul(values.len()));
                for key in &keys {
                    let Json::Text(key) = key else {
                        return Err(format!("Cannot use {} as object key", key.describe()).into());
                    };
                    for (value, mut object) in values.iter().zip(&mut copies) {
                        self.budget.charge(if object.is_shared() { object.len() as u64 + key.size() } else { 0 })?;
                        object.insert(key.clone(), value.clone());
                        next.push(object);
                    }
                }
            }
            objects = next;
        }
        Ok(objects.into_iter().map(Json::Object).collect())
    }

    fn text(
        &mut self,
        pieces: &'p [StringPart],
        format: &str,
        bindings: &Scope<'p>,
        input: &Json,
    ) -> Result<Vec<Json>, Stop> {
        let mut texts = vec![String::new()];
        for piece in pieces {
            match piece {
                StringPart::Plain(text) => texts.iter_mut().for_each(|t| t.push_str(text)),
                StringPart::Interpolated(filter) => {
                    let mut next = Vec::new();
                    for value in self.eval_all(filter, bindings, input)? {
                        let output = self.format(format, &value)?;
                        for text in &texts {
                            self.budget.charge((text.len() + output.len()) as u64 / VALUE_BYTES)?;
                            next.push(format!("{text}{output}"));
                        }
                    }
                    texts = next;
                }
            }
        }
        Ok(texts.into_iter().map(Json::from).collect())
    }

    fn format(&mut self, format: &str, value: &Json) -> Result<String, Stop> {
        self.budget.charge(value.size())?;
        Ok(formats::apply_format(format, value)?)
    }
}

/// Binds all of a pattern's variables to null.
fn bind_null<'p>(pattern: &'p Pattern, bindings: Scope<'p>) -> Scope<'p> {
    match pattern {
        Pattern::Name(name) => bindings.set(name, Json::Null),
        Pattern::Array(parts) => parts.iter().fold(bindings, |bindings, part| bind_null(part, bindings)),
        Pattern::Object(entries) => entries.iter().fold(bindings, |bindings, (name, _, inner)| {
            let bindings = name.iter().fold(bindings, |bindings, name| bindings.set(name, Json::Null));
            inner.iter().fold(bindings, |bindings, inner| bind_null(inner, bindings))
        }),
    }
}
