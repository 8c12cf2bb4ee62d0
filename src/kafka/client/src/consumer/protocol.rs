//! Encodes and decodes the subscriptions and assignments in JoinGroup and SyncGroup: Kafka's `ConsumerProtocol` version 3,
//! prefixed with the version number.

use super::assignor::{Assignor, MemberSubscription};
use crate::TopicPartition;
use bytes::{Buf, BufMut, Bytes, BytesMut};
use ottla_collections::OrderedMap;
use ottla_wire::{
    Encodable,
    messages::consumer_protocol_assignment::TopicPartition as AssignedTopic,
    messages::consumer_protocol_subscription::TopicPartition as OwnedTopic,
    messages::{ConsumerProtocolAssignment, ConsumerProtocolSubscription},
    str_bytes, topic_name,
};

const VERSION: i16 = 3;

fn by_topic<'a>(partitions: impl IntoIterator<Item = &'a TopicPartition>) -> OrderedMap<&'a str, Vec<i32>> {
    let mut topics: OrderedMap<&str, Vec<i32>> = OrderedMap::new();
    for partition in partitions {
        topics.entry(&partition.topic).or_default().push(partition.partition);
    }
    topics
}

fn with_version(message: &impl Encodable) -> Bytes {
    let mut bytes = BytesMut::new();
    bytes.put_i16(VERSION);
    // Encoding fails if a string exceeds the protocol's limit. In that case, send only the version number.
    if message.encode(&mut bytes, VERSION).is_err() {
        bytes.truncate(2);
    }
    bytes.freeze()
}

/// The member's last assignment, which its assignor remembers across rebalances (`onAssignment`).
#[derive(Clone, Debug)]
pub(crate) struct LastAssignment {
    pub(crate) assignor: Assignor,
    pub(crate) partitions: Vec<TopicPartition>,
    pub(crate) generation: i32,
}

/// Encodes a member's subscription.
pub(crate) fn subscription(
    assignor: Assignor,
    topics: &[String],
    owned: &[TopicPartition],
    (generation, last): (i32, Option<&LastAssignment>),
    rack: &str,
) -> Bytes {
    let user_data = user_data(assignor, last.filter(|last| last.assignor == assignor));
    subscription_with(user_data, topics, owned, generation, rack)
}

/// Encodes a subscription with the given user data.
pub(super) fn subscription_with(
    user_data: Option<Bytes>,
    topics: &[String],
    owned: &[TopicPartition],
    generation: i32,
    rack: &str,
) -> Bytes {
    let owned_topics = by_topic(owned)
        .into_iter()
        .map(|(topic, partitions)| OwnedTopic::default().with_topic(topic_name(topic)).with_partitions(partitions));
    let message = ConsumerProtocolSubscription::default()
        .with_topics(topics.iter().map(|topic| str_bytes(topic)).collect())
        .with_user_data(user_data)
        .with_owned_partitions(owned_topics.collect())
        .with_generation_id(generation)
        .with_rack_id((!rack.is_empty()).then(|| str_bytes(rack)));
    with_version(&message)
}

/// Encodes the assignor's user data. `sticky` sends the last assignment, because the member has already revoked those
/// partitions. `cooperative-sticky` sends only that assignment's generation.
fn user_data(assignor: Assignor, last: Option<&LastAssignment>) -> Option<Bytes> {
    let mut bytes = BytesMut::new();
    match assignor {
        Assignor::Range | Assignor::RoundRobin => return None,
        Assignor::CooperativeSticky => bytes.put_i32(last.map_or(-1, |last| last.generation)),
        Assignor::Sticky => {
            let last = last?;
            let topics = by_topic(&last.partitions);
            bytes.put_i32(i32::try_from(topics.len()).unwrap_or(0));
            for (topic, partitions) in topics {
                bytes.put_i16(i16::try_from(topic.len()).unwrap_or(0));
                bytes.put_slice(topic.as_bytes());
                bytes.put_i32(i32::try_from(partitions.len()).unwrap_or(0));
                partitions.into_iter().for_each(|p| bytes.put_i32(p));
            }
            bytes.put_i32(last.generation);
        }
    }
    Some(bytes.freeze())
}

/// Decodes a subscription without interpreting its user data. Returns `None` if it is malformed.
pub(super) fn read_subscription_and_user_data(bytes: &Bytes) -> Option<(MemberSubscription, Option<Bytes>)> {
    let mut bytes = bytes.clone();
    let version = bytes.try_get_i16().ok()?;
    let topics = (0..read_array_len(&mut bytes)?).map(|_| read_string(&mut bytes)).collect::<Option<Vec<String>>>()?;
    let length = bytes.try_get_i32().ok()?;
    let user_data = if length < 0 { None } else { Some(read_bytes(&mut bytes, usize::try_from(length).ok()?)?) };
    let owned = if version >= 1 { read_partitions(&mut bytes)? } else { Vec::new() };
    let generation = if version >= 2 { bytes.try_get_i32().ok()? } else { -1 };
    Some((MemberSubscription { instance_id: None, topics, owned, generation }, user_data))
}

/// Decodes a subscription. Returns `None` if it is malformed.
pub(crate) fn read_subscription(assignor: Assignor, bytes: &Bytes) -> Option<MemberSubscription> {
    let (MemberSubscription { topics, mut owned, mut generation, .. }, user_data) =
        read_subscription_and_user_data(bytes)?;
    match (assignor, user_data) {
        (Assignor::CooperativeSticky, Some(mut data)) if data.remaining() >= 4 && generation < 0 => {
            generation = data.get_i32();
        }
        // An eager member has revoked all its partitions, so its previous assignment comes from the user data.
        (Assignor::Sticky, data) => {
            let mut data = data.unwrap_or_default();
            owned = read_partitions(&mut data).unwrap_or_default();
            generation = data.try_get_i32().unwrap_or(-1);
        }
        _ => {}
    }
    Some(MemberSubscription { instance_id: None, topics, owned, generation })
}

/// Reads an array length, and checks that at least two bytes remain per element.
fn read_array_len(bytes: &mut Bytes) -> Option<usize> {
    let count = usize::try_from(bytes.try_get_i32().ok()?).ok()?;
    (count <= bytes.remaining() / 2).then_some(count)
}

fn read_bytes(bytes: &mut Bytes, length: usize) -> Option<Bytes> {
    (bytes.remaining() >= length).then(|| bytes.split_to(length))
}

fn read_string(bytes: &mut Bytes) -> Option<String> {
    let length = usize::try_from(bytes.try_get_i16().ok()?).ok()?;
    String::from_utf8(read_bytes(bytes, length)?.to_vec()).ok()
}

fn read_partitions(bytes: &mut Bytes) -> Option<Vec<TopicPartition>> {
    let mut partitions = Vec::new();
    for _ in 0..read_array_len(bytes)? {
        let topic = read_string(bytes)?;
        for _ in 0..read_array_len(bytes)? {
            partitions.push(TopicPartition::new(topic.as_str(), bytes.try_get_i32().ok()?));
        }
    }
    Some(partitions)
}

/// Encodes a member's assignment.
pub(crate) fn assignment(partitions: &[TopicPartition]) -> Bytes {
    assignment_with(None, partitions)
}

/// Encodes an assignment with the given user data.
pub(super) fn assignment_with(user_data: Option<Bytes>, partitions: &[TopicPartition]) -> Bytes {
    let topics = by_topic(partitions)
        .into_iter()
        .map(|(topic, partitions)| AssignedTopic::default().with_topic(topic_name(topic)).with_partitions(partitions));
    with_version(
        &ConsumerProtocolAssignment::default().with_assigned_partitions(topics.collect()).with_user_data(user_data),
    )
}

/// The owned partitions in a JoinGroup subscription, or `None` if it is malformed.
pub fn owned_partitions(subscription: &Bytes) -> Option<Vec<TopicPartition>> {
    read_subscription(Assignor::Range, subscription).map(|subscription| subscription.owned)
}

/// The partitions in a SyncGroup assignment, or `None` if it is malformed.
pub fn assigned_partitions(assignment: &Bytes) -> Option<Vec<TopicPartition>> {
    read_assignment(assignment)
}

/// Decodes an assignment. Returns `None` if it is malformed.
pub(crate) fn read_assignment(bytes: &Bytes) -> Option<Vec<TopicPartition>> {
    let mut bytes = bytes.clone();
    bytes.try_get_i16().ok()?;
    read_partitions(&mut bytes)
}

/// The user data of an assignment, or `None` if it has none or is malformed.
pub(super) fn read_assignment_user_data(bytes: &Bytes) -> Option<Bytes> {
    let mut bytes = bytes.clone();
    bytes.try_get_i16().ok()?;
    read_partitions(&mut bytes)?;
    let length = usize::try_from(bytes.try_get_i32().ok()?).ok()?;
    read_bytes(&mut bytes, length)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subscriptions_round_trip() {
        let owned = vec![TopicPartition::new("a", 0), TopicPartition::new("b", 2)];
        for assignor in [Assignor::Range, Assignor::Sticky, Assignor::CooperativeSticky] {
            let last = LastAssignment { assignor, partitions: owned.clone(), generation: 7 };
            let bytes = subscription(assignor, &["a".into(), "b".into()], &owned, (7, Some(&last)), "");
            let decoded = read_subscription(assignor, &bytes).unwrap();
            assert_eq!((decoded.topics.len(), &decoded.owned, decoded.generation), (2, &owned, 7), "{assignor:?}");
            // An eager member owns no partitions when it rejoins. Only the sticky assignor remembers them.
            let bytes = subscription(assignor, &["a".into()], &[], (8, Some(&last)), "");
            let remembers = assignor == Assignor::Sticky;
            assert_eq!(read_subscription(assignor, &bytes).unwrap().owned == owned, remembers, "{assignor:?}");
        }
        assert_eq!(read_assignment(&assignment(&owned)).unwrap(), owned);
        assert!(read_assignment(&Bytes::from_static(b"\0")).is_none());
        for malformed in [&b"\0\x03junk"[..], b"\0\x03\x7f\xff\xff\xff", b"\0\x03\0\0\0\x01\x7f\xff"] {
            assert!(read_subscription(Assignor::Sticky, &Bytes::from_static(malformed)).is_none());
            assert!(read_assignment(&Bytes::from_static(malformed)).is_none());
        }
    }

    #[test]
    fn encoding_matches_kafka() {
        // Version 3, one topic "t", no user data, no owned partitions, generation -1, no rack.
        let bytes = subscription(Assignor::Range, &["t".into()], &[], (-1, None), "");
        let expected = b"\0\x03\0\0\0\x01\0\x01t\xff\xff\xff\xff\0\0\0\0\xff\xff\xff\xff\xff\xff";
        assert_eq!(&bytes[..], expected);
    }
}
