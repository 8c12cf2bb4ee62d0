//! Regex subscriptions (`TopicRegexResolver`). Each resolved regex has a record of its matching topics, which is deleted when its
//! last subscriber leaves.

use super::{
    super::{
        RequestError,
        timers::{TimerChange, TimerKind},
    },
    ConsumerRecord,
    group_update::GroupUpdate,
    record::Resolved,
};
use ottla_wire::{ErrorCode, java};
use regex::Regex;
use std::collections::BTreeSet;

/// The minimum time between regex refreshes (`REGEX_BATCH_REFRESH_MIN_INTERVAL_MS`).
const MIN_REFRESH_INTERVAL_MS: i64 = 10_000;

/// How a member's regex changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PatternChange {
    None,
    /// The new target assignment must wait until the regex is resolved.
    Unresolved,
    Resolved,
}

/// Compiles a regex that must match the whole topic name. Errors use RE2/J's wording.
fn compile(pattern: &str) -> Result<Regex, RequestError> {
    let anchored = Regex::new(pattern).and_then(|_| Regex::new(&format!("^(?:{pattern})$")));
    anchored.map_err(|error| {
        let reason = java::regex_error_message(&error.to_string());
        let text = format!("SubscribedTopicRegex `{pattern}` is not a valid regular expression: {reason}.");
        RequestError::new(ErrorCode::InvalidRegularExpression, text)
    })
}

impl GroupUpdate<'_> {
    fn subscribers(&self, pattern: &str) -> usize {
        self.members.values().filter(|m| m.subscription.regex == pattern).count()
    }

    /// Handles a member's change from regex `old` to `new`. The member's record must already be updated.
    pub(super) fn change_pattern(&mut self, old: &str, new: &str) -> Result<PatternChange, RequestError> {
        if old == new {
            return Ok(PatternChange::None);
        }
        if !old.is_empty() && self.subscribers(old) == 0 {
            self.write(ConsumerRecord::Regex(old.to_owned(), None));
        }
        if !new.is_empty() && self.subscribers(new) == 1 {
            compile(new)?;
        }
        let is_known = new.is_empty() || self.regexes.contains_key(new);
        Ok(if is_known { PatternChange::Resolved } else { PatternChange::Unresolved })
    }

    /// Schedules a regex refresh if one is needed. `is_scheduled` means that one is already scheduled.
    pub(super) fn maybe_refresh_patterns(&mut self, is_scheduled: bool) {
        let patterns = self.patterns();
        let last_ms = self.regexes.values().next().map(|resolved| resolved.timestamp_ms);
        let age_ms = last_ms.map(|last_ms| self.env.clock.wall_ms.saturating_sub(last_ms));
        if is_scheduled || patterns.is_empty() || age_ms.is_some_and(|age_ms| age_ms <= MIN_REFRESH_INTERVAL_MS) {
            return;
        }
        let is_old = age_ms.is_some_and(|age_ms| age_ms > self.env.config.consumer.regex_refresh_interval_ms);
        if is_old || patterns.len() != self.regexes.len() || self.has_new_matches(&patterns) {
            self.timers.push(TimerChange::Start(String::new(), TimerKind::Patterns, 0));
        }
    }

    fn has_new_matches(&self, patterns: &BTreeSet<String>) -> bool {
        let is_new = |pattern: &String| {
            let known = self.regexes.get(pattern).map(|resolved| &resolved.topics);
            self.matches(pattern).iter().any(|topic| known.is_none_or(|known| !known.contains(topic)))
        };
        patterns.iter().any(is_new)
    }

    fn matches(&self, pattern: &str) -> BTreeSet<String> {
        let Ok(regex) = compile(pattern) else { return BTreeSet::new() };
        self.env.topics.subscribable_topics(&self.id).into_iter().filter(|topic| regex.is_match(topic)).collect()
    }

    /// Stores the topics that match each regex. Members see the result at their next heartbeat.
    pub(in crate::group) fn resolve_patterns(&mut self) {
        let (version, timestamp_ms) = (self.env.topics.version(), self.env.clock.wall_ms);
        let mut has_changed = false;
        for pattern in self.patterns() {
            let topics = self.matches(&pattern);
            has_changed |= self.regexes.get(&pattern).map_or(!topics.is_empty(), |known| known.topics != topics);
            self.write(ConsumerRecord::Regex(pattern, Some(Resolved { topics, version, timestamp_ms })));
        }
        self.maybe_bump_epoch(has_changed);
    }
}
