"""The `pprint` module, for dicts, lists and tuples. Other values, including long strings, stay on one line."""

from typing import Any


def pformat(object: Any, indent: int = 1, width: int = 80, *, sort_dicts: bool = True) -> str:
    def entries(value: Any) -> list[tuple[str, Any]]:
        if type(value) is not dict:
            return [("", item) for item in value]
        return [(f"{key!r}: ", value[key]) for key in (_sorted(value) if sort_dicts else value)]

    def layout(value: Any, column: int, room: Any) -> str:
        """`room` is the last usable column, or None to use one line."""
        brackets = {dict: "{}", list: "[]", tuple: "()"}.get(type(value))
        if not brackets or not value:
            return repr(value)
        items, close = entries(value), ",)" if brackets == "()" and len(value) == 1 else brackets[1]
        line = brackets[0] + ", ".join([label + layout(item, 0, None) for label, item in items]) + close
        if room is None or column + len(line) <= room:
            return line
        column += indent
        rooms = [width - 1] * (len(items) - 1) + [room - len(close)]
        rows = [label + layout(item, column + len(label), rooms[at]) for at, (label, item) in enumerate(items)]
        return brackets[0] + " " * (indent - 1) + (",\n" + " " * column).join(rows) + close

    return layout(object, 0, width)


def _sorted(keys: Any) -> list[Any]:
    try:
        return sorted(keys)
    except TypeError:
        return sorted(keys, key=lambda key: (str(type(key)), repr(key)))


def pprint(object: Any, stream: Any = None, indent: int = 1, width: int = 80, *, sort_dicts: bool = True) -> None:
    print(pformat(object, indent, width, sort_dicts=sort_dicts), file=stream)
