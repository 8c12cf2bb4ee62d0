"""`AvroSerializer` and `AvroDeserializer`."""

from typing import Any

from _ottla import _call, _callback, _unsupported

from confluent_kafka.schema_registry._avro_reader import _Reader
from confluent_kafka.schema_registry._avro_schema import _parse_with_references
from confluent_kafka.schema_registry._avro_writer import _Writer
from confluent_kafka.schema_registry._models import Schema
from confluent_kafka.schema_registry._subjects import _take_strategy
from confluent_kafka.serialization import Deserializer, SerializationError, Serializer

_UNSUPPORTED_PROPERTIES = ("use.latest.with.metadata", "schema.id.", "subject.name.strategy.conf", "validation.rules.")


def _take_flag(conf: dict[str, Any], name: str, default: bool = False) -> bool:
    value = conf.pop(name, default)
    if not isinstance(value, bool):
        raise ValueError(f"{name} must be a boolean value")
    return value


def _as_schema(schema: Any) -> Any:
    if not isinstance(schema, str):
        return schema
    text = schema.strip()
    return Schema(text if text[0] in "{[" else '{"type":' + text + "}")


class _Serde:
    """What a serializer and a deserializer share. `conf` has the properties that the caller has not taken."""

    def __init__(self, registry: Any, schema: Any, conf: dict[str, Any], is_writer: bool) -> None:
        self.registry, self.schema, self.is_writer = registry, _as_schema(schema), is_writer
        self.use_latest = _take_flag(conf, "use.latest.version")
        self.strategy = _take_strategy(conf)
        for name in conf:
            if name.startswith(_UNSUPPORTED_PROPERTIES):
                _unsupported(f"the property {name} is not supported. Remove it; see docs/python-schemas.md.")
        if conf:
            raise ValueError("Unrecognized properties: " + ", ".join(conf))
        self.types: dict[str, Any] = {}
        self.reported: dict[str, Any] = {}
        self.name = None if self.schema is None else self.parse(self.schema).name

    def parse(self, schema: Any) -> Any:
        key = schema.schema_str + str(schema.references)
        if key not in self.types:
            self.types[key] = _parse_with_references(schema, self.registry, {})
        return self.types[key]

    def report(self, ctx: Any, reader: Any, outcome: int | str) -> None:
        """Tells the diagram the schema ID of a value, or the error, unless that is the same as last time."""
        state = (None if reader is None else reader.schema_str, outcome)
        if ctx is not None and ctx.field == "value" and self.reported.get(ctx.topic) != state:
            self.reported[ctx.topic] = state
            _call("registry.used", str(ctx.topic), self.is_writer, *state)


def _convert(function: Any, value: Any, ctx: Any) -> Any:
    if function is not None and ctx is None:
        raise TypeError("SerializationContext cannot be None")
    return value if function is None else _callback(function, value, ctx)


class AvroSerializer(Serializer):
    def __init__(
        self, schema_registry_client: Any, schema_str: Any = None, to_dict: Any = None, conf: Any = None
    ) -> None:
        if to_dict is not None and not callable(to_dict):
            raise ValueError("to_dict must be callable with the signature to_dict(object, SerializationContext)->dict")
        conf, self._to_dict = dict(conf or {}), to_dict
        self._auto_register = _take_flag(conf, "auto.register.schemas", True)
        self._normalize = _take_flag(conf, "normalize.schemas")
        self._schema_id = conf.pop("use.schema.id", None)
        if self._schema_id is not None and not isinstance(self._schema_id, int):
            raise ValueError("use.schema.id must be an int value")
        self._writer = _Writer(_take_flag(conf, "validate.strict"), _take_flag(conf, "validate.strict.allow.default"))
        self._serde = _Serde(schema_registry_client, schema_str, conf, True)
        if self._serde.use_latest and self._auto_register:
            raise ValueError("cannot enable both use.latest.version and auto.register.schemas")

    def __call__(self, obj: Any, ctx: Any = None) -> Any:
        if obj is None:
            return None
        try:
            schema_id, schema = self._choose_schema(_callback(self._serde.strategy, ctx, self._serde.name))
            parsed, data = self._serde.parse(schema), _convert(self._to_dict, obj, ctx)
            # Confluent's serializers write a top-level `bytes` without its length.
            if parsed.kind != "bytes":
                data = self._writer.encode(parsed, data)
        except Exception as error:
            self._serde.report(ctx, None, str(error) or type(error).__name__)
            raise
        self._serde.report(ctx, None, schema_id)
        return bytes.fromhex(f"00{schema_id:08x}") + (data if isinstance(data, bytes) else data.encode())

    def _choose_schema(self, subject: str) -> tuple[int, Any]:
        registry, schema = self._serde.registry, self._serde.schema
        if self._schema_id is not None:
            return self._schema_id, registry.get_schema(self._schema_id, subject)
        if self._serde.use_latest:
            latest = registry.get_latest_version(subject)
            return latest.schema_id, latest.schema
        if self._auto_register:
            return registry.register_schema(subject, schema, self._normalize), schema
        return registry.lookup_schema(subject, schema, self._normalize).schema_id, schema


class AvroDeserializer(Deserializer):
    def __init__(
        self,
        schema_registry_client: Any,
        schema_str: Any = None,
        from_dict: Any = None,
        return_record_name: bool = False,
        conf: Any = None,
    ) -> None:
        if schema_str is not None and not isinstance(schema_str, (str, Schema)):
            raise TypeError("You must pass either schema string or schema object")
        if from_dict is not None and not callable(from_dict):
            raise ValueError(
                "from_dict must be callable with the signature from_dict(SerializationContext, dict) -> object"
            )
        if not isinstance(return_record_name, bool):
            raise ValueError("return_record_name must be a boolean value")
        self._from_dict, self._return_record_name = from_dict, return_record_name
        self._serde = _Serde(schema_registry_client, schema_str, dict(conf or {}), False)

    def __call__(self, data: Any, ctx: Any = None) -> Any:
        if data is None:
            return None
        serde, reader = self._serde, self._serde.schema
        try:
            schema_id = _schema_id(data)
            subject = None if ctx is None else _callback(serde.strategy, ctx, None)
            writer = serde.parse(serde.registry.get_schema(schema_id, subject))
            if serde.use_latest and ctx is not None:
                subject = subject or _callback(serde.strategy, ctx, writer.name)
                reader = serde.registry.get_latest_version(subject).schema
            value = data[5:]
            if writer.kind != "bytes":
                wanted = writer if reader is None else serde.parse(reader)
                value = _Reader(value, self._return_record_name).read(writer, wanted)
        except Exception as error:
            serde.report(ctx, reader, str(error) or type(error).__name__)
            raise
        serde.report(ctx, reader, schema_id)
        return _convert(self._from_dict, value, ctx)


def _schema_id(data: Any) -> int:
    if len(data) <= 5:
        raise SerializationError(
            f"Expecting data framing of length 6 bytes or more but total data size is {len(data)} bytes. "
            "This message was not produced with a Confluent Schema Registry serializer"
        )
    if not isinstance(data, bytes):
        raise TypeError(f"a bytes-like object is required, not '{type(data).__name__}'")
    if data[0] == 1:
        _unsupported("a value that starts with the magic byte 1 and a schema GUID")
    if data[0] != 0:
        raise SerializationError("Invalid magic byte")
    return int(data[1:5].hex(), 16)
