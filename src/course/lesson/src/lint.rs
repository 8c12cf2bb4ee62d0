//! Static checks of a lesson: its position in the course, its terms and its length. Each finding says what is wrong and
//! where.

use crate::{Block, CommandHint, Finding, Lesson, StepHead, Term, course};

/// The allowed duration of a lesson, in minutes.
const MINUTES: std::ops::RangeInclusive<u32> = 3..=8;
/// The same for a lesson in which the learner writes code, and for a challenge.
const LONG_MINUTES: std::ops::RangeInclusive<u32> = 3..=40;

/// Returns all problems that can be found without running the lesson.
pub(crate) fn lint(lesson: &Lesson, glossary: &[Term]) -> Vec<Finding> {
    let mut all = place(lesson);
    let minutes = if lesson.files.is_empty() && lesson.challenge.is_none() { MINUTES } else { LONG_MINUTES };
    if !minutes.contains(&lesson.minutes) {
        all.push(format!("minutes is {}, but must be from {} to {}", lesson.minutes, minutes.start(), minutes.end()));
    }
    if lesson.wrong.is_empty() && lesson.wrong_code.is_empty() && lesson.challenge.is_none() {
        all.push("the lesson has no [[wrong]] sequence or wrong solution".to_owned());
    }
    all.extend(steps(lesson));
    all.extend(words(lesson, glossary));
    all.into_iter().map(Finding).collect()
}

/// Checks that the lesson is in the course, after its prerequisites.
fn place(lesson: &Lesson) -> Vec<String> {
    let ids: Vec<&str> = course().iter().flat_map(crate::Chapter::ids).collect();
    let Some(at) = ids.iter().position(|id| *id == lesson.id) else {
        return vec![format!("the course has no lesson {}", lesson.id)];
    };
    let late = |need: &&String| !ids[..at].contains(&need.as_str());
    lesson
        .needs
        .iter()
        .filter(late)
        .map(|need| format!("the prerequisite {need} is not earlier in the course"))
        .collect()
}

/// Checks that step names are unique, that steps refer to existing goals, and that each goal ends a step.
fn steps(lesson: &Lesson) -> Vec<String> {
    let steps: Vec<&StepHead> = lesson.steps().collect();
    if steps.is_empty() {
        return Vec::new();
    }
    let mut all = Vec::new();
    let named = |name: &str| steps.iter().filter(|step| step.name == name).count();
    all.extend(
        steps.iter().filter(|step| named(&step.name) > 1).map(|step| format!("two steps are called {:?}", step.name)),
    );
    let missed = lesson.missed.iter().filter(|missed| named(&missed.step) == 0);
    all.extend(missed.map(|missed| format!("[[missed]] names the unknown step {:?}", missed.step)));
    let ends: Vec<&String> = steps.iter().flat_map(|step| &step.goals).collect();
    let is_goal = |id: &&&String| !lesson.goals.iter().any(|goal| goal.id == ***id);
    all.extend(ends.iter().filter(is_goal).map(|id| format!("a step lists the unknown goal {id:?}")));
    let loose = lesson.goals.iter().filter(|goal| !ends.contains(&&goal.id));
    all.extend(loose.map(|goal| format!("no step lists the goal {:?}", goal.id)));
    if !matches!(lesson.blocks.iter().find(|block| !matches!(block, Block::Objective(_))), Some(Block::Step(_))) {
        all.push("only :::objective may come before the first :::step".to_owned());
    }
    all
}

/// Checks that emphasized terms are in the glossary, that there are no exclamation marks, and that Kafka's
/// documentation is linked.
fn words(lesson: &Lesson, glossary: &[Term]) -> Vec<String> {
    let mut all = Vec::new();
    let mut documented = false;
    for block in &lesson.blocks {
        match block {
            Block::Reference(reference) => documented |= !reference.docs.is_empty(),
            Block::Prose(html) | Block::Objective(html) | Block::Summary(html) => {
                all.extend(unknown_terms(html, glossary));
                all.extend(exclamation(html));
            }
            Block::Production(html) => {
                documented |= html.contains("documentation:");
                all.extend(exclamation(html));
            }
            Block::Predict { question, because, answers, .. } => {
                all.extend([question, because].into_iter().chain(answers).filter_map(|text| exclamation(text)));
            }
            Block::Remember(text) => all.extend(exclamation(text)),
            Block::Look { text, .. }
            | Block::Edit { instruction: text, .. }
            | Block::Test { instruction: text, .. } => {
                all.extend(unknown_terms(text, glossary));
                all.extend(exclamation(text));
            }
            Block::Step(step) => all.extend(
                [Some(&step.name), step.later.as_ref()].into_iter().flatten().filter_map(|text| exclamation(text)),
            ),
            Block::Find {
                given: CommandHint::Words(words) | CommandHint::Blank { instruction: words, .. }, ..
            } => {
                all.extend(exclamation(words));
            }
            Block::Run { .. }
            | Block::Type { .. }
            | Block::Find { .. }
            | Block::Check(_)
            | Block::When(_)
            | Block::File { .. }
            | Block::Challenge(_)
            | Block::Code(_) => {}
        }
    }
    let said = lesson.goals.iter().map(|goal| &goal.text).chain(lesson.answers.iter().map(|answer| &answer.say));
    all.extend(said.filter_map(|text| exclamation(text)));
    if !documented {
        all.push(":::reference has no link to Kafka's documentation".to_owned());
    }
    all
}

fn unknown_terms(html: &str, glossary: &[Term]) -> Vec<String> {
    let emphasised = html.split("<em>").skip(1).filter_map(|rest| rest.split_once("</em>")).map(|(text, _)| text);
    let plain = emphasised.map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
    let unknown = plain.filter(|text| !glossary.iter().any(|term| term.is_written(text)));
    unknown.map(|text| format!("the glossary does not have {text:?} (for emphasis, use **bold**)")).collect()
}

fn exclamation(text: &str) -> Option<String> {
    let shouted = text.split_whitespace().find(|word| word.ends_with('!') && word.len() > 1)?;
    Some(format!("remove the exclamation mark: {shouted}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::glossary;

    #[test]
    fn terms_and_exclamations() {
        let term = Term { name: "batch".into(), also: vec!["batches".into()], lesson: "a".into(), says: "B.".into() };
        let html = "A <em>batch</em>, <em>Batches</em> and a <em>base\noffset</em>.";
        let unknown = unknown_terms(html, std::slice::from_ref(&term));
        assert_eq!(unknown, ["the glossary does not have \"base offset\" (for emphasis, use **bold**)"]);
        assert_eq!(exclamation("Look! There"), Some("remove the exclamation mark: Look!".to_owned()));
        assert_eq!(exclamation("a != b"), None);
    }

    #[test]
    fn a_lesson_of_the_course_is_well() {
        for id in course().iter().flat_map(crate::Chapter::ids) {
            assert_eq!(lint(&Lesson::by_id(id).unwrap(), &glossary().unwrap()), [], "{id}");
        }
    }

    #[test]
    fn what_is_wrong_is_found() {
        let mut lesson = Lesson::by_id("offsets").unwrap();
        (lesson.minutes, lesson.wrong) = (20, Vec::new());
        lesson.needs = vec!["order".into()];
        let found: Vec<String> = lint(&lesson, &glossary().unwrap()).into_iter().map(|f| f.0).collect();
        let expected = [
            "the prerequisite order is not earlier in the course",
            "minutes is 20, but must be from 3 to 8",
            "the lesson has no [[wrong]] sequence or wrong solution",
        ];
        assert_eq!(found, expected);
    }
}
