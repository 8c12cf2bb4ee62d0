"""Stands for the library's deprecated Avro clients."""

from _ottla import _unsupported

_unsupported(
    "the deprecated module 'confluent_kafka.avro' is not supported. "
    "Use AvroSerializer and AvroDeserializer; see docs/python-schemas.md."
)
