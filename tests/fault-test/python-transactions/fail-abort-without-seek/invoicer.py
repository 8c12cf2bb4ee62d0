import json

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition


def retry(call, *args):
    while True:
        try:
            return call(*args)
        except KafkaException as error:
            if not error.args[0].retriable():
                raise


class Invoicer:
    def __init__(self, consumer):
        self.consumer = consumer
        self.producer = Producer({"bootstrap.servers": "localhost:9092", "transactional.id": "invoicer-1"})
        retry(self.producer.init_transactions, 10)

    def handle(self, msg):
        order = json.loads(msg.value())
        invoice = {"id": order["id"], "total": order["amount"]}
        offsets = [TopicPartition(msg.topic(), msg.partition(), msg.offset() + 1)]
        self.producer.begin_transaction()
        try:
            self.producer.produce("invoices", key=msg.key(), value=json.dumps(invoice))
            retry(self.producer.send_offsets_to_transaction, offsets, self.consumer.consumer_group_metadata())
            retry(self.producer.commit_transaction, 10)
        except KafkaException as error:
            if not error.args[0].txn_requires_abort():
                raise
            retry(self.producer.abort_transaction, 10)
            print("Aborted:", error)


consumer = Consumer(
    {
        "bootstrap.servers": "localhost:9092",
        "group.id": "invoicing",
        "auto.offset.reset": "earliest",
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
        "enable.auto.commit": False,
    }
)
invoicer = Invoicer(consumer)
consumer.subscribe(["orders"])
try:
    while True:
        msg = consumer.poll(1.0)
        if msg is None:
            continue
        if msg.error():
            raise KafkaException(msg.error())
        invoicer.handle(msg)
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
