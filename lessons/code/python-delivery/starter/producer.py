import json
import sys

from confluent_kafka import Producer

producer = Producer({
    "bootstrap.servers": "localhost:9092",
    "message.timeout.ms": 8000,  # the default is 5 minutes
    "socket.timeout.ms": 2000,  # per request; the default is 1 minute
})
failed = []


def report(err, msg):
    pass  # TODO: report the outcome


with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        producer.produce(
            "orders",
            key=order["customer"],
            value=line.strip(),
            # TODO: pass the callback
        )
        producer.poll(0)

producer.flush()
with open("failed.jsonl", "w") as file:
    for order in failed:
        file.write(json.dumps(order) + "\n")
print(len(failed), "failures")
sys.exit(1 if failed else 0)
