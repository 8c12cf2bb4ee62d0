"""The runtime: modules, calls to the engine, exceptions and classes.

The rewriter inserts calls to the `_ot_*` names, and `_builtin_NAME` replaces the built-in NAME.

An exception in Monty is only a built-in type and one string. Programs and modules therefore never see one: all their
exception classes are ordinary classes. To raise an instance, the runtime raises a native "carrier" whose message is a
key of `_in_flight`. An error that Monty raises itself is converted when it is first caught. Only this module,
`_exceptions` and `_inheritance` use native exceptions and classes.
"""

import sys
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    # The session defines these globals.
    _host: Any = None
    _sources: dict[str, str] = {}
    _parents = _path = _source = _file = _directory = _package = ""
    _files: dict[str, Any] = {}
    _search_path: list[str] = []
    _argv: list[str] = []
    _environment: dict[str, str] = {}
    _seed = 0


class _State:
    # (line, frame). A frame is (function name, caller's `at`), followed by a path if it is in an imported file.
    at: Any = (None, ("<module>", None))
    file = _file
    files = _files
    package = _package
    directory = _directory
    search_path = _search_path
    module_errors: Any = {}  # by the type name of an imported file's module, what words its AttributeError
    value_types: Any = {}  # by the name of an enumeration, "str" or "int" if its members stand for such values
    path = _path
    source = _source
    argv = _argv
    environment = _environment
    seed = _seed
    handling: Any = None  # the exception whose handler is running
    refusal: Any = None
    key: Any = None  # the last key used in a subscript
    carriers = 0
    has_class_methods = False


_ot_state: Any = _State()
_ot_Native = BaseException
_ot_iter = iter
_ot_next = next
_ot_END: Any = []
_namespaces: dict[str, Any] = {"_ottla": locals()}
_modules: dict[str, Any] = {}
_in_flight: dict[str, Any] = {}
_exception_classes: dict[str, Any] = {}
_factories: dict[str, Any] = {}
_removed_names: dict[str, Any] = {}  # by module: the names that only older releases have, and advice
_signal_handlers: dict[int, Any] = {}
_truth_methods: dict[Any, Any] = {}
_exit_functions: list[Any] = []
_open_files: list[Any] = []
_hashing: list[Any] = []  # the arguments of the `hash()` calls in progress
_clients: list[int] = []  # the ids of the clients that end with their last reference


def _ot_load(name: str) -> Any:
    if name not in _namespaces:
        _namespaces[name] = {"_ot_load": _ot_load}
        exec(_sources.pop(name), _namespaces[name])
    return _namespaces[name]


def _ot_import(name: str) -> Any:
    if name not in _modules:
        module = type("module " + name, (), {})()
        for key, value in _ot_load(name).items():
            setattr(module, key, value)
        _modules[name] = module
    return _modules[name]


def _ot_from(module: str, name: str) -> Any:
    namespace = _ot_load(module)
    if name not in namespace:
        if module in _removed_names and name in _removed_names[module][0].split():
            print("[ottla] " + _removed_names[module][1].format(name), file=sys.stderr)
            raise _ot_throw(_ot_exception("ImportError")(f"cannot import name '{name}' from '{module}'"))
        _unsupported(module + "." + name)
    return namespace[name]


def _current_file() -> Any:
    frame = _ot_state.at[1]
    return _files[frame[2]]["name"] if len(frame) > 2 else _path


def _main_line() -> Any:
    """The innermost line of the main file, which is the only one that the engine shows."""
    at = _ot_state.at
    while len(at[1]) > 2:
        at = at[1][1]
    return at[0]


def _fspath(path: Any) -> Any:
    if hasattr(path, "__fspath__"):
        return path.__fspath__()
    path = getattr(path, "_ot_value", path)
    if not isinstance(path, (str, bytes)):
        raise TypeError(f"expected str, bytes or os.PathLike object, not {type(path).__name__}")
    return path


def _ot_missing_module(name: str) -> None:
    print(f"[ottla] {_current_file()}, line {_ot_state.at[0]}: the module '{name}' is not available.", file=sys.stderr)
    raise _ot_throw(_ot_exception("ModuleNotFoundError")(f"No module named '{name}'"))


def _call(name: str, *args: Any) -> Any:
    """Blocks until the engine replies."""
    if _clients and name[0] != "$":
        _release_clients()
    while True:
        kind, value = _host(name, args, _main_line() if _files else _ot_state.at[0])
        if kind is None:
            return value
        if kind == "Unsupported":
            _unsupported(*value)
        elif isinstance(kind, str):
            raise _ot_throw((_factories.get(kind) or _ot_exception(kind))(*value))
        elif kind in _signal_handlers:
            _callback(_signal_handlers[kind], kind, None)
        elif kind == 2:
            raise _ot_throw(_ot_exception("KeyboardInterrupt"))
        else:
            _exit(128 + kind)


def _watch_client(number: int) -> Any:
    """Returns a token for a client to hold. The engine destroys the client when the token is gone."""
    _clients.append(number)
    return _host("$new_tokens", (number,))[0]


def _release_clients() -> None:
    """Reports the clients that nothing refers to. Time passes only in calls, so the next call is soon enough."""
    index, released = 0, []
    for token in _host("$find_tokens", _clients):
        if hasattr(token, "_held"):
            index += 1
        else:
            released.append(_clients.pop(index))
    if released:
        _host("client.release", released)


def _callback(function: Any, *args: Any) -> Any:
    """Calls a function of the program, and restores the current line."""
    at = _ot_state.at
    result = function(*args)
    _ot_state.at = at
    return result


def _raises(name: str, factory: Any) -> None:
    """Registers the function that creates the exception for a `Reply::Raise` with this class name."""
    _factories[name] = factory


def _unsupported(what: str) -> Any:
    """Ends the program with a message."""
    _ot_state.refusal = what if what.endswith(".") else what + " is not supported."
    # Exceeding the memory limit is the one error that no handler and no `finally` sees. Nothing is allocated.
    bytes(1 << 30)


def _exit(code: int, line: int | None = None) -> Any:
    _host("$exit", (code & 255,), line)


def _ot_finish(kind: str | None, message: str | None, limit: str | None) -> None:
    """Ends the program. `kind` and `message` describe the native exception that it did not catch, if any."""
    if kind or limit or _exit_functions or _open_files:
        from _report import finish

        finish(kind, message, limit)
    _exit(0)


def _ot_enter(line: int, frame: Any) -> Any:
    at = _ot_state.at
    _ot_state.at = (line, frame)
    return at


def _ot_leave(at: Any, value: Any) -> Any:
    _ot_state.at = at
    return value


def _ot_key(key: Any) -> Any:
    _ot_state.key = key
    return key


def _ot_true(value: Any) -> bool:
    if not value:
        return False
    method = _truth_methods.get(type(value))
    return method is None or bool(method(value))


def _ot_exception(name: str) -> Any:
    """The class that stands for a built-in exception."""
    if name not in _exception_classes:
        from _exceptions import create_class

        _exception_classes[name] = create_class(name)
    return _exception_classes[name]


def _ot_throw(error: Any, *cause: Any) -> Any:
    from _exceptions import prepare

    return _carrier(prepare(error, *cause))


def _ot_assertion(*message: Any) -> Any:
    return _ot_throw(_ot_exception("AssertionError")(*message))


def _carrier(error: Any) -> BaseException:
    # Iteration consumes StopIteration natively, so those share one key.
    stops = "StopIteration" in error._ot_kinds
    _ot_state.carriers += 1
    key = "\0" if stops else f"\0{_ot_state.carriers}"
    _in_flight[key] = error
    return StopIteration(key) if stops else BaseException(key)


def _ot_reraise(frame: Any) -> Any:
    error = _ot_state.handling
    if error is None:
        return RuntimeError("No active exception to reraise")
    if frame:
        error._ot_at = frame[1] or ()
    return _carrier(error)


def _native_name(kind: Any) -> str:
    return repr(kind)[8:-2]


def _unwrap(kind: str, message: Any) -> Any:
    """The instance that a native exception carries or stands for."""
    if message in _in_flight:
        return _in_flight.pop(message)
    from _exceptions import convert

    return convert(kind, message)


class _ot_Handler:
    """Surrounds the `except` clauses of a `try` statement."""

    def __init__(self, native: Any, frame: Any) -> None:
        self.error = error = _unwrap(_native_name(type(native)), native.args[0] if native.args else None)
        if frame:
            _unwind(error, frame)

    def __enter__(self) -> Any:
        self.outer = _ot_state.handling
        _ot_state.handling = self.error
        return self.error

    def __exit__(self, kind: Any, native: Any, traceback: Any) -> None:
        # An error from Monty is converted here, while its context is known.
        error = None if native is None else _ot_Handler(native, None).error
        _ot_state.handling = self.outer
        if error:
            raise _carrier(error)


def _unwind(error: Any, frame: Any) -> None:
    """Adds the frames that an exception has left to its traceback, up to and including `frame`."""
    at, error._ot_at = error._ot_at, None
    while at:
        error._ot_trace.append((at[0], at[1][0], *at[1][2:]))
        at = at[1] is not frame and at[1][1]


def _ot_matches(error: Any, classes: Any) -> bool:
    for cls in classes if isinstance(classes, tuple) else (classes,):
        if not hasattr(cls, "_ot_kinds") and (hasattr(cls, "_ot_mro") or type(cls) is not type(int)):
            raise TypeError("catching classes that do not inherit from BaseException is not allowed")
    return _builtin_isinstance(error, classes)


def _ot_with(manager: Any, frame: Any) -> Any:
    return _With(manager, frame) if hasattr(type(manager), "_ot_mro") else manager


class _With:
    """Calls `__exit__` with the program's exception, on the line of the `with` statement."""

    def __init__(self, manager: Any, frame: Any) -> None:
        if not hasattr(manager, "__enter__") or not hasattr(manager, "__exit__"):
            raise TypeError(f"'{type(manager).__name__}' object does not support the context manager protocol")
        self.manager, self.frame, self.at = manager, frame, _ot_state.at

    def __enter__(self) -> Any:
        return self.manager.__enter__()

    def __exit__(self, kind: Any, native: Any, traceback: Any) -> Any:
        if native is None:
            at, _ot_state.at = _ot_state.at, self.at
            self.manager.__exit__(None, None, None)
            _ot_state.at = at
            return False
        with _ot_Handler(native, self.frame) as error:
            _ot_state.at = self.at
            if not self.manager.__exit__(type(error), error, error.__traceback__):
                raise _ot_reraise(self.frame)
        return True


def _ot_class(base: Any) -> Any:
    """The decorator of every class. It implements inheritance by copying the base's members."""

    def define(cls: Any) -> Any:
        cls._ot_mro = (cls,)
        cls._ot_class_methods = {}
        if base is not None:
            from _inheritance import inherit

            inherit(cls, base)
        for name in cls._ot_names.split() if _ot_state.has_class_methods else ():
            if hasattr(getattr(cls, name), "_ot_function"):
                cls._ot_class_methods[name] = getattr(cls, name)._ot_function
                setattr(cls, name, _Bound(cls._ot_class_methods[name], cls))
        method = getattr(cls, "__bool__", None) or getattr(cls, "__len__", None)
        if method:
            _truth_methods[cls] = method
        return cls

    return getattr(base, "_ot_derive", define)


class _Bound:
    """A function with its first arguments. Unlike a function, it does not bind `self` when it is a class member."""

    def __init__(self, function: Any, *args: Any) -> None:
        self.function, self.args = function, args

    def __call__(self, /, *args: Any, **kwargs: Any) -> Any:
        return self.function(*self.args, *args, **kwargs)


_builtin_staticmethod = _Bound


class _builtin_classmethod:
    def __init__(self, function: Any) -> None:
        self._ot_function = function
        _ot_state.has_class_methods = True


def _ot_super(cls: Any, receiver: Any, name: str) -> Any:
    from _inheritance import inherited

    return inherited(cls, receiver, name)


def _builtin_isinstance(value: Any, classes: Any) -> bool:
    if classes is type:
        return type(value) is type(int)
    if isinstance(classes, tuple):
        return any([_builtin_isinstance(value, cls) for cls in classes])
    try:
        if isinstance(value, classes):
            return True
    except TypeError:
        if not hasattr(classes, "_ot_type"):
            raise
        classes = classes._ot_type  # an enumeration
    if _ot_state.value_types and hasattr(value, "_ot_value") and classes is type(value._ot_value):
        return True
    cls = type(value)
    return classes in getattr(cls, "_ot_mro", ()) or (
        hasattr(cls, "_ot_kinds") and not hasattr(classes, "_ot_mro") and _native_name(classes) in cls._ot_kinds
    )


def _builtin_issubclass(cls: Any, classes: Any) -> bool:
    if isinstance(classes, tuple):
        return any([_builtin_issubclass(cls, other) for other in classes])
    cls, classes = getattr(cls, "_ot_type", cls), getattr(classes, "_ot_type", classes)
    if type(cls) is not type(int):
        raise TypeError("issubclass() arg 1 must be a class")
    return classes is object or classes in getattr(cls, "_ot_mro", (cls, int) if cls is bool else (cls,))


def _builtin_callable(value: Any) -> bool:
    kinds = ("function", "builtin_function_or_method", "type", "partial", "_lru_cache_wrapper")
    return type(value).__name__ in kinds or hasattr(type(value), "__call__")  # noqa: B004


def _dict_hash(value: Any) -> int:
    """The hash under which a dict or set stores a `str` or an `int`."""
    return hash(value)


def _builtin_hash(value: Any) -> int:
    _hashing.append(value)
    try:
        return _ot_hash(value)
    finally:
        _hashing.pop()


def _ot_hash(value: Any) -> int:
    """`hash` inside a program's `__hash__`. Avoids Monty's hashes that differ between wasm and native code."""
    if isinstance(value, bytes):
        value = value.hex()
    # As in CPython, each process has its own salt. A dict uses none, and neither does a `__hash__` that it calls.
    if isinstance(value, str) and value and _seed and _hashing:
        salt = _environment.get("PYTHONHASHSEED", "")
        return hash(f"{salt if salt.isdigit() else _seed} {value}")
    if isinstance(value, int):
        return hash(abs(value) % 0x1FFFFFFFFFFFFFFF * (-1 if value < 0 else 1))
    if value is None or isinstance(value, (str, float)):
        return hash(value)
    if isinstance(value, (tuple, frozenset)):
        hashes = [_ot_hash(item) for item in value]
        return hash(tuple(hashes if isinstance(value, tuple) else sorted(hashes)))
    hash(value)  # raises TypeError if the value is unhashable
    if hasattr(type(value), "__dataclass_fields__") or not hasattr(type(value), "_ot_mro"):
        # A quote means that the value contains a string, whose hash is salted.
        return _ot_hash(repr(value)) if "'" in repr(value) else hash(repr(value))
    return hash(value.__hash__() if hasattr(value, "__hash__") else repr(value).rpartition(" at ")[2])


def _builtin_print(*values: Any, sep: Any = " ", end: Any = "\n", file: Any = None, flush: bool = False) -> None:
    if file is None:
        print(*values, sep=sep, end=end)
        return
    file.write((" " if sep is None else sep).join([str(value) for value in values]) + ("\n" if end is None else end))
    if flush:
        file.flush()


def _write(text: str, to_stderr: bool) -> None:
    print(text, end="", file=sys.stderr if to_stderr else None)


def _native_parent(name: str) -> str:
    return _parents.partition(f" {name}:")[2].partition(" ")[0] or "Exception"


class _ot_Deleter:
    """`del container[key]` is rewritten as `_ot_Deleter(container)[key]`."""

    def __init__(self, container: Any) -> None:
        self.container = container

    def __getitem__(self, key: Any) -> None:
        container = self.container
        if type(container).__name__ == "Counter":
            container.pop(key, None)
        elif isinstance(container, dict):
            container.pop(_ot_key(key))
        elif isinstance(container, list) and isinstance(key, slice):
            for index in sorted(range(len(container))[key], reverse=True):
                container.pop(index)
        elif isinstance(container, list):
            container[key] = None  # raises the errors that `del` raises
            container.pop(key)
        elif hasattr(container, "__delitem__"):
            container.__delitem__(key)
        elif type(container).__name__ == "deque":
            _unsupported("'del' on a deque")
        else:
            raise TypeError(f"'{type(container).__name__}' object doesn't support item deletion")
