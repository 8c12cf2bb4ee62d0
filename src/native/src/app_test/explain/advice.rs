//! A cause's fix for the application's client, and its lesson.

use crate::{
    app_test::{history::Incident, verdict::Recording, wire::Library, words},
    messages::msg,
};
use ottla_causes::{Change, Client, Diagnosis, Value};

/// The lesson that teaches a fix.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
pub(crate) struct Lesson {
    pub id: &'static str,
    pub title: &'static str,
}

impl Lesson {
    pub(crate) fn about(diagnosis: Diagnosis) -> Option<Lesson> {
        let id = diagnosis.lesson()?;
        let mut lines = ottla_lesson::lesson_text(id)?.lines();
        let title = lines.find_map(|line| line.strip_prefix("title = \"")?.strip_suffix('"'))?;
        Some(Lesson { id, title })
    }
}

pub(crate) fn advice(diagnosis: Diagnosis, recording: &Recording) -> String {
    if diagnosis == Diagnosis::Unknown {
        return msg!(test_fix_unknown).to_owned();
    }
    // A library can also be recognized as the one that it is built on, which is listed before it.
    let library = recording.seen.clients.libraries.last().copied();
    let client = match library {
        _ if diagnosis == Diagnosis::StoredEarly => Client::Librdkafka,
        Some(Library::Librdkafka | Library::DotNet) => Client::Librdkafka,
        Some(Library::Python) => Client::KafkaPython,
        _ => Client::Java,
    };
    let mut sentences = vec![diagnosis.advice(client)];
    sentences.extend(translation(library, diagnosis.fix(client).changes));
    if library == Some(Library::KafkaGo) && matches!(diagnosis, Diagnosis::CommittedEarly | Diagnosis::CommittedAtExit)
    {
        sentences.push(msg!(test_read_message).to_owned());
    }
    // Once it resumes where it stopped, it gets the bad record again at every start.
    let has_exited = recording.seen.incidents().any(|incident| matches!(incident, Incident::Exited(_)));
    let skips_at_start =
        matches!(diagnosis, Diagnosis::NeverCommitted | Diagnosis::NoCommits | Diagnosis::ResumedElsewhere);
    if skips_at_start && has_exited && recording.bad_record.is_some() {
        sentences.push(format!("{} {}", Diagnosis::PoisonPill.sentence(), Diagnosis::PoisonPill.advice(client)));
    }
    sentences.join(" ")
}

/// The sentence with the settings' names in a library that the table of causes does not know.
fn translation(library: Option<Library>, changes: &[Change]) -> Option<String> {
    if changes.is_empty() || matches!(library, Some(Library::Java | Library::Librdkafka | Library::Python)) {
        return None;
    }
    let values = changes.iter().filter(|change| matches!(change.value, Value::Is(_)));
    let spelled = Vec::from_iter(values.filter_map(|change| library?.spell(&change.spelled_for(Client::Java))));
    Some(match spelled.is_empty() {
        true => msg!(test_other_names).to_owned(),
        false => msg!(test_own_names, settings = words::list(spelled)),
    })
}
