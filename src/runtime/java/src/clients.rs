//! The Kafka clients inside a process, which the lab inspects.

use ottla_client::{Admin, Consumer, Producer, ShareConsumer};
use ottla_world::Time;

/// The client library that a program stands for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "these are the libraries' names")]
pub enum Library {
    #[default]
    Java,
    Spring,
    Librdkafka,
    KafkaPython,
}

/// A program's Kafka clients and the topics that it uses.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clients<'a> {
    /// The program's producer.
    pub producer: Option<&'a Producer>,
    /// The program's consumer.
    pub consumer: Option<&'a Consumer>,
    /// The program's share consumer.
    pub share_consumer: Option<&'a ShareConsumer>,
    /// The program's admin client.
    pub admin: Option<&'a Admin>,
    /// The topic to consume, even before the consumer subscribes.
    pub source: Option<&'a str>,
    /// The topic to produce to, even before the first send.
    pub target: Option<&'a str>,
    /// The library of its producer and consumer.
    pub library: Library,
    /// The producer's `partitioner`, if it is librdkafka's.
    pub partitioner: Option<&'static str>,
    /// Since when the service that the program calls for each record has not responded.
    pub awaits_service_since: Option<Time>,
}

impl<'a> Clients<'a> {
    /// A producer and its topic.
    pub fn writing(producer: &'a Producer, target: &'a str) -> Clients<'a> {
        Clients { producer: Some(producer), target: Some(target), ..Clients::default() }
    }

    /// A single consumer.
    pub fn reading(consumer: &'a Consumer) -> Clients<'a> {
        Clients { consumer: Some(consumer), ..Clients::default() }
    }

    /// Whether the program has or will create a Kafka client.
    pub fn has_clients(&self) -> bool {
        self.reads() || self.writes() || self.admin.is_some()
    }

    /// Whether the program consumes records.
    pub fn reads(&self) -> bool {
        self.consumer.is_some() || self.share_consumer.is_some() || self.source.is_some()
    }

    /// Whether the program produces records.
    pub fn writes(&self) -> bool {
        self.producer.is_some() || self.target.is_some()
    }
}
