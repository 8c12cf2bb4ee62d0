"""The `json` module: Monty's, with files and the `default` and `object_hook` options."""

from json import decoder  # noqa: F401
from json import dumps as _dumps
from json import loads as _loads
from json.decoder import JSONDecodeError  # noqa: F401
from typing import Any

from _ottla import _ot_state, _unsupported


def dumps(obj: Any, *, default: Any = None, **options: Any) -> str:
    if "cls" in options:
        _unsupported("json.dumps(cls=...)")
    return _dumps(obj if default is None and not _ot_state.value_types else _plain(obj, default), **options)


def _plain(value: Any, default: Any) -> Any:
    if value is None or isinstance(value, (str, int, float)):
        return getattr(value, "_ot_value", value)
    if isinstance(value, dict):
        return {getattr(key, "_ot_value", key): _plain(item, default) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_plain(item, default) for item in value]
    return value if default is None else _plain(default(value), default)


def loads(s: Any, *, object_hook: Any = None, **options: Any) -> Any:
    for name in options:
        _unsupported(f"json.loads({name}=...)")
    if isinstance(s, bytes):
        # Monty would raise JSONDecodeError where CPython raises UnicodeDecodeError.
        s = s.decode("utf-16" if s[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8").removeprefix("\ufeff")
    return _loads(s) if object_hook is None else _hooked(_loads(s), object_hook)


def _hooked(value: Any, hook: Any) -> Any:
    if isinstance(value, dict):
        return hook({key: _hooked(item, hook) for key, item in value.items()})
    return [_hooked(item, hook) for item in value] if isinstance(value, list) else value


def dump(obj: Any, fp: Any, **options: Any) -> None:
    fp.write(dumps(obj, **options))


def load(fp: Any, **options: Any) -> Any:
    return loads(fp.read(), **options)
