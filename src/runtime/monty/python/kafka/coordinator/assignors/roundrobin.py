"""Selects the engine's roundrobin assignor in `partition_assignment_strategy`."""


class RoundRobinPartitionAssignor:
    name = "roundrobin"
    _java_class = "org.apache.kafka.clients.consumer.RoundRobinAssignor"
