import json
import time

from confluent_kafka import Consumer, KafkaException, Producer
from ledger import DeclinedError, TemporaryError, charge

PERMANENT = (DeclinedError, ValueError, KeyError)


def process(value):
    order = json.loads(value)
    for attempt in range(5):
        try:
            return charge(order["id"], order["amount"], idempotency_key=order["id"])
        except TemporaryError:
            if attempt == 4:
                raise
            time.sleep(0.1 * 2**attempt)


def handle(messages):
    results = []
    for msg in messages:
        if msg.error():
            raise KafkaException(msg.error())
        try:
            process(msg.value())
        except PERMANENT as error:
            producer.produce(
                "orders-dead-letters",
                key=msg.key(),
                value=msg.value(),
                headers={"error": str(error)},
                on_delivery=lambda err, _: results.append(err),
            )
    producer.flush()
    for err in results:
        if err is not None:
            raise KafkaException(err)


producer = Producer({"bootstrap.servers": "localhost:9092"})
consumer = Consumer(
    {
        "bootstrap.servers": "localhost:9092",
        "group.id": "billing",
        "auto.offset.reset": "earliest",
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
        "enable.auto.commit": False,
    }
)
consumer.subscribe(["orders"])
try:
    while True:
        messages = consumer.consume(5, 1.0)
        if messages:
            handle(messages)
            consumer.commit(asynchronous=False)
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
