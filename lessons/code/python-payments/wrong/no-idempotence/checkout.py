import json
import sys

from confluent_kafka import Producer

producer = Producer({
    "bootstrap.servers": "localhost:9092,localhost:9093,localhost:9094",
    "acks": "all",
    "message.timeout.ms": 0,  # never give up, so that no order is overtaken
    "partitioner": "murmur2_random",  # the same partitions as in Java
})
errors = []


def report(err, msg):
    if err is not None:
        errors.append(err)


with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        producer.produce(
            "payments",
            key=order["customer"],
            value=line.strip(),
            on_delivery=report,
        )
        producer.poll(0)

producer.flush()
if errors:
    sys.exit(f"{len(errors)} orders were not delivered: {errors[0]}")
