"""The `socket` module. Programs reach the network only through their Kafka clients."""

from typing import Any

from _ottla import _call


def gethostname() -> Any:
    return _call("socket.gethostname")
