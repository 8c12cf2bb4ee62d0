"""`KafkaAdminClient`, for topics, the cluster and offsets. Results and errors show the protocol's messages."""

from collections import namedtuple
from typing import Any

from _ottla import _call

from kafka._client import Brokers, kafka_error
from kafka._config import read_config, refuse
from kafka.structs import OffsetAndMetadata, TopicPartition

_Topic = namedtuple("CreatableTopic", "name num_partitions replication_factor assignments configs")
_Assignment = namedtuple("CreatableReplicaAssignment", "partition_index broker_ids")
_Config = namedtuple("CreatableTopicConfig", "name value")
_CreateRequest = namedtuple("CreateTopicsRequest", "version topics timeout_ms validate_only")
_CreateResponse = namedtuple("CreateTopicsResponse", "version throttle_time_ms topics")
_Created = namedtuple(
    "CreatableTopicResult",
    "version name topic_id error_code error_message topic_config_error_code num_partitions replication_factor configs",
)
_Deletion = namedtuple("DeleteTopicState", "name topic_id")
_DeleteRequest = namedtuple("DeleteTopicsRequest", "version topics timeout_ms")
_DeleteResponse = namedtuple("DeleteTopicsResponse", "version throttle_time_ms responses")
_Deleted = namedtuple("DeletableTopicResult", "version name topic_id error_code error_message")
_Growth = namedtuple("CreatePartitionsTopic", "name count assignments")
_Replicas = namedtuple("CreatePartitionsAssignment", "broker_ids")
_GrowRequest = namedtuple("CreatePartitionsRequest", "version topics timeout_ms validate_only")
_GrowResponse = namedtuple("CreatePartitionsResponse", "version throttle_time_ms results")
_Grown = namedtuple("CreatePartitionsTopicResult", "version name error_code error_message")

_TOPIC_FIELDS = "error_code name topic_id is_internal partitions authorized_operations"
_PARTITION_FIELDS = "error_code partition_index leader_id leader_epoch replica_nodes isr_nodes offline_replicas"
# These two are in the order of their codes.
_OPERATIONS = (
    "UNKNOWN ANY ALL READ WRITE CREATE DELETE ALTER DESCRIBE CLUSTER_ACTION DESCRIBE_CONFIGS ALTER_CONFIGS "
    "IDEMPOTENT_WRITE"
)
_SOURCES = (
    "UNKNOWN DYNAMIC_TOPIC_CONFIG DYNAMIC_BROKER_CONFIG DYNAMIC_DEFAULT_BROKER_CONFIG STATIC_BROKER_CONFIG "
    "DEFAULT_CONFIG"
)
_REFUSED_METHODS = (
    "abort_transaction alter_configs alter_group_offsets alter_partition_reassignments alter_replica_log_dirs "
    "alter_user_scram_credentials api_versions create_acls delete_acls delete_group_offsets delete_groups "
    "delete_records describe_acls describe_configs describe_features describe_groups "
    "describe_log_dirs describe_metadata_quorum describe_producers describe_topic_partitions describe_transactions "
    "describe_user_scram_credentials elect_leaders find_hanging_transactions get_broker_version_data "
    "list_config_resources list_groups list_partition_offsets list_partition_reassignments "
    "list_transactions remove_group_members reset_configs reset_group_offsets update_features"
)


class NewTopic:
    def __init__(
        self,
        name: str,
        num_partitions: int = -1,
        replication_factor: int = -1,
        replica_assignments: Any = None,
        topic_configs: Any = None,
    ) -> None:
        self.name, self.num_partitions, self.replication_factor = name, num_partitions, replication_factor
        self.replica_assignments, self.topic_configs = replica_assignments or {}, topic_configs or {}


class NewPartitions:
    def __init__(self, total_count: int, new_assignments: Any = None) -> None:
        self.total_count, self.new_assignments = total_count, new_assignments


class KafkaAdminClient:
    def __init__(self, **configs: Any) -> None:
        self.config = read_config(configs, {})
        self._brokers = Brokers(self.config)
        self._brokers.connect()
        self._closed = False
        for name in _REFUSED_METHODS.split():
            setattr(self, name, _refusal(name))

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        self.close()

    def close(self) -> None:
        self._closed = True

    def _metadata(self, topics: Any) -> Any:
        if self._closed:
            raise RuntimeError("NetworkSelector closed!")
        return self._brokers.fetch_metadata(topics, self.config["request_timeout_ms"])

    def _submit(self, method: str, request: Any, response_type: Any, result_type: Any, raise_errors: bool) -> Any:
        self._metadata([])  # finds the current controller
        rows = self._request(method, request[1:], self._brokers.controller)
        results = [result_type(request.version, *row) for row in rows]
        response = response_type(request.version, 0, results)
        for result in results:
            if result.error_code and raise_errors:
                raise kafka_error(result.error_code, f"Request '{request}' failed with response '{response}'.")
        return response

    def _request(self, method: str, fields: Any, broker: Any = None) -> Any:
        return self._brokers.request(method, fields, self.config["request_timeout_ms"], None, broker)

    def describe_cluster(self) -> dict[str, Any]:
        self._metadata([])
        code, message, cluster_id, controller_id, rows, bits = self._request("describe_cluster", [])
        if code:
            raise kafka_error(code, message)
        brokers = [_named("broker_id host port rack is_fenced", row) for row in rows]
        fields = (cluster_id, controller_id, brokers, _operations(bits))
        return _named("cluster_id controller_id brokers authorized_operations", fields)

    def list_group_offsets(self, group_specs: Any) -> dict[str, Any]:
        if not isinstance(group_specs, dict):
            group_specs = {group: None for group in ([group_specs] if isinstance(group_specs, str) else group_specs)}
        self._metadata([])
        return {group: self._group_offsets(group, partitions) for group, partitions in group_specs.items()}

    def _group_offsets(self, group: str, partitions: Any) -> dict[Any, Any]:
        code, message, coordinator = self._request("find_coordinator", [group])
        if code:
            raise kafka_error(code, f"FindCoordinatorResponse error for GROUP/{group}: {message or ''}")
        wanted = None if partitions is None else [[key.topic, key.partition] for key in partitions]
        code, rows = self._request("offset_fetch", [group, wanted], coordinator)
        if code:
            raise kafka_error(code, f"OffsetFetchResponse failed for group '{group}'.")
        offsets = {}
        for code, topic, partition, offset, metadata, leader_epoch in rows:
            if code:
                raise kafka_error(code, f"OffsetFetchResponse failed for partition {partition}")
            offsets[TopicPartition(topic, partition)] = OffsetAndMetadata(offset, metadata, leader_epoch)
        return offsets

    def list_topics(self) -> list[str]:
        return [row[1] for row in self._metadata(None)]

    def describe_topics(self, topics: Any = None) -> list[Any]:
        described = [_named(_TOPIC_FIELDS, row) for row in self._metadata(None if topics is None else list(topics))]
        for topic in described:
            topic["partitions"] = [_named(_PARTITION_FIELDS, row) for row in topic["partitions"]]
            topic["authorized_operations"] = _operations(topic["authorized_operations"])
        return described

    def create_topics(
        self,
        new_topics: Any,
        timeout_ms: Any = None,
        validate_only: bool = False,
        raise_errors: bool = True,
        wait_for_metadata: bool = False,
    ) -> dict[str, Any]:
        if validate_only and wait_for_metadata:
            raise ValueError("validate_only and wait_for_metadata are mutually exclusive")
        topics = [_creatable(topic) for topic in _new_topics(new_topics)]
        request = _CreateRequest(7, topics, timeout_ms or self.config["request_timeout_ms"], validate_only)
        results = _as_dicts(self._submit("create_topics", request, _CreateResponse, _Created, raise_errors).topics)
        for result in results:
            for name, value, read_only, source, is_sensitive in result.pop("configs"):
                row = (value, read_only, _SOURCES.split()[source], is_sensitive)
                result.setdefault("configs", {})[name] = _named("value read_only config_source is_sensitive", row)
        if wait_for_metadata:
            self.wait_for_topics([topic.name for topic in topics])
        return {"topics": results}

    def wait_for_topics(self, topic_names: Any, timeout_ms: int = 10000) -> None:
        deadline = _call("time.monotonic") + timeout_ms / 1000
        while True:
            waiting = {}
            for code, name, _, _, partitions, _ in self._metadata(list(topic_names)):
                leaderless = ",".join([f"p{row[1]}=no leader" for row in partitions if row[2] < 0])
                if code or leaderless:
                    waiting[name] = leaderless or type(kafka_error(code)).__name__
            if not waiting:
                return
            if _call("time.monotonic") >= deadline:
                raise kafka_error("KafkaTimeoutError", f"Topics not ready after {timeout_ms}ms: {waiting}")
            _call("time.sleep", 0.1)

    def delete_topics(self, topics: Any, timeout_ms: Any = None, raise_errors: bool = True) -> dict[str, Any]:
        deletions = [_Deletion(name, None) for name in topics]
        request = _DeleteRequest(6, deletions, timeout_ms or self.config["request_timeout_ms"])
        response = self._submit("delete_topics", request, _DeleteResponse, _Deleted, raise_errors)
        return {"topics": _as_dicts(response.responses)}

    def create_partitions(
        self, topic_partitions: Any, timeout_ms: Any = None, validate_only: bool = False, raise_errors: bool = True
    ) -> Any:
        topics = [_growth(name, wanted) for name, wanted in topic_partitions.items()]
        request = _GrowRequest(3, topics, timeout_ms or self.config["request_timeout_ms"], validate_only)
        return self._submit("create_partitions", request, _GrowResponse, _Grown, raise_errors)


def _refusal(name: str) -> Any:
    return lambda *args, **kwargs: refuse(f"KafkaAdminClient.{name}()")


def _operations(bits: int) -> list[str]:
    return [name for bit, name in enumerate(_OPERATIONS.split()) if bits >> bit & 1]


def _named(fields: str, row: Any) -> dict[str, Any]:
    return {name: row[index] for index, name in enumerate(fields.split())}


def _as_dicts(results: Any) -> list[Any]:
    return [{name: value for name, value in result._asdict().items() if name != "version"} for result in results]


def _new_topics(given: Any) -> list[NewTopic]:
    """Reads a list of `NewTopic` objects or of names, or a dict of options by name."""
    topics = []
    for topic in given:
        if isinstance(topic, str):
            options = given[topic] if isinstance(given, dict) else {}
            counts = options.get("num_partitions", -1), options.get("replication_factor", -1)
            topic = NewTopic(topic, *counts, options.get("assignments"), options.get("configs"))
        topics.append(topic)
    if not topics or not all([isinstance(topic, NewTopic) for topic in topics]):
        raise ValueError(f"No valid topics found in new_topics: {given}")
    return topics


def _creatable(topic: NewTopic) -> Any:
    assignments = [_Assignment(*pair) for pair in topic.replica_assignments.items()]
    configs = [_Config(name, str(value)) for name, value in topic.topic_configs.items()]
    return _Topic(topic.name, topic.num_partitions, topic.replication_factor, assignments, configs)


def _growth(name: str, wanted: Any) -> Any:
    if isinstance(wanted, int):
        wanted = NewPartitions(wanted)
    elif isinstance(wanted, dict):
        wanted = NewPartitions(wanted["count"], wanted["assignments"])
    return _Growth(
        name, wanted.total_count, wanted.new_assignments and [_Replicas(ids) for ids in wanted.new_assignments]
    )
