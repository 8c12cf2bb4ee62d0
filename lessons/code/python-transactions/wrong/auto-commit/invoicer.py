import json

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "invoicing",
    "auto.offset.reset": "earliest",
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
})
producer = Producer({
    "bootstrap.servers": "localhost:9092",
    "transactional.id": "invoicer-1",
})
producer.init_transactions()
consumer.subscribe(["orders"])

try:
    while True:
        msg = consumer.poll(1.0)
        if msg is None:
            continue
        if msg.error():
            raise KafkaException(msg.error())
        order = json.loads(msg.value())
        invoice = {"id": order["id"], "total": order["amount"]}
        producer.begin_transaction()
        producer.produce("invoices", key=msg.key(), value=json.dumps(invoice))
        position = TopicPartition(msg.topic(), msg.partition(), msg.offset() + 1)
        group = consumer.consumer_group_metadata()
        producer.send_offsets_to_transaction([position], group)
        producer.commit_transaction()
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
