"""The values that `SchemaRegistryClient` takes and returns."""

from enum import StrEnum
from typing import Any

from _ottla import _unsupported


class SchemaReference:
    def __init__(self, name: str, subject: str, version: int) -> None:
        self.name, self.subject, self.version = name, subject, version

    def to_dict(self) -> dict[str, Any]:
        return {"name": self.name, "subject": self.subject, "version": self.version}

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, SchemaReference) and self.to_dict() == other.to_dict()

    def __repr__(self) -> str:
        return f"SchemaReference(name={self.name!r}, subject={self.subject!r}, version={self.version!r})"


class Schema:
    def __init__(
        self,
        schema_str: str,
        schema_type: str = "AVRO",
        references: Any = None,
        metadata: Any = None,
        rule_set: Any = None,
    ) -> None:
        if metadata is not None or rule_set is not None:
            _unsupported("a schema with metadata or rules")
        self.schema_str, self.schema_type, self.references = schema_str, schema_type, references or []
        self.metadata = self.rule_set = None

    def to_dict(self) -> dict[str, Any]:
        references = [reference.to_dict() for reference in self.references]
        return {"schema": self.schema_str, "schemaType": self.schema_type, "references": references}

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, Schema) and self.to_dict() == other.to_dict()

    def __hash__(self) -> int:
        return hash(self.schema_str)

    def __repr__(self) -> str:
        text = f"schema_str={self.schema_str!r}, schema_type={self.schema_type!r}, references={self.references!r}"
        return f"Schema({text}, metadata=None, rule_set=None)"


class RegisteredSchema:
    def __init__(self, subject: Any, version: Any, schema_id: Any, guid: Any, schema: Schema) -> None:
        self.subject, self.version, self.schema_id, self.guid, self.schema = subject, version, schema_id, guid, schema

    def to_dict(self) -> dict[str, Any]:
        own = {"id": self.schema_id, "guid": self.guid, "subject": self.subject, "version": self.version}
        return {**self.schema.to_dict(), **{name: value for name, value in own.items() if value is not None}}

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, RegisteredSchema) and self.to_dict() == other.to_dict()

    def __repr__(self) -> str:
        place = f"subject={self.subject!r}, version={self.version!r}, schema_id={self.schema_id!r}"
        return f"RegisteredSchema({place}, guid={self.guid!r}, schema={self.schema!r})"


class SchemaVersion:
    def __init__(self, subject: str, version: int) -> None:
        self.subject, self.version = subject, version

    def __repr__(self) -> str:
        return f"SchemaVersion(subject={self.subject!r}, version={self.version!r})"


class ConfigCompatibilityLevel(StrEnum):
    BACKWARD = "BACKWARD"
    BACKWARD_TRANSITIVE = "BACKWARD_TRANSITIVE"
    FORWARD = "FORWARD"
    FORWARD_TRANSITIVE = "FORWARD_TRANSITIVE"
    FULL = "FULL"
    FULL_TRANSITIVE = "FULL_TRANSITIVE"
    NONE = "NONE"


class ServerConfig:
    def __init__(self, compatibility: Any = None, compatibility_level: Any = None) -> None:
        self.compatibility, self.compatibility_level = compatibility, compatibility_level

    def to_dict(self) -> dict[str, Any]:
        levels = {"compatibility": self.compatibility, "compatibilityLevel": self.compatibility_level}
        return {name: level.value for name, level in levels.items() if level is not None}


def _registered(body: Any) -> RegisteredSchema:
    references = [SchemaReference(it["name"], it["subject"], it["version"]) for it in body.get("references") or []]
    schema = Schema(body.get("schema"), body.get("schemaType", "AVRO"), references)
    return RegisteredSchema(body.get("subject"), body.get("version"), body.get("id"), body.get("guid"), schema)


def _server_config(body: Any) -> ServerConfig:
    names = (body.get("compatibility"), body.get("compatibilityLevel"))
    return ServerConfig(*[name and ConfigCompatibilityLevel(name) for name in names])
