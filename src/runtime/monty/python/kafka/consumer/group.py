"""`KafkaConsumer`.

Iteration polls a batch and returns its records one at a time. The engine's positions are then ahead of the program, so
`_unread` corrects them in commits, and is given back before anything else that depends on them.
"""

from collections import deque
from typing import Any

from _ottla import _callback, _ot_state

from kafka._client import NO_CLIENT, Brokers, ask, kafka_error, offset_rows, to_seconds
from kafka._config import CONSUMER, engine_settings, read_config, refuse
from kafka.consumer._settings import OPTIONS, translate
from kafka.consumer.fetcher import _decode, _list_offsets
from kafka.consumer.subscription_state import _Subscription
from kafka.future import Future
from kafka.serializer import Deserializer, _Codec
from kafka.structs import ConsumerGroupMetadata, OffsetAndMetadata, TopicPartition

_BEGINNING = -2
_END = -1


class KafkaConsumer:
    def __init__(self, *topics: Any, **configs: Any) -> None:
        config = self.config = read_config(configs, CONSUMER | OPTIONS)
        overrides = translate(config)
        self._brokers = Brokers(config)
        settings = engine_settings(self._brokers, CONSUMER, overrides)
        self._keys = _Codec(config, "key_deserializer", Deserializer)
        self._values = _Codec(config, "value_deserializer", Deserializer)
        self._auto_commits = overrides["enable_auto_commit"]
        interval = int(config["auto_commit_interval_ms"]) if self._auto_commits else None
        is_cooperative = "Cooperative" in overrides["partition_assignment_strategy"]
        self._id = ask(NO_CLIENT, "consumer.new", settings, interval, is_cooperative, self._brokers.security)
        self._state = _Subscription(self._id, config, is_cooperative)
        self._unread: dict[Any, Any] = {}  # the records of each partition that iteration has yet to return
        self._epochs: dict[Any, int] = {}  # the leader epoch of the last record that it returned from this batch
        self._commits: dict[int, Any] = {}  # the future and callback of each asynchronous commit
        self._commit_count = 0
        self._closed = False
        if topics:
            self._state.change(topics, None, None)

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        self.close(kind is None)

    def __iter__(self) -> Any:
        return self

    def __next__(self) -> Any:
        timeout_ms = self.config["consumer_timeout_ms"]
        if not self._unread and not self._closed and timeout_ms != 0:
            batch = self.poll(timeout_ms if timeout_ms > 0 else float("inf"))
            self._unread, self._epochs = {key: deque(records) for key, records in batch.items()}, {}
        if not self._unread:
            raise StopIteration
        key = next(iter(self._unread))
        record = self._unread[key].popleft()
        self._epochs[key] = record.leader_epoch
        if not self._unread[key]:
            self._unread.pop(key)
        return record

    def _ask(self, method: str, timeout_ms: Any, *args: Any) -> Any:
        return ask(self._id, "consumer." + method, to_seconds(timeout_ms), *args, on_event=self._event)

    def _event(self, name: str, value: Any) -> None:
        if name == "topics":
            self._state.match_topics(value)
            self._state.join_group()
        elif name == "committed":
            future, callback = self._commits.pop(value[0])
            future._complete(None, value[2] and kafka_error(*value[2]))
            if callback is not None:
                offsets = {TopicPartition(*row[:2]): OffsetAndMetadata(*row[2:]) for row in value[1]}
                _callback(callback, offsets, future.exception)
        else:
            self._state.rebalance(name, value)

    def _unread_offsets(self) -> list[Any]:
        return [(*key, records[0].offset, "", self._epochs.get(key)) for key, records in self._unread.items()]

    def _give_back(self) -> None:
        if self._unread:
            self._ask("seek", None, self._unread_offsets())
            self._unread = {}

    def poll(self, timeout_ms: Any = 0, max_records: Any = None, update_offsets: bool = True) -> dict[Any, Any]:
        wanted = self.config["max_poll_records"] if max_records is None else max_records
        if timeout_ms < 0:
            raise ValueError("Timeout must not be negative")
        if not isinstance(wanted, int):
            raise TypeError("max_records must be an integer")
        if wanted < 1:
            raise ValueError("max_records must be positive")
        if self._closed:
            raise kafka_error("IllegalStateError", "KafkaConsumer is closed")
        if not update_offsets:
            refuse("poll(update_offsets=False)")
        self._state.check_may_block()
        self._give_back()
        if self._state.has_new_pattern:
            # The engine's metadata may still be the response to a request that did not ask for all topics.
            self._all_topics()
            self._state.has_new_pattern = False
        self._state.join_group()
        return self._deserialize(self._ask("poll", timeout_ms, wanted))

    def _deserialize(self, rows: Any) -> dict[Any, Any]:
        """If a deserializer fails, the records before that one are returned, and the next poll raises the error."""
        batch: dict[Any, Any] = {}
        at = _ot_state.at
        for index, row in enumerate(rows):
            try:
                record = _decode(row, self._keys, self._values)
            except Exception:
                _ot_state.at = at
                self._ask("seek", None, list({tuple(rest[:2]): rest[:3] for rest in rows[index:][::-1]}.values()))
                if not batch:
                    raise
                break
            batch.setdefault(TopicPartition(row[0], row[1]), []).append(record)
        return batch

    def subscribe(self, topics: Any = (), pattern: Any = None, listener: Any = None) -> None:
        self._state.change(topics, pattern, listener)

    def subscription(self) -> Any:
        return None if self._state.names is None else set(self._state.names)

    def unsubscribe(self) -> None:
        self._auto_commit(None)
        self._unread = {}
        self._ask("unsubscribe", self.config["request_timeout_ms"])
        self._state.take([])
        self._state = _Subscription(self._id, self.config, self._state.is_cooperative)

    def assign(self, partitions: Any) -> None:
        if not partitions:
            return self.unsubscribe()
        self._state.choose_mode("assigned")
        self._give_back()
        self._auto_commit(None)
        self._state.take(partitions)

    def assignment(self) -> set[Any]:
        if self._state.names is not None and not self._state.has_group and not self._closed:
            counts = self._ask("topics", None, [])
            if counts is not None:
                self._state.match_topics(counts)
        return set(self._state.assigned)

    def _require_group(self) -> None:
        if not self._state.has_group:
            raise kafka_error("IllegalStateError", "Requires group_id")

    def _commit_arguments(self, offsets: Any) -> tuple[Any, bool]:
        self._require_group()
        if offsets is None:
            return self._unread_offsets(), True
        for key in offsets:
            if not isinstance(key, TopicPartition) or not isinstance(offsets[key], OffsetAndMetadata):
                raise TypeError("offsets must be dict[TopicPartition, OffsetAndMetadata]")
        return offset_rows(offsets), False

    def commit(self, offsets: Any = None, timeout_ms: Any = None) -> None:
        arguments = self._commit_arguments(offsets)
        self._state.check_may_block()
        self._ask("commit", self.config["request_timeout_ms"] if timeout_ms is None else timeout_ms, *arguments)

    def commit_async(self, offsets: Any = None, callback: Any = None) -> Any:
        number = self._commit_count = self._commit_count + 1
        self._ask("commit_async", None, *self._commit_arguments(offsets), number)
        self._commits[number] = (Future(), callback or self.config["default_offset_commit_callback"])
        return self._commits[number][0]

    def _auto_commit(self, timeout_ms: Any) -> None:
        if self._auto_commits:
            try:
                self.commit(None, timeout_ms)
            except Exception:
                # The library only logs this. The records are delivered again.
                pass

    def committed(self, partition: Any, metadata: bool = False, timeout_ms: Any = None) -> Any:
        self._require_group()
        _check_partition(partition)
        self._state.check_may_block()
        rows = self._ask("committed", timeout_ms, [tuple(partition)])
        if rows is None:
            raise kafka_error("KafkaTimeoutError", "None")
        found = OffsetAndMetadata(*rows[0][2:])
        if found.offset < 0:
            return None
        return found if metadata else found.offset

    def group_metadata(self) -> Any:
        group, is_stable = self._ask("group_metadata", None, [])
        if group is None or group[1] < 0:
            return ConsumerGroupMetadata(*(group or ()))
        return ConsumerGroupMetadata(*group, "<stable>" if is_stable else "<rebalancing>")

    def _require_assigned(self, partition: Any) -> None:
        _check_partition(partition)
        if partition not in self.assignment():
            raise kafka_error("IllegalStateError", "Partition is not assigned")

    def position(self, partition: Any, timeout_ms: Any = None) -> Any:
        self._require_assigned(partition)
        if partition in self._unread:
            return self._unread[partition][0].offset
        offset = self._ask("position", 0 if self._state.is_in_listener else timeout_ms, [tuple(partition)])
        if offset is None:
            self._state.check_may_block()
        return offset

    def highwater(self, partition: Any) -> Any:
        self._require_assigned(partition)
        return self._ask("highwater", None, [tuple(partition)])

    def seek(self, partition: Any, offset: int) -> None:
        _check_partition(partition)
        if not isinstance(offset, int) or offset < 0:
            raise ValueError("Offset must be int >= 0")
        if partition not in self.assignment():
            raise ValueError("Unassigned partition")
        self._move([partition], offset)

    def seek_to_beginning(self, *partitions: Any) -> None:
        self._move(partitions, _BEGINNING)

    def seek_to_end(self, *partitions: Any) -> None:
        self._move(partitions, _END)

    def _move(self, partitions: Any, offset: int) -> None:
        for key in self._unassigned(partitions):
            raise ValueError(f"Unassigned partition: {key}")
        if not self._state.assigned:
            raise ValueError("No partitions are currently assigned")
        self._give_back()
        self._ask("seek", None, [(*key, offset) for key in partitions or self._state.assigned])

    def _unassigned(self, partitions: Any) -> set[Any]:
        if not all([isinstance(key, TopicPartition) for key in partitions]):
            raise TypeError("partitions must be TopicPartition namedtuples")
        return set(partitions) - self.assignment()

    def pause(self, *partitions: Any) -> None:
        self._set_paused("pause", partitions)
        self._state.on_hold = self._state.on_hold | set(partitions)
        self._give_back()

    def resume(self, *partitions: Any) -> None:
        self._set_paused("resume", partitions)
        self._state.on_hold = self._state.on_hold - set(partitions)

    def _set_paused(self, method: str, partitions: Any) -> None:
        for key in self._unassigned(partitions):
            raise KeyError(key)
        self._ask(method, None, [tuple(key) for key in partitions])

    def paused(self) -> set[Any]:
        return set(self._state.on_hold)

    def _all_topics(self) -> Any:
        self._state.check_may_block()
        rows = self._brokers.fetch_metadata(None, None)
        self._state.match_topics([(row[1], len(row[4])) for row in rows])
        return rows

    def topics(self) -> set[str]:
        return {row[1] for row in self._all_topics() if not row[3]}

    def partitions_for_topic(self, topic: str) -> set[int]:
        return {number for row in self._all_topics() if row[1] == topic for number in range(len(row[4]))}

    def offsets_for_times(self, timestamps: Any, timeout_ms: Any = None) -> dict[Any, Any]:
        for key, at in timestamps.items():
            if at < 0:
                raise ValueError(f"The target time for partition {key} is {at}. The target time cannot be negative.")
        self._state.check_may_block()
        return _list_offsets(self._brokers, {key: int(at) for key, at in timestamps.items()}, timeout_ms)

    def beginning_offsets(self, partitions: Any, timeout_ms: Any = None) -> dict[Any, int]:
        return self._log_ends(partitions, _BEGINNING, timeout_ms)

    def end_offsets(self, partitions: Any, timeout_ms: Any = None) -> dict[Any, int]:
        return self._log_ends(partitions, _END, timeout_ms)

    def _log_ends(self, partitions: Any, end: int, timeout_ms: Any) -> dict[Any, int]:
        self._state.check_may_block()
        found = _list_offsets(self._brokers, {key: end for key in partitions}, timeout_ms)
        return {key: at.offset for key, at in found.items()}

    def close(self, autocommit: bool = True, timeout_ms: Any = None) -> None:
        if self._closed:
            return
        self._closed = True
        try:
            if autocommit:
                self._auto_commit(timeout_ms)
            if self._state.names is not None and self._state.assigned:
                self._state.notify("revoked", set(self._state.assigned))
                self._state.assigned = set()
        finally:
            self._unread = {}
            self._ask("close", self.config["request_timeout_ms"] if timeout_ms is None else timeout_ms)
        self._keys.close()
        self._values.close()

    def bootstrap_connected(self) -> bool:
        """In version 3 this is true only during the bootstrap, which the constructor waits for."""
        return False

    def metrics(self, raw: bool = False) -> None:
        refuse("KafkaConsumer.metrics()")


def _check_partition(partition: Any) -> None:
    if not isinstance(partition, TopicPartition):
        raise TypeError("partition must be a TopicPartition namedtuple")
