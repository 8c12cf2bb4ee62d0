//! Tests against frames captured from real 2.8.2 and 3.9.1 brokers.

use super::*;
use crate::api::is_served_in_zk_mode;

/// Captured request frames, in hex.
#[rustfmt::skip]
const REQUESTS: &[&str] = &[
    "0004000500000002000131000000000100000001000000000000003d0002076f726465727300ad79c0056b4a2f9aa3c0e8aab8df81040000\
         0000000000010000000100000000040000000100000002000000030000000004000000010000000200000003010101000000000100000001\
         0000000200000000040000000200000003000000010000000004000000020000000300000001010101000000000200000001000000030000\
         0000040000000300000001000000020000000004000000030000000100000002010101000004000000030a6c6f63616c686f737400002386\
         00000000010a6c6f63616c686f73740000238400000000020a6c6f63616c686f7374000023850000",
    "0005000300000007000131000000000100000001000000000000003f0205676f6e6502000000000000000100000000",
    "000500030000000f000131000000000100000001000000000000003f02076f72646572730300000000000000000000000000020000000000\
         000000",
    "000600070000000900013100000000010000000100000000000000190205676f6e6555ed3efe883345d8905216260846a8f0020000000000\
         000001fffffffe000000000200000003000000000200000003010000040000000102000023840a6c6f63616c686f73740a504c41494e5445\
         585400000000000000000202000023850a6c6f63616c686f73740a504c41494e5445585400000000000000000302000023860a6c6f63616c\
         686f73740a504c41494e54455854000000000000",
    "0006000700000010000131000000000100000001000000000000001901030000000102000023840a6c6f63616c686f73740a504c41494e54\
         45585400000000000000000302000023860a6c6f63616c686f73740a504c41494e54455854000000000000",
    "00070003000000000001320000000002000000000000002e00",
    "00380000000000000001310000000001000000000000001902076f7264657273020000000000000001030000000100000002000000010000\
         00",
    "00040007000000020001310000000001000000000100000000000000190002076f7264657273a23191e8e65e470f95a8ba4e827a39860200\
         0000000000000100000002000000000300000002000000010000000003000000020000000101010100000002000000020a6c6f63616c686f\
         7374000023850000",
    "000600080000000a00013100000000010000000001000000000000001902076f7264657273a23191e8e65e470f95a8ba4e827a3986020000\
         000000000001000000010000000103000000010000000200000002030000000200000001010000030000000202000023850a6c6f63616c68\
         6f73740a504c41494e5445585400000000000000000102000023840a6c6f63616c686f73740a504c41494e54455854000000000000",
];

/// Captured response frames in hex, each with its API key and version.
#[rustfmt::skip]
const RESPONSES: &[(i16, i16, &str)] = &[
    (4, 5, "0000000600000002f6c6b7c66b2f48d19db2e351fba2f3330200000000000b000000"),
    (4, 5, "000000010000000200ad79c0056b4a2f9aa3c0e8aab8df81040000000200000000000001000000000000000000000000"),
    (5, 3, "0000000d00000003076f726465727300000000004a00076f726465727300000002004a0000"),
    (6, 7, "0000000200000000"),
    (7, 3, "000000000000000100"),
    (56, 0, "000000000000000000000002076f726465727302000000000000000000010000000103000000010000000200000002000000"),
    (4, 7, "0000000100000002a23191e8e65e470f95a8ba4e827a398602000000000000000000"),
];

fn bytes(hex: &str) -> Bytes {
    let digits: Vec<u8> = hex.bytes().map(|digit| (digit as char).to_digit(16).unwrap() as u8).collect();
    digits.chunks(2).map(|pair| pair[0] << 4 | pair[1]).collect()
}

#[test]
fn captured_requests_round_trip() {
    for hex in REQUESTS {
        let frame = bytes(hex);
        let (version, correlation_id, request) = decode_request(&frame).unwrap();
        let client = if matches!(request, Request::ControlledShutdown(_)) { "2" } else { "1" };
        assert_eq!(encode_request(version, correlation_id, client, &request), frame, "{request:?}");
        for end in 0..frame.len() {
            assert!(decode_request(&frame.slice(..end)).is_err(), "{end} bytes of {request:?}");
        }
    }
}

#[test]
fn captured_responses_round_trip() {
    for (api_key, version, hex) in RESPONSES {
        let frame = bytes(hex);
        let (correlation_id, response) = decode_response(*api_key, *version, &frame).unwrap();
        assert_eq!(encode_response(*version, correlation_id, &response), frame, "{response:?}");
        for end in 0..frame.len() {
            assert!(decode_response(*api_key, *version, &frame.slice(..end)).is_err(), "{end} bytes of {response:?}");
        }
    }
}

#[test]
fn fields_decode_to_expected_values() {
    let read = |index: usize| decode_request(&bytes(REQUESTS[index])).unwrap().2;
    let Request::LeaderAndIsr(request) = read(0) else { panic!("unexpected API") };
    assert_eq!((request.controller_id, request.controller_epoch, request.kind), (1, 1, 0));
    let partition = &request.topics[0].partitions[0];
    assert_eq!((&*request.topics[0].name, partition.replicas.len(), partition.is_new), ("orders", 3, true));
    assert_eq!(request.live_leaders[0].host, "localhost");
    let Request::UpdateMetadata(request) = read(3) else { panic!("unexpected API") };
    assert_eq!(request.topics[0].partitions[0].leader, -2);
    assert_eq!((&*request.live_brokers[0].endpoints[0].listener, request.live_brokers.len()), ("PLAINTEXT", 3));
    let Request::AlterIsr(request) = read(6) else { panic!("unexpected API") };
    let partition = &request.topics[0].partitions[0];
    assert_eq!((partition.leader_epoch, &partition.isr[..], partition.partition_epoch), (1, &[1, 2][..], 1));
}

#[test]
fn a_length_beyond_the_frame_is_refused() {
    let mut frame = bytes(REQUESTS[5]).to_vec();
    frame.truncate(8);
    frame.extend([0, 0, 255, 255, 255, 255, 15]);
    assert!(matches!(decode_request(&frame.into()), Err(WireError::Malformed { .. })));
}

#[test]
fn inter_broker_versions_are_advertised() {
    for kafka in [KafkaVersion::V2_8, KafkaVersion::V3_9] {
        for api_key in [4, 5, 6, 7] {
            let version = inter_broker_version(kafka, api_key).unwrap();
            assert!(is_served_in_zk_mode(kafka, api_key, version) && can_read(api_key, version));
        }
    }
    assert_eq!(
        (inter_broker_version(KafkaVersion::V3_9, 56), inter_broker_version(KafkaVersion::V4_3, 4)),
        (None, None)
    );
}
