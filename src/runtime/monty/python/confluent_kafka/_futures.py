"""The futures of `AdminClient`. They do not refer to their client, so they do not keep it alive."""

from typing import Any

from _ottla import _unsupported

from confluent_kafka._client import _ask
from confluent_kafka._error import KafkaError, KafkaException
from confluent_kafka._values import _seconds

# The engine leaves out the partitions that do not exist.
_UNKNOWN_PARTITION = ((-190,), None)


class _Operation:
    """An operation in the engine, which its futures share."""

    def __init__(self, client: Any, method: str, items: Any, timeout: float | None, option: bool = False) -> None:
        if client._token is None:
            raise RuntimeError("AdminClient has been closed")
        seconds = None if timeout is None else _seconds(timeout)
        self._id, self.number = client._id, _ask(client, "admin." + method, items, seconds, bool(option))
        self.response: Any = None

    def wait(self, timeout: float) -> bool:
        if self.response is None:
            self.response = _ask(self, "admin.result", self.number, timeout)
        return self.response is not None


class Future:
    """One result of an operation, with the methods of `concurrent.futures.Future`."""

    def __init__(self, operation: _Operation, key: str, convert: Any = None, fallbacks: Any = None) -> None:
        """`fallbacks` has the engine's value for each error code that librdkafka does not treat as an error."""
        self._operation, self._key, self._convert, self._fallbacks = operation, key, convert, fallbacks or {}
        self._outcome: Any = None

    def done(self) -> bool:
        return self._operation.wait(0)

    def running(self) -> bool:
        return not self.done()

    def cancel(self) -> bool:
        return False

    def cancelled(self) -> bool:
        return False

    def exception(self, timeout: float | None = None) -> Any:
        if not self._operation.wait(-1 if timeout is None else max(_seconds(timeout), 0)):
            raise TimeoutError
        if self._outcome is None:
            error, results = self._operation.response
            error, value = (error, None) if error else results.get(self._key, _UNKNOWN_PARTITION)
            if error and error[0] in self._fallbacks:
                error, value = None, self._fallbacks[error[0]]
            self._outcome = (error, None if value is None else self._convert(value))
        return self._outcome[0] and KafkaException(KafkaError(*self._outcome[0]))

    def result(self, timeout: float | None = None) -> Any:
        error = self.exception(timeout)
        if error is not None:
            raise error
        return self._outcome[1]

    def add_done_callback(self, function: Any) -> None:
        _unsupported("Future.add_done_callback()")
