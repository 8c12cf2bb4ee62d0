import json

from confluent_kafka import Consumer, KafkaException
from ledger import charge

# A line that starts with # is a comment.
consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "billing",
    # Where to start without a committed offset.
    "auto.offset.reset": "earliest",
    # This program decides when to commit.
    "enable.auto.commit": False,
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
})
consumer.subscribe(["orders"])

try:
    while True:
        # Wait up to one second for a record.
        msg = consumer.poll(1.0)
        if msg is None:
            continue
        if msg.error():
            raise KafkaException(msg.error())
        order = json.loads(msg.value())
        charge(order["id"], order["amount"])
except KeyboardInterrupt:
    # Ctrl-C ends the loop.
    pass
finally:
    consumer.close()
