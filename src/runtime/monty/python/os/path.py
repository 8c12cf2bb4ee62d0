"""The `os.path` module. Monty's functions take only strings."""

from os.path import basename as _basename
from os.path import dirname as _dirname
from os.path import isabs as _isabs
from os.path import join as _join
from os.path import normpath as _normpath
from os.path import relpath as _relpath
from os.path import split as _split
from os.path import splitext as _splitext
from typing import Any

from _ottla import _call, _fspath, _ot_state

sep = "/"
pardir = ".."


def _for_paths(function: Any) -> Any:
    return lambda *paths: function(*[_fspath(path) for path in paths])


basename = _for_paths(_basename)
dirname = _for_paths(_dirname)
isabs = _for_paths(_isabs)
join = _for_paths(_join)
normpath = _for_paths(_normpath)
split = _for_paths(_split)
splitext = _for_paths(_splitext)


def abspath(path: Any) -> Any:
    return normpath(join(_ot_state.directory, path))


realpath = abspath


def relpath(path: Any, start: Any = ".") -> Any:
    return _relpath(abspath(path), abspath(start))


def expanduser(path: Any) -> Any:
    path = _fspath(path)
    if path.partition("/")[0] != "~":
        return path
    return _ot_state.environment.get("HOME", "/").rstrip("/") + path[1:] or "/"


def exists(path: Any) -> bool:
    return _call("file.kind", _fspath(path)) is not None


def isfile(path: Any) -> bool:
    return bool(_call("file.kind", _fspath(path)) == "file")


def isdir(path: Any) -> bool:
    return bool(_call("file.kind", _fspath(path)) == "directory")


def getsize(path: Any) -> int:
    return len(_call("file.read", _fspath(path)))
