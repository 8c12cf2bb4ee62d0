//! Copies unprocessable records to a dead-letter topic. A record counts as processed only once its copy is acknowledged.

use super::job::record_location;
use crate::apps::app::describe_error;
use ottla_client::{ConsumerRecord, Producer, ProducerEvent, ProducerRecord};
use ottla_java::{Clients, Tool};
use ottla_world::{Input, Time};

/// The producer for the dead-letter topic.
#[derive(Clone, Debug)]
pub(super) struct DeadLetters {
    producer: Producer,
    topic: String,
}

impl DeadLetters {
    pub(super) fn new(producer: Producer, topic: String) -> DeadLetters {
        DeadLetters { producer, topic }
    }

    /// Sends the record with added `error` and `from` headers.
    pub(super) fn write(&mut self, tool: &mut Tool<'_, '_>, record: &ConsumerRecord, reason: &str) {
        let mut headers = record.headers.clone();
        headers.push(("error".to_owned(), Some(reason.to_owned().into())));
        headers.push(("from".to_owned(), Some(record_location(record).into())));
        let dead_letter = ProducerRecord {
            topic: self.topic.clone(),
            key: record.key.clone(),
            value: record.value.clone(),
            headers,
            ..ProducerRecord::default()
        };
        self.producer.send(tool.cx, dead_letter);
    }

    /// Handles an input. When the send completes, returns the dead letter's location or the error.
    pub(super) fn handle(&mut self, tool: &mut Tool<'_, '_>, input: &Input) -> Option<Result<String, String>> {
        self.producer.handle(tool.cx, input);
        self.producer.poll(tool.cx);
        self.producer.take_log().iter().for_each(|line| tool.log(line));
        self.producer.take_events().pop().map(|event| match event {
            ProducerEvent::Delivered { topic, partition, offset, .. } => Ok(format!("{topic}-{partition}@{offset}")),
            ProducerEvent::Failed { error, .. } => Err(describe_error(&error)),
        })
    }

    pub(super) fn clients(&self) -> Clients<'_> {
        Clients::writing(&self.producer, &self.topic)
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        self.producer.next_wakeup()
    }
}
