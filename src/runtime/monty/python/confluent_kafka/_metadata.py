"""`list_topics()` and the classes of its result."""

from typing import Any

from confluent_kafka._client import _ask
from confluent_kafka._error import _error
from confluent_kafka._values import _seconds


class BrokerMetadata:
    def __init__(self, id: int, host: str, port: int) -> None:
        self.id, self.host, self.port = id, host, port

    def __repr__(self) -> str:
        return f"BrokerMetadata({self.id}, {self.host}:{self.port})"

    def __str__(self) -> str:
        return f"{self.host}:{self.port}/{self.id}"


class PartitionMetadata:
    def __init__(self, id: int, leader: int, replicas: list[int], isrs: list[int], error: Any) -> None:
        self.id, self.leader, self.replicas, self.isrs, self.error = id, leader, replicas, isrs, _error(error)

    def __repr__(self) -> str:
        return f"PartitionMetadata({self.id}{_suffix(self.error)})"

    def __str__(self) -> str:
        return str(self.id)


class TopicMetadata:
    def __init__(self, topic: str, partitions: Any, error: Any) -> None:
        self.topic, self.error = topic, _error(error)
        self.partitions = {raw[0]: PartitionMetadata(*raw) for raw in partitions}

    def __repr__(self) -> str:
        return f"TopicMetadata({self.topic}, {len(self.partitions)} partitions{_suffix(self.error)})"

    def __str__(self) -> str:
        return self.topic


class ClusterMetadata:
    def __init__(self, cluster_id: str, controller_id: int, brokers: Any, topics: Any, *origin: Any) -> None:
        self.cluster_id, self.controller_id = cluster_id, controller_id
        self.brokers = {raw[0]: BrokerMetadata(*raw) for raw in brokers}
        self.topics = {raw[0]: TopicMetadata(*raw) for raw in topics}
        self.orig_broker_id, self.orig_broker_name = origin

    def __repr__(self) -> str:
        return f"ClusterMetadata({self.cluster_id})"

    def __str__(self) -> str:
        return self.cluster_id


def _suffix(error: Any) -> str:
    return "" if error is None else f", {error}"


def _list_topics(client: Any, kind: str, topic: str | None, timeout: float) -> ClusterMetadata:
    return ClusterMetadata(*_ask(client, kind + ".list_topics", topic, _seconds(timeout)))
