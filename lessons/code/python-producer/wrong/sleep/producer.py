import json
import time

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": "localhost:9092"})

with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        producer.produce(
            "orders", key=order["customer"], value=line.strip()
        )

time.sleep(1)
print("Done")
