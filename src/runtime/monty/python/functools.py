"""The `functools` module."""

from functools import cache, lru_cache, partial, reduce  # noqa: F401
from typing import Any


def wraps(wrapped: Any) -> Any:
    """Functions have no attributes in Monty, so there is nothing to copy."""
    return lambda wrapper: wrapper
