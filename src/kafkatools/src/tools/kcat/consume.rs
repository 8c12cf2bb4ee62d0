//! `-C` and `-G`: records to output. Serves kcat; invariant: the end of a partition is told each time it is reached.

use super::{
    format::write,
    metadata_request::log,
    options::{Options, StartOffset},
    stdout::Stdout,
};
use crate::tools::tool::Tool;
use ottla_client::{Consumer, ConsumerEvent, ConsumerRecord, JavaError, OffsetAndMetadata, TopicPartition};
use ottla_world::{Input, Sink, Time};
use std::collections::{BTreeMap, BTreeSet};

/// How often a group's offsets are committed, in milliseconds (`auto.commit.interval.ms`).
const COMMIT_MS: u64 = 5000;

/// First offset and end of a partition, and where a time begins, if one was asked for.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bounds {
    /// The log start.
    pub start: i64,
    /// The end.
    pub end: i64,
    /// The first record at or after the time; -1 if there is none.
    pub at_time: i64,
}

/// A consumer at work.
#[derive(Clone, Debug)]
pub struct Consuming {
    consumer: Consumer,
    group: Option<String>,
    /// Leaders, for `-J`.
    leaders: BTreeMap<TopicPartition, i32>,
    /// The offset at which each partition's end was told last.
    reported_ends: BTreeMap<TopicPartition, i64>,
    /// Partitions whose end, or stop time, is reached for good.
    finished: BTreeSet<TopicPartition>,
    count: u64,
    /// Positions behind what was printed, and not committed yet.
    uncommitted: BTreeMap<TopicPartition, OffsetAndMetadata>,
    commit_at: Time,
    member_id: String,
    /// Nothing is said of the group.
    quiet: bool,
    code: Option<u8>,
    stdout: Stdout,
}

/// Topics, some of which are patterns, as one pattern.
fn pattern(topics: &[String]) -> String {
    let one = |topic: &String| match topic.strip_prefix('^') {
        Some(pattern) => match pattern.strip_suffix('$') {
            Some(whole) => format!("(?:{whole})"),
            // librdkafka does not care for what follows.
            None => format!("(?:{pattern}).*"),
        },
        None => regex::escape(topic),
    };
    topics.iter().map(one).collect::<Vec<_>>().join("|")
}

impl Consuming {
    fn with(consumer: Consumer, group: Option<String>) -> Consuming {
        Consuming {
            consumer,
            group,
            leaders: BTreeMap::new(),
            reported_ends: BTreeMap::new(),
            finished: BTreeSet::new(),
            count: 0,
            uncommitted: BTreeMap::new(),
            commit_at: Time::ZERO,
            member_id: String::new(),
            quiet: false,
            code: None,
            stdout: Stdout::default(),
        }
    }

    /// Reads these partitions, by leader and bounds.
    ///
    /// # Errors
    /// What the client refuses.
    pub fn partitions(
        tool: &mut Tool<'_, '_>,
        options: &Options,
        partitions: &BTreeMap<TopicPartition, (i32, Bounds)>,
    ) -> Result<Consuming, JavaError> {
        let defaults =
            [("auto.offset.reset", "latest"), ("enable.auto.commit", "false"), ("isolation.level", "read_committed")];
        let settings = options.settings.client(&options.servers.to_string(), &defaults);
        let mut consumer = Consumer::with_resolver(&settings, tool.cx.resolver())?.without_fetch_sessions();
        let names: Vec<TopicPartition> = partitions.keys().cloned().collect();
        consumer.assign(&names);
        for (partition, (leader, bounds)) in partitions {
            let wanted = match options.from {
                StartOffset::Beginning => bounds.start,
                StartOffset::End | StartOffset::Stored => bounds.end,
                StartOffset::At(offset) => offset,
                StartOffset::Back(count) => bounds.end.saturating_sub(count).max(bounds.start),
                StartOffset::Time(_) if bounds.at_time < 0 => bounds.end,
                StartOffset::Time(_) => bounds.at_time,
            };
            let is_there = (bounds.start..=bounds.end).contains(&wanted);
            let reset = options.settings.offset_reset();
            if !is_there {
                let place = format!("{} [{}]", partition.topic, partition.partition);
                let why =
                    "fetch failed due to requested offset not available on the broker: Broker: Offset out of range";
                if reset == Some("error") {
                    return Err(JavaError::new("", format!("Topic {place} error: {why} (broker {leader})")));
                }
                let to = if reset == Some("smallest") { "BEGINNING" } else { "END" };
                let text =
                    format!("[thrd:main]: {place}: offset reset (at offset {wanted}, broker {leader}) to {to}: {why}");
                log(tool, 4, "OFFSET", "consumer", &text);
            }
            let instead = if reset == Some("smallest") { bounds.start } else { bounds.end };
            consumer.seek(partition, if is_there { wanted } else { instead })?;
        }
        let leaders = partitions.iter().map(|(partition, (leader, _))| (partition.clone(), *leader)).collect();
        Ok(Consuming { leaders, ..Consuming::with(consumer, None) })
    }

    /// Reads topics as a member of a group.
    ///
    /// # Errors
    /// What the client refuses.
    pub fn group(tool: &Tool<'_, '_>, options: &Options, group: &str) -> Result<Consuming, JavaError> {
        let defaults = [
            ("auto.offset.reset", "latest"),
            ("enable.auto.commit", "false"),
            ("isolation.level", "read_committed"),
            ("partition.assignment.strategy", "org.apache.kafka.clients.consumer.RangeAssignor"),
        ];
        let mut settings = options.settings.client(&options.servers.to_string(), &defaults);
        settings.insert("group.id".to_owned(), group.to_owned());
        let mut consumer = Consumer::with_resolver(&settings, tool.cx.resolver())?.without_fetch_sessions();
        match options.operands.iter().any(|topic| topic.starts_with('^')) {
            true => consumer.subscribe_pattern(&pattern(&options.operands))?,
            false => consumer.subscribe(&options.operands)?,
        }
        Ok(Consuming { quiet: options.quiet, ..Consuming::with(consumer, Some(group.to_owned())) })
    }

    /// Its consumer, to look at.
    pub fn consumer(&self) -> &Consumer {
        &self.consumer
    }

    /// Ends with this code once the consumer is closed.
    pub fn close(&mut self, tool: &mut Tool<'_, '_>, code: u8) {
        if self.code.is_some() {
            return;
        }
        self.code = Some(code);
        self.commit(tool);
        if self.group.is_some() && !self.member_id.is_empty() {
            let assigned = self.consumer.assignment();
            self.tell_group(tool, "revoked", &assigned);
        }
        self.consumer.close(tool.cx);
    }

    /// Applies `-o` to the partitions of each rebalance, in place of the committed offsets.
    fn seek_assigned(&mut self, tool: &mut Tool<'_, '_>, options: &Options, partitions: &[TopicPartition]) {
        match options.from {
            StartOffset::Beginning if options.has_offset => self.consumer.seek_to_beginning(partitions),
            StartOffset::End => self.consumer.seek_to_end(partitions),
            // A partition that was revoked meanwhile has no position.
            StartOffset::At(offset) => {
                partitions.iter().for_each(|partition| _ = self.consumer.seek(partition, offset))
            }
            _ => return,
        }
        self.consumer.poll(tool.cx);
    }

    fn commit(&mut self, tool: &mut Tool<'_, '_>) {
        let offsets = std::mem::take(&mut self.uncommitted);
        if self.group.is_some() && !offsets.is_empty() {
            self.consumer.commit(tool.cx, Some(offsets));
        }
        self.commit_at = tool.cx.now().plus_millis(COMMIT_MS);
    }

    fn tell_group(&mut self, tool: &mut Tool<'_, '_>, what: &str, partitions: &[TopicPartition]) {
        if self.quiet {
            return;
        }
        if !self.consumer.member_id().is_empty() {
            self.member_id = self.consumer.member_id().to_owned();
        }
        let names: Vec<String> = partitions.iter().map(|p| format!("{} [{}]", p.topic, p.partition)).collect();
        let (group, member) = (self.group.as_deref().unwrap_or_default(), &self.member_id);
        tool.eprintln(format!("% Group {group} rebalanced (memberid {member}): {what}: {}", names.join(", ")));
    }

    /// Works on; the exit code once it is done.
    pub fn advance(&mut self, tool: &mut Tool<'_, '_>, options: &Options, input: &Input) -> Option<u8> {
        self.consumer.handle(tool.cx, input);
        self.consumer.poll(tool.cx);
        while self.code.is_none() {
            let records = self.consumer.poll_records(tool.cx);
            if records.is_empty() {
                break;
            }
            self.print(tool, options, records);
            if tool.has_exited() {
                return self.code;
            }
            // The pipe's reader runs between two polls, and may exit.
            if matches!(tool.cx.stdio().stdout, Sink::Pipe(_)) {
                break;
            }
        }
        // librdkafka has its own log.
        self.consumer.take_log();
        for event in self.consumer.take_events() {
            match event {
                _ if self.code.is_some() => {}
                ConsumerEvent::Assigned { partitions } if self.group.is_some() => {
                    self.tell_group(tool, "assigned", &partitions);
                    self.seek_assigned(tool, options, &partitions);
                }
                ConsumerEvent::Revoked { partitions } | ConsumerEvent::Lost { partitions } if self.group.is_some() => {
                    self.commit(tool);
                    partitions.iter().for_each(|partition| _ = self.reported_ends.remove(partition));
                    self.tell_group(tool, "revoked", &partitions);
                }
                ConsumerEvent::Failed { error } => {
                    tool.error_line(format!("% ERROR: {}", error.text()));
                    if !options.goes_on {
                        self.close(tool, 1);
                    }
                }
                _ => {}
            }
        }
        if self.code.is_none() {
            self.tell_ends(tool, options);
        }
        if self.code.is_none() && !self.uncommitted.is_empty() && tool.cx.now() >= self.commit_at {
            self.commit(tool);
        }
        self.code.filter(|_| self.consumer.is_closed()).inspect(|_| self.stdout.flush(tool))
    }

    fn print(&mut self, tool: &mut Tool<'_, '_>, options: &Options, records: Vec<ConsumerRecord>) {
        for record in records {
            let partition = TopicPartition::new(record.topic.as_str(), record.partition);
            if self.finished.contains(&partition) {
                continue;
            }
            if options.until_ms.is_some_and(|until| record.timestamp_ms >= until) {
                self.finish(tool, options, &partition, "stop timestamp for", record.offset);
                continue;
            }
            let broker = self.leaders.get(&partition).copied().unwrap_or(-1);
            let mut text = Vec::new();
            let written = write(&record, options, broker, &mut text);
            if self.stdout.write(tool, &text, options.unbuffered).is_err() {
                return self.abort_on_broken_pipe(tool, options, &record);
            }
            if let Err(why) = written {
                let place = format!("{} [{}] at offset {}", record.topic, record.partition, record.offset);
                let end = if options.goes_on { "" } else { ": terminating" };
                tool.error_line(format!("% ERROR: Failed to format message in {place}: {why}{end}"));
                if !options.goes_on {
                    return self.close(tool, 1);
                }
            }
            self.uncommitted.insert(partition, OffsetAndMetadata::new(record.offset + 1));
            self.count += 1;
            if options.count.is_some_and(|count| self.count >= count) {
                return self.close(tool, 0);
            }
        }
    }

    /// Exits at once. Unlike Kafka's console consumer, kcat neither commits nor leaves its group.
    fn abort_on_broken_pipe(&mut self, tool: &mut Tool<'_, '_>, options: &Options, record: &ConsumerRecord) {
        let ConsumerRecord { topic, partition, offset, value, .. } = record;
        let bytes = value.as_ref().map_or(0, bytes::Bytes::len);
        let what = match options.json {
            true => "Output write error".to_owned(),
            false => format!("Write error for message of {bytes} bytes in {topic} [{partition}] at offset {offset}"),
        };
        tool.error_line(format!("% ERROR: {what}: Broken pipe"));
        self.code = Some(1);
        tool.exit(1);
    }

    /// Tells which partitions have no more records now.
    fn tell_ends(&mut self, tool: &mut Tool<'_, '_>, options: &Options) {
        for partition in self.consumer.assignment() {
            let Some(offset) = self.consumer.position(&partition) else { continue };
            let is_end = self.consumer.current_lag(&partition) == Some(0);
            if is_end && !self.finished.contains(&partition) && self.reported_ends.get(&partition) != Some(&offset) {
                self.reported_ends.insert(partition.clone(), offset);
                self.finish(tool, options, &partition, "end of", offset);
            }
        }
    }

    /// A partition's end is reached, or its stop time: with `-e`, or at the stop time, for good.
    fn finish(
        &mut self,
        tool: &mut Tool<'_, '_>,
        options: &Options,
        partition: &TopicPartition,
        what: &str,
        offset: i64,
    ) {
        if options.exits_at_end || options.until_ms.is_some() {
            self.finished.insert(partition.clone());
        }
        let exits = !self.finished.is_empty() && self.finished.len() >= self.consumer.assignment().len();
        if !options.quiet {
            let exiting = if exits { ": exiting" } else { "" };
            let TopicPartition { topic, partition } = partition;
            tool.eprintln(format!("% Reached {what} topic {topic} [{partition}] at offset {offset}{exiting}"));
        }
        if exits {
            self.close(tool, 0);
        }
    }

    /// When it wants to be woken.
    pub fn next_wakeup(&self) -> Option<Time> {
        let commit = (!self.uncommitted.is_empty() && self.group.is_some()).then_some(self.commit_at);
        [self.consumer.next_poll(), commit].into_iter().flatten().min()
    }
}
