//! Judges runs of a Kafka tool or an application by their arguments and their outcome. This is for tasks whose subject is the
//! command, and for lesson files that name no effect.

use super::{
    Attempts, Judgement, Met, Requirement, Task,
    arguments::{ADDRESS, Argument, Arguments},
    not_done, running,
    script::{Call, calls},
    service::is_service,
};
use ottla_lab::{Action, ActionId, Lab, ProgramRun};
use ottla_lesson_format::{Outcome, TaskCheck};
use ottla_view::Mistake;
use ottla_world::Time;

/// How long a program must survive its first response, which is when a broker would reject its settings.
pub(super) const SETTLE_MS: u64 = 300;
/// After this long without a response the bootstrap address counts as unreachable.
const CONNECT_MS: u64 = 2_000;
/// How long a program with wrong arguments gets to report its own error first.
const FIRST_ERROR_MS: u64 = 1_000;
/// The exit statuses of Ctrl-C and SIGTERM.
pub(super) const INTERRUPTED_STATUSES: [u8; 2] = [130, 143];

/// A program that must run.
#[derive(Clone, Debug)]
pub struct ProgramRequirement {
    call: Call,
    pub wanted: Arguments,
    /// The arguments that the learner can see in the task.
    shown: Vec<Argument>,
    pub outcome: Outcome,
    pub(crate) check: TaskCheck,
    /// Options with which other tasks of the lesson run this program. Adding one changes the experiment.
    significant_options: Vec<String>,
    /// The values that other tasks give to the option of [`ProgramRequirement::free`]. The learner may not choose them.
    used_names: Vec<String>,
}

impl ProgramRequirement {
    pub(super) fn new(call: &Call, shown: Option<&str>, check: &TaskCheck) -> ProgramRequirement {
        let wanted = Arguments::parse(&call.text());
        let shown = calls(shown.unwrap_or_default()).into_iter().flat_map(|call| Arguments::parse(&call.text()).all);
        ProgramRequirement {
            outcome: check.expect.unwrap_or_else(|| usual_outcome(call, &wanted)),
            shown: shown.collect(),
            call: call.clone(),
            wanted,
            check: check.clone(),
            significant_options: Vec::new(),
            used_names: Vec::new(),
        }
    }

    pub(super) fn name(&self) -> &str {
        &self.wanted.program
    }

    /// The argument whose value the learner may choose, such as a group's name.
    pub fn free(&self) -> Option<&Argument> {
        self.wanted.get(Arguments::canonical(self.check.free.as_deref()?))
    }

    /// The runs of this program among `actions`.
    fn runs<'a>(
        &self,
        actions: impl DoubleEndedIterator<Item = (ActionId, &'a Action)>,
    ) -> impl DoubleEndedIterator<Item = (ActionId, &'a ProgramRun)> {
        actions.filter_map(|(id, action)| match action {
            Action::Program(run) if super::arguments::program_name(&run.command) == self.name() => Some((id, run)),
            _ => None,
        })
    }

    pub(super) fn judge(&self, attempts: Attempts<'_>) -> Judgement {
        let mut last = not_done(None);
        for (id, run) in self.runs(attempts.actions()) {
            let is_early = id <= attempts.opened;
            if is_early && run.exit.is_some() {
                continue;
            }
            match self.judge_run(attempts.lab, id, run) {
                Ok(met) => return Ok(met),
                Err(status) if status.is_running || !is_early => last = Err(status),
                Err(_) => {}
            }
        }
        last
    }

    fn judge_run(&self, lab: &Lab, id: ActionId, run: &ProgramRun) -> Judgement {
        let typed = Arguments::parse(&run.command);
        if let Some(mistake) = self.compare(lab, run, &typed) {
            // The program's own error says more than a comparison of arguments, unless an error is what the task wants.
            let failure = failure(lab, run).filter(|_| self.outcome != Outcome::Failure);
            let is_looping = self.call.is_in_loop && line_is_running(lab, run);
            let may_fail_soon = run.exit.is_none() && lab.now() < id.at().plus_millis(FIRST_ERROR_MS);
            return if is_looping || may_fail_soon { running() } else { not_done(failure.or(Some(mistake))) };
        }
        let name = self.free().and_then(|free| Some((free.value.clone(), typed.get(&free.name)?.value.clone())));
        self.outcome_of(lab, id.at(), run, &typed).map(|_| Met { action: id, name, ..Met::default() })
    }

    /// The first difference that matters between a run's arguments and the task's.
    pub(super) fn compare(&self, lab: &Lab, run: &ProgramRun, typed: &Arguments) -> Option<Mistake> {
        if let Some(mistake) = self.compare_container(lab, run) {
            return Some(mistake);
        }
        let wanted = Arguments::parse(&self.call.expand(|name| lab.shell_variable(run.terminal, name)));
        for (argument, unexpanded) in wanted.all.iter().zip(&self.wanted.all) {
            let (actual, is_shown) = (typed.get(&argument.name), self.shown.contains(unexpanded));
            let is_free = self.free() == Some(argument);
            if let Some(actual) = actual.filter(|actual| is_free && self.used_names.contains(&actual.value)) {
                return Some(Mistake::NameInUse(actual.value.clone()));
            }
            let accepts_any = is_free || (argument.name == ADDRESS && !self.check.exact);
            // A task given in words may not mention how to format the output.
            let is_optional = argument.is_cosmetic() && self.shown.is_empty();
            if typed.covers_argument(argument)
                || is_optional
                || (accepts_any && actual.is_some())
                || self.lists_address(argument, actual)
            {
                continue;
            }
            return Some(match actual.filter(|_| !argument.name.is_empty()) {
                Some(actual) => Mistake::WrongArgument(actual.written.clone()),
                None if is_shown => Mistake::MissingArgument(argument.written.clone()),
                None => Mistake::Incomplete,
            });
        }
        // Any unknown option makes a tool fail, which must not count as the failure that the task expects.
        let matters = |extra: &&Argument| {
            self.outcome == Outcome::Failure
                || self.significant_options.contains(&extra.name)
                || ["--help", "--version", "--dry-run"].contains(&&*extra.name)
        };
        self.extra_arguments(typed).find(matters).map(|extra| Mistake::ExtraArgument(extra.written.clone()))
    }

    /// In a Docker lab, a client must run on the network that the task names.
    fn compare_container(&self, lab: &Lab, run: &ProgramRun) -> Option<Mistake> {
        let route = lab.activity().routes().iter().rev().find(|route| route.pid == run.pid.0)?;
        match (&self.call.container, &route.container) {
            (wanted, actual) if wanted == actual => None,
            (Some(wanted), _) => Some(Mistake::MissingArgument(format!("docker exec {wanted}"))),
            (None, actual) => actual.as_ref().map(|actual| Mistake::ExtraArgument(format!("docker exec {actual}"))),
        }
    }

    /// Whether `wanted` and `actual` both list several bootstrap servers. The addresses are not compared.
    fn lists_address(&self, wanted: &Argument, actual: Option<&Argument>) -> bool {
        let is_list = |value: &str| value.split(',').filter(|address| !address.is_empty()).count() > 1;
        wanted.name == ADDRESS && is_list(&wanted.value) && actual.is_some_and(|actual| is_list(&actual.value))
    }

    fn extra_arguments<'a>(&self, typed: &'a Arguments) -> impl Iterator<Item = &'a Argument> {
        typed
            .all
            .iter()
            .filter(|actual| !self.wanted.has(&actual.name) && !actual.is_cosmetic() && !actual.is_default())
    }

    fn outcome_of(&self, lab: &Lab, started: Time, run: &ProgramRun, typed: &Arguments) -> Judgement {
        let done = Ok(Met::default());
        let survives = |from: Time, ms| run.exit.map_or(lab.now(), |(at, _)| at) >= from.plus_millis(ms);
        let has_no_response = run.connected.is_none() && survives(started, CONNECT_MS);
        let is_server = self.name().ends_with("server-start");
        let is_up = if is_server {
            survives(started, CONNECT_MS)
        } else {
            run.connected.is_some_and(|at| survives(at, SETTLE_MS))
        };
        match (self.outcome, run.exit.map(|(_, status)| status)) {
            (Outcome::Running, _) if is_up => done,
            (Outcome::Unreachable, _) if has_no_response => done,
            (_, Some(status))
                if INTERRUPTED_STATUSES.contains(&status)
                    && !has_no_response
                    && !self.has_produced_by_hand(lab, run) =>
            {
                not_done(Some(Mistake::Interrupted))
            }
            (_, _) if has_no_response && typed.has(ADDRESS) => {
                not_done(typed.get(ADDRESS).map(|address| Mistake::Unreachable(address.value.clone())))
            }
            (Outcome::Success, _) if self.has_produced_by_hand(lab, run) => done,
            (_, None) => running(),
            (Outcome::Failure, Some(0)) if self.is_piped_producer() && has_failed_to_produce(lab, run) => done,
            (Outcome::Failure | Outcome::Unreachable, Some(0)) => not_done(Some(Mistake::Succeeded)),
            (Outcome::Failure, Some(status)) if !INTERRUPTED_STATUSES.contains(&status) => done,
            (_, Some(0)) => self.after_success(lab, run),
            (_, Some(_)) => not_done(failure(lab, run).or(Some(Mistake::Interrupted))),
        }
    }

    /// Judges a run that exited with status 0. That is not enough for an unfinished loop, or for a producer, which only
    /// logs its errors.
    fn after_success(&self, lab: &Lab, run: &ProgramRun) -> Judgement {
        let line = run.line.and_then(|line| lab.command_line(line));
        if line.is_some_and(|line| line.is_interrupted) && self.outcome == Outcome::Success {
            not_done(Some(Mistake::Interrupted))
        } else if self.call.is_in_loop && line_is_running(lab, run) {
            running()
        } else if self.is_piped_producer() && !has_produced(lab, run) {
            not_done(Some(Mistake::NothingProduced))
        } else {
            Ok(Met::default())
        }
    }

    fn is_piped_producer(&self) -> bool {
        self.call.piped_from.is_some() && (self.name().ends_with("-console-producer") || self.wanted.has("-P"))
    }

    /// Whether a task of the form `echo record | producer` was done, possibly by typing the record into the producer.
    fn has_produced_by_hand(&self, lab: &Lab, run: &ProgramRun) -> bool {
        let is_one_record = self.call.piped_from.as_deref() == Some("echo") && !self.call.is_in_loop;
        is_one_record && self.is_piped_producer() && has_produced(lab, run)
    }
}

/// The mistake of a run that got no response from its bootstrap server.
pub(super) fn unreachable(lab: &Lab, id: ActionId, run: &ProgramRun) -> Option<Mistake> {
    if run.connected.is_some() || run.exit.map_or(lab.now(), |(at, _)| at) < id.at().plus_millis(CONNECT_MS) {
        return None;
    }
    Arguments::parse(&run.command).get(ADDRESS).map(|address| Mistake::Unreachable(address.value.clone()))
}

pub(super) fn line_is_running(lab: &Lab, run: &ProgramRun) -> bool {
    run.line.and_then(|line| lab.command_line(line)).is_some_and(|line| line.status.is_none())
}

fn has_produced(lab: &Lab, run: &ProgramRun) -> bool {
    lab.ledger().acknowledged_to(run.pid).next_back().is_some()
}

/// Whether a producer logged an exception and had no record acknowledged. The console producer still exits with status
/// 0 then.
fn has_failed_to_produce(lab: &Lab, run: &ProgramRun) -> bool {
    let mut reports = lab.activity().diagnostics().iter().filter(|report| report.pid == run.pid);
    !has_produced(lab, run) && reports.any(|report| !report.cause.exceptions.is_empty())
}

/// The error with which a run ended by itself.
pub(super) fn failure(lab: &Lab, run: &ProgramRun) -> Option<Mistake> {
    let (_, status @ 1..128) = run.exit? else { return None };
    let refusal = lab.activity().client_history().refusals().iter().rev().find(|refusal| refusal.pid == run.pid);
    Some(Mistake::Failed { terminal: run.terminal, status, error: refusal.map(|refusal| refusal.error.clone()) })
}

/// Whether a command normally finishes, crashes on purpose, or runs until it is stopped.
fn usual_outcome(call: &Call, arguments: &Arguments) -> Outcome {
    let has_any = |options: &[&str]| options.iter().any(|option| arguments.has(option));
    let keeps_running = match &*arguments.program {
        "kafka-console-producer" | "kafka-avro-console-producer" => call.piped_from.is_none(),
        "kafka-console-consumer" | "kafka-console-share-consumer" | "kafka-avro-console-consumer" => {
            !has_any(&["--max-messages", "--timeout-ms"])
        }
        "order-producer" | "tweet-producer" => !arguments.has("--count"),
        "order-processor" | "stream-processor" | "tweet-indexer" => true,
        "kafka-server-start" | "zookeeper-server-start" => !arguments.has("-daemon"),
        "kcat" => has_any(&["-C", "-G"]) && !has_any(&["-e", "-c"]),
        program => is_service(program) && !arguments.has("-daemon"),
    };
    if call.is_background {
        Outcome::Running
    } else if arguments.has("--crash-at") {
        Outcome::Failure
    } else if keeps_running {
        Outcome::Running
    } else {
        Outcome::Success
    }
}

/// Records in each program requirement how the lesson's other tasks use the same program.
pub(super) fn compare_tasks(tasks: &mut [Task]) {
    let requirements = tasks.iter_mut().flat_map(|task| &mut task.requirements);
    let mut programs: Vec<&mut ProgramRequirement> = requirements
        .filter_map(|requirement| match requirement {
            Requirement::Program(program) => Some(&mut **program),
            Requirement::Input(input) => Some(&mut *input.program),
            _ => None,
        })
        .collect();
    let all: Vec<Arguments> = programs.iter().map(|program| program.wanted.clone()).collect();
    for program in &mut programs {
        let others = all.iter().filter(|other| other.program == program.wanted.program).flat_map(|other| &other.all);
        let same_option =
            |other: &&Argument| program.free().is_some_and(|free| free.name == other.name && free != *other);
        program.used_names = others.clone().filter(same_option).map(|other| other.value.clone()).collect();
        program.significant_options =
            others.filter(|other| !other.name.is_empty()).map(|other| other.name.clone()).collect();
    }
}
