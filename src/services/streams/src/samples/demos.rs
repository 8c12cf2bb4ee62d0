//! The topologies of Kafka's `WordCountDemo` and `PipeDemo`.

use super::{SampleError, Settings};
use crate::{
    dsl::{Consumed, Grouped, Materialized, Produced, StreamsBuilder},
    processor::{Exception, Serde, Value},
};

const INPUT_TOPIC: &str = "streams-plaintext-input";

pub(super) fn word_count(builder: &StreamsBuilder, _: Settings<'_>) -> Result<(), SampleError> {
    builder
        .stream(INPUT_TOPIC, Consumed::default())
        .flat_map_values(|_, line| Ok(split_words(&line.as_str().ok_or_else(null_line)?.to_lowercase())))
        .group_by(|_, word| Ok(word.clone()), Grouped::default())
        .count(Materialized::default())
        .to_stream()
        .to("streams-wordcount-output", Produced::with(Serde::String, Serde::Long));
    Ok(())
}

pub(super) fn pipe(builder: &StreamsBuilder, _: Settings<'_>) -> Result<(), SampleError> {
    builder.stream(INPUT_TOPIC, Consumed::default()).to("streams-pipe-output", Produced::default());
    Ok(())
}

fn null_line() -> Exception {
    let message = r#"Cannot invoke "String.toLowerCase(java.util.Locale)" because "value" is null"#;
    Exception::new("java.lang.NullPointerException", message)
}

/// Java's `split("\\W+")`, which gives an empty word for an empty line and for a separator before the first word.
fn split_words(line: &str) -> Vec<Value> {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_';
    let mut words: Vec<Value> = line.split(is_separator).filter(|word| !word.is_empty()).map(Value::from).collect();
    if line.is_empty() || (line.starts_with(is_separator) && !words.is_empty()) {
        words.insert(0, Value::from(""));
    }
    words
}
