"""The `struct` module, for formats that state their byte order."""

from math import copysign, frexp, inf, ldexp, nan
from typing import Any

from _attributes import _ot_get_from_bytes, _ot_get_to_bytes
from _ottla import _unsupported

_SIZES = {"x": 1, "?": 1, "b": 1, "h": 2, "i": 4, "l": 4, "q": 8, "f": 4, "d": 8}


class error(Exception):
    __module__ = "struct"


def _fields(format: str) -> tuple[str, list[tuple[str, int]]]:
    """The byte order, and the code and size of each field."""
    if not format.startswith(("<", ">", "!", "=")):
        _unsupported("a struct format with native alignment is not supported. Start the format with '>' or '<'.")
    fields, count = [], ""
    for code in format[1:].replace(" ", ""):
        if code.isdigit():
            count += code
            continue
        if code not in "sx?bBhHiIlLqQfd":
            _unsupported(f"the struct format character {code!r}")
        fields += [(code, int(count or 1))] if code == "s" else [(code, _SIZES[code.lower()])] * int(count or 1)
        count = ""
    return "big" if format[0] in ">!" else "little", fields


def calcsize(format: str) -> int:
    return sum([size for _, size in _fields(format)[1]])


def pack(format: str, *values: Any) -> bytes:
    order, fields = _fields(format)
    expected = len([code for code, _ in fields if code != "x"])
    if len(values) != expected:
        raise error(f"pack expected {expected} items for packing (got {len(values)})")
    data, remaining = b"", iter(values)
    for code, size in fields:
        value = 0 if code == "x" else next(remaining)
        if code == "s":
            if not isinstance(value, bytes):
                raise error("argument for 's' must be a bytes object")
            data += (value + bytes(size))[:size]
            continue
        value = _float_bits(value, size) if code in "fd" else bool(value) if code == "?" else value
        if not isinstance(value, int):
            raise error("required argument is not an integer")
        low = -(1 << 8 * size - 1) if code in "bhilq" else 0
        if not low <= value < low + (1 << 8 * size):
            raise error(f"'{code}' format requires {low} <= number <= {low + (1 << 8 * size) - 1}")
        data += _ot_get_to_bytes(int(value))(size, order, signed=low < 0)
    return data


def unpack(format: str, buffer: bytes) -> tuple[Any, ...]:
    if len(buffer) != calcsize(format):
        raise error(f"unpack requires a buffer of {calcsize(format)} bytes")
    order, fields = _fields(format)
    values = []
    for code, size in fields:
        data, buffer = buffer[:size], buffer[size:]
        value = data if code == "s" else _ot_get_from_bytes(int)(data, order, signed=code in "bhilq")
        if code != "x":
            values.append(_float_value(value, size) if code in "fd" else bool(value) if code == "?" else value)
    return tuple(values)


def _float_bits(value: Any, size: int) -> Any:
    if not isinstance(value, (int, float)):
        raise error("required argument is not a float")
    precision, bias = (23, 127) if size == 4 else (52, 1023)
    infinity = 2 * bias + 1 << precision
    if value != value:
        return infinity | 1 << precision - 1
    bits = infinity if value else 0
    if 0 < abs(value) < inf:
        exponent = max(frexp(value)[1] - 1, 1 - bias)
        bits = (exponent + bias - 1 << precision) + round(ldexp(abs(value), precision - exponent))
        if bits >= infinity:
            raise OverflowError("float too large to pack with f format")
    return bits | (1 << 8 * size - 1 if copysign(1, value) < 0 else 0)


def _float_value(bits: Any, size: int) -> float:
    precision, bias = (23, 127) if size == 4 else (52, 1023)
    exponent, fraction = bits >> precision & 2 * bias + 1, bits & (1 << precision) - 1
    if exponent == 2 * bias + 1:
        value = nan if fraction else inf
    else:
        value = ldexp(fraction | (1 << precision if exponent else 0), max(exponent, 1) - bias - precision)
    return -value if bits >> 8 * size - 1 else value
