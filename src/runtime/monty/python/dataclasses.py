"""The `dataclasses` module."""

from dataclasses import FrozenInstanceError, dataclass, field, is_dataclass  # noqa: F401
from typing import Any


def asdict(obj: Any) -> Any:
    if not is_dataclass(obj):
        raise TypeError("asdict() should be called on dataclass instances")
    return _plain(obj)


def _plain(value: Any) -> Any:
    if is_dataclass(value):
        return {name: _plain(getattr(value, name)) for name in value.__dataclass_fields__}
    if isinstance(value, dict):
        return {key: _plain(item) for key, item in value.items()}
    if type(value) in (list, tuple):
        return type(value)([_plain(item) for item in value])
    return value


def replace(obj: Any, /, **changes: Any) -> Any:
    return type(obj)(**({name: getattr(obj, name) for name in obj.__dataclass_fields__} | changes))
