"""Decodes Avro into Python values, with fastavro's schema resolution and errors."""

from struct import unpack
from typing import Any

from confluent_kafka.schema_registry._avro_logical import _from_underlying
from confluent_kafka.schema_registry._avro_schema import _NAMED, _default_value

_PROMOTIONS = {"int": ("long", "float", "double"), "long": ("float", "double"), "float": ("double",)}
_PROMOTIONS.update({"string": ("bytes",), "bytes": ("string",)})


class SchemaResolutionError(Exception):
    __module__ = "fastavro._read_common"


def _matches(writer: Any, reader: Any) -> bool:
    """Whether the types agree. The fields of records are compared when they are read."""
    if writer is reader or "union" in (writer.kind, reader.kind):
        return True
    if writer.kind != reader.kind:
        return reader.kind in _PROMOTIONS.get(writer.kind, ())
    if writer.kind in _NAMED:
        name, aliases = writer.name.rpartition(".")[2], reader.props.get("aliases", [])
        is_named = name == reader.name.rpartition(".")[2] or name in aliases or writer.name in aliases
        return is_named and writer.props.get("size") == reader.props.get("size")
    return not writer.children or _matches(writer.children[0], reader.children[0])


def _matching_branch(writer: Any, reader: Any) -> Any:
    for branch in reader.children if reader.kind == "union" else [reader]:
        if _matches(writer, branch):
            return branch
    return None


class _Reader:
    def __init__(self, data: bytes, return_record_name: bool) -> None:
        self.data, self.position, self.return_record_name = data, 0, return_record_name

    def take(self, count: int) -> bytes:
        left = len(self.data) - self.position
        if not 0 <= count <= left:
            raise EOFError(f"Expected {count} bytes, read {left}")
        self.position += count
        return self.data[self.position - count : self.position]

    def varint(self) -> int:
        number = 0
        for shift in range(0, 70, 7):
            if self.position == len(self.data):
                raise EOFError
            byte = self.data[self.position]
            self.position += 1
            number += byte % 128 << shift
            if byte < 128:
                break
        return -(number + 1) // 2 if number % 2 else number // 2

    def read(self, writer: Any, reader: Any) -> Any:
        if writer.kind == "union":
            return self.read_union(writer, reader)
        branch = writer if writer is reader else _matching_branch(writer, reader)
        if branch is None:
            raise SchemaResolutionError(f"Schema mismatch: {writer} is not {reader}")
        if writer.kind == "record":
            return self.read_record(writer, branch)
        if writer.kind == "enum":
            return _symbol(writer.props["symbols"][self.varint()], branch)
        if writer.children:
            return self.read_blocks(writer, branch)
        value = self.read_primitive(writer)
        if writer.logical:
            return _from_underlying(writer, value)
        if writer.kind == branch.kind or branch.kind == "long":
            return value
        return value.encode() if branch.kind == "bytes" else value.decode() if branch.kind == "string" else float(value)

    def read_primitive(self, parsed: Any) -> Any:
        kind = parsed.kind
        if kind in ("int", "long"):
            return self.varint()
        if kind in ("float", "double"):
            return (unpack("<f", self.take(4)) if kind == "float" else unpack("<d", self.take(8)))[0]
        if kind in ("null", "boolean"):
            return None if kind == "null" else self.take(1)[0] != 0
        data = self.take(parsed.props["size"] if kind == "fixed" else self.varint())
        return data.decode() if kind == "string" else data

    def read_union(self, writer: Any, reader: Any) -> Any:
        written = writer.children[self.varint()]
        branch = written if writer is reader else _matching_branch(written, reader)
        if branch is None:
            raise SchemaResolutionError(f"schema mismatch: {writer} not found in {reader}")
        value = self.read(written, branch)
        return (branch.name, value) if self.return_record_name and branch.kind == "record" else value

    def read_blocks(self, writer: Any, reader: Any) -> Any:
        items = []
        count = self.varint()
        while count:
            if count < 0:
                self.varint()  # the block's size in bytes
            for _ in range(abs(count)):
                key = self.take(self.varint()).decode() if writer.kind == "map" else None
                items.append((key, self.read(writer.children[0], reader.children[0])))
            count = self.varint()
        return dict(items) if writer.kind == "map" else [item for _, item in items]

    def read_record(self, writer: Any, reader: Any) -> dict[str, Any]:
        wanted = {alias: (name, it) for name, it, field in reader.fields for alias in field.get("aliases", [])}
        wanted.update({name: (name, it) for name, it, _ in reader.fields})
        record = {}
        for name, written, _ in writer.fields:
            if name in wanted:
                record[wanted[name][0]] = self.read(written, wanted[name][1])
            else:
                self.read(written, written)
        for name, parsed, field in reader.fields:
            if name in record:
                continue
            if "default" not in field:
                raise SchemaResolutionError(f"No default value for field {name} in {reader.name}")
            record[name] = _default_value(parsed, field["default"])
        return record


def _symbol(symbol: str, reader: Any) -> Any:
    symbols = reader.props["symbols"]
    if symbol not in symbols and "default" not in reader.props:
        raise SchemaResolutionError(f"{symbol} not found in reader symbol list {reader.name}, known symbols: {symbols}")
    return symbol if symbol in symbols else reader.props["default"]
