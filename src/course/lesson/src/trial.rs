//! `ottla lesson try` for a lesson with steps: makes an author's attempts at its tasks, and reports the verdicts and
//! result sentences that a learner would get. A result sentence is a text with a `:::when` condition.

use crate::{
    Block, Facts, Finding, LessonDefinition, Step,
    audit::strip_tags,
    check::open_lab,
    check_code::Tester,
    scripted_learner::{Blocked, ScriptedLearner},
    task::{TERMINALS, Task},
};
use ottla_prose::{Condition, fill_values};
use ottla_view::{LabInput, messages::Leftovers};

/// The virtual time after each line of an attempt.
const LINE_MS: u64 = 1_500;
/// How many of the last lines of an attempt's output are reported.
const OUTPUT_LINES: usize = 12;

impl LessonDefinition {
    /// Makes the attempts in `script`, each in its own run, and returns a report. A line `@ task N` starts an attempt
    /// at that task, counted from 1. If there is no attempt, the report describes a run of the lesson's own commands.
    ///
    /// # Errors
    /// Fails if the script has a line before its first task, an unknown action or an unknown task, or if the lesson's own
    /// commands do not complete it.
    pub fn try_tasks(&self, script: &str, is_verbose: bool) -> Result<String, Finding> {
        let attempts = parse(script)?;
        let tester = Tester::new(self, Some(10));
        let mut learner = ScriptedLearner::quick(&tester, open_lab(self)?);
        while learner.lab.running().len() < TERMINALS as usize {
            learner.lab.apply(&LabInput::OpenTerminal);
        }
        let (mut starts, mut reference_sentences, mut report) = (Vec::new(), Vec::new(), Vec::new());
        while let Some((_, task)) = learner.next_task()? {
            learner.lab.take_chunks();
            starts.push((learner.clone(), task.clone()));
            learner.complete(&task)?;
            reference_sentences.push(sentences(&learner, &task));
            if attempts.is_empty() {
                report.push(heading(&learner, &task));
                report.extend(output(&mut learner, is_verbose));
                report.extend(reference_sentences.last().into_iter().flatten().cloned());
            }
        }
        for (number, lines) in attempts {
            let start = number.checked_sub(1).and_then(|index| starts.get(index));
            let (mut learner, task) = start.cloned().ok_or_else(|| Finding(format!("there is no task {number}")))?;
            report.push(heading(&learner, &task));
            attempt(&mut learner, &task, &lines, is_verbose, &mut report)?;
            if let Err(blocked) = finish(&mut learner, task, &reference_sentences, is_verbose, &mut report) {
                report.push(format!("blocked: {}", Finding::from(blocked).0));
                report.extend(feedback(&learner));
            }
        }
        Ok(report.join("\n"))
    }
}

/// The lines of each attempt, with the number of its task.
fn parse(script: &str) -> Result<Vec<(usize, Vec<&str>)>, Finding> {
    let mut attempts: Vec<(usize, Vec<&str>)> = Vec::new();
    for line in script.lines().filter(|line| !line.trim().is_empty()) {
        match (line.strip_prefix("@ task ").and_then(|number| number.trim().parse().ok()), attempts.last_mut()) {
            (Some(number), _) => attempts.push((number, Vec::new())),
            (None, Some((_, lines))) => lines.push(line),
            (None, None) => return Err(Finding(format!("start an attempt with `@ task N`, not with {line:?}"))),
        }
    }
    Ok(attempts)
}

fn heading(learner: &ScriptedLearner<'_>, task: &Task) -> String {
    format!("== task {} in step {}, terminal {}", learner.task_number() + 1, task.step + 1, task.terminal + 1)
}

fn attempt(
    learner: &mut ScriptedLearner<'_>,
    task: &Task,
    lines: &[&str],
    is_verbose: bool,
    report: &mut Vec<String>,
) -> Result<(), Finding> {
    for line in lines {
        let step = match (*line, Step::parse(line)) {
            (_, Ok(step)) => step,
            ("^C", _) => Step::Interrupt(task.terminal),
            ("^D", _) => Step::EndOfInput(task.terminal),
            (_, Err(error)) if line.starts_with("@ ") => return Err(Finding(error.to_string())),
            _ => Step::Type(task.terminal, (*line).to_owned()),
        };
        learner.perform(&step);
        learner.wait_ms(if let Step::Sleep(seconds) = step { seconds.min(3_600) * 1000 } else { LINE_MS });
        learner.status();
    }
    let problem = learner.expect_refusal().err();
    let status = learner.status();
    report.extend(lines.iter().map(|line| format!("> {line}")));
    report.extend(output(learner, is_verbose));
    let undo = if learner.session.leftovers() == Leftovers::Undoable { " (undo is offered)" } else { "" };
    report.push(match (problem, status.task.and_then(|task| task.mistake)) {
        (Some(problem), _) => format!("it {problem}"),
        (None, Some(mistake)) => format!("it is refused{undo}: {mistake}"),
        (None, None) => "the task stays open".to_owned(),
    });
    learner.session.overruled = None;
    report.extend(feedback(learner));
    Ok(())
}

/// Completes the lesson from the task `first` on, with the lesson's own commands. Reports the result sentences in the
/// step of `first`, and later ones if they differ from `reference_sentences`, which come from a run without attempts.
/// With `is_verbose`, it reports every task and its output.
fn finish(
    learner: &mut ScriptedLearner<'_>,
    first: Task,
    reference_sentences: &[Vec<String>],
    is_verbose: bool,
    report: &mut Vec<String>,
) -> Result<(), Blocked> {
    let (step, mut next) = (first.step, Some(first));
    while let Some(task) = next {
        let status = learner.status();
        if !learner.is_done(&status) {
            learner.complete(&task)?;
        }
        let shown = sentences(learner, &task);
        let differs = reference_sentences.get(learner.task_number() as usize) != Some(&shown);
        if is_verbose || differs || (task.step == step && !shown.is_empty()) {
            report.push(format!("after task {}:", learner.task_number() + 1));
            report.extend(output(learner, is_verbose).into_iter().filter(|_| is_verbose));
            report.extend(shown);
        }
        next = learner.next_task()?.map(|(_, task)| task);
    }
    Ok(())
}

/// One report line for each result sentence after the current task, saying whether it is shown or missing. A clone of
/// the run waits until the sentences appear or time out. A sentence marked `unusual` is not awaited, and is listed only
/// if it is shown.
fn sentences(learner: &ScriptedLearner<'_>, task: &Task) -> Vec<String> {
    let texts = texts_after(learner.session.definition(), learner.task_number());
    let mut lookahead = learner.clone();
    let is_last =
        lookahead.session.tasks().get(learner.task_number() as usize + 1).is_none_or(|next| next.step != task.step);
    let _ = lookahead.wait_until(|learner, _| !is_last || learner.session.has_reached_step_goals());
    let results = lookahead
        .await_results(|shown| texts.iter().all(|(number, _, condition)| condition.unusual || shown.contains(number)));
    let describe =
        |(number, html, condition): &(u32, &str, &Condition)| match results.iter().find(|(shown, _)| shown == number) {
            Some((_, values)) => Some(format!("  shown: {}", strip_tags(&fill_values(html, values)))),
            None if condition.unusual => None,
            None => {
                let reason =
                    lookahead.session.claims()[*number as usize].evaluate(&Facts::from_lab(&lookahead.lab)).err();
                Some(format!("  missing: {} ({})", strip_tags(&fill_values(html, &[])), reason.unwrap_or_default()))
            }
        };
    texts.iter().filter_map(describe).collect()
}

/// The conditional texts after a task, up to the next task or step, with their numbers and conditions.
fn texts_after(lesson: &LessonDefinition, task: u32) -> Vec<(u32, &str, &Condition)> {
    let (mut texts, mut html, mut tasks, mut conditions, mut is_same_step) = (Vec::new(), "", 0, 0, false);
    for block in &lesson.blocks {
        match block {
            Block::Step(_) => is_same_step = false,
            Block::Prose(text) | Block::Look { text, .. } => html = text,
            Block::When(condition) => {
                texts.extend((tasks == task + 1 && is_same_step).then_some((conditions, html, condition)));
                conditions += 1;
            }
            other if other.is_task() => (tasks, is_same_step) = (tasks + 1, true),
            _ => {}
        }
    }
    texts
}

/// The texts of the `[[answer]]` and `[[missed]]` entries that apply now.
fn feedback(learner: &ScriptedLearner<'_>) -> Vec<String> {
    let facts = Facts::from_lab(&learner.lab);
    let answers = learner.session.lesson().answers.iter().filter(|answer| answer.when.verdict(&facts).is_done());
    let missed = learner.session.missed().iter().filter(|(step, _)| *step == learner.session.step());
    answers
        .map(|answer| &answer.say)
        .chain(missed.map(|(_, text)| text))
        .map(|text| format!("  feedback: {text}"))
        .collect()
}

/// What the terminals have printed since the last call: the last [`OUTPUT_LINES`] non-empty lines, or all with `is_verbose`.
fn output(learner: &mut ScriptedLearner<'_>, is_verbose: bool) -> Vec<String> {
    let text: String = learner.lab.take_chunks().into_iter().map(|chunk| chunk.text).collect();
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    let skipped = if is_verbose { 0 } else { lines.len().saturating_sub(OUTPUT_LINES) };
    lines[skipped..].iter().map(|line| format!("  | {line}")).collect()
}

#[cfg(test)]
mod tests {
    use crate::LessonDefinition;

    fn report(script: &str) -> Result<String, String> {
        LessonDefinition::by_id("acks").unwrap().try_tasks(script, false).map_err(|finding| finding.0)
    }

    #[test]
    fn each_attempt_has_its_own_run_and_reports_what_the_learner_would_read() {
        let report = report("@ task 8\nfault kill 2\n\n@ task 8\nfault power-cut 1\n").unwrap();
        let attempts: Vec<&str> = report.split("== task 8 in step 4, terminal 3\n").skip(1).collect();
        let [wrong, other] = attempts[..] else { panic!("{report}") };
        for part in
            ["  | broker 2: killed", "it is refused (undo is offered): You caused", "  missing: The tip is lost"]
        {
            assert!(wrong.contains(part), "{part}: {wrong}");
        }
        assert!(other.contains("it is accepted") && other.contains("  shown: The tip is lost"), "{other}");
    }

    #[test]
    fn a_failed_command_gets_the_sentence_that_the_page_shows() {
        let script = "@ task 1\nkafka-topics.sh --topc t\n@ task 1\nkafka-topic.sh";
        let report = LessonDefinition::by_id("first-records").unwrap().try_tasks(script, false).unwrap();
        for sentence in ["The command failed with exit status 1.", "The shell did not find that command."] {
            assert!(report.contains(&format!("it is refused: {sentence}")), "{report}");
        }
    }

    #[test]
    fn a_script_must_name_its_tasks() {
        assert!(report("").unwrap().starts_with("== task 1 in step 1, terminal 1\n"));
        assert!(report("ls").unwrap_err().contains("`@ task N`"));
        assert_eq!(report("@ task 0\nls").unwrap_err(), "there is no task 0");
        assert!(report("@ task 1\n@ fly").unwrap_err().starts_with("not a step"));
    }
}
