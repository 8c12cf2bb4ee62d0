//! Records for a topic that is not there. Serves `-P`; invariant: none waits for ever: a topic may take a while to be made, a name that no
//! topic can have none at all.

use super::{errors::broker_error, input::Reading, options::Options};
use crate::tools::tool::Tool;
use ottla_wire::ErrorCode;
use ottla_world::Time;

/// What brokers say of the topic, and what became of the records for it.
#[derive(Clone, Debug, Default)]
pub struct MissingTopic {
    /// The error of the topic in the last answer; 0 before there is one.
    pub error: i16,
    started: Time,
    /// When the records that wait will have waited for too long.
    late_at: Option<Time>,
    /// The same as long as it is to come.
    pub wakes_at: Option<Time>,
    /// How much of the input came before the topic was known to be missing.
    held_bytes: usize,
}

impl MissingTopic {
    /// Nothing is known yet.
    pub fn new(now: Time) -> MissingTopic {
        MissingTopic { started: now, ..MissingTopic::default() }
    }

    /// Lets the records fail that have waited for too long; the exit code if that was all there was to do.
    pub fn look(&mut self, tool: &mut Tool<'_, '_>, options: &Options, input: &mut Reading) -> Option<u8> {
        if !input.has_begun() {
            (self.late_at, self.wakes_at) = (None, None);
            return None;
        }
        let now = tool.cx.now();
        let late_at = *self.late_at.get_or_insert(now.plus_millis(options.settings.message_timeout_ms()));
        self.wakes_at = Some(late_at).filter(|at| *at > now);
        let timeout_ms = match ErrorCode::from_code(self.error) {
            ErrorCode::None => u64::MAX,
            ErrorCode::InvalidTopicException => 0,
            _ => options.settings.propagation_ms(),
        };
        let is_missing = self.error != 0 && now >= self.started.plus_millis(timeout_ms);
        if !is_missing {
            self.held_bytes = input.held_bytes();
        } else if let Some(piece) = input.piece_behind(self.held_bytes, &options.delimiter) {
            let bytes = piece.bytes.len();
            tool.error_line(format!("% ERROR: Failed to produce message ({bytes} bytes): Local: Unknown topic"));
            return Some(1);
        }
        // While kcat reads it hears of no failure.
        if !input.has_ended {
            return None;
        }
        let mut sent = 0;
        while (is_missing || now >= late_at)
            && options.count.is_none_or(|count| sent < count)
            && input.piece(&options.delimiter).is_some()
        {
            sent += 1;
            if !options.quiet {
                let why = if is_missing { broker_error(self.error) } else { "Local: Message timed out".to_owned() };
                tool.error_line(format!("% Delivery failed for message: {why}"));
            }
        }
        // A transaction is begun and ended even if there is nothing in it.
        let is_done = sent > 0 || (input.is_empty() && !options.settings.is_transactional());
        is_done.then_some(u8::from(sent > 0))
    }
}
