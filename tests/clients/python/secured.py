"""confluent-kafka against the SASL_SSL listener at argv[1], with the example certificates in argv[2].

See tests/clients/README.md.
"""

import sys
import time

from confluent_kafka import Consumer, KafkaError, Producer

SERVER, CERTIFICATES = sys.argv[1:]
TOPIC = "python"
LIMIT_S = 120


def settings(user: str = "admin", password: str = "admin-secret", ca: str = "ca.crt") -> dict[str, object]:
    return {
        "bootstrap.servers": SERVER,
        "security.protocol": "SASL_SSL",
        "sasl.mechanism": "SCRAM-SHA-256",
        "sasl.username": user,
        "sasl.password": password,
        "ssl.ca.location": f"{CERTIFICATES}/{ca}",
        "log_level": 0,
    }


def send(config: dict[str, object], value: bytes) -> KafkaError | None:
    """Produces a record, and returns its delivery error or the first error of a connection."""
    results: list[KafkaError | None] = []
    producer = Producer({**config, "error_cb": results.append})
    producer.produce(TOPIC, value, on_delivery=lambda error, _: results.append(error))
    end = time.time() + LIMIT_S
    while not results and time.time() < end:
        producer.poll(0.1)
    producer.purge()
    return results[0]


# Larger than a TLS record, and than what a client may send before it has logged in.
VALUE = b"x" * 900_000
assert send(settings(), VALUE) is None
consumer = Consumer({**settings(), "group.id": "python", "auto.offset.reset": "earliest"})
consumer.subscribe([TOPIC])
message = consumer.poll(LIMIT_S)
assert message is not None and message.value() == VALUE, message and message.error()
consumer.close()

for config, expected in [
    (settings(password="wrong"), "invalid credentials"),
    (settings(ca="other-ca.crt"), "certificate verify failed"),
    (settings("guest", "guest-secret"), "Topic authorization failed"),
]:
    error = send(config, b"refused")
    assert expected in str(error), f"expected {expected!r}: {error}"
