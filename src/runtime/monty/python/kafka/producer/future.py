"""The futures of `send()`. The engine interrupts the program to complete them, in place of the library's thread."""

from collections import deque, namedtuple
from typing import Any

from _ottla import _call, _signal_handlers

from kafka._client import NO_CLIENT, ask, kafka_error
from kafka.future import Future
from kafka.structs import TopicPartition

RecordMetadata = namedtuple(
    "RecordMetadata",
    "topic partition topic_partition offset timestamp checksum serialized_key_size serialized_value_size "
    "serialized_header_size",
)

_DELIVERY_SIGNAL = 0
_pending: dict[int, Any] = {}
_reports: Any = deque()


class FutureRecordMetadata(Future):
    def __init__(self, number: int, producer_id: int, send_id: int, topic: str, sizes: Any) -> None:
        Future.__init__(self)
        self._record = (producer_id, send_id, topic, sizes)
        _pending[number] = self

    def get(self, timeout: Any = None) -> Any:
        if not self.is_done:
            ask(self._record[0], "producer.get", timeout, self._record[1])
            _deliver()
        if not self.is_done:
            raise kafka_error("KafkaTimeoutError", f"Timeout after waiting for {timeout} secs.")
        if self.exception is not None:
            raise self.exception
        return self.value


def _deliver(*signal: Any) -> None:
    """Completes the futures whose results have arrived."""
    while True:
        if not _reports:
            # The empty continuation keeps signals from interrupting this call.
            _reports.extend(_call("producer.send", NO_CLIENT, [])[1] or [])
        if not _reports:
            return
        number, error, *stored = _reports.popleft()
        future = _pending.pop(number)
        if error:
            future._complete(None, kafka_error(*error))
        else:
            partition, offset, timestamp = stored
            topic, sizes = future._record[2:]
            place = TopicPartition(topic, partition)
            future._complete(RecordMetadata(topic, partition, place, offset, timestamp, None, *sizes), None)


_signal_handlers[_DELIVERY_SIGNAL] = _deliver
