"""Partitioners that a program can extend or call. Without one, the engine chooses the partition in the same way."""

from typing import Any


class Partitioner:
    pass


class DefaultPartitioner(Partitioner):
    def partition(
        self, topic: str, key: Any, serialized_key: Any, value: Any, serialized_value: Any, cluster: Any
    ) -> Any:
        from random import choice

        everything = cluster.partitions_for_topic(topic)
        if serialized_key is None:
            return choice(list(cluster.available_partitions_for_topic(topic) or everything))
        return murmur2(serialized_key) % 2**31 % len(everything)


def _mix(number: int) -> int:
    return number * 0x5BD1E995 % 2**32


def murmur2(data: bytes) -> int:
    state = 0x9747B28C ^ len(data)
    for start in range(0, len(data), 4):
        word = int(data[start : start + 4][::-1].hex(), 16)
        if start + 4 > len(data):
            state = _mix(state ^ word)
        else:
            word = _mix(word)
            state = _mix(state) ^ _mix(word ^ word >> 24)
    state = _mix(state ^ state >> 13)
    return state ^ state >> 15


class _ClusterMetadata:
    """What a partitioner can ask about the record's topic."""

    def __init__(self, topic: str, has_leader: list[bool]) -> None:
        self._topic, self._has_leader = topic, has_leader

    def topics(self) -> set[str]:
        return {self._topic}

    def partitions_for_topic(self, topic: str) -> Any:
        return set(range(len(self._has_leader))) if topic == self._topic else None

    def available_partitions_for_topic(self, topic: str) -> Any:
        return {number for number, is_led in enumerate(self._has_leader) if is_led} if topic == self._topic else None
