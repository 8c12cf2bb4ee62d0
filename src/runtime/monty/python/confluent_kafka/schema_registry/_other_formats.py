"""Stands for the modules `json_schema` and `protobuf`."""

from _ottla import _unsupported

_unsupported("JSON Schema and Protobuf are not supported. Use Avro; see docs/python-schemas.md.")
