"""`Message` and `TopicPartition`, and the conversion of arguments for the engine."""

from typing import Any

from confluent_kafka._error import _error


class Message:
    """A consumed record, a delivery report or an error event."""

    def __init__(
        self,
        topic: str | None = None,
        partition: int | None = None,
        offset: int | None = None,
        key: Any = None,
        value: Any = None,
        headers: Any = None,
        error: Any = None,
        timestamp: tuple[int, int] = (0, 0),
        latency: float | None = None,
        leader_epoch: int | None = None,
    ) -> None:
        self._topic, self._key, self._value, self._headers, self._error = topic, key, value, headers, error
        self._details = (partition, offset, timestamp, latency, leader_epoch)

    def topic(self) -> str | None:
        return self._topic

    def partition(self) -> int | None:
        return self._details[0]

    def offset(self) -> int | None:
        return self._details[1]

    def key(self) -> Any:
        return self._key

    def value(self) -> Any:
        return self._value

    def headers(self) -> Any:
        return self._headers

    def error(self) -> Any:
        return self._error

    def timestamp(self) -> tuple[int, int]:
        return self._details[2]

    def latency(self) -> float | None:
        return self._details[3]

    def leader_epoch(self) -> int | None:
        return self._details[4]

    def set_topic(self, topic: str) -> None:
        self._topic = topic

    def set_key(self, key: Any) -> None:
        self._key = key

    def set_value(self, value: Any) -> None:
        self._value = value

    def set_headers(self, headers: Any) -> None:
        self._headers = headers

    def set_error(self, error: Any) -> None:
        self._error = error

    def __len__(self) -> int:
        return 0 if self._value is None else len(self._value)


class TopicPartition:
    """A partition, optionally with an offset. Two are equal if topic and partition are."""

    def __init__(
        self, topic: str, partition: int = -1, offset: int = -1001, metadata: str | None = None, leader_epoch: int = -1
    ) -> None:
        if not isinstance(topic, str):
            raise TypeError(f"argument 1 must be str, not {type(topic).__name__}")
        self.topic, self.partition, self.offset = topic, _integer(partition), _integer(offset)
        self.metadata = metadata
        self.leader_epoch = None if _integer(leader_epoch) < 0 else leader_epoch
        self.error: Any = None

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, TopicPartition) and self.topic == other.topic and self.partition == other.partition

    def _ot_sort_key(self) -> tuple[str, int]:
        return (self.topic, self.partition)

    def __hash__(self) -> int:
        return hash((self.topic, self.partition))

    def __repr__(self) -> str:
        place = f"topic={self.topic},partition={self.partition},offset={self.offset}"
        return f"TopicPartition{{{place},leader_epoch={self.leader_epoch},error={self.error}}}"


def _integer(value: Any) -> int:
    if not isinstance(value, int):
        raise TypeError(f"'{type(value).__name__}' object cannot be interpreted as an integer")
    return value


def _seconds(timeout: Any) -> float:
    if not isinstance(timeout, (int, float)):
        raise TypeError(f"must be real number, not {type(timeout).__name__}")
    return float(timeout)


def _message(raw: Any) -> Message:
    topic, partition, offset, key, value, headers, error, timestamp, latency, epoch = raw
    headers = headers and [(name, data) for name, data in headers]
    error = error and _error(error)
    return Message(topic, partition, offset, key, value, headers, error, tuple(timestamp), latency, epoch)


def _partitions(raw: Any) -> list[TopicPartition]:
    partitions = []
    for fields in raw:
        partition = TopicPartition(*fields[:5])
        partition.error = _error(fields[5])
        partitions.append(partition)
    return partitions


def _raw_partitions(partitions: Any) -> list[Any]:
    if not isinstance(partitions, list):
        raise TypeError("requires list of TopicPartition")
    for partition in partitions:
        if not isinstance(partition, TopicPartition):
            raise TypeError("expected cimpl.TopicPartition")
    return [(p.topic, p.partition, p.offset, p.metadata, p.leader_epoch) for p in partitions]
