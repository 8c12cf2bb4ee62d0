# Wrong: skipping the commit does not redeliver a record. If the failed charge had no effect, the order is lost.
import json

from confluent_kafka import Consumer, KafkaException
from ledger import TemporaryError, charge

consumer = Consumer(
    {
        "bootstrap.servers": "localhost:9092",
        "group.id": "billing",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
    }
)

consumer.subscribe(["orders"])

try:
    while True:
        msg = consumer.poll(1.0)
        if msg is None:
            continue
        if msg.error():
            raise KafkaException(msg.error())
        order = json.loads(msg.value())
        try:
            charge(order["id"], order["amount"], idempotency_key=order["id"])
        except TemporaryError:
            continue  # no commit, so Kafka will send it again
        consumer.commit(message=msg, asynchronous=False)
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
