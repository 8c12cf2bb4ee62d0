"""A correct at-least-once application. Each argument changes one thing about it, which can be a mistake."""

import fcntl
import hashlib
import itertools
import json
import os
import signal
import sys
import uuid
from pathlib import Path

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

STYLE = set(sys.argv[1:])
STATE = Path(os.environ["STATE"])
BROKERS = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
numbers = itertools.count()
decode = json.loads

if "avro" in STYLE:
    from confluent_kafka.schema_registry import SchemaRegistryClient
    from confluent_kafka.schema_registry.avro import AvroDeserializer

    decode = AvroDeserializer(SchemaRegistryClient({"url": os.environ["SCHEMA_REGISTRY_URL"]}))


def raise_error(error, _message):
    if error:
        raise KafkaException(error)


def output_key(key):
    if "hashed" in STYLE:
        return hashlib.sha256(key.encode()).hexdigest()
    if "random" in STYLE:
        return str(uuid.uuid4())
    return str(next(numbers)) if "counted" in STYLE else f"INVOICE/{key.upper()}"


def process(message):
    if message.value() is None and "blocks" not in STYLE:
        return
    key, order = message.key().decode(), decode(message.value())
    if ("filter" in STYLE and order["amount"] < 100) or ("remembers" in STYLE and key in STATE.read_text()):
        return
    if STYLE & {"database", "remembers"}:
        with STATE.open("a") as file:
            print(key, file=file)
    if "database" not in STYLE:
        producer.produce("invoices", "due", output_key(key), on_delivery=None if "unchecked" in STYLE else raise_error)
    if "slow" in STYLE:
        producer.flush()
        producer.poll(0.02)
    if "unchecked-receipts" in STYLE:
        producer.produce("receipts", "paid", key)


STATE.touch()
producer = Producer({**BROKERS, "acks": 0 if "acks-0" in STYLE else "all"})
consumer = Consumer(
    {
        **BROKERS,
        "group.id": "billing",
        "group.protocol": "consumer" if "new-protocol" in STYLE else "classic",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
    }
)
if "commit-at-exit" in STYLE:
    signal.signal(signal.SIGTERM, lambda *_: (consumer.commit(asynchronous=False), sys.exit()))
if "lock" in STYLE:
    fcntl.flock(os.open(STATE, os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
if "assign" in STYLE:
    consumer.assign([TopicPartition("orders", partition) for partition in range(3)])
else:
    consumer.subscribe(["payments" if "other-topic" in STYLE else "orders"])
messages = []
while True:
    messages += [message for message in consumer.consume(20, 0.1) if not message.error()]
    if len(messages) >= (21 if "full-batches" in STYLE else 1):
        if "commit-first" in STYLE:
            consumer.commit(asynchronous=False)
        while messages:
            process(messages.pop(0))
        producer.flush()
        if "commit-at-exit" in STYLE:
            # A new producer does not remember a refusal, so the application never exits.
            producer = Producer(BROKERS)
        elif "commit-first" not in STYLE:
            consumer.commit(asynchronous=False)
