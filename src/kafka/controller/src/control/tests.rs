//! Compares controller requests with those captured from Kafka 2.8.2, and replays them into an image.

use super::*;
use crate::image::MetadataImage;
use crate::record::{Endpoint, MetadataRecord, Partition, PartitionChange, RegisterBroker, Topic, UnregisterBroker};
use ottla_wire::{
    java::uuid_from_text,
    zk::{Request, decode_request},
};
use uuid::Uuid;

/// The LeaderAndIsr request that broker 2 received after the topic `orders` was created on three brokers.
const LEADER_AND_ISR: &str = "0004000500000001000131000000000100000001000000000000003f0002076f726465727300ad79c0056b4a2f9aa3c0e8aab8df81040000\
     0000000000010000000100000000040000000100000002000000030000000004000000010000000200000003010101000000000100000001\
     0000000200000000040000000200000003000000010000000004000000020000000300000001010101000000000200000001000000030000\
     0000040000000300000001000000020000000004000000030000000100000002010101000004000000030a6c6f63616c686f737400002386\
     00000000010a6c6f63616c686f73740000238400000000020a6c6f63616c686f7374000023850000";
const UPDATE_METADATA: &str = "0006000700000002000131000000000100000001000000000000003f02076f726465727300ad79c0056b4a2f9aa3c0e8aab8df8104000000\
     0000000001000000010000000004000000010000000200000003000000000400000001000000020000000301000000000100000001000000\
     0200000000040000000200000003000000010000000004000000020000000300000001010000000002000000010000000300000000040000\
     000300000001000000020000000004000000030000000100000002010000040000000102000023840a6c6f63616c686f73740a504c41494e\
     5445585400000000000000000202000023850a6c6f63616c686f73740a504c41494e5445585400000000000000000302000023860a6c6f63\
     616c686f73740a504c41494e54455854000000000000";

fn decode_captured(hex: &str) -> Request {
    let digits: Vec<u8> = hex.bytes().map(|digit| (digit as char).to_digit(16).unwrap() as u8).collect();
    decode_request(&digits.chunks(2).map(|pair| pair[0] << 4 | pair[1]).collect()).unwrap().2
}

fn broker(broker_id: i32, broker_epoch: i64) -> MetadataRecord {
    let endpoint = Endpoint {
        name: "PLAINTEXT".to_owned(),
        host: "localhost".to_owned(),
        port: 9091 + broker_id as u16,
        security_protocol: 0,
    };
    MetadataRecord::RegisterBroker(RegisterBroker {
        broker_id,
        incarnation_id: Uuid::nil(),
        broker_epoch,
        endpoints: vec![endpoint],
        features: Vec::new(),
        rack: None,
        fenced: false,
        in_controlled_shutdown: false,
        log_dirs: Vec::new(),
    })
}

fn id() -> Uuid {
    uuid_from_text("AK15wAVrSi-ao8DoqrjfgQ").unwrap()
}

fn partition(partition_id: i32, replicas: &[i32]) -> MetadataRecord {
    let (replicas, leader) = (replicas.to_vec(), replicas[0]);
    MetadataRecord::Partition(Partition {
        partition_id,
        topic_id: id(),
        isr: replicas.clone(),
        replicas,
        leader,
        ..Partition::default()
    })
}

fn image_after(image: &MetadataImage, records: &[MetadataRecord]) -> MetadataImage {
    let mut image = image.clone();
    records.iter().for_each(|record| image.replay(0, record));
    image
}

/// The cluster's initial image, and the records that create `orders`.
fn cluster() -> (MetadataImage, Vec<MetadataRecord>) {
    let image = image_after(&MetadataImage::default(), &[broker(1, 0x19), broker(2, 0x3f), broker(3, 0x3d)]);
    let topic = MetadataRecord::Topic(Topic { name: "orders".to_owned(), topic_id: id() });
    let partitions = [partition(0, &[1, 2, 3]), partition(1, &[2, 3, 1]), partition(2, &[3, 1, 2])];
    (image, [topic].into_iter().chain(partitions).collect())
}

fn requests_for(broker: i32, requests: &BrokerRequests) -> Vec<Request> {
    requests.iter().filter(|(destination, _)| *destination == broker).map(|(_, request)| request.clone()).collect()
}

#[test]
fn new_topic_requests_match_kafka() {
    let (before, records) = cluster();
    let requests = requests_for_records(&before, &image_after(&before, &records), (1, 1), &records);
    let Request::LeaderAndIsr(mut leaders) = decode_captured(LEADER_AND_ISR) else { panic!("not LeaderAndIsr") };
    // Kafka sends a Scala set, in hash order.
    leaders.live_leaders.sort_by_key(|leader| leader.broker_id);
    assert_eq!(requests_for(2, &requests), [Request::LeaderAndIsr(leaders), decode_captured(UPDATE_METADATA)]);
    assert_eq!(requests.len(), 6);
}

/// Applies all requests addressed to `broker` to its image.
fn apply_requests(mut image: MetadataImage, broker: i32, requests: &BrokerRequests) -> MetadataImage {
    for request in requests_for(broker, requests) {
        let records = match &request {
            Request::LeaderAndIsr(request) => leader_and_isr_records(&image, request),
            Request::UpdateMetadata(request) => update_metadata_records(&image, request),
            _ => Vec::new(),
        };
        image = image_after(&image, &records);
    }
    image
}

fn assert_same_metadata(actual: &MetadataImage, expected: &MetadataImage) {
    assert_eq!(actual.topics().collect::<Vec<_>>(), expected.topics().collect::<Vec<_>>());
    assert!(actual.brokers().keys().eq(expected.brokers().keys()));
}

#[test]
fn broker_image_converges_to_controller_image() {
    let (before, records) = cluster();
    let controller = image_after(&before, &records);
    let broker_image = apply_requests(MetadataImage::default(), 3, &initial_requests(&controller, (1, 1), &[1, 2, 3]));
    assert_same_metadata(&broker_image, &controller);

    let unregistration = UnregisterBroker { broker_id: 2, broker_epoch: 0x3f };
    let change = |index, leader, isr: &[i32]| {
        let isr = Some(isr.to_vec());
        MetadataRecord::PartitionChange(PartitionChange { leader, isr, ..PartitionChange::new(id(), index) })
    };
    let steps = [
        vec![
            change(0, 1, &[1, 3]),
            change(1, 3, &[3, 1]),
            change(2, 3, &[3, 1]),
            MetadataRecord::UnregisterBroker(unregistration),
        ],
        vec![broker(2, 0x50)],
        vec![MetadataRecord::RemoveTopic { topic_id: id() }],
    ];
    let (mut controller, mut broker_image) = (controller, broker_image);
    for records in steps {
        let after = image_after(&controller, &records);
        broker_image = apply_requests(
            broker_image,
            3,
            &requests_for_records(&controller.affected_by(&records), &after, (1, 1), &records),
        );
        assert_same_metadata(&broker_image, &after);
        controller = after;
    }
    assert!(controller.topics().next().is_none());
}

#[test]
fn isr_shrink_sends_no_leader_and_isr() {
    let (before, records) = cluster();
    let before = image_after(&before, &records);
    let change = PartitionChange { isr: Some(vec![1, 2]), ..PartitionChange::new(id(), 0) };
    let records = [MetadataRecord::PartitionChange(change)];
    let requests = requests_for_records(&before, &image_after(&before, &records), (1, 1), &records);
    assert!(requests.len() == 3 && requests.iter().all(|(_, request)| matches!(request, Request::UpdateMetadata(_))));
}
