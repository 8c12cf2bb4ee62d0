"""The client of the lab's ledger service. www/python/ledger.py is its stand-in for CPython."""

import os

from _ottla import _call, _raises

_calls = 0


class LedgerError(Exception):
    """The base class of the ledger's errors."""


class TemporaryError(LedgerError):
    """The ledger is down or did not respond. It may have made the charge, so retry with an idempotency key."""


class DeclinedError(LedgerError):
    """The ledger declined the charge. A retry fails in the same way."""


def charge(order_id: int | str, amount: int, customer: str = "", idempotency_key: int | str | None = None) -> bool:
    """Charges an order. Returns False, and charges nothing, if the idempotency key has been used before."""
    global _calls
    if not isinstance(order_id, (int, str)):
        raise TypeError(f"order_id must be int or str, not {type(order_id).__name__}")
    if not isinstance(amount, int):
        raise TypeError(f"amount must be int, not {type(amount).__name__}")
    if amount <= 0:
        raise DeclinedError(f"the amount must be positive, not {amount}")
    _calls += 1
    every = int(os.environ.get("LEDGER_FAIL_EVERY") or 0)
    if every and _calls % every == 0:
        raise TemporaryError("the ledger is busy")
    key = None if idempotency_key is None else str(idempotency_key)
    return bool(_call("ledger.charge", str(order_id), amount, str(customer), key))


_raises("ledger.LedgerError", LedgerError)
_raises("ledger.TemporaryError", TemporaryError)
