"""A consumer whose first argument says what it does with a record. Further arguments change how it consumes."""

import json
import os
import socket
import sqlite3
import struct
import sys
import threading
import time
from pathlib import Path

from confluent_kafka import Consumer, Producer, TopicPartition

STYLE = set(sys.argv[2:])
STATE = Path(os.environ["STATE"])
BROKERS = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
OUTPUT_BROKERS = {"bootstrap.servers": os.environ["STAGING"]} if "own-address" in STYLE else BROKERS
producer = Producer({**OUTPUT_BROKERS, "enable.idempotence": "unchecked" not in STYLE, "linger.ms": 0})


def send(key, value, headers=None):
    def check(error, _message):
        if error and "unchecked" not in STYLE:
            os._exit(1)

    producer.produce("invoices", value, key, headers=headers, on_delivery=check)
    if "unchecked" not in STYLE:
        producer.flush()


def relay(message, _order):
    send(message.key(), "due")


def stamp(_message, order):
    send(None, json.dumps({"invoice": {"amount": order["amount"], "at": time.time()}}))


def read_long(message, _order):
    send(struct.pack(">q", *struct.unpack(">q", message.key())), "due")


def log(message, _order):
    print("billed", message.key().decode())


def store(message, _order):
    if "instant" not in STYLE:
        time.sleep(0.002 if "quick" in STYLE else 0.01)
    elif "sleeps-in-test" in STYLE and "OTTLA_INSTANCE" in os.environ:
        time.sleep(0.02)
    start = time.monotonic()
    while STATE.with_suffix(".down").exists():
        if "skips-errors" in STYLE or ("gives-up" in STYLE and time.monotonic() > start + 3):
            return
        time.sleep(0.1)
    with STATE.open("ab") as file:
        file.write(message.key() + b"\n")


def count(message, order):
    if "additive" in STYLE:
        order["id"] = os.urandom(8)
    totals.execute("INSERT OR IGNORE INTO orders VALUES (:id, :customer)", order)
    [(total,)] = totals.execute("SELECT count(*) FROM orders WHERE customer = :customer", order)
    send(order["customer"], str(total), {"source": message.key()} if "header" in STYLE else None)


def generate():
    own = Producer(BROKERS)
    while True:
        own.produce("orders", "{}", "demo")
        own.poll(0)
        time.sleep(0.2)


handle = {"relay": relay, "stamp": stamp, "long": read_long, "log": log, "store": store, "count": count}[sys.argv[1]]
if handle is count:
    totals = sqlite3.connect(":memory:" if "forgets" in STYLE else STATE, isolation_level=None)
    totals.execute("PRAGMA synchronous=OFF")
    totals.execute("CREATE TABLE IF NOT EXISTS orders (id PRIMARY KEY, customer)")
if "generator" in STYLE:
    threading.Thread(target=generate, daemon=True).start()
if "reads-stdin" in STYLE:
    threading.Thread(target=lambda: (sys.stdin.readline(), os._exit(0)), daemon=True).start()
if "own-socket" in STYLE:
    lock = socket.socket(socket.AF_UNIX)
    lock.bind(f"\0ottla-{os.environ['OTTLA_TEST_PID']}-{os.environ['OTTLA_INSTANCE']}")
commits_itself = not STYLE & {"auto-commit", "no-group"}
consumer = Consumer(
    {
        **BROKERS,
        "group.id": "billing",
        "auto.offset.reset": "latest" if "latest" in STYLE else "earliest",
        "enable.auto.commit": "auto-commit" in STYLE,
        "auto.commit.interval.ms": 2000,
        "enable.auto.offset.store": "stores-offsets" not in STYLE,
    }
)
if "no-group" in STYLE:
    consumer.assign([TopicPartition("orders", partition) for partition in range(3)])
else:
    consumer.subscribe(["orders"])
batch_size = 100 if STYLE & {"gives-up", "quick"} else 20 if commits_itself else 1
while True:
    messages = [message for message in consumer.consume(batch_size, 0.1) if not message.error()]
    if messages and "commit-first" in STYLE:
        consumer.commit(asynchronous=False)
    for message in messages:
        if message.value() is not None:
            handle(message, json.loads(message.value()))
        if "stores-offsets" in STYLE:
            consumer.store_offsets(message)
    if messages and commits_itself and "commit-first" not in STYLE:
        consumer.commit(asynchronous=False)
