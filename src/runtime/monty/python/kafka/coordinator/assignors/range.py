"""Selects the engine's range assignor in `partition_assignment_strategy`."""


class RangePartitionAssignor:
    name = "range"
    _java_class = "org.apache.kafka.clients.consumer.RangeAssignor"
