//! A line of a node's `server.log`.

use std::fmt::{Display, Formatter, Result};

/// A log4j event in Kafka's wording. `Display` formats the line without its timestamp.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    level: &'static str,
    logger: &'static str,
    message: String,
    exception: Option<String>,
}

impl LogLine {
    /// Creates a line at level `INFO`.
    pub fn info(logger: &'static str, message: String) -> LogLine {
        LogLine { level: "INFO", logger, message, exception: None }
    }

    /// Creates a line at level `WARN`.
    pub fn warn(logger: &'static str, message: String) -> LogLine {
        LogLine { level: "WARN", logger, message, exception: None }
    }

    /// Creates a line at level `ERROR`.
    pub fn error(logger: &'static str, message: String) -> LogLine {
        LogLine { level: "ERROR", logger, message, exception: None }
    }

    /// Adds an exception, which is printed on the next line.
    #[must_use]
    pub fn with_exception(self, exception: String) -> LogLine {
        LogLine { exception: Some(exception), ..self }
    }

    /// Whether the level is `WARN` or `ERROR`.
    pub fn is_problem(&self) -> bool {
        self.level != "INFO"
    }
}

impl Display for LogLine {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} {} ({})", self.level, self.message, self.logger)?;
        self.exception.iter().try_for_each(|exception| write!(f, "\n{exception}"))
    }
}
