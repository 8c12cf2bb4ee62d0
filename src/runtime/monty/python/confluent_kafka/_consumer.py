"""`Consumer`."""

from typing import Any

from _ottla import _callback, _unsupported

from confluent_kafka._client import _ask, _open
from confluent_kafka._error import KafkaError, KafkaException, _error
from confluent_kafka._metadata import _list_topics
from confluent_kafka._values import Message, TopicPartition, _message, _partitions, _raw_partitions, _seconds


class Consumer:
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        _open(self, "consumer", args, kwargs, ("on_commit",))
        self._listeners: dict[str, Any] = {}
        self._is_closed = False
        if "on_commit" in self._config_callbacks:
            _ask(self, "consumer.enable_on_commit")

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        self.close()

    def _event(self, name: str, value: Any) -> None:
        if name == "on_commit":
            if name in self._config_callbacks:
                _callback(self._config_callbacks[name], _error(value[0]), _partitions(value[1]))
        elif self._listeners.get(name, ...) is not ...:
            try:
                _callback(self._listeners[name], self, _partitions(value))
            except BaseException:
                # Normally the repeated call continues the rebalance.
                _ask(self, "consumer.finish_rebalance")
                raise

    def subscribe(self, topics: Any, on_assign: Any = ..., on_revoke: Any = ..., on_lost: Any = ...) -> None:
        if not isinstance(topics, list):
            raise TypeError("expected list of topic unicode strings")
        listeners = {"on_assign": on_assign, "on_revoke": on_revoke, "on_lost": on_lost}
        for name, listener in listeners.items():
            if listener is not ... and not callable(listener):
                raise TypeError(f"{name} expects a callable")
        _ask(self, "consumer.subscribe", [str(topic) for topic in topics])
        if on_lost is ...:
            listeners["on_lost"] = on_revoke
        self._listeners = listeners

    def unsubscribe(self) -> None:
        _ask(self, "consumer.unsubscribe")

    def assign(self, partitions: Any) -> None:
        _ask(self, "consumer.assign", _raw_partitions(partitions))

    def unassign(self) -> None:
        _ask(self, "consumer.unassign", [])

    def incremental_assign(self, partitions: Any) -> None:
        _ask(self, "consumer.incremental_assign", _raw_partitions(partitions))

    def incremental_unassign(self, partitions: Any) -> None:
        _ask(self, "consumer.incremental_unassign", _raw_partitions(partitions))

    def assignment(self) -> list[TopicPartition]:
        return _partitions(_ask(self, "consumer.assignment"))

    def poll(self, timeout: float = -1) -> Message | None:
        raw = _ask(self, "consumer.poll", _seconds(timeout))
        return None if raw is None else _message(raw)

    def consume(self, num_messages: int = 1, timeout: float = -1) -> list[Message]:
        return [_message(raw) for raw in _ask(self, "consumer.consume", num_messages, _seconds(timeout))]

    def commit(self, message: Any = None, offsets: Any = None, asynchronous: Any = True) -> Any:
        raw = _ask(self, "consumer.commit", _offsets("commit", message, offsets), bool(asynchronous))
        return None if raw is None else _partitions(raw)

    def store_offsets(self, message: Any = None, offsets: Any = None) -> None:
        if message is None and offsets is None:
            raise ValueError("expected either message or offsets")
        _ask(self, "consumer.store_offsets", _offsets("store", message, offsets))

    def committed(self, partitions: Any, timeout: float = -1) -> list[TopicPartition]:
        return _partitions(_ask(self, "consumer.committed", _raw_partitions(partitions), _seconds(timeout)))

    def position(self, partitions: Any) -> list[TopicPartition]:
        return _partitions(_ask(self, "consumer.position", _raw_partitions(partitions)))

    def seek(self, partition: Any) -> None:
        _ask(self, "consumer.seek", _raw_partitions([partition]))

    def pause(self, partitions: Any) -> None:
        _ask(self, "consumer.pause", _raw_partitions(partitions))

    def resume(self, partitions: Any) -> None:
        _ask(self, "consumer.resume", _raw_partitions(partitions))

    def get_watermark_offsets(self, partition: Any, timeout: float = -1, cached: bool = False) -> Any:
        raw = _raw_partitions([partition])
        return tuple(_ask(self, "consumer.get_watermark_offsets", raw, _seconds(timeout), bool(cached)))

    def offsets_for_times(self, partitions: Any, timeout: float = -1) -> list[TopicPartition]:
        return _partitions(_ask(self, "consumer.offsets_for_times", _raw_partitions(partitions), _seconds(timeout)))

    def list_topics(self, topic: str | None = None, timeout: float = -1) -> Any:
        if self._is_closed:
            raise RuntimeError("Handle has been closed")
        return _list_topics(self, "consumer", topic, timeout)

    def memberid(self) -> Any:
        return _ask(self, "consumer.memberid")

    def consumer_group_metadata(self) -> Any:
        return _ask(self, "consumer.consumer_group_metadata")

    def close(self) -> None:
        try:
            _ask(self, "consumer.close")
        except BaseException:
            # A callback that raises does not keep the consumer open.
            self._listeners = {}
            self._config_callbacks.pop("on_commit", None)
            _ask(self, "consumer.close")
            raise
        finally:
            self._is_closed = True

    def cluster_id(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("Consumer.cluster_id()")

    def set_sasl_credentials(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("Consumer.set_sasl_credentials()")


def _offsets(verb: str, message: Any, offsets: Any) -> Any:
    """The offsets that `commit` or `store_offsets` was given, or None. For a message, that is the offset after it."""
    if message is None:
        return None if offsets is None else _raw_partitions(offsets)
    if offsets is not None:
        raise ValueError("message and offsets are mutually exclusive")
    if not isinstance(message, Message):
        raise TypeError("expected confluent_kafka.cimpl.Message")
    if message.error() is not None:
        reason = f"Cannot {verb} offsets for message with error: '{message.error().str()}'"
        raise KafkaException(KafkaError(-186, reason))
    return [(message.topic(), message.partition(), message.offset() + 1, None, message.leader_epoch())]
