"""Tracebacks, and the end of a program. This module is compiled only when a program needs it."""

from typing import Any

from _ottla import _current_file, _exit, _exit_functions, _main_line, _open_files, _ot_state, _unwind, _unwrap, _write

_CAUSE = "\nThe above exception was the direct cause of the following exception:\n\n"
_CONTEXT = "\nDuring handling of the above exception, another exception occurred:\n\n"
_QUALIFIED_NAMES = {"json.JSONDecodeError": "json.decoder.JSONDecodeError"}


def format_stack(trace: Any) -> str:
    """Formats (line, function) entries, given innermost first. An entry of an imported file ends with its path."""
    main = {"name": _ot_state.path, "source": _ot_state.source}
    text, last, repeats = "", None, 0
    for entry in [entry for entry in trace[::-1] if entry[0]] + [None]:
        if entry != last:
            if repeats > 3:
                text += f"  [Previous line repeated {repeats - 3} more time{'s' if repeats > 4 else ''}]\n"
            last, repeats = entry, 0
        repeats += 1
        if entry and repeats <= 3:
            file = _ot_state.files[entry[2]] if len(entry) > 2 else main
            path, code = file["name"], file["source"].split("\n")[entry[0] - 1].strip()
            text += f'  File "{path}", line {entry[0]}, in {entry[1]}\n    {code[:1000]}\n'
    return text and "Traceback (most recent call last):\n" + text


def format_summary(error: Any) -> str:
    if hasattr(error, "_ot_summary"):
        return str(error._ot_summary)
    cls = type(error)
    name = cls.__name__
    if error._ot_kinds[-1].endswith("." + name):
        name = _QUALIFIED_NAMES.get(error._ot_kinds[-1], error._ot_kinds[-1])
    elif hasattr(error, "_ot_module"):
        name = f"{error._ot_module}.{name}"
    elif "__module__" in cls._ot_names.split() and not hasattr(cls._ot_mro[1], "__module__"):
        name = f"{cls.__module__}.{name}"
    try:
        text = str(error)
    except Exception:
        text = "<exception str() failed>"
    return f"{name}: {text}\n" if text else name + "\n"


def format_error(error: Any) -> str:
    """Formats an exception with its causes, as CPython does."""
    if error is None:
        return "NoneType: None\n"
    text, link, seen = "", "", set()
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        if error._ot_at:
            _unwind(error, None)
        text = format_stack(error._ot_trace or []) + format_summary(error) + link + text
        link = _CONTEXT if error.__cause__ is None else _CAUSE
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)
    return text


def finish(kind: Any, message: Any, limit: Any) -> None:
    if limit:
        _abort(_ot_state.refusal or limit)
    code, line = (0, None) if kind is None else _report_uncaught(_unwrap(kind, message))
    while _exit_functions:
        try:
            _exit_functions.pop()()
        except BaseException as error:
            _write("Exception ignored in atexit callback:\n" + format_error(error), True)
    while _open_files:
        _open_files.pop().flush()
    _exit(code, line)


def _abort(reason: str) -> None:
    at, trace = _ot_state.at, []
    line = at[0]
    while at:
        trace.append((at[0], at[1][0], *at[1][2:]))
        at = at[1][1]
    pointer = "" if "docs/" in reason else " See docs/python.md."
    _write(f"{format_stack(trace)}[ottla] {_current_file()}, line {line or 1}: {reason}{pointer}\n", True)
    _exit(1, _main_line())


def _report_uncaught(error: Any) -> tuple[int, Any]:
    """Prints what CPython prints, and returns the exit status and the line."""
    if isinstance(error, SystemExit):
        code = getattr(error, "code", None)
        if code is None or isinstance(code, int):
            return code or 0, None
        _write(f"{code}\n", True)
        return 1, None
    _write(format_error(error), True)
    lines = [entry[0] for entry in error._ot_trace or () if len(entry) == 2]
    return 130 if isinstance(error, KeyboardInterrupt) else 1, lines[0] if lines else None
