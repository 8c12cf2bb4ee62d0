//! The `--topic` filter (`TopicFilter.IncludeList`). The pattern must match the whole name, and commas separate alternatives.

use ottla_client::JavaError;
use regex::Regex;

/// Kafka's internal topics.
const INTERNAL: [&str; 3] = ["__consumer_offsets", "__transaction_state", "__share_group_state"];

/// Whether the topic is internal.
pub fn is_internal(topic: &str) -> bool {
    INTERNAL.contains(&topic)
}

/// A topic name filter.
#[derive(Clone, Debug)]
pub struct IncludeList(Regex);

impl IncludeList {
    /// Parses a filter from its command-line form.
    ///
    /// # Errors
    /// `RuntimeException` for an invalid regular expression.
    pub fn new(raw: &str) -> Result<IncludeList, JavaError> {
        let text = raw.trim().replace(',', "|").replace(' ', "");
        let text = text.trim_matches(['"', '\'']);
        let invalid = |_| JavaError::new("java.lang.RuntimeException", format!("{text} is an invalid regex."));
        Regex::new(&format!("^(?:{text})$")).map(IncludeList).map_err(invalid)
    }

    /// Whether the filter selects the topic.
    pub fn allows(&self, topic: &str, exclude_internal: bool) -> bool {
        self.0.is_match(topic) && !(exclude_internal && is_internal(topic))
    }
}
