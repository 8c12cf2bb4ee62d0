"""The classes that stand for built-in exceptions. Like `_ottla`, this module uses Monty's own exceptions."""

from typing import Any

from _ottla import _native_parent, _ot_class, _ot_exception, _ot_state

# Errors of these types may mean that Monty lacks a feature.
_SUSPECT = ("AttributeError", "ImportError", "LookupError", "NotImplementedError", "RuntimeError", "TypeError")


class _BaseException:
    args: Any = ()
    __cause__ = None
    __context__ = None
    __traceback__ = None
    __suppress_context__ = False
    _ot_kinds: Any = ()  # the names of the built-in classes among its bases
    _ot_at = None  # where it was raised, until a handler of the program catches it
    _ot_trace = None  # the entries of its traceback; see `_report.format_stack`

    def __init__(self, *args: Any) -> None:
        self.args = args
        if "OSError" in self._ot_kinds:
            self.errno, self.strerror, self.filename = (args + (None,))[:3] if len(args) > 1 else (None, None, None)
            self.args = args[:2]
        elif "SystemExit" in self._ot_kinds:
            self.code = args[0] if len(args) == 1 else args or None
        elif "StopIteration" in self._ot_kinds:
            self.value = args[0] if args else None

    def __str__(self) -> str:
        if "OSError" in self._ot_kinds and getattr(self, "errno", None) is not None:
            return f"[Errno {self.errno}] {self.strerror}" + ("" if self.filename is None else f": {self.filename!r}")
        if len(self.args) != 1:
            return str(self.args or "")
        return repr(self.args[0]) if "KeyError" in self._ot_kinds else str(self.args[0])

    def __repr__(self) -> str:
        return f"{type(self).__name__}({', '.join([repr(arg) for arg in self.args])})"

    def with_traceback(self, traceback: Any) -> Any:
        return self


def create_class(name: str) -> Any:
    base: Any = _BaseException
    if name == "BaseException":
        base._ot_mro, base._ot_class_methods = (), {}
    else:
        base = _ot_exception(_native_parent(name))
    members = {"_ot_names": "_ot_kinds ", "_ot_kinds": base._ot_kinds + (name,)}
    return _ot_class(base)(type(name.rpartition(".")[2], (), members))


def prepare(error: Any, *cause: Any) -> Any:
    """Does what `raise error from cause` does, except the raising."""
    error = _instance(error, "exceptions must derive from BaseException")
    if cause:
        error.__cause__ = cause[0] and _instance(cause[0], "exception causes must derive from BaseException")
        error.__suppress_context__ = True
    if error._ot_at is None:
        error._ot_at = _ot_state.at
    if error._ot_trace is None:
        error._ot_trace = []
        # The `traceback` module needs only the exception, so that serves as its own traceback object.
        error.__traceback__ = error
    if _ot_state.handling is not None and _ot_state.handling is not error:
        error.__context__ = _ot_state.handling
    return error


def _instance(error: Any, complaint: str) -> Any:
    if type(error) is type(int):
        error = error()
    if isinstance(error, BaseException):
        return _ot_exception(repr(type(error))[8:-2])(*error.args)
    if not hasattr(error, "_ot_kinds"):
        raise TypeError(complaint)
    return error


def convert(kind: str, message: Any) -> Any:
    """Creates the instance for an error that Monty raised."""
    if kind in _SUSPECT or (kind == "ValueError" and _ot_state.value_types):
        from _gaps import check

        kind, message = check(kind, message or "")
    if kind == "KeyError" and _ot_state.key is not None and str(_ot_state.key) == message:
        error = _ot_exception(kind)(_ot_state.key)
        _ot_state.key = None
    else:
        error = _ot_exception(kind)() if message is None else _ot_exception(kind)(message)
    if kind == "json.JSONDecodeError":
        error.msg, _, place = message.rpartition(": line ")
        error.lineno, error.colno, error.pos = [int(word) for word in place[:-1].split()[::2]]
    return prepare(error)
