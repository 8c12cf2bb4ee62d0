"""`SchemaRegistryClient`."""

from typing import Any

from _ottla import _call

from confluent_kafka.schema_registry._models import RegisteredSchema as RegisteredSchema
from confluent_kafka.schema_registry._models import Schema as Schema
from confluent_kafka.schema_registry._models import SchemaReference as SchemaReference
from confluent_kafka.schema_registry._models import SchemaVersion, _registered, _server_config
from confluent_kafka.schema_registry._rest import _Rest
from confluent_kafka.schema_registry.error import SchemaRegistryError as SchemaRegistryError


class SchemaRegistryClient:
    def __init__(self, conf: dict[str, Any]) -> None:
        self._conf, self._rest = conf, _Rest(conf)
        # The key is the subject, what was asked for, and its argument.
        self._cache: dict[tuple[Any, str, Any], Any] = {}
        self._latest: dict[str, tuple[float, RegisteredSchema]] = {}

    @staticmethod
    def new_client(conf: dict[str, Any]) -> Any:
        return SchemaRegistryClient(conf)

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        pass

    def close(self) -> None:
        pass

    def config(self) -> dict[str, Any]:
        return self._conf

    def _cached(self, key: Any, *request: Any) -> Any:
        if key not in self._cache:
            self._cache[key] = _registered(self._rest.send(*request))
        return self._cache[key]

    def register_schema(self, subject_name: str, schema: Schema, normalize_schemas: bool = False) -> Any:
        return self.register_schema_full_response(subject_name, schema, normalize_schemas).schema_id

    def register_schema_full_response(self, subject_name: str, schema: Schema, normalize_schemas: bool = False) -> Any:
        path, body = ["subjects", subject_name, "versions"], schema.to_dict()
        found = self._cached((subject_name, "id", str(body)), "POST", path, {"normalize": normalize_schemas}, body)
        found.subject = subject_name
        return found

    def lookup_schema(
        self, subject_name: str, schema: Schema, normalize_schemas: bool = False, fmt: Any = None, deleted: bool = False
    ) -> Any:
        query, body = {"normalize": normalize_schemas, "deleted": deleted, "format": fmt}, schema.to_dict()
        found = self._cached((subject_name, "lookup", str(body)), "POST", ["subjects", subject_name], query, body)
        found.schema = schema
        return found

    def get_schema(self, schema_id: int, subject_name: str | None = None, fmt: Any = None) -> Any:
        query = {"subject": subject_name, "format": fmt}
        return self._cached((subject_name, "schema", schema_id), "GET", ["schemas", "ids", schema_id], query).schema

    def get_schema_by_guid(self, guid: str, fmt: Any = None) -> Any:
        return self._cached((None, "schema", guid), "GET", ["schemas", "guids", guid], {"format": fmt}).schema

    def get_version(self, subject_name: str, version: Any = "latest", deleted: bool = False, fmt: Any = None) -> Any:
        request = ("GET", ["subjects", subject_name, "versions", version], {"deleted": deleted, "format": fmt})
        if version in ("latest", -1):
            return _registered(self._rest.send(*request))
        return self._cached((subject_name, "version", version), *request)

    def get_latest_version(self, subject_name: str, fmt: Any = None) -> RegisteredSchema:
        ttl = self._rest.numbers["cache.latest.ttl.sec"]
        now = 0 if ttl is None else _call("time.monotonic")
        if subject_name not in self._latest or (ttl is not None and now >= self._latest[subject_name][0] + ttl):
            self._latest[subject_name] = (now, self.get_version(subject_name, fmt=fmt))
        return self._latest[subject_name][1]

    def get_schema_types(self) -> Any:
        return self._rest.send("GET", ["schemas", "types"])

    def get_subjects(
        self,
        subject_prefix: str | None = None,
        deleted: bool = False,
        deleted_only: bool = False,
        offset: int = 0,
        limit: int = -1,
    ) -> Any:
        query = {"subjectPrefix": subject_prefix, "deleted": deleted, "deleted_only": deleted_only}
        return self._rest.send("GET", ["subjects"], {**query, "offset": offset, "limit": limit})

    def get_versions(
        self, subject_name: str, deleted: bool = False, deleted_only: bool = False, offset: int = 0, limit: int = -1
    ) -> Any:
        query = {"deleted": deleted, "deleted_only": deleted_only, "offset": offset, "limit": limit}
        return self._rest.send("GET", ["subjects", subject_name, "versions"], query)

    def get_subjects_by_schema_id(self, schema_id: int, subject_name: Any = None, deleted: bool = False) -> Any:
        query = {"subject": subject_name, "deleted": deleted}
        return self._rest.send("GET", ["schemas", "ids", schema_id, "subjects"], query)

    def get_schema_versions(self, schema_id: int, subject_name: Any = None, deleted: bool = False) -> Any:
        query = {"subject": subject_name, "deleted": deleted}
        found = self._rest.send("GET", ["schemas", "ids", schema_id, "versions"], query)
        return [SchemaVersion(item["subject"], item["version"]) for item in found]

    def get_referenced_by(self, subject_name: str, version: Any = "latest") -> Any:
        return self._rest.send("GET", ["subjects", subject_name, "versions", version, "referencedby"])

    def delete_subject(self, subject_name: str, permanent: bool = False) -> Any:
        versions = self._rest.send("DELETE", ["subjects", subject_name], {"permanent": permanent})
        # As in the library, a soft deletion leaves the cache as it is.
        if permanent:
            self._forget(subject_name)
        return versions

    def delete_version(self, subject_name: str, version: int, permanent: bool = False) -> Any:
        self._forget(subject_name)
        return self._rest.send("DELETE", ["subjects", subject_name, "versions", version], {"permanent": permanent})

    def _forget(self, subject_name: str) -> None:
        self._cache = {key: value for key, value in self._cache.items() if key[0] != subject_name}

    def set_compatibility(self, subject_name: str | None = None, level: Any = None) -> Any:
        if level is None:
            raise ValueError("level must be set")
        return self._rest.send("PUT", ["config", subject_name], None, {"compatibility": str(level).upper()})

    def get_compatibility(self, subject_name: str | None = None) -> Any:
        return self._rest.send("GET", ["config", subject_name])["compatibilityLevel"]

    def test_compatibility(
        self, subject_name: str, schema: Schema, version: Any = "latest", normalize: bool = False, verbose: bool = False
    ) -> Any:
        path = ["compatibility", "subjects", subject_name, "versions", version]
        query = {"normalize": normalize, "verbose": verbose}
        return self._rest.send("POST", path, query, schema.to_dict())["is_compatible"]

    def test_compatibility_all_versions(
        self, subject_name: str, schema: Schema, normalize: bool = False, verbose: bool = False
    ) -> Any:
        return self.test_compatibility(subject_name, schema, None, normalize, verbose)

    def set_config(self, subject_name: str | None = None, config: Any = None) -> Any:
        if config is None:
            raise ValueError("config must be set")
        return self._rest.send("PUT", ["config", subject_name], None, config.to_dict())

    def get_config(self, subject_name: str | None = None) -> Any:
        return _server_config(self._rest.send("GET", ["config", subject_name]))

    def delete_config(self, subject_name: str | None = None) -> Any:
        return _server_config(self._rest.send("DELETE", ["config", subject_name]))

    def get_mode(self, subject_name: str | None) -> Any:
        return self._rest.send("GET", ["mode", subject_name])["mode"]

    def update_mode(self, subject_name: str | None, mode: str, force: bool = False) -> Any:
        return self._rest.send("PUT", ["mode", subject_name], {"force": force}, {"mode": mode})["mode"]

    def delete_mode(self, subject_name: str) -> Any:
        return self._rest.send("DELETE", ["mode", subject_name])["mode"]

    def get_global_mode(self) -> Any:
        return self.get_mode(None)

    def update_global_mode(self, mode: str, force: bool = False) -> Any:
        return self.update_mode(None, mode, force)

    def clear_latest_caches(self) -> None:
        self._latest = {}

    def clear_caches(self) -> None:
        self._cache, self._latest = {}, {}
