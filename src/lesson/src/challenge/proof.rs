//! `ottla lesson check` for a challenge: each cause's solutions must pass, and everything else that the author lists must fail.

use super::{Challenge, SolutionCheck, action::Action, run::Run, spec::Variant};
use crate::{Block, CheckOptions, Finding, Lesson, LessonDefinition, Step, check::open};
use ottla_lab::Lab;
use ottla_prose::{ChallengeKind, MAX_VARIANT};
use ottla_view::messages::CheckOutcome;
use std::sync::Arc;

/// How long a slow learner investigates before the first action.
const INVESTIGATION_S: u64 = 600;

/// Actions of a learner, and the verdict that they must get.
struct Case {
    name: String,
    actions: Vec<Action>,
    must_pass: bool,
}

/// Returns all problems of a challenge.
pub(crate) fn prove(lesson: &LessonDefinition, challenge: &Challenge, options: CheckOptions<'_>) -> Vec<Finding> {
    let mut findings = lint(lesson, challenge);
    if findings.is_empty() {
        // The first variants use every cause and every value.
        let values = challenge.template.brief.values.values().map(Vec::len);
        let count = if options.is_quick { 1 } else { values.fold(challenge.variant.causes.len(), usize::max) as u32 };
        for number in 1..=count.min(MAX_VARIANT) {
            findings.extend(lesson.prove_variant(number, options.is_quick).into_iter().map(|finding| finding.0));
        }
    }
    findings.into_iter().map(Finding).collect()
}

/// Like [`LessonDefinition::prove_variant`].
pub fn prove_variant(lesson: &Lesson, number: u32, is_quick: bool) -> Vec<Finding> {
    LessonDefinition::from(lesson.clone()).prove_variant(number, is_quick)
}

/// Like [`LessonDefinition::attempt_variant`].
///
/// # Errors
/// Fails like that method.
pub fn attempt_variant(lesson: &Lesson, number: u32, steps: Vec<Step>) -> Result<(Lab, SolutionCheck), Finding> {
    LessonDefinition::from(lesson.clone()).attempt_variant(number, steps)
}

impl LessonDefinition {
    /// Plays all cases of one variant. `is_quick` leaves only doing nothing and the first solution.
    pub fn prove_variant(&self, number: u32, is_quick: bool) -> Vec<Finding> {
        let (challenge, lab) = match open_variant(self, number) {
            Ok(opened) => opened,
            Err(Finding(reason)) => return vec![Finding(format!("variant {number}: {reason}"))],
        };
        let cases = cases(&challenge.variant).into_iter().take(if is_quick { 2 } else { usize::MAX });
        let problems = cases.filter_map(|Case { name, actions, must_pass }| {
            let mut run = Run::new(lab.clone(), actions, &challenge.variant.functions);
            if let CheckOutcome::Failed(reason) = run.finish() {
                return Some(format!("{name} cannot be played: {reason}"));
            }
            match first_failure(SolutionCheck::new(challenge.clone(), &run.lab)) {
                Some(reason) => must_pass.then(|| format!("{name} fails: {reason}")),
                None => (!must_pass).then(|| format!("{name} passes")),
            }
        });
        problems
            .map(|problem| Finding(format!("variant {number} ({}): {problem}", challenge.variant.cause().id)))
            .collect()
    }

    /// Opens a variant and takes these steps. Returns the lab and its check, which has not started yet.
    ///
    /// # Errors
    /// Fails if the lesson is not a challenge, or its setup fails.
    pub fn attempt_variant(&self, number: u32, steps: Vec<Step>) -> Result<(Lab, SolutionCheck), Finding> {
        let (challenge, lab) = open_variant(self, number)?;
        let mut run = Run::new(lab, steps.into_iter().map(Action::Step).collect(), "");
        if let CheckOutcome::Failed(reason) = run.finish() {
            return Err(Finding(reason));
        }
        let check = SolutionCheck::new(challenge, &run.lab);
        Ok((run.lab, check))
    }
}

fn open_variant(lesson: &LessonDefinition, number: u32) -> Result<(Arc<Challenge>, Lab), Finding> {
    let lesson = lesson.clone().into_variant(number.into()).map_err(|error| Finding(error.to_string()))?;
    let challenge = lesson.challenge.clone().ok_or_else(|| Finding("the lesson has no [challenge]".to_owned()))?;
    let mut lab = open(&lesson)?;
    lab.take_chunks();
    Ok((challenge, lab))
}

fn cases(variant: &Variant) -> Vec<Case> {
    let cause = variant.cause();
    let case =
        |name: &str, parts: &[&[Action]], must_pass| Case { name: name.to_owned(), actions: parts.concat(), must_pass };
    let (first, wait) =
        (cause.solutions.first().map_or(&[][..], Vec::as_slice), [Action::Step(Step::Sleep(INVESTIGATION_S))]);
    let mut all = vec![case("doing nothing", &[], false)];
    all.extend(
        (1..).zip(&cause.solutions).map(|(number, actions)| case(&format!("solution {number}"), &[actions], true)),
    );
    all.push(case("waiting for ten minutes", &[&wait], false));
    all.push(case("solution 1 after ten minutes", &[&wait, first], true));
    for other in variant.causes.iter().filter(|other| other.id != cause.id) {
        all.extend(other.solutions.first().map(|fix| case(&format!("the fix for {}", other.id), &[fix], false)));
    }
    for wrong in variant.wrong.iter().chain(&cause.wrong) {
        all.push(case(
            &format!("{:?}", wrong.name),
            &[if wrong.after_solution { first } else { &[] }, &wrong.run],
            false,
        ));
    }
    all
}

fn first_failure(mut check: SolutionCheck) -> Option<String> {
    while !check.report().is_finished() {
        check.advance();
        for outcome in check.report().outcomes() {
            if let CheckOutcome::Failed(reason) = outcome {
                return Some(reason.clone());
            }
        }
    }
    None
}

fn lint(lesson: &Lesson, challenge: &Challenge) -> Vec<String> {
    let (brief, variant) = (&challenge.template.brief, &challenge.variant);
    let mut all = Vec::new();
    let mut require = |holds: bool, problem: &str| all.extend((!holds).then(|| problem.to_owned()));
    require(ottla_prose::is_challenge(&lesson.id), "the ID of a challenge starts with challenge-");
    require(brief.kind == ChallengeKind::Build || variant.causes.len() >= 3, "a diagnosis needs at least three causes");
    require(!variant.wrong.is_empty(), "add a destructive shortcut as [[challenge.wrong]]");
    for requirement in &variant.requirements {
        let can_fail = requirement.runs.iter().flatten().any(Action::is_assertion);
        require(can_fail, &format!("{:?} has no expectation with say, so it cannot fail", requirement.text));
    }
    let prose = lesson.blocks.iter().filter_map(|block| match block {
        Block::Prose(html) | Block::Objective(html) | Block::Summary(html) | Block::Production(html) => Some(html),
        _ => None,
    });
    let shown: String = prose.chain(brief.requirements.iter().map(|requirement| &requirement.text)).cloned().collect();
    require(!brief.fill(&shown, 1).contains("%{"), "the text has a placeholder that is not in [challenge.values]");
    for cause in &variant.causes {
        let id = &cause.id;
        require(
            variant.causes.iter().filter(|other| other.id == *id).count() == 1,
            &format!("two causes are called {id}"),
        );
        require(cause.hints.len() == 3, &format!("the cause {id} needs three hints"));
        let has_two = cause.solutions.iter().any(|solution| *solution != cause.solutions[0]);
        require(has_two, &format!("the cause {id} needs two different solutions"));
        for name in cause.values.keys() {
            require(
                !shown.contains(&format!("%{{{name}}}")),
                &format!("the text shows %{{{name}}}, which the cause {id} sets"),
            );
        }
    }
    all
}
