import json
import time

from confluent_kafka import Consumer, KafkaException, Producer
from ledger import DeclinedError, TemporaryError, charge

consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
})
producer = Producer({"bootstrap.servers": "localhost:9092"})


def process(order):
    for attempt in range(5):
        try:
            charge(order["id"], order["amount"], idempotency_key=order["id"])
            return
        except TemporaryError:
            if attempt == 4:
                raise
            print("Retrying", order["id"])
            time.sleep(0.1 * 2**attempt)


def dead_letter(msg, error):
    producer.produce(
        "orders-dead-letters",
        key=msg.key(),
        value=msg.value(),
        headers={"error": str(error)},
    )


consumer.subscribe(["orders"])

try:
    while True:
        msg = consumer.poll(1.0)
        if msg is None:
            continue
        if msg.error():
            raise KafkaException(msg.error())
        process(json.loads(msg.value()))
        consumer.commit(message=msg, asynchronous=False)
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
