import json
import signal

from confluent_kafka import Consumer, KafkaException, TopicPartition
from ledger import charge

consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
})
batch = []
running = True


def finish_batch():
    charged = {}
    try:
        for msg in batch:
            order = json.loads(msg.value())
            charge(order["id"], order["amount"])
            print("Charged", order["id"])
            charged[msg.partition()] = TopicPartition(msg.topic(), msg.partition(), msg.offset() + 1)
    finally:
        # After an exception, the program exits, and the rest is delivered again.
        batch.clear()
        if charged:
            consumer.commit(offsets=list(charged.values()), asynchronous=False)
            print("Committed")


def on_revoke(consumer, partitions):
    print("Revoked", [p.partition for p in partitions])
    # TODO


def on_lost(consumer, partitions):
    batch.clear()


def stop(signum, frame):
    global running
    running = False


signal.signal(signal.SIGINT, stop)
signal.signal(signal.SIGTERM, stop)
consumer.subscribe(["orders"], on_revoke=on_revoke, on_lost=on_lost)

try:
    while running:
        msg = consumer.poll(2.0)
        if msg is not None:
            if msg.error():
                raise KafkaException(msg.error())
            batch.append(msg)
        if msg is None or len(batch) >= 5:
            finish_batch()
    finish_batch()
finally:
    consumer.close()
