"""The `uuid` module."""

from random import _Native
from typing import Any

from _ottla import _ot_state

# As in CPython, `random.seed()` has no effect on UUIDs.
_generator = _Native(f"uuid {_ot_state.seed}")


class UUID:
    def __init__(self, hex: str) -> None:
        digits = hex.removeprefix("urn:uuid:").strip("{}").replace("-", "")
        if len(digits) != 32:
            raise ValueError("badly formed hexadecimal UUID string")
        self.int, self.hex, self.bytes = int(digits, 16), digits.lower(), bytes.fromhex(digits)
        self.version = int(digits[12], 16) if self.hex[16] in "89ab" else None

    def __str__(self) -> str:
        digits = self.hex
        return f"{digits[:8]}-{digits[8:12]}-{digits[12:16]}-{digits[16:20]}-{digits[20:]}"

    def __repr__(self) -> str:
        return f"UUID('{self}')"

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, UUID) and self.int == other.int

    def __hash__(self) -> Any:
        return hash(self.int)


def _with_version(digits: str, version: int) -> UUID:
    return UUID(f"{digits[:12]}{version}{digits[13:16]}{'89ab'[int(digits[16], 16) & 3]}{digits[17:32]}")


def uuid4() -> UUID:
    return _with_version(_generator.randbytes(16).hex(), 4)


def uuid5(namespace: UUID, name: str) -> UUID:
    from hashlib import sha1

    return _with_version(sha1(namespace.bytes + name.encode()).hexdigest(), 5)


NAMESPACE_DNS = UUID("6ba7b810-9dad-11d1-80b4-00c04fd430c8")
NAMESPACE_URL = UUID("6ba7b811-9dad-11d1-80b4-00c04fd430c8")
NAMESPACE_OID = UUID("6ba7b812-9dad-11d1-80b4-00c04fd430c8")
