"""The `datetime` module. The methods that Monty's classes lack are in `_attributes`."""

from datetime import date, datetime, time, timedelta, timezone  # noqa: F401

UTC = timezone.utc  # noqa: UP017
