"""`confluent_kafka.admin`: topics, configurations, consumer groups and offsets."""

from typing import Any

from _ottla import _unsupported

from confluent_kafka._client import _ask, _open
from confluent_kafka._cluster import DeletedRecords as DeletedRecords
from confluent_kafka._cluster import DescribeClusterResult as DescribeClusterResult
from confluent_kafka._cluster import IsolationLevel, TopicCollection
from confluent_kafka._cluster import ListOffsetsResultInfo as ListOffsetsResultInfo
from confluent_kafka._cluster import OffsetSpec as OffsetSpec
from confluent_kafka._cluster import TopicDescription as TopicDescription
from confluent_kafka._configs import AlterConfigOpType as AlterConfigOpType
from confluent_kafka._configs import ConfigEntry as ConfigEntry
from confluent_kafka._configs import ConfigResource as ConfigResource
from confluent_kafka._configs import ConfigSource as ConfigSource
from confluent_kafka._configs import ResourceType as ResourceType
from confluent_kafka._configs import _entries, _raw_resources, _warn_deprecated
from confluent_kafka._error import KafkaError as KafkaError
from confluent_kafka._error import KafkaException as KafkaException
from confluent_kafka._futures import Future, _Operation
from confluent_kafka._groups import ConsumerGroupDescription as ConsumerGroupDescription
from confluent_kafka._groups import ConsumerGroupListing as ConsumerGroupListing
from confluent_kafka._groups import (
    ConsumerGroupState,
    ConsumerGroupTopicPartitions,
    ConsumerGroupType,
    _altered_offsets,
    _check_filter,
    _dead_group,
    _raw_group_offsets,
    _raw_groups,
)
from confluent_kafka._groups import ListConsumerGroupsResult as ListConsumerGroupsResult
from confluent_kafka._groups import MemberAssignment as MemberAssignment
from confluent_kafka._groups import MemberDescription as MemberDescription
from confluent_kafka._metadata import BrokerMetadata as BrokerMetadata
from confluent_kafka._metadata import ClusterMetadata as ClusterMetadata
from confluent_kafka._metadata import PartitionMetadata as PartitionMetadata
from confluent_kafka._metadata import TopicMetadata as TopicMetadata
from confluent_kafka._metadata import _list_topics
from confluent_kafka._values import TopicPartition, _integer, _partitions, _raw_partitions, _seconds

RESOURCE_TOPIC = 2
RESOURCE_GROUP = 3
RESOURCE_BROKER = 4


class NewTopic:
    def __init__(
        self,
        topic: str,
        num_partitions: int = -1,
        replication_factor: int = -1,
        replica_assignment: Any = None,
        config: Any = None,
    ) -> None:
        if not isinstance(topic, str):
            raise TypeError(f"argument 1 must be str, not {type(topic).__name__}")
        if config is not None and not isinstance(config, dict):
            raise TypeError("config must be a dict of strings")
        self.topic, self.replica_assignment, self.config = topic, replica_assignment, config
        self.num_partitions, self.replication_factor = _integer(num_partitions), _integer(replication_factor)

    def __repr__(self) -> str:
        partitions = "" if self.num_partitions == -1 else f",num_partitions={self.num_partitions}"
        return f"NewTopic(topic={self.topic}{partitions})"


class NewPartitions:
    def __init__(self, topic: str, new_total_count: int, replica_assignment: Any = None) -> None:
        self.topic, self.new_total_count, self.replica_assignment = topic, _integer(new_total_count), replica_assignment

    def __repr__(self) -> str:
        return f"NewPartitions(topic={self.topic},new_total_count={self.new_total_count})"


def _refuse_acls(include_authorized_operations: bool) -> None:
    if include_authorized_operations:
        _unsupported("include_authorized_operations=True")


class AdminClient:
    def __init__(self, conf: dict[str, Any], **kwargs: Any) -> None:
        self._token: Any = None
        _open(self, "admin", (conf,), kwargs)

    def _start(self, name: str, items: list[Any], timeout: float | None, validate_only: bool) -> dict[str, Future]:
        operation = _Operation(self, name, items, timeout, validate_only)
        return {item[0]: Future(operation, item[0]) for item in items}

    def create_topics(
        self,
        new_topics: list[NewTopic],
        *,
        operation_timeout: float | None = None,
        request_timeout: float | None = None,
        validate_only: bool = False,
    ) -> dict[str, Future]:
        items = []
        for new in new_topics:
            config = [(str(name), str(value)) for name, value in (new.config or {}).items()]
            items.append((new.topic, new.num_partitions, new.replication_factor, new.replica_assignment, config))
        if not items:
            raise ValueError("Expected non-empty list of NewTopic objects")
        return self._start("create_topics", items, request_timeout, validate_only)

    def create_partitions(
        self,
        new_partitions: list[NewPartitions],
        *,
        operation_timeout: float | None = None,
        request_timeout: float | None = None,
        validate_only: bool = False,
    ) -> dict[str, Future]:
        items = [(new.topic, new.new_total_count, new.replica_assignment) for new in new_partitions]
        if not items:
            raise ValueError("Expected non-empty list of NewPartitions objects")
        return self._start("create_partitions", items, request_timeout, validate_only)

    def delete_topics(
        self, topics: list[str], *, operation_timeout: float | None = None, request_timeout: float | None = None
    ) -> dict[str, Future]:
        if not isinstance(topics, list):
            raise TypeError(f"argument 1 must be list, not {type(topics).__name__}")
        if not topics:
            raise ValueError("Expected non-empty list of topic strings")
        return self._start("delete_topics", [(str(topic),) for topic in topics], request_timeout, False)

    def list_topics(self, topic: str | None = None, timeout: float = -1) -> ClusterMetadata:
        if self._token is None:
            raise RuntimeError("Handle has been closed")
        return _list_topics(self, "admin", topic, timeout)

    def describe_topics(
        self, topics: Any, *, include_authorized_operations: bool = False, request_timeout: float | None = None
    ) -> dict[str, Future]:
        _refuse_acls(include_authorized_operations)
        if not isinstance(topics, TopicCollection):
            raise TypeError("Expected input to be instance of TopicCollection")
        if not isinstance(topics.topic_names, list):
            raise TypeError("Expected list of topic names to be described")
        operation = _Operation(self, "describe_topics", [(name,) for name in topics.topic_names], request_timeout)
        return {name: Future(operation, name, TopicDescription) for name in topics.topic_names}

    def describe_cluster(
        self, *, include_authorized_operations: bool = False, request_timeout: float | None = None
    ) -> Future:
        _refuse_acls(include_authorized_operations)
        return Future(_Operation(self, "describe_cluster", [], request_timeout), "", DescribeClusterResult)

    def _on_resources(self, name: str, resources: Any, timeout: float | None, validate_only: bool) -> dict[Any, Future]:
        operation = _Operation(self, name, _raw_resources(name, resources), timeout, validate_only)
        return {it: Future(operation, f"{it.restype.name} {it.name}", _entries) for it in resources}

    def describe_configs(
        self, resources: Any, *, request_timeout: float | None = None, broker: int = -1
    ) -> dict[Any, Future]:
        return self._on_resources("describe_configs", resources, request_timeout, False)

    def alter_configs(
        self, resources: Any, *, request_timeout: float | None = None, validate_only: bool = False, broker: int = -1
    ) -> dict[Any, Future]:
        _warn_deprecated("alter_configs has been deprecated. Use incremental_alter_configs instead.")
        return self._on_resources("alter_configs", resources, request_timeout, validate_only)

    def incremental_alter_configs(
        self, resources: Any, *, request_timeout: float | None = None, validate_only: bool = False, broker: int = -1
    ) -> dict[Any, Future]:
        return self._on_resources("incremental_alter_configs", resources, request_timeout, validate_only)

    def list_consumer_groups(
        self, *, states: Any = None, types: Any = None, request_timeout: float | None = None
    ) -> Future:
        _check_filter("states", states, ConsumerGroupState)
        _check_filter("types", types, ConsumerGroupType)
        operation = _Operation(self, "list_consumer_groups", [], request_timeout)
        return Future(operation, "", lambda raw: ListConsumerGroupsResult(raw, states, types))

    def describe_consumer_groups(
        self, group_ids: list[str], *, include_authorized_operations: bool = False, request_timeout: float | None = None
    ) -> dict[str, Future]:
        _refuse_acls(include_authorized_operations)
        operation = _Operation(self, "describe_consumer_groups", _raw_groups(group_ids, "described"), request_timeout)
        return {name: Future(operation, name, ConsumerGroupDescription, _dead_group(name)) for name in group_ids}

    def delete_consumer_groups(
        self, group_ids: list[str], *, request_timeout: float | None = None
    ) -> dict[str, Future]:
        return self._start("delete_consumer_groups", _raw_groups(group_ids, "deleted"), request_timeout, False)

    def list_consumer_group_offsets(
        self,
        list_consumer_group_offsets_request: Any,
        *,
        require_stable: bool = False,
        request_timeout: float | None = None,
    ) -> dict[str, Future]:
        group, wanted = _raw_group_offsets(list_consumer_group_offsets_request, "listing")
        operation = _Operation(self, "list_consumer_group_offsets", (group, wanted), request_timeout, require_stable)
        return {group: Future(operation, "", lambda raw: ConsumerGroupTopicPartitions(group, _partitions(raw)))}

    def alter_consumer_group_offsets(
        self, alter_consumer_group_offsets_request: Any, *, request_timeout: float | None = None
    ) -> dict[str, Future]:
        group, offsets = _raw_group_offsets(alter_consumer_group_offsets_request, "altering")
        operation = _Operation(self, "alter_consumer_group_offsets", (group, offsets), request_timeout)
        return {group: Future(operation, "", lambda raw: _altered_offsets(group, offsets, raw))}

    def list_offsets(
        self,
        topic_partition_offsets: Any,
        *,
        isolation_level: Any = IsolationLevel.READ_UNCOMMITTED,
        request_timeout: float | None = None,
    ) -> dict[Any, Future]:
        if not isinstance(topic_partition_offsets, dict):
            expected = "dict of [TopicPartitions,OffsetSpec]"
            raise TypeError(f"Expected topic_partition_offsets to be {expected} for list offsets request")
        if isolation_level not in list(IsolationLevel):
            raise TypeError("isolation_level argument should be an IsolationLevel")
        keys = []
        for key, spec in topic_partition_offsets.items():
            if not isinstance(key, TopicPartition):
                raise TypeError("partition must be a TopicPartition")
            if key.partition < 0:
                raise ValueError("partition index must be non-negative")
            if not isinstance(spec, OffsetSpec):
                raise TypeError("Value must be a OffsetSpec")
            keys.append(TopicPartition(key.topic, key.partition, int(spec.timestamp)))
        operation = _Operation(self, "list_offsets", _raw_partitions(keys), request_timeout, isolation_level.value)
        return {key: Future(operation, f"{key.topic}-{key.partition}", ListOffsetsResultInfo) for key in keys}

    def delete_records(
        self,
        topic_partition_offsets: Any,
        *,
        operation_timeout: float | None = None,
        request_timeout: float | None = None,
    ) -> dict[Any, Future]:
        items = _raw_partitions(topic_partition_offsets)
        if any([item[1] < 0 for item in items]):
            raise ValueError("'partition' cannot be negative")
        operation = _Operation(self, "delete_records", items, request_timeout)
        return {it: Future(operation, f"{it.topic}-{it.partition}", DeletedRecords) for it in topic_partition_offsets}

    def poll(self, timeout: float = -1) -> Any:
        if self._token is None:
            raise RuntimeError("AdminClient has been closed")
        return _ask(self, "admin.poll", _seconds(timeout))

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        self._token = None

    def list_groups(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.list_groups()")

    def cluster_id(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.cluster_id()")

    def create_acls(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.create_acls()")

    def describe_acls(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.describe_acls()")

    def delete_acls(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.delete_acls()")

    def set_sasl_credentials(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.set_sasl_credentials()")

    def describe_user_scram_credentials(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.describe_user_scram_credentials()")

    def alter_user_scram_credentials(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.alter_user_scram_credentials()")

    def elect_leaders(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("AdminClient.elect_leaders()")
