"""Produces and consumes orders, with and without a broker failure."""

from contextlib import closing

import pytest
from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition
from ottla_server import Ottla

ORDERS = [f"order-{number}".encode() for number in range(200)]
TIMEOUT_S = 60


@pytest.fixture
def producer(bootstrap_servers: str) -> Producer:
    return Producer({"bootstrap.servers": bootstrap_servers, "acks": "all", "enable.idempotence": True})


def test_records_arrive_in_order(bootstrap_servers: str, producer: Producer, topic: str) -> None:
    produce(producer, topic, ORDERS)
    assert consume(bootstrap_servers, topic) == ORDERS


def test_killing_the_leader_loses_no_acknowledged_record(ottla: Ottla, producer: Producer, topic: str) -> None:
    produce(producer, topic, ORDERS[:100])

    leader = ottla.leader(topic, 0)
    ottla.control(f"kill {leader}")
    try:
        # The producer retries until the controller fences the broker and elects a new leader.
        produce(producer, topic, ORDERS[100:])
        assert ottla.leader(topic, 0) != leader
        assert consume(ottla.bootstrap_servers, topic) == ORDERS
    finally:
        ottla.control(f"start {leader}")
        ottla.control("wait healthy")


def produce(producer: Producer, topic: str, values: list[bytes]) -> None:
    """Produces the values and checks that each one is acknowledged."""
    errors: list[KafkaError | None] = []
    for value in values:
        producer.produce(topic, value, on_delivery=lambda error, _: errors.append(error))
    producer.flush(TIMEOUT_S)
    assert errors == [None] * len(values)


def consume(bootstrap_servers: str, topic: str) -> list[bytes | None]:
    """Reads partition 0 to its end, so that duplicates show."""
    consumer = Consumer(
        {
            "bootstrap.servers": bootstrap_servers,
            "group.id": topic,
            "enable.auto.commit": False,
            "enable.partition.eof": True,
        }
    )
    values: list[bytes | None] = []
    with closing(consumer):
        consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING)])
        while (message := consumer.poll(TIMEOUT_S)) is not None:
            if error := message.error():
                assert error.code() == KafkaError._PARTITION_EOF, error
                return values
            values.append(message.value())
    pytest.fail(f"Timed out at {len(values)} records of {topic}")
