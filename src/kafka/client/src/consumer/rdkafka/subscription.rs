//! Subscriptions: topic names and patterns, and the existing topics that they match.

use super::{ConsumeError, RdConsumer, RdError};
use crate::consumer::subscription::SubscriptionType;
use crate::network::metadata::TrackedTopics;
use ottla_collections::OrderedSet;
use ottla_wire::ErrorCode;
use ottla_world::{Context, Time};
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};

/// The topic names and patterns that the application subscribed to.
#[derive(Clone, Debug)]
pub(super) struct Subscription {
    names: Vec<String>,
    /// Each pattern with its text, which starts with `^`.
    patterns: Vec<(String, Regex)>,
    /// The names and patterns that were reported as unavailable.
    reported: BTreeMap<String, ErrorCode>,
    /// The number of metadata responses to wait for before matching patterns. The first response may belong to an earlier
    /// request, which did not ask for all topics.
    awaited_refreshes: u8,
    /// Whether the subscription has been matched against the metadata, so that the member can join.
    pub(super) is_resolved: bool,
}

impl Subscription {
    fn parse(topics: &[String], matches_whole_name: bool) -> Option<Subscription> {
        let distinct: OrderedSet<&String> = topics.iter().collect();
        if topics.is_empty() || distinct.len() < topics.len() || topics.iter().any(String::is_empty) {
            return None;
        }
        let (patterns, names): (Vec<String>, Vec<String>) = topics.iter().cloned().partition(|t| t.starts_with('^'));
        let compile = |text: String| {
            let regex = Regex::new(&text).ok()?;
            let regex = if matches_whole_name { Regex::new(&format!("(?:{text})$")).ok()? } else { regex };
            Some((text, regex))
        };
        let patterns: Vec<(String, Regex)> = patterns.into_iter().map(compile).collect::<Option<_>>()?;
        let awaited_refreshes = if patterns.is_empty() { 0 } else { 2 };
        Some(Subscription { names, patterns, reported: BTreeMap::new(), awaited_refreshes, is_resolved: false })
    }
}

impl RdConsumer {
    /// Replaces the subscription. A name that starts with `^` is a regular expression.
    ///
    /// # Errors
    /// Returns `InvalidArgument` for an empty list, an empty or duplicate name, or an invalid pattern. Returns `Fatal` after a
    /// fatal error.
    pub fn subscribe(&mut self, cx: &mut Context<'_>, topics: &[String]) -> Result<(), RdError> {
        let subscription = Subscription::parse(topics, self.core.config.is_consumer_protocol);
        let subscription = subscription.ok_or(RdError::InvalidArgument)?;
        if self.has_fatal_error {
            return Err(RdError::Fatal);
        }
        if !self.is_closing() {
            self.group.next_subscription = Some(Some(subscription));
            self.run(cx);
        }
        Ok(())
    }

    /// Ends the subscription. The member leaves the group after its rebalance callback has run.
    pub fn unsubscribe(&mut self, cx: &mut Context<'_>) {
        self.group.next_subscription = Some(None);
        self.run(cx);
    }

    pub(super) fn start_subscription(&mut self, subscription: Subscription) {
        let metadata = &mut self.core.network.metadata;
        if !subscription.patterns.is_empty() {
            metadata.tracked = TrackedTopics::All;
        }
        subscription.names.iter().for_each(|name| metadata.add_topic(name, Time::MAX));
        metadata.request_update_without_backoff();
        self.core.subscription.kind = SubscriptionType::Topics;
        if self.group.subscription.is_none() {
            self.core.subscription.topics = subscription.names.iter().cloned().collect();
        }
        self.group.subscription = Some(subscription);
        self.match_topics(false);
    }

    /// Matches the subscription against the metadata and reports unavailable topics. `is_fresh` is true after a metadata
    /// response.
    pub(super) fn match_topics(&mut self, is_fresh: bool) {
        let Some(subscription) = &mut self.group.subscription else { return };
        let metadata = &mut self.core.network.metadata;
        subscription.awaited_refreshes = subscription.awaited_refreshes.saturating_sub(u8::from(is_fresh));
        if subscription.awaited_refreshes > 0 {
            metadata.request_update_without_backoff();
            return;
        }
        // Under KIP-848, the coordinator resolves topic names, and a missing topic is not an error.
        let is_classic = !self.core.config.is_consumer_protocol;
        let (mut topics, mut unavailable) = (BTreeSet::new(), BTreeMap::new());
        for name in &subscription.names {
            if !is_classic || metadata.topics.contains_key(name) {
                topics.insert(name.clone());
                continue;
            }
            let is_absent = is_fresh && metadata.tracked == TrackedTopics::All;
            let error = metadata.errors.get(name).or(subscription.reported.get(name)).copied();
            match error.or(is_absent.then_some(ErrorCode::UnknownTopicOrPartition)) {
                Some(ErrorCode::LeaderNotAvailable) | None => return,
                Some(error) => unavailable.insert(name.clone(), error),
            };
        }
        for (text, pattern) in &subscription.patterns {
            let mut matching = metadata.topics.keys().filter(|name| pattern.is_match(name)).peekable();
            if is_classic && matching.peek().is_none() {
                unavailable.insert(text.clone(), ErrorCode::UnknownTopicOrPartition);
            }
            topics.extend(matching.cloned());
        }
        subscription.is_resolved = true;
        self.core.subscription.topics = topics;
        let reported = std::mem::replace(&mut subscription.reported, unavailable.clone());
        for (name, error) in unavailable {
            if reported.get(&name) != Some(&error) {
                self.report(ConsumeError::TopicUnavailable(name, error));
            }
        }
    }
}
