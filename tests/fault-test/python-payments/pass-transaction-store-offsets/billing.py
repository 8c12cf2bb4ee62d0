# Correct: checkout writes the file in one transaction, keyed by customer. Billing stores an offset only after
# its keyed charge.
import json
import random
import signal
import time

from confluent_kafka import Consumer, KafkaException
from ledger import TemporaryError, charge

CONFIG = {
    "bootstrap.servers": "localhost:9092,localhost:9093,localhost:9094",
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": True,
    "group.protocol": "consumer",
    "enable.auto.offset.store": False,
}


class Service:
    def __init__(self):
        self.running = True
        signal.signal(signal.SIGTERM, self.stop)
        signal.signal(signal.SIGINT, self.stop)

    def stop(self, signum, frame):
        self.running = False

    def handle(self, msg):
        order = json.loads(msg.value())
        while True:
            try:
                charge(order["id"], order["amount"], customer=order["customer"], idempotency_key=order["id"])
                break
            except TemporaryError:
                time.sleep(random.uniform(0.2, 0.6))

    def run(self):
        with Consumer(CONFIG) as consumer:
            consumer.subscribe(["payments"])
            while self.running:
                msg = consumer.poll(0.5)
                if msg is None:
                    continue
                if msg.error():
                    if msg.error().fatal():
                        raise KafkaException(msg.error())
                    print("Ignoring", msg.error())
                    continue
                self.handle(msg)
                try:
                    consumer.store_offsets(message=msg)
                except KafkaException as error:
                    print("Offset not saved:", error)


if __name__ == "__main__":
    Service().run()
