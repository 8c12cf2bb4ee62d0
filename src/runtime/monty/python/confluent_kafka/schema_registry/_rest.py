"""Requests to the registry, with retries and failover between its URLs."""

import json
from random import random
from typing import Any

from _ottla import _call, _raises, _unsupported

from confluent_kafka.schema_registry.error import SchemaRegistryError

_RETRIABLE_STATUSES = (408, 429, 500, 502, 503, 504)
_NUMBERS = {"cache.capacity": 1000, "cache.latest.ttl.sec": None, "max.retries": 3}
_NUMBERS.update({"retries.wait.ms": 1000, "retries.max.wait.ms": 20000, "timeout": None})


class TransportError(Exception):
    """A request that got no response. It and its subclasses stand for those of httpx."""


class ConnectError(TransportError):
    __module__ = "httpx2"


class ReadTimeout(TransportError):
    __module__ = "httpx2"


class RemoteProtocolError(TransportError):
    __module__ = "httpx2"


class _Rest:
    def __init__(self, conf: dict[str, Any]) -> None:
        conf = conf.copy()
        urls = conf.pop("url", None)
        if urls is None:
            raise ValueError("Missing required configuration property url")
        if not isinstance(urls, str):
            raise TypeError(f"url must be a str, not {type(urls)}")
        self.urls = [url.strip().rstrip("/") for url in urls.split(",")]
        for url in self.urls:
            if url.startswith(("https:", "mock:")):
                _unsupported(f"the URL {url} is not supported. The lab's registry is at http://localhost:8081.")
            if not url.startswith("http"):
                raise ValueError(f"Invalid url {url}")
        # The lab's registry has no authentication, and ignores credentials.
        if ":" not in conf.pop("basic.auth.user.info", ":"):
            raise ValueError("basic.auth.user.info must be in the form of {username}:{password}")
        self.numbers: dict[str, Any] = {}
        for name, default in _NUMBERS.items():
            value = conf.pop(name, None)
            if value is not None and not isinstance(value, (int, float)):
                raise TypeError(f"{name} must be a number, not {type(value)}")
            self.numbers[name] = default if value is None else value
        for name in conf:
            if name.startswith(("ssl.", "bearer.auth.", "proxy")):
                _unsupported(f"the property {name} is not supported. Remove it; see docs/python-schemas.md.")
        if conf:
            raise ValueError("Unrecognized properties: " + ", ".join(conf))

    def send(self, method: str, path: list[Any], query: Any = None, body: Any = None) -> Any:
        """Returns the JSON of the response. Parts of the path and the query that are None are left out."""
        segments = [str(part) for part in path if part is not None]
        pairs = [(name, str(value)) for name, value in (query or {}).items() if value is not None]
        request = (method, segments, pairs, "" if body is None else json.dumps(body), self.numbers["timeout"])
        for url in self.urls[:-1]:
            try:
                status, content = self.send_to(url, request)
            except TransportError:
                continue
            if status not in _RETRIABLE_STATUSES:
                return _read_response(status, content)
        return _read_response(*self.send_to(self.urls[-1], request))

    def send_to(self, url: str, request: Any) -> Any:
        for attempt in range(int(self.numbers["max.retries"])):
            try:
                response = _call("registry.request", url, *request)
                if response[0] not in _RETRIABLE_STATUSES:
                    return response
            except TransportError:
                pass
            ceiling_ms = min(self.numbers["retries.wait.ms"] * (1 << attempt), self.numbers["retries.max.wait.ms"])
            _call("time.sleep", random() * ceiling_ms / 1000)
        return _call("registry.request", url, *request)


def _read_response(status: int, content: bytes) -> Any:
    if 200 <= status < 300:
        return json.loads(content) if content else None
    try:
        body = json.loads(content)
    except ValueError:
        body = None
    if not isinstance(body, dict):
        raise SchemaRegistryError(status, -1, f"Unknown Schema Registry Error: {content!r}")
    raise SchemaRegistryError(status, body.get("error_code"), body.get("message"))  # type: ignore[arg-type]


_raises("httpx.ConnectError", ConnectError)
_raises("httpx.ReadTimeout", ReadTimeout)
_raises("httpx.RemoteProtocolError", RemoteProtocolError)
