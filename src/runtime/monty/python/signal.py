"""The `signal` module. A signal arrives as the reply to a call, and `_call` runs its handler."""

from typing import Any

from _ottla import _call, _exit, _signal_handlers

SIGHUP = 1
SIGINT = 2
SIGQUIT = 3
SIGKILL = 9
SIGUSR1 = 10
SIGUSR2 = 12
SIGTERM = 15
SIG_DFL = 0
SIG_IGN = 1


def default_int_handler(number: int, frame: Any) -> None:
    raise KeyboardInterrupt


_installed: dict[int, Any] = {2: default_int_handler}


def getsignal(number: int) -> Any:
    return _installed.get(number, SIG_DFL)


def signal(number: int, handler: Any) -> Any:
    if number == SIGKILL:
        raise OSError(22, "Invalid argument")
    if handler not in (SIG_DFL, SIG_IGN) and not callable(handler):
        raise TypeError("signal handler must be signal.SIG_IGN, signal.SIG_DFL, or a callable object")
    previous = getsignal(number)
    _installed[number] = _signal_handlers[number] = handler
    if handler == SIG_DFL:
        _signal_handlers[number] = lambda number, frame: _exit(128 + number)
    elif handler == SIG_IGN:
        _signal_handlers[number] = lambda number, frame: None
    _call("signal.signal", number, handler != SIG_DFL)
    return previous
