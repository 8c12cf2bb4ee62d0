"""Replacements for operators and constructors that behave differently in Monty."""

from typing import Any

from _ottla import _call, _ot_state, _ot_true, _unsupported

_FALSE: Any = []
# Multiplying integers of this size takes about a second, during which no instructions are counted.
_MAX_POWER_BITS = 1_000_000


def _ot_box(value: Any) -> Any:
    if not value or _ot_true(value):
        return value
    _ot_state.boxed = value
    return _FALSE


def _ot_unbox(value: Any) -> Any:
    return _ot_state.boxed if value is _FALSE else value


def _ot_mapping(value: Any) -> Any:
    return value._ot_dict() if hasattr(value, "_ot_dict") else value


def _ot_pow(base: Any, exponent: Any) -> Any:
    if not isinstance(base, (int, float)) or not isinstance(exponent, (int, float)):
        return base**exponent
    if isinstance(base, int) and isinstance(exponent, int) and exponent >= 0:
        if (len(bin(abs(base))) - 3) * exponent > _MAX_POWER_BITS:
            _unsupported(f"the result of ** has more than {_MAX_POWER_BITS:,} bits (the limit).")
        return base**exponent
    # Monty raises the errors. Its result is not used, because the last digit depends on the platform.
    if isinstance(base**exponent, complex):
        _unsupported("a fractional power of a negative number")
    return float(base) * base if exponent == 2 else _call("$pow", float(base), float(exponent))


def _builtin_pow(base: Any, exp: Any, mod: Any = None) -> Any:
    return _ot_pow(base, exp) if mod is None else pow(base, exp, mod)


class _ot_Exponent:
    """`x **= y` is rewritten as `x **= _ot_Exponent(y)`, which evaluates the target only once."""

    def __init__(self, value: Any) -> None:
        self.value = value

    def __rpow__(self, base: Any) -> Any:
        return _ot_pow(base, self.value)


def _ot_new_bool(cls: Any) -> Any:
    return (lambda value=False: _ot_true(value)) if cls is bool else cls


def _ot_new_float(cls: Any) -> Any:
    return (lambda value=0: float(value.decode() if isinstance(value, bytes) else value)) if cls is float else cls


def _ot_new_object(cls: Any) -> Any:
    return type("object", (), {}) if cls is object else cls


def _ot_new_bytes(cls: Any) -> Any:
    return _bytes if cls is bytes else cls


def _bytes(source: Any = b"", *args: Any, **kwargs: Any) -> bytes:
    source = getattr(source, "_ot_value", source)
    if isinstance(source, (str, bytes, int, float)) or source is None:
        return bytes(source, *args, **kwargs)
    numbers = list(source)
    if any([not 0 <= number < 256 for number in numbers]):
        raise ValueError("bytes must be in range(0, 256)")
    return bytes.fromhex("".join([f"{number:02x}" for number in numbers]))


def _ot_new_timedelta(cls: Any) -> Any:
    """Monty's `timedelta` takes only integers."""
    if repr(cls) != "<class 'datetime.timedelta'>":
        return cls

    def create(
        days: Any = 0,
        seconds: Any = 0,
        microseconds: Any = 0,
        milliseconds: Any = 0,
        minutes: Any = 0,
        hours: Any = 0,
        weeks: Any = 0,
    ) -> Any:
        seconds += ((weeks * 7 + days) * 24 + hours) * 3600 + minutes * 60
        fraction = (seconds - int(seconds)) * 1_000_000 + milliseconds * 1000 + microseconds
        return cls(seconds=int(seconds), microseconds=round(fraction))

    return create
