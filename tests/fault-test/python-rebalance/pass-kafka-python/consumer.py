import json
import signal

from kafka import KafkaConsumer, OffsetAndMetadata
from ledger import charge

consumer = KafkaConsumer(
    "orders",
    bootstrap_servers="localhost:9092",
    group_id="billing",
    auto_offset_reset="earliest",
    enable_auto_commit=False,
    session_timeout_ms=6000,
    heartbeat_interval_ms=1000,
)
running = True


def stop(signum, frame):
    global running
    running = False


signal.signal(signal.SIGINT, stop)
signal.signal(signal.SIGTERM, stop)
while running:
    batch = consumer.poll(2000, max_records=5)
    for partition, messages in batch.items():
        for message in messages:
            order = json.loads(message.value)
            charge(order["id"], order["amount"])
            consumer.commit({partition: OffsetAndMetadata(message.offset + 1, "", -1)})
consumer.close()
