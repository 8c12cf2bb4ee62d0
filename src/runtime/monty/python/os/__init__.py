"""The `os` module."""

from os import path
from typing import Any

from _ottla import _call, _exit, _fspath, _ot_state  # noqa: F401

environ = _ot_state.environment
name = "posix"
sep = "/"
curdir = "."
pardir = ".."
fspath = _fspath
linesep = "\n"


def getenv(key: str, default: Any = None) -> Any:
    return environ.get(key, default)


def getpid() -> Any:
    return _call("os.getpid")


def remove(path: Any) -> None:
    _call("file.remove", _fspath(path))


def rename(src: Any, dst: Any) -> None:
    _call("file.rename", _fspath(src), _fspath(dst))


unlink = remove
replace = rename


def getcwd() -> Any:
    return _ot_state.directory


def listdir(path: Any = ".") -> Any:
    return _call("file.list", _fspath(path))


def mkdir(path: Any, mode: int = 0o777) -> None:
    _call("file.mkdir", _fspath(path))


def makedirs(name: Any, mode: int = 0o777, exist_ok: bool = False) -> None:
    parent = path.dirname(_fspath(name).rstrip("/"))
    if parent and not path.exists(parent):
        makedirs(parent, mode, True)
    if not (exist_ok and path.isdir(name)):
        mkdir(name)


class stat_result:
    def __init__(self, size: int) -> None:
        self.st_size = size


def stat(name: Any, /) -> stat_result:
    return stat_result(0 if path.isdir(name) else path.getsize(name))


def fsync(fd: int) -> None:
    """Does nothing: a flushed write is already on the lab's disk."""


def urandom(size: int) -> Any:
    from uuid import _generator

    return _generator.randbytes(size)
