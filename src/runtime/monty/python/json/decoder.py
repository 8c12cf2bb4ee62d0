"""The `json.decoder` module."""

from _ottla import _ot_exception

JSONDecodeError = _ot_exception("json.JSONDecodeError")
