"""The consumer's keyword arguments that need a check or a translation."""

from typing import Any

from kafka._client import kafka_error
from kafka._config import refuse
from kafka.coordinator.assignors.range import RangePartitionAssignor
from kafka.coordinator.assignors.roundrobin import RoundRobinPartitionAssignor

OPTIONS = {
    "consumer_timeout_ms": float("inf"),
    "default_offset_commit_callback": None,
    "enable_auto_commit": True,
    "enable_incremental_fetch_sessions": True,
    "exclude_internal_topics": True,
    "key_deserializer": None,
    "metric_group_prefix": "consumer",
    "partition_assignment_strategy": (RangePartitionAssignor, RoundRobinPartitionAssignor),
    "value_deserializer": None,
}
_RESETS = {"earliest": "earliest", "smallest": "earliest", "latest": "latest", "largest": "latest"}


def translate(config: dict[str, Any]) -> dict[str, Any]:
    """The settings whose values differ for Ottla's consumer."""
    assignors = config["partition_assignment_strategy"]
    if not all([hasattr(assignor, "_java_class") for assignor in assignors]):
        refuse("This partition_assignment_strategy", "Use a list of the assignor classes in")
    config["isolation_level"] = str(config["isolation_level"]).lower()
    problem = _problem(config, [assignor.name for assignor in assignors])
    if problem:
        raise kafka_error("KafkaConfigurationError", problem)
    return {
        "auto_offset_reset": _RESETS.get(str(config["auto_offset_reset"]).lower(), "none"),
        "enable_auto_commit": bool(config["enable_auto_commit"]) and config["group_id"] is not None,
        "partition_assignment_strategy": ",".join([assignor._java_class for assignor in assignors]),
    }


def _problem(config: dict[str, Any], assignors: list[str]) -> str | None:
    idle, request, fetch = config["connections_max_idle_ms"], config["request_timeout_ms"], config["fetch_max_wait_ms"]
    if idle <= request or request <= fetch:
        return (
            f"connections_max_idle_ms ({idle}) must be larger than request_timeout_ms ({request}) which must be larger "
            f"than fetch_max_wait_ms ({fetch})."
        )
    if config["group_id"] is None and config["group_instance_id"] is not None:
        return "group_instance_id requires group_id"
    if config["isolation_level"] not in ("read_committed", "read_uncommitted"):
        return "Unrecognized isolation_level"
    if "cooperative-sticky" in assignors and len(set(assignors)) > 1:
        return (
            f"Specified partition_assignment_strategy assignors {assignors} do not support a common RebalanceProtocol. "
            "Mixing EAGER and COOPERATIVE assignors in a single consumer is not supported."
        )
    return None if assignors else "Coordinator requires assignors"
