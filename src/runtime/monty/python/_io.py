"""The standard streams, and files."""

from typing import Any

from _ottla import _call, _fspath, _open_files, _ot_exception, _unsupported, _write

_BUFFER_SIZE = 8192
# Indexing a string takes time in proportion to its length, so lines are split in blocks of this size.
_READ_AHEAD = 65536


class _Output:
    encoding = "utf-8"

    def __init__(self, is_stderr: bool) -> None:
        self._is_stderr = is_stderr

    def write(self, text: str) -> int:
        if not isinstance(text, str):
            raise TypeError(f"write() argument must be str, not {type(text).__name__}")
        _write(text, self._is_stderr)
        return len(text)

    def writelines(self, lines: Any) -> None:
        for line in lines:
            self.write(line)

    def flush(self) -> None:
        pass

    def reconfigure(self, line_buffering: bool = False, write_through: bool = False) -> None:
        pass


class _Lines:
    """Iteration and `with`, for a class that has `readline`."""

    def __iter__(self) -> Any:
        return self

    def __next__(self: Any) -> Any:
        line = self.readline()
        if not line:
            raise StopIteration
        return line

    def readlines(self: Any) -> list[Any]:
        lines = []
        while line := self.readline():
            lines.append(line)
        return lines


class _Input(_Lines):
    encoding = "utf-8"

    def readline(self) -> Any:
        return _call("stdin.readline")

    def read(self) -> str:
        return "".join(self.readlines())

    def isatty(self) -> Any:
        return _call("stdin.isatty")


stdin = _Input()
stdout = _Output(False)
stderr = _Output(True)


class _File(_Lines):
    """An open file. It is either read at once, or written through a buffer as in CPython."""

    def __init__(self, name: str, mode: str, content: Any, encoding: str, errors: str) -> None:
        self.name, self.mode, self.closed, self.encoding, self.errors = name, mode, False, encoding, errors
        self._content, self._position = content, 0
        self._lines: list[Any] = []  # the unread lines before `_position`, last first
        self._splits_at_return = False
        self._buffer = b""
        self._flushes_on: Any = None

    def _check(self, reads: bool) -> None:
        if self.closed:
            raise ValueError("I/O operation on closed file.")
        if reads != ("r" in self.mode):
            raise _ot_exception("io.UnsupportedOperation")("not readable" if reads else "not writable")

    def read(self, size: Any = -1) -> Any:
        self._check(True)
        while self._lines:
            self._position -= len(self._lines.pop())
        data = self._content[self._position : None if size is None or size < 0 else self._position + size]
        self._position += len(data)
        return data

    def readline(self) -> Any:
        self._check(True)
        if not self._lines:
            newline: Any = b"\n" if "b" in self.mode else "\n"
            end = self._content.find(newline, self._position + _READ_AHEAD)
            block = self.read(-1 if end < 0 else end + 1 - self._position)
            if not block:
                return block
            if self._splits_at_return:
                # Unlike a string, bytes are split only at CR and LF.
                lines = [line.decode() for line in block.encode().splitlines(True)]
            else:
                *ended, last = block.split(newline)
                lines = [line + newline for line in ended] + ([last] if last else [])
            self._lines = lines[::-1]
        return self._lines.pop()

    def write(self, data: Any) -> int:
        self._check(False)
        if "b" in self.mode and not isinstance(data, bytes):
            raise TypeError(f"a bytes-like object is required, not '{type(data).__name__}'")
        if "b" not in self.mode and not isinstance(data, str):
            raise TypeError(f"write() argument must be str, not {type(data).__name__}")
        self._buffer += data if "b" in self.mode else data.encode(self.encoding, self.errors)
        if len(self._buffer) > _BUFFER_SIZE or (self._flushes_on is not None and self._flushes_on in self._buffer):
            self.flush()
        return len(data)

    def writelines(self, lines: Any) -> None:
        for line in lines:
            self.write(line)

    def flush(self) -> None:
        if self._buffer:
            data, self._buffer = self._buffer, b""
            _call("file.write", self.name, data, True)

    def seek(self, offset: int, whence: int = 0) -> int:
        if offset or whence or "r" not in self.mode:
            _unsupported("seek() other than seek(0) in a file that is open for reading")
        self._check(True)
        self._position, self._lines = 0, []
        return 0

    def fileno(self) -> int:
        return 3

    def close(self) -> None:
        self.flush()
        self.closed = True
        if self in _open_files:
            _open_files.remove(self)

    def __enter__(self) -> Any:
        return self

    def __exit__(self, kind: Any, error: Any, traceback: Any) -> None:
        self.close()


def open_file(
    file: Any, mode: str = "r", buffering: int = -1, encoding: Any = None, errors: Any = None, newline: Any = None
) -> _File:
    file = file if isinstance(file, int) else _fspath(file)
    action = mode.replace("b", "").replace("t", "")
    if "+" in mode or newline not in (None, "", "\n") or not isinstance(file, str):
        _unsupported("open() with a '+' mode, a custom newline or a path that is not a str")
    if action not in ("r", "w", "a", "x"):
        raise ValueError(f"invalid mode: '{mode}'")
    encoding, errors, content = encoding or "utf-8", errors or "strict", None
    # CPython closes a file when its last reference goes, as in `open(path, "w").write(text)`. Monty does not.
    for other in _open_files:
        if other.name == file:
            other.flush()
    if action == "r":
        content = _call("file.read", file)
        if "b" not in mode:
            content = _decode(content, encoding, errors)
            content = content.replace("\r\n", "\n").replace("\r", "\n") if newline is None else content
    elif action == "x" and _call("file.kind", file):
        raise FileExistsError(17, "File exists", file)
    else:
        _call("file.write", file, b"", action == "a")
    opened = _File(file, mode, content, encoding, errors)
    opened._splits_at_return = newline == "" and "b" not in mode
    if action != "r":
        opened._flushes_on = {0: b"", 1: b"\n"}.get(buffering)
        _open_files.append(opened)
    return opened


def _decode(data: bytes, encoding: str, errors: str) -> str:
    if encoding.lower().replace("_", "-") == "utf-8-sig":
        return data.decode("utf-8", errors).removeprefix("\ufeff")
    if encoding.lower().replace("_", "").replace("-", "") in ("latin1", "iso88591"):
        return "".join(["".join(map(chr, data[at : at + _BUFFER_SIZE])) for at in range(0, len(data), _BUFFER_SIZE)])
    return data.decode(encoding, errors)
