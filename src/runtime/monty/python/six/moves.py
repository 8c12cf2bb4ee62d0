"""`six.moves.input`, which confluent-kafka's examples import."""

from _builtins import _builtin_input as input  # noqa: F401
