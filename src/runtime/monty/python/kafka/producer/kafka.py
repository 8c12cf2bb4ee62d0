"""`KafkaProducer`."""

from typing import Any

from _ottla import _callback, _exit_functions

from kafka._client import NO_CLIENT, Brokers, ask, check_topic, kafka_error, offset_rows, serialized_sizes, to_seconds
from kafka._config import FOREVER, PRODUCER, engine_settings, read_config, refuse
from kafka.producer.future import FutureRecordMetadata, _deliver
from kafka.serializer import Serializer, _Codec
from kafka.structs import ConsumerGroupMetadata

_OPTIONS = {
    "allow_auto_create_topics": True,
    "key_serializer": None,
    "max_block_ms": 60000,
    "partitioner": None,
    "value_serializer": None,
}
# The library has no limit on buffered records, and `max_block_ms` is the timeout of single calls.
_UNLIMITED = {"buffer_memory": FOREVER, "max_block_ms": FOREVER, "metadata_max_idle_ms": FOREVER}
# The header of a batch, and the largest overhead of a record.
_OVERHEAD_BYTES = 61 + 21
_counts = {"producers": 0, "records": 0}


class KafkaProducer:
    def __init__(self, **configs: Any) -> None:
        config = self.config = read_config(configs, PRODUCER | _OPTIONS, True)
        self._keys = _Codec(config, "key_serializer", Serializer)
        self._values = _Codec(config, "value_serializer", Serializer)
        if config["client_id"] is None:
            _counts["producers"] += 1
            config["client_id"] = f"kafka-python-producer-{_counts['producers']}"
        _resolve_config(config, "enable_idempotence" in configs)
        brokers = Brokers(config)
        self._id = ask(NO_CLIENT, "producer.new", engine_settings(brokers, PRODUCER, _UNLIMITED), brokers.security)
        self._closed = self._is_closing = self._is_initialized = False
        _exit_functions.append(lambda: self._is_closing or self.close(1))

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        self.close()

    def __str__(self) -> str:
        return (
            f"<KafkaProducer client_id={self.config['client_id']} transactional_id={self.config['transactional_id']}>"
        )

    def send(
        self,
        topic: str,
        value: Any = None,
        key: Any = None,
        headers: Any = None,
        partition: Any = None,
        timestamp_ms: Any = None,
    ) -> FutureRecordMetadata:
        if self._closed:
            raise kafka_error("IllegalStateError", "KafkaProducer already closed!")
        if key is None and value is None:
            raise ValueError("Need at least one: key or value")
        headers = [] if headers is None else _checked_headers(headers)
        record = (self._keys.apply(topic, headers, key), self._values.apply(topic, headers, value), headers)
        for part, data in (("key", record[0]), ("value", record[1])):
            if data is not None and type(data) is not bytes:
                raise TypeError(f"Unsupported type for serialized {part}: {type(data)}")
        topic = getattr(topic, "_ot_value", topic)
        check_topic(topic)
        if partition is None and self.config["partitioner"] is not None:
            partition = self._choose_partition(topic, key, record[0], value, record[1])
        if partition is not None and partition < 0:
            raise ValueError("partition must be >= 0")
        _check_size(*record, self.config["max_request_size"])
        number = _counts["records"] = _counts["records"] + 1
        timeout = to_seconds(self.config["max_block_ms"])
        send_id = ask(self._id, "producer.produce", timeout, topic, *record, partition, timestamp_ms, number)
        return FutureRecordMetadata(number, self._id, send_id, topic, serialized_sizes(*record))

    def _choose_partition(self, topic: str, *record: Any) -> Any:
        from kafka.partitioner import Partitioner, _ClusterMetadata

        partitioner, cluster = self.config["partitioner"], _ClusterMetadata(topic, self._leaders(topic))
        arguments = record if isinstance(partitioner, Partitioner) else record[1:2]
        partition = _callback(partitioner.partition, topic, *arguments, cluster)
        if partition is None:
            raise ValueError(f"Partitioner did not assign a partition for topic {topic}!")
        return partition

    def _leaders(self, topic: str) -> Any:
        return ask(self._id, "producer.partitions_for", to_seconds(self.config["max_block_ms"]), topic)

    def partitions_for(self, topic: str) -> set[int]:
        check_topic(topic)
        return set(range(len(self._leaders(topic))))

    def flush(self, timeout: Any = None) -> None:
        is_flushed = self._closed or ask(self._id, "producer.flush", timeout)
        _deliver()
        if not is_flushed:
            raise kafka_error("KafkaTimeoutError", "Timeout waiting for future")

    def close(self, timeout: Any = None) -> None:
        self._is_closing = True
        if self._closed:
            return
        if timeout is not None and timeout < 0:
            raise ValueError(f"Invalid timeout: {timeout}")
        self.flush(timeout)
        # The callbacks may have sent more records.
        self.flush(timeout)
        ask(self._id, "producer.close")
        self._closed = True
        self._keys.close()
        self._values.close()

    def _transact(self, method: str, *args: Any) -> Any:
        if not self.config["transactional_id"]:
            raise kafka_error("IllegalStateError", "Transactional method invoked on a non-transactional producer.")
        return ask(self._id, "producer." + method, *args)

    def init_transactions(self) -> None:
        limit = self.config["max_block_ms"]
        self._is_initialized = self._is_initialized or self._transact("init_transactions", to_seconds(limit))
        if not self._is_initialized:
            raise kafka_error(
                "KafkaTimeoutError", f"Timeout expired while initializing transactional state in {limit} ms."
            )

    def begin_transaction(self) -> None:
        self._transact("begin_transaction")

    def send_offsets_to_transaction(self, offsets: Any, group_metadata: Any) -> None:
        group = ConsumerGroupMetadata(group_metadata) if isinstance(group_metadata, str) else group_metadata
        if not isinstance(group, ConsumerGroupMetadata):
            raise TypeError(
                "send_offsets_to_transaction expects group_metadata to be a ConsumerGroupMetadata or a group_id str, "
                f"got {type(group)}"
            )
        self._transact("send_offsets_to_transaction", None, offset_rows(offsets), list(group))

    def commit_transaction(self) -> None:
        self._transact("commit_transaction")
        _deliver()

    def abort_transaction(self) -> None:
        self._transact("abort_transaction")
        _deliver()

    def bootstrap_connected(self) -> bool:
        """In version 3 this is true only during the bootstrap, which the constructor waits for."""
        return False

    def metrics(self, raw: bool = False) -> None:
        refuse("KafkaProducer.metrics()")


def _resolve_config(config: dict[str, Any], is_idempotence_set: bool) -> None:
    """Checks the settings. One that conflicts with idempotence disables it, unless the program asked for it."""
    if config["acks"] == "all":
        config["acks"] = -1
    if not config["allow_auto_create_topics"]:
        refuse("allow_auto_create_topics=False in a producer")
    if config["compression_type"] not in (None, "gzip", "snappy", "lz4", "zstd"):
        raise ValueError(f"Not supported codec: {config['compression_type']}")
    in_flight = "max_in_flight_requests_per_connection"
    checks = {"acks": config["acks"] != -1, "retries": config["retries"] == 0, in_flight: config[in_flight] > 5}
    conflicts = ", ".join([f"{name}={config[name]}" for name in checks if checks[name]])
    problem = None
    if config["transactional_id"] and not config["enable_idempotence"]:
        problem = "Cannot set transactional_id without enable_idempotence."
    elif conflicts and config["enable_idempotence"] and (is_idempotence_set or config["transactional_id"]):
        problem = "enable_idempotence=True is incompatible with user-provided " + conflicts
    elif config["delivery_timeout_ms"] < config["linger_ms"] + config["request_timeout_ms"]:
        problem = "Must set delivery_timeout_ms higher than linger_ms + request_timeout_ms"
    if problem:
        raise kafka_error("KafkaConfigurationError", problem)
    config["enable_idempotence"] = bool(config["enable_idempotence"] and not conflicts)


def _checked_headers(headers: Any) -> Any:
    if not isinstance(headers, list):
        raise TypeError("headers must be list-type")
    for header in headers:
        if not isinstance(header, tuple) or [type(part) for part in header] != [str, bytes]:
            raise TypeError("All headers items must be (str, bytes) tuples")
    return headers


def _varint_size(number: int) -> int:
    return 1 if number < 64 else 1 + _varint_size(number >> 7)


def _check_size(key: Any, value: Any, headers: Any, limit: int) -> None:
    size = _OVERHEAD_BYTES + _varint_size(len(headers))
    for data in [key or b"", value or b""] + [part for name, text in headers for part in (name.encode(), text)]:
        size += _varint_size(len(data)) + len(data)
    if size > limit:
        raise kafka_error(
            "MessageSizeTooLargeError",
            f"The message is {size} bytes when serialized which is larger than the maximum request size you have "
            "configured with the max_request_size configuration",
        )
