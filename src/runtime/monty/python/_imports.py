"""Imports of the program's own files.

Monty cannot make a dict the attributes of an object. A module's globals are therefore its `_ot_globals`, its attributes
are copies of them, and rewritten code calls `_ot_fresh` before it reads one that may have changed.
"""

from os.path import abspath
from typing import Any

from _ottla import _ot_exception, _ot_load, _ot_state, _unsupported, _write

_loaded: dict[str, Any] = {}


def _ot_fresh(owner: Any, name: str) -> Any:
    if hasattr(owner, "_ot_globals") and _defines(owner, name):
        setattr(owner, name, owner._ot_globals[name])
    return owner


def _defines(module: Any, name: str) -> bool:
    """Whether a global is the module's own, and not one of the runtime's replacements for built-ins."""
    names, provided = module._ot_globals, module._ot_provided
    return name in names and (name not in provided or names[name] is not provided[name])


def _ot_module(name: str) -> Any:
    module = _import(name)
    if module is None:
        raise ModuleNotFoundError(f"No module named '{name}'")
    return module


def _ot_relative(package: Any, level: int, name: str) -> Any:
    if not package:
        raise ImportError("attempted relative import with no known parent package")
    parts = package.split(".")
    if level > len(parts):
        raise ImportError("attempted relative import beyond top-level package")
    return _ot_module(".".join(parts[: len(parts) + 1 - level] + name.split()))


def _ot_member(module: Any, name: str) -> Any:
    if _defines(module, name):
        return module._ot_globals[name]
    if module._ot_directories and (submodule := _import(f"{module.__name__}.{name}")):
        return submodule
    _explain_hiding(module)
    origin = f"'{module.__name__}'"
    if module._ot_is_partial:
        origin = f"partially initialized module {origin} (most likely due to a circular import)"
    raise ImportError(f"cannot import name '{name}' from {origin} ({module.__file__ or 'unknown location'})")


def _ot_exports(module: Any) -> dict[str, Any]:
    """What `from module import *` binds."""
    public = [name for name in module._ot_globals if not name.startswith("_") and _defines(module, name)]
    return {name: _ot_member(module, name) for name in module._ot_globals.get("__all__", public)}


def _import(name: str) -> Any:
    """The module, or None if there is no such file or directory."""
    package, _, last = name.rpartition(".")
    parent = _ot_module(package) if package else None
    if name in _loaded:
        return _loaded[name]
    if parent and not parent._ot_directories:
        _explain_hiding(parent)
        raise ModuleNotFoundError(f"No module named '{name}'; '{package}' is not a package")
    path, directories = _find(last, parent._ot_directories if parent else _ot_state.search_path)
    if not path and not directories:
        return None
    module = _loaded[name] = _create(name, path, directories)
    try:
        if path:
            _execute(module, path)
        module._ot_is_partial = False
    finally:
        if module._ot_is_partial:
            del _loaded[name]
    if parent:
        parent._ot_globals[last] = module
        _ot_fresh(parent, last)
    return module


def _find(name: str, search_path: Any) -> tuple[Any, list[str]]:
    """A module's file, and the directories of its submodules. A package without `__init__.py` has no file."""
    files = _ot_state.files
    stems = [abspath(entry).rstrip("/") + "/" + name for entry in search_path if isinstance(entry, str)]
    for stem in stems:
        if stem + "/__init__.py" in files:
            return stem + "/__init__.py", [stem]
        if stem + ".py" in files:
            return stem + ".py", []
    return None, [stem for stem in stems if any([path.startswith(stem + "/") for path in files])]


def _create(name: str, path: Any, directories: list[str]) -> Any:
    text = f"<module '{name}' from '{path}'>" if path else f"<module '{name}' (namespace)>"
    module: Any = type("own module " + name, (), {"__repr__": lambda self: text})()
    package = name if directories else name.rpartition(".")[0]
    module._ot_globals = {"_ot_load": _ot_load, "__name__": name, "__file__": path, "__package__": package}
    module._ot_provided, module._ot_directories, module._ot_is_partial = {}, directories, True
    module.__name__, module.__file__ = name, path
    _ot_state.module_errors[type(module).__name__] = lambda attribute: _missing_attribute(module, attribute)
    return module


def _execute(module: Any, path: str) -> None:
    file, at = _ot_state.files[path], _ot_state.at
    if "class" in file:
        error = _ot_exception(file["class"])(f"{file['message']} ({path.rpartition('/')[2]}, line {file['line']})")
        error._ot_summary, error.msg, error.lineno, error.filename = file["report"], file["message"], file["line"], path
        raise error
    if "message" in file:
        if file["source"]:
            _ot_state.at = (file["line"], ("<module>", at, path))
        _unsupported(file["message"])
    exec(file["bindings"], module._ot_globals)
    module._ot_provided = {name: value for name, value in module._ot_globals.items() if not name.startswith("__")}
    exec(file["code"], module._ot_globals)
    _ot_state.at = at
    for name in module._ot_globals:
        if not name.startswith("_ot_"):
            _ot_fresh(module, name)


def _missing_attribute(module: Any, name: str) -> str:
    _explain_hiding(module)
    text = f"module '{module.__name__}' has no attribute '{name}'"
    return f"partially initialized {text} (most likely due to a circular import)" if module._ot_is_partial else text


def _explain_hiding(module: Any) -> None:
    file, name = _ot_state.files.get(module.__file__), module.__name__
    if file and "." not in name and file.pop("is_named_like_library", False):
        kind = "directory" if module._ot_directories else "file"
        _write(f"[ottla] {file['name']} hides the module '{name}'. To use that module, rename your {kind}.\n", True)
