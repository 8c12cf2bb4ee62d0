import json
import sys

from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers=["localhost:9092", "localhost:9093", "localhost:9094"],
    delivery_timeout_ms=float("inf"),
)
failed = []

with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        future = producer.send("payments", line.strip().encode(), order["customer"].encode())
        future.add_errback(lambda order, error: failed.append(order), order)

producer.flush()
sys.exit(1 if failed else 0)
