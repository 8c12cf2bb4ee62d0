import json

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition

consumer = KafkaConsumer(
    "orders",
    bootstrap_servers="localhost:9092",
    group_id="invoicing",
    auto_offset_reset="earliest",
    enable_auto_commit=False,
    session_timeout_ms=6000,
    heartbeat_interval_ms=1000,
    isolation_level="read_committed",
)
producer = KafkaProducer(bootstrap_servers="localhost:9092", transactional_id="invoicer-1")
producer.init_transactions()

try:
    for message in consumer:
        order = json.loads(message.value)
        invoice = {"id": order["id"], "total": order["amount"]}
        producer.begin_transaction()
        producer.send("invoices", json.dumps(invoice).encode(), message.key)
        offsets = {TopicPartition(message.topic, message.partition): OffsetAndMetadata(message.offset + 1)}
        producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
        producer.commit_transaction()
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
