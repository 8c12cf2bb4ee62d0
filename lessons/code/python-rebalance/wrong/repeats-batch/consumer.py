import json
import signal

from confluent_kafka import Consumer, KafkaException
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
    if batch:
        for order in batch:
            charge(order["id"], order["amount"])
        consumer.commit(asynchronous=False)
        print("Charged", [order["id"] for order in batch])
        batch.clear()


def on_revoke(consumer, partitions):
    finish_batch()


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
            batch.append(json.loads(msg.value()))
        if msg is None or len(batch) >= 5:
            finish_batch()
    finish_batch()
finally:
    consumer.close()
