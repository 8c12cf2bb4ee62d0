//! Judges a task that asks for a producer, a consumer or another program by what the learner's programs did.

use super::{
    Attempts, Judgement, Met, TERMINALS, differs, not_done,
    program::{INTERRUPTED_STATUSES, SETTLE_MS, failure, line_is_running, unreachable},
    property::{Program, Role, record_limit},
    running,
};
use crate::{
    comparison::{Comparison, NONE, SyntaxError},
    messages::msg,
    security::checks,
};
use ottla_lab::{Action, ActionId, Lab, ProgramRun};
use ottla_view::Mistake;

/// How long to wait for a program's own error before reporting that it does not match the task.
const FIRST_ERROR_MS: u64 = 500;
/// How long a consumer that has records gets to fetch and print the rest.
const OUTPUT_MS: u64 = 2_000;
/// How long a Kafka Streams application gets to print something. It may first wait for a session timeout.
const APPLICATION_OUTPUT_MS: u64 = 15_000;

/// A program that must run, described by its role and properties so that any suitable tool can match.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientRequirement {
    pub(super) role: Role,
    comparisons: Vec<Comparison>,
}

impl ClientRequirement {
    pub(crate) fn parse(role: Role, texts: &[String]) -> Result<ClientRequirement, SyntaxError> {
        let comparisons: Vec<Comparison> =
            texts.iter().map(|text| Comparison::parse(text)).collect::<Result<_, _>>()?;
        let role =
            if comparisons.iter().any(|comparison| comparison.subject == "class") { Role::Application } else { role };
        // An application can define properties of its own, so any name may be one.
        match comparisons
            .iter()
            .find(|comparison| role != Role::Application && !Program::has_property(&comparison.subject))
        {
            Some(unknown) => Err(SyntaxError::Unknown("property", unknown.subject.clone())),
            None => Ok(ClientRequirement { role, comparisons }),
        }
    }

    pub(super) fn get(&self, subject: &str) -> Option<&Comparison> {
        self.comparisons.iter().find(|comparison| comparison.subject == subject)
    }

    /// Whether it asks for a result that later tasks build on, and not only for a program to be started.
    pub(super) fn has_result(&self) -> bool {
        self.get("exit").is_some() || (self.role == Role::Producer && self.get("records").is_some())
    }

    /// Whether a program has the role and meets all comparisons except that of the number of records.
    pub(super) fn fits(&self, program: &Program<'_>) -> bool {
        program.has_role()
            && self.comparisons.iter().all(|comparison| comparison.subject == "records" || program.meets(comparison))
    }

    /// Whether the first comparison that a program fails is that of `instances`, and more instances would meet it.
    pub(super) fn needs_more_instances_of(&self, program: &Program<'_>) -> bool {
        let unmet = self
            .comparisons
            .iter()
            .find(|comparison| !program.meets(comparison))
            .filter(|comparison| comparison.subject == "instances");
        unmet.is_some_and(|comparison| {
            (1..TERMINALS as usize).any(|more| comparison.accepts(&(program.instances() + more).to_string()))
        })
    }

    /// Whether any program that the learner has run meets all comparisons.
    pub(crate) fn has_run(&self, lab: &Lab) -> bool {
        lab.actions_after(ActionId::default()).any(|(_, action)| {
            let Action::Program(run) = action else { return false };
            let program = Program::new(lab, run, self.role);
            program.has_role() && self.comparisons.iter().all(|comparison| program.meets(comparison))
        })
    }

    /// Why no program meets all comparisons. For an application, this describes its newest running instance.
    pub(crate) fn why_unmet(&self, lab: &Lab) -> String {
        let Some(class) = self.get("class") else { return msg!(goal_no_client, client = self.describe()) };
        if let Some(exit) = self.get("exit") {
            return msg!(goal_no_exit, class = class.wanted(), status = exit.wanted());
        }
        let mut running = lab.actions_after(ActionId::default()).filter_map(|(_, action)| match action {
            Action::Program(run) if run.exit.is_none() => Some(Program::new(lab, run, self.role)),
            _ => None,
        });
        let Some(newest) = running.rfind(|program| program.meets(class)) else {
            return msg!(measure_no_instance, class = class.wanted());
        };
        match self.comparisons.iter().find(|comparison| newest.has_role() && !newest.meets(comparison)) {
            // The state of a goal is shown as plain text.
            Some(unmet) if unmet.subject != "output" => self.explain(&newest, unmet).replace('`', ""),
            _ => msg!(goal_no_output, class = class.wanted()),
        }
    }

    fn topics(&self) -> impl Iterator<Item = String> {
        self.comparisons
            .iter()
            .filter(|comparison| comparison.subject == "topic" && comparison.names_values())
            .map(Comparison::wanted)
    }

    fn wants_running(&self) -> bool {
        self.get("running").is_some_and(|running| running.accepts("true"))
    }

    /// A noun phrase for such a program.
    pub(crate) fn describe(&self) -> String {
        let topic = self.get("topic").map_or(NONE.to_owned(), Comparison::wanted);
        msg!(goal_client, role = self.role.name(), topic)
    }

    /// The message for a matching program where there must be none.
    pub(crate) fn describe_unwanted(&self) -> String {
        match self.wants_running() {
            true => msg!(goal_holds_client_running, client = self.describe()),
            false => msg!(goal_holds_client, client = self.describe()),
        }
    }

    /// Explains the first comparison that a program fails.
    pub(super) fn difference(&self, program: &Program<'_>) -> Option<String> {
        self.comparisons
            .iter()
            .find(|comparison| !program.meets(comparison))
            .map(|comparison| self.explain(program, comparison))
    }

    /// Judges the learner's programs. `task_tools` are those in the lesson's own command; their failures count as
    /// attempts even if no client started.
    pub(super) fn judge(&self, attempts: Attempts<'_>, task_tools: &[String]) -> Judgement {
        let (mut last, mut produced) = (not_done(None), 0);
        for (id, run) in attempts.unclaimed_programs() {
            let mut program = Program::new(attempts.lab, run, self.role);
            if !program.has_role() && !task_tools.iter().any(|tool| tool == program.name()) {
                continue;
            }
            // Records may come from several runs, such as those of a loop.
            if self.role == Role::Producer && self.fits(&program) {
                produced += program.records;
                program.records = produced;
            }
            match self.judge_program(attempts, id, &program) {
                Ok(met) => return Ok(met),
                Err(status) if status.is_running || attempts.is_new(id) => last = Err(status),
                Err(_) => {}
            }
        }
        last
    }

    fn judge_program(&self, attempts: Attempts<'_>, id: ActionId, program: &Program<'_>) -> Judgement {
        let (lab, run) = (attempts.lab, program.run);
        let status = run.exit.map(|(_, status)| status);
        let has_run_for =
            |ms| run.connected.is_some_and(|at| run.exit.map_or(lab.now(), |(end, _)| end) >= at.plus_millis(ms));
        let unmet = || self.comparisons.iter().filter(|comparison| !program.meets(comparison));
        let has_outcome =
            ["exit", "output", "records", "refused", "denied"].iter().any(|subject| self.get(subject).is_some());
        let limit = record_limit(&run.command);
        if status.is_none() && limit < usize::MAX && self.wants_running() && self.fits(program) {
            return differs(msg!(client_will_exit, limit));
        }
        let may_be_cut_short = limit < usize::MAX && program.records == 0 && self.get("unprinted").is_some();
        if status.is_none() && may_be_cut_short && self.fits(program) {
            return running();
        }
        if program.has_role()
            && unmet().next().is_none()
            && (has_outcome || status == Some(0) || has_run_for(SETTLE_MS))
        {
            return Ok(Met { action: id, ..Met::default() });
        }
        if let Some(refusal) = attempts.refusal(run) {
            // If the task asks for this refusal, something else about the program is wrong.
            let is_wanted = ["refused", "denied"]
                .iter()
                .filter_map(|subject| self.get(subject))
                .any(|comparison| !comparison.accepts(NONE) && program.meets(comparison));
            return differs(self.difference(program).filter(|_| is_wanted).unwrap_or(refusal));
        }
        if let Some(mistake) = unreachable(lab, id, run) {
            return not_done(Some(mistake));
        }
        let difference = unmet().find(|comparison| program.has_role() && is_final(lab, program, comparison));
        let is_outcome = |comparison: &Comparison| ["exit", "records"].contains(&&*comparison.subject);
        match (status, difference) {
            (None, Some(comparison)) if has_run_for(FIRST_ERROR_MS) => differs(self.explain(program, comparison)),
            (None, _) => running(),
            (Some(0), _) if line_is_running(lab, run) => running(),
            (Some(1..128), _) if self.get("exit").is_none() || difference.is_none() => not_done(failure(lab, run)),
            (Some(status), _)
                if INTERRUPTED_STATUSES.contains(&status)
                    && difference.is_none_or(is_outcome)
                    && !has_timeout(lab, run) =>
            {
                not_done(Some(Mistake::Interrupted))
            }
            (_, Some(comparison)) => differs(self.explain(program, comparison)),
            (_, None) if program.has_role() => differs(msg!(client_ended_at_once, role = self.role.name())),
            (_, None) => without_client(run),
        }
    }

    /// What the program did differently and, for a setting, what that means.
    fn explain(&self, program: &Program<'_>, comparison: &Comparison) -> String {
        let (setting, values) = (comparison.subject.replace('.', "_"), program.values(&comparison.subject));
        let meaning = msg!(setting_meaning, setting, value = values.first().map_or(NONE, String::as_str));
        format!("{} {meaning}", self.state_difference(program, comparison)).trim_end().to_owned()
    }

    fn state_difference(&self, program: &Program<'_>, comparison: &Comparison) -> String {
        let (property, wanted) = (&comparison.subject, comparison.wanted());
        let (role, actual) = (self.role.name(), program.values(property).first().cloned().unwrap_or(NONE.to_owned()));
        let is_punctuation = wanted.chars().all(|character| character.is_ascii_punctuation());
        let wanted = if is_punctuation { format!("`{wanted}`") } else { wanted };
        match (property.starts_with("--"), &*actual, &*wanted) {
            _ if checks::PROPERTIES.contains(&&**property) => checks::difference(property, &actual, &wanted),
            (_, NONE, _) if property == "key.separator" => msg!(client_parses_no_key).to_owned(),
            (_, NONE, _) if property == "key" && program.sends_whole_lines() => msg!(client_parses_no_key).to_owned(),
            _ if property == "key.separator" && actual == "\t" => msg!(client_splits_at_tab, wanted),
            _ if property == "topic" && actual != NONE && self.topics().count() > 1 => {
                msg!(client_needs_topics, role, topics = self.topics().collect::<Vec<_>>().join("`, `"))
            }
            _ if program.setting(property) == Some(NONE) => msg!(client_set_to_none, role, property, wanted),
            (true, NONE, "true") => msg!(client_needs_option, option = property),
            (true, NONE, _) if !comparison.names_values() => msg!(client_needs_option, option = property),
            (true, NONE, _) => msg!(client_needs_value, option = property, wanted),
            (true, _, NONE) => msg!(client_extra_option, option = property),
            (true, ..) if !comparison.names_values() => msg!(client_other_value, option = property, actual),
            (true, ..) => msg!(client_option_differs, option = property, actual, wanted),
            (_, NONE, _) if !comparison.names_values() && !Program::is_behavior(property) => {
                msg!(client_needs_setting, role, property)
            }
            _ if property == "name" && !comparison.names_values() => msg!(client_other_program, actual),
            (_, NONE, _) if self.role == Role::Application && !Program::is_behavior(property) => {
                msg!(client_keeps_default, property, wanted)
            }
            _ if !comparison.names_values() && wanted != NONE && !Program::is_behavior(property) => {
                msg!(client_other_setting, role, property, actual)
            }
            _ => msg!(client_differs, role, property, actual, wanted),
        }
    }
}

/// Whether waiting cannot change a property any more.
fn is_final(lab: &Lab, program: &Program<'_>, comparison: &Comparison) -> bool {
    program.run.exit.is_some()
        || match &*comparison.subject {
            "exit" | "records" => false,
            "output" if program.role == Role::Application => {
                program.run.connected.is_some_and(|at| lab.now() >= at.plus_millis(APPLICATION_OUTPUT_MS))
            }
            "output" => {
                program.records > 0 && program.first_fetch().is_some_and(|at| lab.now() >= at.plus_millis(OUTPUT_MS))
            }
            subject => !program.values(subject).is_empty(),
        }
}

/// Whether `timeout` was meant to stop the program.
fn has_timeout(lab: &Lab, run: &ProgramRun) -> bool {
    run.line.and_then(|line| lab.command_text(line)).is_some_and(|text| super::requirement::uses(text, "timeout"))
}

fn without_client(run: &ProgramRun) -> Judgement {
    if run.command.contains(" --help") { not_done(None) } else { differs(msg!(client_missing).to_owned()) }
}
