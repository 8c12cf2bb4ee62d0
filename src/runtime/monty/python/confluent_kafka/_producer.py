"""`Producer`. The records are in the engine; only their delivery callbacks are here."""

from typing import Any

from _ottla import _callback, _unsupported

from confluent_kafka._client import _ask, _open
from confluent_kafka._metadata import _list_topics
from confluent_kafka._values import _integer, _message, _raw_partitions, _seconds


def _headers(headers: Any) -> list[Any]:
    if not isinstance(headers, (dict, list)):
        raise TypeError(f"expected headers to be dict or list of (key, value) tuples, not {type(headers).__name__}")
    pairs = []
    for pair in headers.items() if isinstance(headers, dict) else headers:
        if not isinstance(pair, tuple) or len(pair) != 2:
            raise TypeError("Headers are expected to be a list of (key, value) tuples")
        if pair[1] is not None and not isinstance(pair[1], (str, bytes)):
            raise TypeError(
                f"expected header value to be None, binary, or unicode string, not {type(pair[1]).__name__}"
            )
        pairs.append((str(pair[0]), pair[1]))
    return pairs


class Producer:
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        self._config_callbacks: dict[str, Any] = {}
        _open(self, "producer", args, kwargs, ("on_delivery",))
        self._callbacks: dict[int, Any] = {}  # by record number
        self._reports: list[Any] = []  # received and not yet served, last first
        self._produced = self._served = 0
        self._closed = False

    def produce(
        self,
        topic: str,
        value: Any = None,
        key: Any = None,
        partition: int = -1,
        callback: Any = None,
        on_delivery: Any = None,
        timestamp: int = 0,
        headers: Any = None,
    ) -> None:
        if not isinstance(topic, str):
            raise TypeError(f"argument 1 must be str, not {type(topic).__name__}")
        for data in (value, key):
            if data is not None and not isinstance(data, (str, bytes)):
                raise TypeError(f"a bytes-like object is required, not '{type(data).__name__}'")
        function = callback or on_delivery or self._config_callbacks.get("on_delivery")
        self._produced += 1
        number = None if function is None else self._produced
        pairs = [] if headers is None else _headers(headers)
        _ask(self, "producer.produce", topic, value, key, _integer(partition), _integer(timestamp), pairs, number)
        if number:
            self._callbacks[number] = function

    def _event(self, name: str, value: Any) -> None:
        """Receives delivery reports."""
        self._served += value[0]
        self._reports = value[1][::-1] + self._reports
        self._serve()

    def _serve(self) -> None:
        """Calls the delivery callbacks. If one raises an exception, the rest wait for the next call."""
        while self._reports:
            number, raw = self._reports.pop()
            function = self._callbacks.pop(number)
            if raw:
                message = _message(raw)
                _callback(function, message._error, message)

    def poll(self, timeout: float = -1) -> int:
        before, seconds = self._served, _seconds(timeout)
        if self._reports:
            self._served, seconds = before + 1, 0
            self._serve()
        reports = _ask(self, "producer.poll", seconds)
        if reports:
            self._event("delivery", reports)
        return self._served - before

    def flush(self, timeout: float = -1) -> Any:
        self._serve()
        return _ask(self, "producer.flush", _seconds(timeout))

    def purge(self, in_queue: bool = True, in_flight: bool = True, blocking: bool = True) -> None:
        _ask(self, "producer.purge", bool(in_queue), bool(in_flight))

    def list_topics(self, topic: str | None = None, timeout: float = -1) -> Any:
        return _list_topics(self, "producer", topic, timeout)

    def init_transactions(self, timeout: float = -1) -> None:
        _ask(self, "producer.init_transactions", _seconds(timeout))

    def begin_transaction(self) -> None:
        _ask(self, "producer.begin_transaction")

    def send_offsets_to_transaction(self, positions: Any, group_metadata: Any, timeout: float = -1) -> None:
        _ask(
            self, "producer.send_offsets_to_transaction", _seconds(timeout), _raw_partitions(positions), group_metadata
        )

    def commit_transaction(self, timeout: float = -1) -> None:
        self._serve()
        _ask(self, "producer.commit_transaction", _seconds(timeout))

    def abort_transaction(self, timeout: float = -1) -> None:
        self._serve()
        _ask(self, "producer.abort_transaction", _seconds(timeout))

    def close(self) -> bool:
        if not self._closed:
            self.flush()
            _ask(self, "producer.close")
            self._closed = True
        return True

    def produce_batch(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("Producer.produce_batch()")

    def cluster_id(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("Producer.cluster_id()")

    def set_sasl_credentials(self, *args: Any, **kwargs: Any) -> None:
        _unsupported("Producer.set_sasl_credentials()")

    def __len__(self) -> Any:
        return 0 if self._closed else _ask(self, "producer.len") + len(self._reports)

    def __bool__(self) -> bool:
        return True

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        self.close()
