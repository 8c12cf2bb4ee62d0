"""The arguments and results of `AdminClient`'s methods for brokers, topics and their offsets."""

import base64
from enum import Enum
from typing import Any

IsolationLevel = Enum("IsolationLevel", {"READ_UNCOMMITTED": 0, "READ_COMMITTED": 1})


class Node:
    def __init__(self, id: int, host: str | None, port: int, rack: str | None = None) -> None:
        self.id, self.id_string, self.host, self.port, self.rack = id, str(id), host, port, rack

    def __str__(self) -> str:
        return f"({self.id}) {self.host}:{self.port} " + (f"(Rack - {self.rack})" if self.rack else "")


class DescribeClusterResult:
    def __init__(self, raw: Any) -> None:
        self.cluster_id, self.controller, self.authorized_operations = raw[0], raw[1] and Node(*raw[1]), None
        self.nodes = [Node(*node) for node in raw[2]]


class TopicCollection:
    def __init__(self, topic_names: list[str]) -> None:
        self.topic_names = topic_names


class Uuid:
    def __init__(self, data: bytes) -> None:
        self._data = data

    def __repr__(self) -> str:
        return base64.b64encode(self._data).decode().rstrip("=")


class TopicPartitionInfo:
    def __init__(self, raw: Any) -> None:
        self.id, self.leader = raw[0], raw[1] and Node(*raw[1])
        self.replicas, self.isr = [Node(*node) for node in raw[2]], [Node(*node) for node in raw[3]]


class TopicDescription:
    def __init__(self, raw: Any) -> None:
        self.name, self.topic_id, self.is_internal, self.authorized_operations = raw[0], Uuid(raw[1]), raw[2], None
        self.partitions = [TopicPartitionInfo(partition) for partition in raw[3]]


class OffsetSpec:
    def __init__(self, timestamp: int) -> None:
        self.timestamp = timestamp

    @staticmethod
    def latest() -> Any:
        return OffsetSpec(-1)

    @staticmethod
    def earliest() -> Any:
        return OffsetSpec(-2)

    @staticmethod
    def max_timestamp() -> Any:
        return OffsetSpec(-3)

    @staticmethod
    def for_timestamp(timestamp: int) -> Any:
        return OffsetSpec(timestamp)


class ListOffsetsResultInfo:
    def __init__(self, raw: Any) -> None:
        self.offset, self.timestamp, self.leader_epoch = raw


class DeletedRecords:
    def __init__(self, low_watermark: int) -> None:
        self.low_watermark = low_watermark
