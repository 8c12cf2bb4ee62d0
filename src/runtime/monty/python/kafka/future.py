"""The result of `send()` or `commit_async()`."""

from typing import Any

from _ottla import _ot_state


class Future:
    def __init__(self) -> None:
        self.is_done = False
        self.value = self.exception = None
        self._listeners: list[Any] = []

    def __repr__(self) -> str:
        module = "kafka.future" if type(self) is Future else "kafka.producer.future"
        return f"<{module}.{type(self).__name__} object at {hex(id(self))}>"

    def succeeded(self) -> bool:
        return self.is_done and self.exception is None

    def failed(self) -> bool:
        return self.exception is not None

    def retriable(self) -> bool:
        return self.exception is not None and self.exception.retriable

    def add_callback(self, f: Any, *args: Any, **kwargs: Any) -> Any:
        return self._listen("callback", lambda: self.failed() or f(*args, self.value, **kwargs))

    def add_errback(self, f: Any, *args: Any, **kwargs: Any) -> Any:
        return self._listen("errback", lambda: self.failed() and f(*args, self.exception, **kwargs))

    def add_both(self, f: Any, *args: Any, **kwargs: Any) -> Any:
        return self.add_callback(f, *args, **kwargs).add_errback(f, *args, **kwargs)

    def _listen(self, kind: str, function: Any) -> Any:
        if self.is_done:
            _run(kind, function)
        else:
            self._listeners.append(lambda: _run(kind, function))
        return self

    def _complete(self, value: Any, exception: Any) -> None:
        self.is_done, self.value, self.exception = True, value, exception
        while self._listeners:
            self._listeners.pop(0)()


def _run(kind: str, function: Any) -> None:
    """A callback's exception is only logged, so it is invisible unless the program has configured logging."""
    at = _ot_state.at
    try:
        function()
    except Exception:
        from logging import NullHandler, getLogger

        logger = getLogger("kafka.future")
        logger.handlers = logger.handlers or [NullHandler()]
        logger.exception("Error processing " + kind)
    _ot_state.at = at
