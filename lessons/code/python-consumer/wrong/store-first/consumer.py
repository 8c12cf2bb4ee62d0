import json

from confluent_kafka import Consumer, KafkaException
from ledger import charge

consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "enable.auto.offset.store": False,
})
consumer.subscribe(["orders"])

try:
    while True:
        msg = consumer.poll(1.0)
        if msg is None:
            continue
        if msg.error():
            raise KafkaException(msg.error())
        consumer.store_offsets(message=msg)
        order = json.loads(msg.value())
        charge(order["id"], order["amount"])
        print("Charged", order["id"])
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
