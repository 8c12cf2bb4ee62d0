"""The `atexit` module."""

from typing import Any

from _ottla import _exit_functions


def register(function: Any, /, *args: Any, **kwargs: Any) -> Any:
    _exit_functions.append(lambda: function(*args, **kwargs))
    return function
