//! Recognizes the application's Kafka client, so that advice names settings as that client spells them.

use bytes::Bytes;
use ottla_wire::{ApiKey, RequestKind, decode_request, peek_api};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Library {
    Java,
    /// Also its bindings for Python, Go and JavaScript, whose settings have the same names.
    Librdkafka,
    DotNet,
    /// kafka-python and aiokafka.
    Python,
    KafkaJs,
    Sarama,
    /// Goka, which is built on Sarama.
    Goka,
    KafkaGo,
    FranzGo,
}

/// The settings that [`Library::spell`] translates, as Java spells them.
const SETTINGS: [&str; 4] =
    ["auto.offset.reset=earliest", "acks=all", "enable.idempotence=true", "enable.auto.offset.store=false"];

/// Parts of a software name, a default client ID or an assignor's name. The first match counts.
const SIGNS: [(&str, Library); 13] = [
    ("apache-kafka-java", Library::Java),
    ("confluent-kafka-dotnet", Library::DotNet),
    ("confluent-kafka", Library::Librdkafka),
    ("rdkafka", Library::Librdkafka),
    ("kafka-python", Library::Python),
    ("aiokafka", Library::Python),
    ("faststream", Library::Python),
    ("kafkajs", Library::KafkaJs),
    ("RoundRobinAssigner", Library::KafkaJs),
    ("copartition", Library::Goka),
    ("sarama", Library::Sarama),
    ("segmentio/kafka-go", Library::KafkaGo),
    ("kgo", Library::FranzGo),
];

impl Library {
    /// The library that has sent a request, if the request shows it.
    pub(crate) fn of_request(frame: &Bytes) -> Option<Library> {
        let api = ApiKey::try_from(peek_api(frame)?.0).ok()?;
        let request = matches!(api, ApiKey::ApiVersions | ApiKey::Metadata | ApiKey::JoinGroup)
            .then(|| decode_request(frame).ok())??;
        let name = match request.body {
            RequestKind::ApiVersions(r) => r.client_software_name.to_string(),
            RequestKind::JoinGroup(r) => r.protocols.first().map(|it| it.name.to_string()).unwrap_or_default(),
            _ => String::new(),
        };
        let client_id = request.client_id.unwrap_or_default();
        // A short sign could be part of any client ID.
        let has = |sign: &str| name.contains(sign) || client_id == sign || (sign.len() > 6 && client_id.contains(sign));
        SIGNS.iter().find(|(sign, _)| has(sign)).map(|(_, library)| *library)
    }

    /// The library's own form of a `NAME=VALUE`. Returns `None` if it has none, or if the table of causes spells it.
    pub(crate) fn spell(self, setting: &str) -> Option<&'static str> {
        let names: &[&str] = match self {
            Library::Java | Library::Librdkafka | Library::Python => &[],
            Library::DotNet => &[
                "AutoOffsetReset = AutoOffsetReset.Earliest",
                "Acks = Acks.All",
                "EnableIdempotence = true",
                "EnableAutoOffsetStore = false",
            ],
            Library::KafkaJs => &["fromBeginning: true", "acks: -1", "idempotent: true"],
            Library::Sarama | Library::Goka => &[
                "Consumer.Offsets.Initial = sarama.OffsetOldest",
                "Producer.RequiredAcks = sarama.WaitForAll",
                "Producer.Idempotent = true",
            ],
            Library::KafkaGo => &["StartOffset: kafka.FirstOffset", "RequiredAcks: kafka.RequireAll"],
            Library::FranzGo => {
                &["kgo.ConsumeResetOffset(kgo.NewOffset().AtStart())", "kgo.RequiredAcks(kgo.AllISRAcks())"]
            }
        };
        names.get(SETTINGS.iter().position(|known| *known == setting)?).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_wire::{
        encode_request,
        messages::{JoinGroupRequest, join_group_request::JoinGroupRequestProtocol},
        str_bytes,
    };

    #[test]
    fn a_library_is_recognized_by_its_assignor_or_its_default_client_id() {
        for (client_id, assignor, expected) in [
            ("sarama", "copartition", Some(Library::Goka)),
            ("sarama", "range", Some(Library::Sarama)),
            ("billing", "RoundRobinAssigner", Some(Library::KafkaJs)),
            ("aiokafka-0.14.0", "roundrobin", Some(Library::Python)),
            ("pkgo-billing", "range", None),
        ] {
            let protocol = JoinGroupRequestProtocol::default().with_name(str_bytes(assignor));
            let request = JoinGroupRequest::default().with_protocols(vec![protocol]).into();
            let frame = encode_request(5, 0, Some(client_id), &request).unwrap();
            assert_eq!(Library::of_request(&frame), expected, "{client_id}");
        }
    }
}
