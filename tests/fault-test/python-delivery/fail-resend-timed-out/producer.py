# Wrong: produces timed-out orders again. They may already be stored, and idempotence does not detect that.
import json
import sys

from confluent_kafka import Producer

producer = Producer(
    {
        "bootstrap.servers": "localhost:9092",
        "message.timeout.ms": 3000,
        "socket.timeout.ms": 2000,
        "enable.idempotence": True,
    }
)

failed = []


def report(err, msg):
    if err is not None:
        print(err)
        failed.append(json.loads(msg.value()))


with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        producer.produce("orders", key=order["customer"], value=line.strip(), on_delivery=report)

producer.flush()
again = list(failed)
failed.clear()
for order in again:
    producer.produce("orders", key=order["customer"], value=json.dumps(order), on_delivery=report)
producer.flush()

with open("failed.jsonl", "w") as file:
    for order in failed:
        file.write(json.dumps(order) + "\n")
print(len(failed), "failures")
sys.exit(1 if failed else 0)
