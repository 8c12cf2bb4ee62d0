# Correct: checkout writes the file in one transaction, keyed by customer. Billing stores an offset only after
# its keyed charge.
import json
import sys

from confluent_kafka import Producer

producer = Producer(
    {
        "bootstrap.servers": "localhost:9092,localhost:9093,localhost:9094",
        "transactional.id": "checkout",
    }
)

errors = []


def report(err, msg):
    if err is not None:
        errors.append(err)


producer.init_transactions()
producer.begin_transaction()

with open("orders.jsonl") as orders:
    for line in orders:
        order = json.loads(line)
        producer.produce("payments", key=order["customer"], value=line.strip(), on_delivery=report)

producer.commit_transaction()
sys.exit(1 if errors else 0)
