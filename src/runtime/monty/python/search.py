"""The client of the lab's search index. www/python/search.py is its stand-in for CPython."""

import json
from typing import Any

from _ottla import _call, _raises


class TemporaryError(Exception):
    """The search index is down or did not respond. The document may or may not have been stored."""


def index(document: dict[str, Any], id: int | str | None = None, index: str = "posts") -> str:
    """Stores a document and returns its id. The same id replaces the document; without an id, every call adds one."""
    if not isinstance(document, dict):
        raise TypeError(f"document must be dict, not {type(document).__name__}")
    if id is not None and not isinstance(id, (int, str)):
        raise TypeError(f"id must be int or str, not {type(id).__name__}")
    if id == "":
        raise ValueError("id must not be empty")
    return str(_call("search.index", index, json.dumps(document), None if id is None else str(id)))


_raises("search.TemporaryError", TemporaryError)
