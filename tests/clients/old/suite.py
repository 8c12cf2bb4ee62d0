"""kafka-python with the protocol of Kafka 0.9 and 0.10, against the broker at argv[1]. See tests/clients/README.md."""

import sys
import time

from kafka import KafkaConsumer, KafkaProducer, TopicPartition
from kafka.errors import KafkaError

SERVER = sys.argv[1]
# Only for what never comes: a busy machine is slow.
LIMIT_S = 120
# Messages without timestamps, messages with them, and the first record batches.
VERSIONS = [(0, 9), (0, 10, 0), (0, 10, 2), (0, 11)]


def produce(version, topic, values, **settings):
    producer = KafkaProducer(bootstrap_servers=SERVER, api_version=version, acks="all", **settings)
    sent = [producer.send(topic, key=b"key", value=value.encode(), partition=0) for value in values]
    offsets = [one.get(LIMIT_S).offset for one in sent]
    producer.close()
    return offsets


def consumer(version, **settings):
    return KafkaConsumer(bootstrap_servers=SERVER, api_version=version, auto_offset_reset="earliest", **settings)


def read(reader, count):
    """The next records; fewer if they do not come in time."""
    records, end = [], time.time() + LIMIT_S
    while len(records) < count and time.time() < end:
        for batch in reader.poll(200).values():
            records += batch
    return records


def from_start(version, topic, count):
    reader, place = consumer(version), TopicPartition(topic, 0)
    reader.assign([place])
    reader.seek_to_beginning(place)
    records = read(reader, count)
    reader.close()
    return records


def check(found, wanted):
    assert found == wanted, f"{found!r} instead of {wanted!r}"


def metadata(version, name):
    reader = consumer(version)
    reader.topics()
    check(sorted(broker.node_id for broker in reader._client.cluster.brokers()), [1, 2, 3])
    reader.close()


def codecs(version, name):
    wanted = []
    for codec in (None, "gzip"):
        produce(version, name, [f"{codec} " * 50] * 3, compression_type=codec)
        wanted += [f"{codec} " * 50] * 3
    check([record.value.decode() for record in from_start(version, name, 6)], wanted)


def consume(version, name):
    check(produce(version, name, ["a", "b", "c"]), [0, 1, 2])
    # Who is older reads what is newer, and the other way round.
    for reads in (VERSIONS[0], version, None):
        records = from_start(reads, name, 3)
        check(
            [(record.offset, record.key, record.value) for record in records],
            [(0, b"key", b"a"), (1, b"key", b"b"), (2, b"key", b"c")],
        )
        knows_time = reads != VERSIONS[0] and version != VERSIONS[0]
        check([(record.timestamp or -1) > 0 for record in records], [knows_time] * 3)


def commit(version, name):
    produce(version, name, [str(n) for n in range(10)])
    place = TopicPartition(name, 0)
    for count, wanted in ((4, ["0", "1", "2", "3"]), (6, ["4", "5", "6", "7", "8", "9"])):
        reader = consumer(version, group_id=name, enable_auto_commit=False, max_poll_records=count)
        reader.subscribe([name])
        check([record.value.decode() for record in read(reader, count)], wanted)
        reader.commit()
        check(reader.committed(place), reader.position(place))
        reader.close()


for name, capability in [("metadata", metadata), ("codecs", codecs), ("consume", consume), ("commit", commit)]:
    try:
        for version in VERSIONS:
            capability(version, f"old-{name}-{'.'.join(map(str, version))}")
        print(f"ok {name}", flush=True)
    except (AssertionError, KafkaError) as error:
        print(f"FAIL {name}: {version} {type(error).__name__} {error}", flush=True)
