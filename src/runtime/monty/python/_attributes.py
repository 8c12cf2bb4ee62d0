"""Properties, and the attributes that Monty's built-in types lack. `x.NAME` is rewritten as `_ot_get_NAME(x)`."""

from typing import Any

from _ottla import _call, _unsupported


class _builtin_property:
    def __init__(self, getter: Any, setter: Any = None) -> None:
        self._ot_getter, self._ot_setter = getter, setter

    def setter(self, setter: Any) -> Any:
        return _builtin_property(self._ot_getter, setter)


def _ot_property(owner: Any, name: str) -> Any:
    member = getattr(type(owner), name, None)
    if hasattr(member, "_ot_getter"):
        return member._ot_getter(owner)
    return getattr(owner, name)


class _ot_Properties:
    """`x.NAME = value` is rewritten as `_ot_Properties(x)['NAME'] = value` if any class has such a property."""

    def __init__(self, owner: Any) -> None:
        self.owner = owner

    def __getitem__(self, name: str) -> Any:
        return _ot_property(self.owner, name)

    def __setitem__(self, name: str, value: Any) -> None:
        _builtin_setattr(self.owner, name, value)


def _builtin_setattr(owner: Any, name: str, value: Any) -> None:
    member: Any = getattr(type(owner), name, None)
    if not hasattr(member, "_ot_getter"):
        setattr(owner, name, value)
        if hasattr(owner, "_ot_globals"):
            owner._ot_globals[name] = value
    elif member._ot_setter is None:
        raise AttributeError(f"property '{name}' of '{type(owner).__name__}' object has no setter")
    else:
        member._ot_setter(owner, value)


def _builtin_hasattr(owner: Any, name: str) -> bool:
    if hasattr(owner, name):
        return True
    if hasattr(owner, "_ot_globals"):
        return name in owner._ot_globals and name not in owner._ot_provided
    if hasattr(type(owner), "_ot_mro"):
        return name == "__dict__"
    from _gaps import has_method

    return callable(owner) if name == "__call__" else has_method(repr(type(owner))[8:-2], name)


def _builtin_getattr(owner: Any, name: str, *default: Any) -> Any:
    if hasattr(owner, "_ot_globals") and name in owner._ot_globals and name not in owner._ot_provided:
        return owner._ot_globals[name]
    return default[0] if default and not _builtin_hasattr(owner, name) else _ot_property(owner, name)


def _ot_method(owner: Any, name: str, call: Any) -> Any:
    """A method as a value. `call` calls it on its first argument."""
    if hasattr(owner, name):
        return _ot_property(owner, name)
    if isinstance(owner, type) and not hasattr(owner, "_ot_mro"):
        return call
    if _builtin_hasattr(owner, name) or "." in repr(type(owner)) or isinstance(owner, dict):
        return lambda *args, **kwargs: call(owner, *args, **kwargs)
    return getattr(owner, name)


def _builtin_vars(*owner: Any) -> dict[str, Any]:
    if not owner or not hasattr(type(owner[0]), "_ot_mro"):
        _unsupported("vars() or __dict__ of anything but an instance of a class")
    names = _call("$attributes", owner[0])
    return {name: getattr(owner[0], name) for name in names if not name.startswith(("_ot_", "__"))}


_ot_get___dict__ = _builtin_vars


def _ot_get_sort(items: Any) -> Any:
    if not isinstance(items, list):
        return items.sort

    def sort(**options: Any) -> None:
        from _builtins import _builtin_sorted

        items[:] = _builtin_sorted(items, **options)

    return sort


def _ot_get_is_integer(number: Any) -> Any:
    return (lambda: number % 1 == 0) if isinstance(number, (int, float)) else number.is_integer


def _ot_get_bit_length(number: Any) -> Any:
    return (lambda: len(bin(abs(number))) - 2 if number else 0) if isinstance(number, int) else number.bit_length


def _ot_get_to_bytes(number: Any) -> Any:
    def to_bytes(length: int = 1, byteorder: str = "big", *, signed: bool = False) -> bytes:
        limit = 1 << 8 * length
        if number < 0 and not signed:
            raise OverflowError("can't convert negative int to unsigned")
        if not (-limit <= 2 * number < limit if signed else number < limit):
            raise OverflowError("int too big to convert")
        return _ordered(bytes.fromhex(hex(number % limit + limit)[3:]), byteorder)

    return to_bytes if isinstance(number, int) else number.to_bytes


def _ot_get_from_bytes(cls: Any) -> Any:
    def from_bytes(data: bytes, byteorder: str = "big", *, signed: bool = False) -> int:
        number, limit = int("0" + _ordered(data, byteorder).hex(), 16), 1 << 8 * len(data)
        return number - limit if signed and 2 * number >= limit else number

    return from_bytes if cls is int else cls.from_bytes


def _ordered(data: bytes, byteorder: str) -> bytes:
    if byteorder not in ("big", "little"):
        raise ValueError("byteorder must be either 'little' or 'big'")
    return data if byteorder == "big" else data[::-1]


def _is_date_class(cls: Any) -> bool:
    return isinstance(cls, type) and repr(cls) in ("<class 'datetime.datetime'>", "<class 'datetime.date'>")


def _from_timestamp(cls: Any, seconds: float, tz: Any = None) -> Any:
    """The local time zone is UTC."""
    from datetime import datetime, timedelta, timezone

    moment = datetime(1970, 1, 1) + timedelta(seconds=int(seconds), microseconds=round((seconds - int(seconds)) * 1e6))
    if cls is not datetime:
        return moment.date()
    return moment if tz is None else moment.replace(tzinfo=timezone.utc).astimezone(tz)  # noqa: UP017


def _ot_get_fromtimestamp(cls: Any) -> Any:
    return (lambda seconds, tz=None: _from_timestamp(cls, seconds, tz)) if _is_date_class(cls) else cls.fromtimestamp


def _ot_get_utcfromtimestamp(cls: Any) -> Any:
    return _ot_get_fromtimestamp(cls) if _is_date_class(cls) else cls.utcfromtimestamp


def _ot_get_now(cls: Any) -> Any:
    return (lambda tz=None: _from_timestamp(cls, _call("time.time"), tz)) if _is_date_class(cls) else cls.now


def _ot_get_utcnow(cls: Any) -> Any:
    return _ot_get_now(cls) if _is_date_class(cls) else cls.utcnow


def _ot_get_today(cls: Any) -> Any:
    return _ot_get_now(cls) if _is_date_class(cls) else cls.today
