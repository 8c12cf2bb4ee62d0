"""The `sys` module."""

from _io import stderr, stdin, stdout  # noqa: F401
from sys import maxsize, version_info  # noqa: F401
from typing import Any

from _ottla import _ot_state

argv = _ot_state.argv
path = _ot_state.search_path
platform = "linux"
byteorder = "little"
version = "3.14.0 (Monty, in Ottla)"


def exit(code: Any = None, /) -> None:
    raise SystemExit() if code is None else SystemExit(code)


def exception() -> Any:
    return _ot_state.handling


def exc_info() -> Any:
    error = _ot_state.handling
    return (None, None, None) if error is None else (type(error), error, error.__traceback__)
