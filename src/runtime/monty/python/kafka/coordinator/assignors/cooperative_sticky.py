"""Selects the engine's cooperative-sticky assignor in `partition_assignment_strategy`."""


class CooperativeStickyAssignor:
    name = "cooperative-sticky"
    _java_class = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"
