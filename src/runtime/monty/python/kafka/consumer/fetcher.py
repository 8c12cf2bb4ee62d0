"""Records, and offset lookups."""

from collections import namedtuple
from typing import Any

from _ottla import _call

from kafka._client import kafka_error, serialized_sizes
from kafka.structs import OffsetAndTimestamp

ConsumerRecord = namedtuple(
    "ConsumerRecord",
    "topic partition leader_epoch offset timestamp timestamp_type key value headers checksum serialized_key_size "
    "serialized_value_size serialized_header_size",
)


def _decode(row: Any, keys: Any, values: Any) -> Any:
    topic, partition, offset, key, value, headers, timestamp, timestamp_type, epoch = row
    headers = [tuple(header) for header in headers]
    sizes = serialized_sizes(key, value, headers)
    key, value = keys.apply(topic, headers, key), values.apply(topic, headers, value)
    return ConsumerRecord(topic, partition, epoch, offset, timestamp, timestamp_type, key, value, headers, None, *sizes)


def _list_offsets(brokers: Any, timestamps: dict[Any, int], timeout_ms: Any) -> dict[Any, Any]:
    """Asks each partition's leader for the first offset at or after a timestamp, and retries until the timeout."""
    config = brokers.config
    timeout_ms = config["request_timeout_ms"] if timeout_ms is None else timeout_ms
    failure = f"Failed to get offsets by timestamps in {timeout_ms} ms"
    deadline = _call("time.monotonic") + timeout_ms / 1000
    found: dict[Any, Any] = {}
    while True:
        names = list({key.topic for key in timestamps})
        topics = brokers.fetch_metadata(names, timeout_ms, failure, bool(config["allow_auto_create_topics"]))
        leaders = {(topic[1], row[1]): row[2] for topic in topics for row in topic[4]}
        for key, timestamp in timestamps.items():
            if key not in found and leaders.get(key, -1) >= 0:
                fields = (*key, timestamp, config["isolation_level"] == "read_committed")
                code, at, offset, epoch = brokers.request("list_offsets", fields, timeout_ms, failure, leaders[key])[0]
                if not code:
                    found[key] = OffsetAndTimestamp(offset, at, epoch) if offset >= 0 else None
        if len(found) == len(timestamps):
            return found
        _call("time.sleep", config["retry_backoff_ms"] / 1000)
        timeout_ms = (deadline - _call("time.monotonic")) * 1000
        if timeout_ms <= 0:
            raise kafka_error("KafkaTimeoutError", failure)
