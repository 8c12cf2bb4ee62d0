"""The `time` module, on the lab's virtual clock. The local time zone is UTC."""

from time import asctime as _asctime
from time import gmtime as _gmtime
from time import mktime, strptime, timezone, tzname  # noqa: F401
from time import strftime as _strftime
from typing import Any

from _ottla import _call


def time() -> Any:
    return _call("time.time")


def monotonic() -> Any:
    return _call("time.monotonic")


def time_ns() -> int:
    return int(round(time() * 1_000_000) * 1000)


def monotonic_ns() -> int:
    return int(round(monotonic() * 1_000_000) * 1000)


perf_counter = monotonic
perf_counter_ns = monotonic_ns


def sleep(seconds: Any, /) -> None:
    if not isinstance(seconds, (int, float)):
        raise TypeError(f"'{type(seconds).__name__}' object cannot be interpreted as an integer")
    if seconds != seconds:
        raise ValueError("Invalid value NaN (not a number)")
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if seconds > 9e9:
        raise OverflowError("timestamp out of range for platform time_t")
    _call("time.sleep", float(seconds))


def gmtime(seconds: Any = None, /) -> Any:
    return _gmtime(time() if seconds is None else seconds)


localtime = gmtime


def strftime(format: str, moment: Any = None, /) -> str:
    return _strftime(format, moment or gmtime())


def asctime(moment: Any = None, /) -> str:
    return _asctime(moment or gmtime())


def ctime(seconds: Any = None, /) -> str:
    return _asctime(gmtime(seconds))
