//! Topic name validation with Kafka's error messages (`Topic.validate`), shared by the controller and the tools.

/// The maximum length of a topic name (`Topic.MAX_NAME_LENGTH`).
const MAX_NAME_LENGTH: usize = 249;

/// Returns an error message if the topic name is invalid.
pub fn invalid_topic_name_message(name: &str) -> Option<String> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    let reason = if name.is_empty() {
        "the empty string is not allowed".to_owned()
    } else if name == "." || name == ".." {
        format!("'{name}' is not allowed")
    } else if name.encode_utf16().count() > MAX_NAME_LENGTH {
        format!("the length of '{name}' is longer than the max allowed length {MAX_NAME_LENGTH}")
    } else if !name.chars().all(allowed) {
        format!("'{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'")
    } else {
        return None;
    };
    Some(format!("Topic name is invalid: {reason}"))
}

/// Whether two different topic names collide in metric names, where `.` becomes `_`.
pub fn topic_names_collide(a: &str, b: &str) -> bool {
    a != b && a.replace('.', "_") == b.replace('.', "_")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_messages_match_kafka() {
        let long = "a".repeat(250);
        let cases = [
            ("orders-1.eu_x", None),
            ("", Some("the empty string is not allowed".to_owned())),
            ("..", Some("'..' is not allowed".to_owned())),
            (&long, Some(format!("the length of '{long}' is longer than the max allowed length 249"))),
            (
                "my orders",
                Some(
                    "'my orders' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"
                        .to_owned(),
                ),
            ),
        ];
        for (name, reason) in cases {
            assert_eq!(
                invalid_topic_name_message(name),
                reason.map(|reason| format!("Topic name is invalid: {reason}"))
            );
        }
        let pairs = [("a.b", "a_b"), ("a.b", "a.b"), ("a", "b")];
        assert_eq!(pairs.map(|(a, b)| topic_names_collide(a, b)), [true, false, false]);
    }
}
