//! A running program.

use crate::{
    convert::{reply_to_object, to_object, to_values},
    exceptions, intrinsics,
    limits::{Limit, MAX_MEMORY, MAX_RECURSION},
    link::{self, Linked},
    meter::{Meter, reset_memory_baseline},
    rejection::Rejection,
    start_cache,
};
use monty::{Dump, MontyRepl, ReplFunctionCall, ReplProgress, ReplStartError, SessionRef};
use monty_types::{
    CompileOptions, DateTimeSource, ExcType, ExtFunctionResult, MontyException, MontyObject, NameLookupResult,
    ObjectRef, OsPolicy, RandomSeed, RandomStart, ResourceLimits, ResourceTracker, SleepMode,
};
use ottla_interpreter::{Call, Launch, Next, Project, Reply, Stream, Turn};

/// The one external function. The runtime calls it as `_ot_host(name, args, line)`.
const HOST_FUNCTION: &str = "_ot_host";
/// How often `_ot_finish` is tried. It runs the user's code (`__str__`, `atexit`), which may exceed a limit in turn.
const MAX_FINISH_ATTEMPTS: u8 = 2;

type Step = Result<ReplProgress, Box<ReplStartError>>;

/// A Python program that runs from one [`Call`] to the next.
///
/// Monty's memory limit uses process-wide counters, so a process must run one session at a time.
#[derive(Debug)]
pub struct Session {
    /// The suspended interpreter, or `None` after the program has ended.
    suspended: Option<ReplProgress>,
    finish_attempts: u8,
}

/// The bytes are not a dump made by this build.
#[derive(Debug, thiserror::Error)]
#[error("cannot load the Python program's state: {0}")]
pub struct LoadError(String);

impl Session {
    /// Starts a program and runs it to its first call or its end.
    pub fn start(launch: Launch) -> (Self, Turn) {
        Self::start_in(launch, &Project::default())
    }

    /// Like [`Session::start`], for a program that can import other files.
    pub fn start_in(mut launch: Launch, project: &Project) -> (Self, Turn) {
        launch.source = launch.source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let linked = match link::link(&launch.source, project) {
            Ok(linked) => linked,
            Err(rejection) => return Self::rejected(&launch, &rejection),
        };
        if !linked.uses_seed() {
            launch.seed = 0;
        }
        if let Some(started) = start_cache::get(&launch, project)
            && let Ok(session) = Self::load(&started.1)
        {
            return (session, started.0.clone());
        }
        let (session, turn) = Self::compile_and_run(&launch, project, &linked);
        if session.suspended.is_some() {
            start_cache::insert(launch, project, &turn, || session.dump());
        }
        (session, turn)
    }

    fn compile_and_run(launch: &Launch, project: &Project, linked: &Linked) -> (Self, Turn) {
        let mut meter = Meter::default();
        reset_memory_baseline();
        let step =
            new_interpreter(launch.seed).feed_start(&linked.code, inputs(launch, project, linked), meter.writer());
        if let Some(rejection) = step.as_ref().err().and_then(|failure| Rejection::from_compiler(&failure.error)) {
            meter.reset();
            return Self::rejected(launch, &rejection);
        }
        let mut session = Self { suspended: None, finish_attempts: 0 };
        let next = session.run(step, &mut meter);
        meter.reset();
        (session, Turn { output: meter.output, next })
    }

    fn rejected(launch: &Launch, rejection: &Rejection) -> (Self, Turn) {
        let output = vec![(Stream::Stderr, rejection.report(&launch.path, &launch.source))];
        let next = Next::Exit { code: 1, line: Some(rejection.line()) };
        (Self { suspended: None, finish_attempts: 0 }, Turn { output, next })
    }

    /// Answers the pending call, and runs the program to its next call or its end.
    pub fn resume(&mut self, reply: Reply) -> Turn {
        let mut meter = Meter::default();
        let next = match self.suspended.take() {
            Some(ReplProgress::FunctionCall(call)) => {
                let step = call.resume(reply_to_object(reply), meter.writer());
                self.run(step, &mut meter)
            }
            _ => Next::Exit { code: 1, line: None },
        };
        meter.reset();
        Turn { output: meter.output, next }
    }

    /// Serializes the program's state. A dump is valid only in the build that made it.
    pub fn dump(&self) -> Vec<u8> {
        let dump = |progress| monty::dump("", None, &[], SessionRef::Suspended(progress)).ok();
        let mut bytes = self.suspended.as_ref().and_then(dump).unwrap_or_default();
        bytes.push(self.finish_attempts);
        bytes
    }

    /// Restores a program from the result of [`Session::dump`].
    pub fn load(bytes: &[u8]) -> Result<Self, LoadError> {
        let (&finish_attempts, state) = bytes.split_last().ok_or_else(|| LoadError("the dump is empty".into()))?;
        if state.is_empty() {
            return Ok(Self { suspended: None, finish_attempts });
        }
        reset_memory_baseline();
        match Dump::load(state).map_err(|error| LoadError(error.to_string()))?.state {
            monty::Session::Suspended(progress) => Ok(Self { suspended: Some(*progress), finish_attempts }),
            _ => Err(LoadError("the program is not waiting for a reply".into())),
        }
    }

    /// Answers everything that does not need the engine.
    fn run(&mut self, mut step: Step, meter: &mut Meter) -> Next {
        loop {
            let stop = || MontyException::new(ExcType::MemoryError, None);
            step = match step {
                Ok(ReplProgress::FunctionCall(call)) if meter.exceeded().is_some() => {
                    call.abort(stop(), meter.writer())
                }
                Ok(ReplProgress::FunctionCall(call)) => match answer(&call) {
                    Answer::Now(result) => call.resume(result, meter.writer()),
                    Answer::Stop(next) => {
                        self.suspended = matches!(next, Next::Call(_)).then_some(ReplProgress::FunctionCall(call));
                        return next;
                    }
                },
                Ok(ReplProgress::NameLookup(lookup)) => lookup.resume(NameLookupResult::Undefined, meter.writer()),
                Ok(ReplProgress::OsCall(call)) => {
                    let message = format!("{}() is not available", call.function_call.name());
                    call.resume(MontyException::new(ExcType::NotImplementedError, Some(message)), meter.writer())
                }
                Ok(progress) if self.finish_attempts < MAX_FINISH_ATTEMPTS => {
                    self.finish(progress.into_repl(), None, meter)
                }
                Err(failure) if self.finish_attempts < MAX_FINISH_ATTEMPTS => {
                    self.finish(failure.repl, Some(failure.error), meter)
                }
                failed => {
                    let cause = failed.err().map(|failure| failure.error.summary()).unwrap_or_default();
                    meter.append(Stream::Stderr, &format!("[ottla] The Python interpreter failed. {cause}\n"));
                    return Next::Exit { code: 1, line: None };
                }
            };
        }
    }

    /// Calls the runtime's `_ot_finish`, which reports the error, flushes files and exits.
    fn finish(&mut self, repl: MontyRepl, error: Option<MontyException>, meter: &mut Meter) -> Step {
        self.finish_attempts += 1;
        let out_of_memory = error.as_ref().is_some_and(|error| error.exc_type() == ExcType::MemoryError);
        let limit = meter.reset().or(out_of_memory.then_some(Limit::Memory));
        if limit.is_some() {
            reset_memory_baseline();
        }
        let text = |text: Option<String>| text.map_or_else(MontyObject::none, MontyObject::string);
        let outcome = MontyObject::tuple([
            text(error.as_ref().map(|error| error.exc_type().to_string())),
            text(error.and_then(MontyException::into_message)),
            text(limit.map(Limit::message)),
        ]);
        repl.feed_start("_ot_core['_ot_finish'](*_ot_outcome)", vec![("_ot_outcome".into(), outcome)], meter.writer())
    }
}

enum Answer {
    Now(ExtFunctionResult),
    Stop(Next),
}

fn answer(call: &ReplFunctionCall) -> Answer {
    if call.function_name != HOST_FUNCTION {
        // Monty offers every call of an undefined name to its host.
        return Answer::Now(ExtFunctionResult::NotFound(call.function_name.clone()));
    }
    let name = call.args.arg(0).and_then(|name| name.as_str()).unwrap_or_default();
    let args = call.args.arg(1).and_then(|args| args.items()).unwrap_or_default();
    if let Some(tokens) = crate::tokens::call(name, &args) {
        return Answer::Now(tokens.into());
    }
    let line = call.args.arg(2).and_then(|line| u32::try_from(line.as_int()?).ok());
    let reply = if name == "$exit" {
        let code = args.first().and_then(ObjectRef::as_int).and_then(|code| u8::try_from(code).ok());
        return Answer::Stop(Next::Exit { code: code.unwrap_or(1), line });
    } else if name.starts_with('$') {
        intrinsics::call(name, &args)
    } else {
        match to_values(&args) {
            Ok(args) => return Answer::Stop(Next::Call(Call { name: name.to_owned(), args, line: line.unwrap_or(1) })),
            Err(error) => error.into(),
        }
    };
    Answer::Now(reply_to_object(reply).into())
}

fn new_interpreter(seed: u64) -> MontyRepl {
    let limits = ResourceLimits::default().max_memory(MAX_MEMORY).max_recursion_depth(MAX_RECURSION);
    // The rewriter has already bounded the nesting, so Monty need not scan the source again.
    let options = CompileOptions { assert_message_annotations: false.into(), source_scan_threshold: usize::MAX };
    let policy = OsPolicy {
        datetime: DateTimeSource::CallHost,
        sleep: SleepMode::CallHost,
        random_start: RandomStart::Seed(RandomSeed::Int(seed.into())),
        ..OsPolicy::default()
    };
    MontyRepl::new("main.py", ResourceTracker::new(limits), options).with_os_policy(policy)
}

/// The globals with which `_ottla.py` starts.
fn inputs(launch: &Launch, project: &Project, linked: &Linked) -> Vec<(String, MontyObject)> {
    let string = |text: &str| MontyObject::string(text);
    let globals = [
        ("_host", MontyObject::function(HOST_FUNCTION, None)),
        ("_sources", MontyObject::dict(linked.modules.iter().map(|(name, code)| (string(name), string(code))))),
        ("_parents", MontyObject::string(exceptions::parents())),
        ("_path", string(&launch.path)),
        ("_source", string(&launch.source)),
        ("_file", string(project.main.as_ref().unwrap_or(&launch.path))),
        ("_files", to_object(linked.files.clone())),
        ("_package", project.package.as_deref().map_or_else(MontyObject::none, string)),
        ("_directory", string(&project.directory)),
        ("_search_path", MontyObject::list(project.search_path.iter().map(|path| string(path)))),
        ("_argv", MontyObject::list(launch.argv.iter().map(|arg| string(arg)))),
        ("_environment", MontyObject::dict(launch.environment.iter().map(|(k, v)| (string(k), string(v))))),
        ("_seed", MontyObject::bigint(launch.seed.into())),
    ];
    vec![("_ot_core".to_owned(), MontyObject::dict(globals.map(|(name, value)| (string(name), value))))]
}
