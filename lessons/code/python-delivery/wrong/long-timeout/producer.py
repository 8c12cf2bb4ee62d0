import json
import sys

from confluent_kafka import Producer

producer = Producer({
    "bootstrap.servers": "localhost:9092",
    "socket.timeout.ms": 2000,  # per request; the default is 1 minute
    "enable.idempotence": True,
})
failed = []


def report(err, msg):
    order = json.loads(msg.value())
    if err is not None:
        print(order["id"], "failed:", err.name())
        failed.append(order)
    else:
        print(order["id"], "is at offset", msg.offset())


with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        producer.produce(
            "orders",
            key=order["customer"],
            value=line.strip(),
        )
        producer.poll(0)

producer.flush()
with open("failed.jsonl", "w") as file:
    for order in failed:
        file.write(json.dumps(order) + "\n")
print(len(failed), "failures")
sys.exit(1 if failed else 0)
