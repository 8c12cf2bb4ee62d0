"""The `logging` module: loggers, levels, formatters, and stream and file handlers."""

from typing import Any

from _ottla import _call, _current_file, _ot_state, _unsupported

NOTSET = 0
DEBUG = 10
INFO = 20
WARNING = 30
WARN = 30
ERROR = 40
CRITICAL = 50
FATAL = 50
_LEVELS = {"NOTSET": 0, "DEBUG": 10, "INFO": 20, "WARNING": 30, "WARN": 30, "ERROR": 40, "CRITICAL": 50, "FATAL": 50}


def getLevelName(level: Any) -> Any:
    names = [name for name, number in _LEVELS.items() if number == level]
    return names[0] if names else _LEVELS.get(level, f"Level {level}")


def _level(level: Any) -> int:
    if not isinstance(level, int) and level not in _LEVELS:
        raise ValueError(f"Unknown level: {level!r}")
    return int(_LEVELS.get(level, level))


class Formatter:
    def __init__(self, fmt: Any = None, datefmt: Any = None, style: str = "%") -> None:
        if style not in ("%", "{"):
            _unsupported(f"the logging style {style!r}")
        self._format, self._style = fmt or ("%(message)s" if style == "%" else "{message}"), style
        self.datefmt = datefmt

    def _render(self, fields: dict[str, Any]) -> Any:
        if "asctime" in self._format or "msecs" in self._format or "created" in self._format:
            from time import gmtime, strftime, time

            fields["created"] = created = time()
            fields["msecs"] = float(int(created % 1 * 1000))
            fields["asctime"] = strftime(self.datefmt or f"%Y-%m-%d %H:%M:%S,{fields['msecs']:03.0f}", gmtime(created))
        if "(process)" in self._format or "{process}" in self._format:
            fields["process"] = _call("os.getpid")
        try:
            return self._format % fields if self._style == "%" else self._format.format(**fields)
        except KeyError as error:
            _unsupported(f"the log record field {error}")


class StreamHandler:
    def __init__(self, stream: Any = None) -> None:
        from _io import stderr

        self.stream, self.level, self.formatter = stream or stderr, 0, None

    def setLevel(self, level: Any) -> None:
        self.level = _level(level)

    def setFormatter(self, fmt: Any) -> None:
        if type(fmt) is not Formatter:
            _unsupported("a subclass of logging.Formatter")
        self.formatter = fmt

    def _emit(self, fields: dict[str, Any], trace: str) -> None:
        self.stream.write((self.formatter or Formatter())._render(fields) + "\n" + trace)
        self.stream.flush()


class FileHandler(StreamHandler):
    def __init__(self, filename: str, mode: str = "a", encoding: Any = None) -> None:
        from _io import open_file

        super().__init__(open_file(filename, mode, encoding=encoding))


class NullHandler(StreamHandler):
    def _emit(self, fields: dict[str, Any], trace: str) -> None:
        pass


class Logger:
    def __init__(self, name: str, level: int = 0) -> None:
        self.name, self.level, self.propagate = name, level, True
        self.handlers: list[Any] = []

    def setLevel(self, level: Any) -> None:
        self.level = _level(level)

    def addHandler(self, hdlr: Any) -> None:
        if type(hdlr) not in (StreamHandler, FileHandler, NullHandler):
            _unsupported("a custom logging handler")
        if hdlr not in self.handlers:
            self.handlers.append(hdlr)

    def _ancestors(self) -> list[Any]:
        parts = self.name.split(".")
        names = [".".join(parts[:length]) for length in range(len(parts), 0, -1)]
        return [_loggers[name] for name in names if name in _loggers] + [root]

    def getEffectiveLevel(self) -> Any:
        return ([logger.level for logger in self._ancestors() if logger.level] + [0])[0]

    def isEnabledFor(self, level: int) -> Any:
        return level >= self.getEffectiveLevel()

    def log(self, level: int, msg: Any, *args: Any, exc_info: Any = None, extra: Any = None) -> None:
        if not self.isEnabledFor(level):
            return
        values = args[0] if len(args) == 1 and isinstance(args[0], dict) and args[0] else args
        try:
            message = str(msg) % values if args else str(msg)
        except (TypeError, ValueError) as error:
            report = f"--- Logging error ---\n{type(error).__name__}: {error}\nMessage: {msg!r}\nArguments: {args}\n"
            StreamHandler().stream.write(report)
            return
        trace = ""
        if exc_info:
            from _report import format_error

            trace = format_error(exc_info if isinstance(exc_info, BaseException) else _ot_state.handling)
        filename = _current_file().rpartition("/")[2]
        fields = {"name": self.name, "levelno": level, "levelname": getLevelName(level), "message": message}
        fields.update(lineno=_ot_state.at[0], funcName=_ot_state.at[1][0], filename=filename, pathname=_current_file())
        fields.update(module=filename.removesuffix(".py"), threadName="MainThread", processName="MainProcess")
        handlers = []
        for logger in self._ancestors():
            handlers += logger.handlers
            if not logger.propagate:
                break
        for handler in handlers or ([StreamHandler()] if level >= WARNING else []):
            if level >= handler.level:
                handler._emit(fields | (extra or {}), trace)

    def debug(self, msg: Any, *args: Any, **options: Any) -> None:
        self.log(DEBUG, msg, *args, **options)

    def info(self, msg: Any, *args: Any, **options: Any) -> None:
        self.log(INFO, msg, *args, **options)

    def warning(self, msg: Any, *args: Any, **options: Any) -> None:
        self.log(WARNING, msg, *args, **options)

    def error(self, msg: Any, *args: Any, **options: Any) -> None:
        self.log(ERROR, msg, *args, **options)

    def exception(self, msg: Any, *args: Any, exc_info: Any = True, **options: Any) -> None:
        self.log(ERROR, msg, *args, exc_info=exc_info, **options)

    def critical(self, msg: Any, *args: Any, **options: Any) -> None:
        self.log(CRITICAL, msg, *args, **options)

    warn = warning
    fatal = critical


root = Logger("root", WARNING)
_loggers: dict[str, Logger] = {}


def getLogger(name: Any = None) -> Logger:
    return _loggers.setdefault(name, Logger(name)) if name and name != "root" else root


def basicConfig(*, level: Any = None, handlers: Any = None, force: bool = False, **options: Any) -> None:
    if root.handlers and not force:
        return
    path = options.pop("filename", None)
    if path:
        handlers = [FileHandler(path, options.pop("filemode", "a"), options.pop("encoding", None))]
    style = options.pop("style", "%")
    default = "%(levelname)s:%(name)s:%(message)s" if style == "%" else "{levelname}:{name}:{message}"
    formatter = Formatter(options.pop("format", default), options.pop("datefmt", None), style)
    root.handlers = []
    for handler in handlers or [StreamHandler(options.pop("stream", None))]:
        handler.formatter = handler.formatter or formatter
        root.addHandler(handler)
    if level is not None:
        root.setLevel(level)
    if options:
        raise ValueError("Unrecognised argument(s): " + ", ".join(options))


def log(level: int, msg: Any, *args: Any, **options: Any) -> None:
    basicConfig()
    root.log(level, msg, *args, **options)


def debug(msg: Any, *args: Any, **options: Any) -> None:
    log(DEBUG, msg, *args, **options)


def info(msg: Any, *args: Any, **options: Any) -> None:
    log(INFO, msg, *args, **options)


def warning(msg: Any, *args: Any, **options: Any) -> None:
    log(WARNING, msg, *args, **options)


def error(msg: Any, *args: Any, **options: Any) -> None:
    log(ERROR, msg, *args, **options)


def exception(msg: Any, *args: Any, exc_info: Any = True, **options: Any) -> None:
    log(ERROR, msg, *args, exc_info=exc_info, **options)


def critical(msg: Any, *args: Any, **options: Any) -> None:
    log(CRITICAL, msg, *args, **options)
