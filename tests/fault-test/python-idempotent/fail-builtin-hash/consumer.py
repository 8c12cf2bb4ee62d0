import json

from confluent_kafka import Consumer, KafkaException, TopicPartition
from ledger import charge

CONFIG = {
    "bootstrap.servers": "localhost:9092",
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
    "enable.auto.commit": False,
}


def process(messages):
    done = {}
    for msg in messages:
        if msg.error():
            raise KafkaException(msg.error())
        order = json.loads(msg.value())
        charge(order["id"], order["amount"], idempotency_key=str(hash(order["id"])))
        done[msg.topic(), msg.partition()] = msg.offset() + 1
    return [TopicPartition(t, p, offset) for (t, p), offset in done.items()]


def main():
    consumer = Consumer(CONFIG)
    consumer.subscribe(["orders"])
    try:
        while True:
            offsets = process(consumer.consume(10, 1.0))
            if offsets:
                consumer.commit(offsets=offsets, asynchronous=False)
    except KeyboardInterrupt:
        pass
    finally:
        consumer.close()


if __name__ == "__main__":
    main()
