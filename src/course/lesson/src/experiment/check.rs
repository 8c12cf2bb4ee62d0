//! The part of `lesson check` that runs every combination of an experiment's values.

use super::{
    ExperimentOutcome, ExperimentRunner, output,
    values::{PLACEHOLDER_START, Values},
};
use crate::{Finding, comparison::NONE};
use ottla_prose::Experiment;

type Runs = [(Vec<usize>, ExperimentOutcome)];

pub(crate) fn check(experiment: &Experiment) -> Vec<Finding> {
    let problems = misplaced_placeholders(experiment).chain(problems(experiment));
    problems.map(|problem| Finding(format!("[experiment]: {problem}"))).collect()
}

/// Reports the placeholders that the page would show as they are written.
fn misplaced_placeholders(experiment: &Experiment) -> impl Iterator<Item = String> {
    let mut plain = vec![&experiment.question, &experiment.text];
    plain.extend(experiment.goal.iter().map(|goal| &goal.text));
    plain.extend(experiment.handle.iter().flat_map(|handle| handle.note.iter().chain([&handle.label])));
    plain.extend(experiment.measure.iter().flat_map(|measure| measure.note.iter().chain(&measure.unit)));
    plain.retain(|text| text.contains(PLACEHOLDER_START));
    let labels = experiment.measure.iter().filter_map(|measure| {
        let (name, label) = (&measure.name, measure.label.as_ref()?);
        let own_value = Values(vec![(name.clone(), String::new())]);
        let is_wrong = own_value.fill(label).is_err() || label.contains(&format!("%{{{name}}}"));
        is_wrong.then(|| format!("the label {label:?} can only have the placeholder %{{{name}|ONE|SEVERAL}}"))
    });
    let handles = experiment.handle.iter().map(|handle| &handle.name);
    let without_percent = handles.chain(experiment.measure.iter().map(|measure| &measure.name)).filter_map(|name| {
        let mut texts = experiment.sentence.iter().map(|sentence| &sentence.say);
        let text = texts.find(|text| text.replace(PLACEHOLDER_START, "").contains(&format!("{{{name}}}")))?;
        Some(format!("write the placeholder as %{{{name}}} in {text:?}"))
    });
    plain.into_iter().map(|text| format!("{text:?} cannot have placeholders")).chain(labels).chain(without_percent)
}

fn problems(experiment: &Experiment) -> Vec<String> {
    let (mut runner, mut runs) = (ExperimentRunner::new(experiment.clone()), Vec::new());
    for choice in runner.choices() {
        match runner.run(&choice) {
            Ok(outcome) => runs.push((choice, outcome)),
            Err(error) => {
                let values = Values::chosen(experiment, &choice).map(|values| values.describe()).unwrap_or_default();
                return vec![format!("with {values}: {error}")];
            }
        }
    }
    let mut problems = Vec::new();
    for (index, measure) in experiment.measure.iter().enumerate() {
        if runs.iter().all(|(_, outcome)| outcome.without_subject.contains(&measure.name)) {
            let text = measure.of.as_deref().unwrap_or_default();
            problems.push(format!("the measure `{text}` names a topic, group or node that no run has"));
        } else if runs.iter().all(|(_, outcome)| outcome.measures[index] == NONE) {
            problems.push(format!("the measure {} has no value in any run", measure.name));
        }
    }
    problems.extend(runs.iter().flat_map(|(_, outcome)| run_problems(experiment, outcome)));
    for (index, sentence) in (0..).zip(&experiment.sentence) {
        if runs.iter().flat_map(|(_, outcome)| &outcome.sentences).all(|(matched, _)| *matched != index) {
            problems.push(format!("no run fits the sentence {:?}", sentence.say));
        }
    }
    for (index, handle) in experiment.handle.iter().enumerate() {
        let differs = |(choice, outcome): &(Vec<usize>, ExperimentOutcome)| {
            runs_varying(&runs, choice, index)
                .any(|other| (&other.measures, &other.figure) != (&outcome.measures, &outcome.figure))
        };
        if !runs.iter().any(differs) {
            problems.push(format!("the handle {} changes no result", handle.name));
        }
    }
    problems.extend(goal_problem(experiment, &runs));
    // A script may fail on purpose, so its errors are reported only as a possible cause of other problems.
    if !problems.is_empty()
        && let Some((_, outcome)) = runs.iter().find(|(_, outcome)| !outcome.errors.is_empty())
    {
        problems.push(format!("the script had errors with {}{}", outcome.values, output::list(&outcome.errors)));
    }
    problems
}

fn run_problems(experiment: &Experiment, outcome: &ExperimentOutcome) -> Vec<String> {
    let mut problems = Vec::new();
    if outcome.sentences.len() != 1 {
        problems.push(format!("{} sentences instead of one fit {outcome}", outcome.sentences.len()));
    }
    for (measure, value) in experiment.measure.iter().zip(&outcome.measures) {
        if measure.plot.is_some_and(|top| !value.parse::<u32>().is_ok_and(|value| value <= top)) {
            problems.push(format!("{} is outside its plot with {}", measure.name, outcome.values));
        }
        let is_quoted = |(index, _): &(u32, String)| {
            experiment.sentence[*index as usize].say.contains(&format!("%{{{}}}", measure.name))
        };
        if value == NONE && outcome.sentences.iter().any(is_quoted) {
            problems.push(format!("the sentence quotes {}, which has no value with {}", measure.name, outcome.values));
        }
    }
    problems
}

/// The runs that have the values of `choice` for every parameter other than the one at index `handle`.
fn runs_varying<'r>(runs: &'r Runs, choice: &'r [usize], handle: usize) -> impl Iterator<Item = &'r ExperimentOutcome> {
    let has_same_other_values =
        move |other: &[usize]| (0..choice.len()).all(|index| index == handle || other[index] == choice[index]);
    runs.iter().filter(move |(other, _)| has_same_other_values(other)).map(|(_, outcome)| outcome)
}

fn goal_problem(experiment: &Experiment, runs: &Runs) -> Option<String> {
    let goal = experiment.goal.as_ref()?;
    let is_met = |(choice, outcome): &&(Vec<usize>, ExperimentOutcome)| match experiment.sweep_index() {
        Some(sweep) if goal.throughout => runs_varying(runs, choice, sweep).all(|other| other.meets_goal),
        _ => outcome.meets_goal,
    };
    let is_initial = |choice: &[usize]| {
        experiment.handle.iter().zip(choice).all(|(handle, index)| handle.values[*index] == handle.initial)
    };
    let mut solutions = runs.iter().filter(is_met).peekable();
    if solutions.peek().is_none() {
        return Some("no values meet the goal".to_owned());
    }
    solutions.any(|(choice, _)| is_initial(choice)).then(|| "the initial values meet the goal".to_owned())
}
