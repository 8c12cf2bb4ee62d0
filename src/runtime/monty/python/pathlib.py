"""The everyday parts of `pathlib`. Modules have no properties, so a path computes its attributes when it is created."""

import os
import re
from _io import open_file
from typing import Any

from _ottla import _fspath


class PosixPath:
    def __init__(self, *segments: Any) -> None:
        text = os.path.join("", *segments)
        names = [name for name in text.split("/") if name not in ("", ".")]
        self.root = self.anchor = "/" if text.startswith("/") else ""
        self._text = self.root + "/".join(names) or "."
        self.parts = (*self.root, *names)
        self.name = names[-1] if names else ""
        dot = self.name.rfind(".")
        self.suffix = self.name[dot:] if 0 < dot < len(self.name) - 1 else ""
        self.suffixes = ["." + suffix for suffix in self.name.lstrip(".").split(".")[1:] if self.suffix]
        self.stem = self.name.removesuffix(self.suffix)
        self.parent: Any = PosixPath(self.root + "/".join(names[:-1])) if names else self
        self.parents: Any = (self.parent, *self.parent.parents) if names else ()

    def __str__(self) -> str:
        return self._text

    __fspath__ = __str__
    as_posix = __str__

    def __repr__(self) -> str:
        return f"PosixPath({self._text!r})"

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, PosixPath) and self._text == other._text

    def __hash__(self) -> int:
        return hash(self._text)

    def _ot_sort_key(self) -> Any:
        return self.parts

    def __truediv__(self, other: Any) -> Any:
        return PosixPath(self, other)

    def __rtruediv__(self, other: Any) -> Any:
        return PosixPath(other, self)

    @staticmethod
    def cwd() -> Any:
        return PosixPath(os.getcwd())

    @staticmethod
    def home() -> Any:
        return PosixPath("~").expanduser()

    def joinpath(self, *segments: Any) -> Any:
        return PosixPath(self, *segments)

    def with_name(self, name: str) -> Any:
        if not self.name:
            raise ValueError(f"{self!r} has an empty name")
        if name in ("", ".") or "/" in name:
            raise ValueError(f"Invalid name {name!r}")
        return self.parent / name

    def with_stem(self, stem: str) -> Any:
        return self.with_name(stem + self.suffix)

    def with_suffix(self, suffix: str) -> Any:
        if "/" in suffix or suffix == "." or (suffix and not suffix.startswith(".")):
            raise ValueError(f"Invalid suffix {suffix!r}")
        return self.with_name(self.stem + suffix)

    def is_relative_to(self, other: Any) -> bool:
        return PosixPath(other) in (self, *self.parents)

    def relative_to(self, other: Any) -> Any:
        if not self.is_relative_to(other):
            problem = f"{self._text!r} is not in the subpath of {_fspath(other)!r}"
            raise ValueError(problem + " OR one path is relative and the other is absolute.")
        return PosixPath(*self.parts[len(PosixPath(other).parts) :])

    def is_absolute(self) -> bool:
        return bool(self.root)

    def absolute(self) -> Any:
        return PosixPath(os.getcwd(), self)

    def resolve(self, strict: bool = False) -> Any:
        if strict and not self.exists():
            raise FileNotFoundError(2, "No such file or directory", self._text)
        return PosixPath(os.path.abspath(self))

    def expanduser(self) -> Any:
        return PosixPath(os.path.expanduser(self))

    def exists(self) -> bool:
        return os.path.exists(self)

    def is_file(self) -> bool:
        return os.path.isfile(self)

    def is_dir(self) -> bool:
        return os.path.isdir(self)

    def stat(self) -> Any:
        return os.stat(self)

    def open(self, *args: Any, **options: Any) -> Any:
        return open_file(self, *args, **options)

    def read_text(self, encoding: Any = None, errors: Any = None) -> Any:
        return self.open(encoding=encoding, errors=errors).read()

    def read_bytes(self) -> Any:
        return self.open("rb").read()

    def write_text(self, data: str, encoding: Any = None, errors: Any = None, newline: Any = None) -> Any:
        if not isinstance(data, str):
            raise TypeError(f"data must be str, not {type(data).__name__}")
        with self.open("w", encoding=encoding, errors=errors, newline=newline) as file:
            return file.write(data)

    def write_bytes(self, data: bytes) -> Any:
        if not isinstance(data, bytes):
            raise TypeError(f"memoryview: a bytes-like object is required, not '{type(data).__name__}'")
        with self.open("wb") as file:
            return file.write(data)

    def touch(self, mode: int = 0o666, exist_ok: bool = True) -> None:
        self.open("a" if exist_ok else "x").close()

    def mkdir(self, mode: int = 0o777, parents: bool = False, exist_ok: bool = False) -> None:
        if not (exist_ok and self.is_dir()):
            (os.makedirs if parents else os.mkdir)(self)

    def unlink(self, missing_ok: bool = False) -> None:
        if not missing_ok or self.exists():
            os.remove(self)

    def rename(self, target: Any) -> Any:
        os.rename(self, target)
        return PosixPath(target)

    replace = rename

    def iterdir(self) -> Any:
        return iter([self / name for name in os.listdir(self)])

    def glob(self, pattern: str) -> Any:
        if not pattern or pattern.startswith("/"):
            raise ValueError(f"Unacceptable pattern: {pattern!r}")
        found = [self]
        for part in PosixPath(pattern).parts:
            found = [match for path in found if path.is_dir() for match in _select(path, part)]
        return iter([path for path in found if not pattern.endswith("/") or path.is_dir()])

    def rglob(self, pattern: str) -> Any:
        return self.glob("**/" + pattern)


def _select(directory: PosixPath, pattern: str) -> list[Any]:
    """The paths that one part of a glob pattern leads to."""
    if pattern == "..":
        return [directory / pattern]
    if pattern == "**":
        return [directory] + [below for path in directory.iterdir() if path.is_dir() for below in _select(path, "**")]
    expression = ""
    for token in re.findall(r"\[[^\]]+\]|.", pattern):
        expression += token.replace("[!", "[^") if token[1:] else {"*": ".*", "?": "."}.get(token, re.escape(token))
    return [directory / name for name in os.listdir(directory) if re.fullmatch(expression, name)]


Path = PosixPath
