"""The `csv` module. Monty's parses and formats, but cannot wait for input or output, so these classes do that."""

from csv import (  # noqa: F401
    QUOTE_ALL,
    QUOTE_MINIMAL,
    QUOTE_NONE,
    QUOTE_NONNUMERIC,
    excel,
    excel_tab,
    field_size_limit,
    get_dialect,
    list_dialects,
    unix_dialect,
)
from csv import DictReader as _DictReader
from csv import DictWriter as _DictWriter
from csv import reader as _reader
from csv import writer as _writer
from typing import Any

from _builtins import _ot_drain
from _ottla import _ot_END, _ot_exception

Error = _ot_exception("_csv.Error")


def _may_wait(source: Any) -> bool:
    """Whether this is standard input or an iterator written in Python. An open file is already in memory."""
    return hasattr(type(source), "_ot_mro") and type(source).__name__ != "_File"


def reader(csvfile: Any, /, dialect: Any = "excel", **options: Any) -> Any:
    native = _reader([] if _may_wait(csvfile) else csvfile, dialect, **options)
    return _StreamReader(csvfile, native.dialect) if _may_wait(csvfile) else native


def DictReader(
    f: Any, fieldnames: Any = None, restkey: Any = None, restval: Any = None, dialect: Any = "excel", **options: Any
) -> Any:
    if _may_wait(f):
        return _StreamDictReader(reader(f, dialect, **options), fieldnames, restkey, restval)
    return _DictReader(f, fieldnames, restkey, restval, dialect, **options)


class _StreamReader:
    def __init__(self, source: Any, dialect: Any) -> None:
        self._source, self.dialect, self.line_num = iter(source), dialect, 0

    def __iter__(self) -> Any:
        return self

    def __next__(self) -> Any:
        lines = []
        while (line := next(self._source, _ot_END)) is not _ot_END:
            self.line_num += 1
            lines.append(line)
            # The parser reads the extra line only if a quoted field continues.
            trial = _reader(lines + [""], self.dialect, strict=False)
            next(trial)
            if trial.line_num == len(lines):
                break
        return next(_reader(lines, self.dialect))


class _StreamDictReader:
    def __init__(self, rows: Any, fieldnames: Any, restkey: Any, restval: Any) -> None:
        self.reader, self.restkey, self.restval = rows, restkey, restval
        self.fieldnames = next(rows, None) if fieldnames is None else list(fieldnames)
        self.line_num = rows.line_num

    def __iter__(self) -> Any:
        return self

    def __next__(self) -> Any:
        while not (row := next(self.reader)):
            pass
        self.line_num, count = self.reader.line_num, len(self.fieldnames)
        record = dict(zip(self.fieldnames, row + [self.restval] * count))  # noqa: B905
        if len(row) > count:
            record[self.restkey] = row[count:]
        return record


class _Echo:
    """A target that makes `writerow` return the formatted line."""

    def write(self, line: str) -> str:
        return line


class writer:
    def __init__(self, csvfile: Any, /, dialect: Any = "excel", **options: Any) -> None:
        if not hasattr(csvfile, "write"):
            raise TypeError('argument 1 must have a "write" method')
        self._file, self._format = csvfile, _writer(_Echo(), dialect, **options)
        self.dialect = self._format.dialect

    def writerow(self, row: Any) -> Any:
        return self._file.write(self._format.writerow([_field(value) for value in _ot_drain(row)]))

    def writerows(self, rows: Any) -> None:
        rows = iter(rows)
        while (row := next(rows, _ot_END)) is not _ot_END:
            self.writerow(row)


class DictWriter(writer):
    def __init__(
        self, f: Any, fieldnames: Any, restval: Any = "", extrasaction: str = "raise", *args: Any, **options: Any
    ) -> None:
        super().__init__(f, *args, **options)
        self.fieldnames = list(fieldnames) if hasattr(fieldnames, "__next__") else fieldnames
        self.restval, self.extrasaction = restval, extrasaction

    def writeheader(self) -> Any:
        return self.writerow({name: name for name in self.fieldnames})

    def writerow(self, rowdict: Any) -> Any:
        native = _DictWriter(_Echo(), self.fieldnames, self.restval, self.extrasaction, self.dialect)
        return self._file.write(native.writerow({name: _field(rowdict[name]) for name in rowdict.keys()}))


def _field(value: Any) -> Any:
    """A member of a string enumeration is written as its value."""
    return value._ot_value if isinstance(getattr(value, "_ot_value", None), str) else value
