import json

from kafka import KafkaConsumer
from ledger import charge

consumer = KafkaConsumer(
    "payments",
    bootstrap_servers=["localhost:9092", "localhost:9093", "localhost:9094"],
    group_id="billing",
    auto_offset_reset="earliest",
    enable_auto_commit=False,
    session_timeout_ms=6000,
    heartbeat_interval_ms=1000,
)

try:
    for message in consumer:
        order = json.loads(message.value)
        charge(order["id"], order["amount"], customer=order["customer"], idempotency_key=order["id"])
        consumer.commit()
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
