"""Serializers and deserializers, and how the clients call them."""

from typing import Any

from _ottla import _callback, _ot_state, _write


class Serializer:
    def close(self) -> None:
        pass


class Deserializer:
    def close(self) -> None:
        pass


def _also_deserializer(cls: Any) -> Any:
    """Stands in for a second base class."""
    cls._ot_mro += (Deserializer,)
    return cls


@_also_deserializer
class DefaultSerializer(Serializer):
    def __init__(self, encoding: str = "utf-8") -> None:
        self.encoding = encoding

    def serialize(self, topic: str, headers: Any, data: Any) -> Any:
        return data if data is None or isinstance(data, bytes) else data.encode(self.encoding)

    def deserialize(self, topic: str, headers: Any, data: Any) -> Any:
        return None if data is None else data.decode(self.encoding)


class JsonSerializer(DefaultSerializer):
    def serialize(self, topic: str, headers: Any, data: Any) -> Any:
        from json import dumps

        return None if data is None else dumps(data).encode(self.encoding)

    def deserialize(self, topic: str, headers: Any, data: Any) -> Any:
        from json import loads

        return None if data is None else loads(data.decode(self.encoding))


_warned: set[Any] = set()


def _warn(text: str, at: Any) -> None:
    """CPython shows a DeprecationWarning once for each line, and only in the main file."""
    filters = _ot_state.environment.get("PYTHONWARNINGS", "").split(",")
    if not at or len(at[1]) > 2 or (text, at[0]) in _warned:
        return
    if "ignore" not in filters and "ignore::DeprecationWarning" not in filters:
        _warned.add((text, at[0]))
        code = "" if _ot_state.path.startswith("<") else "  " + _ot_state.source.split("\n")[at[0] - 1].strip() + "\n"
        _write(f"{_ot_state.path}:{at[0]}: DeprecationWarning: {text}\n{code}", True)


class _Codec:
    """The serializer or deserializer in a setting, which may also be a function or None."""

    def __init__(self, config: dict[str, Any], name: str, base: Any) -> None:
        self.given, self.base, self.method = config[name], base, None
        if isinstance(self.given, base):
            self.method = self.given.serialize if base is Serializer else self.given.deserialize
        elif self.given is not None:
            # The library attributes a producer's warning to the caller of the function that creates it.
            at = _ot_state.at[1][1] if base is Serializer else _ot_state.at
            _warn(f"{name} does not implement kafka.serializer.{base.__name__}", at)

    def apply(self, topic: str, headers: Any, data: Any) -> Any:
        if self.given is None:
            return data
        if self.method is None:
            return _callback(self.given, data)
        try:
            return _callback(self.method, topic, headers, data)
        except TypeError:
            # Before version 3, the methods had no headers.
            return _callback(self.method, topic, data)

    def close(self) -> None:
        if self.method is not None:
            _callback(self.given.close)
