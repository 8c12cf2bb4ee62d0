"""The arguments and results of `AdminClient`'s methods for configurations."""

from enum import Enum
from typing import Any

from _ottla import _ot_state, _write

# The linker would drop the unnamed members of an enumeration that is written as a class.
AlterConfigOpType = Enum("AlterConfigOpType", {"SET": 0, "DELETE": 1, "APPEND": 2, "SUBTRACT": 3})
ResourceType = Enum(
    "ResourceType", {"UNKNOWN": 0, "ANY": 1, "TOPIC": 2, "GROUP": 3, "BROKER": 4, "TRANSACTIONAL_ID": 5}
)
ConfigSource = Enum(
    "ConfigSource",
    {
        "UNKNOWN_CONFIG": 0,
        "DYNAMIC_TOPIC_CONFIG": 1,
        "DYNAMIC_BROKER_CONFIG": 2,
        "DYNAMIC_DEFAULT_BROKER_CONFIG": 3,
        "STATIC_BROKER_CONFIG": 4,
        "DEFAULT_CONFIG": 5,
        "GROUP_CONFIG": 8,
    },
)
_warned_lines: set[int] = set()


class ConfigEntry:
    def __init__(
        self,
        name: str,
        value: Any,
        source: Any = ConfigSource.UNKNOWN_CONFIG,
        is_read_only: bool = False,
        is_default: bool = False,
        is_sensitive: bool = False,
        is_synonym: bool = False,
        synonyms: Any = None,
        incremental_operation: Any = None,
    ) -> None:
        self.name, self.value, self.source, self.incremental_operation = name, value, source, incremental_operation
        self.is_read_only, self.is_default, self.is_sensitive = is_read_only, is_default, is_sensitive
        self.is_synonym, self.synonyms = is_synonym, synonyms or {}

    def __str__(self) -> str:
        return f'{self.name}="{self.value}"'

    def __repr__(self) -> str:
        return f"ConfigEntry({self})"


class ConfigResource:
    Type = ResourceType

    def __init__(
        self,
        restype: Any,
        name: Any,
        set_config: Any = None,
        described_configs: Any = None,
        error: Any = None,
        incremental_configs: Any = None,
    ) -> None:
        if name is None:
            raise ValueError("Expected resource name to be a string")
        if isinstance(restype, str) and restype.upper() not in ResourceType.__members__:
            raise ValueError(f'Unknown resource type "{restype}": should be a ConfigResource.Type')
        self.restype = ResourceType[restype.upper()] if isinstance(restype, str) else ResourceType(restype)
        self.restype_int, self.name, self.configs, self.error = self.restype.value, name, described_configs, error
        self.set_config_dict, self.incremental_configs = dict(set_config or {}), list(incremental_configs or [])

    def set_config(self, name: str, value: Any, overwrite: bool = True) -> None:
        if overwrite or name not in self.set_config_dict:
            self.set_config_dict[name] = value

    def add_incremental_config(self, config_entry: ConfigEntry) -> None:
        self.incremental_configs.append(config_entry)

    def _ot_sort_key(self) -> Any:
        return (self.restype_int, self.name)

    def __eq__(self, other: Any) -> Any:
        return isinstance(other, ConfigResource) and self._ot_sort_key() == other._ot_sort_key()

    def __hash__(self) -> int:
        return hash(self._ot_sort_key())

    def __len__(self) -> int:
        return len(self.set_config_dict)

    def __repr__(self) -> str:
        return f"ConfigResource({self.restype},{self.name})"


def _raw_resources(method: str, resources: Any) -> list[Any]:
    """The type, name and changes of each resource."""
    is_incremental, items = method == "incremental_alter_configs", []
    for resource in resources:
        if not isinstance(resource, ConfigResource):
            kind = TypeError if is_incremental else ValueError
            raise kind("Expected list of <class 'confluent_kafka.admin._config.ConfigResource'>")
        if not _text(resource.name, "name"):
            raise ValueError(f"Invalid ConfigResource({resource.restype_int},)")
        if is_incremental:
            changes = [_change(entry) for entry in resource.incremental_configs]
        else:
            changes = [(str(name), str(value), "SET") for name, value in resource.set_config_dict.items()]
        items.append((resource.restype.name, resource.name, changes))
    if not items or not isinstance(resources, list):
        raise ValueError("Expected non-empty list of ConfigResource objects")
    return items


def _change(entry: ConfigEntry) -> Any:
    if not hasattr(entry.incremental_operation, "value"):
        raise TypeError("Required attribute .value missing")
    operation = entry.incremental_operation.name
    return (_text(entry.name, "name"), None if operation == "DELETE" else _text(entry.value, "value"), operation)


def _text(value: Any, attribute: str) -> str:
    if not isinstance(value, str):
        raise TypeError(f"Expected .{attribute} to be str type, not {type(value).__name__}")
    return value


def _entries(raw: Any) -> dict[str, ConfigEntry]:
    entries = {}
    for fields in raw:
        entry = entries[fields[0]] = ConfigEntry(*fields[:6])
        entry.synonyms = {name: ConfigEntry(name, value, source, is_synonym=True) for name, value, source in fields[6]}
    return entries


def _warn_deprecated(text: str) -> None:
    """Like CPython, warns once for each line of the main file, and not for imported files."""
    line, frame = _ot_state.at
    if len(frame) == 2 and line not in _warned_lines:
        _warned_lines.add(line)
        code = _ot_state.source.split("\n")[line - 1].strip()
        _write(f"{_ot_state.file}:{line}: DeprecationWarning: {text}\n  {code}\n", True)
