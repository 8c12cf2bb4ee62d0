"""Parses an Avro schema as fastavro does. It checks less than the registry, and has its own errors."""

import json
from typing import Any

from confluent_kafka.schema_registry.error import SchemaParseException, UnknownType

_PRIMITIVES = ("null", "boolean", "int", "long", "float", "double", "bytes", "string")
_NAMED = ("record", "enum", "fixed")
_DEFAULT_TYPES: dict[str, Any] = {"boolean": bool, "int": int, "long": int, "bytes": str, "string": str}
_DEFAULT_TYPES.update({"float": (int, float, str), "double": (int, float, str)})
_DEFAULT_TYPES.update({"record": dict, "map": dict, "array": list, "enum": str, "fixed": str})


class _Type:
    """A type in a schema. A use of a name is the same object as its definition."""

    def __init__(self, kind: str, source: Any) -> None:
        self.kind = self.name = kind
        self.source = source
        self.props: Any = source if isinstance(source, dict) else {}
        self.logical = self.props.get("logicalType")
        self.children: list[_Type] = []  # a union's branches, or the type of the items or values
        self.fields: list[tuple[str, _Type, Any]] = []  # the name, the type and the JSON

    def __repr__(self) -> str:
        return str(self.source)


def _parse_with_references(schema: Any, registry: Any, names: dict[str, _Type]) -> _Type:
    for reference in schema.references:
        if reference.name not in names:
            referenced = registry.get_version(reference.subject, reference.version, True).schema
            names[reference.name] = _parse_with_references(referenced, registry, names)
    return _parse(json.loads(schema.schema_str), "", names)


def _parse(source: Any, namespace: str, names: dict[str, _Type]) -> _Type:
    if isinstance(source, list):
        union = _Type("union", source)
        union.children = [_parse(branch, namespace, names) for branch in source]
        return union
    if not isinstance(source, dict):
        if source in _PRIMITIVES:
            return _Type(source, source)
        name = f"{namespace}.{source}" if namespace and "." not in source else source
        if name not in names:
            raise UnknownType(name)
        return names[name]
    kind = source["type"]
    parsed = _Type("record" if kind == "error" else kind, source)
    if kind in ("array", "map"):
        parsed.children = [_parse(source["items" if kind == "array" else "values"], namespace, names)]
    elif parsed.kind in _NAMED:
        _define(parsed, namespace, names)
    elif kind not in _PRIMITIVES:
        raise UnknownType(source)
    return parsed


def _define(parsed: _Type, namespace: str, names: dict[str, _Type]) -> None:
    source = parsed.source
    if "name" not in source:
        raise SchemaParseException(f'"name" is a required field missing from the schema: {source}')
    name, namespace = source["name"], source.get("namespace", namespace)
    parsed.name = f"{namespace}.{name}" if namespace and "." not in name else name
    if parsed.name in names:
        raise SchemaParseException(f"redefined named type: {parsed.name}")
    names[parsed.name] = parsed
    for field in source.get("fields", []) if parsed.kind == "record" else []:
        parsed.fields.append(_parse_field(field, parsed.name.rpartition(".")[0], names))


def _parse_field(field: Any, namespace: str, names: dict[str, _Type]) -> tuple[str, _Type, Any]:
    if not isinstance(field, dict):
        raise SchemaParseException(f"Record field must be a dict, not {type(field).__name__}: {field}")
    if "name" not in field:
        raise SchemaParseException(f"Record field is missing 'name': {field}")
    if "type" not in field:
        raise SchemaParseException(f"Record field '{field['name']}' is missing 'type'")
    if not isinstance(field.get("aliases", []), list):
        raise SchemaParseException(f"aliases must be a list, not {field['aliases']}")
    parsed = _parse(field["type"], namespace, names)
    if "default" in field and _default_branch(parsed, field["default"]) is None:
        expected = f"a schema in union with type: {parsed}" if parsed.kind == "union" else f"schema type: {parsed.kind}"
        raise SchemaParseException(f"Default value <{field['default']}> must match {expected}")
    return field["name"], parsed, field


def _default_branch(parsed: _Type, default: Any) -> Any:
    """The type, or the first of its branches, that a default fits. None if there is none."""
    for branch in parsed.children if parsed.kind == "union" else [parsed]:
        if default is None if branch.kind == "null" else isinstance(default, _DEFAULT_TYPES.get(branch.kind, list)):
            return branch
    return None


def _default_value(parsed: _Type, default: Any) -> Any:
    """The Python value of a default, which the schema has as JSON."""
    parsed = _default_branch(parsed, default) or parsed
    if parsed.kind in ("bytes", "fixed"):
        return bytes.fromhex("".join([f"{ord(character):02x}" for character in default]))
    if parsed.kind == "array":
        return [_default_value(parsed.children[0], item) for item in default]
    if parsed.kind == "map":
        return {key: _default_value(parsed.children[0], item) for key, item in default.items()}
    if parsed.kind == "record":
        return {name: _default_value(it, default.get(name, field.get("default"))) for name, it, field in parsed.fields}
    return float(default) if parsed.kind in ("float", "double") else default
