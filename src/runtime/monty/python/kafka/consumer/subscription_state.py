"""A consumer's subscription and assignment, and its rebalance listener."""

from typing import Any

from _ottla import _ot_state

from kafka._client import ask, check_topic, kafka_error
from kafka.structs import TopicPartition

_ONE_WAY = (
    "You must choose only one way to configure your consumer: (1) subscribe to specific topics by name, "
    "(2) subscribe to topics matching a regex pattern, (3) assign itself specific topic-partitions."
)
_INTERNAL_TOPICS = ("__consumer_offsets", "__transaction_state", "__share_group_state")


class ConsumerRebalanceListener:
    def on_partitions_lost(self, lost: Any) -> Any:
        return self.on_partitions_revoked(lost)


class _Subscription:
    def __init__(self, client_id: int, config: dict[str, Any], is_cooperative: bool) -> None:
        self.client_id, self.config, self.is_cooperative = client_id, config, is_cooperative
        self.has_group = config["group_id"] is not None
        self.mode = self.names = self.pattern = self.listener = None
        self.joined_with = None  # the topics that the engine has subscribed to
        self.assigned: set[Any] = set()
        self.on_hold: set[Any] = set()  # the paused partitions
        self.is_in_listener = self.has_new_pattern = False

    def choose_mode(self, mode: str) -> None:
        if self.mode not in (None, mode):
            raise kafka_error("IllegalStateError", _ONE_WAY)
        self.mode = mode

    def change(self, topics: Any, pattern: Any, listener: Any) -> None:
        if not topics and not pattern:
            raise ValueError("Must provide topics or pattern")
        if topics and pattern:
            raise kafka_error("IllegalStateError", _ONE_WAY)
        if topics and not isinstance(topics, (list, tuple)):
            raise TypeError("Topics must be a list (or non-str sequence)")
        if listener is not None:
            _check_listener(listener)
        self.choose_mode("pattern" if pattern else "topics")
        names = {getattr(name, "_ot_value", name) for name in topics or ()}
        for name in names:
            check_topic(name)
        if pattern:
            import re

            self.pattern, self.has_new_pattern = re.compile(pattern), True
        self.names, self.listener = names, listener
        ask(self.client_id, "consumer.watch", None, list(names) or None, bool(pattern) or not self.has_group)

    def join_group(self) -> None:
        """A consumer joins its group only inside `poll()`."""
        if self.has_group and self.names and self.names != self.joined_with:
            is_first = self.joined_with is None
            ask(self.client_id, "consumer.subscribe", None, list(self.names))
            self.joined_with = self.names
            if is_first:
                self.notify("revoked", set())

    def match_topics(self, counts: Any) -> None:
        """Follows new metadata. Without a group, a consumer reads every partition of its topics."""
        if self.pattern is not None:
            hidden = _INTERNAL_TOPICS if self.config["exclude_internal_topics"] else ()
            self.names = {name for name, _ in counts if name not in hidden and self.pattern.match(name)}
        if self.names is not None and not self.has_group:
            self.take([TopicPartition(name, n) for name, count in counts if name in self.names for n in range(count)])

    def take(self, partitions: Any) -> None:
        ask(self.client_id, "consumer.assign", None, [(key.topic, key.partition) for key in partitions])
        self.set_assigned(set(partitions))

    def set_assigned(self, partitions: set[Any]) -> None:
        self.assigned = partitions
        if self.on_hold - partitions:
            ask(self.client_id, "consumer.resume", None, [tuple(key) for key in self.on_hold - partitions])
            self.on_hold = self.on_hold & partitions

    def rebalance(self, event: str, rows: Any) -> None:
        partitions = {TopicPartition(row[0], row[1]) for row in rows}
        if event == "assigned":
            self.set_assigned(self.assigned | partitions if self.is_cooperative else partitions)
        try:
            self.notify(event, set(partitions))
        finally:
            if event == "lost" or (event == "revoked" and self.is_cooperative):
                self.set_assigned(self.assigned - partitions)

    def notify(self, event: str, partitions: set[Any]) -> None:
        if self.listener is None or (self.is_cooperative and not partitions):
            return
        at, self.is_in_listener = _ot_state.at, True
        try:
            if event == "assigned":
                self.listener.on_partitions_assigned(partitions)
            elif event == "revoked":
                self.listener.on_partitions_revoked(partitions)
            else:
                self.listener.on_partitions_lost(partitions)
        except Exception as error:
            _ot_state.at = at
            raise kafka_error("KafkaError", "User rebalance callback throws an error") from error
        finally:
            self.is_in_listener = False
        _ot_state.at = at

    def check_may_block(self) -> None:
        """The library runs a listener on its network thread, which cannot wait for itself."""
        if self.is_in_listener:
            raise RuntimeError(
                "Cannot block on net.run() from the IO thread itself. This typically happens when a synchronous "
                "rebalance listener (or another IO-thread callback) calls a blocking consumer/admin API. Use "
                "AsyncConsumerRebalanceListener and await the async variant, or move the blocking work to a worker "
                "thread."
            )


def _check_listener(listener: Any) -> None:
    if not isinstance(listener, ConsumerRebalanceListener):
        raise TypeError("listener must be a ConsumerRebalanceListener or AsyncConsumerRebalanceListener")
    for name in ("on_partitions_assigned", "on_partitions_revoked"):
        if not hasattr(listener, name):
            raise TypeError(f"Can't instantiate abstract class {type(listener).__name__} with abstract method {name}")
