import json

from confluent_kafka import Consumer, KafkaException
from ledger import charge

consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "billing",
})
consumer.subscribe(["orders"])

try:
    while True:
        msg = consumer.poll(1.0)
        # TODO: check the result
        order = json.loads(msg.value())
        charge(order["id"], order["amount"])
        print("Charged", order["id"])
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
