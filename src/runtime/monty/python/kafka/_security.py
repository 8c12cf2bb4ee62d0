"""The arguments for TLS and SASL. This module is compiled only for a client that uses them."""

from typing import Any

from kafka._client import NO_CLIENT, ask
from kafka._config import refuse


def register(config: dict[str, Any]) -> Any:
    """Returns the engine's number for the configuration, or the log line of one that cannot work."""
    protocol, sasl, tls = config["security_protocol"], None, None
    if protocol in ("SSL", "SASL_SSL"):
        for name in ("ssl_context", "ssl_crlfile"):
            if config.get(name) is not None:
                refuse(name, "Use ssl_cafile, ssl_certfile and ssl_keyfile; see")
        paths = [config.get(name) for name in ("ssl_cafile", "ssl_certfile", "ssl_keyfile")]
        tls = [str(path) if path else None for path in paths] + [bool(config.get("ssl_check_hostname", True))]
    if protocol in ("SASL_PLAINTEXT", "SASL_SSL"):
        login = [config.get(name) for name in ("sasl_plain_username", "sasl_plain_password")]
        sasl = [str(config.get("sasl_mechanism"))] + [None if value is None else str(value) for value in login]
    return ask(NO_CLIENT, "admin.security", sasl, tls)


def log_failure(line: str) -> None:
    from logging import NullHandler, getLogger

    logger = getLogger("kafka.net.manager")
    logger.handlers = logger.handlers or [NullHandler()]
    (logger.error if line.startswith("Bootstrap attempt") else logger.warning)("%s", line)
