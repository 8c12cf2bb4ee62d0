"""Encodes Python values as Avro, with fastavro's conversions, choice of a union's branch, and errors."""

from struct import pack
from typing import Any

from confluent_kafka.schema_registry._avro_logical import _to_underlying


def _varint(number: int) -> str:
    if not -(1 << 63) <= number < 1 << 63:
        raise OverflowError("Python int too large to convert to C long")
    rest, digits = 2 * number if number >= 0 else -2 * number - 1, ""
    while rest > 127:
        rest, low = divmod(rest, 128)
        digits += f"{low + 128:02x}"
    return f"{digits}{rest:02x}"


def _plain(parsed: Any, value: Any) -> Any:
    value = getattr(value, "_ot_value", value)
    return _to_underlying(parsed, value) if parsed.logical else value


def _primitive(kind: str, value: Any) -> str:
    if kind in ("int", "long"):
        if not isinstance(value, (int, float)):
            raise TypeError("an integer is required")
        return _varint(int(value))
    if kind in ("float", "double"):
        if not isinstance(value, (int, float)):
            raise TypeError(f"must be real number, not {type(value).__name__}")
        return pack("<f" if kind == "float" else "<d", value).hex()
    if kind == "string":
        if not isinstance(value, str):
            raise TypeError("must be string")
        value = value.encode()
    elif kind != "bytes":
        return "" if kind == "null" else "01" if value else "00"
    if not isinstance(value, bytes):
        raise TypeError(f"a bytes-like object is required, not '{type(value).__name__}'")
    return _varint(len(value)) + value.hex()


class _Writer:
    """Collects hexadecimal digits, since the interpreter has no `bytearray`."""

    def __init__(self, strict: bool, strict_allow_default: bool) -> None:
        self.strict, self.is_checked = strict, strict or strict_allow_default
        self.parts: list[str] = []

    def encode(self, parsed: Any, value: Any) -> bytes:
        self.parts = []
        self.write(parsed, value, "")
        return bytes.fromhex("".join(self.parts))

    def write(self, parsed: Any, value: Any, field: str) -> None:
        try:
            self.write_plain(parsed, _plain(parsed, value), field)
            return
        except TypeError as error:
            message = f"{error} on field {field}" if field else str(error)
        raise TypeError(message)

    def write_plain(self, parsed: Any, value: Any, field: str) -> None:
        kind = parsed.kind
        if kind == "record":
            self.write_record(parsed, value)
        elif kind == "union":
            index, value = _choose_branch(parsed, value, field)
            self.parts.append(_varint(index))
            self.write(parsed.children[index], value, field)
        elif kind in ("array", "map"):
            items = list(value if kind == "array" else value.items() if len(value) else [])
            self.parts.append(_varint(len(items)) if items else "")
            for item in items:
                self.parts.append("" if kind == "array" else _primitive("string", item[0]))
                self.write(parsed.children[0], item if kind == "array" else item[1], field)
            self.parts.append("00")
        elif kind == "enum":
            if value not in parsed.props["symbols"]:
                raise ValueError(f"{value!r} is not in list")
            self.parts.append(_varint(parsed.props["symbols"].index(value)))
        elif kind == "fixed":
            if len(value) != parsed.props["size"]:
                raise ValueError(f"data of length {len(value)} does not match schema size: {parsed}")
            self.parts.append(_primitive("bytes", value)[len(_varint(len(value))) :])
        else:
            self.parts.append(_primitive(kind, value))

    def write_record(self, parsed: Any, value: Any) -> None:
        given = value if isinstance(value, dict) else {key: None for key in value}
        if self.is_checked:
            known = [name for name, _, _ in parsed.fields] + ["-type"]
            extra = ", ".join([key for key in given if key not in known])
            if extra:
                raise ValueError(f"record contains more fields than the schema specifies: {extra}")
        for name, child, field in parsed.fields:
            if name not in given:
                if self.strict or (self.is_checked and "default" not in field):
                    raise ValueError(f"Field {name} is specified in the schema but missing from the record")
                if "default" not in field and "null" not in child.source:
                    raise ValueError(f"no value and no default for {name}")
            item = given.get(name, field.get("default"))
            self.write(child, float(item) if child.source in ("float", "double") else item, name)


def _choose_branch(union: Any, value: Any, field: str) -> tuple[int, Any]:
    """The first branch that fits. Of several records, the one with the most of the value's fields wins."""
    place = f"on field {field}" if field else ""
    names = [branch.name for branch in union.children]
    if isinstance(value, tuple):
        name, value = value
        if name not in names:
            raise ValueError(f"provided union type name {name} not found in schema {union} {place}")
        return names.index(name), value
    best, most_fields = -1, -1
    for index, branch in enumerate(union.children):
        if not _fits(branch, value):
            continue
        if branch.kind != "record":
            return (names.index("double") if branch.kind == "float" and "double" in names else index), value
        count = len([name for name, _, _ in branch.fields if name in value])
        if count > most_fields:
            best, most_fields = index, count
    if best < 0:
        raise ValueError(f"{value!r} (type {type(value)}) do not match {union} {place}")
    return best, value


def _fits(parsed: Any, value: Any) -> bool:
    kind, value = parsed.kind, _plain(parsed, value)
    if kind == "union":
        if isinstance(value, tuple) and len(value) == 2:
            return any([branch.name == value[0] and _fits(branch, value[1]) for branch in parsed.children])
        return any([_fits(branch, value) for branch in parsed.children])
    if kind in ("null", "boolean") or value is None or isinstance(value, bool):
        return kind == ("null" if value is None else "boolean" if isinstance(value, bool) else "")
    if kind in ("int", "long"):
        limit = 1 << (31 if kind == "int" else 63)
        return isinstance(value, int) and -limit <= value < limit
    if kind in ("float", "double"):
        return isinstance(value, (int, float))
    if kind in ("string", "enum"):
        return isinstance(value, str) and (kind == "string" or value in parsed.props["symbols"])
    if kind in ("bytes", "fixed"):
        return isinstance(value, bytes) and (kind == "bytes" or len(value) == parsed.props["size"])
    if kind == "array":
        return isinstance(value, (list, tuple)) and all([_fits(parsed.children[0], item) for item in value])
    if not isinstance(value, dict):
        return False
    if kind == "map":
        return all([isinstance(key, str) and _fits(parsed.children[0], item) for key, item in value.items()])
    is_named = value.get("-type", parsed.name) == parsed.name
    return is_named and all([_fits(it, value.get(name, field.get("default"))) for name, it, field in parsed.fields])
