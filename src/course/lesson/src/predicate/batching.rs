//! Predicates about the cost of producing, in requests and bytes. Two producers are compared only if they sent the same
//! number of records.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_collections::OrderedMap;
use serde::Deserialize;

/// A predicate about batching and compression.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum BatchingPredicate {
    /// For each of the `codecs`, `records` records were produced to topics whose names start with `measured`.
    CodecsMeasured {
        /// The name prefix of the measured topics.
        measured: String,
        /// The codecs, as `compression.type` names them.
        codecs: Vec<String>,
        /// The minimum number of records per codec.
        records: u32,
    },
    /// After that measurement, the newest records of `topic` use the codec with the fewest bytes per record.
    BestCodecChosen {
        /// The topic that must use the best codec.
        topic: String,
        /// The name prefix of the measured topics.
        measured: String,
        /// The codecs, as `compression.type` names them.
        codecs: Vec<String>,
        /// The minimum number of records per codec.
        records: u32,
    },
}

impl BatchingPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use BatchingPredicate as P;
        match self {
            P::CodecsMeasured { codecs, .. } => msg!(goal_holds_codecs_measured, codecs = codecs.join(", ")),
            P::BestCodecChosen { topic, .. } => msg!(goal_holds_best_codec_chosen, topic),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        match self {
            BatchingPredicate::CodecsMeasured { measured, codecs, records } => {
                facts.best_codec(measured, codecs, *records).map_or_else(Verdict::Missing, |_| Verdict::Done)
            }
            BatchingPredicate::BestCodecChosen { topic, measured, codecs, records } => facts
                .best_codec(measured, codecs, *records)
                .map_or_else(Verdict::Missing, |best| facts.uses_codec(topic, best)),
        }
    }
}

impl Facts<'_> {
    /// The codec with the fewest bytes per record. The error lists the codecs that have not been measured yet.
    fn best_codec(&self, topic_prefix: &str, codecs: &[String], records: u32) -> Result<&'static str, String> {
        let mut sizes: OrderedMap<&'static str, (u64, u64)> = OrderedMap::new();
        let topics = self.ledger.acknowledged_topics().into_iter().filter(|topic| topic.starts_with(topic_prefix));
        for batch in topics.flat_map(|topic| self.ledger.acknowledged(topic)) {
            let (record_count, bytes) = sizes.entry(batch.codec).or_default();
            *record_count += batch.records;
            *bytes += batch.bytes;
        }
        let is_measured =
            |codec: &&String| sizes.get(codec.as_str()).is_some_and(|(count, _)| *count >= u64::from(records));
        let missing: Vec<&str> = codecs.iter().filter(|codec| !is_measured(codec)).map(String::as_str).collect();
        if !missing.is_empty() {
            return Err(msg!(goal_codecs_unmeasured, count = records, codecs = missing.join(", ")));
        }
        let candidates = sizes.into_iter().filter(|(codec, _)| codecs.iter().any(|listed| listed == codec));
        let best = candidates.min_by(|(_, a), (_, b)| (a.1 * b.0).cmp(&(b.1 * a.0)));
        best.map(|(codec, _)| codec).ok_or_else(|| msg!(goal_no_codec_measured).to_owned())
    }

    fn uses_codec(&self, topic: &str, best: &str) -> Verdict {
        match self.ledger.acknowledged(topic).max_by_key(|batch| batch.at).map(|batch| batch.codec) {
            None => Verdict::Missing(msg!(goal_topic_empty, topic)),
            Some(codec) => done_if(codec == best, || msg!(goal_codec_not_best, topic, codec)),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    #[test]
    fn verdicts_before_and_after_the_steps() {
        let run = |linger: &str, codec: &str| {
            format!(
                "[1] kafka-producer-perf-test.sh --bootstrap-server localhost:9092 --topic t --num-records 40 --record-size 200 \
                 --throughput 20 --command-property linger.ms={linger} compression.type={codec}"
            )
        };
        let (unbatched, batched) = (run("0", "none"), run("1000", "gzip"));
        let create = "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t";
        let row = |when, before, after| Row { when, before, after };
        check(
            &[create, &unbatched, "@ sleep 2", &batched, "@ sleep 2"],
            &[
                row(
                    r#"{ best_codec_chosen = { topic = "t", measured = "t", codecs = ["none", "gzip"], records = 40 } }"#,
                    "These codecs have not been measured with 40 records yet: none, gzip.",
                    "done",
                ),
                row(
                    r#"{ best_codec_chosen = { topic = "t", measured = "t", codecs = ["none"], records = 40 } }"#,
                    "These codecs have not been measured with 40 records yet: none.",
                    "The newest records of t use gzip, but another codec compressed them better.",
                ),
                row(
                    r#"{ codecs_measured = { measured = "t", codecs = ["zstd"], records = 40 } }"#,
                    "These codecs have not been measured with 40 records yet: zstd.",
                    "These codecs have not been measured with 40 records yet: zstd.",
                ),
            ],
        );
    }
}
