"""Converts between Avro's logical types and Python's dates, times, decimals and UUIDs."""

from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any
from uuid import UUID

from _attributes import _ot_get_from_bytes, _ot_get_to_bytes

_TIMESTAMPS = ("timestamp-millis", "timestamp-micros", "local-timestamp-millis", "local-timestamp-micros")
_TIMES = ("time-millis", "time-micros")


def _unit_us(logical: str) -> int:
    return 1000 if logical.endswith("millis") else 1


def _to_underlying(parsed: Any, value: Any) -> Any:
    """Any other value is returned as it is."""
    logical, kind = parsed.logical, parsed.kind
    if logical in _TIMESTAMPS and kind == "long" and isinstance(value, datetime):
        if value.tzinfo is None or logical.startswith("local"):
            value = value.replace(tzinfo=timezone.utc)  # noqa: UP017
        since = value - datetime(1970, 1, 1, tzinfo=timezone.utc)  # noqa: UP017
        return ((since.days * 86400 + since.seconds) * 1000000 + since.microseconds) // _unit_us(logical)
    if logical == "date" and kind == "int" and isinstance(value, (date, datetime, str)):
        day = date.fromisoformat(value) if isinstance(value, str) else date(value.year, value.month, value.day)
        return (day - date(1970, 1, 1)).days
    if logical in _TIMES and isinstance(value, time):
        seconds = value.hour * 3600 + value.minute * 60 + value.second
        return (seconds * 1000000 + value.microsecond) // _unit_us(logical)
    if logical == "decimal" and kind in ("bytes", "fixed") and isinstance(value, Decimal):
        return _decimal_bytes(parsed.props, value)
    return str(value) if logical == "uuid" and isinstance(value, UUID) else value


def _decimal_bytes(props: Any, value: Any) -> Any:
    sign, digits, exponent = value.as_tuple()
    zeros = exponent + props.get("scale", 0)
    magnitude = int("".join([str(digit) for digit in digits]))
    if len(digits) + (max(zeros, 0) if magnitude else 0) > props["precision"]:
        raise ValueError("The decimal precision is bigger than allowed by schema")
    if zeros < 0:
        raise ValueError("Scale provided in schema does not match the decimal")
    magnitude = int(str(magnitude) + "0" * zeros)
    size = props.get("size") or len(f"{magnitude:b}") // 8 + 1
    return _ot_get_to_bytes(-magnitude if sign else magnitude)(size, "big", signed=True)


def _from_underlying(parsed: Any, value: Any) -> Any:
    logical, kind = parsed.logical, parsed.kind
    if (logical in _TIMESTAMPS or logical in _TIMES) and kind in ("int", "long"):
        zone = timezone.utc if logical.startswith("timestamp") else None  # noqa: UP017
        seconds, microseconds = divmod(value * _unit_us(logical), 1000000)
        moment = datetime(1970, 1, 1, tzinfo=zone) + timedelta(seconds=seconds, microseconds=microseconds)
        return time(moment.hour, moment.minute, moment.second, microseconds) if logical in _TIMES else moment
    if logical == "date" and kind == "int":
        return date(1970, 1, 1) + timedelta(days=value)
    if logical == "decimal" and kind in ("bytes", "fixed"):
        return Decimal(f"{_ot_get_from_bytes(int)(value, 'big', signed=True)}E-{parsed.props.get('scale', 0)}")
    return UUID(value) if logical == "uuid" and kind == "string" else value
