//! Compares znodes with those written by Kafka 2.8.2 and 3.9.1, and tests the conversion of records to ZooKeeper writes.

use super::*;
use crate::image::{ConfigResource, MetadataImage};
use crate::record::{Endpoint, MetadataRecord, Partition, PartitionChange, Topic};
use ottla_wire::{KafkaVersion, java::uuid_from_text};

const BROKER: &str = r#"{"features":{},"listener_security_protocol_map":{"PLAINTEXT":"PLAINTEXT"},"endpoints":["PLAINTEXT://localhost:9092"],"jmx_port":-1,"port":9092,"host":"localhost","version":5,"timestamp":"1798082099014"}"#;
const TOPIC: &str = r#"{"partitions":{"0":[1,2,3],"1":[2,3,1],"2":[3,1,2]},"topic_id":"AK15wAVrSi-ao8DoqrjfgQ","adding_replicas":{},"removing_replicas":{},"version":3}"#;
const STATE: &str = r#"{"controller_epoch":1,"leader":3,"version":1,"leader_epoch":2,"isr":[3]}"#;
const CONFIG: &str =
    r#"{"version":1,"config":{"cleanup.policy":"delete","max.message.bytes":"2000000","retention.ms":"86400000"}}"#;

#[test]
fn znode_json_matches_kafka() {
    let endpoint = Endpoint { name: "PLAINTEXT".into(), host: "localhost".into(), port: 9092, security_protocol: 0 };
    let broker = BrokerNode { endpoints: vec![endpoint], rack: None };
    assert_eq!(broker.to_json(1_798_082_099_014), BROKER);
    assert_eq!(BrokerNode::from_json(BROKER.as_bytes()), Some(broker));

    let topic = TopicNode::from_json(TOPIC.as_bytes()).unwrap();
    assert_eq!((topic.to_json(), &topic.partitions[&1][..]), (TOPIC.to_owned(), &[2, 3, 1][..]));
    let state = PartitionNode::from_json(STATE.as_bytes()).unwrap();
    assert_eq!((state.to_json(), state.leader_epoch, &state.isr[..]), (STATE.to_owned(), 2, &[3][..]));

    let controller = r#"{"version":1,"brokerid":1,"timestamp":"1798082099932"}"#;
    assert_eq!(controller_json(KafkaVersion::V2_8, 1, 1_798_082_099_932), controller);
    assert_eq!(broker_of_controller(controller.as_bytes()), Some(1));
    let controller = r#"{"version":2,"brokerid":1,"timestamp":"1798082202346","kraftControllerEpoch":-1}"#;
    assert_eq!(controller_json(KafkaVersion::V3_9, 1, 1_798_082_202_346), controller);
    let ids = r#"{"version":1,"broker":2,"block_start":"2000","block_end":"2999"}"#;
    assert_eq!((producer_ids_json(2, 2000, 1000).as_str(), producer_ids(ids.as_bytes())), (ids, 3000));
    assert_eq!(cluster_json("kBh6PGuNQmaoESBYKn3uow"), r#"{"version":"1","id":"kBh6PGuNQmaoESBYKn3uow"}"#);
    assert_eq!(feature_json(KafkaVersion::V2_8), r#"{"features":{},"version":1,"status":1}"#);
}

#[test]
fn malformed_znodes_are_rejected() {
    for text in ["", "null", "[]", "{", r#"{"partitions":{"x":[1]}}"#, r#"{"partitions":[1],"isr":{}}"#] {
        let data = text.as_bytes();
        assert!(BrokerNode::from_json(data).is_none() && TopicNode::from_json(data).is_none(), "{text}");
        assert!(PartitionNode::from_json(data).is_none() && broker_of_controller(data).is_none(), "{text}");
        assert!(named_partitions(data).is_empty() && producer_ids(data) == 0, "{text}");
    }
}

#[test]
fn configs_track_their_znode() {
    let mut image = MetadataImage::default();
    let entity = Entity::parse("topics/orders").unwrap();
    let replay = |image: &mut MetadataImage, records: &[MetadataRecord]| {
        records.iter().for_each(|record| image.replay(0, record));
    };
    let records = config_records(&image, &entity, Some(CONFIG.as_bytes()));
    replay(&mut image, &records);
    let settings = image.configs(&ConfigResource::Topic("orders".into())).unwrap();
    assert_eq!((config_json(settings).as_str(), settings.len()), (CONFIG, 3));
    assert_eq!(config_records(&image, &entity, Some(CONFIG.as_bytes())), []);
    let updates = config_records(&image, &entity, Some(br#"{"version":1,"config":{"retention.ms":"5"}}"#));
    assert_eq!(updates.len(), 3);
    let change = Write::CreateNumbered {
        path: "/config/changes/config_change_".into(),
        data: r#"{"version":2,"entity_path":"topics/orders"}"#.into(),
    };
    let put = Write::Put {
        path: "/config/topics/orders".into(),
        data: r#"{"version":1,"config":{"retention.ms":"5"}}"#.into(),
    };
    assert_eq!(config_writes(&image, &updates, &[]), [put, change]);
    let removal = config_records(&image, &entity, None);
    replay(&mut image, &removal);
    assert_eq!(image.configs(&ConfigResource::Topic("orders".into())), None);
}

#[test]
fn quota_paths_round_trip() {
    let mut image = MetadataImage::default();
    for path in ["clients/app", "users/me", "users/me/clients/<default>", "ips/10.0.0.1", "users/<default>"] {
        let entity = Entity::parse(path).unwrap();
        assert_eq!(entity.path().as_deref(), Some(path));
        let records = config_records(&image, &entity, Some(br#"{"version":1,"config":{"producer_byte_rate":"1024"}}"#));
        records.iter().for_each(|record| image.replay(0, record));
    }
    assert_eq!(image.quotas().len(), 5);
    let quota_writes = config_writes(&MetadataImage::default(), &image.to_records(), &[]);
    assert_eq!(
        quota_writes
            .iter()
            .filter(|write| matches!(write, Write::Put { data, .. } if data.ends_with(r#""1024"}}"#)))
            .count(),
        5
    );
}

#[test]
fn records_convert_to_znode_writes() {
    let id = uuid_from_text("AK15wAVrSi-ao8DoqrjfgQ").unwrap();
    let partition = |partition_id, replicas: &[i32]| {
        let (replicas, leader) = (replicas.to_vec(), replicas[0]);
        let isr = replicas.clone();
        MetadataRecord::Partition(Partition {
            partition_id,
            topic_id: id,
            replicas,
            isr,
            leader,
            ..Partition::default()
        })
    };
    let topic = MetadataRecord::Topic(Topic { name: "orders".into(), topic_id: id });
    let records = [topic, partition(0, &[1, 2, 3]), partition(1, &[2, 3, 1]), partition(2, &[3, 1, 2])];
    let mut image = MetadataImage::default();
    let paths = |writes: &[Write]| writes.iter().map(|write| write.path().to_owned()).collect::<Vec<_>>();
    let created = admin_writes(&image, &records);
    assert_eq!(paths(&created), ["/config/topics/orders", "/brokers/topics/orders"]);
    assert_eq!(created[1], Write::Create { path: "/brokers/topics/orders".into(), data: Some(TOPIC.into()) });

    let writes = controller_writes(&image, 1, &records);
    let partition_path = |rest: &str| format!("/brokers/topics/orders/partitions{rest}");
    assert_eq!(paths(&writes), ["", "/0", "/1", "/2", "/0/state", "/1/state", "/2/state"].map(partition_path));
    records.iter().for_each(|record| image.replay(0, record));

    let change = PartitionChange { leader: 2, isr: Some(vec![2, 3]), ..PartitionChange::new(id, 0) };
    let data = r#"{"controller_epoch":4,"leader":2,"version":1,"leader_epoch":1,"isr":[2,3]}"#.to_owned();
    let set = Write::Set { path: partition_path("/0/state"), data, version: 0 };
    assert_eq!(controller_writes(&image, 4, &[MetadataRecord::PartitionChange(change)]), [set]);

    let removal = MetadataRecord::RemoveTopic { topic_id: id };
    let delete_marker = Write::Create { path: "/admin/delete_topics/orders".into(), data: None };
    assert_eq!(admin_writes(&image, std::slice::from_ref(&removal)), [delete_marker]);
    let deleted = paths(&controller_writes(&image, 1, &[removal]));
    assert_eq!((deleted.len(), deleted[0].as_str()), (10, "/brokers/topics/orders/partitions/0/state"));
    assert_eq!(admin_writes(&image, &[partition(3, &[1])]).len(), 1);
}
