//! Computes one group's new offsets for `--reset-offsets` (`OffsetsUtils`). It does no I/O: given the data fetched so far, it
//! returns the next lookup, the plan or an error.

use super::{
    csv,
    datetime::{parse_datetime, parse_duration},
    failure::{Failure, runtime},
    options::SCENARIOS,
};
use crate::java::{Parsed, hash_set_order, partition_hash};
use ottla_client::{AdminRequest, JavaError, OffsetAndMetadata, OffsetSpec, TopicDescription, TopicPartition};
use std::collections::{BTreeMap, BTreeSet};

/// Offsets by partition.
pub type OffsetsByPartition = BTreeMap<TopicPartition, i64>;

/// The data fetched from the cluster so far.
#[derive(Clone, Debug, Default)]
pub struct ResetInputs {
    /// The group's committed offsets.
    pub committed: Option<BTreeMap<TopicPartition, OffsetAndMetadata>>,
    /// Descriptions of the selected topics.
    pub topics: Option<BTreeMap<String, TopicDescription>>,
    /// Log start offsets.
    pub starts: Option<OffsetsByPartition>,
    /// Log end offsets.
    pub ends: Option<OffsetsByPartition>,
    /// The first offset at or after the target timestamp; -1 if there is none.
    pub at_time: Option<OffsetsByPartition>,
}

/// A lookup that fills one field of [`ResetInputs`].
#[derive(Clone, Debug)]
pub enum Lookup {
    /// [`ResetInputs::committed`].
    Committed,
    /// [`ResetInputs::topics`].
    Topics(Vec<String>),
    /// [`ResetInputs::starts`].
    Starts(Vec<TopicPartition>),
    /// [`ResetInputs::ends`].
    Ends(Vec<TopicPartition>),
    /// [`ResetInputs::at_time`].
    AtTime(Vec<TopicPartition>, i64),
}

impl Lookup {
    /// The admin request for this lookup.
    pub fn request(&self, group: &str) -> AdminRequest {
        let offsets = |partitions: &[TopicPartition], spec: OffsetSpec| AdminRequest::ListOffsets {
            partitions: partitions.iter().map(|partition| (partition.clone(), spec)).collect(),
            read_committed: false,
        };
        match self {
            Lookup::Committed => committed_request(group),
            Lookup::Topics(topics) => AdminRequest::DescribeTopics { topics: topics.clone() },
            Lookup::Starts(partitions) => offsets(partitions, OffsetSpec::Earliest),
            Lookup::Ends(partitions) => offsets(partitions, OffsetSpec::Latest),
            Lookup::AtTime(partitions, ms) => offsets(partitions, OffsetSpec::Timestamp(*ms)),
        }
    }
}

/// The request for all of a group's committed offsets.
pub fn committed_request(group: &str) -> AdminRequest {
    AdminRequest::ListConsumerGroupOffsets { group: group.to_owned(), partitions: None, require_stable: false }
}

/// The new offsets of one group.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    /// The offsets.
    pub offsets: OffsetsByPartition,
    /// Messages to print on standard output first.
    pub notices: Vec<String>,
    /// Warnings to log first.
    pub warnings: Vec<String>,
}

/// The result of a planning step.
#[derive(Clone, Debug)]
pub enum Decision {
    /// More data is needed.
    Ask(Lookup),
    /// The plan is complete.
    Plan(Plan),
}

/// The offsets in a `--from-file` file, by group.
#[derive(Clone, Debug)]
pub struct FilePlan(pub BTreeMap<String, OffsetsByPartition>);

/// The parameters of one group's reset.
#[derive(Clone, Copy, Debug)]
pub struct Reset<'a> {
    /// The options.
    pub parsed: &'a Parsed,
    /// The group.
    pub group: &'a str,
    /// The host's clock, milliseconds since 1970.
    pub now_ms: i64,
    /// The text of `--from-file`, if it can be read.
    pub file: Option<&'a str>,
}

/// Parses `orders` or `orders:0,1` into a topic and optional partitions.
///
/// # Errors
/// A usage error for any other form.
pub fn parse_topic(word: &str) -> Result<(&str, Option<Vec<i32>>), Failure> {
    if !word.contains(':') {
        return Ok((word, None));
    }
    let parts: Vec<&str> = word.trim_end_matches(':').split(':').collect();
    let [topic, list] = parts[..] else {
        return Err(Failure::Usage(format!("Invalid topic arg '{word}', expected topic name and partitions")));
    };
    let number = |text: &str| {
        let refused = |_| Failure::Usage(format!("Invalid partition '{text}' specified in topic arg '{word}''"));
        text.parse::<i32>().map_err(refused)
    };
    Ok((topic, Some(list.split(',').map(number).collect::<Result<_, _>>()?)))
}

impl Reset<'_> {
    /// The next step.
    ///
    /// # Errors
    /// The options are invalid, or a partition is missing or has no leader.
    pub fn decide(&self, inputs: &ResetInputs) -> Result<Decision, Failure> {
        let partitions = match self.partitions(inputs)? {
            Ok(partitions) => partitions,
            Err(lookup) => return Ok(Decision::Ask(lookup)),
        };
        match self.scenario(inputs, partitions)? {
            Ok(plan) => Ok(Decision::Plan(plan)),
            Err(lookup) => Ok(Decision::Ask(lookup)),
        }
    }

    /// Resolves the selected partitions and checks that each exists and has a leader.
    fn partitions(&self, inputs: &ResetInputs) -> Result<Result<Vec<TopicPartition>, Lookup>, Failure> {
        let mut named: Vec<TopicPartition> = Vec::new();
        let mut whole: Vec<String> = Vec::new();
        if self.parsed.has("all-topics") {
            match &inputs.committed {
                Some(committed) => named.extend(committed.keys().cloned()),
                None => return Ok(Err(Lookup::Committed)),
            }
        } else if self.parsed.has("topic") {
            for word in self.parsed.values("topic") {
                match parse_topic(word)? {
                    (topic, None) => whole.push(topic.to_owned()),
                    (topic, Some(list)) => named.extend(list.into_iter().map(|p| TopicPartition::new(topic, p))),
                }
            }
        } else if !self.parsed.has("from-file") {
            let text = "One of the reset scopes should be defined: --all-topics, --topic.";
            return Err(Failure::Usage(text.to_owned()));
        }
        let topics: BTreeSet<String> = named.iter().map(|p| p.topic.clone()).chain(whole.iter().cloned()).collect();
        if topics.is_empty() {
            return Ok(Ok(named));
        }
        let Some(known) = &inputs.topics else {
            return Ok(Err(Lookup::Topics(topics.into_iter().collect())));
        };
        for topic in &whole {
            let all = known.get(topic).map(|topic| topic.partitions.as_slice()).unwrap_or_default();
            named.extend(all.iter().map(|p| TopicPartition::new(topic.clone(), p.partition)));
        }
        check_valid(&named, known)?;
        Ok(Ok(named))
    }

    fn scenario(&self, inputs: &ResetInputs, partitions: Vec<TopicPartition>) -> Result<Result<Plan, Lookup>, Failure> {
        let all = |offset: i64| partitions.iter().map(|p| (p.clone(), offset)).collect::<OffsetsByPartition>();
        let plain = |offsets: &OffsetsByPartition| Plan { offsets: offsets.clone(), ..Plan::default() };
        let Some(scenario) = SCENARIOS.into_iter().find(|scenario| self.parsed.has(scenario)) else {
            let list: Vec<String> = SCENARIOS.iter().map(|scenario| format!("[{scenario}]")).collect();
            return Err(Failure::Usage(format!(
                "Option '[reset-offsets]' requires one of the following scenarios: [{}]",
                list.join(", ")
            )));
        };
        match scenario {
            "to-offset" => Ok(in_range(inputs, all(self.parsed.long("to-offset")?.unwrap_or(0)))),
            "to-earliest" => Ok(inputs.starts.as_ref().map(plain).ok_or(Lookup::Starts(partitions))),
            "to-latest" => Ok(inputs.ends.as_ref().map(plain).ok_or(Lookup::Ends(partitions))),
            "shift-by" => self.shift(inputs, &partitions),
            "to-datetime" => {
                let ms = parse_datetime(self.parsed.value("to-datetime")?.unwrap_or_default())?;
                Ok(at_time(inputs, partitions, ms))
            }
            "by-duration" => {
                let ms = parse_duration(self.parsed.value("by-duration")?.unwrap_or_default())?;
                Ok(at_time(inputs, partitions, self.now_ms.saturating_sub(ms)))
            }
            "to-current" => Ok(current(inputs, partitions)),
            _ => {
                let FilePlan(mut groups) = self.read_file()?;
                match groups.remove(self.group) {
                    Some(offsets) => Ok(in_range(inputs, offsets)),
                    None => {
                        let notice = format!("\nError: No reset plan for group {} found", self.group);
                        Ok(Ok(Plan { notices: vec![notice], ..Plan::default() }))
                    }
                }
            }
        }
    }

    fn shift(&self, inputs: &ResetInputs, partitions: &[TopicPartition]) -> Result<Result<Plan, Lookup>, Failure> {
        let Some(committed) = &inputs.committed else { return Ok(Err(Lookup::Committed)) };
        let mut wanted = OffsetsByPartition::new();
        for partition in partitions {
            let by = self.parsed.long("shift-by")?.unwrap_or(0);
            let offset = committed.get(partition).ok_or_else(|| {
                Failure::Usage(format!(
                    "Cannot shift offset for partition {partition} since there is no current committed offset"
                ))
            })?;
            wanted.insert(partition.clone(), offset.offset.saturating_add(by));
        }
        Ok(in_range(inputs, wanted))
    }

    fn read_file(&self) -> Result<FilePlan, Failure> {
        let path = self.parsed.value("from-file")?.unwrap_or_default();
        let missing = JavaError::new("java.nio.file.NoSuchFileException", path);
        let unreadable = JavaError::new("java.io.IOException", format!("Unable to read file {path}"));
        let text = self.file.ok_or_else(|| runtime(unreadable.caused_by(missing)))?;
        Ok(csv::read(text, self.parsed).plan?)
    }
}

fn check_valid(partitions: &[TopicPartition], topics: &BTreeMap<String, TopicDescription>) -> Result<(), JavaError> {
    let find =
        |p: &TopicPartition| topics.get(&p.topic)?.partitions.iter().find(|known| known.partition == p.partition);
    let names = |list: Vec<&TopicPartition>| list.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let missing: Vec<&TopicPartition> = partitions.iter().filter(|p| find(p).is_none()).collect();
    if !missing.is_empty() {
        let text = format!("The partitions \"{}\" do not exist", names(missing));
        return Err(JavaError::kafka("UnknownTopicOrPartitionException", text));
    }
    let leaderless =
        partitions.iter().filter(|p| find(p).is_some_and(|known| known.leader.is_none())).collect::<Vec<_>>();
    match leaderless.is_empty() {
        true => Ok(()),
        false => {
            let text = format!("The partitions \"{}\" have no leader", names(leaderless));
            Err(JavaError::kafka("LeaderNotAvailableException", text))
        }
    }
}

/// Clamps offsets to each log's start and end.
fn in_range(inputs: &ResetInputs, wanted: OffsetsByPartition) -> Result<Plan, Lookup> {
    let partitions = || wanted.keys().cloned().collect::<Vec<_>>();
    let starts = inputs.starts.as_ref().ok_or_else(|| Lookup::Starts(partitions()))?;
    let ends = inputs.ends.as_ref().ok_or_else(|| Lookup::Ends(partitions()))?;
    let mut plan = Plan::default();
    for (partition, offset) in hash_set_order(wanted.into_iter().collect(), |(partition, _)| partition_hash(partition))
    {
        let beyond = ends.get(&partition).filter(|end| offset > **end).map(|end| ("higher than latest", *end));
        let before = starts.get(&partition).filter(|start| offset < **start).map(|s| ("lower than earliest", *s));
        let offset = match beyond.or(before) {
            Some((how, limit)) => {
                plan.warnings.push(format!(
                    "New offset ({offset}) is {how} offset for topic partition {partition}. Value will be set to {limit}"
                ));
                limit
            }
            None => offset,
        };
        plan.offsets.insert(partition, offset);
    }
    Ok(plan)
}

fn at_time(inputs: &ResetInputs, partitions: Vec<TopicPartition>, ms: i64) -> Result<Plan, Lookup> {
    let found = inputs.at_time.as_ref().ok_or(Lookup::AtTime(partitions, ms))?;
    let nothing: Vec<TopicPartition> =
        found.iter().filter(|(_, offset)| **offset < 0).map(|(p, _)| p.clone()).collect();
    let mut plan = Plan { offsets: found.clone(), ..Plan::default() };
    if nothing.is_empty() {
        return Ok(plan);
    }
    let Some(ends) = &inputs.ends else { return Err(Lookup::Ends(nothing)) };
    for partition in hash_set_order(nothing, partition_hash) {
        plan.notices.push(format!(
            "\nWarn: Partition {} from topic {} is empty. Falling back to latest known offset.",
            partition.partition, partition.topic
        ));
        let end = ends.get(&partition).copied().unwrap_or(0);
        plan.offsets.insert(partition, end);
    }
    Ok(plan)
}

fn current(inputs: &ResetInputs, partitions: Vec<TopicPartition>) -> Result<Plan, Lookup> {
    let committed = inputs.committed.as_ref().ok_or(Lookup::Committed)?;
    let without: Vec<TopicPartition> = partitions.iter().filter(|p| !committed.contains_key(p)).cloned().collect();
    let ends = match (&inputs.ends, without.is_empty()) {
        (Some(ends), _) => ends.clone(),
        (None, true) => OffsetsByPartition::new(),
        (None, false) => return Err(Lookup::Ends(without)),
    };
    let offset = |p: &TopicPartition| committed.get(p).map(|c| c.offset).or(ends.get(p).copied());
    let offsets = partitions.iter().filter_map(|p| Some((p.clone(), offset(p)?))).collect();
    Ok(Plan { offsets, ..Plan::default() })
}
