import json
import sys

from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers="localhost:9092",
    bootstrap_timeout_ms=300000,  # the default gives up during an outage of 30 seconds
    delivery_timeout_ms=8000,
    request_timeout_ms=2000,
)
failed = []

with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        future = producer.send("orders", line.strip().encode(), order["customer"].encode())
        future.add_errback(lambda order, error: failed.append(order), order)

producer.flush()
with open("failed.jsonl", "w") as file:
    for order in failed:
        file.write(json.dumps(order) + "\n")
sys.exit(1 if failed else 0)
