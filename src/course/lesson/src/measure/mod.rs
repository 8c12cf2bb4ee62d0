//! Named values of the cluster, such as `end_offset orders 2`. Conditions compare them, and result sentences show them.

mod arguments;
mod connect;
mod failures;
mod readings;
mod streams;
#[cfg(test)]
mod tests;

pub use streams::{seconds_since_midnight, simple_name};

use crate::{
    Facts, Verdict,
    comparison::{Comparison, NONE, SyntaxError},
    messages::msg,
};
use arguments::Arguments;
use readings::{MEASURES, Reading};

/// How much of a record a message quotes.
const MAX_RECORD_CHARS: usize = 60;

/// The measures whose value the learner sets.
const SETTINGS: [&str; 5] = ["setting", "connector_setting", "property", "quota", "default_quota"];

/// A measure with its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Measure {
    /// Its row in [`MEASURES`].
    index: usize,
    words: Vec<String>,
}

impl Measure {
    pub(crate) fn parse(text: &str) -> Result<Measure, SyntaxError> {
        let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
        let index = MEASURES.iter().position(|(form, _)| form.split(' ').next() == text.split_whitespace().next());
        let index = index.ok_or_else(|| SyntaxError::Unknown("measure", text.to_owned()))?;
        check_arguments(text, MEASURES[index].0)?;
        Ok(Measure { index, words })
    }

    fn arguments(&self) -> Arguments<'_> {
        Arguments::new(MEASURES[self.index].0, &self.words)
    }

    /// The measure's name at index 0, and then its arguments. An omitted argument is empty.
    fn word(&self, index: usize) -> &str {
        self.words.get(index).map_or("", String::as_str)
    }

    /// The current value; `None` if its subject does not exist.
    pub(crate) fn read(&self, facts: &Facts<'_>) -> Option<String> {
        MEASURES[self.index].1(Reading { facts, args: &self.arguments() })
    }

    /// Whether its topic, group or node is unknown to the cluster. Some measures are 0 then.
    pub(crate) fn lacks_subject(&self, facts: &Facts<'_>) -> bool {
        let Arguments { topic, group, node, .. } = self.arguments();
        let had_records = facts.ledger.acknowledged(topic).next().is_some();
        let has_topic = topic.is_empty() || had_records || facts.topic(topic).is_some();
        let has_group = group.is_empty() || facts.view.groups.iter().any(|row| row.id == group);
        let has_node = node.is_empty() || node.parse().is_ok_and(|id| facts.lab.cluster().host(id).is_some());
        !(has_topic && has_group && has_node)
    }

    /// The current value as a clause, such as "orders has 3 partitions".
    fn describe(&self, facts: &Facts<'_>) -> String {
        self.describe_value(self.read(facts).as_deref())
    }

    /// Describes a value. One message covers all measures, so it takes their arguments by position.
    fn describe_value(&self, value: Option<&str>) -> String {
        let (name, second, third) = (self.word(0), self.word(2), self.word(3));
        let has_partition = MEASURES[self.index].0.contains("PARTITION") && !second.is_empty();
        let first = if has_partition { format!("{}-{second}", self.word(1)) } else { self.word(1).to_owned() };
        let name = if name == "workers" && !first.is_empty() { "group_workers" } else { name };
        match value {
            Some("") if name == "assignment" => msg!(measure_absent, name = "members", first, second, third),
            Some("") => msg!(measure_value, name, first, second, third, value = msg!(measure_empty)),
            Some(value) => msg!(measure_value, name, first, second, third, value),
            None => msg!(measure_absent, name, first, second, third),
        }
    }
}

/// The value of a measure, and a clause that states it. `None` if the text is no measure, or its subject does not exist.
pub fn read(measure: &str, facts: &Facts<'_>) -> Option<(String, String)> {
    let measure = Measure::parse(measure).ok()?;
    let value = measure.read(facts)?;
    let clause = measure.describe_value(Some(&value));
    Some((value, clause))
}

/// Checks the arguments in `text` against a form such as `leader TOPIC [PARTITION]`.
pub(crate) fn check_arguments(text: &str, form: &'static str) -> Result<(), SyntaxError> {
    let mut words = text.split_whitespace();
    let fits = |name: &str| match words.next() {
        Some(word) => {
            !["PARTITION", "OFFSET", "NODE"].contains(&name.trim_matches(['[', ']'])) || word.parse::<i64>().is_ok()
        }
        None => name.starts_with('['),
    };
    if form.split(' ').all(fits) && words.next().is_none() {
        Ok(())
    } else {
        Err(SyntaxError::Arguments(text.to_owned(), form))
    }
}

/// A comparison of a measure, such as `partitions orders = 3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeasurePredicate {
    measure: Measure,
    comparison: Comparison,
}

impl MeasurePredicate {
    pub(crate) fn parse(text: &str) -> Result<MeasurePredicate, SyntaxError> {
        let comparison = Comparison::parse(text)?;
        Ok(MeasurePredicate { measure: Measure::parse(&comparison.subject)?, comparison })
    }

    pub(crate) fn describe(&self, facts: &Facts<'_>) -> String {
        msg!(measure_holds, state = self.measure.describe(facts))
    }

    pub(crate) fn value(&self, facts: &Facts<'_>) -> String {
        self.measure.read(facts).unwrap_or_else(|| NONE.to_owned())
    }

    /// The value as a number; 0 if it is not one.
    pub(crate) fn number(&self, facts: &Facts<'_>) -> i64 {
        self.value(facts).parse().unwrap_or(0)
    }

    pub(crate) fn accepts(&self, value: &str) -> bool {
        self.comparison.accepts(value)
    }

    pub(crate) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        let value = self.measure.read(facts);
        if self.comparison.accepts(value.as_deref().unwrap_or(NONE)) {
            return Verdict::Done;
        }
        let (name, subject, wanted) = (self.measure.word(0), self.measure.word(1), self.comparison.wanted());
        let is_about_topic = MEASURES[self.measure.index].0.contains("TOPIC");
        let is_stopped = MEASURES[self.measure.index].0.contains(" CLASS")
            && Reading { facts, args: &self.measure.arguments() }.instances().is_none();
        let is_about_connector = MEASURES[self.measure.index].0.contains("CONNECTOR");
        if let Some(reason) = facts.why_no_connector(subject).filter(|_| is_about_connector) {
            return Verdict::Missing(reason);
        }
        let needs_registry = ["subject", "schema_version", "compatibility", "field_default"].contains(&name);
        if let Some(reason) = needs_registry.then(|| facts.why_no_subject(subject)).flatten() {
            return Verdict::Missing(reason);
        }
        Verdict::Missing(match (name, value) {
            _ if is_stopped => msg!(measure_no_instance, class = subject),
            ("contents", Some(all)) => match all.lines().last() {
                Some(last) => msg!(
                    measure_contents_differ,
                    topic = subject,
                    last =
                        last.strip_prefix("null:").unwrap_or(last).chars().take(MAX_RECORD_CHARS).collect::<String>()
                ),
                None => msg!(measure_topic_empty, topic = subject),
            },
            ("stored", Some(_)) if wanted == NONE => msg!(measure_still_stored, key = self.measure.word(2)),
            ("latest" | "stored", None) if !is_about_topic || facts.topic(subject).is_some() => self.describe(facts),
            ("partitions" | "members" | "documents" | "file", Some(_)) if wanted == NONE => {
                msg!(measure_still_exists, name, first = subject)
            }
            ("largest_increase", Some(_)) => self.describe(facts),
            // Describe only the current value, because the wanted one may be what the learner has to work out.
            ("storage" | "variable" | "stream_time" | "value_converter" | "transforms", _)
            | ("skipped" | "killed_workers" | "compatibility", _)
            | ("header" | "unframed_offset", None)
                if !is_about_topic || facts.topic(subject).is_some() =>
            {
                self.describe(facts)
            }
            ("property" | "lines", None) if facts.lab.download(subject).is_err() => {
                msg!(measure_no_file, path = subject)
            }
            ("property", None) => self.describe(facts),
            ("file", None) => msg!(measure_no_file, path = subject),
            ("file", Some(_)) => msg!(measure_file_differs, path = subject),
            (_, None) if is_about_topic && facts.topic(subject).is_none() => msg!(goal_no_topic, topic = subject),
            (_, value) => self.difference(value.as_deref()),
        })
    }

    /// The value and the wanted one as a sentence. A value that is missing is not compared with a number.
    fn difference(&self, value: Option<&str>) -> String {
        let (state, wanted) = (self.measure.describe_value(value), self.comparison.wanted());
        let is_setting = SETTINGS.contains(&self.measure.word(0));
        match value {
            None if is_setting && self.comparison.names_setting() => msg!(measure_unset, state, wanted),
            None => msg!(measure_holds, state),
            Some("") if !is_setting => msg!(measure_holds, state),
            Some(_) if self.comparison.names_values() => msg!(measure_differs, state, wanted),
            Some(_) if is_setting && wanted == NONE => msg!(measure_must_be_removed, state),
            Some(_) => msg!(measure_must_change, state),
        }
    }
}
