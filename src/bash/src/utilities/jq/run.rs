//! The `jq` interpreter. It streams results to a callback and bounds the work per input value.

use super::{
    cost, formats, functions,
    json::Json,
    paths,
    tree::{Filter, Function, Pattern, Piece, Program},
};
use crate::messages::msg;
use std::{collections::VecDeque, rc::Rc};

/// The step limit per input value. Constructed values are charged by size.
const MAX_STEPS: u64 = 2_000_000;
/// The limit of [`Run::work`].
const MAX_WORK: u64 = 10_000_000;
/// The maximum evaluation depth.
const MAX_DEPTH: u32 = if cfg!(debug_assertions) { 120 } else { 500 };

/// A value's path within the filter's input.
#[derive(Clone, Debug, PartialEq)]
pub enum Place {
    /// Paths are not being tracked.
    Untracked,
    /// Keys and indices from the root.
    At(Vec<Json>),
    /// A computed value, which has no path.
    Computed,
}

/// A value and its path.
#[derive(Clone, Debug)]
pub struct Item {
    /// The value.
    pub value: Json,
    /// Its path.
    pub place: Place,
}

impl Item {
    /// A value that was computed from this one.
    pub fn derived(&self, value: Json) -> Item {
        let place = if self.place == Place::Untracked { Place::Untracked } else { Place::Computed };
        Item { value, place }
    }
}

/// Why evaluation stopped.
#[derive(Clone, Debug)]
pub enum Stop {
    /// An error, which `try` catches.
    Error(Json),
    /// A downstream error, which `try` must not catch.
    Downstream(Box<Stop>),
    /// `break`
    Break(u64),
    /// `halt`, with what goes to standard error.
    Halt(u8, Option<String>),
    /// An uncatchable error, such as an exceeded limit.
    Fatal(&'static str),
}

impl From<String> for Stop {
    fn from(message: String) -> Stop {
        Stop::Error(Json::Text(message))
    }
}

impl From<&str> for Stop {
    fn from(message: &str) -> Stop {
        Stop::Error(Json::from(message))
    }
}

/// `Ok` if evaluation should continue.
pub type Done = Result<(), Stop>;
/// The callback that receives results.
pub type Out<'o, 'p> = &'o mut dyn FnMut(&mut Run<'p>, Item) -> Done;

/// What a name is bound to.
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
pub struct Scope<'p>(Option<Rc<Name<'p>>>);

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
    pub fn set(&self, name: &'p str, value: Json) -> Scope<'p> {
        self.with(name, Binding::Value(value))
    }

    fn find(&self, fits: impl Fn(&Name<'p>) -> bool) -> Option<&Name<'p>> {
        let mut at = self;
        while let Some(name) = at.0.as_deref() {
            if fits(name) {
                return Some(name);
            }
            at = &name.rest;
        }
        None
    }

    fn value(&self, wanted: &str) -> Option<&Json> {
        let found = self.find(|name| name.name == wanted && matches!(name.binding, Binding::Value(_)));
        found.and_then(|name| if let Binding::Value(value) = &name.binding { Some(value) } else { None })
    }
}

/// The interpreter's work counters, inputs and environment.
pub struct Run<'p> {
    program: &'p Program,
    steps: u64,
    /// The steps and the estimated other work so far, if the run is metered. `input` does not reset it.
    pub(super) work: Option<u64>,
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

impl<'p> Run<'p> {
    /// A run of a program.
    pub fn new(program: &'p Program, env: Json, now_ms: i64) -> Run<'p> {
        let (inputs, stderr) = (VecDeque::new(), String::new());
        Run { program, steps: 0, work: None, depth: 0, labels: 0, inputs, env, now_ms, file: None, line: 0, stderr }
    }

    /// Charges work against the step limit.
    ///
    /// # Errors
    /// The limit is exceeded.
    pub fn charge(&mut self, steps: usize) -> Done {
        self.meter(|| steps as u64 + 1)?;
        self.steps += steps as u64 + 1;
        if self.steps > MAX_STEPS { Err(Stop::Fatal(msg!(unsupported_jq_work))) } else { Ok(()) }
    }

    /// Counts work before it is done, in a metered run. The `jq` command is not metered, because saved runs depend on
    /// where it gives up.
    pub(super) fn meter(&mut self, estimate: impl FnOnce() -> u64) -> Done {
        let Some(work) = &mut self.work else { return Ok(()) };
        *work = work.saturating_add(estimate());
        if *work > MAX_WORK { Err(Stop::Fatal(msg!(unsupported_jq_work))) } else { Ok(()) }
    }

    /// Allocates a unique label for `break`.
    pub fn label(&mut self) -> u64 {
        self.labels += 1;
        self.labels
    }

    /// Takes the next input value and resets the step count.
    pub fn input(&mut self) -> Option<Json> {
        self.steps = 0;
        self.inputs.pop_front()
    }

    /// All results of a filter.
    ///
    /// # Errors
    /// The filter fails.
    pub fn all(&mut self, filter: &'p Filter, names: &Scope<'p>, input: &Json) -> Result<Vec<Json>, Stop> {
        let mut all = Vec::new();
        let item = Item { value: input.clone(), place: Place::Untracked };
        self.run(filter, names, item, &mut |run, item| {
            run.charge(item.value.size())?;
            all.push(item.value);
            Ok(())
        })?;
        Ok(all)
    }

    /// Runs a filter and passes each result to `out`.
    ///
    /// # Errors
    /// The filter fails, or `out` stops early.
    pub fn run(&mut self, filter: &'p Filter, names: &Scope<'p>, input: Item, out: Out<'_, 'p>) -> Done {
        self.charge(0)?;
        self.meter(|| cost::copy(&input.value))?;
        self.depth += 1;
        let done = match self.depth > MAX_DEPTH {
            true => Err(Stop::Fatal(msg!(unsupported_recursion))),
            false => self.step(filter, names, input, out),
        };
        self.depth -= 1;
        // A regular expression that gave up has used all the work, so neither `try` nor the next value may repeat it.
        if self.work.is_some()
            && matches!(&done, Err(Stop::Error(Json::Text(why))) if why == msg!(unsupported_regex_work))
        {
            return Err(Stop::Fatal(msg!(unsupported_jq_work)));
        }
        done
    }

    /// Dispatches to one function per filter kind, to keep stack frames small.
    fn step(&mut self, filter: &'p Filter, names: &Scope<'p>, input: Item, out: Out<'_, 'p>) -> Done {
        match filter {
            Filter::Identity => out(self, input),
            Filter::Pipe(left, right) => {
                self.run(left, names, input, &mut |run, item| run.run(right, names, item, out))
            }
            Filter::Comma(left, right) => {
                self.run(left, names, input.clone(), out)?;
                self.run(right, names, input, out)
            }
            Filter::Index(target, key) => self.index(target, key, names, input, out),
            Filter::Slice(target, from, to) => self.slice(target, (from, to), names, input, out),
            Filter::Iterate(target) => self.iterate(target, names, input, out),
            Filter::Recurse => self.recurse(input, out),
            Filter::Call(name, arguments) => self.call(name, arguments, names, input, out),
            Filter::Try(inner, handler) => self.attempt(inner, handler.as_deref(), names, input, out),
            Filter::Binary("//", left, right) => self.alternative(left, right, names, input, out),
            Filter::If(condition, yes, no) => self.choose(condition, (yes, no.as_deref()), names, input, out),
            Filter::Bind(source, patterns, body) => self.bind(source, patterns, body, names, input, out),
            Filter::Reduce(source, pattern, first, next) => {
                self.reduce((source, pattern), (first, next), names, input, out)
            }
            Filter::Foreach(source, pattern, first, next, shown) => {
                self.foreach((source, pattern), (first, next, shown.as_deref()), names, input, out)
            }
            Filter::Define(function, rest) => {
                self.run(rest, &names.with(&function.name, Binding::Function(function)), input, out)
            }
            Filter::Label(name, rest) => self.labelled(name, rest, names, input, out),
            Filter::Break(name) => self.leave(name, names),
            _ => self.compute(filter, names, input, out),
        }
    }

    fn compute(&mut self, filter: &'p Filter, names: &Scope<'p>, input: Item, out: Out<'_, 'p>) -> Done {
        for value in self.computed(filter, names, &input.value)? {
            self.charge(value.size())?;
            out(self, input.derived(value))?;
        }
        Ok(())
    }

    fn index(&mut self, target: &'p Filter, key: &'p Filter, names: &Scope<'p>, input: Item, out: Out<'_, 'p>) -> Done {
        for key in self.all(key, names, &input.value)? {
            self.run(target, names, input.clone(), &mut |run, item| {
                run.meter(|| cost::binary("[]", &item.value, &key))?;
                let item = paths::below(item, &key)?;
                out(run, item)
            })?;
        }
        Ok(())
    }

    fn slice(
        &mut self,
        target: &'p Filter,
        (from, to): (&'p Option<Box<Filter>>, &'p Option<Box<Filter>>),
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        let mut bound = |filter: &'p Option<Box<Filter>>| match filter {
            Some(filter) => Ok::<_, Stop>(self.all(filter, names, &input.value)?.pop().unwrap_or(Json::Null)),
            None => Ok(Json::Null),
        };
        let key = [("start".to_owned(), bound(from)?), ("end".to_owned(), bound(to)?)];
        let key = Json::Object(key.into_iter().collect());
        self.run(target, names, input, &mut |run, item| out(run, paths::below(item, &key)?))
    }

    fn iterate(&mut self, target: &'p Filter, names: &Scope<'p>, input: Item, out: Out<'_, 'p>) -> Done {
        self.run(target, names, input, &mut |run, item| {
            for part in paths::parts(item)? {
                run.charge(0)?;
                out(run, part)?;
            }
            Ok(())
        })
    }

    fn recurse(&mut self, input: Item, out: Out<'_, 'p>) -> Done {
        let mut waiting = vec![input];
        while let Some(item) = waiting.pop() {
            self.charge(item.value.size())?;
            if matches!(item.value, Json::Array(_) | Json::Object(_)) {
                waiting.extend(paths::parts(item.clone())?.into_iter().rev());
            }
            out(self, item)?;
        }
        Ok(())
    }

    fn choose(
        &mut self,
        condition: &'p Filter,
        (yes, no): (&'p Filter, Option<&'p Filter>),
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        for value in self.all(condition, names, &input.value)? {
            match (value.is_true(), no) {
                (true, _) => self.run(yes, names, input.clone(), out)?,
                (false, Some(no)) => self.run(no, names, input.clone(), out)?,
                (false, None) => out(self, input.clone())?,
            }
        }
        Ok(())
    }

    fn reduce(
        &mut self,
        (source, pattern): (&'p Filter, &'p Pattern),
        (first, next): (&'p Filter, &'p Filter),
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        let mut state = input.derived(Json::Null);
        self.run(first, names, input.clone(), &mut |_, item| {
            state = item;
            Ok(())
        })?;
        for value in self.all(source, names, &input.value)? {
            let names = self.named(pattern, value, names)?;
            let last = std::mem::replace(&mut state, input.derived(Json::Null));
            self.run(next, &names, last, &mut |run, item| {
                run.charge(item.value.size() / 16)?;
                state = item;
                Ok(())
            })?;
        }
        out(self, state)
    }

    fn labelled(&mut self, name: &'p str, rest: &'p Filter, names: &Scope<'p>, input: Item, out: Out<'_, 'p>) -> Done {
        let label = self.label();
        match self.run(rest, &names.with(name, Binding::Label(label)), input, out) {
            Err(Stop::Break(id)) if id == label => Ok(()),
            done => done,
        }
    }

    fn leave(&mut self, name: &str, names: &Scope<'p>) -> Done {
        let label = names.find(|n| n.name == name && matches!(n.binding, Binding::Label(_)));
        match label.map(|label| &label.binding) {
            Some(Binding::Label(id)) => Err(Stop::Break(*id)),
            _ => Err(Stop::Fatal("no label")),
        }
    }

    /// Evaluates filters that construct new values, which have no path.
    fn computed(&mut self, filter: &'p Filter, names: &Scope<'p>, input: &Json) -> Result<Vec<Json>, Stop> {
        Ok(match filter {
            Filter::Literal(value) => vec![value.clone()],
            Filter::Array(None) => vec![Json::Array(Vec::new())],
            Filter::Array(Some(inner)) => vec![Json::Array(self.all(inner, names, input)?)],
            Filter::Object(entries) => self.object(entries, names, input)?,
            Filter::Text(pieces, format) => self.text(pieces, format, names, input)?,
            Filter::Format(format) => vec![Json::Text(formats::formatted(format, input)?)],
            Filter::Variable(name) if name == "ENV" => vec![self.env.clone()],
            Filter::Variable(name) => {
                vec![names.value(name).cloned().ok_or_else(|| format!("${name} is not defined"))?]
            }
            Filter::Negative(inner) => {
                let values = self.all(inner, names, input)?.into_iter();
                let negative = |value: Json| match value {
                    Json::Number(number) => Ok(Json::Number(-number)),
                    other => Err(Stop::from(format!("{} cannot be negated", other.named()))),
                };
                values.map(negative).collect::<Result<_, _>>()?
            }
            Filter::Binary(operator @ ("and" | "or"), left, right) => {
                let mut all = Vec::new();
                for value in self.all(left, names, input)? {
                    match value.is_true() == (*operator == "or") {
                        true => all.push(Json::Bool(value.is_true())),
                        false => all.extend(self.all(right, names, input)?.iter().map(|v| Json::Bool(v.is_true()))),
                    }
                }
                all
            }
            Filter::Binary(operator, left, right) => {
                let (rights, lefts) = (self.all(right, names, input)?, self.all(left, names, input)?);
                let mut all = Vec::new();
                for right in &rights {
                    for left in &lefts {
                        self.meter(|| cost::binary(operator, left, right))?;
                        all.push(functions::binary(operator, left, right)?);
                    }
                }
                all
            }
            Filter::Update(operator, target, new) => paths::update(self, operator, target, new, names, input)?,
            _ => return Err(Stop::Fatal("unknown filter")),
        })
    }

    /// `try a catch b`: catches errors from `a`, but not from downstream filters.
    fn attempt(
        &mut self,
        inner: &'p Filter,
        handler: Option<&'p Filter>,
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        let done = self.run(inner, names, input.clone(), &mut |run, item| {
            out(run, item).map_err(|stop| Stop::Downstream(Box::new(stop)))
        });
        match done {
            Err(Stop::Downstream(stop)) => Err(*stop),
            Err(Stop::Error(error)) => match handler {
                Some(handler) => self.run(handler, names, input.derived(error), out),
                None => Ok(()),
            },
            done => done,
        }
    }

    /// `a // b`: the truthy results of `a`, or `b` if there are none.
    fn alternative(
        &mut self,
        left: &'p Filter,
        right: &'p Filter,
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        let mut any = false;
        let done = self.run(left, names, input.clone(), &mut |run, item| {
            if !item.value.is_true() {
                return Ok(());
            }
            any = true;
            out(run, item).map_err(|stop| Stop::Downstream(Box::new(stop)))
        });
        match done {
            Err(Stop::Downstream(stop)) => return Err(*stop),
            Err(Stop::Error(_)) => {}
            done => done?,
        }
        if any { Ok(()) } else { self.run(right, names, input, out) }
    }

    fn bind(
        &mut self,
        source: &'p Filter,
        patterns: &'p [Pattern],
        body: &'p Filter,
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        for value in self.all(source, names, &input.value)? {
            for (at, pattern) in patterns.iter().enumerate() {
                // The variables of all alternative patterns default to null.
                let others = patterns.iter().filter(|_| patterns.len() > 1);
                let empty = others.fold(names.clone(), |names, pattern| bind_null(pattern, names));
                let done = self
                    .named(pattern, value.clone(), &empty)
                    .and_then(|names| self.run(body, &names, input.clone(), out));
                match done {
                    Err(Stop::Error(_)) if at + 1 < patterns.len() => {}
                    Err(stop) => return Err(stop),
                    Ok(()) => break,
                }
            }
        }
        Ok(())
    }

    /// Destructures a value into a pattern's variables.
    fn named(&mut self, pattern: &'p Pattern, value: Json, names: &Scope<'p>) -> Result<Scope<'p>, Stop> {
        Ok(match pattern {
            Pattern::Name(name) => names.set(name, value),
            Pattern::Array(parts) => {
                let mut names = names.clone();
                for (at, part) in parts.iter().enumerate() {
                    names = self.named(part, paths::index(&value, &Json::from(at))?, &names)?;
                }
                names
            }
            Pattern::Object(entries) => {
                let mut names = names.clone();
                for (name, key, inner) in entries {
                    let key = self.all(key, &names, &value)?.pop().unwrap_or(Json::Null);
                    let part = paths::index(&value, &key)?;
                    if let Some(name) = name {
                        names = names.set(name, part.clone());
                    }
                    if let Some(inner) = inner {
                        names = self.named(inner, part, &names)?;
                    }
                }
                names
            }
        })
    }

    fn foreach(
        &mut self,
        (source, pattern): (&'p Filter, &'p Pattern),
        (first, next, shown): (&'p Filter, &'p Filter, Option<&'p Filter>),
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        let mut states = Vec::new();
        self.run(first, names, input.clone(), &mut |_, item| {
            states.push(item);
            Ok(())
        })?;
        for mut state in states {
            let item = Item { value: input.value.clone(), place: Place::Untracked };
            self.run(source, names, item, &mut |run, value| {
                let names = run.named(pattern, value.value, names)?;
                let last = state.clone();
                run.run(next, &names, last, &mut |run, item| {
                    state = item.clone();
                    match shown {
                        Some(shown) => run.run(shown, &names, item, out),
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
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        let found = names.find(|known| {
            known.name == name
                && match &known.binding {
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
            Some(known) => match known.binding {
                // A function's scope is its definition site plus the function itself.
                Binding::Function(function) => (function, known.rest.with(name, Binding::Function(function))),
                _ => return Err(Stop::Fatal("unknown function")),
            },
            None => match self.program.functions.get(&(name.to_owned(), arguments.len())) {
                Some(function) => (&**function, Scope::default()),
                None => return functions::call(self, name, arguments, names, input, out),
            },
        };
        self.enter(function, arguments, scope, names, input, out)
    }

    /// Binds the arguments and runs the function.
    fn enter(
        &mut self,
        function: &'p Function,
        arguments: &'p [Filter],
        mut scope: Scope<'p>,
        names: &Scope<'p>,
        input: Item,
        out: Out<'_, 'p>,
    ) -> Done {
        let done = function.arguments.len() - arguments.len();
        for (at, argument) in arguments.iter().enumerate() {
            let name = &function.arguments[done + at];
            let Some(value_name) = name.strip_prefix('$') else {
                scope = scope.with(name, Binding::Filter(argument, names.clone()));
                continue;
            };
            // `$name` binds both a variable and a filter. The function runs once per value.
            for value in self.all(argument, names, &input.value)? {
                let scope = scope.with(value_name, Binding::Filter(argument, names.clone())).set(value_name, value);
                self.enter(function, &arguments[at + 1..], scope, names, input.clone(), out)?;
            }
            return Ok(());
        }
        self.run(&function.body, &scope, input, out)
    }

    fn object(&mut self, entries: &'p [(Filter, Filter)], names: &Scope<'p>, input: &Json) -> Result<Vec<Json>, Stop> {
        let mut objects = vec![indexmap::IndexMap::new()];
        for (key, value) in entries {
            let (keys, values) = (self.all(key, names, input)?, self.all(value, names, input)?);
            let mut next = Vec::new();
            for object in &objects {
                for key in &keys {
                    let Json::Text(key) = key else {
                        return Err(format!("Cannot use {} as object key", key.named()).into());
                    };
                    for value in &values {
                        self.charge(object.len() + value.size())?;
                        let mut object: indexmap::IndexMap<String, Json> = object.clone();
                        object.insert(key.clone(), value.clone());
                        next.push(object);
                    }
                }
            }
            objects = next;
        }
        Ok(objects.into_iter().map(Json::Object).collect())
    }

    fn text(&mut self, pieces: &'p [Piece], format: &str, names: &Scope<'p>, input: &Json) -> Result<Vec<Json>, Stop> {
        let mut texts = vec![String::new()];
        for piece in pieces {
            match piece {
                Piece::Plain(text) => texts.iter_mut().for_each(|t| t.push_str(text)),
                Piece::Interpolated(filter) => {
                    let mut next = Vec::new();
                    for value in self.all(filter, names, input)? {
                        let shown = formats::formatted(format, &value)?;
                        for text in &texts {
                            self.charge((text.len() + shown.len()) / 16)?;
                            next.push(format!("{text}{shown}"));
                        }
                    }
                    texts = next;
                }
            }
        }
        Ok(texts.into_iter().map(Json::Text).collect())
    }
}

/// Binds all of a pattern's variables to null.
fn bind_null<'p>(pattern: &'p Pattern, names: Scope<'p>) -> Scope<'p> {
    match pattern {
        Pattern::Name(name) => names.set(name, Json::Null),
        Pattern::Array(parts) => parts.iter().fold(names, |names, part| bind_null(part, names)),
        Pattern::Object(entries) => entries.iter().fold(names, |names, (name, _, inner)| {
            let names = name.iter().fold(names, |names, name| names.set(name, Json::Null));
            inner.iter().fold(names, |names, inner| bind_null(inner, names))
        }),
    }
}
