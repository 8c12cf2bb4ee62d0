import json

from confluent_kafka import Consumer, KafkaException
from search import index

consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "indexer",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
})
consumer.subscribe(["tweets"])

try:
    while True:
        messages = consumer.consume(num_messages=50, timeout=1.0)
        if not messages:
            continue
        print("batch of", len(messages))
        for msg in messages:
            if msg.error():
                raise KafkaException(msg.error())
            post = json.loads(msg.value())
            if post["lang"] == "en":
                index(post, id=post["author"])
        consumer.commit(asynchronous=False)
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
