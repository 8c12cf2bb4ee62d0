//! What helps against a cause, and how that is put into words for one client.

use crate::messages::msg;

/// A client library, or a family of libraries with the same settings and behaviour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Client {
    /// Kafka's Java client, and libraries that follow its settings.
    #[default]
    Java,
    /// Spring for Apache Kafka.
    Spring,
    /// librdkafka, kcat and confluent-kafka.
    Librdkafka,
    /// kafka-python, which spells Java's settings with underscores.
    KafkaPython,
}

impl Client {
    /// All of them.
    pub const ALL: [Client; 4] = [Client::Java, Client::Spring, Client::Librdkafka, Client::KafkaPython];
}

/// The owner of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub enum Scope {
    Producer,
    Consumer,
    Topic,
    Broker,
}

/// What a setting must become.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    /// This value.
    Is(&'static str),
    /// More than it is.
    Higher,
    /// Less than it is.
    Lower,
    /// Its default, because another value can defeat the fix or conflict with it.
    Unset,
}

/// A change of one setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// Whose setting it is.
    pub scope: Scope,
    /// Its name, with dots.
    pub name: &'static str,
    /// What it must become.
    pub value: Value,
}

/// A change of code or deployment that the sample applications can make, so that it can be run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Practice {
    /// The topic has three replicas.
    ThreeReplicas,
    /// The consumer commits after its work.
    CommitAfterWork,
    /// The consumer retries a failed record without a limit.
    RetryForever,
    /// Processing a record again has no effect.
    Idempotent,
    /// The group has enough consumers and partitions.
    MoreConsumers,
}

/// What helps against a cause. The default is that nothing needs to be done.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Fix {
    /// The settings to change, all together.
    pub changes: &'static [Change],
    /// What to do in code or operations, or what to know about the changes.
    pub words: &'static str,
    /// The part of `words` that can be run.
    pub practice: Option<Practice>,
}

impl Change {
    /// The setting as a client spells it, with its value if that is fixed.
    pub fn spelled_for(self, client: Client) -> String {
        let is_keyword = client == Client::KafkaPython && matches!(self.scope, Scope::Producer | Scope::Consumer);
        let name = if is_keyword { self.name.replace('.', "_") } else { self.name.to_owned() };
        match self.value {
            Value::Is("true") if is_keyword => format!("{name}=True"),
            Value::Is("false") if is_keyword => format!("{name}=False"),
            Value::Is(value) if is_keyword => format!("{name}='{value}'"),
            Value::Is(value) => format!("{name}={value}"),
            Value::Higher | Value::Lower | Value::Unset => name,
        }
    }

    fn action(self) -> &'static str {
        match self.value {
            Value::Is(_) => "set",
            Value::Higher => "raise",
            Value::Lower => "lower",
            Value::Unset => "unset",
        }
    }
}

impl Fix {
    /// The changes and the words, as sentences.
    pub fn describe(self, client: Client) -> String {
        let sentence = |changes: &[Change]| {
            let spelled = changes.iter().map(|change| change.spelled_for(client));
            let settings = spelled.reduce(|first, last| msg!(list, first, last)).unwrap_or_default();
            msg!(change, action = changes[0].action(), settings, scope = format!("{:?}", changes[0].scope))
        };
        let groups = self.changes.chunk_by(|a, b| (a.scope, a.action()) == (b.scope, b.action()));
        let mut sentences = Vec::from_iter(groups.map(sentence));
        if !self.words.is_empty() {
            sentences.push(self.words.to_owned());
        }
        sentences.join(" ")
    }
}

#[cfg(test)]
mod tests {
    use crate::{Client, Diagnosis};

    #[test]
    fn advice_names_the_settings_of_its_client() {
        for (diagnosis, client, start) in [
            (Diagnosis::ProducerRetry, Client::Java, "Set acks=all and enable.idempotence=true on the producer. Leave"),
            (Diagnosis::ProducerRetry, Client::KafkaPython, "Set acks='all' and enable_idempotence=True on the"),
            (Diagnosis::AcksOne, Client::KafkaPython, "Set acks='all' on the producer. Set min.insync.replicas=2 on"),
            (Diagnosis::Unassigned, Client::Spring, "Lower metadata.max.age.ms on the consumer."),
            (Diagnosis::Unassigned, Client::Librdkafka, "Lower topic.metadata.refresh.interval.ms on the consumer."),
        ] {
            let advice = diagnosis.advice(client);
            assert!(advice.starts_with(start), "{advice}");
        }
        assert_eq!(Diagnosis::Normal.advice(Client::Java), "");
    }
}
