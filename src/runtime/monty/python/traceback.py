"""The `traceback` module."""

from typing import Any

from _ottla import _ot_state, _write
from _report import format_error


def format_exc() -> str:
    return format_error(_ot_state.handling)


def print_exc(*, file: Any = None) -> None:
    print_exception(_ot_state.handling, file=file)


def print_exception(error: Any, value: Any = None, tb: Any = None, *, file: Any = None) -> None:
    if file is None:
        _write(format_error(value or error), True)
    else:
        file.write(format_error(value or error))
