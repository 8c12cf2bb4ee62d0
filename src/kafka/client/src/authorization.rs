//! The exceptions with which the Java clients report a missing ACL.

use crate::JavaError;
use ottla_collections::OrderedSet;
use ottla_wire::java::unsized_hash_map_order;

/// Formats topic names as a Java `HashSet` does.
pub(crate) fn format_topics<'a>(topics: impl IntoIterator<Item = &'a str>) -> String {
    let topics: OrderedSet<&str> = topics.into_iter().collect();
    format!("[{}]", unsized_hash_map_order(topics).join(", "))
}

/// A `TopicAuthorizationException` that names the topics.
pub(crate) fn topic_error<'a>(topics: impl IntoIterator<Item = &'a str>) -> JavaError {
    let text = format!("Not authorized to access topics: {}", format_topics(topics));
    JavaError::kafka("TopicAuthorizationException", text)
}

/// A `GroupAuthorizationException` that names the group.
pub(crate) fn group_error(group: &str) -> JavaError {
    JavaError::kafka("GroupAuthorizationException", format!("Not authorized to access group: {group}"))
}
