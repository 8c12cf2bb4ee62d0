"""The arguments and results of `AdminClient`'s methods for consumer groups."""

from enum import Enum
from typing import Any

from confluent_kafka._cluster import Node
from confluent_kafka._error import _error
from confluent_kafka._values import _partitions, _raw_partitions

ConsumerGroupState = Enum(
    "ConsumerGroupState",
    {"UNKNOWN": 0, "PREPARING_REBALANCING": 1, "COMPLETING_REBALANCING": 2, "STABLE": 3, "DEAD": 4, "EMPTY": 5},
)
ConsumerGroupType = Enum("ConsumerGroupType", {"UNKNOWN": 0, "CONSUMER": 1, "CLASSIC": 2})
_STATES = {"PreparingRebalance": 1, "CompletingRebalance": 2, "Stable": 3, "Dead": 4, "Empty": 5}


class ConsumerGroupTopicPartitions:
    def __init__(self, group_id: str, topic_partitions: Any = None) -> None:
        self.group_id, self.topic_partitions = group_id, topic_partitions


class ConsumerGroupListing:
    def __init__(self, raw: Any) -> None:
        self.group_id, self.is_simple_consumer_group = raw[:2]
        self.state = ConsumerGroupState(_STATES.get(raw[2], 0))
        self.type = ConsumerGroupType.__members__.get(raw[3].upper(), ConsumerGroupType.UNKNOWN)


class ListConsumerGroupsResult:
    def __init__(self, raw: Any, states: Any, types: Any) -> None:
        groups = [ConsumerGroupListing(group) for group in raw[0]]
        self.valid = [it for it in groups if (not states or it.state in states) and (not types or it.type in types)]
        self.errors = [_error(error) for error in raw[1]]


class MemberAssignment:
    def __init__(self, raw: Any) -> None:
        self.topic_partitions = _partitions(raw)


class MemberDescription:
    def __init__(self, raw: Any) -> None:
        self.member_id, self.client_id, self.host, self.group_instance_id = raw[:4]
        self.assignment = MemberAssignment(raw[4])
        self.target_assignment = None if raw[5] is None else MemberAssignment(raw[5])


class ConsumerGroupDescription(ConsumerGroupListing):
    def __init__(self, raw: Any) -> None:
        super().__init__(raw)
        self.partition_assignor, self.coordinator, self.authorized_operations = raw[4], raw[5] and Node(*raw[5]), None
        self.members = [MemberDescription(member) for member in raw[6]]


def _dead_group(name: str) -> dict[int, Any]:
    """librdkafka uses a version of DescribeGroups that answers with the state Dead, not GROUP_ID_NOT_FOUND."""
    return {69: (name, True, "Dead", "classic", "", None, [])}


def _check_filter(name: str, values: Any, enumeration: Any) -> None:
    if values is not None and not isinstance(values, set):
        raise TypeError(f"'{name}' must be a set")
    if any([value not in list(enumeration) for value in values or ()]):
        raise TypeError(f"All elements of {name} must be of type {enumeration.__name__}")


def _raw_groups(names: Any, verb: str) -> list[Any]:
    if not isinstance(names, list):
        raise TypeError(f"Expected input to be list of group ids to be {verb}")
    if not names:
        raise ValueError(f"Expected at least one group to be {verb}")
    return [(name,) for name in names]


def _raw_group_offsets(requests: Any, verb: str) -> tuple[str, list[Any]]:
    """The group and the partitions of a request for "listing" or "altering" offsets."""
    if not isinstance(requests, list):
        raise TypeError("request must be a list")
    if len(requests) != 1:
        raise ValueError(f"Currently we support {verb} offsets for a single consumer group only")
    if not isinstance(requests[0], ConsumerGroupTopicPartitions):
        raise TypeError("Expected list of 'ConsumerGroupTopicPartitions'")
    group, given, alters = requests[0].group_id, requests[0].topic_partitions, verb == "altering"
    partitions = _raw_partitions(given or [])
    element = "Element of 'topic_partitions' must not have "
    rules = [
        (group == "", "'group_id' cannot be empty"),
        (alters and given is None, "'topic_partitions' cannot be null"),
        (given == [], "'topic_partitions' cannot be empty"),
    ]
    for fields in partitions:
        if alters:
            rules.append((fields[1] < 0, element + "negative value for 'partition' field"))
            rules.append((fields[2] < 0, element + "negative value for 'offset' field"))
        else:
            rules.append((fields[1] < 0, element + "negative 'partition' value"))
            rules.append((fields[2] != -1001, element + "'offset' value"))
    for is_broken, text in rules:
        if is_broken:
            raise ValueError(text)
    return group, partitions


def _altered_offsets(group: str, partitions: list[Any], results: Any) -> ConsumerGroupTopicPartitions:
    raw = [it[:4] + (-1 if it[4] is None else it[4], results[f"{it[0]}-{it[1]}"][0]) for it in partitions]
    return ConsumerGroupTopicPartitions(group, _partitions(raw))
